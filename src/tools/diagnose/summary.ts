// Writes the paragraph below the headline of a diagnosis. It gives the evidence for the first cause, or else says which
// lines would tell the causes apart. It ends with what the log leaves open, such as "1 timeout message is not recognized (line 7)."

import { formatCount } from '../../base/core/text/grammar.ts'
import { substitutionNotesOf } from '../../base/kafka/versions.ts'
import { describeLine } from './causeLines.ts'
import { connectionCauses } from './causes/connections.ts'
import type { UsualCause } from './causes/parts.ts'
import { type CauseId, causes } from './causes.ts'
import { describeAmbiguity, lowerSentenceStart } from './describe.ts'
import type { CauseRanking } from './evidence.ts'
import { findRetryLimit } from './knownValues.ts'
import type { Log, Occurrence } from './log/log.ts'
import { logEventOf } from './logEvents.ts'
import { clientOf } from './messages.ts'
import type { FoundLine } from './order/foundLines.ts'

/** `evidence` is a sentence about what in the text speaks for the cause. */
type RankedCause = { readonly id: CauseId; readonly evidence?: string | undefined }

/** All lines with one known message, and its causes, the most likely one first. */
type RankedMessage = Occurrence & { readonly causes: readonly RankedCause[] }

type Findings = {
  readonly log: Log
  readonly ranking: CauseRanking
  readonly matches: readonly RankedMessage[]
  /** The number of causes that are shown at once. */
  readonly shownCauseCount: number
}

export const NO_FAULT = 'The simulation gives the same error even when the cluster is healthy.'
const WHAT_TO_ADD =
  'Try again with the whole stack trace, including its “Caused by” lines, or with the client’s log from before the error.'

/** Returns the summary of a log with known messages. `isUndecided` means that nothing sets the best cause apart. */
export function writeSummary(findings: Findings, best: RankedCause, isUndecided: boolean): string {
  const { log, ranking, matches } = findings
  const sentences: (string | undefined)[] = []
  if (log.mayBeOtherSoftware)
    sentences.push(
      'Any Go program can print this error. This answer applies only if the error comes from a Kafka client.',
    )
  sentences.push(describeAmbiguity(matches), best.evidence)
  sentences.push(...ranking.findings.filter((sentence) => sentence !== best.evidence))
  sentences.push(ranking.whyUnlikely, ...describeUnlistedCauses(findings))
  if (isUndecided) sentences.push(...describeHowToDecide(findings))
  sentences.push(describeRetryLimit(log))
  if (!isUndecided) sentences.push('A log alone cannot prove the cause.')
  if (matches.some((match) => match.lacksSettings))
    sentences.push(
      'The list of settings in the log is cut off, so the simulations use the defaults for the missing settings.',
    )
  sentences.push(describeUnknownTimeouts(log.unknown), ...substitutionNotesOf([log.kafka]))
  return joinSentences(sentences)
}

export function writeSummaryWithoutMatch(findings: Findings): string {
  const unknownTimeouts = describeUnknownTimeouts(findings.log.unknown)
  return joinSentences([...describeUnlistedCauses(findings), unknownTimeouts, WHAT_TO_ADD])
}

/** Returns the summary for a timeout that is so short that it expires in a healthy system. */
export function writeSummaryWithoutFault({ unknown, kafka }: Pick<Log, 'unknown' | 'kafka'>): string {
  return joinSentences([NO_FAULT, describeUnknownTimeouts(unknown), ...substitutionNotesOf([kafka])])
}

/** Returns a cause without the names of Java's settings and metrics. */
export function wordForAnyClient(cause: UsualCause): UsualCause {
  return { ...cause, ...cause.inOtherClients }
}

function joinSentences(sentences: readonly (string | undefined)[]): string {
  return sentences.filter(Boolean).join(' ')
}

/** Returns a hint for each of the first lines that name only causes which no message of the log lists. */
function describeUnlistedCauses({ ranking, matches, shownCauseCount }: Findings): string[] {
  const listedCauses = matches.flatMap((match) => match.causes)
  // `namingLines` are the lines of the log that name a cause, and `names` has the ids of their causes.
  const otherLines = ranking.namingLines.filter(({ names }) => !listedCauses.some(({ id }) => names?.includes(id)))
  return otherLines.slice(0, shownCauseCount).map(describeUnlistedCause)
}

