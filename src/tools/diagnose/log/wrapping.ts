// Puts together the parts of a line that a terminal, a mail or a tool has wrapped.
//
// The text does not say where it is wrapped. A line without a time continues the one before it, unless it starts as
// the entries of a log and stack frames do.
//
// A wrap can be within a word or in place of a space, so the parts have two readings: "time" and "out" can be "timeout"
// or "time out". A text is wrapped in one way, so after a few wraps the reading is known.
//
// The right margin is taken to be the width of the widest line so far, and a part that reaches it is called full. A
// full part was most likely cut wherever the margin fell, so the next part continues it. A shorter one has ended by
// itself, or at a space. At 28 columns, "\trequest.timeout.ms =" and " 3000" are one setting, but a short "acks = 1"
// and "retries = 0" are two.

import type { Line } from './lines.ts'

/** The ways in which a line of its own starts, if it has no time. */
const LINE_STARTS = [
  // A line of a stack trace, or an empty line.
  /\s*(?:at [\w.$/]+ ?[(<]|Caused by: |File "|$)/,
  // `[main] WARN`
  /(?:\[[^\]]{1,120}\] )?\[?(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)/,
  // librdkafka's `%3|` and `% Delivery failed`.
  /%\d\||(?:% )?(?:Message d|D)elivery failed/,
  /\[[Ss]arama/,
  // `java.net.ConnectException: `
  /[\w.$]+(?:Exception|Error|Exceeded): /,
]
const LINE_START = new RegExp(`^(?:${LINE_STARTS.map(({ source }) => source).join('|')})`)
/** Matches an end such as "due to". An exception can follow it within the same line. */
const OPEN_SENTENCE = /(?:^| )(?:to|is|with) ?$/
/** Matches `…ms in state UP)`, with which librdkafka ends a line about a connection. */
const LIBRDKAFKA_LINE_END = /ms in state [A-Z_]+(?:, \d+ identical error\(s\) suppressed)?\)$/
/** kafka-python ends the line of a new connection with these words. */
const PYTHON_LINE_END = '>: Connection complete.'
/** Matches `\tat Orders.send(…)` or `\tacks = 1`. */
const INDENTED_FRAME_OR_SETTING = /^(?:\t| {2,})(?:at |[a-z][\w.]* ?(?:=|$))/
const STARTS_WITH_ONE_SPACE = /^ \S/
/** Matches indentation, and the `>` of a quotation in a mail. */
const LEADING_MARGIN = /^[\s>]+/

/** A line has at most 16 parts. Narrow parts can be more: up to 80, as long as they stay within 1200 characters. */
const MAX_PARTS = 16
const MAX_NARROW_PARTS = 80
const MAX_CHARACTERS = 1200
/** Two lines that start with this many equal characters are both lines of their own. */
const SAME_START_LENGTH = 12
/** After this many wraps of one kind, the text has shown how it is wrapped. */
const SURE_WRAPS = 2
/** A tab at the start of a line takes this many more columns than characters. */
const EXTRA_COLUMNS_OF_TAB = 7

/** `isFull` is true if the part reaches the right margin. */
export type LinePart = Line & { readonly isFull: boolean }

/** Collects the parts of one line at a time, and learns from them how the text is wrapped. */
export class WrappedLine {
  private parts: Line[] = []
  /** The widest line so far, in both units, because some tools count characters, and others columns. */
  private widestCharacters = 0
  private widestColumns = 0
  /** The wraps so far at that width. */
  private wrapsAtMargin = 0
  /** The wraps so far that have kept a space. */
  private keptSpaces = 0
  /** The wraps before the margin that have no space, and so have replaced it. */
  private replacedSpaces = 0

  /** Returns whether a line is the next part. If it is not, `take` must come before `add`. */
  isContinuedBy(line: Line): boolean {
    this.widenMargin(line)
    if (!this.canTakePart(line)) return false

    const firstPart = this.parts[0]
    const lastPart = this.parts[this.parts.length - 1]
    const followsFullPart = this.isFull(lastPart)
    // Once the margin is known, each line that reaches it is taken to be wrapped, however the next one starts.
    if (followsFullPart && this.wrapsAtMargin >= SURE_WRAPS) return true
    if (looksLikeNewLine(line, firstPart, lastPart)) return false
    if (followsFullPart) this.wrapsAtMargin++
    return true
  }

  add(line: Line): void {
    const lastPart = this.parts.at(-1)
    if (!lastPart) {
      this.parts.push(line)
      return
    }
    this.countWrap(lastPart, line)
    // The middle of a line can look like the name of a container. It was taken off as the source, so it is put back.
    const hasFalseSource = this.parts[0].source === '' && line.source !== ''
    this.parts.push(hasFalseSource ? { ...line, text: `${line.source} ${line.text}` } : line)
  }

  /** Returns the parts so far. The next line starts anew. */
  take(): LinePart[] {
    const { parts } = this
    this.parts = []
    // A key after the spread makes V8 much slower here.
    return parts.map((line) => ({ isFull: this.isFull(line), ...line }))
  }

  /** Returns the texts of the parts in each reading, the more likely one first, and whether that order is sure. */
  readingsOf(parts: readonly LinePart[]): { readonly readings: string[][]; readonly isSure: boolean } {
    const asWritten = parts.map(({ text }) => text)
    if (parts.length === 1) return { readings: [asWritten], isSure: true }
    const withSpaces = asWritten.map((text) => `${text.replace(LEADING_MARGIN, '').trimEnd()} `)
    const { keptSpaces, replacedSpaces } = this
    const wrapsReplaceSpaces = replacedSpaces > 0 && replacedSpaces >= keptSpaces
    return {
      readings: wrapsReplaceSpaces ? [withSpaces, asWritten] : [asWritten, withSpaces],
      isSure: Math.abs(keptSpaces - replacedSpaces) >= SURE_WRAPS,
    }
  }

  /**
   * Moves the margin if a line is the widest so far. The earlier wraps were then not at the margin, so their count
   * starts anew.
   */
  private widenMargin(line: Line): void {
    if (line.width > this.widestCharacters) {
      this.widestCharacters = line.width
      this.wrapsAtMargin = 0
    }
    this.widestColumns = Math.max(this.widestColumns, countColumns(line))
  }

  /** Returns false if a line is certainly not the next part, wherever the margin is. */
  private canTakePart({ text, time, source, place }: Line): boolean {
    const { parts } = this
    if (parts.length === 0 || time !== undefined || place === 'within') return false
    const firstPart = parts[0]
    const narrowPartsThatFit = Math.min(MAX_NARROW_PARTS, MAX_CHARACTERS / firstPart.width)
    if (parts.length >= Math.max(MAX_PARTS, narrowPartsThatFit)) return false
    if (INDENTED_FRAME_OR_SETTING.test(text)) return false
    if (text.startsWith(firstPart.text.slice(0, SAME_START_LENGTH))) return false
    const isOfOtherContainer = source !== '' && firstPart.source !== '' && source !== firstPart.source
    return !isOfOtherContainer && !hasKnownEnd(firstPart, parts[parts.length - 1])
  }

  /** Counts whether the wrap between two parts has kept a space or replaced one, if it shows that. */
  private countWrap(lastPart: Line, nextPart: Line): void {
    const isAtMargin = this.isFull(lastPart)
    const keepsSpace = lastPart.text.endsWith(' ') || (isAtMargin && STARTS_WITH_ONE_SPACE.test(nextPart.text))
    if (keepsSpace) {
      this.keptSpaces++
      return
    }
    const replacesSpace = lastPart.text !== '' && !isAtMargin && !INDENTED_FRAME_OR_SETTING.test(this.parts[0].text)
    if (replacesSpace) this.replacedSpaces++
  }

  private isFull(line: Line): boolean {
    return line.width === this.widestCharacters || countColumns(line) === this.widestColumns
  }
}

const countColumns = ({ text, width }: Line): number => (text[0] === '\t' ? width + EXTRA_COLUMNS_OF_TAB : width)

/** Returns whether the parts so far end as a whole line of librdkafka or kafka-python does. */
function hasKnownEnd(firstPart: Line, lastPart: Line): boolean {
  const isOfLibrdkafka = firstPart.text[0] === '%'
  if (isOfLibrdkafka && LIBRDKAFKA_LINE_END.test(lastPart.text.slice(-80))) return true
  return lastPart.text.endsWith(PYTHON_LINE_END)
}

function looksLikeNewLine({ text, source, place }: Line, firstPart: Line, lastPart: Line): boolean {
  const startsRecord = place !== 'plain'
  const startsWithContainer = source !== '' && firstPart.source === ''
  if (startsRecord || startsWithContainer) return true
  return LINE_START.test(text) && !OPEN_SENTENCE.test(lastPart.text.slice(-8))
}

/** Matches the end of `acks = 1` or of `bootstrap.servers = [a:9092, b:9092]`. */
const ENDS_IN_VALUE = / = (?:[^\s[]+|\[.*\])$/
/** Matches the end of `client.id = ` or of `ProducerConfig values:`. */
const ENDS_WITHOUT_VALUE = /[=:] ?$/
/** Matches `retries =`. */
const STARTS_SETTING = /^[a-z][\w.]* =/

/** Joins the parts into the lines of a list of settings. Such a list has no known message that could show the right reading. */
export function settingLinesOf(parts: readonly LinePart[]): string[] {
  const lines = [parts[0].text]
  for (let index = 1; index < parts.length; index++) {
    const lineSoFar = lines[lines.length - 1]
    const { text } = parts[index]
    const followsFullPart = parts[index - 1].isFull
    if (startsNextSetting(lineSoFar, text, followsFullPart)) {
      lines.push(text)
      continue
    }
    const separator = hasLostSpace(lineSoFar, text, followsFullPart) ? ' ' : ''
    lines[lines.length - 1] = lineSoFar + separator + text
  }
  return lines
}

/**
 * Returns whether `text` starts a new line of the list. After a whole `key = value` it does, unless it is the rest of a
 * cut value.
 */
function startsNextSetting(lineSoFar: string, text: string, followsFullPart: boolean): boolean {
  if (ENDS_IN_VALUE.test(lineSoFar.slice(-MAX_CHARACTERS))) {
    const isRestOfValue = followsFullPart && !text.includes(' ')
    return !isRestOfValue
  }
  return STARTS_SETTING.test(text) && ENDS_WITHOUT_VALUE.test(lineSoFar.slice(-2))
}

/** Returns whether the wrap before `text` has replaced a space. */
function hasLostSpace(lineSoFar: string, text: string, followsFullPart: boolean): boolean {
  if (lineSoFar.endsWith(' ') || text[0] === ' ') return false
  const isNextToEqualsSign = lineSoFar.endsWith('=') || text[0] === '='
  return !followsFullPart || isNextToEqualsSign
}
