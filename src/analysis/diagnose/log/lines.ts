// Turns a log, in any form in which people have it, into plain lines. It keeps only the end of the text.

import { IndentedRecords } from './indentedRecords.ts'
import { LineTimes } from './lineTimes.ts'

export type Line = {
  readonly text: string
  /** The length in the input. */
  readonly width: number
  /** In the input, from 1. */
  readonly number: number
  /** As the log has it. */
  readonly time: string | undefined
  /** The container that wrote it, or an empty string. */
  readonly source: string
  /** `record`: the start of a JSON or CSV record. `within`: a further line of one. Neither can be a wrapped line. */
  readonly place: 'record' | 'within' | 'plain'
}

/** A longer line is read in pieces. */
const MAX_LINE = 1_000_000

/** Of docker compose and of kubectl. */
const CONTAINER = /^(?:[a-z][\w.-]{0,80} +\||\[pod\/[^\]]{1,200}\]) ?/
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal codes start with the escape character.
const TERMINAL_CODE = /\x1b\[[\d;]*[A-Za-z]/g
const OTHER_SPACE = /[\u00a0\u2007\u202f]/g
const BETWEEN_ELEMENTS = /(?<=\}), ?(?=\{ ?")/

/** The lines of a JSON string, or of a syslog message. */
const unescaped = (line: string): string[] =>
  line
    .replace(/\\u(00[2-7][\da-f])|\\([^n])|#011/gi, (_, hex, other = 't') =>
      hex ? String.fromCharCode(Number.parseInt(hex, 16)) : 'tr'.includes(other) ? ' ' : other,
    )
    .split(/\\n|#012/)

export class LineSplitter {
  private rest = ''
  private number = 1
  private endsInReturn = false
  private readonly times = new LineTimes()
  private readonly records = new IndentedRecords((text, number) => this.read(text, number))

  constructor(private readonly onLine: (line: Line) => void) {}

  /** Takes the next part of the text, which can end anywhere. */
  add(part: string): void {
    if (part === '') return
    const text = this.endsInReturn && part[0] === '\n' ? part.slice(1) : part
    this.endsInReturn = part.endsWith('\r')
    const lines = text.replace(OTHER_SPACE, ' ').split(text.includes('\r') ? /\r\n?|\n/ : '\n')
    lines[0] = this.rest + lines[0]
    this.rest = lines.pop() ?? ''
    for (const line of lines) this.records.add(line, this.number++)
    if (this.rest.length <= MAX_LINE) return
    // A long JSON array is cut between 2 elements.
    const cut = this.rest.lastIndexOf('},') + 1 || this.rest.length
    this.records.add(this.rest.slice(0, cut), this.number)
    this.rest = this.rest.slice(cut)
  }

  end(): void {
    this.records.flush()
  }

  private read(raw: string, number: number): void {
    const plain = raw.includes('\x1b') ? raw.replace(TERMINAL_CODE, '') : raw
    const prefix = CONTAINER.exec(plain)?.[0] ?? ''
    const [line, source] = [plain.slice(prefix.length), prefix.trim()]
    const isJson = line.includes('{"') || line.includes('{ "')
    for (const record of isJson && /^(?:\{ ?"\w+": ?)?[[,] ?\{/.test(line) ? line.split(BETWEEN_ELEMENTS) : [line]) {
      let time = this.times.read(record, isJson, source)
      let place: Line['place'] = isJson || line[0] === '"' ? 'record' : 'plain'
      for (const text of record.includes('\\') || record.includes('#012') ? unescaped(record) : [record]) {
        this.onLine({ text, width: plain.length, number, time, source, place })
        time = undefined
        place = 'within'
      }
    }
  }
}
