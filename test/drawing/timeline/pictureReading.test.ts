// Cases in which a picture could be misread. pictureLaws.test.ts has what holds for all examples.

import { expect, test } from 'vitest'
import { otherOutcomesOf } from '../../../src/analysis/results/headline/otherOutcomes.ts'
import { legendOf } from '../../../src/analysis/results/picture/legend.ts'
import { extraTimerOf } from '../../../src/analysis/results/picture/pictureQuestion.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { barEdgesOf } from '../../../src/drawing/timeline/picture/bars.ts'
import { drawPicture, pictureFor } from '../../support/drawnPicture.ts'

const example = (link: string) => pictureFor(allPresets().find((preset) => preset.link === link).scenario)

function edited(link: string, input: string, value: number) {
  const first = example(link)
  const { scenario } = first.run
  return pictureFor(inputOf(scenario, input).set(scenario, [...scenario.variants.keys()], value), first)
}

test.each([
  ['frozen', 'broker.session.timeout.ms', 4900, 38_000],
  ['my-crash', 'session.timeout.ms', 160_000, 189_000],
  ['cutoff', 'controller.quorum.election.timeout.ms', 320, 8000],
])('in %s, the earlier figure is at the end of its outline', (link, input, value, to) => {
  const { groups } = edited(link, input, value)
  const { labels, axis } = drawPicture(groups, { from: 0, to }, 1104)
  for (const { label, bars } of groups.flatMap(({ lanes }) => lanes[0].result.was ?? [])) {
    const { x, width } = labels.find(({ text }) => text === label)
    expect(Math.abs(x + width / 2 - axis.x(bars.at(-1).to)) - width / 2).toBeLessThan(40)
  }
})

test('only a bar that ends beyond the axis is cut', () => {
  const { axis } = drawPicture([], { from: 0, to: 100 }, 1104)
  expect([100, 101].map((to) => barEdgesOf({ axis, density: 1 }, { from: 0, to }).isCut)).toEqual([false, true])
})

test('the request during which the delivery timeout expires is drawn', () =>
  expect(example('retries').groups[1].lanes.find(({ id }) => id === 'timer request').timer.periods).toHaveLength(4))

test('the legend has late detection and resets', () => {
  expect(legendOf(edited('no-response', 'request.timeout.ms', 92_000).groups).join()).toContain('noticed late')
  expect(legendOf(example('restart').groups).map(([sample]) => sample)).toContain('resets')
})

test('the timer behind a second election gets a lane', () => {
  const { scenario } = edited('far-apart', 'controller.quorum.fetch.timeout.ms', 660).run
  const faults = [{ ...scenario.world.faults[0], until: 8600 }]
  const { run, groups } = pictureFor({ ...scenario, world: { ...scenario.world, faults } })
  expect(run.readings[0].elections.value).toBe(2)
  const question = { measure: 'elections', timers: ['fetch'] }
  expect(extraTimerOf({ ...run, question }, groups, [0])).toBe('election')
})

test('a backoff has the name of its slider', () => {
  const { run, groups } = example('broker-roll')
  const { name, input } = groups[0].lanes[1].timer
  expect(name).toBe(inputOf(run.scenario, input).label)
})

test('a sum of stops says that it is one', () =>
  expect(otherOutcomesOf(example('my-crash').run, 0).find(({ id }) => id === 'stopped').words).toContain(' in total'))
