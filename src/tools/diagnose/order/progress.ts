// Finds how far a client has come in a log, because that makes mistakes in its setup unlikely.
//
// For example, a client logs "Cluster ID: …" only after a broker has responded, so its bootstrap address is right. The
// steps are called facts, and each implies those before it: `response`, `login`, `coordinator` and `work`.
//
// The cause `advertised` is a wrong address in a broker's `advertised.listeners`. It needs rules of its own, because each
// broker advertises its own address. A client can work with one broker, and still fail to reach another.

import type { CauseLine } from '../causeLines.ts'
import type { UsualCause } from '../causes/parts.ts'
import { type CauseId, causes } from '../causes.ts'
import { type ClientFact, factWords, implies } from '../facts.ts'
import type { Log, Occurrence } from '../log/log.ts'
import { msBetween } from '../log/times.ts'
import type { Sign } from '../signs.ts'
import type { FoundLine } from './foundLines.ts'

/** Words in or next to the message that starts in `line`. */
export type FoundSign = Sign & { readonly line: number }

/** The parts of a log that can show progress. */
type ProgressSources = {
  /** The messages, without those that also occur when nothing is wrong. */
  readonly majorOccurrences: readonly Occurrence[]
  readonly foundLines: readonly FoundLine[]
  readonly foundSigns: readonly FoundSign[]
  readonly nodes: Log['nodes']
}

/** A line that shows a fact. */
type Milestone = { readonly fact: ClientFact; readonly line: number; readonly address?: CauseLine['address'] }

export type ClientProgress = {
  /** The furthest step that a client has reached. */
  readonly fact: ClientFact | undefined
  /** The line that shows `fact`. Undefined if only the times suggest it. */
  readonly line: number | undefined
  readonly hasWorked: boolean
  /** A client fails at a bootstrap server. A process often has several, of which one lacks the address or the security settings. */
  readonly failsInBootstrap: boolean
  /** A connection to a broker fails at a loopback address, while the coordinator has a remote one. */
  readonly hasMixedAddresses: boolean
  /** Whether the log speaks against a wrong advertised address. */
  readonly isAddressLikelyRight: boolean
}

/** A client whose first error comes this long after its creation has usually worked. */
const LONG_RUNNING_MS = 600_000
/** Disconnects that are further apart than this on average are rare. A client with a wrong setup fails again within seconds. */
const RARE_DISCONNECT_MS = 300_000

/** Returns what a log shows about the progress of its clients. */
export function findClientProgress(sources: ProgressSources): ClientProgress {
  const { majorOccurrences, foundLines, foundSigns } = sources
  const milestones = listMilestones(sources)
  // The furthest milestone is the one whose fact implies those of all others.
  const furthest = milestones.find(({ fact }) => milestones.every((other) => implies(fact, other.fact)))

  const hasRareDisconnects = majorOccurrences.some(isRareDisconnect)
  const failsLate = majorOccurrences.length > 0 && isLongAfterCreation(majorOccurrences[0])
  const timesSuggestWork = failsLate || hasRareDisconnects
  const fact = timesSuggestWork ? 'work' : furthest?.fact
  const hasWorked = fact === 'work'

  const hasMixedAddresses = hasAddress(foundLines, 'loopback fails') && hasAddress(foundLines, 'coordinator is remote')
  // To join a group, a consumer needs only the address of its coordinator. If that is all the work that the log shows,
  // the addresses of the other brokers are still untested.
  const workMilestones = milestones.filter((milestone) => milestone.fact === 'work')
  const hasOnlyJoined = !timesSuggestWork && workMilestones.every(({ address }) => address === 'coordinator works')
  const failsAtUntestedAddress = hasOnlyJoined ? failsAtOtherThanCoordinator(sources) : failsAtNewNode(sources.nodes)
  const hasWorkedWithAddress = hasWorked && !hasMixedAddresses && !failsAtUntestedAddress

  return {
    fact,
    line: furthest?.fact === fact ? furthest?.line : undefined,
    hasWorked,
    failsInBootstrap: foundSigns.some((sign) => sign.isOfBootstrap) && !hasRareDisconnects,
    hasMixedAddresses,
    isAddressLikelyRight: hasWorkedWithAddress || majorOccurrences.some(failsAtBootstrapServer),
  }
}

