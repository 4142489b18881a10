// Follows the stack traces in a log, line by line. It finds the lines that only quote source code, and the inner exception,
// which is the one that caused the others. Java prints the inner exception last, and Python prints it first:
//
//   KafkaException: Send failed               Traceback (most recent call last):
//       at Orders.send(Orders.java:12)          File "orders.py", line 12, in send      <- a frame
//   Caused by: TimeoutException  <- inner         raise KafkaTimeoutError()             <- quoted source code
//                                             KafkaTimeoutError                         <- inner
//                                             During handling of the above exception, another exception occurred:
//                                             Traceback (most recent call last):

/** Matches `  File "orders.py", line 12, in send`, and captures its indentation. */
const PYTHON_FRAME = /^(\s*)File "[^"]*", line \d+(?:, in \S+)?\s*$/
/** Matches a name that stands alone or before a colon, such as `kafka.errors.KafkaTimeoutError:`. */
const PYTHON_EXCEPTION = /^\s*[\w.]+(?::|\s*$)/
const PYTHON_TRACEBACK = 'Traceback (most recent call last)'
/** Matches the sentences that Python prints between the traceback of an inner exception and that of the outer one. */
export const HANDLED = /During handling of the above exception|The above exception was the direct cause/

const JAVA_CAUSED_BY = /^\s*Caused by: /
/** Matches `at Orders.send(…)`, `... 12 more` or an empty line. */
const JAVA_FRAME = /^\s*(?:at |\.\.\. \d|$)/

/** `hasSource` is true once a line of source code has followed the frame. */
type PythonFrame = { readonly indent: number; hasSource: boolean }

/** Recognizes the source code that a Python traceback has below each frame. */
export class QuotedSource {
  /** The frame above, while its source code can still follow. */
  private frame: PythonFrame | undefined

  /** Takes each line in turn, and returns whether it is such code. */
  has(text: string, hasTime: boolean): boolean {
    const frameMatch = PYTHON_FRAME.exec(text)
    if (frameMatch) {
      this.frame = { indent: frameMatch[1].length, hasSource: false }
      return false
    }
    if (this.frame && !hasTime && isSourceOfFrame(text, this.frame)) {
      this.frame.hasSource = true
      return true
    }
    this.frame = undefined
    return false
  }
}

function isSourceOfFrame(text: string, frame: PythonFrame): boolean {
  const indent = text.search(/\S/)
  if (indent > frame.indent) return true
  // A paste can lose the indentation. Then only the first line can be told from the exception.
  return !frame.hasSource && !PYTHON_EXCEPTION.test(text)
}

type PythonChain<Message> = {
  /** The messages of the inner exception, once they are known. */
  readonly inner: readonly Message[] | undefined
  /** True after "During handling of…", so that the next traceback belongs to this chain. */
  readonly expectsTraceback: boolean
}

/** Sets `inner` of each known message in a stack trace to the known messages of the inner exception. */
export class ExceptionChain<Message extends { inner?: readonly Message[] }> {
  /** The messages of the current stack trace. */
  private members: Message[] = []
  /** The messages of the last line, not counting empty lines and "During handling of…". */
  private lastMessages: readonly Message[] = []
  /** Undefined outside of a Python traceback. */
  private python: PythonChain<Message> | undefined

  /** Takes each line in turn, with the known messages in it. */
  read(text: string, hasTime: boolean, messages: readonly Message[]): void {
    const isJavaCause = JAVA_CAUSED_BY.test(text)
    const linksTracebacks = HANDLED.test(text)
    const startsTraceback = text.includes(PYTHON_TRACEBACK)

    // A line with a time starts a new record of the logger, and so ends any stack trace.
    const startsUnrelatedTraceback = startsTraceback && !linksTracebacks && !this.python?.expectsTraceback
    if (hasTime || startsUnrelatedTraceback) this.python = undefined
    const continuesTrace = !hasTime && (this.python !== undefined || isJavaCause || JAVA_FRAME.test(text))
    if (!continuesTrace) this.members = []

    // In Java, each "Caused by" with a known message becomes the inner exception of all messages above it, so the last
    // one wins.
    if (isJavaCause && messages.length > 0) {
      for (const outer of this.members) outer.inner = messages
    }
    for (const message of messages) {
      if (!this.members.includes(message)) this.members.push(message)
    }

    const isSeparator = messages.length === 0 && (linksTracebacks || text.trim() === '')
    if (!isSeparator) this.lastMessages = messages
    this.followPythonChain(linksTracebacks, startsTraceback)
  }

  /** Remembers the exception above "During handling of…", and makes it the inner one of the messages that follow. */
  private followPythonChain(linksTracebacks: boolean, startsTraceback: boolean): void {
    if (linksTracebacks) {
      // The first known exception of a chain stays the inner one.
      const exceptionAbove = this.lastMessages.length > 0 ? this.lastMessages : undefined
      this.python = { inner: this.python?.inner ?? exceptionAbove, expectsTraceback: true }
    }
    if (startsTraceback) this.python = { inner: this.python?.inner, expectsTraceback: false }

    const inner = this.python?.inner
    if (!inner) return
    for (const member of this.members) {
      if (!inner.includes(member)) member.inner = inner
    }
  }
}
