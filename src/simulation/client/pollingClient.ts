// Models      what the network layers of all releases share: one select at a time, in-flight requests and their
//             completion.
// Kafka       clients/NetworkClient: poll, doSend, completeResponses. KafkaClient is the interface for callers.
// Leaves out  the release-specific steps of poll, which subclasses implement.

import { clear } from '../../base/core/arrays.ts'
import { type Engine, RANK_PROCESS } from '../../base/core/engine/engine.ts'
import { jittered, type RandomSource } from '../../base/core/engine/randomSource.ts'
import { JavaHashMap } from '../../base/core/javaHashMap.ts'
import { type Instant, type Ms, ms, NEVER, plus } from '../../base/core/time.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import { type EventIndex, RUN_SUBJECT } from '../../base/core/trace/trace.ts'
import { type Word, word } from '../../base/core/trace/words.ts'
import type { BrokerResponse } from '../network/channel.ts'
import { apiWord } from '../network/requestName.ts'
import { type ChannelWrite, Selector } from '../network/selector.ts'
import type { TopicMetadata } from '../producer/topicMetadata.ts'
import { type Backoff, nominalBackoff } from './backoff.ts'
import { type Api, deadlineOf, type InFlightRequest, type ProducePayload } from './inFlightRequests.ts'
import type { ClientConfig, ClientWorld } from './input/world.ts'
import type { Metadata } from './metadata.ts'
import { CLOSE, COMPLETED, DRAW, METADATA, POLL, SEND, THROWN } from './trace/events.ts'
import * as rule from './trace/rules.ts'
import { CLIENT_SUBJECT, type TraceContext } from './trace/subjects.ts'

/** The outcome of a request, as reported to the caller. */
export type RequestEnd = 'response' | 'disconnected' | 'timedOut'

export type Completion = {
  readonly request: number
  readonly node: number
  readonly outcome: RequestEnd
  readonly event: EventIndex
  /** The rule that ended the request, if it was neither a response nor a disconnect. */
  readonly rule?: number
  /** The error code of each batch, if there was a PRODUCE response. */
  readonly codes?: readonly number[]
  /** The leaders that a PRODUCE response names with NOT_LEADER_OR_FOLLOWER (KIP-951). */
  readonly leaders?: BrokerResponse['leaders']
  /** The brokers that the response lists, if it is used as metadata. */
  readonly brokers?: readonly number[]
}

/**
 * A candidate poll timeout, with its rule and the event that started it. A timeout of 0 usually counts as a busy loop,
 * and takes 1 ms. `once` marks a single poll(0), which takes no time.
 */
export type PollWait = { readonly wait: Ms; readonly rule: number; readonly armedBy: EventIndex; readonly once?: true }

/** The first of the shortest candidates. */
export const shortestOf = (waits: readonly PollWait[]): PollWait =>
  waits.reduce((least, each) => (each.wait < least.wait ? each : least))

/**
 * The code that polls the client. `turn` runs one iteration and returns the poll timeout, or undefined if the loop has
 * ended or it sleeps. `nextCallAt` is when its next call wakes up the client.
 */
export type Caller = {
  turn(): PollWait | undefined
  nextCallAt?(): Instant
  /** The caller sleeps until this time and does not poll (Time.sleep). */
  sleepsUntil?(): Instant
  /** Called when the client starts. Calls made here precede the first poll and cause no wakeup. */
  begins?(cause: EventIndex): void
  /** Called after a select with the completed writes that expect no response (handleCompletedSends). */
  written?(writes: readonly ChannelWrite[]): void
  /** The names of the errors in a response. */
  errors?(completion: Completion): readonly Word[]
  /** Called when one of the caller's requests completes, with its COMPLETED event. */
  completed?(completion: Completion, event: EventIndex): void
}

/** A request to send. `request` is the caller's id for it, or undefined for an internal request. */
export type OutgoingRequest = {
  readonly node: number
  readonly api: Api
  readonly request: number | undefined
  readonly timeout: Ms
  readonly version: number
  readonly produce?: ProducePayload | undefined
  readonly rule: number
  readonly cause: EventIndex
  readonly armedBy: EventIndex
}

/** Finds the node that leastLoadedNode would return for an offset. */
type NodeScan = { nodeFrom(offset: number): number | undefined }

/** A connection at the end of a run. Durations are in ms. */
export type FinalConnectionState = {
  readonly node: number
  readonly state: string
  readonly lastAttempt: number
  readonly failedAttempts: number
  readonly reconnectBackoff: number
  readonly failedConnectAttempts: number
  readonly setupTimeout: number
}

/** The metadata at the end of a run. */
export type FinalMetadataState = {
  readonly order: readonly number[]
  readonly lastRefresh: number
  readonly lastSuccess: number
  readonly attempts: number
  readonly equivalent: number
  readonly requested: boolean
}