function describeUnlistedCause(line: FoundLine): string {
  const id = line.names?.[0] ?? 'bootstrap'
  const cause = lowerSentenceStart(wordForAnyClient(causes[id]).text)
  if (line.isOfKafka) return `${describeLine(line)} Check this possible cause: ${cause}.`
  return `${describeLine(line)} If that line is about Kafka, check this possible cause: ${cause}.`
}

/** Returns the sentences that say why no cause stands out, and which lines would tell the first ones apart. */
function describeHowToDecide(findings: Findings): string[] {
  const { log, matches, shownCauseCount } = findings
  const [firstMatch] = matches
  const firstCauses = firstMatch.causes.slice(0, shownCauseCount).map(({ id }) => id)
  const sentences = [describeOrderOfCauses(findings)]
  if (log.hasOtherLines)
    sentences.push('The text also has lines that the diagnosis does not recognize, and they may tell you more.')

  const missingLines = listTellingLines(firstCauses).filter((description) => !isInLog(description, findings))
  if (missingLines.length === 0)
    sentences.push('Follow “To confirm” under the first cause to find out whether it applies.')
  else sentences.push(`To tell the first causes apart, look for these: ${missingLines.join('; ')}.`)

  // The text has only the application's error. `debug` is the sentence that says how to get the client's own log.
  if (!log.hasClientLog && canClientLogHelp(firstMatch, firstCauses))
    sentences.push(clientOf(firstMatch.message.client).debug)
  return sentences
}

function describeOrderOfCauses({ ranking, matches }: Findings): string {
  const hasMovedDown = ranking.whyUnlikely !== undefined
  const hasEvidence = matches.some((match) => match.causes.some(({ evidence }) => evidence))
  const hasFewerCauses = matches.some((match) => match.causes.length < match.message.causes.length)
  if (hasMovedDown || hasEvidence || hasFewerCauses)
    return 'The text makes some causes less or more likely. The others are listed with the most common first.'
  if (matches.length > 1)
    return 'These messages alone do not show which cause applies, so the most common cause is listed first.'
  return 'This message alone does not show which cause applies, so the most common cause is listed first.'
}

/** Returns descriptions of the lines that would show these causes, each once. */
function listTellingLines(ids: readonly CauseId[]): string[] {
  const descriptions = new Set<string>()
  for (const id of ids) {
    const { shownBy }: UsualCause = causes[id]
    if (shownBy) descriptions.add(shownBy)
  }
  return [...descriptions]
}

/** Returns whether the log already has the lines that a description asks for. It quotes their words, or names their kind. */
function isInLog(description: string, { log, matches }: Findings): boolean {
  if (log.phrases.some((phrase) => description.includes(`“${phrase}”`))) return true
  const asksForAttempts = /connection (?:errors|attempts)/.test(description)
  return asksForAttempts && matches.some((match) => logEventOf(match.message).connectFailure)
}

/** Returns whether it is certain which client wrote a message, and its own log could tell these causes apart. */
function canClientLogHelp(match: RankedMessage, ids: readonly CauseId[]): boolean {
  const isKnownClient = match.isWriterShown && match.alternatives.length === 0 && match.role !== 'server'
  if (!isKnownClient) return false
  if (listTellingLines(ids).length === 0) return match.message.client !== 'java'
  return ids.some((id) => id in connectionCauses)
}

function describeRetryLimit(log: Log): string | undefined {
  const retryLimit = findRetryLimit(log)
  if (retryLimit === undefined) return undefined
  const retries = formatCount(retryLimit, 'retry', 'retries')
  const hasUsedAll = log.retriesLeft?.fewest === 0
  if (hasUsedAll) return `The producer’s settings allow at least ${retries}, and a batch used its last retry.`
  return `The producer’s settings allow at least ${retries}.`
}

/** Returns a sentence about the timeouts in unknown words. `lines` has only the first of their line numbers. */
function describeUnknownTimeouts({ count, lines }: Log['unknown']): string | undefined {
  if (count === 0) return undefined
  const noun = lines.length > 1 ? 'lines' : 'line'
  const ellipsis = count > lines.length ? ', …' : ''
  return `${formatCount(count, 'timeout message is', 'timeout messages are')} not recognized (${noun} ${lines.join(', ')}${ellipsis}).`
}
