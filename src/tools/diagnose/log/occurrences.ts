// Turns the tallies of a log, which count the lines of each known message, into the occurrences that a diagnosis lists.
//
// One failure often has several tallies, and the user should see it once. So this file takes three steps:
//
// 1. kafka-python and aiokafka have many messages in the same words, so such a line has a tally for each. The client that
//    the whole log points to keeps its tally. If that is open, the other clients become the occurrence's alternatives.
// 2. A general message, such as "a transaction failed", is left out if another one says how it failed.
// 3. Tallies that report the same event in different words are merged.

import type { ImpliedValues, KnownMessage, MessageFacts } from '../types.ts'
import { DAY_MS, type Stamp } from './clock.ts'
import { type Entries, timedPartOf } from './entries.ts'
import type { Log, Occurrence } from './log.ts'
import type { SettingList, SettingLists } from './settingLists.ts'
import type { StatedNumbers } from './stated.ts'
import { widenTimeSpan } from './times.ts'
import type { Writers } from './writers.ts'

/** An occurrence while the log is read. */
export type MessageTally = Pick<Occurrence, 'line' | 'request'> & {
  /** The kind of process that logged it. `isRoleShown` is false if that is only a guess. */
  role: Occurrence['role']
  isRoleShown: boolean
  /** The values of `client.id` in its lines. */
  readonly clientIds: Set<string>
  readonly message: KnownMessage
  /** The clients that can have written its lines, such as `java`. */
  readonly writers: readonly string[]
  /** The settings that its client had logged before its first line. */
  readonly settingList: SettingList | undefined
  readonly addresses: readonly string[]
  /** Indexes in the table of signs, which are phrases that speak for or against a cause. */
  readonly signs: Set<number>
  readonly isError: boolean
  /** When its lines were logged. */
  readonly entries: Entries
  /** What its first line states, and the time of that line. */
  readonly stated: StatedNumbers
  readonly stamp: Stamp | undefined
  /** The range of each setting that the numbers in its lines imply. */
  values: ImpliedValues
  count: number
  /** The earliest and the latest time of its lines, as text. */
  first: string | undefined
  last: string | undefined
  /** The inner exception, as each client would mean it. */
  inner?: readonly MessageTally[]
}

type OccurrenceTimes = Pick<Occurrence, 'stated' | 'firstAt' | 'lastAt' | 'createdAt'>

/** Matches what stands between the addresses in `[a:9092, b:9092]`. */
const SERVER_SEPARATOR = /[\s,[\]]/

/** Returns the occurrences in the order of `tallies`, and their lines on one clock, which has the time zone `zone`. */
export function listOccurrences(
  tallies: readonly MessageTally[],
  writers: Writers,
  settingLists: SettingLists,
  zone: number | undefined,
): Pick<Log, 'occurrences' | 'clock' | 'entries'> {
  const ofLikelyWriter = tallies.filter((tally) => {
    const [likelyWriter] = writers.among(tally.writers, tally.message)
    return likelyWriter === tally.message.client
  })
  const listed = ofLikelyWriter.filter(
    (tally) => !ofLikelyWriter.some((other) => yieldsTo(tally.message, other.message) || isPartOf(tally, other)),
  )

  const { clock, entries, timeOf } = timedPartOf(listed, zone)
  const occurrences: Occurrence[] = []
  for (const tally of listed) {
    const occurrence = { ...toOccurrence(tally, tallies, writers, settingLists), ...findTimes(tally, timeOf) }
    const sameIndex = occurrences.findIndex((earlier) => isSameEvent(earlier, occurrence))
    if (sameIndex < 0) occurrences.push(occurrence)
    else occurrences[sameIndex] = mergeOccurrences(occurrences[sameIndex], occurrence)
  }
  return { occurrences, clock, entries }
}

/** Returns whether `message` is left out because the log also has `other`, which is more specific. */
function yieldsTo(message: KnownMessage, other: KnownMessage): boolean {
  // `replaces` has ids without the name of the client, which some ids start with.
  const isReplaced = other.replaces?.some((id) => message.id === id || message.id === `${message.client}-${id}`)
  if (isReplaced) return true
  // A fallback is the general meaning of an error code, and only yields to a message that is no fallback. A minor
  // message also occurs without a problem. A minor fallback yields to any such message. Another fallback only yields to
  // a real error that can have its most common cause.
  if (!message.isFallback || other.isFallback) return false
  if (message.isMinor) return true
  return !other.isMinor && other.causes.includes(message.causes[0])
}

/** Returns whether two messages match the same error in the same line, and `other` says more. */
function isPartOf(tally: MessageTally, other: MessageTally): boolean {
  const { message } = tally
  const isSameError = tally.line === other.line && tally.count <= other.count && message.client === other.message.client
  if (!isSameError || other.message.isMinor || other.message.isWrapper) return false
  // A wrapper is an error whose line goes on with the error behind it. Only that one is listed.
  if (message.isWrapper) return true
  // Otherwise, the message must add nothing: it has no timer, the same most common cause, and more possible causes.
  const hasSameMainCause = message.causes[0] === other.message.causes[0]
  const leavesMoreCausesOpen = message.causes.length > other.message.causes.length
  return message.settings.length === 0 && hasSameMainCause && leavesMoreCausesOpen
}

