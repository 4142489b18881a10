// Prints a client's run line by line. Repeated polls are collapsed and random draws are omitted.

import type { LabEvents } from '../../../../analysis/results/labModel.ts'
import { formatSecondsOrMillis } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import {
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOf,
} from '../../../../base/core/trace/trace.ts'
import * as callKind from '../../../../simulation/client/trace/callEvents.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'
import { WAIT_NOTHING } from '../../../../simulation/client/trace/rules.ts'

type LineWriter = (at: number, who: string, text: string) => void

export function transcript(sentence: LabEvents['sentence'], trace: Trace, line: LineWriter): void {
  const polls = new PollSeries(sentence, (at, text) => line(at, 'client', text))
  for (let event = 0; event < trace.eventCount; event++) {
    const what = kindOf(trace, event)
    if (what === kind.DRAW || isImmediatePoll(trace, event)) continue
    if (what === kind.POLL) polls.add(trace, event)
    else {
      if (!externalKinds.has(what)) polls.end(timeOf(trace, event))
      line(timeOf(trace, event), subjectAt(trace, event).name, sentence(trace, event))
    }
  }
  polls.end(trace.until)
}

const isImmediatePoll = (trace: Trace, event: EventIndex): boolean =>
  kindOf(trace, event) === kind.POLL && hasRule(trace, event, WAIT_NOTHING)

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

  add(trace: Trace, event: EventIndex): void {
    const term = ruleOf(trace, event)
    const length = fieldOf(trace, event, 'timeout')
    if (this.times > 0 && term === this.term && length === this.length) {
      this.times++
      return
    }
    this.end(timeOf(trace, event))
    this.times = 1
    this.from = timeOf(trace, event)
    this.term = term
    this.length = length
    this.line(this.from, this.sentence(trace, event))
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
