// The result of a variant that an analysis explains.

import type { Readings } from '../core/measure.ts'
import type { Trace } from '../core/trace/trace.ts'
import { differenceOf, isBad, isChosenMeasure, measureOf, measuresBySeverity, rankOf } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import { isStopped } from '../results/run.ts'
import type { Experiment, Measurement, TrialResult } from '../results/trial.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { worldOf } from '../scenario/variantWorld.ts'
import type { Length } from '../trials/tester.ts'
import { trialOf, variantAlone } from '../trials/tester.ts'

export type Subject = {
  readonly index: number
  /** The variant alone. */
  readonly scenario: Scenario
  /** The id of the measure to explain. */
  readonly measure: string
  readonly base: Measurement
  readonly trace: Trace
  readonly length: Length
  /** The events of its run. */
  readonly cost: number
  /** The shown run ends too early, so this is the result of a longer one. */
  readonly isLonger: boolean
  /** The measure counts a problem that repeats without end. */
  readonly repeats: boolean
  /** The outcome is open, and a longer run has too many events to repeat. */
  readonly isCutOff: boolean
}

/** Undefined if the run reaches a limit or has more than `maxEvents` events. */
export function* subjectOf(run: Run, index: number, maxEvents: number): Experiment<Subject | undefined> {
  if (run.events[index] > maxEvents || isStopped(run, index)) return undefined
  const scenario = variantAlone(run.scenario, index)
  const length = lengthOf(run, index)

  const shown = { readings: run.readings[index], until: run.until, isSettled: 'settledAt' in run.progress[index] }
  const withTrace = length.until > run.until || (length.extend && !shown.isSettled)
  const [{ events, measured: base }]: readonly TrialResult[] = withTrace
    ? yield [trialOf(run.model, { scenario, withTrace }, length, maxEvents)]
    : [{ events: run.events[index], measured: shown }]
  if (!base) return undefined
  const main = measureOf(run)
  const [later, now] = [base.readings[main], run.readings[index][main]]
  const isLonger = base.isSettled && differenceOf(later, now) > 0
  const measure = measureToExplain(run, base.readings, isLonger)
  const counted = base.readings[measure]
  const laterCount = withTrace ? Infinity : (run.longer?.readings[index][measure]?.value ?? Infinity)
  return {
    repeats: !base.isSettled && counted?.noun !== undefined && laterCount > counted.value,
    index,
    scenario,
    measure,
    base,
    trace: base.trace ?? run.traces[index],
    length,
    cost: events,
    isLonger,
    isCutOff: run.longer !== undefined && !withTrace && !base.isSettled,
  }
}

/** A longer run that never settles is used if it has at most this many events. */
const SMALL_LONGER_RUN = 10_000

/** Runs that never settle are compared over the same time, unless a change may need longer to end a wait. */
function lengthOf(run: Run, index: number): Length {
  const { until, progress, longer, scenario, readings } = run
  if ('settledAt' in progress[index]) return { until, extend: true }
  if (longer && 'settledAt' in longer.progress[index]) return { until: longer.until, extend: true }
  const isDuringFault = worldOf(scenario, index).faults.some(({ on, at, until: last = at }) => on && last > until)
  if (longer && isDuringFault) return { until: longer.until, extend: false }
  const isWaiting = readings[index][measureOf(run)]?.atLeast === true
  return { until, extend: isWaiting && longer !== undefined && longer.events[index] <= SMALL_LONGER_RUN }
}

/** The measure of the headline, unless the variant is fine in that respect and has another problem, or a longer run is. */
function measureToExplain(run: Run, readings: Readings, isLonger: boolean): string {
  const { scenario } = run
  const main = measureOf(run)
  const [worst = main] = measuresBySeverity({ scenario, readings: [readings] })
  if (isLonger && readings[main]?.severity === 'none') return worst
  const isChosen = isChosenMeasure(scenario, main) && rankOf(readings[main]) > 0
  return readings[main] && (isChosen || isBad(readings[main]) || !isBad(readings[worst])) ? main : worst
}