/** Returns whether a client that has come this far is unlikely to have a cause. */
export function isDoubtedByProgress(id: CauseId, progress: ClientProgress): boolean {
  if (id === 'advertised') return progress.isAddressLikelyRight
  // The client that fails in its bootstrap can be another one than the client that got a response.
  if (progress.failsInBootstrap && isExcludedByFact(id, 'response')) return false
  return isExcludedByFact(id, progress.fact)
}

/** Returns whether the table of causes says that a client which has reached `fact` has usually not had this cause. */
export function isExcludedByFact(id: CauseId, fact: ClientFact | undefined): boolean {
  const cause: UsualCause = causes[id]
  return implies(fact, cause.excludedBy)
}

/** Returns the sentence that says why the progress makes a cause less likely. Call it only if it does. */
export function describeProgress({ fact, line, hasWorked }: ClientProgress): string {
  if (fact && line !== undefined) {
    if (hasWorked) return `Line ${line} shows that ${factWords[fact]}, so a mistake in the setup is less likely.`
    return `Line ${line} shows that ${factWords[fact]}, so a problem with the bootstrap servers is less likely.`
  }
  if (hasWorked)
    return 'The times suggest that a client has already worked with a broker, so a mistake in the setup is less likely.'
  return 'The failing address is also a bootstrap server, so a wrong advertised address is less likely.'
}

function listMilestones({ majorOccurrences, foundLines, foundSigns, nodes }: ProgressSources): Milestone[] {
  const milestones: Milestone[] = []
  for (const { shows, line, address } of foundLines) {
    if (shows) milestones.push({ fact: shows, line, address })
  }
  for (const { message, line } of majorOccurrences) {
    if (message.shows) milestones.push({ fact: message.shows, line })
  }
  for (const { shows, line } of foundSigns) {
    if (shows) milestones.push({ fact: shows, line })
  }
  // A node that fails now can have been reached in another line.
  for (const { listener, reached: line } of nodes.failing) {
    if (listener === 'client' && line) milestones.push({ fact: 'work', line })
  }
  return milestones
}

function isLongAfterCreation({ createdAt, firstAt }: Occurrence): boolean {
  return msBetween(createdAt, firstAt) > LONG_RUNNING_MS
}

function isRareDisconnect({ message, count, firstAt, lastAt }: Occurrence): boolean {
  const isDisconnect = message.causes.includes('idle-closed')
  return isDisconnect && msBetween(firstAt, lastAt) > RARE_DISCONNECT_MS * (count - 1)
}

function hasAddress(foundLines: readonly FoundLine[], address: CauseLine['address']): boolean {
  return foundLines.some((line) => line.address === address)
}

/**
 * Returns whether a client cannot connect to a broker or resolve its name, and no line shows that this is the
 * coordinator or a loopback address.
 */
function failsAtOtherThanCoordinator({ majorOccurrences, foundLines }: ProgressSources): boolean {
  if (hasAddress(foundLines, 'loopback fails') || hasAddress(foundLines, 'coordinator fails')) return false
  return majorOccurrences.some(({ message }) => message.id === 'connection-broker' || message.id === 'unknown-host')
}

/** Returns whether a client has reached some node, and fails at another that it has never reached. */
function failsAtNewNode({ hasReachedAny, failing }: Log['nodes']): boolean {
  return hasReachedAny && failing.some((node) => node.listener === 'client' && !node.reached)
}

/**
 * Returns whether the connection to a broker fails at an address that is also a bootstrap server. The client has used
 * that address to bootstrap, and can therefore reach it.
 */
function failsAtBootstrapServer({ message, namesBootstrapServer }: Occurrence): boolean {
  return namesBootstrapServer && message.id === 'connection-broker'
}
