// Runs a consumer group: its coordinator, its consumers, their connections and the injected faults.

import { RANK_CALLER, RANK_WORLD } from '../../../base/core/engine/engine.ts'
import type { Simulation } from '../../../base/core/engine/simulation.ts'
import { instant } from '../../../base/core/time.ts'
import { FAULT, HEALED, LIMIT, RUN } from '../../../base/core/trace/eventKinds.ts'
import { PeriodLog } from '../../../base/core/trace/periodLog.ts'
import { LIMIT_REACHED, NO_RULE } from '../../../base/core/trace/rules.ts'
import { type EventIndex, RUN_SUBJECT, type Subject } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { TraceWriter } from '../../../base/core/trace/writer.ts'
import { MAX_EVENTS_PER_INSTANT } from '../../../base/scenario/limits.ts'
import { createConsumer } from '../consumer/consumer.ts'
import { logEndAt } from '../consumer/records.ts'
import type {
  Consumer,
  Coordinator,
  GroupContext,
  GroupOutput,
  GroupTimer,
  Membership,
  Offsets,
  SimpleNetwork,
} from '../context.ts'
import type { FaultEffect } from '../faults.ts'
import type { GroupWorld } from '../input/world.ts'
import type { GroupRequest, GroupResponse } from '../messages.ts'
import { ProgressLog } from '../progressLog.ts'
import { createCoordinator, emptyOffsets, seededDraws, startGroup } from '../setup.ts'
import { GroupStopwatches } from '../stopwatches.ts'
import {
  FIRST_CONSUMER_SUBJECT,
  type GroupSeries,
  type GroupTotals,
  READING,
  REPEATED,
  SKIPPED,
} from '../trace/events.ts'
import { GroupClock } from './clock.ts'
import { FetchConnection } from './fetchConnection.ts'
import { GroupChannel, type GroupConnection } from './network.ts'
import { connectionTcpOf } from './retransmission.ts'
import { LONGEST_FULL_RUN, skipSteadyTime } from './skip.ts'
import { endWhenSteady } from './steady.ts'

const RUN_EVENT = 0
const LAG_SAMPLES = 200
/** The share of the row limit that routine rows may use. */
const ROUTINE_SHARE = 0.2
/** Polls and commits write no rows, so a run also has a limit of steps: at most this many per allowed row. */
const ENTRIES_PER_EVENT = 25
/** The steps that take a few seconds. A poll visits each partition of its consumer, so many partitions allow fewer. */
const MAX_STEPS = 4_000_000
const MAX_PARTITION_VISITS = 100_000_000

const stepLimitOf = ({ eventLimit, partitions, consumers }: GroupWorld): number =>
  Math.min(
    ENTRIES_PER_EVENT * eventLimit,
    MAX_STEPS,
    Math.floor((MAX_PARTITION_VISITS * consumers.length) / partitions),
  )

const subjectsOf = ({ consumers }: GroupWorld): Subject[] => [
  { kind: 'run', name: 'run' },
  { kind: 'broker', name: 'coordinator' },
  ...consumers.map((_, host): Subject => ({ kind: 'client', name: `consumer ${host + 1}`, host })),
]

/** `singlePolls` turns off fast-forwarding, which gives the same run in more steps. */
type Options = {
  readonly singlePolls?: boolean
  readonly endsEarly?: boolean | undefined
  readonly isOnlyMeasured?: boolean | undefined
}

class Group implements GroupContext, SimpleNetwork {
  readonly network: SimpleNetwork = this
  readonly clock: GroupClock
  readonly stopwatches: GroupStopwatches | undefined
  readonly progress: ProgressLog | undefined
  readonly offsets: Offsets
  readonly troubleEvents: Int32Array
  readonly connections: readonly GroupConnection[]
  readonly coordinator: Coordinator
  readonly consumers: readonly Consumer[]
  private readonly fetchConnections: readonly FetchConnection[]
  private isLoading = false
  changedAt = 0
  private endTimer: GroupTimer | undefined
  private readonly writer: TraceWriter
  readonly draw: GroupContext['draw']
  /** Until then, the group is stable and only its members read. Any change writes a row, which resets it. */
  private settledUntil = 0
  private routineEventCount = 0

  /** The records that would have arrived in skipped time, and those of them that nobody would have read. */
  private readonly skipped = { received: 0, lag: 0 }
  private readonly series: GroupSeries
  private nextSampleAt = 0
  /** When the last fault started or ended, and the lag then. */
  private lastFault: { at: number; lag: number }
  private ended: 'until' | 'rows' | 'steps' | 'events an instant' | undefined

