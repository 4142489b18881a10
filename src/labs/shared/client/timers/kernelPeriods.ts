// The periods of the kernel's timers for one connection. Data has a period only if a packet is lost. The trace has
// each retransmission, but not when the kernel would give up, so that deadline is computed from the kernel's schedule.

import { lowerBound } from '../../../../base/core/binarySearch.ts'
import { armedByOf, causeOf, fieldOf, hasKind, timeOfRow, wordAt } from '../../../../base/core/trace/trace.ts'
import { dataSchedule, retransmissionTimeout } from '../../../../base/kafka/kernel/dataSchedule.ts'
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
  private connectRow = -1
  private heardRow = -1
  /** The round trip of the handshake in ms. */
  private roundTrip = 0
  /** The client's kernel retransmits a `request`, and the broker's an `answer`. */
  private readonly data = new Map<string, Unacknowledged>()

  constructor(
    private readonly list: PeriodList,
    private readonly kernel: KernelTimers,
    private readonly broker: string,
  ) {}

  row(row: number, at: number, what: number, why: number): void {
    const { list } = this
    const { trace } = list
    switch (what) {
      case kind.CONNECT:
        this.connectRow = row
        this.lostSyns = []
        this.attempt = list.arm('syn-retries', row, fieldOf(trace, row, 'kernelGivesUpAt'), 'a connection', {
          losses: this.lostSyns,
        })
        break
      case kind.SYN:
        if (why === rule.SYN_LOST || why === rule.SYN_IGNORED) this.lostSyns.push(at)
        list.end(this.nextSyn, row)
        this.nextSyn = list.arm('retransmission', row, fieldOf(trace, row, 'nextAt'), 'a SYN-ACK')
        this.armArp(row, at)
        break
      case kind.CONNECTED:
        list.end(this.nextSyn, row)
        list.end(this.attempt, row)
        list.end(this.arp, row)
        this.roundTrip = at - timeOfRow(trace, causeOf(trace, row))
        this.heardRow = row
        break
      case kind.LOST: {
        const [half, sentAt] = [wordAt(trace, row, 'what'), fieldOf(trace, row, 'sentAt')]
        if (!this.data.has(half)) this.armData(row, half, sentAt)?.losses.push(sentAt)
        break
      }
      case kind.RETRANSMIT:
        this.onRetransmit(row, at)
        break
      case kind.RECEIVE:
        this.heardRow = row
        for (const [half, { correlation }] of this.data)
          if (correlation <= fieldOf(trace, row, 'correlation')) this.endData(row, half)
    }
  }

  onClose(row: number, why: number): void {
    const { list } = this
    const at = timeOfRow(list.trace, row)
    list.end(this.nextSyn, row)
    list.end(this.attempt, row, why === rule.KERNEL_GAVE_UP ? 'expired' : 'stopped')
    list.end(this.arp, row, why === rule.ARP_FAILED ? 'expired' : 'stopped')
    if (why === rule.KEEPALIVE_GAVE_UP)
      list.end(list.arm('keepalive', this.heardRow, at, 'an ACK', IN_HINDSIGHT), row, 'expired')
    if (why === rule.DATA_GAVE_UP) {
      const period =
        this.data.get('request')?.period ??
        list.arm('tcp-retries', armedByOf(list.trace, row), at, 'an ACK', IN_HINDSIGHT)
      list.end(period, row, 'expired')
    }
    for (const half of this.data.keys()) this.endData(row, half)
  }

  /** A SYN waits for ARP only once the kernel no longer uses the old entry for the address. */
  private armArp(row: number, at: number): void {
    const { list, arp } = this
    const { arpRows = [], arpDeadlines = [] } = list.trace.series ?? {}
    const n = lowerBound(arpRows, row)
    if (arpRows[n] !== row) return
    const deadline = arpDeadlines[n]
    if (arp?.end !== 'running')
      this.arp = list.arm('arp', this.connectRow, deadline, 'an ARP reply', { knownDeadlines: [{ at, deadline }] })
    else if (arp.deadline < at) revise(arp, at, deadline)
  }

  private onRetransmit(row: number, at: number): void {
    const { list } = this
    const { trace } = list
    const half = wordAt(trace, row, 'half')
    const ends = this.endsOf(half)
    const due = this.data.get(half)?.next
    list.end(
      due
        ? revise(due, at, at)
        : list.arm('retransmission', armedByOf(trace, row), at, 'an ACK', { ...ends, ...IN_HINDSIGHT }),
      row,
    )
    // A retransmission that arrives has a fault as its cause if that fault drops the ACK.
    const isLost = wordAt(trace, row, 'fate') === 'lost' || hasKind(trace, causeOf(trace, row), kind.FAULT)
    if (!isLost) return this.endData(row, half)
    const data = this.data.get(half) ?? this.armData(row, half)
    if (!data) return
    data.losses.push(at)
    const nextAt = fieldOf(trace, row, 'nextAt')
    // ICMP errors change the schedule.
    revise(data.period, at, Math.max(data.period.deadline, nextAt))
    data.next = nextAt < data.period.deadline ? list.arm('retransmission', row, nextAt, 'an ACK', ends) : undefined
  }

  /** `row` is the first one that shows a loss. Without `sentAt`, it is the first retransmission. */
  private armData(row: number, half: string, sentAt?: number): Unacknowledged | undefined {
    const { list, kernel } = this
    const { trace } = list
    const timeout = retransmissionTimeout(this.roundTrip, kernel.wheel)
    let sent = row
    while (sent >= 0 && !hasKind(trace, sent, kind.SEND)) sent = armedByOf(trace, sent)
    const armedAt = sentAt ?? Math.max(Math.round(timeOfRow(trace, row) - timeout), 0)
    const timers = timersOf(kernel.wheel)
    const { sends, givesUpAfter } = dataSchedule(
      kernel.data,
      timeout,
      (at, wait) => timers(armedAt + at, wait) - armedAt,
    )
    const losses: number[] = []
    const period = list.arm('tcp-retries', row, armedAt + givesUpAfter, 'an ACK', {
      armedAt,
      armedRow: [sent, row].find((each) => each >= 0 && timeOfRow(trace, each) === armedAt) ?? -1,
      losses,
      knownDeadlines: [{ at: timeOfRow(trace, row), deadline: armedAt + givesUpAfter }],
      ...this.endsOf(half),
    })
    const next =
      sentAt === undefined ? undefined : list.arm('retransmission', row, sentAt + sends[0], 'an ACK', this.endsOf(half))
    if (period) this.data.set(half, { period, losses, next, correlation: fieldOf(trace, row, 'correlation') })
    return this.data.get(half)
  }

  private endsOf(half: string): Pick<OpenPeriod, 'node' | 'peer'> {
    const { broker, list } = this
    return half === 'answer' ? { node: broker, peer: list.client } : { node: list.client, peer: broker }
  }

  private endData(row: number, half: string): void {
    this.list.end(this.data.get(half)?.period, row)
    this.list.end(this.data.get(half)?.next, row)
    this.data.delete(half)
  }
}
