// Prepares a result of a variant for the search of its cause. A subject is one measure, with the run that trials are compared with.
//
// That is not always the run on the screen. For example, the user's run can end after 30 s while a record still waits. The
// subject then comes from a longer run, which shows whether the record fails. A large system is also run again, in the
// reduced form that its trials have. A run has settled if a longer one would change no measure.
//
// So there are two runs in this file. `shown` is the one on the screen, and `base` is the one that trials are compared
// with. They are often the same. A `Length` says how long a trial runs: for `until` ms, and with `extend` also beyond
// that while its outcome is open. `index` is always the index of a variant.

import type { Reading } from '../../base/core/measure.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import { shownLengthOf } from '../../base/runs/caseLength.ts'
import type { Experiment, Length, Measurement } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { variantAlone, worldOf } from '../../base/scenario/variantWorld.ts'
import { inCase, type ShownCase } from '../results/analysis.ts'
import type { DrawnRun } from '../results/explanations/table.ts'
import type { LabModel } from '../results/labModel.ts'
import { gradeDifference, isBad, isProblem, measuresBySeverity, rankSeverity } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import { listExplainedMeasures } from '../results/table.ts'
import { MAX_RUN_EVENTS } from '../trials/cases.ts'
import { faultsOf, withoutFaults } from '../trials/faults.ts'
import { parseRequirement } from '../trials/parseRequirement.ts'
import { holds, requirableMeasuresOf } from '../trials/requirement.ts'
import { trialOf } from '../trials/tester.ts'

/** The result whose cause is searched for: one measure of one variant, with the run that trials are compared with. */
export type CauseSubject = {
  /** The index of the variant in the user's scenario. */
  readonly index: number
  /** The variant alone. */
  readonly scenario: Scenario
  /** The id of the measure to explain. */
  readonly measure: string
  /** The measure is a time, and not a count. */
  readonly isTime: boolean
  /** The readings and the trace without any change. */
  readonly base: Measurement
  readonly trace: Trace
  /** How long its trials run. */
  readonly length: Length
  /** The number of events in its run. */
  readonly cost: number
  /** The shown run ends too early, so this is the result of a longer one. */
  readonly isLonger: boolean
  /** The measure counts events that repeat without end. */
  readonly repeats: boolean
}

/** What all subjects of a variant have in common. */
export type BaseRun = Pick<CauseSubject, 'index' | 'scenario' | 'base' | 'length' | 'cost'> & {
  /** The readings of the run on the screen. */
  readonly shown: Measurement
  /** `base` can be from a longer run than that. */
  readonly isExtended: boolean
}

/** A longer run that never settles is used if it has at most this many events. */
const SMALL_LONGER_RUN_EVENTS = 10_000
/** Next to a wait that is this many times as long, a wait is noise. */
const MINOR_WAIT_FACTOR = 20
/** A shorter wait is noise by itself, because a single retry backoff takes this long. */
const MINOR_WAIT_MS = 100

/** Returns a subject for the id of each measure that gets a cause. */
export function subjectsOf(run: Run, baseRun: BaseRun): Map<string, CauseSubject> {
  return new Map(listExplainedMeasures(run, baseRun.index).map((id) => [id, buildSubject(run, baseRun, id)]))
}

/**
 * Returns the run to compare trials with. It repeats the shown run if the trials differ from it in length or in detail.
 */
