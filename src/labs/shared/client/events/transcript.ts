// Prints a client's run line by line. Repeated polls are collapsed and random draws are omitted.

import type { LabEvents } from '../../../../analysis/results/labModel.ts'
import { formatSecondsOrMillis } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import {
  fieldOf,
  hasRule,
  kindOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOfRow,
} from '../../../../base/core/trace/trace.ts'
import * as callKind from '../../../../simulation/client/trace/callEvents.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'
import { WAIT_NOTHING } from '../../../../simulation/client/trace/rules.ts'

type LineWriter = (at: number, who: string, text: string) => void

export function transcript(sentence: LabEvents['sentence'], trace: Trace, line: LineWriter): void {
  const polls = new PollSeries(sentence, (at, text) => line(at, 'client', text))
  for (let row = 0; row < trace.rows; row++) {
    const what = kindOf(trace, row)
    if (what === kind.DRAW || isImmediatePoll(trace, row)) continue
    if (what === kind.POLL) polls.add(trace, row)
    else {
      if (!externalKinds.has(what)) polls.end(timeOfRow(trace, row))
      line(timeOfRow(trace, row), subjectAt(trace, row).name, sentence(trace, row))
    }
  }
  polls.end(trace.until)
}

const isImmediatePoll = (trace: Trace, row: number): boolean =>
  kindOf(trace, row) === kind.POLL && hasRule(trace, row, WAIT_NOTHING)

/**
 * Consecutive polls with the same rule and timeout. Prints the first poll when it starts and the count when the series
 * ends.
 */
class PollSeries {
  private times = 0
  private from = 0
  private term: unknown
  private length = 0

  constructor(
    private readonly sentence: LabEvents['sentence'],
    private readonly line: (at: number, text: string) => void,
  ) {}

  add(trace: Trace, row: number): void {
    const term = ruleOf(trace, row)
    const length = fieldOf(trace, row, 'timeout')
    if (this.times > 0 && term === this.term && length === this.length) {
      this.times++
      return
    }
    this.end(timeOfRow(trace, row))
    this.times = 1
    this.from = timeOfRow(trace, row)
    this.term = term
    this.length = length
    this.line(this.from, this.sentence(trace, row))
  }

  /** Ends the series, and prints its count if it had more than one poll. */
  end(at: number): void {
    const each = this.length > 0 ? `for up to ${formatSecondsOrMillis(this.length)} each` : 'without waiting'
    if (this.times > 1) this.line(at, `The client polled ${formatCount(this.times, 'time')} ${each}.`)
    this.times = 0
  }
}

/** These events happen outside the poll loop and do not wake it, so they do not end a series of polls. */
const externalKinds = new Set([
  kind.SYN,
  kind.FAULT,
  kind.HEALED,
  kind.QUEUED,
  kind.REACHED,
  kind.LOST,
  kind.UNBLOCKED,
  callKind.ATTEMPT,
  callKind.ATTEMPTED,
  producerKind.ASKED,
  producerKind.APPEND,
  producerKind.APPENDED,
  producerKind.KNOWN_AGAIN,
  producerKind.PARTITIONS,
])
