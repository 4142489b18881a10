// The calls and the records of a client's application over time. Times are in ms.

import { arrayOf } from '../../../base/core/arrays.ts'
import {
  causeOf,
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  restFieldsOf,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import { History } from '../../../drawing/cluster/history.ts'
import type { ClientWorld } from '../../../simulation/client/input/world.ts'
import { BLOCKED, SEND, UNBLOCKED } from '../../../simulation/client/trace/events.ts'
import * as kind from '../../../simulation/client/trace/producerEvents.ts'
import * as rule from '../../../simulation/client/trace/producerRules.ts'
import { waiterOf } from '../../shared/client/results/blockedCall.ts'
import { lacksLeaderIn } from '../../shared/client/results/leaderless.ts'
import { recordIndexOf } from '../../shared/client/results/recordIndex.ts'

export type BlockedCall = { readonly name: string; readonly since: number; readonly waitsFor?: string | undefined }

export type Calls = {
  /** The oldest call that has not returned. */
  readonly blocked?: BlockedCall | undefined
  /** The latest call that has returned or thrown. A send() of a record ends with that record instead. */
  readonly ended?: { readonly name: string; readonly outcome: Word }
  /** The number of records whose send() has not returned. */
  readonly sending: number
  readonly isClosed?: true
  /** The event of the latest change, or -1. */
  readonly event: EventIndex
}

/** The records of one partition. */
export type Queue = {
  readonly partition: number
  readonly waiting: number
  readonly succeeded: number
  readonly failed: number
  /** When the oldest waiting record was sent, or Infinity. */
  readonly since: number
  /** The host that the producer takes for the leader, or -1. */
  readonly host: number
  /** What they wait for, if not for that host. */
  readonly obstacle?: string | undefined
  /** The exception of the latest record that has ended. */
  readonly exception?: Word | undefined
}

const NO_LEADER = 'a leader'
const NO_METADATA = 'metadata'

/** Returns what the batch of a HELD event waits for, unless that is its broker. */
function findObstacle(trace: Trace, event: EventIndex): string | undefined {
  if (hasRule(trace, event, rule.HELD_WITHOUT_PRODUCER_ID)) return 'a producer ID'
  if (!hasRule(trace, event, rule.HELD_WITHOUT_LEADER)) return undefined
  const heldAt = timeOf(trace, event)
  return lacksLeaderIn(trace, { from: heldAt, to: heldAt }) ? NO_LEADER : NO_METADATA
}

export function callHistory(trace: Trace): History<Calls> {
  const history = new History<Calls>({ event: -1, sending: 0 })
  // The key is the number of a record, or names the event of another call.
  const blocked = new Map<number | string, BlockedCall>()
  let sending = 0
  for (let event = 0; event < trace.eventCount; event++) readCall(event)
  return history

  function update(event: EventIndex, change?: Partial<Calls>): void {
    history.update(timeOf(trace, event), { blocked: blocked.values().next().value, sending, event, ...change })
  }
  function block(event: EventIndex, key: number | string, name: string, waitsFor?: string): void {
    if (typeof key === 'number' && !blocked.has(key)) sending++
    blocked.set(key, { name, since: blocked.get(key)?.since ?? timeOf(trace, event), waitsFor })
    update(event)
  }
  function end(event: EventIndex, key: number | string, name?: string): void {
    if (typeof key === 'number' && blocked.has(key)) sending--
    if (blocked.delete(key) || name)
      update(event, name ? { ended: { name, outcome: wordAt(trace, event, 'outcome') } } : {})
  }
  function readCall(event: EventIndex): void {
    switch (kindOf(trace, event)) {
      case BLOCKED:
        return block(
          event,
          'call',
          waiterOf(trace, event),
          wordAt(trace, event, 'what') === 'send()' ? 'metadata' : undefined,
        )
      case UNBLOCKED:
        return end(event, 'call', waiterOf(trace, event))
      case kind.AWAITS:
        return block(event, fieldOf(trace, event, 'record'), 'send()', 'metadata')
      case kind.AWAITS_MEMORY:
        return block(event, fieldOf(trace, event, 'record'), 'send()', 'buffer memory')
      case kind.APPEND:
      case kind.CALLBACK:
      case kind.THREW:
        return end(event, fieldOf(trace, event, 'record'))
      case kind.ASKED: {
        const what = wordAt(trace, event, 'what')
        if (what === 'send') return
        return block(
          event,
          what === 'close' ? what : `row ${event}`,
          `${what}()`,
          what === 'partitionsFor' ? 'metadata' : 'the records',
        )
      }
      case kind.PARTITIONS:
        return end(event, `row ${causeOf(trace, event)}`, 'partitionsFor()')
      case kind.FLUSHED:
        return end(event, `row ${causeOf(trace, event)}`)
      case kind.CLOSED:
        blocked.delete('close')
        return update(event, { isClosed: true })
    }
  }
}

/** By partition. A record waits from its send() until its callback, or until send() throws. */
export function queueHistories(trace: Trace, { producer, hosts }: ClientWorld): History<Queue>[] {
  if (!producer) return []
  const { called, ended, opened } = recordIndexOf(trace)
  const queues = arrayOf(producer.partitions, (partition) => {
    const leader = producer.topicKnown ? producer.leaders[0].leaders[partition] : undefined
    const host = leader === undefined ? -1 : hosts.findIndex(({ broker }) => broker === leader)
    const history = new History<Queue>({ partition, waiting: 0, succeeded: 0, failed: 0, since: Infinity, host })
    return { history, records: [] as number[], oldest: 0 }
  })
  const count = (event: EventIndex, outcome?: Word): void => {
    const record = fieldOf(trace, event, 'record')
    const queue = queues[fieldOf(trace, called[record], 'partition')]
    const { history, records } = queue
    const { waiting, succeeded, failed } = history.latest
    if (!outcome) records.push(record)
    while (ended[records[queue.oldest]] >= 0 && ended[records[queue.oldest]] <= event) queue.oldest++
    history.update(timeOf(trace, event), {
      waiting: waiting + (outcome ? -1 : 1),
      since: queue.oldest < records.length ? timeOf(trace, called[records[queue.oldest]]) : Infinity,
      ...(outcome &&
        (outcome === 'ok'
          ? { succeeded: succeeded + 1, exception: undefined }
          : { failed: failed + 1, exception: outcome })),
    })
  }
  const direct = (event: EventIndex, batch: number, to: number | undefined, obstacle?: string): void => {
    const { history } = queues[subjectAt(trace, opened[batch]).partition ?? 0]
    const host = obstacle === NO_LEADER || obstacle === NO_METADATA ? -1 : (to ?? history.latest.host)
    if (host !== history.latest.host || obstacle !== history.latest.obstacle)
      history.update(timeOf(trace, event), { host, obstacle })
  }
  const hold = (event: EventIndex): void => {
    const cause = causeOf(trace, event)
    const isByBroker =
      cause >= 0 && (hasRule(trace, event, rule.HELD_BY_CONNECTION) || hasRule(trace, event, rule.HELD_BY_REQUESTS))
    const obstacle = findObstacle(trace, event)
    direct(event, fieldOf(trace, event, 'batch'), isByBroker ? subjectAt(trace, cause).host : undefined, obstacle)
  }
  for (let event = 0; event < trace.eventCount; event++) {
    const what = kindOf(trace, event)
    if (what === kind.ASKED && wordAt(trace, event, 'what') === 'send') count(event)
    else if (what === kind.CALLBACK || what === kind.THREW) count(event, wordAt(trace, event, 'outcome'))
    else if (what === kind.HELD) hold(event)
    else if (what === SEND)
      for (const batch of restFieldsOf(trace, event)) direct(event, batch, subjectAt(trace, event).host)
  }
  return queues.map(({ history }) => history)
}