export function* prepareBaseRun(run: Run, index: number): Experiment<BaseRun> {
  const alone = variantAlone(run.scenario, index)
  // A fault after the end of the run has no part in the problems that the run shows.
  const hasProblem = Object.values(run.readings[index]).some(isBad)
  const laterFaults = hasProblem ? faultsOf(alone).filter((fault) => alone.world.faults[fault].at > run.until) : []
  const scenario = variantAlone(withoutFaults(alone, laterFaults), 0)
  const length = laterFaults.length > 0 ? { until: shownLengthOf(run, index), extend: true } : chooseLength(run, index)

  // The progress of a variant has `settledAt` only if its run has settled.
  const isSettled = 'settledAt' in run.progress[index]
  const shown: Measurement = { readings: run.readings[index], until: run.until, isSettled, isCutShort: false }
  const isExtended = length.until > run.until || (length.extend && !isSettled)
  const asShown: BaseRun = { index, scenario, length, shown, isExtended, base: shown, cost: run.events[index] }

  // Trials are reduced where that is possible, so they are compared with a reduced run.
  const areOnlyTrialsReduced = !run.traces[index].reduction && run.model.reductionOf?.(scenario) !== undefined
  const isShortened = length.until < run.until
  if (!isExtended && !isShortened && !areOnlyTrialsReduced) return asShown

  // Yielding a trial runs it. The result lacks `measured` if the run reached a limit.
  const [rerun] = yield [trialOf(run.model, { scenario, withTrace: true }, length, MAX_RUN_EVENTS)]
  return rerun?.measured ? { ...asShown, base: rerun.measured, cost: rerun.events } : asShown
}

/** Returns the subject for one measure of the shown run. */
function buildSubject(run: Run, baseRun: BaseRun, shownMeasure: string): CauseSubject {
  const { index, scenario, base, length, cost, shown, isExtended } = baseRun
  const measure = chooseMeasure(baseRun, shownMeasure)
  const isTime = isTimeMeasure(scenario, measure)
  const shownReading = shown.readings[measure]
  // The longer run is only mentioned if it has settled, and its reading differs noticeably from the shown one.
  const isLonger = isExtended && base.isSettled && gradeDifference(base.readings[measure], shownReading) > 0
  const repeats = keepsGrowing(run, baseRun, measure)
  const trace = base.trace ?? run.traces[index]
  const subject: CauseSubject = { index, scenario, measure, isTime, base, length, trace, cost, repeats, isLonger }

  // Later failures can have another cause than those in the table, so a count of failures stays with the shown run.
  const failsMoreLater = !isTime && isLonger && shownReading?.severity === 'failure'
  if (!failsMoreLater) return subject
  const shownLength = { until: run.until, extend: false }
  return { ...subject, base: shown, trace: run.traces[index], length: shownLength, isLonger: false }
}

/**
 * Returns the id of the measure to explain. That is the given one, if it occurs in the base run. Otherwise it can be
 * the most serious measure of the base run. For example, a record that is pending in the shown run has failed in the
 * longer run, where nothing is pending. And a single failed record is explained by its time, which says more than its
 * count.
 */
function chooseMeasure({ scenario, base, shown }: BaseRun, id: string): string {
  if (occurs(base.readings[id])) return id
  const [worstId] = measuresBySeverity({ scenario, readings: [base.readings] })
  const isProblemInShownRun = isProblem(labOf(scenario).measures[id], shown.readings[id])
  return isProblemInShownRun || isBad(base.readings[worstId]) ? worstId : id
}

/** Returns whether a measure counts events, and nothing shows that they stop. */
function keepsGrowing(run: Run, { index, base, isExtended }: BaseRun, measure: string): boolean {
  const reading = base.readings[measure]
  // Only a count has `events`.
  if (base.isSettled || reading?.events === undefined) return false
  // `run.longer` is the longer run that is made if the shown one does not settle.
  const laterCount = run.longer?.readings[index][measure]?.value
  return isExtended || laterCount === undefined || laterCount > reading.value
}

const occurs = (reading: Reading | undefined): boolean => rankSeverity(reading) > 0
const isTimeMeasure = (scenario: Scenario, id: string): boolean => requirableMeasuresOf(scenario)[id].unit === 'ms'

/** Returns the subject for a measure with another seed and fault time. Undefined if that run lacks the result, or reaches a limit. */
export function* subjectInCase(
  model: LabModel,
  ownRun: BaseRun,
  otherCase: ShownCase,
  measure: string,
): Experiment<CauseSubject | undefined> {
  const scenario = inCase(ownRun.scenario, otherCase)
  const length = { until: ownRun.length.until + otherCase.delay, extend: true }
  const [{ events, measured: base }] = yield [trialOf(model, { scenario, withTrace: true }, length, MAX_RUN_EVENTS)]
  if (!base?.trace || !occurs(base.readings[measure])) return undefined
  return subjectOfTrial({ index: ownRun.index, scenario, measure, base, length, trace: base.trace, cost: events })
}