  constructor(
    readonly world: GroupWorld,
    private readonly options: Options,
  ) {
    this.clock = new GroupClock(instant(world.until), MAX_EVENTS_PER_INSTANT)
    this.writer = new TraceWriter('groups', subjectsOf(world), world.eventLimit, () => this.end('rows'))
    const names = this.writer.subjects.slice(FIRST_CONSUMER_SUBJECT).map(({ name }) => name)
    this.stopwatches = options.isOnlyMeasured
      ? undefined
      : new GroupStopwatches(new PeriodLog(() => this.clock.scenarioTime), world, names)
    this.offsets = emptyOffsets(world)
    this.progress = options.isOnlyMeasured
      ? undefined
      : new ProgressLog((at) => logEndAt(world, at), this.clock, this.offsets.processed)
    this.lastFault = { at: 0, lag: this.received() }
    this.series = { lag: [0, this.received()], commits: [], progress: this.progress?.series ?? [] }
    this.troubleEvents = new Int32Array(world.consumers.length).fill(RUN_EVENT)
    this.draw = seededDraws(world)
    this.connections = world.consumers.map((_, index) => {
      const tcp = connectionTcpOf(world, index, 'coordinator')
      return {
        requests: new GroupChannel(this.clock, tcp, world.latency, (request) => this.coordinator.receive(request)),
        responses: new GroupChannel(this.clock, tcp, world.latency, (response) =>
          this.consumers[index]?.receive(response),
        ),
      }
    })
    this.coordinator = createCoordinator(this)
    this.consumers = world.consumers.map((_, index) => createConsumer(this, index))
    this.fetchConnections = this.consumers.map((consumer, index) => new FetchConnection(this, index, consumer))
    this.begin()
  }

  private begin(): void {
    this.write(RUN_SUBJECT, RUN, NO_RULE, -1)
    this.endTimer = this.clock.scenarioTimer(() => this.end('until'), RANK_CALLER)
    this.endTimer.set(this.world.until)
    startGroup(this, RUN_EVENT)
    skipSteadyTime(this, RUN_EVENT)
    if (this.options.endsEarly) endWhenSteady(this, () => this.end('until'))
  }

  get now(): number {
    return this.clock.now
  }

  timer(expire: () => void): GroupTimer {
    return this.clock.timer(expire)
  }

  faultTimer(expire: () => void): GroupTimer {
    return this.clock.scenarioTimer(expire, RANK_WORLD)
  }

  updateConnection(consumer: number, { slower, isCutOff, isLoading }: FaultEffect): void {
    const { requests, responses } = this.connections[consumer]
    this.isLoading = isLoading
    requests.setCondition(this.world.latency + slower, isCutOff, isLoading)
    responses.setCondition(this.world.latency + slower, isCutOff)
  }

  setCutOff(consumer: number, isCutOff: boolean, event: EventIndex): void {
    this.fetchConnections[consumer].setCutOff(isCutOff, event)
  }

  closeConnections(consumer: number): void {
    const { requests, responses } = this.connections[consumer]
    requests.dropHeld()
    responses.dropHeld()
    this.fetchConnections[consumer].close()
  }

  write(
    subject: number,
    kind: number,
    rule: number,
    cause: EventIndex,
    fields: readonly number[] = [],
    armedBy = -1,
  ): number {
    const event = this.writer.startEvent(this.clock.scenarioTime, subject, kind, rule, cause, armedBy)
    for (const field of fields) this.writer.field(field)
    if (kind === FAULT || kind === HEALED) this.lastFault = { at: this.now, lag: this.lag() }
    if (kind === REPEATED)
      this.series.commits.push(event, this.clock.scenarioTime - this.now + this.offsets.committedAt[fields[1]])
    this.sampleLag(kind === READING || kind === SKIPPED)
    this.changedAt = this.now
    this.settledUntil = 0
    return event
  }

  routine(subject: number, kind: number, rule: number, first: number, second: number): number {
    if (this.routineEventCount++ >= ROUTINE_SHARE * this.world.eventLimit) return -1
    const event = this.writer.startEvent(this.clock.scenarioTime, subject, kind, rule, RUN_EVENT, -1)
    this.writer.twoFields(first, second)
    return event
  }

  /** Samples at intervals, and at most once per instant when the readers change. */
  private sampleLag(isChange = false): void {
    const at = this.clock.scenarioTime
    if ((at < this.nextSampleAt && !isChange) || this.series.lag.at(-2) === at) return
    this.nextSampleAt = at + this.clock.until / LAG_SAMPLES
    this.series.lag.push(at, this.lag() + this.skipped.lag)
  }

  send(request: GroupRequest): void {
    this.sampleLag()
    this.connections[request.consumer]?.requests.send(request)
  }

  respond(response: GroupResponse): void {
    this.connections[response.request.consumer]?.responses.send(response)
  }

  isBlocked(consumer: number): boolean {
    return this.connections[consumer].requests.isBlocked
  }

