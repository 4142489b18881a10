// Models      the calls of one thread on a consumer of one partition, which always has records.
// Kafka       ClassicKafkaConsumer; AbstractCoordinator.ensureCoordinatorReady; ConsumerCoordinator; OffsetFetcher;
//             TopicMetadataFetcher.
// Leaves out  heartbeats, rebalances, automatic commits, prefetching, the coordinator's own connection, and the
//             background thread of group.protocol=consumer. Joining the group is one request.

import { type Instant, NEVER } from '../../../base/core/time.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { type Word, word } from '../../../base/core/trace/words.ts'
import type { ClientFaultKind } from '../../network/faultKinds.ts'
import { leadersAt } from '../../producer/partitions.ts'
import { TopicMetadata } from '../../producer/topicMetadata.ts'
import { isLocalMethod } from '../input/consumerMethods.ts'
import type { ApiCall, ConsumerWorld, Leaders, PlannedCall } from '../input/world.ts'
import type { Caller, Completion, PollingClient, PollWait } from '../pollingClient.ts'
import * as callRule from '../trace/callRules.ts'
import { CALL } from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
import { CALLER_SUBJECT } from '../trace/subjects.ts'
import { ApiCaller } from './apiCaller.ts'
import { type Blocking, ConsumerNetwork, type ResponseError } from './consumerNetwork.ts'

export class ConsumerCaller implements Caller {
  private readonly network: ConsumerNetwork
  private readonly topic: TopicMetadata
  private readonly thread: Blocking = this.makeCalls()
  /** A consumer that has subscribed must join its group, and has no partition until then. */
  private mustJoin = false
  private knowsCoordinator = false
  private hasCommitted = false
  /** `needs reset`: the group has no committed offset, so the leader must provide one. */
  private position: 'unknown' | 'needs reset' | 'known' = 'unknown'

  constructor(
    private readonly call: ApiCall,
    private readonly world: ConsumerWorld,
    private readonly client: PollingClient,
  ) {
    this.network = new ConsumerNetwork(call, client)
    this.topic = new TopicMetadata(client, { ...world, topicKnown: false })
    client.network.exchange.brokers = {
      canWait: false,
      metadata(answer) {
        if (answer.request.topic) answer.leaders = leadersAt(world, answer.sentAt)
      },
    }
    // A new consumer's first update is due immediately. Early releases date the bootstrap list to 1970. Others wait for
    // retry.backoff.ms from the constructor, which is taken to have passed, as in the recordings of 2.3.
    const metadata = client.metadata()
    if (metadata && client.world.metadata.known === 'bootstrap') {
      metadata.lastRefreshAt = Number.NEGATIVE_INFINITY as Instant
      metadata.lastSuccessAt = metadata.lastRefreshAt
    }
  }

  metadataArrived(): void {
    this.network.metadataArrived()
  }

  completed(completion: Completion, event: EventIndex): void {
    this.network.completed(completion, event)
  }

  sleepsUntil(): Instant {
    this.network.afterPoll()
    return this.network.sleepsUntil
  }

  /** Runs the thread up to its next poll. Returns undefined if it sleeps first, or has made all its calls. */
  turn(): PollWait | undefined {
    return this.thread.next().value ?? undefined
  }

  private *makeCalls(): Blocking {
    const { network, client } = this
    let previous: PlannedCall | undefined
    for (const call of this.world.calls) {
      // Nothing polls between two calls.
      yield* network.sleep(call.at)
      const { what } = call
      if (what !== 'partitionsFor') this.addTopic()
      if (isLocalMethod(what)) this.makeLocalCall(call)
      else {
        const limits = { ...call, retryBackoffGrows: this.call.retryBackoffGrows }
        const caller = new ApiCaller(limits, client.world, `${what}()`, client.engine, client.tracing, client)
        network.begin(caller, what === 'poll' && previous?.what === 'poll')
        yield* this.makeBlockingCall(call, caller)
      }
      previous = call
    }
  }

  /** Makes metadata requests include the topic. */
  private addTopic(): void {
    if (this.topic.added) return
    this.client.topic = this.topic
    this.topic.added = true
    this.client.askForUpdate(true, rule.UPDATE_REQUESTED, 0)
  }

  private makeLocalCall({ what }: PlannedCall): void {
    const { engine, tracing } = this.client
    tracing.writer.startEvent(engine.now, CALLER_SUBJECT, CALL, rule.CALLED, 0, -1)
    tracing.writer.field(word(`${what}()`))
    tracing.writer.field(NONE)
    if (what !== 'seek') this.mustJoin = what === 'subscribe'
    this.position = what === 'seek' && !this.mustJoin ? 'known' : 'unknown'
  }