function toOccurrence(
  tally: MessageTally,
  allTallies: readonly MessageTally[],
  writers: Writers,
  settingLists: SettingLists,
): Omit<Occurrence, keyof OccurrenceTimes> {
  const { message, role, clientIds } = tally
  const process = message.process ?? role ?? 'producer'
  const [firstClientId] = clientIds
  const allClientIds = allTallies.flatMap((other) => [...other.clientIds])
  // If the log has its newest entry first, the settings follow the message, so the tally has not seen them.
  const settingList =
    message.client === 'java' ? (tally.settingList ?? settingLists.find(process, firstClientId)) : undefined
  const bootstrapServers = settingList?.servers?.split(SERVER_SEPARATOR) ?? []
  return {
    role,
    process,
    request: tally.request,
    values: tally.values,
    count: tally.count,
    line: tally.line,
    first: tally.first,
    last: tally.last,
    isError: tally.isError,
    message: withoutFunctions(message),
    isRoleShown: role === 'server' || tally.isRoleShown,
    isWriterShown: role === 'server' || writers.isShown(message),
    alternatives: findAlternatives(tally, allTallies, writers),
    // The result has no client IDs, so each is replaced with a number that is the same in all tallies.
    instances: Array.from(clientIds, (clientId) => allClientIds.indexOf(clientId)),
    signs: [...tally.signs],
    innerId: tally.inner?.find((inner) => inner.message.client === message.client)?.message.id,
    settings: { ...settingList?.settings },
    printed: settingList?.lines.join('\n\t'),
    lacksSettings: settingList !== undefined && !settingList.isComplete,
    namesBootstrapServer: tally.addresses.some((address) => bootstrapServers.includes(address)),
  }
}

/** Returns what the tally's first line means for each other client that can have written it. */
function findAlternatives(tally: MessageTally, allTallies: readonly MessageTally[], writers: Writers): MessageFacts[] {
  const otherClients = writers.among(tally.writers, tally.message).slice(1)
  const alternatives: MessageFacts[] = []
  for (const client of otherClients) {
    const ofClient = allTallies.find((other) => other.line === tally.line && other.message.client === client)
    if (ofClient) alternatives.push(withoutFunctions(ofClient.message))
  }
  return alternatives
}

/** Returns the part of a message that can be passed between threads. */
const withoutFunctions = ({ applies: _, values: __, ...facts }: KnownMessage): MessageFacts => facts

/** Returns the times of a tally on the log's clock. */
function findTimes(tally: MessageTally, timeOf: (stamp: Stamp | undefined) => number | undefined): OccurrenceTimes {
  const stated = { ...tally.stated, at: timeOf(tally.stamp) }
  const { firstAt, lastAt } = findFirstAndLast(tally.entries.ends().map(timeOf))
  // A client logs its list of settings when it is created.
  const creationStamp = tally.settingList?.stamp
  const createdAt = timeOf(creationStamp)
  // A `counted` timestamp has no date. A creation at 02:00 and an error at 22:00 then look like a step back of 4 hours,
  // which puts the creation after the error. But a client is created before its errors, so it is moved a day back.
  const lacksDate = creationStamp?.kind === 'counted'
  const isOfDayBefore = lacksDate && createdAt !== undefined && lastAt !== undefined && createdAt > lastAt
  return { stated, firstAt, lastAt, createdAt: isOfDayBefore ? createdAt - DAY_MS : createdAt }
}

function findFirstAndLast(times: readonly (number | undefined)[]): Pick<Occurrence, 'firstAt' | 'lastAt'> {
  const knownTimes = times.filter((at) => at !== undefined).sort((a, b) => a - b)
  return { firstAt: knownTimes.at(0), lastAt: knownTimes.at(-1) }
}

/** Returns whether `later` repeats `earlier`. A client often reports an event in several lines, some of which say less. */
function isSameEvent(earlier: Occurrence, later: Occurrence): boolean {
  if (earlier.message.id !== later.message.id) return false
  const haveDifferentRoles = earlier.role !== undefined && later.role !== undefined && earlier.role !== later.role
  if (haveDifferentRoles) return false
  const addsNoTimer = later.message.settings.every((key) => earlier.message.settings.includes(key))
  return addsNoTimer && areValuesCompatible(earlier.values, later.values)
}

function mergeOccurrences(earlier: Occurrence, later: Occurrence): Occurrence {
  const { role, process } = earlier.role ? earlier : later
  return {
    ...earlier,
    role,
    process,
    isRoleShown: earlier.isRoleShown || later.isRoleShown,
    values: chooseTighterValues(earlier.values, later.values),
    signs: [...new Set([...earlier.signs, ...later.signs])],
    innerId: earlier.innerId ?? later.innerId,
    instances: [...earlier.instances, ...later.instances],
    count: earlier.count + later.count,
    ...widenTimeSpan(widenTimeSpan(earlier, later.first), later.last),
    ...findFirstAndLast([earlier.firstAt, earlier.lastAt, later.firstAt, later.lastAt]),
  }
}

/** Returns whether one client can have both. Only exact values tell clients apart: an elapsed time can be any amount too high. */
export function areValuesCompatible(a: ImpliedValues, b: ImpliedValues): boolean {
  return Object.keys(a).every((key) => {
    const isExact = a[key].min === a[key].max
    return !isExact || !b[key] || b[key].min === a[key].min
  })
}

/** Returns the values whose first setting has the lower maximum. Of two elapsed times, the shorter is closer to the timeout. */
export function chooseTighterValues(a: ImpliedValues, b: ImpliedValues): ImpliedValues {
  return findMaxOfFirstSetting(b) < findMaxOfFirstSetting(a) ? b : a
}

const findMaxOfFirstSetting = (values: ImpliedValues): number => values[Object.keys(values)[0]]?.max ?? Infinity
