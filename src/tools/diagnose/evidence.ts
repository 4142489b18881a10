// Orders the possible causes of the errors in a log by what the whole text says.
//
// For example, "Timed out waiting for a node assignment" usually comes from a wrong bootstrap address. With a broker's
// "SSL handshake failed" anywhere in the text, the security protocol is first. With "Cluster ID: …" instead, both go last,
// and the advertised address is first. Such a line can belong to another incident, so the evidence gives its number.
//
// Each cause gets a score, which puts it into one of these ranks:
//
// 1. Named: a line states the cause, or the logged settings are enough to give the error.
// 2. Inferred: it follows from the order of the lines, or from their numbers.
// 3. Supported: it explains several kinds of errors, or a sign speaks for it, which is a few words next to a message.
// 4. All others keep the usual order of their message.
// 5. Unlikely: the text speaks against it, for example because the client has already worked.

import { formatList } from '../../base/core/text/grammar.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import { describeLine } from './causeLines.ts'
import type { UsualCause } from './causes/parts.ts'
import { type CauseId, causes } from './causes.ts'
import type { Log, Occurrence } from './log/log.ts'
import { collectClues, findInnerException, isCauseDoubted, type LogClues } from './order/clues.ts'
import type { FoundLine } from './order/foundLines.ts'
import type { Inference } from './order/inference.ts'
import { listPossibleCauses } from './order/possibleCauses.ts'
import { describeProgress } from './order/progress.ts'
import { describeSign } from './signs.ts'

export type CauseRanking = {
  /** Returns the causes of a message, the most likely one first. */
  causesOf(occurrence: Occurrence): readonly CauseId[]
  /** Returns a number that is higher for a more likely cause, and negative for an unlikely one. */
  scoreOf(id: CauseId): number
  /** Returns a sentence about what in the text speaks for a cause, or undefined if nothing does. */
  evidenceFor(id: CauseId): string | undefined
  isNamed(id: CauseId): boolean
  /** The lines that name a cause. */
  readonly namingLines: readonly FoundLine[]
  /** Whether a client has already worked with a broker. */
  readonly hasWorked: boolean
  /** What the configuration check says about the logged timers, in sentences. */
  readonly findings: readonly string[]
  /** A sentence that says why a listed cause has moved down. Undefined if none has. */
  readonly whyUnlikely: string | undefined
}

/** One event is often logged in several messages. Those with the same usual causes count as one kind of error. */
type ErrorKind = { readonly title: string; readonly line: number; readonly causes: readonly CauseId[] }

/** The clues of a log, and what follows from them for all causes together. */
type Evidence = LogClues & {
  readonly errorKinds: readonly ErrorKind[]
  readonly unlikelyCauses: ReadonlySet<CauseId>
}

/** Each kind of line that names a cause counts for more than any number of errors. */
const NAMED_WEIGHT = 1000
/** The first inferred cause counts for more than any number of errors, and for less than a line that names a cause. */
const INFERRED_WEIGHT = 100
/** A sign counts for about as much as a further kind of error that the cause explains. */
const SIGN_WEIGHT = 1.2
const UNLIKELY_SCORE = -1
/** This many causes are shown at once. An unlikely cause is only listed if it would not be among them. */
const CAUSES_SHOWN_AT_ONCE = 3

/** Returns the ranking of the causes for a log. */
export function weighEvidence(log: Log): CauseRanking {
  const clues = collectClues(log)
  const evidence: Evidence = { ...clues, errorKinds: listErrorKinds(clues), unlikelyCauses: findUnlikelyCauses(clues) }
  return {
    causesOf: (occurrence) => rankCauses(occurrence, evidence),
    scoreOf: (id) => scoreCause(id, evidence),
    evidenceFor: (id) => describeEvidence(id, evidence),
    isNamed: (id) => isMentioned(id, clues) || isShownBySettings(id, clues),
    namingLines: [...new Set(clues.mentions.map(({ line }) => line))],
    hasWorked: clues.progress.hasWorked,
    findings: [...new Set(clues.printedFindings.map(({ sentence }) => sentence))],
    whyUnlikely: describeWhyUnlikely(evidence),
  }
}

