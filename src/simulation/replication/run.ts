// Plays a schedule to the end and writes the trace: one event per step and one per effect.
//
// Kafka       see partition.ts. An impossible step is reported and skipped.
// Leaves out  time. Step n is placed at n * STEP_MS.

import type { Simulation } from '../../base/core/engine/simulation.ts'
import { instant, START } from '../../base/core/time.ts'
import { LIMIT, NONE, RUN } from '../../base/core/trace/eventKinds.ts'
import * as rule from '../../base/core/trace/rules.ts'
import { type EventIndex, RUN_SUBJECT, type Subject, type Trace } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import { TraceWriter } from '../../base/core/trace/writer.ts'
import { BROKERS } from './brokerSet.ts'
import { CauseTracker } from './causes.ts'
import * as step from './input/schedule.ts'
import { type PartitionWorld, STEP_MS } from './input/world.ts'
import { recordIdSet } from './log.ts'
import { Partition } from './partition.ts'
import { isRejectedWrite, stepRefusal } from './possibleSteps.ts'
import { rejectedWriteEvent } from './producerResponses.ts'
import { BlockedWritesCheck } from './properties.ts'
import { isLeaderUp, State } from './state.ts'
import { idsIn } from './stateText.ts'
import { lossRule, stepEvents } from './stepEvents.ts'
import * as kind from './trace/events.ts'
import { refusals } from './trace/refusals.ts'
import { type PartitionRuleId, partitionRuleNumber } from './trace/rules.ts'
import type { PartitionEvent } from './trace/sentences.ts'

const PRODUCER = 1
const CONTROLLER = 2
const FIRST_BROKER = 3

const subjects: readonly Subject[] = [
  { kind: 'run', name: 'run' },
  { kind: 'producer', name: 'producer' },
  { kind: 'controller', name: 'controller' },
  ...['A', 'B', 'C'].map((name, host) => ({ kind: 'broker' as const, name, host })),
]

const producerKinds = new Set([
  kind.SENT_TO_NOBODY,
  kind.ACKNOWLEDGED,
  kind.FAILED_AFTER_APPEND,
  kind.UNANSWERED,
  kind.ACKED_LOST,
  kind.VISIBLE_LOST,
  kind.LOST_NO_MORE,
  kind.WRITES_BLOCKED,
  kind.WRITES_GO_ON,
  kind.WRITE_REFUSED,
])
const controllerKinds = new Set([kind.DETECTED, kind.OFFLINE, kind.ELIGIBLE])

/** The trace subject of an event. */
function subjectOf({ kind: what, broker }: PartitionEvent): number {
  if (producerKinds.has(what)) return PRODUCER
  if (controllerKinds.has(what) || broker === undefined) return CONTROLLER
  return FIRST_BROKER + step.brokerNamed(broker)
}

/** The trace subject that performs a step. */
function actorOf(taken: step.Step): number {
  const what = step.kindOf(taken)
  if (what === step.PRODUCE) return PRODUCER
  if (what === step.DETECT || what === step.PREFER) return CONTROLLER
  return FIRST_BROKER + step.brokerOf(taken)
}

class PartitionSimulation implements Simulation {
  private readonly partition: Partition
  private readonly blockedWrites: BlockedWritesCheck
  private readonly writer: TraceWriter
  private readonly causes = new CauseTracker()
  private readonly s: State
  private readonly before = new State()
  /** Bit sets of the records that the last leader lacked: acknowledged ones, and ones that were only visible. */
  private lostAcked = 0
  private lostVisible = 0
  /** By the id of a record: the broker that last had to remove it from its log. */
  private readonly lastRemovers = new Map<number, number>()
  private isBlocked = false
  private isFull = false
  private stepsTaken = 0

  constructor(private readonly world: PartitionWorld) {
    this.partition = new Partition(world.question, true)
    this.blockedWrites = new BlockedWritesCheck(this.partition)
    this.s = this.partition.initialState()
    this.writer = new TraceWriter('replication', subjects, world.eventLimit, () => {
      this.isFull = true
    })
    this.causes.begin(this.writer.startEvent(START, RUN_SUBJECT, RUN, rule.NO_RULE, -1, -1))
    this.emitBlockedChange()
  }

  now(): number {
    return this.stepsTaken * STEP_MS
  }

  advance(entries: number): boolean {
    for (let i = 0; i < entries && !this.isOver; i++) {
      this.takeStep(this.world.steps[this.stepsTaken] as step.Step)
      if (this.stepsTaken === this.world.steps.length) this.emitFinalLosses()
    }
    return this.isOver
  }

  finish(): { readonly trace: Trace } {
    if (!this.isFull) return { trace: this.writer.finish(this.world.until, 'until') }
    this.writer.startEvent(this.now(), RUN_SUBJECT, LIMIT, rule.LIMIT_REACHED, -1, -1)
    this.writer.twoFields(word('rows'), this.world.eventLimit)
    return { trace: this.writer.finish(this.now(), 'rows') }
  }

  private get isOver(): boolean {
    return this.isFull || this.stepsTaken === this.world.steps.length
  }

