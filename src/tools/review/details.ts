// Adds three details to a failure of a review, once the failure has its verdict.
//
//   notes       what else a reader must know about the worst run, such as records that fail although no requirement says so.
//   cause       why a requirement fails, and what decides the result, such as `request.timeout.ms 30 s`.
//   near miss   for a failure that holds, the limit that it comes closest to.
//
// The test of a failure keeps only readings, so each detail repeats a worst run with its trace.

import { findCauseCandidates } from '../../analysis/causes/candidates.ts'
import { findCause } from '../../analysis/causes/cause.ts'
import { writeCauseExplanation } from '../../analysis/causes/explanation.ts'
import { type CauseSubject, drawnRunOfSubject } from '../../analysis/causes/subject.ts'
import { traceFailureCase } from '../../analysis/causes/tracedCase.ts'
import type { DecidingInput, Explanation, NearMiss } from '../../analysis/results/analysis.ts'
import { compareReadings, NOTICED_MS, thresholds } from '../../analysis/results/compare.ts'
import { listReasons } from '../../analysis/results/explanations/reasons.ts'
import type { LabModel } from '../../analysis/results/labModel.ts'
import { asNotes, type LabNote } from '../../analysis/results/notes/note.ts'
import { settingValue } from '../../analysis/results/settingValue.ts'
import { describeDecidingInput, withKafkaKey } from '../../analysis/results/text/decidedBy.ts'
import { describeUnrequired } from '../../analysis/sweep/runs.ts'
import type { Case, Cases } from '../../analysis/trials/cases.ts'
import { nearMissesOf } from '../../analysis/trials/nearMiss.ts'
import { measuresNeededBy } from '../../analysis/trials/requirement.ts'
import { Tester } from '../../analysis/trials/tester.ts'
import type { Reading } from '../../base/core/measure.ts'
import { memoize } from '../../base/core/memoize.ts'
import { type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { labReviewOf } from './failures.ts'
import type { FailureCause, FailureTest, WorstRun } from './failureTest.ts'
import { resumable } from './resumable.ts'

/** The search for the main cause of a failure that misses a requirement may simulate this many events. */
const CAUSE_EVENTS = 1_000_000
/** Any search for a cause may take this many trials, however large they are. */
const MIN_CAUSE_TRIALS = 12
/** A cause is also tried in this many other cases, to tell a real effect from luck. */
const OTHER_CASES = 2
/** What stops the writes explains these measures. */
const MEASURES_OF_OUTAGE = ['outage', 'failed']

/** The work for each detail of a test. It runs only once, however many callers ask for it. */
const detailWorkOf = memoize((test: FailureTest) => ({
  addNotes: resumable(function* () {
    test.notes = yield* findNotes(test)
  }),
  addCause: resumable(function* () {
    test.cause = yield* findFailureCause(test)
  }),
  addNearMiss: resumable(function* () {
    test.nearMiss = yield* findNearMiss(test)
  }),
}))

/** Stores the notes in a test, which must be final. */
export function addNotes(test: FailureTest): Experiment<void> {
  return detailWorkOf(chooseTestToExplain(test)).addNotes()
}

/** Stores the cause in a final test. It adds the notes too, because both start from the same trace. */
export function addCause(test: FailureTest): Experiment<unknown> {
  return together([addNotes(test), detailWorkOf(chooseTestToExplain(test)).addCause()])
}

/** Stores the near miss in a final test. */
export function addNearMiss(test: FailureTest): Experiment<void> {
  return detailWorkOf(test).addNearMiss()
}

/**
 * Returns the test whose runs give a failure its notes and its cause. Each proposal is compared with a copy of today's test.
 * A copy with about the same results uses the details of its original, so that they are not tested again each time.
 */
function chooseTestToExplain(test: FailureTest): FailureTest {
  const { original, main: mainMeasure, scenario } = test
  if (!original || original.main !== mainMeasure) return test

  const isAsInOriginal = (id: string, { reading }: WorstRun): boolean => {
    const originalReading = original.worst.get(id)?.reading
    if (!originalReading || original.statusFor(id) !== test.statusFor(id)) return false
    // A note can state the number of failed records, so that must be equal. Of the other measures, only the main one must
    // have about the same value.
    if (isCountOfFailures(reading)) return originalReading.value === reading.value
    if (id !== mainMeasure) return true
    return compareReadings(labOf(scenario).measures[id], originalReading, reading, thresholds.sameCase) === 'same'
  }
  return [...test.worst].every(([id, worstRun]) => isAsInOriginal(id, worstRun)) ? original : test
}

/** Returns whether a reading counts failures, such as lost records. Only a count has a `noun`, such as `record`. */
function isCountOfFailures(reading: Reading): boolean {
  return Boolean(reading.noun) && reading.severity === 'failure'
}

function* traceMainRun({ cases, main, worstOfMain }: FailureTest): Experiment<CauseSubject | undefined> {
  if (!main || !worstOfMain) return undefined
  return yield* traceFailureCase(cases, worstOfMain.where, main)
}

function* findNotes(test: FailureTest): Experiment<LabNote[]> {
  const mainRun = yield* traceMainRun(test)
  if (!mainRun) return []
  const { scenario } = mainRun
  const sentences: string[] = []
  // `failure.measures` limits a test to a few measures, such as lost records. Other harm is expected there, and gets no
  // note.
  const testsAllMeasures = !test.failure.measures
  for (const [id, { reading }] of test.worst) {
    // A measure has no status if no requirement is about it.
    const isUnrequiredHarm = isCountOfFailures(reading) && test.statusFor(id) === undefined
    if (isUnrequiredHarm && testsAllMeasures) sentences.push(describeUnrequired(scenario, id, reading))
  }
  sentences.push(...labReviewOf(scenario).caveatsAbout(scenario))
  const labNotes = yield* findLabNotes(test, mainRun)
  return [...asNotes(sentences), ...labNotes]
}

/**
 * Returns the lab's notes on a failure's main run. Each figure of the failure is from its own worst run. So if the main run loses
 * no record and another one does, the notes about lost records are those of the other run.
 */
function* findLabNotes({ cases, worst }: FailureTest, mainRun: CauseSubject): Experiment<readonly LabNote[]> {
  const readNotes = ({ trace, scenario }: CauseSubject): readonly LabNote[] =>
    cases.model.notes?.(trace, scenario, 0) ?? []
  let notes = readNotes(mainRun)
  for (const [id, { reading, where }] of worst) {
    const isCountAboveZero = reading.noun !== undefined && reading.value !== 0
    const occursInMainRun = Boolean(mainRun.base.readings[id]?.value)
    if (!isCountAboveZero || occursInMainRun) continue

    const otherRun = yield* traceFailureCase(cases, where, id)
    // A note's `counts` has the ids of the measures that decide it by being 0 or not.
    const isAboutCount = ({ counts = [] }: LabNote): boolean => counts.includes(id)
    const notesAboutCount = otherRun ? readNotes(otherRun).filter(isAboutCount) : []
    notes = [...notes.filter((note) => !isAboutCount(note)), ...notesAboutCount]
  }
  return notes
}

/** Returns what decides the failure's main result, and a sentence about the cause of each measure that fails. */
function* findFailureCause(test: FailureTest): Experiment<FailureCause> {
  const { cases, worstOfMain } = test
  const isWorthExplaining = worstOfMain && (test.statusFor() === 'fails' || worstOfMain.reading.value >= NOTICED_MS)
  if (!isWorthExplaining) return { why: new Map() }
  const mainRun = yield* traceMainRun(test)
  if (!mainRun) return { why: new Map() }

  // A failure that misses a requirement gets a large budget for the search. Any other failure gets only the minimum.
  const explanation = yield* explain(cases, mainRun, worstOfMain.where, test.statusFor() === 'fails' ? CAUSE_EVENTS : 0)
  const decidingInput =
    findSettingOfFailedRule(test) ??
    findMissedRace(cases.model, mainRun, explanation)?.input ??
    findWhatClusterLacks(cases.model, mainRun, explanation) ??
    explanation.decidingInputs.at(0)

  const causeByMeasure = new Map<string, string>()
  // A rule about the settings can fail a requirement whose measure is 0 in each run. No run shows a cause then.
  if (test.statusFor() === 'fails' && worstOfMain.reading.value > 0)
    causeByMeasure.set(mainRun.measure, describeCause(cases.model, mainRun, explanation))
  for (const [id, { where, reading }] of test.worst) {
    const needsCause = test.statusFor(id) === 'fails' && reading.value > 0 && !causeByMeasure.has(id)
    if (!needsCause) continue
    const otherRun = yield* traceFailureCase(cases, where, id)
    if (!otherRun) continue
    const otherExplanation = yield* explain(cases, otherRun, where)
    causeByMeasure.set(id, describeCause(cases.model, otherRun, otherExplanation))
  }
  return { why: withoutRepeats(causeByMeasure), decidedBy: decidingInput && nameDecidingInput(decidingInput) }
}

/** Finds the cause of a run's result by trials with other values. `cases` are those of the run's failure, and the third argument is its own case. */
export function* explain(
  cases: Cases,
  subject: CauseSubject,
  { arrangement }: Case,
  allowedEvents = 0,
): Experiment<Explanation> {
  const { model, scenario } = cases
  const budgetEvents = Math.max(MIN_CAUSE_TRIALS * subject.cost, allowedEvents)
  const tester = new Tester(model, subject.length, subject.cost, budgetEvents)

  // On another target, the failure can have another cause.
  const otherCases = cases
    .first(OTHER_CASES)
    .slice(0, OTHER_CASES)
    .map((where) => ({ ...where, arrangement }))
  const results = yield otherCases.map((where) => cases.trialOf(where))
  // `arrange` puts a changed scenario into the same case, so that the search can try its changes there too.
  const otherRuns = otherCases.map((where, index) => ({
    ...where,
    index,
    readings: results[index].measured?.readings ?? {},
    arrange: (changed: Scenario) => cases.arranged(where, changed),
  }))
  // Another run has the same problem if it has at least half the worst value.
  const worstValue = subject.base.readings[subject.measure]?.value ?? 0
  const samples = otherRuns.filter(({ readings }) => 2 * (readings[subject.measure]?.value ?? 0) >= worstValue)

  // The suspects are the inputs that the search varies. A timeout that has not expired is taken out, or it would get the
  // blame: lowered from 30 s to 15 s, it shortens the wait in a pause of 25 s, but at 30 s it had no part in that wait.
  const candidates = findCauseCandidates(model, subject)
  const suspects = candidates.suspects.filter((input) => !candidates.unexpired.includes(input))
  const cause = yield* findCause(subject, tester, { scenario, samples }, { ...candidates, suspects })
  return writeCauseExplanation(model, subject, cause)
}

/** Returns the setting because of which a rule fails the main measure, although its worst run passes. */
function findSettingOfFailedRule(test: FailureTest): DecidingInput | undefined {
  for (const [index, requirement] of test.required.entries()) {
    if (requirement.id !== test.main) continue
    // A doubt is something that overrides the readings of a run. If it is a rule that fails the requirement, its `cause` is
    // the key of the setting.
    const key = test.tallyOf(index).worst.doubts?.find((doubt) => doubt.cause)?.cause
    if (key) return { key, value: String(settingValue(test.scenario, 0, key)?.value), text: '' }
  }
  return undefined
}

/**
 * Returns what the cluster lacks, such as `the controllers’ majority`, as the lab reads it from the trace. That is used if
 * the trials blame a fault for a wait that does not end (`atLeast`), or if they found no cause. Such runs are long, so the
 * budget can end before the faults are confirmed as the cause.
 */
function findWhatClusterLacks(model: LabModel, run: CauseSubject, { cause }: Explanation): DecidingInput | undefined {
  const { measure, base } = run
  const isEndlessAfterFault = cause.kind === 'fault' && base.readings[measure]?.atLeast
  if (cause.kind !== 'none' && !isEndlessAfterFault) return undefined
  const text = listReasons(model, drawnRunOfSubject(run)).at(0)?.lacking
  return text ? { text } : undefined
}

/**
 * Returns the race between two timers that explains why writes stop, if the trials have missed it. A lost race repeats, so
 * they can blame the timeout of one round, although 10 s do not explain a wait of 4 minutes.
 */
function findMissedRace(
  model: LabModel,
  run: CauseSubject,
  { sentence }: Explanation,
): { readonly text: string; readonly input: DecidingInput } | undefined {
  if (!MEASURES_OF_OUTAGE.includes(run.measure)) return undefined
  const reason = listReasons(model, { ...drawnRunOfSubject(run), measure: 'outage' }).at(0)
  // Only a race has a value at which the other timer wins.
  if (reason?.reversedAt === undefined || toPlainText(sentence).includes(reason.text)) return undefined
  const [key] = reason.suspects
  return { text: reason.text, input: { key, value: String(settingValue(run.scenario, 0, key)?.value), text: '' } }
}

/** Returns the sentence about a cause. If the trials found none, it says what the trace shows. */
function describeCause(model: LabModel, run: CauseSubject, explanation: Explanation): string {
  const race = findMissedRace(model, run, explanation)
  if (race) return race.text
  const { cause, sentence } = explanation
  if (cause.kind !== 'none') return toPlainText(sentence)
  return listReasons(model, drawnRunOfSubject(run)).at(0)?.text ?? toPlainText(sentence)
}

/**
 * Replaces each text by the longest one that contains it. A wait and the records that fail in it have one cause, and the
 * failure shows equal texts only once.
 */
function withoutRepeats(causeByMeasure: ReadonlyMap<string, string>): Map<string, string> {
  const longestFirst = [...causeByMeasure.values()].sort((a, b) => b.length - a.length)
  const merged = new Map<string, string>()
  for (const [id, text] of causeByMeasure) merged.set(id, longestFirst.find((other) => other.includes(text)) ?? text)
  return merged
}

/**
 * Returns the name of the input, with `(consumers)` if it is theirs. The producer has settings with the same names, and
 * only the consumers' keys have a prefix.
 */
function nameDecidingInput(input: DecidingInput): RichText {
  const name = describeDecidingInput(withKafkaKey(input))
  const isOfConsumers = input.key !== undefined && withoutPrefix(input.key) !== input.key
  return isOfConsumers ? [...name, ' (consumers)'] : name
}

/** Looks for near misses in the cases with the longest waits. Returns the smallest margin of the first setting found. */
function* findNearMiss(test: FailureTest): Experiment<NearMiss | undefined> {
  if (test.statusFor() !== 'holds') return undefined
  const { cases, scenario, worst } = test
  const requiredIds = measuresNeededBy(test.required)
  // A shortcut is a cheaper scenario, without consumers, that has the same values of some measures. If the requirements
  // have one, they do not depend on the consumers. A wait that needs consumers, such as a stop of reads, then cannot bring
  // them closer to a limit, and is left out.
  const hasShortcut = (ids: readonly string[]): boolean => cases.model.shortcutFor?.(scenario, ids) !== undefined
  const waitIds = labReviewOf(scenario).waits.filter((id) => !hasShortcut(requiredIds) || hasShortcut([id]))
  const worstWaits = waitIds.map((id) => worst.get(id)).filter((run) => run !== undefined)
  const longWaits = worstWaits.filter(({ reading }) => reading.value >= NOTICED_MS)

  const knownReadings = [...worst.values()].map(({ readings }) => readings)
  const searches = longWaits.map(({ where }) => nearMissesOf(cases, where, knownReadings, requiredIds))
  const nearMisses = (yield* together(searches)).flat()
  const ofFirstSetting = nearMisses.filter(({ key }) => key === nearMisses[0].key)
  return ofFirstSetting.sort((a, b) => a.margin - b.margin).at(0)
}
