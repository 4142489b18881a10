// Which measure the page draws while the user builds a comparison.

import { beforeEach, expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { edit, endGesture } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { redo, replaceScenario, undo } from '../../../src/app/state/undo.ts'
import { writeStoredView } from '../../../src/app/state/view/storedView.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { withOnlyVariant } from '../../../src/base/scenario/variantWorld.ts'
import { nextGesture, typingIn } from '../../../src/drawing/timeline/editGesture.ts'
import { CUT_OFF_CONTROLLERS, FETCH_TIMEOUT, withProposal, withValues } from '../../support/proposals.ts'
import { settleTable } from './outcomeLaws.ts'
import { readScreen } from './screen.ts'
import { openExample } from './session.ts'

const linked = decode(CUT_OFF_CONTROLLERS).scenario
const today = { ...withOnlyVariant(linked, 0), view: { question: 'elections,fetch' } }

const measure = (): string => appState().run.question.measure
const open = (scenario): void => replaceScenario(scenario, appState().draft.page)
const propose = (values): void => edit((scenario) => withProposal(scenario, values))
const setFetchTimeout = (ms: number, gesture?): void =>
  edit((scenario) => withValues(scenario, 1, { [FETCH_TIMEOUT]: ms }), gesture)

function openOwnLink(): void {
  open(decode(encode({ ...appState().draft.scenario, view: writeStoredView(appState()) })).scenario)
}

beforeEach(async () => {
  await openExample('far-apart')
  open(today)
  expect(measure()).toBe('elections')
})

test('a new proposal gets the measure that differs, also in its link and after Redo', () => {
  propose({ [FETCH_TIMEOUT]: 5000 })
  expect(readScreen().headline).toMatch(/no leader for 4\ss today, and for 7\ss with the proposal$/)
  undo()
  expect(measure()).toBe('elections')
  redo()
  expect(measure()).toBe('leaderless')
  openOwnLink()
  expect(measure()).toBe('leaderless')
})

test('a value that is typed into an identical proposal chooses the measure', () => {
  propose({})
  expect(measure()).toBe('elections')
  for (const ms of [500, 5000]) setFetchTimeout(ms, typingIn('proposal'))
  endGesture()
  expect(measure()).toBe('leaderless')
})

test('a slider keeps the measure until it is released, and the link has the new one', () => {
  propose({})
  setFetchTimeout(5000, nextGesture())
  expect(measure()).toBe('elections')
  endGesture()
  expect(measure()).toBe('leaderless')
  openOwnLink()
  expect(measure()).toBe('leaderless')
})

test('another value of a compared setting keeps the measure, and so does an edit of a fault', () => {
  open({ ...linked, view: { question: 'elections,fetch', pinned: true } })
  setFetchTimeout(6000)
  edit((scenario) =>
    withWorld(scenario, { faults: scenario.world.faults.map((fault) => ({ ...fault, until: 50_000 })) }),
  )
  expect(measure()).toBe('elections')
})

test('a third variant gets a measure in which it differs from the other drawn one', () => {
  propose({})
  edit((scenario) => {
    const variants = [...scenario.variants, { ...scenario.variants[0], name: 'Proposal 2' }]
    return withValues({ ...scenario, variants }, 2, { [FETCH_TIMEOUT]: 5000 })
  })
  expect(readScreen().headline).toMatch(/no leader .* 7\ss with proposal 2$/)
})

test('the first fault of a healthy system prefers a measure that differs', () => {
  open(withWorld({ ...today, view: undefined }, { faults: [] }))
  propose({ [FETCH_TIMEOUT]: 5000 })
  expect(appState().run.question.isProvisional).toBe(true)
  edit((scenario) => withWorld(scenario, { faults: linked.world.faults }))
  expect(measure()).toBe('leaderless')
})

test('the headline of an old link has the measure that differs', () => {
  open(linked)
  const run = settleTable()
  expect(headlineText(headlineOf(run, [0, 1]))).toMatch(
    /^The quorum has no leader for [\d.]+\ss .*, and for [\d.]+\ss /,
  )
})
