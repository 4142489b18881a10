// Finds Kafka's messages, release and settings in a log of any length, with bounded memory. Of the log's text, the
// result has only times and numbers.

import { namedReleaseIn } from '../../analysis/configFiles/release.ts'
import { countUpTo } from '../../base/core/binarySearch.ts'
import { compareVersions, lastPatchOf } from '../../base/kafka/versions.ts'
import { wantedPhrases } from './causes.ts'
import { LogTimeReader } from './log/clock.ts'
import { type Hit, hitsIn, isCauseLine } from './log/hits.ts'
import { keywordsIn } from './log/keywords.ts'
import { type Line, LineSplitter } from './log/lines.ts'
import type { Log } from './log/log.ts'
import type { MessageTally } from './log/occurrences.ts'
import { RebalanceClock } from './log/rebalances.ts'
import { SettingLists } from './log/settingLists.ts'
import { readSigns, Tallies } from './log/tallies.ts'
import { RecordTime } from './log/times.ts'
import { ExceptionChain, QuotedSource } from './log/traces.ts'
import { type LinePart, settingLinesOf, WrappedLine } from './log/wrapping.ts'
import { processIn, Writers } from './log/writers.ts'
import { clients } from './messages.ts'
import { NodeHistoryReader } from './order/nodeHistory.ts'
import type { LoggingProcess } from './types.ts'
import { MAX_SHORT_TEXT, tolerantReadingsOf } from './wordings/tolerant.ts'

const MAX_UNKNOWN_LINES = 5
const MAX_QUOTED_LINES = 100
/** Signs are read in this many lines after a message. */
const SIGN_LINES = 2
/** This many lines are searched for the names of clients, and then as many with a message. */
const FIRST_LINES = 2000
/** Of a line, this many characters are searched for names and signs. */
const SEARCHED = 2000
/** Its prefix and its logger are within this many. */
const START_OF_LINE = 300

