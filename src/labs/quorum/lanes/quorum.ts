// Builds the leader lane and one lane per node, in a single chunked pass over the trace.

import { groupBy } from '../../../base/core/groupBy.ts'
import { countLane } from '../../../base/core/lanes/countLane.ts'
import { detailed, type Label } from '../../../base/core/lanes/label.ts'
import { withLabelRow } from '../../../base/core/lanes/labelRow.ts'
import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { createLaneBuilder, type LaneBuilder, type RowPass } from '../../../base/core/lanes/laneBuilder.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import * as kind from '../../../base/core/trace/eventKinds.ts'
import { FAULT, NONE } from '../../../base/core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  restFieldsOf,
  rowsOfKind,
  type Trace,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import { messageLabel } from '../../../base/scenario/faults.ts'
import type { Latency, QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as quorumKind from '../../../simulation/quorum/trace/events.ts'
import { faultTargetOf } from '../../../simulation/quorum/trace/faultTarget.ts'
import * as rule from '../../../simulation/quorum/trace/rules.ts'
import type { QuorumAnalysis } from '../results/analysis.ts'
import { findLimitEvent, raftNodeName } from '../trace/rows.ts'
import { type Arrow, hasResultField, markIgnored, markNoEffect, markUndelivered } from './arrows.ts'
import { foldPeriods } from './foldPeriods.ts'
import { LeaderLane, type LimitStop } from './leader.ts'
import { type FetchCompletion, NodeLane } from './node.ts'
import { PeriodPass } from './periods.ts'
import { repeatLanesOf } from './repeats.ts'
import { stateLaneOf } from './state.ts'

/** The lanes of one run, top to bottom. */
export const quorumLanes = (trace: Trace, world: QuorumWorld, analysis: QuorumAnalysis): LaneBuilder =>
  createLaneBuilder(new QuorumLanePass(trace, world, analysis), trace)

/** A group without the lanes by node. */
export function partialQuorumLanes(trace: Trace, world: QuorumWorld): LaneBuilder {
  const periods = new PeriodPass(trace, world)
  const isNode = trace.subjects.map(({ node, host }) => node !== undefined && host !== undefined)
  const pass: RowPass = {
    row(row, at, subject, what, why) {
      if (isNode[subject]) periods.row(row, at, subject, what, why)
    },
    finish: () => ({ ...periodsAndStateOf(trace, world, periods.finish()), lanes: [], isPartial: true }),
  }
  return createLaneBuilder(pass, trace)
}

const periodsAndStateOf = (
  trace: Trace,
  world: QuorumWorld,
  periods: readonly TimerPeriod[],
): Pick<LaneGroup, 'periods' | 'state'> => ({
  periods: foldPeriods(periods, trace, world),
  state: stateLaneOf(trace, world),
})

/** The reason why a Fetch completed early, by rule. */
const completionByRule = new Map<number, FetchCompletion>([
  [rule.FETCH_WAIT_LOG_GREW, 'append'],
  [rule.FETCH_WAIT_HIGH_WATERMARK_MOVED, 'mark'],
  [rule.FETCH_WAIT_FAILED, 'failed'],
])

/** Packs a sender, a receiver and a message kind (0 for any) into one key. */
const messageKey = (from: number, to: number, message: number): number => (from * 0x10000 + to) * 0x100 + message

class QuorumLanePass implements RowPass {
  private readonly leader = new LeaderLane()
  private readonly periods: PeriodPass
  private readonly nodes: NodeLane[] = []
  /** The node lanes by subject and by node id. */
  private readonly bySubject: (NodeLane | undefined)[] = []
  private readonly byNumber = new Map<number, NodeLane>()
  private readonly numbers: number[] = []
  /** Arrow numbers by `messageKey`, then by sequence number. */
  private readonly arrows = new Map<number, number[]>()
  /** The latency overrides of each directed link, in time order. */
  private readonly latencies: ReadonlyMap<number, readonly Latency[]>
  /** The lane of each fault's peer, by fault index. */
  private readonly peers: ReadonlyMap<number, NodeLane>

  constructor(
    private readonly trace: Trace,
    private readonly world: QuorumWorld,
    private readonly analysis: QuorumAnalysis,
  ) {
    for (const [subject, { name, node, host }] of trace.subjects.entries()) {
      if (node === undefined || host === undefined) continue
      const isObserver = world.observers.includes(node)
      // Lane 0 is the leader lane.
      const lane = new NodeLane(this.nodes.length + 1, host, name, isObserver)
      this.nodes.push(lane)
      this.bySubject[subject] = lane
      this.numbers[subject] = node
      this.byNumber.set(node, lane)
    }
    this.periods = new PeriodPass(trace, world)
    this.peers = peersOf(world, this.byNumber)
    this.latencies = groupBy(world.latencies, ({ from, to }) => messageKey(from, to, 0))
  }

  row(row: number, at: number, subject: number, what: number, why: number): void {
    const lane = this.bySubject[subject]
    if (!lane) return
    this.periods.row(row, at, subject, what, why)
    const number = this.numbers[subject]
    switch (what) {
      case quorumKind.SENT:
        this.sent(lane, number, row, at)
        break
      case quorumKind.ARRIVED:
        this.linkArrival(this.field(row, 'from'), number, row)
        this.arrived(lane, number, row)
        break
      case quorumKind.HANDLED:
        this.arrived(lane, number, row)
        break
      case quorumKind.MISSED:
        this.missed(number, row, at)
        break
      case quorumKind.IGNORED:
        this.ignored(number, row)
        break
      case quorumKind.ROLE:
        this.role(lane, number, row, at)
        break
      case quorumKind.PARKED:
        lane.startFetchWait(
          at,
          row,
          this.field(row, 'from'),
          this.nameOf(this.field(row, 'from')),
          this.field(row, 'nth'),
          this.field(row, 'until'),
        )
        break
      case quorumKind.UNPARKED:
        lane.endFetchWait(at, row, this.field(row, 'from'), this.field(row, 'nth'), completionByRule.get(why) ?? 'time')
        break
      default:
        this.otherEvent(lane, number, row, at, what)
    }
  }

  finish(): LaneGroup {
    const { until } = this.trace
    const periods = this.periods.finish()
    const byName = new Map(this.nodes.map((lane) => [lane.name, lane]))
    for (const period of periods) byName.get(period.node)?.timers.add(period)
    // The fetch timers that matter are those that expired, or else the one that came closest to it.
    const expired = this.nodes.filter((lane) => lane.timers.hasFetchTimerExpired)
    const timed =
      expired.length > 0
        ? expired
        : [...this.nodes].sort((a, b) => a.timers.smallestMargin - b.timers.smallestMargin).slice(0, 1)
    return {
      lanes: [
        withLabelRow(this.leader.finish(until, this.analysis, this.stop()), until),
        ...this.nodes.map((lane) =>
          lane.finish(until, timed.includes(lane), expired.length === 0 && rowsOfKind(this.trace, FAULT).length === 0),
        ),
        countLane(this.trace, 'election', this.analysis.elections),
        ...repeatLanesOf(this.trace),
      ],
      ...periodsAndStateOf(this.trace, this.world, periods),
    }
  }

  private stop(): LimitStop | undefined {
    const row = findLimitEvent(this.trace)
    if (row < 0) return undefined
    return {
      to: this.world.until,
      limit: `${formatNumber(this.field(row, 'limit'))} ${this.word(row, 'what').replace('rows', 'events')}`,
      row,
    }
  }

  private otherEvent(lane: NodeLane, number: number, row: number, at: number, what: number): void {
    switch (what) {
      case quorumKind.TICK:
        lane.ticks.push(at, at, 'plain', this.tickLabel(row), row)
        break
      case quorumKind.REQUEST_TIMEOUT:
        lane.dots.push(
          at,
          at,
          'failed',
          detailed('request timeout', `${this.word(row, 'message')} to ${this.nameOf(this.field(row, 'to'))}`),
          row,
        )
        break
      case quorumKind.DISCONNECTED:
        lane.dots.push(
          at,
          at,
          'failed',
          detailed('BROKER_NOT_AVAILABLE', `${this.word(row, 'message')} to ${this.nameOf(this.field(row, 'to'))}`),
          row,
        )
        break
      case quorumKind.SPIN:
        lane.startBusyLoop(at, row)
        break
      case quorumKind.WAIT:
        lane.endBusyLoop(at)
        break
      case quorumKind.HAPPENED:
        this.happened(lane, number, row, at)
        break
      case kind.FAULT:
        this.fault(lane, row, at)
        break
    }
  }

  private sent(lane: NodeLane, from: number, row: number, at: number): void {
    const message = this.word(row, 'message')
    const to = this.field(row, 'to')
    const receiver = this.byNumber.get(to)
    if (!receiver) return
    const arrivesAt = this.field(row, 'arrivesAt')
    const isLost = !Number.isFinite(arrivesAt)
    const number = lane.arrows.add(
      at,
      row,
      receiver.index,
      {
        message,
        epoch: this.field(row, 'epoch'),
        error: this.word(row, 'error'),
        result: hasResultField(message) ? restFieldsOf(this.trace, row)[1] : NONE,
      },
      isLost ? at + this.latency(from, to, at) : arrivesAt,
      // The cross of an upward arrow is in the lane above its sender.
      isLost
        ? `${receiver.index < lane.index ? `${raftNodeName(this.trace, from)}’s ` : ''}${messageLabel(message)} lost`
        : undefined,
    )
    const way = messageKey(from, to, this.field(row, 'message'))
    const known = this.arrows.get(way) ?? []
    this.arrows.set(way, known)
    known[this.field(row, 'nth')] = number
  }

  /** Links the head of an arrow to its ARRIVED row. */
  private linkArrival(from: number, to: number, row: number): void {
    const arrow = this.arrowOf(from, to, row)
    arrow?.track.setArrivalRow(arrow.mark, row)
  }

  private arrived(lane: NodeLane, to: number, row: number): void {
    if (this.word(row, 'message') !== 'BeginQuorumEpoch') return
    const arrow = this.arrowOf(this.field(row, 'from'), to, row)
    if (!arrow) return
    const epoch = this.field(arrow.track.rowOf(arrow.mark), 'epoch')
    markNoEffect(arrow)
    lane.begun = { row, arrow, epoch, sender: this.byNumber.get(this.field(row, 'from')) }
  }

  /** The subject is the sender. A message lost in transit was already drawn as lost. */
  private missed(from: number, row: number, at: number): void {
    const fault = armedByOf(this.trace, row)
    if (fault >= 0) for (const lane of this.nodes) lane.endLossFault(fault, at)
    const message = this.word(row, 'message')
    const arrow = this.arrowOf(from, this.field(row, 'to'), row)
    if (!arrow) return
    if (!arrow.track.isLost(arrow.mark)) markUndelivered(arrow, message)
    arrow.track.setArrivalRow(arrow.mark, row)
  }

  private ignored(to: number, row: number): void {
    const message = this.word(row, 'message')
    const arrow = this.arrowOf(this.field(row, 'from'), to, row)
    if (arrow) markIgnored(arrow, message)
  }

  private role(lane: NodeLane, number: number, row: number, at: number): void {
    const [role, epoch, leader] = [this.word(row, 'to'), this.field(row, 'epoch'), this.field(row, 'leader')]
    lane.changeRole(at, row, role, epoch, this.nameOf(leader))
    if (role === 'Leader') this.leader.startLeadership(at, row, number, lane.name, epoch)
    else this.leader.endLeadership(at, row, number)
    const { begun } = lane
    if (begun?.row === causeOf(this.trace, row)) begun.sender?.arrows.markEpochAccepted(begun.arrow, begun.epoch)
  }

  private happened(lane: NodeLane, number: number, row: number, at: number): void {
    const what = this.word(row, 'what')
    lane.addNodeEvent(at, row, what)
    if (what === 'stop' || what === 'left') this.leader.endLeadership(at, row, number)
  }

  private fault(lane: NodeLane, row: number, at: number): void {
    const [index, what, until] = [this.field(row, 'fault'), this.word(row, 'what'), this.field(row, 'until')]
    const hits = this.describeFaultTarget(lane, row)
    lane.fault(at, row, what, hits, until)
    this.peers.get(index)?.fault(at, row, what, hits, until, true)
  }

  /** Examples: `n1 → n2`, `n1 ⇄ all`, `Fetch response 2, n1 → n3`. Empty if the fault affects only the node. */
  private describeFaultTarget({ name }: NodeLane, row: number): string {
    const hit = faultTargetOf(this.trace, row)
    if (!hit) return ''
    const other = hit.peer === NONE ? 'all' : this.nameOf(hit.peer)
    const link = hit.way === 'in' ? `${other} → ${name}` : `${name} ${hit.way === 'out' ? '→' : '⇄'} ${other}`
    return hit.message ? `${messageLabel(hit.message)}${hit.nth > 1 ? ` ${hit.nth}` : ''}, ${link}` : link
  }

  private tickLabel(row: number): Label {
    const targets = restFieldsOf(this.trace, row)
    if (targets.length === 0) return detailed('no BeginQuorumEpoch due', 'all voters fetched recently')
    return detailed('BeginQuorumEpoch due', `to ${targets.map((node) => this.nameOf(node)).join(', ')}`)
  }

  /** The arrow of an event's message. */
  private arrowOf(from: number, to: number, row: number): Arrow | undefined {
    const number = this.arrows.get(messageKey(from, to, this.field(row, 'message')))?.[this.field(row, 'nth')]
    const receiver = this.byNumber.get(to)
    return number === undefined || !receiver ? undefined : this.byNumber.get(from)?.arrows.arrow(receiver.index, number)
  }

  /** The one-way latency of a link at an instant, in ms. */
  private latency(from: number, to: number, at: number): number {
    const own = this.latencies.get(messageKey(from, to, 0))?.findLast((link) => link.at <= at)
    return (own ?? this.world).latency
  }

  private nameOf(node: number): string {
    return this.byNumber.get(node)?.name ?? ''
  }

  private field(row: number, name: string): number {
    return fieldOf(this.trace, row, name)
  }

  private word(row: number, name: string): Word {
    return wordAt(this.trace, row, name)
  }
}

/** The peer of each fault that involves exactly one other node. */
function peersOf(world: QuorumWorld, lanes: ReadonlyMap<number, NodeLane>): Map<number, NodeLane> {
  const peers = new Map<number, NodeLane>()
  for (const { index, node } of world.faults) {
    const links = [...world.cuts, ...world.losses].filter(({ fault }) => fault === index)
    const others = new Set(links.flatMap(({ from, to }) => [from, to]).filter((each) => each !== node))
    const lane = others.size === 1 ? lanes.get([...others][0]) : undefined
    if (lane) peers.set(index, lane)
  }
  return peers
}