  isCoordinatorMoving(): boolean {
    return this.isLoading
  }

  roundTrip(consumer: number): number {
    return 2 * this.connections[consumer].requests.latency
  }

  nextResponseAt(consumer: number): number {
    const { requests, responses } = this.connections[consumer]
    return responses.nextArrivalAt < Infinity ? responses.nextArrivalAt : requests.nextArrivalAt + responses.latency
  }

  undisturbedUntil(membership: Membership): number {
    const { coordinator, clock, now } = this
    const { sessionTimeout, maxPollInterval } = this.world.config
    const sessionStart = coordinator.sessionStartOf(membership)
    if (sessionStart === undefined || this.options.singlePolls) return now
    if (this.settledUntil <= now && coordinator.isSteady())
      this.settledUntil = this.consumers.reduce((at, each) => Math.min(at, each.staleReadAt(coordinator)), Infinity)
    // A rebalance that starts now waits max.poll.interval.ms for this member.
    return Math.min(
      this.settledUntil,
      sessionStart + sessionTimeout,
      now + maxPollInterval,
      now + clock.timeToScenarioEvent(),
    )
  }

  advance(entries: number): boolean {
    const { clock } = this
    const entryLimit = stepLimitOf(this.world)
    if (clock.advance(Math.min(entries, entryLimit - clock.entries)) === 'jammed') this.end('events an instant')
    if (clock.entries >= entryLimit) this.end('steps')
    return this.ended !== undefined
  }

  /** A long run skips time, and the growth of a backlog is read from samples whose distance depends on the end. */
  continueTo(until: number): boolean {
    if (this.ended !== 'until' || until > LONGEST_FULL_RUN || this.world.backlog > 0) return false
    this.ended = undefined
    this.clock.continueTo(instant(until))
    this.endTimer?.set(until)
    this.writer.resume()
    return true
  }

  omittedEvents(): number {
    const { entries, now, until } = this.clock
    return this.ended === 'until' && now < until && until <= LONGEST_FULL_RUN
      ? Math.floor((entries * (until - now)) / now)
      : 0
  }

  private end(reason: NonNullable<Group['ended']>): void {
    this.ended ??= reason
    this.clock.stop()
  }

  countSkipped(length: number): void {
    const records = this.world.partitions * Math.floor(length / this.world.recordEvery)
    this.progress?.noteSkip()
    this.skipped.received += records
    // Time is skipped only if the group keeps up, or if nobody reads.
    if (!this.consumers.some((consumer) => consumer.isReading())) this.skipped.lag += records
  }

  private received(): number {
    return this.world.partitions * logEndAt(this.world, this.now)
  }

  /** The records that have arrived and that no application has processed. */
  lag(): number {
    const inBatches = this.consumers.reduce((sum, consumer) => sum + consumer.doneInBatch(), 0)
    const end = logEndAt(this.world, this.now)
    // Fast-forwarding takes an offset beyond the present.
    let lag = -inBatches
    for (const offset of this.offsets.processed) lag += Math.max(0, end - offset)
    return Math.max(0, lag)
  }

  finish(): GroupOutput {
    const { at, lag } = this.lastFault
    const totals: GroupTotals = {
      received: this.received() + this.skipped.received,
      lag: this.lag() + this.skipped.lag,
      lagGained: this.lag() - lag,
      gainedIn: this.now - at,
    }
    this.sampleLag(true)
    const reason = this.ended ?? 'rows'
    const limits = {
      rows: this.world.eventLimit,
      steps: this.clock.entries,
      'events an instant': MAX_EVENTS_PER_INSTANT,
    }
    if (reason !== 'until') this.write(RUN_SUBJECT, LIMIT, LIMIT_REACHED, -1, [word(reason), limits[reason]])
    const until = reason === 'until' ? this.clock.until : this.clock.scenarioTime
    const series: GroupSeries = {
      lag: [...this.series.lag],
      commits: [...this.series.commits],
      progress: [...this.series.progress],
    }
    return {
      trace: Object.assign(this.writer.finish(until, reason), {
        totals,
        series,
        periods: this.stopwatches?.log.periodsUntil(until),
      }),
      offsets: this.offsets,
    }
  }
}

/** Creates a simulation that the caller advances in steps. `offsets` shows the offsets between the steps. */
export function simulateGroup(
  world: GroupWorld,
  options: Options = {},
): Simulation<GroupOutput> & { readonly offsets: Offsets } {
  const group = new Group(world, options)
  return {
    offsets: group.offsets,
    advance: (entries) => group.advance(entries),
    now: () => group.clock.scenarioTime,
    continueTo: (until) => group.continueTo(until),
    omittedEvents: () => group.omittedEvents(),
    finish: () => group.finish(),
  }
}