/** Returns the kinds of errors in a log. Messages that also occur when nothing is wrong are no `majorOccurrences`. */
function listErrorKinds(clues: LogClues): ErrorKind[] {
  const lastByUsualCauses = new Map<string, Occurrence>()
  for (const occurrence of clues.majorOccurrences) {
    // If a message has an inner exception ("Caused by"), only the inner one counts. A message in the middle of such a
    // chain is an inner exception itself, and so stays.
    const isOnlyWrapper = findInnerException(occurrence, clues.log) && !clues.innerExceptions.includes(occurrence)
    if (!isOnlyWrapper) lastByUsualCauses.set(occurrence.message.causes.join(), occurrence)
  }
  return [...lastByUsualCauses.values()].map((occurrence) => ({
    title: occurrence.message.title,
    line: occurrence.line,
    causes: listCauses(occurrence, clues),
  }))
}

/** Returns the causes that the log speaks against, and that no line names. */
function findUnlikelyCauses(clues: LogClues): Set<CauseId> {
  const allCauses = Object.keys(causes) as CauseId[]
  const excludedCauses = new Set(allCauses.filter((id) => isCauseDoubted(id, clues) && !isMentioned(id, clues)))
  // Each message has some cause. If all of its causes are excluded, that speaks against the exclusions.
  const causeLists = clues.log.occurrences.map((occurrence) => listCauses(occurrence, clues))
  const neededCauses = causeLists.filter((list) => list.every((id) => excludedCauses.has(id))).flat()
  for (const id of neededCauses) excludedCauses.delete(id)
  return excludedCauses
}

/** Returns the causes of a message in their usual order, after those of its inner exception. */
function listCauses(occurrence: Occurrence, clues: LogClues): readonly CauseId[] {
  const { log, progress } = clues
  const inner = findInnerException(occurrence, log)
  const chain = inner ? [inner, occurrence] : [occurrence]
  const possibleCauses = chain.flatMap((link) =>
    listPossibleCauses(link, listIndicatedCauses(link, clues), progress.hasWorked),
  )
  const listed = [...new Set(possibleCauses)].filter((id) => existsInRelease(causes[id], log.kafka))
  // A consumer's requests do not wait for the controller.
  if (listed.length > 1 && isErrorOfConsumer(occurrence, log)) return listed.filter((id) => id !== 'controller-paused')
  return listed
}

/** Returns the causes that the lines, the inferences, and the logged settings of this message's client point to. */
function listIndicatedCauses(occurrence: Occurrence, clues: LogClues): CauseId[] {
  const indicated = [...clues.mentions.map(({ id }) => id), ...listInferredCauses(clues)]
  for (const finding of clues.printedFindings) {
    if (finding.occurrence === occurrence && finding.cause) indicated.push(finding.cause)
  }
  return indicated
}

function listInferredCauses({ inferences }: LogClues): CauseId[] {
  return inferences.flatMap(({ supports }) => supports)
}

function existsInRelease({ since }: UsualCause, kafka: string | undefined): boolean {
  if (!since || !kafka) return true
  return compareVersions(kafka, since) >= 0
}

/** Returns whether a consumer has logged the message, or an error that has it as its inner exception. */
function isErrorOfConsumer(occurrence: Occurrence, log: Log): boolean {
  if (occurrence.role === 'consumer') return true
  return log.occurrences.some((outer) => outer.role === 'consumer' && findInnerException(outer, log) === occurrence)
}

function isMentioned(id: CauseId, { mentions }: LogClues): boolean {
  return mentions.some((mention) => mention.id === id)
}

/** Returns whether the logged settings alone are enough to give an error with this cause. */
function isShownBySettings(id: CauseId, { printedFindings }: LogClues): boolean {
  return printedFindings.some((finding) => finding.isDecisive && finding.cause === id)
}

/**
 * Returns the causes of a message, the most likely one first. The unlikely ones come last, and are left out if they
 * would be among those that are shown at once.
 */
function rankCauses(occurrence: Occurrence, evidence: Evidence): CauseId[] {
  const ranked = sortByScore(listCauses(occurrence, evidence), evidence)
  const likelyCauses = ranked.filter((id) => !evidence.unlikelyCauses.has(id))
  return likelyCauses.length < CAUSES_SHOWN_AT_ONCE ? likelyCauses : ranked
}

function sortByScore(ids: readonly CauseId[], evidence: Evidence): CauseId[] {
  return ids.toSorted((a, b) => scoreCause(b, evidence) - scoreCause(a, evidence))
}

/**
 * Returns the sum of the weights of all clues for a cause. The weights are so far apart that they give the ranks above.
 */
