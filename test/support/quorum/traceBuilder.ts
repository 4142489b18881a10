// Builds a quorum event by event, to test results without the simulation.

import { NEVER } from '../../../src/base/core/time.ts'
import { FAULT, HEALED, NONE, RUN } from '../../../src/base/core/trace/eventKinds.ts'
import { NO_RULE } from '../../../src/base/core/trace/rules.ts'
import type { EventIndex, Subject, Trace } from '../../../src/base/core/trace/trace.ts'
import { type Word, word } from '../../../src/base/core/trace/words.ts'
import { TraceWriter } from '../../../src/base/core/trace/writer.ts'
import * as kind from '../../../src/simulation/quorum/trace/events.ts'

/** The origin of an event: its cause, the event that started the expired timer, and its rule. */
type Because = { readonly cause?: number; readonly armedBy?: number; readonly rule?: number }

/** Builds a trace event by event. Nodes are numbered from 1. `at` is the time of the events that follow. */
export class QuorumTraceBuilder {
  at = 0
  private readonly writer: TraceWriter

  constructor(nodes: number) {
    const subjects: Subject[] = Array.from({ length: nodes }, (_, i) => ({
      kind: 'node',
      name: `controller ${i + 1}`,
      storedName: `n${i + 1}`,
      node: i + 1,
      host: i,
    }))
    this.writer = new TraceWriter('quorum', [{ kind: 'run', name: 'run' }, ...subjects])
    this.writeEvent(0, RUN, [])
  }

  writeEvent(node: number, what: number, fields: readonly number[], because: Because = {}): EventIndex {
    const { cause = -1, armedBy = -1, rule = NO_RULE } = because
    const event = this.writer.startEvent(this.at, node, what, rule, cause, armedBy)
    for (const field of fields) this.writer.field(field)
    return event
  }

  role(node: number, from: Word, to: Word, epoch: number, leader = NONE, because: Because = {}): number {
    return this.writeEvent(node, kind.ROLE, [word(from), word(to), epoch, leader], because)
  }

  sent(
    node: number,
    message: Word,
    to: number,
    rest: readonly number[] = [],
    latency = 10,
    because: Because = {},
  ): number {
    const arrives = Number.isFinite(latency) ? this.at + latency : NEVER
    return this.writeEvent(node, kind.SENT, [word(message), to, 1, 1, NONE, arrives, ...rest], because)
  }

  arrived(node: number, message: Word, from: number, cause = -1): number {
    return this.writeEvent(node, kind.ARRIVED, [word(message), from, 1], { cause })
  }

  missed(node: number, message: Word, to: number, cause: number, armedBy = -1): number {
    return this.writeEvent(node, kind.MISSED, [word(message), to, 1], { cause, armedBy })
  }

  fetchTimer(node: number, length: number, left = NONE, cause = -1, rule = NO_RULE): number {
    return this.writeEvent(node, kind.FETCH_TIMER, [this.at + length, left], { cause, rule })
  }

  happened(node: number, what: Word, fault = NONE): number {
    return this.writeEvent(node, kind.HAPPENED, [word(what), fault])
  }

  /** `hits` holds the peer, the direction, the lost message type and its number. */
  fault(node: number, what: Word, until: number = NEVER, ...hits: readonly (number | Word)[]): number {
    const numbers = hits.map((value) => (typeof value === 'number' ? value : word(value)))
    return this.writeEvent(node, FAULT, [0, word(what), until, ...numbers])
  }

  healed(node: number, what: Word, fault: number): number {
    return this.writeEvent(node, HEALED, [0, word(what)], { cause: fault, armedBy: fault })
  }

  finish(until = 5000): Trace {
    return this.writer.finish(until, 'until')
  }
}

/**
 * Makes n1 the leader of epoch 1 and the other voters followers with new fetch timers. Returns the event that started
 * each timer.
 */
export function addStableLeader(story: QuorumTraceBuilder, voters: number, length = 2000): number[] {
  story.role(1, 'ABSENT', 'Leader', 1, 1)
  const timers: number[] = [-1, -1]
  for (let node = 2; node <= voters; node++) {
    story.role(node, 'ABSENT', 'Follower', 1, 1)
    timers[node] = story.fetchTimer(node, length)
  }
  return timers
}
