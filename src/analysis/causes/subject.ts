// The result of a variant that an analysis explains.

import type { Measure } from '../../base/core/measure.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import type { Experiment, Measurement, TrialResult } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { variantAlone, worldOf } from '../../base/scenario/variantWorld.ts'
import { inCase, type ShownCase } from '../results/analysis.ts'
import type { LabModel } from '../results/labModel.ts'
import { differenceOf, isBad, isProblem, measureOf, measuresBySeverity, rankOf } from '../results/measures.ts'
import { isStopped, type Run } from '../results/run.ts'
import { explainedIn } from '../results/table.ts'
import { MAX_RUN_EVENTS } from '../trials/cases.ts'
import { faultsOf, withoutFaults } from '../trials/faults.ts'
import { parseRequirement } from '../trials/parseRequirement.ts'
import { holds } from '../trials/requirement.ts'
import { type Length, trialOf } from '../trials/tester.ts'

export type CauseSubject = {
  readonly index: number
  /** The variant alone. */
  readonly scenario: Scenario
  /** The id of the measure to explain. */
  readonly measure: string
  readonly isTime: boolean
  readonly base: Measurement
  readonly trace: Trace
  readonly length: Length
  /** The events of its run. */
  readonly cost: number
  /** The shown run ends too early, so this is the result of a longer one. */
  readonly isLonger: boolean
  /** The measure counts events that repeat without end. */
  readonly repeats: boolean
}

/** By the id of each measure that gets a cause. Undefined if the run reaches a limit before its outcome is known. */
export function* subjectsOf(run: Run, index: number): Experiment<Map<string, CauseSubject> | undefined> {
  if (isStopped(run, index)) return undefined
  const alone = variantAlone(run.scenario, index)
  // A fault after the end of the run has no part in the problems that the run shows.
  const hasProblem = Object.values(run.readings[index]).some(isBad)
  const later = faultsOf(alone).filter((fault) => hasProblem && alone.world.faults[fault].at > run.until)
  const scenario = variantAlone(withoutFaults(alone, later), 0)
  const length = later.length > 0 ? { until: shownLengthOf(run, index), extend: true } : lengthOf(run, index)

  const shown = {
    readings: run.readings[index],
    until: run.until,
    isSettled: 'settledAt' in run.progress[index],
    isCutShort: false,
  }
  const isExtended = length.until > run.until || (length.extend && !shown.isSettled)
  // Trials are reduced where that is possible, so they are compared with a reduced run.
  const isShownExact = !run.traces[index].reduction && run.model.reductionOf?.(scenario) !== undefined
  const withTrace = isExtended || isShownExact || length.until < run.until
  const asShown = { events: run.events[index], measured: shown }
  const [rerun = asShown]: readonly TrialResult[] = withTrace
    ? yield [trialOf(run.model, { scenario, withTrace }, length, MAX_RUN_EVENTS)]
    : []
  const { events, measured: base = shown }: TrialResult = rerun.measured ? rerun : asShown
  const [worst] = measuresBySeverity({ scenario, readings: [base.readings] })
  const subjectFor = (id: string): CauseSubject => {
    // A pending record ends in another measure, and a single record's count says less than its time.
    const isElsewhere =
      rankOf(base.readings[id]) <= 0 &&
      (isProblem(labOf(scenario).measures[id], shown.readings[id]) || isBad(base.readings[worst]))
    const measure = isElsewhere ? worst : id
    const isTime = labOf(scenario).measures[measure].unit === 'ms'
    const laterCount = isExtended ? Infinity : (run.longer?.readings[index][measure]?.value ?? Infinity)
    const subject = {
      ...{ index, scenario, measure, isTime, base, length },
      trace: base.trace ?? run.traces[index],
      cost: events,
      repeats:
        !base.isSettled &&
        base.readings[measure]?.rows !== undefined &&
        laterCount > (base.readings[measure]?.value ?? 0),
      isLonger: isExtended && base.isSettled && differenceOf(base.readings[measure], shown.readings[measure]) > 0,
    }
    // Later failures can have another cause than those in the table.
    const now = shown.readings[measure]
    const failsMore = !isTime && subject.isLonger && now?.severity === 'failure'
    return failsMore
      ? {
          ...subject,
          base: shown,
          trace: run.traces[index],
          length: { until: run.until, extend: false },
          isLonger: false,
        }
      : subject
  }
  return new Map(explainedIn(run, index).map((id) => [id, subjectFor(id)]))
}

