// Models      the first send() of a new idempotent producer in the client lab: the Sender gets its producer ID while
//             send() waits for metadata.
// Kafka       Sender.runOnce; KafkaProducer: doSend, waitOnMetadata.
// Leaves out  the record itself, and leader changes.

import { type Instant, START } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { Application } from '../client/application.ts'
import type { ProducerBehavior } from '../client/input/producerBehavior.ts'
import type { NetworkClient } from '../client/networkClient.ts'
import type { Completion, PollWait } from '../client/pollingClient.ts'
import { UPDATE_REQUESTED } from '../client/trace/rules.ts'
import { ProducerIdTimer } from '../librdkafka/producer/producerId.ts'
import { ProducerIdRequest } from './producerId.ts'
import { TopicMetadata } from './topicMetadata.ts'

/** A topic that has the same leader in every response. */
class StableTopic extends TopicMetadata {
  override applyLeaders(): boolean {
    return super.applyLeaders({ at: START, leaders: [1], epochs: [1] })
  }
}

export class NewProducer extends Application {
  /** Defined until the producer has its ID. */
  private idRequest: ProducerIdRequest | ProducerIdTimer | undefined
  private readonly topic: TopicMetadata

  constructor(client: NetworkClient, behavior: ProducerBehavior) {
    super(client.world, client.engine, client.tracing, client)
    this.idRequest = behavior.queuesRecords ? new ProducerIdTimer(client) : new ProducerIdRequest(client, behavior)
    this.topic = new StableTopic(client, { behavior, topicKnown: false, leaders: [] })
    client.topic = this.topic
  }

  begins(): void {
    this.topic.start()
    this.topic.requestUpdate(UPDATE_REQUESTED, this.blockedEvent)
    this.topic.added = true
  }

  /** A send() that continues opens a batch, which wakes up the Sender. */
  override metadataArrived(cause: EventIndex): void {
    if (this.blockedEvent >= 0) this.client.wakeup()
    if (this.idRequest instanceof ProducerIdTimer) this.idRequest.metadataArrived(cause)
    super.metadataArrived(cause)
  }

  override turn(): PollWait | undefined {
    if (!this.idRequest) return super.turn()
    if (this.idRequest instanceof ProducerIdTimer) return this.idRequest.turn()
    const step = this.idRequest.resume() ?? this.idRequest.start()
    return step === 'sleep' ? undefined : step
  }

  sleepsUntil(): Instant {
    return this.idRequest instanceof ProducerIdRequest ? this.idRequest.sleepsUntil : START
  }

  completed(completion: Completion, event: EventIndex): void {
    if (this.idRequest?.completed(completion, event)) this.idRequest = undefined
    this.maybeEndRun()
  }

  protected override maybeEndRun(): void {
    if (!this.idRequest) super.maybeEndRun()
  }
}
