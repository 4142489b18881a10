// Counts the lines of each message while a log is read, and then turns the counts into occurrences.

import { signs } from '../signs.ts'
import type { ImpliedValues, KnownMessage, LoggingProcess, MessageFacts } from '../types.ts'
import { DAY_MS, type Stamp } from './clock.ts'
import { Entries, timedPartOf } from './entries.ts'
import { clientNameOf, guessedRoleOf, type Hit, requestOf, roleOf } from './hits.ts'
import type { Log, Occurrence } from './log.ts'
import type { SettingList, SettingLists } from './settingLists.ts'
import { type Stated, statedIn } from './stated.ts'
import { widened } from './times.ts'
import type { Writers } from './writers.ts'

/** An occurrence while the log is read. `writers` are the ids of the clients that can have written its lines. */
export type MessageTally = Pick<Occurrence, 'line' | 'request'> & {
  role: Occurrence['role']
  isRoleShown: boolean
  readonly clientIds: Set<string>
  readonly message: KnownMessage
  readonly writers: readonly string[]
  readonly list: SettingList | undefined
  readonly addresses: readonly string[]
  readonly signs: Set<number>
  readonly isError: boolean
  readonly entries: Entries
  /** What its first line states, and the time of that line. */
  readonly stated: Stated
  readonly stamp: Stamp | undefined
  values: ImpliedValues
  count: number
  first: string | undefined
  last: string | undefined
  /** The inner exception, as each client would mean it. */
  inner?: readonly MessageTally[]
}

/** Further lines of a message with other values count for its first occurrence. */
const MAX_VARIANTS = 4
/** Signs are read for this many lines of a message. */
const SIGN_ENTRIES = 20

/** Java writes an address as `(name/ip:port)`. Returns `name:port` and `ip:port`. */
function addressesIn(text: string): string[] {
  const [, name, ip, port] = /\(([\w.-]*)\/([^\s/]+):(\d+)\)/.exec(text) ?? []
  return port ? [`${name}:${port}`, `${ip}:${port}`] : []
}

/** Where a hit is. `process` is the one that the first line of its record names, and `source` is its container. */
type Position = {
  readonly source: string
  readonly line: number
  readonly time: string | undefined
  readonly stamp: Stamp | undefined
  readonly process: LoggingProcess | undefined
}

export class Tallies {
  private readonly found = new Map<KnownMessage, MessageTally[]>()

  constructor(private readonly lists: SettingLists) {}

  get size(): number {
    return this.found.size
  }

  /** Returns the tally if it still takes the signs of the next lines. */
  add(
    hit: Hit,
    writers: readonly string[],
    { source, line, time, stamp, process }: Position,
  ): MessageTally | undefined {
    const { message, values, text } = hit
    const all = this.found.get(message) ?? []
    const tallies = all.filter(
      (each) => each.writers.length === writers.length && each.writers.every((id, n) => id === writers[n]),
    )
    const shown = roleOf(hit, process)
    const [role, id] = [shown ?? guessedRoleOf(hit), hit.prefix[2]]
    const stated = statedIn(hit)
    let tally = tallies.find((each) => each.role === role && areCompatible(each.values, values))
    if (tally) tally.values = tightest(tally.values, values)
    else if (tallies.length >= MAX_VARIANTS) tally = tallies[0]
    else {
      const list = this.lists.find(message.process ?? role ?? 'producer', id)
      const isError = message.isError ?? text.includes('TimeoutException: ')
      const times = { first: time, last: time }
      tally = {
        role,
        isRoleShown: false,
        request: requestOf(hit),
        clientIds: new Set(),
        ...times,
        message,
        writers,
        values,
        list,
        isError,
        line,
        count: 0,
        addresses: addressesIn(text),
        signs: new Set(),
        entries: new Entries(),
        stated,
        stamp,
      }
      this.found.set(message, [...all, tally])
    }
    Object.assign(tally, widened(tally, time))
    tally.entries.add(line, stamp, stated, `${source} ${clientNameOf(hit)}`)
    tally.isRoleShown ||= shown !== undefined
    if (++tally.count > SIGN_ENTRIES) return undefined
    if (id) tally.clientIds.add(id)
    readSigns(tally, text)
    return tally
  }

  /** The occurrences are in the order of their first lines. `zone` is that of the log's clock. */
  end(writers: Writers, zone: number | undefined): Pick<Log, 'occurrences' | 'clock' | 'entries'> {
    const all = [...this.found.values()].flat().sort((a, b) => a.line - b.line)
    const occurrences: Occurrence[] = []
    const read = all.filter((each) => writers.among(each.writers, each.message)[0] === each.message.client)
    const listed = read.filter(
      (each) => !read.some((other) => yieldsTo(each.message, other.message) || isPartOf(each, other)),
    )
    const { clock, entries, timeOf } = timedPartOf(listed, zone)
    for (const tally of listed) {
      const next = { ...this.occurrenceOf(tally, all, writers), ...timesOf(tally, timeOf) }
      const same = occurrences.findIndex((each) => isSameEvent(each, next))
      if (same < 0) occurrences.push(next)
      else occurrences[same] = merged(occurrences[same], next)
    }
    return { occurrences, clock, entries }
  }