function scoreCause(id: CauseId, evidence: Evidence): number {
  if (evidence.unlikelyCauses.has(id)) return UNLIKELY_SCORE

  let score = 0
  for (const mention of evidence.mentions) {
    if (mention.id === id) score += mention.isDecisive ? 2 * NAMED_WEIGHT : NAMED_WEIGHT
  }
  if (isShownBySettings(id, evidence)) score += NAMED_WEIGHT

  const inferredIndex = listInferredCauses(evidence).indexOf(id)
  if (inferredIndex >= 0) score += INFERRED_WEIGHT / (1 + inferredIndex)
  if (describeSupport(id, evidence)) score += SIGN_WEIGHT

  // Each kind of error that the cause explains counts 1, and a little more for an early place in a short list.
  // The first of 4 causes gets 0.25 more, and the last 0.1.
  for (const kind of listExplainedKinds(id, evidence)) {
    const placeBonus = 1 / (2 + kind.causes.indexOf(id)) / Math.sqrt(kind.causes.length)
    score = score + 1 + placeBonus
  }
  return score
}

function listExplainedKinds(id: CauseId, { errorKinds }: Evidence): ErrorKind[] {
  return errorKinds.filter((kind) => kind.causes.includes(id))
}

function findSupportingInference(id: CauseId, { inferences }: LogClues): Inference | undefined {
  return inferences.find(({ supports }) => supports.includes(id))
}

/** Returns a sentence about the first clue for a cause. Returns undefined if it has none, or if it is unlikely. */
function describeEvidence(id: CauseId, evidence: Evidence): string | undefined {
  if (evidence.unlikelyCauses.has(id)) return undefined
  const inference = findSupportingInference(id, evidence)
  if (inference) return inference.sentence
  const mention = evidence.mentions.find((candidate) => candidate.id === id)
  if (mention) return describeLine(mention.line)
  return describeSupport(id, evidence) ?? describeExplainedErrors(id, evidence)
}

/** Returns a sentence about the logged setting, the sign or the number in a message that speaks for a cause. */
function describeSupport(id: CauseId, { log, printedFindings, foundSigns }: LogClues): string | undefined {
  const finding = printedFindings.find(({ cause }) => cause === id)
  if (finding) return finding.sentence
  const sign = foundSigns.find(({ supports }) => supports?.includes(id))
  if (sign) return describeSign(sign.line, sign.words)
  const cause: UsualCause = causes[id]
  return log.occurrences.map(({ values }) => cause.supportIn?.(values)).find(Boolean)
}

/** Returns a sentence about the errors that a cause explains. Returns undefined if it is just one cause of one error. */
function describeExplainedErrors(id: CauseId, evidence: Evidence): string | undefined {
  const kinds = listExplainedKinds(id, evidence)
  const kindWithoutOtherCause = kinds.find((kind) => kind.causes.length === 1)
  if (kindWithoutOtherCause) return `This is the usual cause of “${kindWithoutOtherCause.title}”.`
  const inner = evidence.innerExceptions.find((occurrence) => listCauses(occurrence, evidence)[0] === id)
  if (inner) return `This is the most common cause of the inner exception in line ${inner.line}.`

  // The messages of one line are one error.
  const titleByLine = new Map(kinds.map(({ line, title }) => [line, `“${title}”`]))
  const titles = [...titleByLine.values()]
  if (titles.length < 2) return undefined
  if (titles.length === 2) return `This cause fits both messages, ${formatList(titles)}.`
  return `This cause fits ${titles.length} of the ${evidence.errorKinds.length} kinds of errors in the text.`
}

/** Returns the reason why some causes of the log's messages have moved down, or undefined if none has. */
function describeWhyUnlikely(evidence: Evidence): string | undefined {
  const listedCauses = evidence.log.occurrences.flatMap((occurrence) => listCauses(occurrence, evidence))
  const movedDown = listedCauses.filter((id) => evidence.unlikelyCauses.has(id))
  if (movedDown.length === 0) return undefined
  const inference = evidence.inferences.find(({ excludes }) => excludes.some((id) => movedDown.includes(id)))
  if (!inference) return describeProgress(evidence.progress)

  const conclusion = `${inference.excluded} is therefore less likely.`
  // The sentence for the first cause is shown anyway, so it is not repeated.
  const [firstCause] = sortByScore(listedCauses, evidence)
  const shownSentence = findSupportingInference(firstCause, evidence)?.sentence ?? describeSupport(firstCause, evidence)
  return shownSentence === inference.sentence ? conclusion : `${inference.sentence} ${conclusion}`
}