/** The timer that ends a select. The first client of a run uses that of the engine, and each further one has its own. */
export type Alarm = Pick<Engine, 'onWake' | 'wakeBy'>

export abstract class PollingClient {
  readonly inFlight = new JavaHashMap<InFlightRequest[]>()
  /** A copy of `world.config`. The `world` objects differ in their fields, which makes that access slow in V8. */
  readonly config: ClientConfig
  readonly network: Selector
  /** When the last select started, or when poll threw. */
  selectAt = 0 as Instant
  thrown = false
  /** The metadata of the producer's topic. */
  topic: TopicMetadata | undefined
  /** Called after each metadata update, with its event. */
  onMetadataUpdate: (event: EventIndex) => void = () => {}

  protected pollEvent = -1
  /** The requests completed in this poll, in order. */
  readonly completions: Completion[] = []
  /** No request in flight expires before this, so most polls need not check them. */
  earliestDeadline = Infinity
  /** Called when a connection has failed or timed out. */
  onDisconnect: (node: number) => void = () => {}
  private caller: Caller | undefined
  private correlation = 0
  private wokenAt = -1
  private selecting = false
  private sleeping = false
  private wakeupPending = false
  private readonly onSleepEnd: number

  constructor(
    readonly world: ClientWorld,
    readonly engine: Engine,
    readonly tracing: TraceContext,
    readonly random: RandomSource,
    private readonly alarm: Alarm = engine,
  ) {
    this.config = world.config
    this.network = new Selector(world, engine, tracing, () => this.wakeSelect())
    alarm.onWake = () => {
      this.selecting = false
      this.network.endSelect()
      this.caller?.written?.(this.network.written)
      this.selectReturned()
      if (!this.thrown) this.runNextIteration()
    }
    this.onSleepEnd = engine.on(() => {
      this.sleeping = false
      this.runNextIteration()
    })
  }

  /** Runs the client's first iteration at the current time. */
  start(caller: Caller, cause: EventIndex): void {
    this.caller = caller
    this.begin(cause)
    caller.begins?.(cause)
    this.wakeupPending = false
    this.runNextIteration()
  }

  /** Runs the caller's next iteration and the following poll, unless its loop has ended. */
  private runNextIteration(): void {
    if (this.maybeSleep() || this.turn(this.caller as Caller) || this.maybeSleep()) return
    this.selectAt = this.engine.now
    for (const { node } of this.connectionEnds()) this.network.close(node)
  }

  private maybeSleep(): boolean {
    const { caller, engine } = this
    const sleepsUntil = caller?.sleepsUntil?.() ?? engine.now
    if (sleepsUntil <= engine.now) return false
    this.network.suspend()
    this.sleeping = true
    engine.schedule(sleepsUntil, RANK_PROCESS, this.onSleepEnd, 0, 0, this.pollEvent)
    return true
  }

  /** KafkaClient.wakeup: makes the current select, or else the next one, return immediately. */
  wakeup(): void {
    if (this.selecting) this.wakeSelect()
    else this.wakeupPending = true
  }

  // The interface for callers.

  /**
   * NetworkClient.ready: returns true if the node can take a request now. Otherwise starts connecting, if that is
   * allowed.
   */
  abstract ready(node: number, cause: EventIndex): boolean
  /** The metadata state. Undefined before 0.10.2. */
  metadata(): Metadata | undefined {
    return undefined
  }

  /** The latest metadata event. */
  abstract lastMetadataEvent(): EventIndex
  /** The timestamp that callbacks use. In 0.8.2, it is the one passed to poll. */
  callbackClock(): Instant {
    return this.engine.now
  }

  /** leastLoadedNode. Undefined if no node is available. */
  abstract leastLoaded(): number | undefined
  /**
   * Disables metadata updates, because an admin client manages its own (AdminMetadataManager). The callback is notified
   * of disconnects.
   */
  keepNoMetadata(_lost: (cause: EventIndex) => void): void {}
  /** Sets the known nodes of a client whose metadata is managed externally. */
  learn(_nodes: readonly number[], _cause: number): void {}
  /** Sends a request for the caller. */
  abstract sendUser(node: number, request: number, timeout: Ms): void
  /** Sends a PRODUCE request and returns its correlation id. */
  abstract sendProduce(node: number, produce: ProducePayload, why: number): number
  /** Metadata.requestUpdate. `byCaller` means that the application requested it, not a connection or batch failure. */
  abstract askForUpdate(byCaller: boolean, why: number, cause: EventIndex): void
  abstract disconnect(node: number, cause: EventIndex): void
  abstract close(node: number, cause: EventIndex): void
  /** The poll timeout of a caller that waits for this node. */
  abstract pollDelay(node: number): PollWait
  /** A node's connection state, or ABSENT if there is none. `event` is the last state change, or -1. */
  abstract connection(node: number): { readonly state: string; readonly event: EventIndex }

