// The details that a picture needs to explain its result.

import { expect, test } from 'vitest'
import { explanationLinesOf } from '../../../src/analysis/results/explanations/lines.ts'
import { withNonBreakingSpaces } from '../../../src/app/controls/RichTextView.tsx'
import { layOutInputs } from '../../../src/app/scenario/inputs/layout.ts'
import { chooseExampleFields } from '../../../src/app/scenario/inputs/sliderFields.ts'
import { appState } from '../../../src/app/state/state.ts'
import { cursorTime, outlinedEvent, selectedEvent, shownMachine, shownStep } from '../../../src/app/state/view/view.ts'
import { tones } from '../../../src/base/core/lanes/lane.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { pictureFor } from '../../support/drawnPicture.ts'
import { writeLabel } from '../../support/lanes.ts'
import { variantsOf } from '../../support/pictures.ts'

const scenarioOf = (link: string) => allPresets().find((preset) => preset.link === link).scenario
const laneOf = (link: string, variant: number, id: string) =>
  pictureFor(scenarioOf(link)).groups[variant].lanes.find((lane) => lane.id === id)

test.each(['broker-dies', 'twice', 'offline', 'slow-poll', 'cutoff'])(
  'the playhead of %s is at the transition of its state machine, and nothing is outlined',
  (link) => {
    const { run } = pictureFor(scenarioOf(link))
    const state = { ...appState(), run: { ...run, variants: variantsOf(run) } }
    const { variant } = selectedEvent(state)
    expect(cursorTime(state)).toBe(shownStep(state.run, state, variant, shownMachine(state.run, state, variant)).at)
    expect(outlinedEvent(state)).toBeUndefined()
  },
)

test('a fetch timer has its lost response', () =>
  expect(laneOf('enough', 0, 'timer fetch').timer.periods.flatMap(({ losses = [] }) => losses)).toHaveLength(1))

test('only a retry that the broker ignores is marked beside the duplicates', () =>
  expect([0, 1].map((variant) => laneOf('twice', variant, 'result').tracks[1].from.length)).toEqual([0, 1]))

test('a result that is no problem gets the period that is closest to its limit', () => {
  const [{ armedAt, endedAt }] = laneOf('idle', 1, 'timer idle-limit').timer.periods
  expect(endedAt - armedAt).toBeGreaterThanOrEqual(180_000)
})

test.each([
  ['cutoff', true],
  ['my-crash', true],
  ['offline', false],
])('the wait of %s is divided between timers of one color: %s', (link, isDivided) =>
  expect(laneOf(link, 0, 'result').result.dividers.length > 0).toBe(isDivided),
)

test('a connection is not green while its request gets no response', () => {
  const { model, traces, scenario } = pictureFor(scenarioOf('twice')).run
  const { tracks, labels } = model.nodeStates(traces[0], scenario, 0).find(({ id }) => id === 'broker 1')
  const spans = tracks.flatMap(({ from, to, tone, label }) =>
    [...from.keys()]
      .filter((i) => from[i] < 20_000 && to[i] > 20_000)
      .map((i) => `${tones[tone[i]]}: ${writeLabel(labels[label[i]])}`),
  )
  expect(spans).toEqual([expect.stringMatching(/^pending: .* not respond$/)])
})

test('the period of a call names the input that decides it', () => {
  const base = allPresets().find(({ scenario }) => scenario.world.workload.kind === 'consumer').scenario
  const calls = [
    { at: 0, what: 'assign' },
    { at: 0, what: 'partitionsFor' },
    { at: 1000, what: 'position', timeout: 7000 },
  ]
  const scenario = {
    ...base,
    until: 200_000,
    variants: [{ name: 'Kafka 4.4', kafka: '4.4', config: {} }],
    world: { ...base.world, workload: { ...base.world.workload, timeout: undefined, calls } },
  }
  const periods = pictureFor(scenario).groups[0].periods.filter(({ timer }) => timer === 'api')
  expect(periods.map(({ input }) => inputOf(scenario, input).get(scenario, 0))).toEqual([60_000, 7000])
})

test('2 settings with a list of choices stay together among the sliders', () => {
  const scenario = scenarioOf('my-deploy')
  const shown = layOutInputs(scenario).rows.map(({ id, groups }) => ({ input: inputOf(scenario, id), groups }))
  expect(chooseExampleFields(shown, scenario, [0]).map(({ input }) => input.id)).toContain('group.instance.id')
})

test('the number that ends a sentence stays with its noun', () =>
  expect(withNonBreakingSpaces('It reads partition 0.')).toBe('It reads partition\u00a00.'))

test('each variant has its own explanation, also one that has lost its fault and its problem', () => {
  const scenario = scenarioOf('frozen')
  const { question } = pictureFor(scenario)
  const variants = scenario.variants.with(1, { ...scenario.variants[1], world: { faults: [[0, false]] } })
  const lines = explanationLinesOf({ ...pictureFor({ ...scenario, variants }).run, question }, [0, 1])
  expect(lines.map(({ variant }) => variant.index)).toEqual([0, 1])
  expect(lines[0].text).not.toBe(lines[1].text)
})
