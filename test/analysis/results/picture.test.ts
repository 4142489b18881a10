// What the first view of the timeline shows.

import { expect, test } from 'vitest'
import { chooseCompared, chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { faultLaneOf, ownFaultLaneOf } from '../../../src/analysis/results/picture/faultLane.ts'
import { timelineLanesOf } from '../../../src/analysis/results/picture/timelineLanes.ts'
import { initialRange } from '../../../src/analysis/results/view.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { writeLabel } from '../../support/lanes.ts'
import { presetScenario, runOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

function firstView(scenario) {
  const plain = runOf(scenario)
  const variants = plain.traces.map((trace, variant) => {
    const { builder, opens } = partOf(scenario.lab, 'engine').lanes(trace, plain.model.compile(scenario, variant))
    return { group: buildLanes(builder), opens }
  })
  const run = { ...plain, variants }
  const open = chooseCompared(run)
  const groups = variants.map(({ group }) => group)
  return {
    run,
    open,
    groups,
    shown: timelineLanesOf(run, groups, { open }).groups,
    range: initialRange(run, open) ?? { from: 0, to: run.until },
  }
}

const preset = (id) => allPresets().find((each) => each.id === id).scenario
const marksOf = ({ tracks, labels }, mark) =>
  tracks.flatMap((track) =>
    track.mark === mark
      ? Array.from(track.from, (from, i) => ({
          from,
          to: track.to[i],
          label: writeLabel(labels[track.label[i]]),
        }))
      : [],
  )
const laneOf = ({ lanes }, id) => lanes.find((lane) => lane.id === id)

/** These show only so many of their elections, because a Fetch would be too short to see with all. Their lanes say so. */
const FIRST_ELECTIONS = { 'churn-with-pre-vote': 4, 'one-slow-follower': 3 }

test.each(sampledInputs(allPresets()))(
  '$id: the first view has the faults and all that is counted',
  ({ id, scenario }) => {
    const { run, open, shown, range } = firstView(scenario)
    const faults = faultLaneOf(run, shown)
    const counted = shown.flatMap((group, variant) => {
      const lane = ['elections', 'rebalances'].includes(chooseMainMeasure(run)) && laneOf(group, 'result')
      if (lane) expect(marksOf(lane, 'dot')).toHaveLength(run.readings[variant][chooseMainMeasure(run)].value)
      const dots = lane ? marksOf(lane, 'dot') : []
      return dots.slice(0, FIRST_ELECTIONS[id])
    })
    for (const { from, label } of [
      ...[faults, ...open.map((variant) => ownFaultLaneOf(run, shown, variant))].flatMap((lane) =>
        lane ? marksOf(lane, 'span') : [],
      ),
      ...counted,
    ])
      expect(from >= range.from && from <= range.to, label).toBe(true)
  },
)

test('a timeout that is detected late has its limit and its end', () => {
  const [late, onTime] = firstView(preset('exact-boundary')).groups.map(({ periods }) =>
    periods.find(({ timer, end }) => timer === 'request' && end === 'expired'),
  )
  expect(Math.round((late.endedAt - late.deadline) / 1000)).toBe(30)
  expect(onTime.endedAt - onTime.deadline).toBeLessThan(10)
})

test('the first lane shows the wait for metadata beyond the failure of send()', () => {
  const { run, shown, open } = firstView(preset('old-kernel-new-kernel'))
  for (const variant of open)
    expect(marksOf(shown[variant].lanes[0], 'span').at(-1).to).toBe(run.readings[variant].metadata.value)
})

test('the lanes of the nodes follow the result, and have each broker', () => {
  const { run, open, groups } = firstView(presetScenario('claim-127-times-m', 2))
  const ids = timelineLanesOf(run, groups, { open, eachNode: true }).groups[open[0]].lanes.map(({ id }) => id)
  expect(ids[0]).toBe('result')
  expect(ids).toEqual(expect.arrayContaining(['broker 2', 'broker 5']))
})

test('equal faults share a band', () => {
  const { run, shown } = firstView(preset('fan-out'))
  expect(faultLaneOf(run, shown).labels.map(writeLabel)).toEqual(['Brokers 1 to 4 are offline'])
})
