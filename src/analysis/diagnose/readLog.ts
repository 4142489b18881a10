// Finds Kafka's messages, release and settings in a log of any length, with bounded memory. Of the log's text, the
// result has only times.

import { groupBy } from '../../base/core/groupBy.ts'
import { settingKeys } from '../../base/kafka/settings/form.ts'
import { ASSIGNOR_KEY, INSTANCE_KEY, simulatedAssignorOf } from '../../base/kafka/settings/settings.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import { namedReleaseIn } from '../doctor/input/release.ts'
import { messages } from './messages.ts'
import type { MessageFacts, Process, Values } from './types.ts'

export type LoggedSettings = { readonly [key: string]: string }

/** All lines with one message and the same exact values. */
export type Occurrence = {
  readonly message: MessageFacts
  readonly process: Process
  readonly values: Values
  /** What the same client logged when it was created. */
  readonly settings: LoggedSettings
  readonly count: number
  /** The first line, counted from 1. */
  readonly line: number
  /** The times of the first and the last line, as the log has them. */
  readonly first: string | undefined
  readonly last: string | undefined
  /** The line has an address that is also in the client's bootstrap.servers. */
  readonly namesBootstrapServer: boolean
  /** The time at which the client logged its settings. */
  readonly createdAt: string | undefined
}

export type Log = {
  readonly kafka: string | undefined
  readonly occurrences: readonly Occurrence[]
  /** The most and the fewest retries that a producer had left for a batch. Absent if no line says so. */
  readonly retriesLeft?: { readonly most: number; readonly fewest: number }
  /** The entries that report a timeout in unknown words: their number, and the first lines. */
  readonly unknown: { readonly count: number; readonly lines: readonly number[] }
}

/** What a client logs when it is created. */
type Dump = {
  readonly process: Process
  readonly settings: { [key: string]: string }
  id?: string
  servers?: string
  readonly time: string | undefined
}

/** A longer line is read in pieces. */
const MAX_LINE = 1_000_000
const MAX_DUMPS = 200
/** Further lines of a message with other values count for its first occurrence. */
const MAX_VARIANTS = 4
const MAX_UNKNOWN_LINES = 5
/** A pattern sees this many characters before and after its clue. */
const AROUND = 400

