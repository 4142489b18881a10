// What a row says about its worst run: the caveats, a near miss and the cause.

import { memoize } from '../../base/core/memoize.ts'
import { asSentence, type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { candidatesOf } from '../causes/candidates.ts'
import { findCause } from '../causes/cause.ts'
import { explanationOf } from '../causes/explanation.ts'
import { type CauseSubject, subjectOfTrial } from '../causes/subject.ts'
import type { DecidingInput, Explanation, NearMiss } from '../results/analysis.ts'
import { compareReadings, thresholds } from '../results/compare.ts'
import type { LabModel } from '../results/labModel.ts'
import { asNotes, type LabNote } from '../results/notes/note.ts'
import { settingValue } from '../results/settingValue.ts'
import { describeDecidingInput, withKafkaKey } from '../results/text/decidedBy.ts'
import { describeUnrequired } from '../sweep/runs.ts'
import type { Case, Cases } from '../trials/cases.ts'
import { NOTICED_MS } from '../trials/fix.ts'
import { nearMissesOf } from '../trials/nearMiss.ts'
import { Tester } from '../trials/tester.ts'
import { resumable } from './resumable.ts'
import { labReviewOf } from './rows.ts'
import type { RowCause, RowTest, WorstRun } from './rowTest.ts'

/** The search for the main cause of a failing row may take this many events. Any search may take this many trials. */
const CAUSE_EVENTS = 1_000_000
const LEAST_CAUSE_RUNS = 12
const OTHER_CASES = 2

/** A case of a row, as the analysis of causes needs it. Undefined if the run reaches a limit. */
export function* subjectOfRow(cases: Cases, where: Case, measure: string): Experiment<CauseSubject | undefined> {
  const trial = { ...cases.trialOf(where), withTrace: true }
  const [{ events, measured: base }] = yield [trial]
  if (!base?.trace) return undefined
  const length = { until: base.isSettled ? trial.plan.until : base.until, extend: base.isSettled }
  const scenario = cases.shown(where)
  const subject = subjectOfTrial({ index: 0, scenario, measure, base, length, trace: base.trace, cost: events })
  return { ...subject, repeats: !base.isSettled && !subject.isTime }
}

/** `cases` are those of the subject's row. A few others with the same problem tell a real effect from luck. */
export function* explain(cases: Cases, subject: CauseSubject, events = 0): Experiment<Explanation> {
  const { model, scenario } = cases
  const tester = new Tester(model, subject.length, subject.cost, Math.max(LEAST_CAUSE_RUNS * subject.cost, events))
  const others = cases.first(OTHER_CASES)
  const results = yield others.map((each) => cases.trialOf(each))
  const samples = others.flatMap((each, index) => {
    const { readings = {} } = results[index].measured ?? {}
    const [here, worst] = [readings, subject.base.readings].map((all) => all[subject.measure]?.value ?? 0)
    return 2 * here >= worst
      ? { ...each, index, readings, arrange: (changed: Scenario) => cases.arranged(each, changed) }
      : []
  })
  // A timeout of 15 s would shorten a pause of 25 s, but one of 30 s does not end it.
  const all = candidatesOf(model, subject)
  const suspects = all.suspects.filter((input) => !all.unexpired.includes(input))
  return explanationOf(model, subject, yield* findCause(subject, tester, { scenario, samples }, { ...all, suspects }))
}

/**
 * The test whose runs give a row its notes and its cause. A copy with about the same results uses those of its original, so
 * today's are not tested again for each proposal.
 */
function explainedTestOf(test: RowTest): RowTest {
  const { original, main, scenario } = test
  const isAlike = ([id, { reading }]: [string, WorstRun]): boolean => {
    const was = original?.worst.get(id)?.reading
    if (!was || original?.statusFor(id) !== test.statusFor(id)) return false
    // A note can have the number of records.
    if (reading.noun && reading.severity === 'failure') return was.value === reading.value
    return id !== main || compareReadings(labOf(scenario).measures[id], was, reading, thresholds.sameCase) === 'same'
  }
  return original && original.main === main && [...test.worst].every(isAlike) ? original : test
}

const stepsOfDetails = memoize((test: RowTest) => ({
  notes: resumable(function* () {
    test.notes = yield* notesOf(test)
  }),
  cause: resumable(function* () {
    test.cause = yield* causeOf(test)
  }),
  nearMiss: resumable(function* () {
    test.nearMiss = yield* nearMissOf(test)
  }),
}))

/** The test must be final. Each detail is tested only once. */
export const addNotes = (test: RowTest): Experiment<void> => stepsOfDetails(explainedTestOf(test)).notes()
export const addNearMiss = (test: RowTest): Experiment<void> => stepsOfDetails(test).nearMiss()

/** Adds the notes too, because both start from the same trace. */
export const addCause = (test: RowTest): Experiment<unknown> =>
  together([addNotes(test), stepsOfDetails(explainedTestOf(test)).cause()])

function* mainSubjectOf({ cases, main, worstOfMain }: RowTest): Experiment<CauseSubject | undefined> {
  return main && worstOfMain ? yield* subjectOfRow(cases, worstOfMain.where, main) : undefined
}

function* notesOf(test: RowTest): Experiment<LabNote[]> {
  const subject = yield* mainSubjectOf(test)
  if (!subject) return []
  const { scenario } = subject
  const others = [...test.worst].flatMap(([id, { reading }]) =>
    reading.severity === 'failure' && reading.noun && test.statusFor(id) === undefined && !test.failure.measures
      ? describeUnrequired(scenario, id, reading)
      : [],
  )
  return [
    ...asNotes([...others, ...labReviewOf(scenario).caveatsAbout(scenario)]),
    ...(yield* labNotesOf(test, subject)),
  ]
}

function* causeOf(test: RowTest): Experiment<RowCause> {
  const { cases, worstOfMain: worst } = test
  const isNotable = worst && (test.statusFor() === 'fails' || worst.reading.value >= NOTICED_MS)
  const subject = isNotable && (yield* mainSubjectOf(test))
  if (!worst || !subject) return { why: new Map() }
  const explanation = yield* explain(cases, subject, test.statusFor() === 'fails' ? CAUSE_EVENTS : 0)
  const decider =
    decidingInputOfRule(test) ?? lackIn(cases.model, subject, explanation) ?? explanation.decidingInputs.at(0)
  const why = new Map<string, string>()
  // A rule can fail a requirement whose measure is 0 in each run. No run shows a cause then.
  if (test.statusFor() === 'fails' && worst.reading.value > 0)
    why.set(subject.measure, whyOf(cases.model, subject, explanation))
  for (const [id, { where, reading }] of test.worst) {
    const needsCause = test.statusFor(id) === 'fails' && reading.value > 0 && !why.has(id)
    const other = needsCause && (yield* subjectOfRow(cases, where, id))
    if (other) why.set(id, whyOf(cases.model, other, yield* explain(cases, other)))
  }
  return { why: withoutRepeats(why), decidedBy: decider && nameDecidingInput(decider) }
}

/** The smallest margin among the cases with the longest waits. */
function* nearMissOf(test: RowTest): Experiment<NearMiss | undefined> {
  if (test.statusFor() !== 'holds') return undefined
  const { cases, scenario, worst } = test
  const required = test.required.map(({ id }) => id)
  // If the requirements can be tested without consumers, a stop of reads cannot bring them closer to a limit.
  const hasShortcut = (ids: readonly string[]): boolean => cases.model.shortcutFor?.(scenario, ids) !== undefined
  const waits = labReviewOf(scenario).waits.filter((id) => !hasShortcut(required) || hasShortcut([id]))
  const longest = waits.flatMap((id) => worst.get(id) ?? []).filter(({ reading }) => reading.value >= NOTICED_MS)
  const known = [...worst.values()].map(({ readings }) => readings)
  const found = (yield* together(longest.map(({ where }) => nearMissesOf(cases, where, known, required)))).flat()
  return found.filter(({ key }) => key === found[0].key).sort((a, b) => a.margin - b.margin)[0]
}

/** A wait and the records that fail in it have one cause. Both get the text that says more, so a row has it once. */
function withoutRepeats(why: ReadonlyMap<string, string>): Map<string, string> {
  const texts = [...why.values()].sort((a, b) => b.length - a.length)
  return new Map([...why].map(([id, text]) => [id, texts.find((other) => other.includes(text)) ?? text]))
}

/**
 * What the cluster lacks in a wait without an end, unless the trials blame an input. Such runs are long, so the budget can
 * end before the faults are confirmed. The trace shows the lack in either case.
 */
function lackIn(model: LabModel, subject: CauseSubject, { cause }: Explanation): DecidingInput | undefined {
  const { trace, scenario, measure, base } = subject
  const isOpen = cause.kind === 'none' || (cause.kind === 'fault' && base.readings[measure]?.atLeast)
  const text = isOpen && model.statements(trace, scenario, measure).at(0)?.lacking
  return text ? { text } : undefined
}

/**
 * The lab's notes on a row's main run. Each figure of the row is from its own worst run. So if the main run loses no
 * record and another one does, the notes about lost records are those of the other run.
 */
function* labNotesOf({ cases, worst }: RowTest, main: CauseSubject): Experiment<readonly LabNote[]> {
  const notesIn = ({ trace, scenario }: CauseSubject): readonly LabNote[] =>
    cases.model.notes?.(trace, scenario, 0) ?? []
  let notes = notesIn(main)
  for (const [id, { reading, where }] of worst) {
    if (reading.noun === undefined || reading.value === 0 || main.base.readings[id]?.value) continue
    const other = yield* subjectOfRow(cases, where, id)
    const isAbout = ({ counts = [] }: LabNote): boolean => counts.includes(id)
    notes = [...notes.filter((note) => !isAbout(note)), ...(other ? notesIn(other).filter(isAbout) : [])]
  }
  return notes
}

/** The setting of a rule that fails the main measure, although its worst run passes. */
function decidingInputOfRule(test: RowTest): DecidingInput | undefined {
  const doubts = test.required.flatMap(({ id }, n) => (id === test.main ? (test.tallyOf(n).worst.doubts ?? []) : []))
  const key = doubts.find(({ cause }) => cause)?.cause
  return key ? { key, value: String(settingValue(test.scenario, 0, key)?.value), text: '' } : undefined
}

/** Without a cause, the trace still shows what happens. */
function whyOf(model: LabModel, { trace, scenario, measure }: CauseSubject, { cause, sentence }: Explanation): string {
  const [seen] = cause.kind === 'none' ? model.statements(trace, scenario, measure) : []
  return toPlainText(seen ? asSentence(seen.text) : sentence)
}

/** The producer and the consumers have settings with the same name. */
function nameDecidingInput(decider: DecidingInput): RichText {
  const isOfConsumers = decider.key !== undefined && withoutPrefix(decider.key) !== decider.key
  return [...describeDecidingInput(withKafkaKey(decider)), ...(isOfConsumers ? [' (consumers)'] : [])]
}