const HAS_RETRIES = /attempts left\)/
const RETRIES_LEFT = /, retrying \((\d{1,10}) attempts left\)/g
const ANY_TIMEOUT = /imed out|TimeoutException|i\/o timeout/
/** The configuration check also takes source code, which names exceptions. */
const SOURCE_CODE =
  /^\s*(?:import |from \S+ import |except |(?:\} ?)?catch ?\(|case [\w., ]+:\s*$|(?:\} else )?if .*(?:==|\.Is\().*\{\s*$)/
const ONLY_SETTING = /^\t[\w.]+ = \S*$/
const SAYS_NOTHING = /^\s*(?:at |\.\.\. \d|[\w.]+ = |$)|Config values:|Kafka (?:version|commitId|startTimeMs)/
const FRAME = /^\s*at /
const IN_TRACE = /^\s*(?:at |Caused by: |\.\.\. \d|[\w.$]+(?:Exception|Error)\b)/
const STACK_LINE =
  /Caused by: |^\s*(?:File "|Traceback \(|During handling|The above exception)|\sat [\w.$/]+\(|\.\.\. \d+ |^\s*$|^\S{0,80}\s?\|? ?[\w.$]+(?:Exception|Error)\b/

export class LogReader {
  private readonly splitter = new LineSplitter((line) => this.readLine(line))
  private readonly lists = new SettingLists()
  private readonly found = new Tallies(this.lists)
  private laterLinesSearched = 0
  private readonly writers: Writers
  /** The process that the first line of the latest record names. Its exception and stack trace belong to it. */
  private recordProcess: LoggingProcess | undefined
  private readonly nodes = new NodeHistoryReader()
  private readonly rebalances = new RebalanceClock()
  /** The lines of a short text that have the keyword of a message, but not the rest of it. */
  private readonly shortenedLines = new Set<number>()
  private readonly phrases = new Set<string>()
  private kafka: string | undefined
  private retriesLeft: Log['retriesLeft']
  /** The latest time in the text. */
  private time: string | undefined
  private readonly recordTime = new RecordTime()
  private readonly clock = new LogTimeReader()
  private linesRead = 0
  /** The whole of a short text. */
  private start = ''
  /** The latest line, in the parts into which it may be wrapped. */
  private readonly wrapped = new WrappedLine()
  private readonly causeLines = new Map<number, Log['causeLines'][number]>()
  private hasOtherLines = false
  private mayBeOtherSoftware = false
  private readonly source = new QuotedSource()
  /** The source code in tracebacks. It counts only if the exception itself is cut off. */
  private readonly quoted: Line[] = []
  private readonly chain = new ExceptionChain<MessageTally>()
  /** The messages of the current entry. A stack trace often repeats one. */
  private readonly inEntry = new Set<string>()
  /** The latest messages, which get the signs of the lines after them. */
  private recent: { tallies: MessageTally[]; until: number } = { tallies: [], until: 0 }
  private lastTimeout = -1
  private readonly unknown = { count: 0, lines: [] as number[] }
  /** The line of the current entry's first unknown timeout. */
  private unknownLine: number | undefined
  private readonly context = {
    isSince: (version: string): boolean =>
      this.kafka !== undefined && compareVersions(lastPatchOf(this.kafka), version) >= 0,
    isBefore: (version: string): boolean =>
      this.kafka !== undefined && compareVersions(lastPatchOf(this.kafka), version) < 0,
    followsTimeout: false,
    followsOwnClose: false,
    followsServer: false,
  }

  /** `chosen` is the id of the client that wrote the lines which fit several. */
  constructor(private readonly chosen?: string) {
    this.writers = new Writers(chosen)
  }

  /** Takes the next part of the text, which can end anywhere. */
  add(text: string): void {
    if (this.start.length <= MAX_SHORT_TEXT) this.start += text.slice(0, MAX_SHORT_TEXT + 1)
    this.splitter.add(text)
  }

  /** The messages in the order of their first lines. */
  end(): Log {
    this.add('\n')
    this.splitter.end()
    this.readWrapped()
    this.endEntry()
    if (this.found.size === 0) this.readQuoted()
    if (this.found.size === 0) this.readTolerantly()
    else if (this.shortenedLines.size > 0) this.readTolerantly(this.shortenedLines)
    const { versions, hasClientLog } = this.writers
    const { kafka, unknown, retriesLeft, hasOtherLines, mayBeOtherSoftware } = this
    const [causeLines, phrases] = [[...this.causeLines.values()], [...this.phrases]]
    return {
      kafka,
      versions,
      ...this.found.end(this.writers, this.clock.zone),
      unknown,
      causeLines,
      nodes: this.nodes.end(),
      phrases,
      hasClientLog,
      hasOtherLines,
      mayBeOtherSoftware,
      ...(retriesLeft && { retriesLeft }),
    }
  }

  private readLine(line: Line): void {
    const { text, time, place } = line
    if (this.source.has(text, time !== undefined)) {
      if (this.quoted.length < MAX_QUOTED_LINES) this.quoted.push(line)
      return
    }
    if (!this.wrapped.isContinuedBy(line)) {
      this.readWrapped()
      const isOpen = this.inEntry.size > 0 || this.unknownLine !== undefined
      if (isOpen && place !== 'within' && (time || !(this.time && STACK_LINE.test(text.slice(0, 200))))) this.endEntry()
    }
    this.time = time ?? this.time
    if (!SOURCE_CODE.test(text)) this.wrapped.add(line)
  }

  /** If the reading of a wrapped line is in doubt, the one that matches more counts. */
  private readWrapped(): void {
    const { context, chosen } = this
    const parts = this.wrapped.take()
    if (parts.length === 0) return
    if (parts.length === 1 && ONLY_SETTING.test(parts[0].text)) {
      this.readSettings(parts)
      return
    }
    context.followsTimeout = this.lastTimeout === this.linesRead++
    context.followsServer = this.recordProcess === 'server'
    const { readings, isSure } = this.wrapped.readingsOf(parts)
    const [likely, other] = readings.map((texts) => {
      const text = texts.join('')
      const keywords = keywordsIn(text)
      const lineAt = (index: number): number => parts[partAt(texts, index)].number
      if (!this.kafka && (text.includes('Kafka version') || text.includes('kafka-clients-')))
        this.kafka = namedReleaseIn(text)
      if (HAS_RETRIES.test(text)) this.readRetries(text)
      for (const { index, rows } of keywords)
        for (const row of rows)
          if (!this.causeLines.has(row) && isCauseLine(row, text, index))
            this.causeLines.set(row, [row, lineAt(index), this.processOf(text.slice(0, START_OF_LINE)) !== undefined])
      return { text, lineAt, keywords, hits: hitsIn(text, keywords, context, chosen) }
    })
    const isOpen = other && !(isSure && likely.keywords.length > 0)
    const { text, keywords, hits, lineAt } =
      isOpen && matchedLength(other.hits) > matchedLength(likely.hits) ? other : likely
    context.followsOwnClose &&= text.includes('Cancelled in-flight')
    context.followsOwnClose ||= hits.some(({ message }) => message.id === 'client-disconnect')
    const timeoutAt = this.unknownLine === undefined ? text.search(ANY_TIMEOUT) : -1
    if (timeoutAt >= 0) this.unknownLine = lineAt(timeoutAt)
    if (this.linesRead <= FIRST_LINES || (hits.length > 0 && this.laterLinesSearched++ < FIRST_LINES))
      this.readNames(text.slice(0, SEARCHED))
    this.readProcess(text.slice(0, START_OF_LINE))
    this.clock.read(parts[0], hits[0]?.index)
    this.readSettings(parts)
    const time = this.recordTime.read(parts[0], hits.length > 0)
    if (keywords.length > 0) this.nodes.readLine({ text, keywords, hits, lineAt }, time)
    if (hits.length > 0) {
      this.recent = { tallies: [], until: this.linesRead + SIGN_LINES }
      for (const hit of hits) this.readHit(hit, writersAmong(hits, hit), lineAt(hit.index), time, parts[0].source)
    }
    this.chain.read(text.slice(0, SEARCHED), parts[0].time !== undefined, hits.length > 0 ? this.recent.tallies : [])
    if (hits.length > 0) return
    const isShortened = keywords.some(
      ({ candidates }) => candidates.length > 0 && candidates.every(({ pattern }) => pattern?.test(text) === false),
    )
    if (isShortened && this.start.length <= MAX_SHORT_TEXT && !IN_TRACE.test(text))
      this.shortenedLines.add(parts[0].number)
    this.hasOtherLines ||= !keywords.some(({ rows }) => rows.length > 0) && !SAYS_NOTHING.test(text.slice(0, SEARCHED))
    if (this.linesRead <= this.recent.until)
      for (const tally of this.recent.tallies) readSigns(tally, text.slice(0, SEARCHED))
  }

  private readSettings(parts: readonly LinePart[]): void {
    for (const text of settingLinesOf(parts)) this.lists.read(text, parts[0].source, this.clock)
  }

  private readQuoted(): void {
    for (const line of this.quoted) {
      this.wrapped.add(line)
      this.readWrapped()
    }
  }

  /** Reads these lines of a short text, or all of them. */
  private readTolerantly(lines?: ReadonlySet<number>): void {
    const { context, chosen, unknown } = this
    for (const [n, readings] of tolerantReadingsOf(this.start).entries()) {
      if (lines && !lines.has(n + 1)) continue
      const { hits, assumesKafka = false } =
        readings
          .map((reading) => ({ ...reading, hits: hitsIn(reading.text, reading.keywords, context, chosen) }))
          .find((reading) => reading.hits.length > 0) ?? {}
      if (hits) this.mayBeOtherSoftware = assumesKafka && (this.mayBeOtherSoftware || this.found.size === 0)
      for (const hit of hits ?? []) this.readHit(hit, writersAmong(hits ?? [], hit), n + 1)
      if (hits && unknown.lines.includes(n + 1)) {
        unknown.lines = unknown.lines.filter((line) => line !== n + 1)
        unknown.count--
      }
    }
    if (this.found.size > 0 && !this.start.trim().includes('\n')) this.hasOtherLines = false
  }

  private readNames(text: string): void {
    this.writers.read(text)
    for (const phrase of wantedPhrases) if (text.includes(phrase)) this.phrases.add(phrase)
  }

  /** The kind of process whose record a line belongs to. */
  private processOf(text: string): MessageTally['role'] {
    return IN_TRACE.test(text) ? this.recordProcess : processIn(text)
  }

  /** A broker's stack frames show who has thrown an exception whose record is not in the text. */
  private readProcess(text: string): void {
    if (!IN_TRACE.test(text)) this.recordProcess = processIn(text)
    else if (!this.recordProcess && FRAME.test(text) && processIn(text) === 'server')
      for (const tally of this.recent.tallies)
        if (tally.count === 1 && tally.message.client === 'java') tally.role = 'server'
  }

  private readRetries(line: string): void {
    for (const left of Array.from(line.matchAll(RETRIES_LEFT), ([, digits]) => Number(digits))) {
      const { most = left, fewest = left } = this.retriesLeft ?? {}
      this.retriesLeft = { most: Math.max(most, left), fewest: Math.min(fewest, left) }
    }
  }

  private endEntry(): void {
    const { unknown, unknownLine } = this
    if (unknownLine !== undefined && this.inEntry.size === 0 && ++unknown.count <= MAX_UNKNOWN_LINES)
      unknown.lines.push(unknownLine)
    this.unknownLine = undefined
    if (this.inEntry.size > 0) this.inEntry.clear()
  }

  private readHit(found: Hit, writers: readonly string[], line: number, time?: string, source = ''): void {
    const stamp = time === undefined ? undefined : this.clock.now()
    const hit = this.rebalances.read(found, stamp)
    if (!hit) return
    const { message } = hit
    if (message.source === 'NetworkClient' && message.settings.length > 0 && !message.isMinor)
      this.lastTimeout = this.linesRead
    if (this.inEntry.has(message.id)) return
    this.inEntry.add(message.id)
    if (writers.length === 1) this.writers.addOnly(message)
    const tally = this.found.add(hit, writers, { source, line, time, stamp, process: this.recordProcess })
    if (tally) this.recent.tallies.push(tally)
  }
}

const matchedLength = (hits: readonly Hit[]): number =>
  hits.reduce((sum, { length, prefix }) => sum + length + Math.sign(prefix.length), 0)

/** The part that has a character of the joined text. */
function partAt(texts: readonly string[], index: number): number {
  let part = 0
  for (let end = texts[0].length; end <= index; end += texts[part].length) part++
  return part
}

/** The clients that have a message in the same words, in the order of `clients`. */
function writersAmong(hits: readonly Hit[], { index, message }: Hit): string[] {
  if (hits.length === 1) return [message.client]
  const from = countUpTo(hits, index - 100, (hit) => hit.index)
  const near = hits.slice(
    from,
    countUpTo(hits, index + message.keyword.length, (hit) => hit.index),
  )
  const same = near.filter((hit) => hit.index + hit.message.keyword.length > index)
  return clients.flatMap(({ id }) => (same.some((hit) => hit.message.client === id) ? id : []))
}

export function readLog(text: string, client?: string): Log {
  const reader = new LogReader(client)
  reader.add(text)
  return reader.end()
}
