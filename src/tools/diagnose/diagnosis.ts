// Turns a log into the answer that the user reads: for each known message its timer, and its causes in the order of the evidence.
//
// This takes two steps. `diagnosisOf` uses only the text, so the page can show its result at once. `withRuns` then
// simulates each cause with the log's numbers. The runs can change the headline. If a log has a request timeout of 10 ms,
// and a run without any fault has the same error, then the cause `too-short` comes first.

import { code, type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { CauseRuns } from './causeRuns.ts'
import type { UsualCause } from './causes/parts.ts'
import { type CauseId, causes } from './causes.ts'
import { describeTimer, describeWriter, lowerSentenceStart } from './describe.ts'
import { BROKER_IDLE } from './events/connections.ts'
import { type CauseRanking, weighEvidence } from './evidence.ts'
import { findClientSettings, findTimerValues } from './knownValues.ts'
import type { Log, Occurrence } from './log/log.ts'
import { logEventOf } from './logEvents.ts'
import { mayBeProduce } from './order/possibleCauses.ts'
import { type Opening, writeOpening } from './proven/opening.ts'
import { remedies } from './remedies.ts'
import type { CauseRunner, ReproductionAttempt } from './reproduce.ts'
import {
  NO_FAULT,
  wordForAnyClient,
  writeSummary,
  writeSummaryWithoutFault,
  writeSummaryWithoutMatch,
} from './summary.ts'
import { type LogTimeline, logTimelineOf } from './timeline/timeline.ts'
import type { MessageFacts } from './types.ts'

/** A possible cause of a message. `confirm` says how to check it on a real cluster. */
export type ListedCause = {
  readonly id: CauseId
  readonly text: string
  readonly confirm: RichText
  /** What in the text speaks for it, as a sentence. */
  readonly evidence?: string | undefined
  /** A line of the text states it. */
  readonly isNamed?: boolean
  /** Whether a longer timeout helps, as a sentence. Absent if no timer expired, or if the advice is for another. */
  readonly longer?: string
  /** What helps against it, and then `longer`, in sentences. */
  readonly helps: string
  /** Absent until the runs are made. */
  readonly attempt?: ReproductionAttempt
}

/** All lines of the log with one known message, and what follows from them. */
export type Match = Occurrence & {
  /** The client, its version and role, and the request, as far as the text shows them. */
  readonly writer: string
  /** The settings whose timer can have expired, whichever client of those that fit wrote it. */
  readonly timers: readonly string[]
  /** Which timer expired, and its value. */
  readonly timer: RichText
  readonly causes: readonly ListedCause[]
}

export type Diagnosis = Opening & {
  readonly kafka: string | undefined
  /** It names the first cause. */
  readonly headline: string
  /** The evidence, and what was taken from the log. */
  readonly summary: string
  readonly matches: readonly Match[]
  /** The causes of all messages, each once and with evidence. The most likely one is first. */
  readonly causes: readonly ListedCause[]
  /** The index of the first match that lists the cause in the headline. */
  readonly mainMatch: number
  /** The lines that report a timeout in unknown words. */
  readonly unknown: Log['unknown']
  /** Absent if no known message has a timestamp. */
  readonly timeline?: LogTimeline | undefined
}

/** This many causes are shown at once. The others are listed on demand. */
export const FIRST_CAUSES = 3

const NO_MATCH = 'The diagnosis does not recognize any Kafka message in this text'

/** Returns the diagnosis of a log, without its runs. */
export function diagnosisOf(log: Log): Diagnosis {
  const { kafka, unknown } = log
  const ranking = weighEvidence(log)
  const occurrences = log.occurrences.toSorted((a, b) => placeInList(a) - placeInList(b))
  const matches = occurrences.map((occurrence) => buildMatch(occurrence, log, ranking))
  const findings = { log, ranking, matches, shownCauseCount: FIRST_CAUSES }
  if (matches.length === 0) {
    const summary = writeSummaryWithoutMatch(findings)
    return { kafka, proven: [NO_MATCH], headline: NO_MATCH, summary, matches, causes: [], mainMatch: 0, unknown }
  }

  const allCauses = matches.flatMap((match) => match.causes)
  const rankedCauses = allCauses.toSorted((a, b) => ranking.scoreOf(b.id) - ranking.scoreOf(a.id))
  const rankedIds = rankedCauses.map(({ id }) => id)
  const [best] = rankedCauses
  // Nothing in the text speaks for the first cause, and there are others. So it is only first because it is the most
  // common.
  const isUndecided = !best.evidence && rankedIds.some((id) => id !== best.id)
  const advice = isUndecided ? `Several causes fit. ${adviseToCheck(best)}` : adviseToCheck(best)
  const timeline = logTimelineOf(log)
  const opening = writeOpening(log, timeline)
  // A wait that only two lines show together is in none of the user's own words, so the headline states it too.
  const isMeasured = logEventOf(matches[0].message).proves?.mayEndEarly
  const headline = isMeasured ? `${toPlainText(opening.proven)}. ${advice}` : advice
  return {
    kafka,
    ...opening,
    timeline,
    headline: log.mayBeOtherSoftware ? `If this is about Kafka, ${lowerSentenceStart(headline)}` : headline,
    summary: writeSummary(findings, best, isUndecided),
    matches,
    causes: mergeCauses(rankedIds, matches),
    mainMatch: matches.findIndex((match) => match.causes.includes(best)),
    unknown,
  }
}

/** Returns the diagnosis with a run for each cause of each message. */
export async function withRuns(diagnosis: Diagnosis, run: CauseRunner): Promise<Diagnosis> {
  const runs = new CauseRuns(diagnosis.matches, diagnosis.kafka, run)
  const matches: Match[] = []
  for (const match of diagnosis.matches) matches.push({ ...match, causes: await simulateCauses(match, runs) })

  const order = diagnosis.causes.map(({ id }) => id)
  if (isShortTimeoutFirst(matches)) {
    return {
      ...diagnosis,
      headline: adviseToCheck(causes['too-short']),
      summary: writeSummaryWithoutFault(diagnosis),
      matches,
      causes: mergeCauses(['too-short', ...order], matches),
    }
  }
  // The runs can have added `too-short` to a message. It then follows the causes that a line names. If no message has
  // it, `mergeCauses` drops it again.
  const lastNamedIndex = diagnosis.causes.findLastIndex(({ isNamed }) => isNamed)
  if (!order.includes('too-short')) order.splice(lastNamedIndex + 1, 0, 'too-short')
  return { ...diagnosis, matches, causes: mergeCauses(order, matches) }
}

/** Errors that reach the application are listed first, and messages that also occur without a problem last. */
function placeInList({ message, isError }: Occurrence): number {
  if (message.isMinor) return 2
  return isError ? 0 : 1
}

function adviseToCheck(cause: Pick<ListedCause, 'text'>): string {
  return `Check first: ${lowerSentenceStart(cause.text)}`
}

function buildMatch(occurrence: Occurrence, log: Log, ranking: CauseRanking): Match {
  const { client } = occurrence.message
  const version = client === 'java' ? log.kafka : log.versions[client]
  const values = findTimerValues(occurrence, log)
  return {
    ...occurrence,
    message: withNoteOnWrite(occurrence),
    values,
    settings: findClientSettings(occurrence, log),
    writer: describeWriter(occurrence, version),
    timers: listCertainTimers(occurrence),
    timer: describeTimer(occurrence, values),
    causes: listRankedCauses(occurrence, ranking),
  }
}

/** Returns the message with its note about records that may have been written. Only a producer's request can write any. */
function withNoteOnWrite({ message, role, request }: Occurrence): MessageFacts {
  if (!message.noteOnWrite || !mayBeProduce(role, request)) return message
  return { ...message, meaning: `${message.meaning} ${message.noteOnWrite}` }
}

/** Returns the timers of a Java message, or else those that all clients have which can have written the message. */
function listCertainTimers({ message, alternatives }: Occurrence): string[] {
  if (message.client === 'java') return [...message.settings]
  return message.settings.filter((key) => alternatives.every((other) => other.settings.includes(key)))
}

function listRankedCauses(occurrence: Occurrence, ranking: CauseRanking): ListedCause[] {
  const ids = ranking.causesOf(occurrence)
  // If the log does not choose between a mistake in the setup and a failure, the user's knowledge of the past can.
  const asksForHistory = !ranking.hasWorked && !ranking.evidenceFor(ids[0]) && ids.length > 1
  return ids.map((id) => ({
    ...describeCause(id, occurrence, asksForHistory),
    evidence: ranking.evidenceFor(id),
    isNamed: ranking.isNamed(id),
  }))
}

/** Returns the texts of a cause, in the words for the client that wrote the message. */
function describeCause(id: CauseId, occurrence: Occurrence, asksForHistory = false): ListedCause {
  const cause: UsualCause = isCertainlyJava(occurrence) ? causes[id] : wordForAnyClient(causes[id])
  const { text, longerTimer, longer = 'A longer timeout does not help.' } = cause

  // Commands and metrics are between backticks.
  const confirm = cause.confirm.split('`').map((part, index) => (index % 2 === 1 ? code(part) : part))
  // A cause has `excludedBy` if a client that has come far enough is unlikely to have it, as with a wrong address.
  const isMistakeInSetup = cause.excludedBy !== undefined
  if (asksForHistory && isMistakeInSetup && id !== 'bootstrap')
    confirm.push(' This cause is typical if the setup has never worked, or has just been changed.')

  // `longer` says whether a longer timeout helps, so it is left out if the message has no timer. If it is about one
  // timer only, the pattern `longerTimer` matches the names of that timer, and the message must have it.
  const timers = occurrence.message.settings.filter((key) => key !== BROKER_IDLE)
  const hasTimer = longerTimer ? timers.some((key) => longerTimer.test(key)) : timers.length > 0
  if (!hasTimer) return { id, text, confirm, helps: remedies[id] }
  return { id, text, confirm, helps: `${remedies[id]} ${longer}`, longer }
}

/**
 * Returns whether the Java client wrote a message. Many clients have copied Kafka's words, so the text must show it.
 */
function isCertainlyJava({ message, alternatives, isWriterShown }: Occurrence): boolean {
  return message.client === 'java' && isWriterShown && alternatives.length === 0
}

/** Returns those causes of `order` that any message has, each once. A cause has the first run that reproduces a message. */
function mergeCauses(order: readonly CauseId[], matches: readonly Match[]): ListedCause[] {
  const merged: ListedCause[] = []
  for (const id of new Set(order)) {
    const firstMatch = matches.find((match) => match.causes.some((cause) => cause.id === id))
    if (!firstMatch) continue
    const entries = matches.flatMap((match) => match.causes).filter((cause) => cause.id === id)
    const [firstEntry] = entries
    const { attempt } = entries.find((entry) => isReproduced(entry.attempt)) ?? firstEntry
    const evidence = firstEntry.evidence ?? `This cause can lead to the message “${firstMatch.message.title}”.`
    merged.push(attempt ? { ...firstEntry, evidence, attempt } : { ...firstEntry, evidence })
  }
  return merged
}

/** An attempt is either a run that has the message, or a string that says why there is none. */
function isReproduced(attempt: ReproductionAttempt | undefined): boolean {
  return typeof attempt === 'object'
}

/** Returns the causes of a message with their runs. Those that a line names come first. */
async function simulateCauses(match: Match, runs: CauseRuns): Promise<ListedCause[]> {
  const shortTimeout = await simulateWithoutFault(match, runs)
  const simulated = shortTimeout ? [shortTimeout] : []
  for (const cause of match.causes) {
    if (cause.id !== shortTimeout?.id) simulated.push({ ...cause, attempt: await runs.attempt(match, cause.id) })
  }
  return [...simulated.filter((cause) => cause.isNamed), ...simulated.filter((cause) => !cause.isNamed)]
}

/** Returns the cause `too-short` if a Java client with the log's timeout has the same error in a healthy system. */
async function simulateWithoutFault(match: Match, runs: CauseRuns): Promise<ListedCause | undefined> {
  const hasTimeoutValue = match.timers.some((key) => key !== BROKER_IDLE && key in match.values)
  if (match.message.client !== 'java' || !hasTimeoutValue) return undefined
  const attempt = await runs.attempt(match, 'too-short')
  if (!isReproduced(attempt)) return undefined
  return { ...describeCause('too-short', match), evidence: NO_FAULT, attempt }
}

/** Returns whether a message occurs without any fault, and no line names the cause of any message. */
function isShortTimeoutFirst(matches: readonly Match[]): boolean {
  const firstCauses = matches.map((match) => match.causes[0])
  if (firstCauses.some((cause) => cause.isNamed)) return false
  return firstCauses.some((cause) => cause.id === 'too-short' && isReproduced(cause.attempt))
}
