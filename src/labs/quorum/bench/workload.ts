// Converts a stable-quorum workload to a QuorumWorld. The workload draws one random number per message in send order,
// and breaks ties in scheduling order. The quorum simulation uses a different order. So all draws are made here in
// advance, and the world lists the lost messages by kind and direction.

import { EventQueue } from '../../../base/core/engine/eventQueue.ts'
import type { RandomSource } from '../../../base/core/engine/randomSource.ts'
import { instant, ms, NEVER } from '../../../base/core/time.ts'
import { type EventIndex, fieldOf, kindOf, type Trace } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { quorumBehaviors } from '../../../simulation/quorum/input/behavior.ts'
import type { MessageKind, QuorumWorld, RaftMessageLoss } from '../../../simulation/quorum/input/world.ts'
import { ARRIVED, REQUEST_TIMEOUT, TICK, UNPARKED } from '../../../simulation/quorum/trace/events.ts'

/**
 * Times are in ms. `up` and `down` are each follower's one-way latencies to and from the leader. `loss` is the
 * probability that a message is lost.
 */
export type BenchWorkload = {
  readonly nodes: number
  /** F is the fetch timeout, W the maximum Fetch wait, and Q the request timeout. */
  readonly F: number
  readonly W: number
  readonly Q: number
  readonly until: number
  readonly loss: number
  readonly seed: number
  readonly up: readonly number[]
  readonly down: readonly number[]
}

const LEADER = 1
const idOf = (follower: number): number => follower + 2

export function worldOf(workload: BenchWorkload): QuorumWorld {
  const { nodes, F, W, Q, until, up, down } = workload
  const at = instant(0)
  return {
    lab: 'quorum',
    until: instant(until),
    behavior: quorumBehaviors['kraft-3.9'],
    config: {
      fetchTimeout: ms(F),
      electionTimeout: ms(1000),
      electionBackoffMax: ms(1000),
      requestTimeout: ms(Q),
      retryBackoff: ms(20),
      appendLinger: ms(25),
      idleInterval: ms(0),
      maxFetchWait: ms(W),
    },
    hasNetworkClients: false,
    voters: Array.from({ length: nodes }, (_, n) => n + 1),
    observers: [],
    latency: ms(0),
    latencies: [
      ...up.map((latency, n) => ({ from: idOf(n), to: LEADER, at, latency: ms(latency) })),
      ...down.map((latency, n) => ({ from: LEADER, to: idOf(n), at, latency: ms(latency) })),
    ],
    cuts: [],
    losses: lossesOf(workload),
    events: [],
    faults: [],
    start: 'steady',
    eventLimit: NEVER,
  }
}

/**
 * In 3.9.1, a follower whose Fetch gets no response picks a random voter. In the workload it retries the leader, which
 * is the first voter.
 */
export const firstVoter: RandomSource = { draw: () => 0, order: (_at, _name, keys) => [...keys] }

// The kinds of events in the workload's queue, as far as they affect which messages are sent.
const [FETCH, PARK, ANSWER, TICKS, BEGIN, ACK, TIMER] = [0, 1, 2, 3, 4, 5, 6] as const
const sentAs: { readonly [kind: number]: MessageKind } = {
  [FETCH]: 'Fetch',
  [ANSWER]: 'Fetch answer',
  [BEGIN]: 'BeginQuorumEpoch',
  [ACK]: 'BeginQuorumEpoch answer',
}

/** Determines the lost messages, drawing random numbers in the workload's order. */
function lossesOf({ F, W, Q, until, loss, seed, up, down }: BenchWorkload): RaftMessageLoss[] {
  const lost: RaftMessageLoss[] = []
  const limit = Math.floor(loss * 0x1_0000_0000)
  if (limit === 0) return lost
  const queue = new EventQueue()
  const push = (at: number, kind: number, who: number, id: number): void => queue.push(at, 0, 0, kind, who, id, -1)
  const followers = up.map(() => ({ fetch: 0, begin: 0, isBeginning: false, begunAt: 0, sent: [0, 0, 0, 0, 0, 0] }))
  const follower = (who: number) => followers[who] as (typeof followers)[number]
  let dice = seed
  const send = (now: number, kind: number, who: number, id: number): void => {
    const { sent } = follower(who)
    const nth = (sent[kind] ?? 0) + 1
    sent[kind] = nth
    dice ^= dice << 13
    dice ^= dice >>> 17
    dice ^= dice << 5
    const isUp = kind === FETCH || kind === ACK
    if (dice >>> 0 >= limit) return push(now + ((isUp ? up : down)[who] ?? 0), kind, who, id)
    lost.push({
      from: isUp ? idOf(who) : LEADER,
      to: isUp ? LEADER : idOf(who),
      message: sentAs[kind],
      nth,
      since: instant(0),
      until: NEVER,
      toldAfter: undefined,
      fault: -1,
    })
  }
  const fetch = (now: number, who: number): void => {
    const id = ++follower(who).fetch
    send(now, FETCH, who, id)
    push(now + Q, TIMER, who, id)
  }
  const begin = (now: number, who: number): void => {
    const to = follower(who)
    if (to.isBeginning && now < to.begunAt + Q) return
    to.isBeginning = true
    to.begunAt = now
    send(now, BEGIN, who, ++to.begin)
  }
  push(F >> 1, TICKS, 0, 0)
  followers.forEach((_, who) => fetch(0, who))
  while (queue.next() <= until) {
    queue.take()
    const { at, kind, a: who, b: id } = queue
    if (kind === FETCH) push(at + W, PARK, who, id)
    else if (kind === PARK) send(at, ANSWER, who, id)
    else if (kind === BEGIN) send(at, ACK, who, id)
    else if (kind === ACK) follower(who).isBeginning &&= follower(who).begin !== id
    else if (kind === TICKS) {
      followers.forEach((_, to) => begin(at, to))
      push(at + (F >> 1), TICKS, 0, 0)
    } else if (follower(who).fetch === id) fetch(at, who)
  }
  return lost
}

const FETCH_WORD = word('Fetch')
const arrivals = new Set(Object.values(sentAs).map(word))

/** Counts only those events of the trace that the workload defines. */
export function countWorkloadEvents(trace: Trace): number {
  let real = 0
  for (let event = 0; event < trace.eventCount; event++) if (isWorkloadEvent(trace, event)) real++
  return real
}

function isWorkloadEvent(trace: Trace, event: EventIndex): boolean {
  const kind = kindOf(trace, event)
  if (kind === ARRIVED) return arrivals.has(fieldOf(trace, event, 'message'))
  // The workload has no timeout event for a request of the leader. The next tick detects that it has expired.
  if (kind === REQUEST_TIMEOUT) return fieldOf(trace, event, 'message') === FETCH_WORD
  return kind === UNPARKED || kind === TICK
}