  abstract connectionEnds(): FinalConnectionState[]
  abstract metadataEnd(): FinalMetadataState

  /** Until when the client does nothing on its own: no timeout expires, and no update is due. */
  quietUntil(): number {
    return this.engine.now
  }

  // Release-specific steps.

  protected abstract begin(cause: EventIndex): void
  /** Whether a zero timeout would repeat the same iteration forever unless time advances. */
  protected wouldSpin(): boolean {
    return true
  }
  /** The rest of poll, after its select. */
  protected abstract selectReturned(): void
  /** Runs the caller's iteration, then poll up to its select. Returns false if the caller has finished. */
  protected abstract turn(caller: Caller): boolean

  /** Ends the current select because of a network event or a wakeup. */
  private wakeSelect(): void {
    if (this.sleeping) this.network.idleAt = this.engine.now
    if (this.sleeping || this.wokenAt === this.engine.now) return
    this.wokenAt = this.engine.now
    this.alarm.wakeBy(this.engine.now)
  }

  /** Starts a select. `caller` is the argument of poll, and `winner` is the shortest candidate timeout. */
  protected select(caller: PollWait, winner: PollWait, cause: EventIndex): void {
    const { engine, tracing, world } = this
    const { now } = engine
    // A negative setup timeout is treated as 0. Kafka's selector would reject it.
    const timeout = ms(Math.max(winner.wait, 0))
    const atOnce = this.network.beginSelect() || this.wakeupPending
    this.wakeupPending = false
    // Each iteration of a busy loop takes 1 ms, except in the replay of a recording.
    const spins = timeout === 0 && !atOnce && !caller.once && !world.scripted && this.wouldSpin()
    const overshoot = timeout > 0 ? world.selectOvershoot : ms(0)
    let wakesAt = plus(plus(now, timeout), spins ? ms(1) : overshoot)
    let why = spins ? rule.WAIT_SPIN : winner.rule
    const nextCallAt = this.caller?.nextCallAt?.() ?? NEVER
    if (atOnce) {
      wakesAt = now
      why = rule.WAIT_NOTHING
    } else if (nextCallAt < wakesAt) {
      wakesAt = nextCallAt
      why = rule.WAIT_CALL
    }
    this.pollEvent = tracing.writer.startEvent(now, CLIENT_SUBJECT, POLL, why, cause, winner.armedBy)
    tracing.writer.threeFields(caller.wait, timeout, wakesAt)
    this.selectAt = now
    this.wokenAt = -1
    this.selecting = true
    this.alarm.wakeBy(wakesAt)
  }

  /** Allocates the next correlation id. */
  nextCorrelation(): number {
    return this.correlation++
  }

  /** doSend: adds the request to the in-flight requests and passes it to the selector. Returns the SEND event. */
  protected dispatch(sending: OutgoingRequest, correlation: number): number {
    const { engine, tracing } = this
    const { node, api, request, timeout, version, produce } = sending
    const topic = api === 'METADATA' && (this.topic?.isInRequest ?? false)
    const event = tracing.writer.startEvent(
      engine.now,
      tracing.connection(node),
      SEND,
      sending.rule,
      sending.cause,
      sending.armedBy,
    )
    tracing.writer.field(apiWord(api))
    tracing.writer.field(correlation)
    tracing.writer.field(request ?? NONE)
    tracing.writer.field(plus(engine.now, timeout))
    tracing.writer.field(this.network.arrivalAt(node))
    for (const batch of produce?.batches ?? []) tracing.writer.field(batch)
    const throttle = ms(0)
    const sent: InFlightRequest = {
      api,
      correlation,
      request,
      version,
      produce,
      topic,
      sentAt: engine.now,
      timeout,
      throttle,
      written: false,
      event,
      sentEvent: event,
    }
    const queue = this.inFlight.get(node)
    if (queue) queue.push(sent)
    else this.inFlight.set(node, [sent])
    this.noteDeadline(sent)
    this.network.send(node, sent)
    return event
  }

  protected noteDeadline(request: InFlightRequest): void {
    this.earliestDeadline = Math.min(this.earliestDeadline, deadlineOf(request))
  }

  /** Selector.close. Writes and returns a CLOSE event if there was a channel. Otherwise returns `cause`. */
  protected closeChannel(node: number, why: number, cause: EventIndex, armedBy: EventIndex): number {
    const { engine, tracing } = this
    if (!this.network.close(node)) return cause
    return tracing.writer.startEvent(engine.now, tracing.connection(node), CLOSE, why, cause, armedBy)
  }