const byClue = groupBy(messages, ({ clue }) => clue)
const CLUE = new RegExp([...byClue.keys()].map((clue) => clue.replace(/[.()]/g, '\\$&')).join('|'), 'g')
const TIME = /(?:\d{2,4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?:Z|[+-]\d\d:?\d\d)?/
const EPOCH = /"(?:timeMillis|timestamp|ts|time)": ?(\d{13})\b|"epochSecond": ?(\d{10})\b/
const RETRIES_LEFT = /, retrying \((\d{1,10}) attempts left\)/
const ANY_TIMEOUT = /imed out|TimeoutException/
/** The configuration check also takes source code, which names exceptions. */
const SOURCE_CODE = /^\s*(?:import |(?:\} ?)?catch ?\()/
const HEADER = /\b(Producer|Consumer|AdminClient|Kafka)Config values:/
const SETTING = /(?:^|\s)([a-z][\w.]{0,99}) =(?: (.*))?$/
const PREFIX =
  /\[(Producer|Consumer|AdminClient) (?:instanceId=[^,]*, )?clientId=([^\],]*)|\[(?:RaftManager|ReplicaFetcher|Controller|\w+ChannelManager|TransactionCoordinator)\b/
/** Any other value could be a name of the user's. */
const PLAIN_VALUE = /^(?:-?\d{1,19}|true|false|all|none|rebootstrap|classic|consumer)$/i
const STACK_LINE = /Caused by: |\sat [\w.$/]+\(|\.\.\. \d+ |^\s*$|^\S{0,80}\s?\|? ?[\w.$]+(?:Exception|Error)\b/
// biome-ignore lint/suspicious/noControlCharactersInRegex: color codes start with the escape character.
const COLOR = /\x1b\[[\d;]*m/g

const processes: { readonly [name: string]: Process } = {
  Producer: 'producer',
  Consumer: 'consumer',
  AdminClient: 'admin',
}
const simulatedKeys = new Set(settingKeys)

/** The lines of a JSON line's strings. */
const unescaped = (line: string): string[] =>
  line
    .replace(/\\u(00[2-7][\da-f])|\\([^n])/gi, (_, hex, other) =>
      hex ? String.fromCharCode(Number.parseInt(hex, 16)) : 'tr'.includes(other) ? ' ' : other,
    )
    .split('\\n')

function timeIn(line: string, isJson: boolean): string | undefined {
  const [, ms, seconds] = (isJson && EPOCH.exec(line)) || []
  // biome-ignore lint/style/noRestrictedGlobals: this formats a given time, and reads no clock.
  if (ms || seconds) return new Date(Number(ms ?? `${seconds}000`)).toISOString()
  return TIME.exec(isJson ? line : line.slice(0, 160))?.[0]
}

/** Java writes an address as `(name/ip:port)`. Returns `name:port` and `ip:port`. */
function addressesIn(text: string): string[] {
  const [, name, ip, port] = /\(([\w.-]*)\/([^\s/]+):(\d+)\)/.exec(text) ?? []
  return port ? [`${name}:${port}`, `${ip}:${port}`] : []
}

export class LogReader {
  private readonly found = new Map<string, Occurrence[]>()
  private dumps: Dump[] = []
  private openDump: Dump | undefined
  private kafka: string | undefined
  private retriesLeft: Log['retriesLeft']
  private rest = ''
  private line = 0
  private time: string | undefined
  /** The messages of the current entry. A stack trace often repeats one. */
  private readonly inEntry = new Set<string>()
  private lastTimeoutLine = -1
  private readonly unknown = { count: 0, lines: [] as number[] }
  /** The line of the current entry's first unknown timeout. */
  private unknownLine: number | undefined

  /** Takes the next part of the text, which can end anywhere. */
  add(text: string): void {
    const lines = (this.rest + text).split('\n')
    this.rest = lines.pop() ?? ''
    for (const line of lines) {
      this.line++
      this.readLine(line)
    }
    if (this.rest.length <= MAX_LINE) return
    this.readLine(this.rest)
    this.rest = ''
  }

  /** The messages in the order of their first lines. */
  end(): Log {
    this.add('\n')
    this.endEntry()
    const occurrences = [...this.found.values()].flat().sort((a, b) => a.line - b.line)
    const { kafka, unknown, retriesLeft } = this
    return { kafka, occurrences, unknown, ...(retriesLeft && { retriesLeft }) }
  }

  private readLine(raw: string): void {
    const line = raw.includes('\x1b') ? raw.replace(COLOR, '') : raw
    const isJson = line.includes('{"') || line.includes('{ "')
    const time = timeIn(line, isJson)
    this.time = time ?? this.time
    const isOpen = this.inEntry.size > 0 || this.unknownLine !== undefined
    if (isOpen && (time || !(this.time && STACK_LINE.test(line.slice(0, 200))))) this.endEntry()
    for (const part of line.includes('\\') ? unescaped(line) : [line]) {
      if (this.readSetting(part.trimEnd()) || SOURCE_CODE.test(part)) continue
      if (part.includes('Kafka version') || part.includes('kafka-clients-')) this.kafka ??= namedReleaseIn(part)
      if (this.unknownLine === undefined && ANY_TIMEOUT.test(part)) this.unknownLine = this.line
      if (part.includes(' attempts left)')) this.readRetries(part)
      CLUE.lastIndex = 0
      for (let hit = CLUE.exec(part); hit; hit = CLUE.exec(part))
        this.readHit(hit[0], part.slice(Math.max(hit.index - AROUND, 0), hit.index + AROUND))
    }
  }

  private readRetries(line: string): void {
    const left = Number(RETRIES_LEFT.exec(line)?.[1])
    if (Number.isNaN(left)) return
    const { most = left, fewest = left } = this.retriesLeft ?? {}
    this.retriesLeft = { most: Math.max(most, left), fewest: Math.min(fewest, left) }
  }

  private endEntry(): void {
    const { unknown, unknownLine } = this
    if (unknownLine !== undefined && this.inEntry.size === 0 && ++unknown.count <= MAX_UNKNOWN_LINES)
      unknown.lines.push(unknownLine)
    this.unknownLine = undefined
    this.inEntry.clear()
  }

  /** Returns whether the line belongs to a list of settings. */
  private readSetting(line: string): boolean {
    const header = line.includes('Config values:') && HEADER.exec(line)
    if (header) {
      this.openDump = { process: processes[header[1]] ?? 'server', settings: {}, time: this.time }
      this.dumps = [...this.dumps.slice(1 - MAX_DUMPS), this.openDump]
      return true
    }
    const dump = this.openDump
    if (!dump) return false
    // Docker's JSON files have each line in a string of its own, which leaves a rest after the line break.
    if (line === '' || line.startsWith('"')) return false
    const [, key, value = ''] = SETTING.exec(line) ?? []
    if (!key) this.openDump = undefined
    else if (key === 'client.id') dump.id = value
    else if (key === 'bootstrap.servers') dump.servers = value
    else if (key === INSTANCE_KEY) dump.settings[key] = value === 'null' ? 'none' : 'per-consumer'
    else if (key === ASSIGNOR_KEY) dump.settings[key] = simulatedAssignorOf(value)
    else if (simulatedKeys.has(key) && PLAIN_VALUE.test(value)) dump.settings[key] = value.toLowerCase()
    return key !== undefined
  }

  private readHit(clue: string, text: string): void {
    const isSince = (version: string): boolean => this.kafka !== undefined && compareVersions(this.kafka, version) >= 0
    const [prefix, client] = PREFIX.exec(text) ?? []
    const isOfServer = prefix !== undefined && client === undefined
    const followsTimeout = this.line - this.lastTimeoutLine <= 1
    for (const { applies, values, ...message } of byClue.get(clue) ?? []) {
      const match = message.pattern ? message.pattern.exec(text) : [clue]
      const numbers = match?.slice(1).map(Number)
      if (!numbers || applies?.({ numbers, text, isOfServer, isSince, followsTimeout }) === false) continue
      if (message.source === 'NetworkClient' && message.settings.length > 0) this.lastTimeoutLine = this.line
      if (!this.inEntry.has(message.id)) this.count(message, values?.(...numbers) ?? {}, text)
      this.inEntry.add(message.id)
      return
    }
  }

  private count(message: MessageFacts, values: Values, text: string): void {
    const [prefix, client, id] = PREFIX.exec(text) ?? []
    const process = message.process ?? processes[client] ?? (prefix ? 'server' : 'producer')
    const list = this.found.get(message.id) ?? []
    this.found.set(message.id, list)
    const same = list.findIndex((each) => each.process === process && areCompatible(each.values, values))
    const index = same < 0 && list.length >= MAX_VARIANTS ? 0 : same
    if (index >= 0) {
      const known = list[index]
      list[index] = {
        ...known,
        values: same < 0 ? known.values : tightest(known.values, values),
        count: known.count + 1,
        last: this.time,
      }
      return
    }
    const dumps = this.dumps.filter((dump) => dump.process === process)
    // The settings of another client would mislead.
    const dump = id === undefined ? dumps.at(-1) : dumps.findLast((each) => !each.id || each.id === id)
    list.push({
      message,
      process,
      values,
      settings: { ...dump?.settings },
      count: 1,
      line: this.line,
      first: this.time,
      last: this.time,
      createdAt: dump?.time,
      namesBootstrapServer: addressesIn(text).some((address) => dump?.servers?.split(/[\s,[\]]/).includes(address)),
    })
  }
}

/** Only exact values tell 2 clients apart. An elapsed time can be any amount too high. */
const areCompatible = (a: Values, b: Values): boolean =>
  Object.entries(a).every(([key, { min, max }]) => min !== max || !b[key] || b[key].min === min)

/** Of 2 elapsed times, the shorter is closer to the timeout. */
function tightest(a: Values, b: Values): Values {
  const [limit, other] = [a, b].map((values) => Object.values(values).at(0)?.max ?? Infinity)
  return other < limit ? b : a
}

export function readLog(text: string): Log {
  const reader = new LogReader()
  reader.add(text)
  return reader.end()
}
