// The periods of the kernel's timers for one connection. Data has a period only if a packet is lost. The trace has
// each retransmission, but not when the kernel would give up, so that deadline is computed from the kernel's schedule.

import { lowerBound } from '../../../../base/core/binarySearch.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { dataSchedule } from '../../../../base/kafka/kernel/dataSchedule.ts'
import { timersOf } from '../../../../base/kafka/kernel/timerWheel.ts'
import type { KernelTimers } from '../../../../base/kafka/kernel/types.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { IN_HINDSIGHT, type OpenPeriod, type PeriodList, revise } from './periodList.ts'

/** Data that waits for its ACK. `correlation` is that of its first message. */
type Unacknowledged = {
  readonly period: OpenPeriod
  readonly losses: number[]
  readonly correlation: number
  /** The wait for the next retransmission. */
  next: OpenPeriod | undefined
}

export class KernelPeriods {
  private attempt: OpenPeriod | undefined
  private nextSyn: OpenPeriod | undefined
  private arp: OpenPeriod | undefined
  /** When each SYN of the latest attempt was lost, in ms. */
  lostSyns: number[] = []
  private connectEvent = -1
  private heardEvent = -1
  /** The client's kernel retransmits a `request`, and the broker's an `answer`. */
  private readonly data = new Map<string, Unacknowledged>()

  constructor(
    private readonly list: PeriodList,
    private readonly kernel: KernelTimers,
    private readonly broker: string,
  ) {}

  readEvent(event: EventIndex, at: number, what: number, why: number): void {
    const { list } = this
    const { trace } = list
    switch (what) {
      case kind.CONNECT:
        this.connectEvent = event
        this.lostSyns = []
        this.attempt = list.arm('syn-retries', event, fieldOf(trace, event, 'kernelGivesUpAt'), 'a connection', {
          losses: this.lostSyns,
        })
        break
      case kind.SYN:
        if (why === rule.SYN_LOST || why === rule.SYN_IGNORED) this.lostSyns.push(at)
        list.end(this.nextSyn, event)
        this.nextSyn = list.arm('retransmission', event, fieldOf(trace, event, 'nextAt'), 'a SYN-ACK')
        this.armArp(event, at)
        break
      case kind.CONNECTED:
        list.end(this.nextSyn, event)
        list.end(this.attempt, event)
        list.end(this.arp, event)
        this.heardEvent = event
        break
      case kind.LOST: {
        const [half, sentAt] = [wordAt(trace, event, 'what'), fieldOf(trace, event, 'sentAt')]
        if (!this.data.has(half)) this.armData(event, half, sentAt)?.losses.push(sentAt)
        break
      }
      case kind.RETRANSMIT:
        this.onRetransmit(event, at)
        break
      case kind.RECEIVE:
        this.heardEvent = event
        for (const [half, { correlation }] of this.data)
          if (correlation <= fieldOf(trace, event, 'correlation')) this.endData(event, half)
    }
  }

  onClose(event: EventIndex, why: number): void {
    const { list } = this
    const at = timeOf(list.trace, event)
    list.end(this.nextSyn, event)
    list.end(this.attempt, event, why === rule.KERNEL_GAVE_UP ? 'expired' : 'stopped')
    list.end(this.arp, event, why === rule.ARP_FAILED ? 'expired' : 'stopped')
    if (why === rule.KEEPALIVE_GAVE_UP)
      list.end(list.arm('keepalive', this.heardEvent, at, 'an ACK', IN_HINDSIGHT), event, 'expired')
    if (why === rule.DATA_GAVE_UP) {
      const period =
        this.data.get('request')?.period ??
        list.arm('tcp-retries', armedByOf(list.trace, event), at, 'an ACK', IN_HINDSIGHT)
      list.end(period, event, 'expired')
    }
    for (const half of this.data.keys()) this.endData(event, half)
  }

  /** A SYN waits for ARP only once the kernel no longer uses the old entry for the address. */
  private armArp(event: EventIndex, at: number): void {
    const { list, arp } = this
    const { arpEvents = [], arpDeadlines = [] } = list.trace.series ?? {}
    const n = lowerBound(arpEvents, event)
    if (arpEvents[n] !== event) return
    const deadline = arpDeadlines[n]
    if (arp?.end !== 'running')
      this.arp = list.arm('arp', this.connectEvent, deadline, 'an ARP reply', { knownDeadlines: [{ at, deadline }] })
    else if (arp.deadline < at) revise(arp, at, deadline)
  }

  private onRetransmit(event: EventIndex, at: number): void {
    const { list } = this
    const { trace } = list
    const half = wordAt(trace, event, 'half')
    const ends = this.endsOf(half)
    const due = this.data.get(half)?.next
    list.end(
      due
        ? revise(due, at, at)
        : list.arm('retransmission', armedByOf(trace, event), at, 'an ACK', { ...ends, ...IN_HINDSIGHT }),
      event,
    )
    // A retransmission that arrives has a fault as its cause if that fault drops the ACK.
    const isLost = wordAt(trace, event, 'fate') === 'lost' || hasKind(trace, causeOf(trace, event), kind.FAULT)
    if (!isLost) return this.endData(event, half)
    const data = this.data.get(half) ?? this.armData(event, half)
    if (!data) return
    data.losses.push(at)
    const nextAt = fieldOf(trace, event, 'nextAt')
    // ICMP errors change the schedule.
    revise(data.period, at, Math.max(data.period.deadline, nextAt))
    data.next = nextAt < data.period.deadline ? list.arm('retransmission', event, nextAt, 'an ACK', ends) : undefined
  }

  /** `event` is the first one that shows a loss. Without `sentAt`, it is the first retransmission. */
  private armData(event: EventIndex, half: string, sentAt?: number): Unacknowledged | undefined {
    const { list, kernel } = this
    const { trace } = list
    const { dataEvents = [], dataTimeouts = [] } = trace.series ?? {}
    const timeout = dataTimeouts[lowerBound(dataEvents, event)]
    let sent = event
    while (sent >= 0 && !hasKind(trace, sent, kind.SEND)) sent = armedByOf(trace, sent)
    const armedAt = sentAt ?? Math.max(Math.round(timeOf(trace, event) - timeout), 0)
    const timers = timersOf(kernel.wheel)
    const { sends, givesUpAfter } = dataSchedule(
      kernel.data,
      timeout,
      (at, wait) => timers(armedAt + at, wait) - armedAt,
    )
    const losses: number[] = []
    const period = list.arm('tcp-retries', event, armedAt + givesUpAfter, 'an ACK', {
      armedAt,
      armedEvent: [sent, event].find((each) => each >= 0 && timeOf(trace, each) === armedAt) ?? -1,
      losses,
      knownDeadlines: [{ at: timeOf(trace, event), deadline: armedAt + givesUpAfter }],
      ...this.endsOf(half),
    })
    const next =
      sentAt === undefined
        ? undefined
        : list.arm('retransmission', event, sentAt + sends[0], 'an ACK', this.endsOf(half))
    if (period) this.data.set(half, { period, losses, next, correlation: fieldOf(trace, event, 'correlation') })
    return this.data.get(half)
  }

  private endsOf(half: string): Pick<OpenPeriod, 'node' | 'peer'> {
    const { broker, list } = this
    return half === 'answer' ? { node: broker, peer: list.client } : { node: list.client, peer: broker }
  }

  private endData(event: EventIndex, half: string): void {
    this.list.end(this.data.get(half)?.period, event)
    this.list.end(this.data.get(half)?.next, event)
    this.data.delete(half)
  }
}