  /** Reports the completed requests to the caller and clears the list. */
  protected complete(completions: Completion[]): void {
    if (completions.length === 0) return
    const { engine, tracing } = this
    for (const completion of completions) {
      const { request, node, outcome, event } = completion
      const why = completion.rule ?? (outcome === 'response' ? rule.RESPONSE_HANDLED : rule.CANCELLED)
      const completedEvent = tracing.writer.startEvent(engine.now, tracing.connection(node), COMPLETED, why, event, -1)
      tracing.writer.field(request)
      tracing.writer.field(word(outcome))
      for (const error of this.caller?.errors?.(completion) ?? []) tracing.writer.field(word(error))
      this.caller?.completed?.(completion, completedEvent)
    }
    clear(completions)
  }

  /** Writes a METADATA event. `order` is the node list of a new cluster. */
  recordMetadata(what: Word, why: number, cause: EventIndex, retryAt: number, order: readonly number[]): number {
    const { writer } = this.tracing
    const event = writer.startEvent(this.engine.now, CLIENT_SUBJECT, METADATA, why, cause, -1)
    writer.field(word(what))
    writer.field(retryAt)
    for (const node of order) writer.field(node)
    return event
  }

  /**
   * Draws the length of a backoff after `failures` earlier failures. It has no jitter if it does not grow. `waited` is
   * how many ms of it have passed.
   */
  drawBackoff(name: Word, node: number, failures: number, backoff: Backoff, waited = -1): Ms {
    const { skippedDraws } = this.world
    if (skippedDraws && waited >= backoff.cap) return ms(0)
    if (backoff.exponentMax === 0) return ms(backoff.initial)
    const nominal = nominalBackoff(backoff, failures)
    if (skippedDraws === 'certain' && waited >= 0) {
      const shortest = jittered(0, nominal, backoff.cap)
      if (waited < shortest || waited >= jittered(1, nominal, backoff.cap)) return ms(shortest)
    }
    const key = node === NONE ? 0 : node
    const value = this.random.draw(this.engine.now, word(name), key, failures, nominal, jittered, backoff.cap)
    this.recordDraw(name, node, failures, Math.floor(nominal), value)
    return ms(value)
  }

  /** Writes a DRAW event. `node` is NONE if the draw is not for a specific node. */
  private recordDraw(name: Word, node: number, k: number, argument: number, value: number): void {
    const { writer } = this.tracing
    const subject = node === NONE ? CLIENT_SUBJECT : this.tracing.connection(node)
    writer.startEvent(this.engine.now, subject, DRAW, rule.NO_RULE, this.pollEvent, -1)
    writer.field(word(name))
    writer.field(node)
    writer.field(k)
    writer.field(argument)
    writer.field(value)
  }

  /** Shuffles the node list of a new cluster. */
  shuffled(nodes: readonly number[]): number[] {
    const order = this.random.order(this.engine.now, word('shuffle'), nodes)
    this.recordDraw('shuffle', NONE, 0, nodes.length, order[0] ?? NONE)
    return order
  }

  /**
   * The random offset at which leastLoadedNode starts. A scenario can prescribe the next node to try. This then returns
   * an offset that leads to that node, which Kafka could have drawn too.
   */
  scanOffset(drawn: number, nodes: number, scan: NodeScan): number {
    const wanted = this.world.metadata.firstNodes?.[this.network.attemptCount()]
    if (wanted === undefined) return drawn
    for (let offset = 0; offset < nodes; offset++) if (scan.nodeFrom(offset) === wanted) return offset
    return drawn
  }

  /** The nodes that the client knows before its first metadata response. */
  knownNodes(): number[] {
    const { hosts, metadata } = this.world
    if (metadata.known === 'bootstrap') return hosts.flatMap(({ boot }) => boot ?? [])
    return hosts.flatMap(({ broker }) => broker ?? []).filter((node) => metadata.knownBrokers?.includes(node) ?? true)
  }

  /** Records an exception from poll and ends the run. */
  throw(what: Word, why: number, cause: EventIndex): void {
    const { writer } = this.tracing
    writer.startEvent(this.engine.now, RUN_SUBJECT, THROWN, why, cause, -1)
    writer.field(word(what))
    this.thrown = true
    this.selectAt = this.engine.now
    this.engine.stop()
  }
}

/** The completion of a caller's request that got a response. */
export const responseCompletion = (
  { request }: InFlightRequest,
  { channel, event, codes, brokers, leaders }: BrokerResponse,
): Completion => ({
  request: request ?? NONE,
  node: channel.node,
  outcome: 'response',
  event,
  codes,
  brokers,
  leaders,
})
