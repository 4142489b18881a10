// What the store of the review offers while the user edits the system and the proposal.

import { readSmallReview, SMALL_BUDGET } from '../../../support/smallBudget.ts'
import '../../../support/smallReview.ts'
import fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import { perform, runTrialsHere } from '../../../../src/analysis/results/runScenario.ts'
import { pool } from '../../../../src/analysis/workers/pagePool.ts'
import { navigateToScenario } from '../../../../src/app/state/addressBar.ts'
import { edit, endGesture } from '../../../../src/app/state/edits.ts'
import { setAppState } from '../../../../src/app/state/state.ts'
import { redo, undo } from '../../../../src/app/state/undo.ts'
import { memoizeByValue } from '../../../../src/base/core/memoize.ts'
import { setSetting } from '../../../../src/base/scenario/edit/edit.ts'
import { fromValue } from '../../../../src/base/scenario/file.ts'
import { decode, encode } from '../../../../src/base/scenario/link/link.ts'
import { asReview } from '../../../../src/tools/review/failures.ts'
import { ownProposalOf, withProposal, withProposedValue } from '../../../../src/tools/review/proposal.ts'
import { reviewOf } from '../../../../src/tools/review/review.ts'
import { followSystem, reviewWithCauses, useReview } from '../../../../src/tools/review/screen/state/review.ts'
import { currentScenario, openLab } from '../../../support/page.ts'
import '../../../support/propertySeed.ts'
import { sampledRuns } from '../../../support/sample.ts'
import { SHORT_TIMEOUTS, smallSystem } from '../../../support/smallSystem.ts'

const DELIVERY = 'delivery.timeout.ms'

let stop = () => {}
afterEach(() => {
  stop()
  vi.restoreAllMocks()
})

/** The pool responds only to `respond`, also to a batch that was canceled. Each number is a system without kept work. */
async function openReview(number: number) {
  stop()
  const waiting = []
  vi.spyOn(pool, 'runTrials').mockImplementation(
    (trials) => new Promise((resolve) => waiting.push(() => resolve(runTrialsHere(trials)))),
  )
  const file = smallSystem(['broker-crashes'], {
    world: { faults: [], workload: { rate: 1, partitions: 1 } },
    seed: number + 4,
    variants: [{ kafka: '3.9', config: { cluster: SHORT_TIMEOUTS } }],
  })
  openLab()
  await navigateToScenario(asReview(fromValue(file).scenario))
  // Undo must not leave the review, because the other actions exist only there.
  setAppState({ past: [] })
  stop = followSystem(SMALL_BUDGET)
  async function respond(batches = Infinity, check = () => {}) {
    for (let n = 0; n < batches && waiting.length > 0; n++) {
      waiting.shift()()
      await new Promise((resolve) => setTimeout(resolve))
      check()
    }
  }
  return { waiting, respond }
}

const propose = (value, gesture?) => edit((system) => withProposedValue(system, 0, undefined, DELIVERY, value), gesture)
const returnToOurs = () => edit((system) => withProposal(system, 0, undefined))
const shown = () => useReview.getState().review.variants[0]

const completeReviewOf = memoizeByValue((link: string) => perform(reviewOf(readSmallReview(decode(link).scenario))))

/** Each run on screen has the values on screen, and each final verdict is that of a complete review of them. */
function expectOnlyCurrentVerdicts() {
  const system = currentScenario()
  if (system.lab !== 'failover') return
  const { failures, changes } = shown()
  const own = ownProposalOf(system, 0)
  // A draft has the verdicts that its values have as a proposal.
  const tested = changes?.isDraft ? withProposal(system, 0, changes.proposal) : system
  const [complete] = completeReviewOf(
    encode({ ...tested, variants: [{ ...system.variants[0], name: 'Any' }] }),
  ).variants
  expect(changes?.isOwn ?? false).toBe(own !== undefined)
  for (const [some, all] of [
    [failures, complete.failures],
    [changes?.failures ?? [], complete.changes.failures],
  ])
    for (const result of some) {
      const expected = all.find(({ failure }) => failure.id === result.failure.id)
      expect(result.scenario.variants[0].config).toEqual(expected.scenario.variants[0].config)
      if (result.isFinal) expect(result.status).toBe(expected.status)
      if (result.sharedRuns && changes && result.status === 'holds') expect(result.runs).toBe(expected.runs)
    }
}