  private takeStep(taken: step.Step): void {
    const { partition, s, before } = this
    const nth = ++this.stepsTaken
    const refusal = stepRefusal(partition, s, taken)
    if (refusal && isRejectedWrite(refusal.why)) {
      this.causes.begin(this.writeStepEvent(nth, taken, kind.STEP, 'step', []))
      this.emit(rejectedWriteEvent(refusal.facts))
      return
    }
    if (refusal) {
      this.skip(nth, taken, refusal)
      return
    }
    const stepEvent = this.writeStepEvent(nth, taken, kind.STEP, 'step', crashFields(taken))
    this.causes.begin(stepEvent)
    before.copy(s)
    partition.apply(s, taken)
    this.noteRemovals()
    for (const happened of stepEvents(partition, before, taken, s))
      if (happened.kind !== kind.ACKED_LOST && happened.kind !== kind.VISIBLE_LOST) this.emit(happened)
    this.emitLosses()
    this.emitBlockedChange()
  }

  private skip(nth: number, taken: step.Step, { why, facts }: { why: number; facts: readonly number[] }): void {
    const isSend = step.kindOf(taken) === step.PRODUCE && refusals[why] === 'no leader'
    this.writeStepEvent(nth, taken, kind.SKIPPED, isSend ? 'no-leader-found' : 'impossible', [why, ...facts])
  }

  private writeStepEvent(
    nth: number,
    taken: step.Step,
    what: number,
    id: 'step' | 'impossible' | 'no-leader-found',
    rest: readonly number[],
  ): EventIndex {
    const event = this.writer.startEvent(instant(nth * STEP_MS), actorOf(taken), what, partitionRuleNumber(id), -1, -1)
    const stepEvent = step.kindOf(taken)
    const broker = stepEvent === step.PRODUCE ? NONE : step.brokerOf(taken)
    for (const value of [nth, stepEvent, broker, ...rest]) this.writer.field(value)
    return event
  }

  private emit(happened: PartitionEvent): void {
    const { cause, armedBy } = this.causes.of(happened)
    const event = this.writer.startEvent(
      instant(this.now()),
      subjectOf(happened),
      happened.kind,
      partitionRuleNumber(happened.rule),
      cause,
      armedBy,
    )
    for (const value of happened.facts) this.writer.field(value)
    this.causes.record(happened, event)
  }

  private noteRemovals(): void {
    for (const broker of BROKERS) {
      const removed = recordIdSet(this.before.log[broker]) & ~recordIdSet(this.s.log[broker])
      for (const id of idsIn(removed)) this.lastRemovers.set(id, broker)
    }
  }

  /**
   * A loss usually shows when a leader lacks a record. If the steps end without a running leader, a record that no log has is
   * lost all the same, because whichever replica leads next will lack it.
   */
  private emitFinalLosses(): void {
    const { s } = this
    const kept = BROKERS.reduce((ids, broker) => ids | recordIdSet(s.log[broker]), 0)
    const goneIds = idsIn(s.acked & ~kept & ~this.lostAcked)
    for (const broker of BROKERS) {
      const ids = goneIds.filter((id) => this.lastRemovers.get(id) === broker)
      if (ids.length > 0) this.emit({ kind: kind.ACKED_LOST, rule: 'last-copy-lost', facts: [broker, ...ids] })
    }
  }

  /** Emits events for newly lost records, and for lost records that the current leader has again. */
  private emitLosses(): void {
    const { s } = this
    if (!isLeaderUp(s)) return
    const held = recordIdSet(s.log[s.leader])
    const [acked, visible] = [s.acked & ~held, s.seen & ~s.acked & ~held]
    const lost = (what: number, id: PartitionRuleId, ids: number) => {
      if (ids !== 0) this.emit({ kind: what, rule: id, facts: [s.leader, ...idsIn(ids)] })
    }
    lost(kind.ACKED_LOST, lossRule(this.partition), acked & ~this.lostAcked)
    lost(kind.VISIBLE_LOST, 'visible-lost', visible & ~this.lostVisible)
    lost(kind.LOST_NO_MORE, 'lost-no-more', (this.lostAcked | this.lostVisible) & held)
    this.lostAcked = acked
    this.lostVisible = visible
  }

  /** Emits an event when writes become blocked or unblocked (see BlockedWritesCheck). */
  private emitBlockedChange(): void {
    const blocked = this.blockedWrites.eventFields(this.s)
    const was = this.isBlocked
    this.isBlocked = blocked !== undefined
    if (blocked && !was) this.emit({ kind: kind.WRITES_BLOCKED, rule: blockedRule(blocked), facts: blocked })
    if (!blocked && was) this.emit({ kind: kind.WRITES_GO_ON, rule: 'writes-blocked', facts: [] })
  }
}

/** The rule for a WRITES_BLOCKED event with the given fields. */
function blockedRule([led, acks = 0]: readonly number[]): PartitionRuleId {
  if (led === 0) return 'writes-blocked'
  return acks < 0 ? 'blocked-by-min-isr' : 'blocked-by-acks'
}

/**
 * The high watermark and log end offset that a crash step specifies, with NONE for an unspecified one. Empty if it
 * specifies neither.
 */
function crashFields(taken: step.Step): number[] {
  const kept = [step.specifiedWatermark(taken), step.specifiedLogEnd(taken)]
  if (step.kindOf(taken) !== step.CRASH || kept.every((said) => said === step.KEEP_ALL)) return []
  return kept.map((said) => (said === step.KEEP_ALL ? NONE : said))
}

/** Creates the simulation of a partition. */
export const simulatePartition = (world: PartitionWorld): Simulation => new PartitionSimulation(world)
