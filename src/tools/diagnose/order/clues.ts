// Collects everything in a log that speaks for or against a cause. evidence.ts turns these clues into a ranking.
//
// - A found line names a cause wherever it is in the text: "UnknownHostException" names `dns`.
// - A sign is a few words in or next to a message: "reset by peer" supports `broker-down`.
// - An inference follows from several lines: disconnects that are whole minutes apart support `idle-closed`.
// - A printed finding is what the configuration check says about the settings that a client has logged.
// - The progress of a client speaks against mistakes in its setup: after "Cluster ID: …", the bootstrap address is right.

import type { CauseId } from '../causes.ts'
import { implies } from '../facts.ts'
import type { Log, Occurrence } from '../log/log.ts'
import { type PrintedFinding, printedFindingsOf } from '../printedSettings.ts'
import { signs } from '../signs.ts'
import { type FoundLine, foundLinesOf, isInPlace } from './foundLines.ts'
import type { Inference } from './inference.ts'
import { inferencesOf } from './inferences.ts'
import { type ClientProgress, type FoundSign, findClientProgress, isDoubtedByProgress } from './progress.ts'

/** A line that names a cause, and that the rest of the log does not overrule. */
type CauseMention = {
  readonly id: CauseId
  readonly line: FoundLine
  /** The line explains another one that names a cause, so it counts twice. */
  readonly isDecisive: boolean
}

export type LogClues = {
  readonly log: Log
  /** The messages that are the inner exception of another one. */
  readonly innerExceptions: readonly Occurrence[]
  /** The messages that rank causes. One that also occurs when nothing is wrong does so only as an inner exception. */
  readonly majorOccurrences: readonly Occurrence[]
  readonly mentions: readonly CauseMention[]
  readonly foundSigns: readonly FoundSign[]
  readonly inferences: readonly Inference[]
  readonly printedFindings: readonly PrintedFinding[]
  readonly progress: ClientProgress
}

/** The clues that can overrule a line. */
type Counterevidence = Pick<LogClues, 'log' | 'inferences' | 'progress'>

export function collectClues(log: Log): LogClues {
  const { occurrences, kafka, nodes } = log
  const innerExceptions = occurrences
    .map((occurrence) => findInnerException(occurrence, log))
    .filter((inner) => inner !== undefined)
  const majorOccurrences = occurrences.filter(
    (occurrence) => !occurrence.message.isMinor || innerExceptions.includes(occurrence),
  )
  const foundLines = foundLinesOf(log)
  const foundSigns = occurrences.flatMap(listSigns)
  const inferences = inferencesOf(log)
  const printedFindings = occurrences.flatMap((occurrence) => printedFindingsOf(occurrence, kafka))
  const progress = findClientProgress({ majorOccurrences, foundLines, foundSigns, nodes })
  const mentions = foundLines.flatMap((line) => listMentions(line, { log, inferences, progress }))
  return { log, innerExceptions, majorOccurrences, mentions, foundSigns, inferences, printedFindings, progress }
}

/**
 * Returns the message in the "Caused by" part of a stack trace, which decides the order of the causes of the outer one.
 * Returns undefined if there is none, or if the outer message has only one cause anyway.
 */
export function findInnerException({ message, innerId }: Occurrence, log: Log): Occurrence | undefined {
  if (message.causes.length <= 1 || innerId === message.id) return undefined
  return log.occurrences.find((other) => other.message.id === innerId)
}

/** Returns whether an inference or the progress of a client speaks against a cause. */
export function isCauseDoubted(id: CauseId, { inferences, progress }: Counterevidence): boolean {
  return inferences.some(({ excludes }) => excludes.includes(id)) || isDoubtedByProgress(id, progress)
}

function listSigns(occurrence: Occurrence): FoundSign[] {
  return occurrence.signs.map((index) => ({ ...signs[index], line: occurrence.line }))
}

/** Returns a mention for each cause that a line names, unless the rest of the log overrules it. */
function listMentions(line: FoundLine, counterevidence: Counterevidence): CauseMention[] {
  // A broker fails at a loopback address, while the coordinator has a remote one. The line with the loopback address
  // then counts twice.
  const explainsMixedAddresses = counterevidence.progress.hasMixedAddresses && line.address === 'loopback fails'
  const isDecisive = line.isDecisive ?? explainsMixedAddresses
  const namedCauses = line.names ?? []
  return namedCauses.filter((id) => !isOverruled(line, id, counterevidence)).map((id) => ({ id, line, isDecisive }))
}

/** Returns whether the rest of the log shows that a line does not count for a cause that it names. */
function isOverruled(line: FoundLine, id: CauseId, counterevidence: Counterevidence): boolean {
  const { log, inferences, progress } = counterevidence
  // For example, a failed lookup after a working connection no longer shows a wrong name.
  const hasBetterExplanation = inferences.some(({ supports, excludes }) => supports.length > 0 && excludes.includes(id))
  if (hasBetterExplanation) return true
  // Some lines only name their cause if a client has come far enough, for example if it has already got a response.
  if (line.needs && !implies(progress.fact, line.needs)) return true
  // Some lines only count if they come before a certain message.
  if (!isInPlace(line, log.occurrences)) return true

  // A weak line, such as a broker's line that can be about any client, yields to a client that has worked.
  if (!line.isWeak) return false
  if (id === 'advertised') return isCauseDoubted(id, counterevidence)
  return progress.hasWorked && !progress.failsInBootstrap
}
