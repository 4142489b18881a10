// Turns a log, in any form in which people have it, into plain lines. The text arrives in parts, and only its unfinished
// last line is kept, so a log can have any length.
//
// Tools add a container's name or colors to a line, and put a whole stack trace into one JSON string. For example,
//
//   orders-1  | {"message":"Send failed\nTimeoutException: Expiring 14 record(s)"}
//
// gives two lines, one on each side of the `\n`. Both have the source `orders-1  |`, and the number of that line of the input.

import { IndentedRecords } from './indentedRecords.ts'
import { LineTimes } from './lineTimes.ts'

export type Line = {
  readonly text: string
  /** The length of the line in the input, without terminal codes. */
  readonly width: number
  /** The number of the line in the input, from 1. */
  readonly number: number
  /** The timestamp, as text. */
  readonly time: string | undefined
  /** The container that wrote the line, or an empty string. */
  readonly source: string
  /** `record`: the start of a JSON or CSV record. `within`: a further line of one. Neither can be a wrapped line. */
  readonly place: 'record' | 'within' | 'plain'
}

/** A longer line is read in pieces. */
const MAX_LINE_LENGTH = 1_000_000

/** Matches the prefix of docker compose, `orders-1  | `, or of kubectl, `[pod/orders/app] `. */
const CONTAINER_PREFIX = /^(?:[a-z][\w.-]{0,80} +\||\[pod\/[^\]]{1,200}\]) ?/
/** Matches a code such as `ESC[31m`, which makes the text red. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal codes start with the escape character.
const TERMINAL_CODE = /\x1b\[[\d;]*[A-Za-z]/g
const NO_BREAK_SPACE = /[\u00a0\u2007\u202f]/g
const ANY_LINE_BREAK = /\r\n?|\n/

/** Matches `[{` and `{"events": [{`, and the `,{` with which a later piece of a very long array starts. */
const START_OF_JSON_ARRAY = /^(?:\{ ?"\w+": ?)?[[,] ?\{/
/** Matches the comma in `{"a":1},{"a":2}`. */
const BETWEEN_ELEMENTS = /(?<=\}), ?(?=\{ ?")/

/** Matches an escaped character such as `\u003d` or `\"`, and `#011`, which is a tab in syslog. It leaves out `\n`. */
const ESCAPED_CHARACTER = /\\u(00[2-7][\da-f])|\\([^n])|#011/gi
/** Matches a line break as JSON and syslog write it. */
const ESCAPED_LINE_BREAK = /\\n|#012/

export class LineSplitter {
  private unfinishedLine = ''
  private lineNumber = 1
  private endsInCarriageReturn = false
  private readonly times = new LineTimes()
  /** It joins the lines of a pretty-printed JSON object, and passes on all other lines as they are. */
  private readonly indentedRecords = new IndentedRecords((text, number) => this.readLine(text, number))

  constructor(private readonly onLine: (line: Line) => void) {}

  /** Takes the next part of the text, which can end anywhere. */
  add(part: string): void {
    if (part === '') return
    const startsWithinLineBreak = this.endsInCarriageReturn && part[0] === '\n'
    const text = startsWithinLineBreak ? part.slice(1) : part
    this.endsInCarriageReturn = part.endsWith('\r')

    const lineBreak = text.includes('\r') ? ANY_LINE_BREAK : '\n'
    const lines = text.replace(NO_BREAK_SPACE, ' ').split(lineBreak)
    lines[0] = this.unfinishedLine + lines[0]
    this.unfinishedLine = lines.pop() ?? ''
    for (const line of lines) this.indentedRecords.add(line, this.lineNumber++)
    if (this.unfinishedLine.length > MAX_LINE_LENGTH) this.readPieceOfLongLine()
  }

  end(): void {
    this.indentedRecords.flush()
  }

  /** Reads the unfinished line so far. A long JSON array is cut between two elements. */
  private readPieceOfLongLine(): void {
    const line = this.unfinishedLine
    const lastClosingBrace = line.lastIndexOf('},')
    const pieceLength = lastClosingBrace >= 0 ? lastClosingBrace + 1 : line.length
    this.indentedRecords.add(line.slice(0, pieceLength), this.lineNumber)
    this.unfinishedLine = line.slice(pieceLength)
  }

  /** Passes the plain lines within one line of the input to `onLine`. */
  private readLine(rawLine: string, number: number): void {
    const visibleLine = rawLine.includes('\x1b') ? rawLine.replace(TERMINAL_CODE, '') : rawLine
    const prefix = CONTAINER_PREFIX.exec(visibleLine)?.[0] ?? ''
    const source = prefix.trim()
    const content = visibleLine.slice(prefix.length)

    const isJson = content.includes('{"') || content.includes('{ "')
    const isCsv = content[0] === '"'
    const isJsonArray = isJson && START_OF_JSON_ARRAY.test(content)
    const records = isJsonArray ? content.split(BETWEEN_ELEMENTS) : [content]
    for (const record of records) {
      let time = this.times.read(record, isJson, source)
      let place: Line['place'] = isJson || isCsv ? 'record' : 'plain'
      for (const text of splitEscapedLines(record)) {
        this.onLine({ text, width: visibleLine.length, number, time, source, place })
        // Only the first line of a record has its time.
        time = undefined
        place = 'within'
      }
    }
  }
}

/** Returns the lines of a JSON string or of a syslog message, without their escapes. */
function splitEscapedLines(record: string): string[] {
  const hasEscapes = record.includes('\\') || record.includes('#012')
  if (!hasEscapes) return [record]
  return record.replace(ESCAPED_CHARACTER, unescapeCharacter).split(ESCAPED_LINE_BREAK)
}

/** Returns the character for a match of `ESCAPED_CHARACTER`. A tab and a carriage return become a space. */
function unescapeCharacter(_match: string, hexCode: string | undefined, afterBackslash: string | undefined): string {
  if (hexCode) return String.fromCharCode(Number.parseInt(hexCode, 16))
  const isSyslogTab = afterBackslash === undefined
  if (isSyslogTab || afterBackslash === 't' || afterBackslash === 'r') return ' '
  return afterBackslash
}
