// Finds out whether two deadlines race, and then lets the samples of a variant show both winners.
//
// For example, an admin client asks a silent server for metadata. Its wait for the connection and its call both expire
// after 30 s. If `select()` returns on time, the client closes the connection and can move to the next server. If it returns
// 1 ms late, the call expires first, and the client stays until it fails after 60 s. No seed changes that, so 100 runs would
// agree on a result that a real client has only sometimes.
//
// Most deadlines that are close together do no harm, so the race is found by running: it exists if a `select()` that is on
// time gives a clearly better result. A worse result is left out, because it needs no second deadline. Kafka tests a timeout
// with `>`, so a poll that ends in the very millisecond of the limit is followed by another whole poll. That is rare on a
// real host. The share of runs with each delay is our own choice, so their counts are never stated.

import type { Measures, Readings } from '../../base/core/measure.ts'
import { memoize } from '../../base/core/memoize.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { type Scenario, withWorld } from '../../base/scenario/scenario.ts'
import { compareReadings, thresholds } from '../results/compare.ts'
import { isBad } from '../results/measures.ts'
import type { Tester } from '../trials/tester.ts'
import { type PlannedSample, type Sample, toTrialInSample } from './samples.ts'

export const RACE_TEXT =
  'Two deadlines are so close together that the delay of select() decides the result. The runs vary that delay, but its real odds are not known.'

const isSelectLate = ({ world }: Scenario): boolean => world.selectOvershootMs > 0

/** Samples that share the result of this are compiled once. */
const withOtherDelay = memoize(
  (scenario: Scenario): Scenario => withWorld(scenario, { selectOvershootMs: isSelectLate(scenario) ? 0 : 1 }),
)

const inOtherDelay = (planned: PlannedSample): PlannedSample => ({
  ...planned,
  arrange: (scenario) => withOtherDelay(planned.arrange(scenario)),
})

/** Returns a sample as a part of a race. Each second one gets the other delay. */
export function joinRace(planned: PlannedSample): PlannedSample {
  const sample = planned.index % 2 === 1 ? inOtherDelay(planned) : planned
  return { ...sample, isOfRace: true }
}

/** Returns whether a race shows in the known samples of a scenario with 1 variant. The tester's budget limits the search. */
export function* detectRace(scenario: Scenario, samples: readonly Sample[], tester: Tester): Experiment<boolean> {
  const { world, measures } = labOf(scenario)
  // Only a lab that uses all fields of the world lets a scenario choose the delay.
  if (world !== 'all') return false
  const isLate = isSelectLate(scenario)
  // The shown run can have round timers, whose deadlines meet more often than real ones.
  const others = samples.slice(1)
  const probes = isLate ? others.filter(({ readings }) => Object.values(readings).some(isBad)) : others
  const results = yield* tester.measure(probes.map((probe) => toTrialInSample(inOtherDelay(probe), scenario)))
  return results.some((result, n) => {
    if (!result) return false
    const { readings } = probes[n]
    return isLate ? isBetter(measures, readings, result.readings) : isBetter(measures, result.readings, readings)
  })
}

/** Returns whether a wait ends in a better way or much sooner if `select()` is on time, and none gets worse. */
function isBetter(measures: Measures, late: Readings, onTime: Readings): boolean {
  const changes = Object.entries(measures).map(([id, measure]) => {
    const [before, after] = [late[id], onTime[id]]
    if (!before || !after || measure.unit !== 'ms') return 'same'
    const change = compareReadings(measure, before, after, thresholds.otherCase)
    // A wait that succeeds only later has outlasted its timeout, thanks to that further poll.
    return change === 'better' && after.value > before.value ? 'same' : change
  })
  return changes.includes('better') && !changes.includes('worse')
}
