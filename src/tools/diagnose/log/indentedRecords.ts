// Joins the lines of an indented JSON record, so that its message and its timestamp are read together.

/** A longer object is no record of a log. */
const MAX_LINES = 200
const OPENING = /^\s*(?:\[ ?|\}, ?)?\{\s*$/
const MEMBER = /^\s*["}\]]/

export class IndentedRecords {
  private lines: string[] = []
  private firstNumber = 0

  /** `onLine` gets each record as one line, and any other line as it is. */
  constructor(private readonly onLine: (text: string, number: number) => void) {}

  add(text: string, number: number): void {
    const isOpening = OPENING.test(text)
    if (this.lines.length > 0 && (isOpening || !MEMBER.test(text) || this.lines.length >= MAX_LINES)) this.flush()
    if (isOpening) this.firstNumber = number
    if (isOpening || this.lines.length > 0) this.lines.push(text.trim())
    else this.onLine(text, number)
  }

  /** A record has the number of its longest line, which is usually that of its message. */
  flush(): void {
    const { lines } = this
    if (lines.length === 0) return
    this.lines = []
    const lengths = lines.map(({ length }) => length)
    this.onLine(lines.join('').replaceAll('" : ', '": '), this.firstNumber + lengths.indexOf(Math.max(...lengths)))
  }
}