/** A measure in another case of the same variant. Undefined if that run reaches a limit. */
export function* subjectInCase(
  model: LabModel,
  shown: CauseSubject,
  tested: ShownCase,
  measure: string,
): Experiment<CauseSubject | undefined> {
  const scenario = inCase(shown.scenario, tested)
  const length = { until: shown.length.until + tested.delay, extend: true }
  const [{ events, measured: base }] = yield [trialOf(model, { scenario, withTrace: true }, length, MAX_RUN_EVENTS)]
  if (!base?.trace || rankOf(base.readings[measure]) <= 0) return undefined
  return subjectOfTrial({ index: shown.index, scenario, measure, base, length, trace: base.trace, cost: events })
}

type Tried = Pick<CauseSubject, 'index' | 'scenario' | 'measure' | 'base' | 'trace' | 'length' | 'cost'>

/** A trial has no shown run that it could be longer than. */
export const subjectOfTrial = (tried: Tried): CauseSubject => ({
  ...tried,
  isTime: labOf(tried.scenario).measures[tried.measure].unit === 'ms',
  isLonger: false,
  repeats: false,
})

/** From this many events on, trials leave out the time after a run has settled. */
const LARGE_RUN = 60_000

/** The length in ms of a trial that shows what the run shows. */
export function shownLengthOf({ until, progress, events }: Run, index: number): number {
  const own = progress[index]
  return 'settledAt' in own && events[index] > LARGE_RUN ? Math.min(until, Math.ceil(1.1 * own.settledAt)) : until
}

/** A longer run that never settles is used if it has at most this many events. */
const SMALL_LONGER_RUN = 10_000

/** Runs that never settle are compared over the same time, unless a change may need longer to end a wait. */
function lengthOf(run: Run, index: number): Length {
  const { until, progress, longer, scenario, readings } = run
  if ('settledAt' in progress[index]) return { until: shownLengthOf(run, index), extend: true }
  if (longer && 'settledAt' in longer.progress[index]) return { until: longer.until, extend: true }
  const isDuringFault = worldOf(scenario, index).faults.some(({ on, at, until: last = at }) => on && last > until)
  if (longer && isDuringFault) return { until: longer.until, extend: false }
  const isWaiting = readings[index][measureOf(run)]?.atLeast === true
  return { until, extend: isWaiting && longer !== undefined && longer.events[index] <= SMALL_LONGER_RUN }
}

/** Next to a wait that is this many times as long, a wait is noise. */
const MINOR_WAIT_FACTOR = 20
/** A shorter wait is noise by itself, because a single retry backoff takes this long. */
const MINOR_WAIT_MS = 100

export function isMinorWait({ scenario, base: { readings }, measure, isTime }: CauseSubject): boolean {
  const { value = 0, fails } = readings[measure] ?? {}
  const isLonger = ([id, { unit }]: [string, Measure]): boolean =>
    unit === 'ms' && (readings[id]?.value ?? 0) >= MINOR_WAIT_FACTOR * value
  return isTime && !fails && (value < MINOR_WAIT_MS || Object.entries(labOf(scenario).measures).some(isLonger))
}

/**
 * Whether 2 measures of a run are about the same wait. send() and the client can wait for the same metadata, and the
 * slowest record can be one of those that are counted as failed.
 */
export function isSameWait(a: CauseSubject, b: CauseSubject): boolean {
  const [x, y] = [a, b].map(({ base, measure }) => base.readings[measure])
  if (!x || !y || a.trace !== b.trace) return false
  if (a.isTime === b.isTime) return a.isTime && x.value === y.value && Boolean(x.fails) === Boolean(y.fails)
  const [time, count] = a.isTime ? [x, y] : [y, x]
  return time.fails === true && (count.rows ?? [count.row]).includes(time.row)
}

export const missesRequirement = (scenario: Scenario, { base, measure }: CauseSubject): boolean =>
  (scenario.requirements ?? []).some((text) => {
    const parsed = parseRequirement(text, scenario, '')
    return 'value' in parsed && parsed.value.id === measure && !holds(parsed.value, base.readings[measure])
  })