  private occurrenceOf(
    tally: MessageTally,
    all: readonly MessageTally[],
    writers: Writers,
  ): Omit<Occurrence, keyof OccurrenceTimes> {
    const { message, role, request, clientIds, values, count, line, first, last, addresses, isError } = tally
    const process = message.process ?? role ?? 'producer'
    const [id] = clientIds
    const allIds = all.flatMap((each) => [...each.clientIds])
    // If the newest entry is first, the settings follow the message.
    const list = message.client === 'java' ? (tally.list ?? this.lists.find(process, id)) : undefined
    const others = writers
      .among(tally.writers, message)
      .slice(1)
      .flatMap((client) => all.find((each) => each.line === line && each.message.client === client) ?? [])
    return {
      ...{ role, process, request, values, count, line, first, last, isError },
      message: factsOf(message),
      isRoleShown: role === 'server' || tally.isRoleShown,
      isWriterShown: role === 'server' || writers.isShown(message),
      alternatives: others.map((other) => factsOf(other.message)),
      instances: Array.from(clientIds, (each) => allIds.indexOf(each)),
      signs: [...tally.signs],
      innerId: tally.inner?.find((each) => each.message.client === message.client)?.message.id,
      settings: { ...list?.settings },
      printed: list?.lines.join('\n\t'),
      lacksSettings: list !== undefined && !list.isComplete,
      namesBootstrapServer: addresses.some((address) => list?.servers?.split(/[\s,[\]]/).includes(address)),
    }
  }
}

type OccurrenceTimes = Pick<Occurrence, 'stated' | 'firstAt' | 'lastAt' | 'createdAt'>

/** Returns the times of a tally on the log's clock. */
function timesOf(tally: MessageTally, timeOf: (stamp: Stamp | undefined) => number | undefined): OccurrenceTimes {
  const stated = { ...tally.stated, at: timeOf(tally.stamp) }
  const ends = endsOf(tally.entries.ends().map(timeOf))
  const created = tally.list?.stamp
  const createdAt = timeOf(created)
  // Without dates, the clock takes 02:00 and then 22:00 for a step back. But a client is created before its errors.
  const isOfDayBefore = created?.kind === 'counted' && Number(createdAt) > Number(ends.lastAt)
  return { stated, ...ends, createdAt: isOfDayBefore ? Number(createdAt) - DAY_MS : createdAt }
}

function endsOf(times: readonly (number | undefined)[]): Pick<Occurrence, 'firstAt' | 'lastAt'> {
  const known = times.filter((at) => at !== undefined).sort((a, b) => a - b)
  return { firstAt: known.at(0), lastAt: known.at(-1) }
}

const isReplacedBy = ({ id, client }: KnownMessage, { replaces = [] }: KnownMessage): boolean =>
  replaces.some((general) => id === general || id === `${client}-${general}`)

const yieldsTo = (message: KnownMessage, other: KnownMessage): boolean =>
  isReplacedBy(message, other) ||
  (message.isFallback === true &&
    !other.isFallback &&
    (message.isMinor || (!other.isMinor && other.causes.includes(message.causes[0]))))

/** Whether 2 rows match the same error, and the other one says more. */
const isPartOf = ({ message, line, count }: MessageTally, other: MessageTally): boolean =>
  line === other.line &&
  count <= other.count &&
  message.client === other.message.client &&
  !other.message.isMinor &&
  !other.message.isWrapper &&
  (message.isWrapper === true ||
    (message.settings.length === 0 &&
      message.causes[0] === other.message.causes[0] &&
      message.causes.length > other.message.causes.length))

const factsOf = ({ applies: _, values: __, ...facts }: KnownMessage): MessageFacts => facts

export function readSigns(tally: MessageTally, text: string): void {
  for (const [n, { pattern }] of signs.entries()) if (pattern.test(text)) tally.signs.add(n)
}

/** A client often reports an event in several lines, some of which say less. */
const isSameEvent = (a: Occurrence, b: Occurrence): boolean =>
  a.message.id === b.message.id &&
  (a.role ?? b.role) === (b.role ?? a.role) &&
  b.message.settings.every((key) => a.message.settings.includes(key)) &&
  areCompatible(a.values, b.values)

const merged = (a: Occurrence, b: Occurrence): Occurrence => ({
  ...a,
  ...(!a.role && { role: b.role, process: b.process }),
  isRoleShown: a.isRoleShown || b.isRoleShown,
  values: tightest(a.values, b.values),
  signs: [...new Set([...a.signs, ...b.signs])],
  innerId: a.innerId ?? b.innerId,
  instances: [...a.instances, ...b.instances],
  count: a.count + b.count,
  ...widened(widened(a, b.first), b.last),
  ...endsOf([a.firstAt, a.lastAt, b.firstAt, b.lastAt]),
})

/** Only exact values tell 2 clients apart. An elapsed time can be any amount too high. */
const areCompatible = (a: ImpliedValues, b: ImpliedValues): boolean =>
  Object.keys(a).every((key) => a[key].min !== a[key].max || !b[key] || b[key].min === a[key].min)

/** Of 2 elapsed times, the shorter is closer to the timeout. */
function tightest(a: ImpliedValues, b: ImpliedValues): ImpliedValues {
  const limitOf = (values: ImpliedValues): number => values[Object.keys(values)[0]]?.max ?? Infinity
  return limitOf(b) < limitOf(a) ? b : a
}
