// Counts the lines of each known message while a log is read, in bounded memory.
//
// A producer that logs "Expiring 14 record(s)" 5,000 times gets one tally. It has the count, the first and the last time,
// and what the lines imply about the settings. The same message gets a further tally if another kind of process logs it,
// or if it states another value, such as "Timeout of 5000ms" after "Timeout of 60000ms".
//
// Several clients can have a message in the same words. Each of them gets a tally, because only the whole log shows who
// wrote it. At the end, occurrences.ts makes that choice.

import { signs } from '../signs.ts'
import type { KnownMessage, LoggingProcess } from '../types.ts'
import type { Stamp } from './clock.ts'
import { Entries } from './entries.ts'
import { clientNameOf, guessedRoleOf, type Hit, requestOf, roleOf } from './hits.ts'
import type { Log } from './log.ts'
import { areValuesCompatible, chooseTighterValues, listOccurrences, type MessageTally } from './occurrences.ts'
import type { SettingLists } from './settingLists.ts'
import { type StatedNumbers, statedIn } from './stated.ts'
import { widenTimeSpan } from './times.ts'
import type { Writers } from './writers.ts'

/** Further lines of a message with other values count for its first tally. */
const MAX_TALLIES_PER_MESSAGE = 4
/** Signs and client IDs are read for this many lines of a tally. */
const MAX_LINES_WITH_SIGNS = 20

/** Matches an address as Java writes it, such as `(kafka/10.0.0.7:9092)`. */
const JAVA_ADDRESS = /\(([\w.-]*)\/([^\s/]+):(\d+)\)/

/** Where in the log a message was found. */
type Position = {
  /** The container that wrote the line. */
  readonly source: string
  readonly line: number
  /** The time as text, and on the log's clock. */
  readonly time: string | undefined
  readonly stamp: Stamp | undefined
  /** The process that the first line of the logger's record names. */
  readonly process: LoggingProcess | undefined
}

export class Tallies {
  private readonly byMessage = new Map<KnownMessage, MessageTally[]>()

  /** `settingLists` has the settings that the clients in this log printed when they were created. */
  constructor(private readonly settingLists: SettingLists) {}

  /** The number of different messages so far. */
  get size(): number {
    return this.byMessage.size
  }

  /**
   * Counts a hit, which is a known message in one line. `writers` are the clients that can have written it, such as
   * `['kafka-python', 'aiokafka']`. Returns the tally if it still takes the signs of the next lines.
   */
  add(hit: Hit, writers: readonly string[], position: Position): MessageTally | undefined {
    const shownRole = roleOf(hit, position.process)
    const role = shownRole ?? guessedRoleOf(hit)
    const stated = statedIn(hit)
    const tally = this.findTally(hit, writers, role) ?? this.startTally(hit, writers, role, position, stated)

    const { first, last } = widenTimeSpan(tally, position.time)
    tally.first = first
    tally.last = last
    // The entries are for the timeline. The last argument tells the clients apart, by their container and their name.
    tally.entries.add(position.line, position.stamp, stated, `${position.source} ${clientNameOf(hit)}`)
    if (shownRole !== undefined) tally.isRoleShown = true
    tally.count++
    if (tally.count > MAX_LINES_WITH_SIGNS) return undefined

    const clientId = readClientId(hit)
    if (clientId) tally.clientIds.add(clientId)
    readSigns(tally, hit.text)
    return tally
  }

  /** Returns the messages of the log in the order of their first lines. `zone` is the time zone of the log's clock. */
  end(writers: Writers, zone: number | undefined): Pick<Log, 'occurrences' | 'clock' | 'entries'> {
    const tallies = [...this.byMessage.values()].flat().sort((a, b) => a.line - b.line)
    return listOccurrences(tallies, writers, this.settingLists, zone)
  }

  /** Returns the tally that a hit counts for, and tightens its values. Returns undefined if the hit needs a new tally. */
  private findTally(hit: Hit, writers: readonly string[], role: LoggingProcess | undefined): MessageTally | undefined {
    const ofMessage = this.byMessage.get(hit.message) ?? []
    const candidates = ofMessage.filter((tally) => areSameClients(tally.writers, writers))
    const matching = candidates.find((tally) => tally.role === role && areValuesCompatible(tally.values, hit.values))
    // If the message already has the most tallies that are allowed, the hit counts for the first one.
    if (!matching) return candidates.length >= MAX_TALLIES_PER_MESSAGE ? candidates[0] : undefined
    matching.values = chooseTighterValues(matching.values, hit.values)
    return matching
  }

  private startTally(
    hit: Hit,
    writers: readonly string[],
    role: LoggingProcess | undefined,
    { line, time, stamp }: Position,
    stated: StatedNumbers,
  ): MessageTally {
    const { message, values, text } = hit
    const tally: MessageTally = {
      role,
      isRoleShown: false,
      request: requestOf(hit),
      clientIds: new Set(),
      first: time,
      last: time,
      message,
      writers,
      values,
      settingList: this.settingLists.find(message.process ?? role ?? 'producer', readClientId(hit)),
      isError: message.isError ?? text.includes('TimeoutException: '),
      line,
      count: 0,
      addresses: readAddresses(text),
      signs: new Set(),
      entries: new Entries(),
      stated,
      stamp,
    }
    const earlierTallies = this.byMessage.get(message) ?? []
    this.byMessage.set(message, [...earlierTallies, tally])
    return tally
  }
}

/** Adds the signs in a line to a tally. A sign is a phrase that speaks for or against a cause, such as "PKIX path". */
export function readSigns(tally: MessageTally, text: string): void {
  for (const [index, { pattern }] of signs.entries()) {
    if (pattern.test(text)) tally.signs.add(index)
  }
}

/** Returns `orders` for a line with the prefix `[Producer clientId=orders]`. */
const readClientId = ({ prefix }: Hit): string | undefined => prefix[2]

const areSameClients = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((client, index) => client === b[index])

/** Returns both forms of the first address in a line, such as `kafka:9092` and `10.0.0.7:9092`. */
function readAddresses(text: string): string[] {
  const match = JAVA_ADDRESS.exec(text)
  if (!match) return []
  const [, name, ip, port] = match
  return [`${name}:${port}`, `${ip}:${port}`]
}
