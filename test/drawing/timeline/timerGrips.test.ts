// What decides each timer of the lanes, and the values that a dragged timer can set.

import { expect, test } from 'vitest'
import { timelineLanesOf } from '../../../src/analysis/results/picture/timelineLanes.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { isStepBased } from '../../../src/analysis/results/text/instantText.ts'
import { acceptedValue } from '../../../src/app/controls/acceptedValue.ts'
import { roundedValue } from '../../../src/app/controls/values.ts'
import { createGripActions } from '../../../src/app/picture/grips.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { settingInput } from '../../../src/base/scenario/inputs/settings.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import { chooseGripEnds, listTimerEnds } from '../../../src/drawing/timeline/grips/timerEnds.ts'
import { layoutOf } from '../../../src/drawing/timeline/layout.ts'
import { variantsOf } from '../../support/pictures.ts'
import { sampledInputs } from '../../support/sample.ts'

const SETUP = 'socket.connection.setup.timeout.ms'

const presetOf = (link: string): Scenario => allPresets().filter((preset) => preset.link === link)[0].scenario

/** The picture of all variants with all timers, on the axis of the whole run. */
function unfolded(scenario: Scenario) {
  const run = runScenario(scenario)
  const own = variantsOf(run).map(({ group }) => group)
  const { groups } = timelineLanesOf(run, own, { open: [...own.keys()], allTimers: true })
  const axis = axisOf(axisLayoutOf([], run.until), { from: 0, to: run.until }, 900)
  const ends = listTimerEnds(groups, layoutOf(groups), axis)
  return { run, groups, ends, grips: chooseGripEnds(ends, axis) }
}

const endsOf = (link: string) => unfolded(presetOf(link))

const timedPresets = allPresets().filter(({ scenario }) => !isStepBased(scenario))

test.each(sampledInputs(timedPresets).map(({ link, scenario }) => [link, scenario] as const))(
  'each timer of %s whose limit is drawn has a grip, with the value of a setting that its variant has',
  (_, scenario) => {
    const { ends, grips } = unfolded(scenario)
    const actions = createGripActions(() => ({ grips: { set: () => undefined }, drawn: scenario }))
    const hasGrip = (end) => grips.some(({ group, lane }) => group === end.group && lane === end.lane)
    // A call's timeout argument can be empty, and is then set in the form.
    const canBeSet = ({ group, setting }) => actions.settingOf(group, setting) ?? inputOf(scenario, setting)?.timeoutOf
    const problems = ends.filter((end) => !hasGrip(end) || !canBeSet(end))
    expect(new Set(problems.map(({ group, lane, setting }) => `${group} ${lane} ${setting}`))).toEqual(new Set())
  },
)

test('a timer has 1 grip in a variant, at its first period that expires, and so has the kernel', () => {
  const { grips } = endsOf('two-dead')
  expect(grips.map(({ group, setting, start }) => [group, setting, start])).toEqual(
    expect.arrayContaining([
      [0, 'max.block.ms', 0],
      [0, 'tcp_syn_retries', 0],
      [1, SETUP, 0],
    ]),
  )
  expect(grips.filter(({ setting }) => setting === SETUP)).toHaveLength(1)
  const repeated = endsOf('slow-poll')
  const isPoll = ({ setting }) => setting === 'max.poll.interval.ms'
  expect(repeated.ends.filter(isPoll).length).toBeGreaterThan(repeated.grips.filter(isPoll).length)
  expect(repeated.grips.map(({ setting, start }) => [setting, start])).toContainEqual(['max.poll.interval.ms', 0])
})

test('a setup timeout that has reached its maximum belongs to that setting', () => {
  const { ends } = endsOf('all-dead')
  const capped = ends.filter(({ setting }) => setting === 'socket.connection.setup.timeout.max.ms')
  expect(capped.length).toBeGreaterThan(0)
  for (const { start, deadline } of capped) expect(deadline - start).toBeGreaterThanOrEqual(24_000)
})

test.each([
  [47_318, { value: 47_000 }],
  [15_000, { value: 31_000, refusal: expect.stringContaining('request.timeout.ms') }],
  [-500, { value: 31_000, refusal: expect.stringContaining('request.timeout.ms') }],
])('a delivery timeout that is dragged to %i ms gets a round value that Kafka accepts', (wanted, expected) => {
  const scenario = presetOf('zone-fails')
  const input = settingInput(scenario, 'delivery.timeout.ms')
  expect(acceptedValue(scenario, [0], input, wanted, roundedValue)).toEqual(expected)
})
