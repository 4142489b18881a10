// The picture depends on the scenario that was opened and on the present one, and not on the edits in between.

import { expect, test } from 'vitest'
import { inputLayoutIn } from '../../../src/app/scenario/inputs/shownInputs.ts'
import { edit, endGesture } from '../../../src/app/state/edits.ts'
import { comparedIn } from '../../../src/app/state/results.ts'
import { appState } from '../../../src/app/state/state.ts'
import { applyNamedInput } from '../../../src/app/state/typing.ts'
import { pictureLanes } from '../../../src/app/state/view/mainLanes.ts'
import { linkOf } from '../../../src/app/state/view/storedView.ts'
import { setVisibleRange, visibleRange } from '../../../src/app/state/view/view.ts'
import { fitIn } from '../../../src/app/timeline/fit.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { addFault } from '../../../src/base/scenario/edit/edit.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { mainInputsOf } from '../../../src/base/scenario/inputs/mainInputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { nextGesture } from '../../../src/drawing/timeline/editGesture.ts'
import { cardIds } from '../../support/examples.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import { settleTable } from './outcomeLaws.ts'
import { addAnyFault, makeEdit, NEW_LABS } from './randomEdits.ts'
import { openExample, openLinked, openNew } from './session.ts'

function readPicture() {
  const state = appState()
  const { run, draft, view } = state
  const mainIds = mainInputsOf(draft.scenario)
  const compared = comparedIn(run, view.chosen.compared)
  return {
    measure: run.question.measure,
    digests: run.traces.map(({ digest }) => digest),
    compared,
    range: visibleRange(state),
    lanes: compared.map((variant) => pictureLanes(state).groups[variant]?.lanes.map(({ id }) => id)),
    spacings: [300, 450, 600].map((height) => fitIn({ ...state, room: { height, isNarrow: false } }).spacing),
    sliders: inputLayoutIn(state).rows.filter(({ id }) => mainIds.includes(id)),
  }
}

/** Enters the values of a scenario in one edit. The user does not touch the length of the run. */
const enter = ({ world, variants }): void => edit((scenario) => ({ ...scenario, world, variants }))

const rollFor = (law: string, number: number) => {
  let rolls = 0
  return () => uniform(SEED, law, String(number), rolls++)
}

// An edit of a variant that is not drawn chooses that variant.
const examples = cardIds.filter((id) => {
  const { scenario } = presetOf(id)
  return !labOf(scenario).steps && scenario.variants.length <= 2
})
const numbers = (count: number): number[] => Array.from({ length: sampledRuns(count) }, (_, n) => n + 1)

test.each(numbers(120))(
  'chain %i of an example ends as its link and as one edit do, and can be undone by hand',
  async (number) => {
    const roll = rollFor('same picture', number)
    const example = examples[Math.floor(roll() * examples.length)]
    await openExample(example)
    const [opened, first] = [appState().draft.scenario, readPicture()]
    const edits = [example]
    const screens = [1, 2, 3].map(() => {
      edits.push(makeEdit(roll))
      return { link: linkOf(appState()), picture: readPicture(), scenario: appState().draft.scenario }
    })
    const history = edits.join('; ')
    enter(opened)
    expect(readPicture(), history).toEqual(first)

    for (const { link, picture } of screens) {
      await openLinked(link)
      expect(readPicture(), `${history} #${link}`).toEqual(picture)
    }
    await openExample(example)
    enter(screens[2].scenario)
    expect(readPicture(), history).toEqual(screens[2].picture)
  },
)

test.each(numbers(24))('chain %i of one’s own system ends as one edit does', async (number) => {
  const roll = rollFor('same own picture', number)
  const lab = NEW_LABS[number % NEW_LABS.length]
  await openNew(lab)
  const edits = [addAnyFault, makeEdit, makeEdit].map((makeNext) => {
    const name = makeNext(roll)
    settleTable()
    return name
  })
  const [{ scenario }, picture] = [appState().draft, readPicture()]
  await openNew(lab)
  enter(scenario)
  settleTable()
  expect(readPicture(), `${lab}; ${edits.join('; ')}`).toEqual(picture)
})

function drag(id: string, value: number, whileHeld = (): void => undefined): void {
  const { scenario } = appState().draft
  applyNamedInput(inputOf(scenario, id), [...scenario.variants.keys()], String(value), nextGesture())
  whileHeld()
  endGesture()
}

test.each([
  ['offline-servers', 'offlineServers', 3, 2],
  ['thousand-at-200', 'latency', 600, 200],
  ['two-dead-of-three', 'tcp_syn_retries', 7, 6],
])(
  '%s holds still while %s is dragged to %i, and has its first picture at %i',
  async (example, id, other, original) => {
    await openExample(example)
    const first = readPicture()
    const { range, lanes, sliders } = first
    drag(id, other, () => expect(readPicture()).toMatchObject({ range, lanes, sliders }))
    expect(readPicture()).not.toEqual(first)
    drag(id, original)
    expect(readPicture()).toEqual(first)
  },
)

test('a zoom stays over edits that make the run longer and shorter', async () => {
  await openExample('offline-servers')
  const zoom = { from: 100_000, to: 280_000 }
  setVisibleRange(zoom)
  for (const retries of [7, 3, 6]) {
    drag('tcp_syn_retries', retries)
    expect(readPicture().range).toEqual(zoom)
  }
})

test('a fault stays in the run if it is put into the time that an earlier edit has added', async () => {
  await openExample('fetch-timeout-and-records')
  const { until } = appState().run
  drag('latency', 600)
  const at = appState().run.until - 100
  expect(at).toBeGreaterThan(until)
  edit((scenario) => addFault(scenario, { kind: 'stop', node: 1, at, on: true }))
  expect(readPicture().range.to).toBeGreaterThan(at)
  expect(appState().run.until).toBeGreaterThan(at)
})