/** Returns the subject for the result of a trial. That has no shown run which it could be longer than. */
export function subjectOfTrial(trial: Omit<CauseSubject, 'isTime' | 'isLonger' | 'repeats'>): CauseSubject {
  return { ...trial, isTime: isTimeMeasure(trial.scenario, trial.measure), isLonger: false, repeats: false }
}

/** Returns the length of a variant's trials. `run.longer` is the longer run that was made if the shown one did not settle. */
function chooseLength(run: Run, index: number): Length {
  const { until, progress, longer, scenario, readings } = run
  if ('settledAt' in progress[index]) return { until: shownLengthOf(run, index), extend: true }
  if (!longer) return { until, extend: false }
  if ('settledAt' in longer.progress[index]) return { until: longer.until, extend: true }

  const activeFaults = worldOf(scenario, index).faults.filter((fault) => fault.on)
  const endsBeforeFaultsAreOver = activeFaults.some((fault) => (fault.until ?? fault.at) > until)
  if (endsBeforeFaultsAreOver) return { until: longer.until, extend: false }

  // Runs that never settle are compared over the same time. The exception is a wait that is still going on (`atLeast`),
  // because a change may need longer to end it.
  const isStillWaiting = Object.values(readings[index]).some((reading) => reading?.atLeast)
  return { until, extend: isStillWaiting && longer.events[index] <= SMALL_LONGER_RUN_EVENTS }
}

/** Returns whether a subject is a wait that succeeds, and is too short to matter. */
export function isMinorWait({ scenario, base, measure, isTime }: CauseSubject): boolean {
  const { readings } = base
  if (!isTime || readings[measure]?.fails) return false
  const waitMs = readings[measure]?.value ?? 0
  if (waitMs < MINOR_WAIT_MS) return true
  const waitIds = Object.keys(labOf(scenario).measures).filter((id) => isTimeMeasure(scenario, id))
  return waitIds.some((id) => (readings[id]?.value ?? 0) >= MINOR_WAIT_FACTOR * waitMs)
}

/**
 * Returns whether two measures of a run are about the same wait. send() and the client can wait for the same metadata, and
 * the slowest record can be one of those that are counted as failed.
 */
export function isSameWait(a: CauseSubject, b: CauseSubject): boolean {
  const readingA = a.base.readings[a.measure]
  const readingB = b.base.readings[b.measure]
  if (!readingA || !readingB || a.trace !== b.trace) return false
  if (a.isTime && b.isTime)
    return readingA.value === readingB.value && Boolean(readingA.fails) === Boolean(readingB.fails)
  if (a.isTime) return isCountedFailure(readingA, readingB)
  if (b.isTime) return isCountedFailure(readingB, readingA)
  return false
}

/** Returns whether a wait fails, and its event is among the events of a count. */
function isCountedFailure(wait: Reading, count: Reading): boolean {
  const countedEvents = count.events ?? [count.event]
  return wait.fails === true && countedEvents.includes(wait.event)
}

/** Returns whether a subject misses a requirement that the scenario has for its measure. */
export function missesRequirement(scenario: Scenario, { base, measure }: CauseSubject): boolean {
  for (const text of scenario.requirements ?? []) {
    const parsed = parseRequirement(text, scenario, '')
    if (!('value' in parsed)) continue
    const requirement = parsed.value
    if (requirement.id === measure && !holds(requirement, base.readings[measure])) return true
  }
  return false
}

/** Returns the run of a subject in the form that a lab's table of explanations takes. */
export function drawnRunOfSubject({ trace, scenario, measure, base }: CauseSubject): DrawnRun {
  return { trace, scenario, measure, readings: base.readings }
}