  private *makeBlockingCall({ what }: PlannedCall, caller: ApiCaller): Blocking {
    const { network } = this
    if (what === 'position' && this.mustJoin)
      return caller.end(this.world.notAssigned, callRule.NOT_ASSIGNED, caller.event)
    let isDone = yield* this.tryCall(what)
    while (!isDone && !network.isLate) isDone = yield* this.tryCall(what)
    const isEmpty = what === 'partitionsFor' && !this.topic.current && this.leaders.isMissing
    if (isDone && isEmpty) caller.end('empty result', callRule.API_RETURNS, this.faultEvent('no topic'))
    else if (isDone) caller.end('response', callRule.API_RETURNS, network.cause)
    else if (what === 'poll') caller.end('empty result', callRule.POLL_EMPTY, caller.event, caller.event)
    else caller.timeOut()
  }

  /** One iteration of a method's retry loop. Returns whether it has its result. */
  private *tryCall(what: PlannedCall['what']): Blocking<boolean> {
    switch (what) {
      case 'poll':
        return (yield* this.prepareFetch()) && (yield* this.askLeader('FETCH'))
      case 'position':
        return yield* this.updatePosition()
      case 'committed':
        return yield* this.askCoordinator('OFFSET_FETCH')
      case 'commitSync':
        // Without a position, there is nothing to commit.
        if (this.position !== 'known') return true
        if (!(yield* this.askCoordinator('OFFSET_COMMIT'))) return false
        this.hasCommitted = true
        return true
      case 'endOffsets':
        return yield* this.askLeader('LIST_OFFSETS')
      default:
        return this.topic.current !== undefined || (yield* this.network.send({ what: 'partitionsFor()' }))
    }
  }

  /** updateAssignmentMetadataIfNeeded. Before KIP-266, it ignores the timeout of poll(). */
  private *prepareFetch(): Blocking<boolean> {
    const { caller } = this.network
    const { deadline } = caller
    if (!this.world.isPollBounded) caller.deadline = NEVER
    let isReady = false
    do isReady = (yield* this.joinGroup()) && (yield* this.updatePosition())
    while (!isReady && !this.network.isLate && (this.world.isPollBounded || !this.topic.isMissing))
    caller.deadline = deadline
    return isReady
  }

  private *joinGroup(): Blocking<boolean> {
    if (this.mustJoin && (yield* this.askCoordinator('JOIN_GROUP'))) this.mustJoin = false
    return !this.mustJoin
  }

  /** updateFetchPositions: the committed offset, or else the one that auto.offset.reset selects. */
  private *updatePosition(): Blocking<boolean> {
    if (this.position === 'unknown' && (yield* this.askCoordinator('OFFSET_FETCH')))
      this.position = this.hasCommitted ? 'known' : 'needs reset'
    if (this.position === 'needs reset' && (yield* this.askLeader('LIST_OFFSETS'))) this.position = 'known'
    return this.position === 'known'
  }

  private *askCoordinator(what: Word): Blocking<boolean> {
    const { network, world } = this
    const errorOf = (): ResponseError | undefined => {
      const event = this.faultEvent('no coordinator')
      return event < 0 ? undefined : { name: 'COORDINATOR_NOT_AVAILABLE', event }
    }
    this.knowsCoordinator ||= yield* network.send({ what: 'FIND_COORDINATOR', errorOf })
    if (!this.knowsCoordinator) return yield* this.refreshMetadata()
    if (yield* network.send({ what, node: world.coordinator, errorOf })) return true
    this.knowsCoordinator = network.isWaiting
    return false
  }

  private *askLeader(what: Word): Blocking<boolean> {
    const node = this.topic.leader(0)
    const errorOf = (): ResponseError | undefined => {
      const { leaders, isMissing } = this.leaders
      if (isMissing) return { name: 'UNKNOWN_TOPIC_OR_PARTITION', event: this.faultEvent('no topic') }
      return leaders[0] === node ? undefined : { name: 'NOT_LEADER_OR_FOLLOWER', event: this.faultEvent('no leader') }
    }
    if (node === undefined) yield* this.network.awaitMetadataUpdate()
    else return (yield* this.network.send({ what, node, errorOf })) || (yield* this.refreshMetadata())
    return false
  }

  /** After a failed request, waits for metadata if the call has time left. */
  private *refreshMetadata(): Blocking<false> {
    if (!this.network.isLate) yield* this.network.awaitMetadataUpdate()
    return false
  }

  private get leaders(): Leaders {
    return leadersAt(this.world, this.client.engine.now)
  }

  /** The event of an active fault of this kind, or -1. */
  private faultEvent(kind: ClientFaultKind): EventIndex {
    const { world, engine, network } = this.client
    const fault = world.faults.find(({ what, at, until }) => what === kind && at <= engine.now && engine.now < until)
    return fault ? network.hosts.faultEvent(fault.index, -1) : -1
  }
}