test('after any edits, the store has no verdict of earlier values as current', async () => {
  const anyValue = fc.constantFrom(1000, 6000, 60_000)
  const named = (name, act) => Object.assign(act, { [fc.toStringMethod]: () => name })
  const anyAction = fc.oneof(
    anyValue.map((value) => named(`propose ${value}`, () => propose(value))),
    anyValue.map((value) => named(`drag to ${value}`, () => propose(value, { kind: 'drag', id: DELIVERY }))),
    fc
      .constantFrom(8000, 60_000)
      .map((value) => named(`set ${value}`, () => edit((system) => setSetting(system, 0, DELIVERY, value)))),
    fc.constantFrom(endGesture, returnToOurs, undo, redo),
  )
  const anySteps = fc.array(fc.tuple(anyAction, fc.constantFrom(0, 1, 4, 12, Infinity)), { minLength: 6, maxLength: 8 })
  let number = 0
  const law = fc.asyncProperty(anySteps, async (steps) => {
    const { respond } = await openReview(number++)
    for (const [act, batches] of [...steps, [endGesture, Infinity]]) {
      act()
      expectOnlyCurrentVerdicts()
      await respond(batches, expectOnlyCurrentVerdicts)
    }
    expect(useReview.getState().review.activity).toBeUndefined()
  })
  await fc.assert(law, { numRuns: sampledRuns(8), endOnFailure: true })
})

test('an edit of the proposal keeps today’s failures, a drag runs nothing, and ours and undo need no run', async () => {
  const { waiting, respond } = await openReview(-1)
  await respond()
  const ours = useReview.getState().review
  const statuses = (failures) => failures.map(({ status, isFinal }) => isFinal && status)
  for (const value of [20_000, 6000]) propose(value, { kind: 'drag', id: DELIVERY })
  expect([waiting.length, useReview.getState().earlier]).toEqual([0, ours])
  expect([statuses(shown().failures), statuses(shown().changes.failures)]).toEqual([
    ['holds', 'fails'],
    [false, false],
  ])
  endGesture()
  await respond(1)
  expect(shown().changes.failures.map(({ runs, isFinal }) => [runs, isFinal])).toEqual([
    [1, false],
    [1, false],
  ])
  await respond()
  expect(statuses(shown().changes.failures)).toEqual(['holds', 'fails'])
  returnToOurs()
  expect([waiting.length, shown()]).toEqual([0, ours.variants[0]])
  undo()
  expect([waiting.length, statuses(shown().changes.failures)]).toEqual([0, ['holds', 'fails']])
  edit((system) => ({ ...withProposal(system, 0, undefined), keep: [DELIVERY] }))
  expect([statuses(shown().failures), shown().changes]).toEqual([['holds', 'fails'], undefined])
})

async function respondUntilComplete(respond) {
  while (useReview.getState().review.activity !== undefined) await respond(1)
}

test('only the selected failure gets its cause, until an export needs all', async () => {
  const { waiting, respond } = await openReview(-2)
  await respondUntilComplete(respond)
  expect(waiting.length).toBe(0)
  const exported = reviewWithCauses()
  await respond(Infinity)
  expect((await exported).variants[0].failures[1].decidedBy).toBeDefined()
})

test('an edit ends the work in the background', async () => {
  const { respond } = await openReview(-3)
  await respondUntilComplete(respond)
  const [, signal] = pool.runTrials.mock.lastCall
  expect(signal.aborted).toBe(false)
  propose(20_000, { kind: 'drag', id: DELIVERY })
  expect(signal.aborted).toBe(true)
})
