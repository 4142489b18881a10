// Models      when a consumer can fetch again after a cut link. A Fetch is always under way, so one is lost as the cut begins.
// Kafka       the consumer's connections to the leaders of its partitions, which count as one here.
// Leaves out  the up to 500 ms for which a leader holds a Fetch without records before that loss.

import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Consumer, GroupContext } from '../context.ts'
import { FETCHES_AGAIN, FIRST_CONSUMER_SUBJECT } from '../trace/events.ts'
import { FETCH_RECONNECTED, FETCH_RETRANSMITTED, FETCH_TIMED_OUT } from '../trace/rules.ts'
import type { GroupClock } from './clock.ts'
import { type CutRecovery, connectionTcpOf, RetransmissionWait } from './retransmission.ts'

const recoveryRules: { readonly [recovery in CutRecovery]: number } = {
  retransmission: FETCH_RETRANSMITTED,
  'request timeout': FETCH_TIMED_OUT,
  SYN: FETCH_RECONNECTED,
}

export class FetchConnection {
  private readonly wait: RetransmissionWait
  /** The end of the latest cut, or -1 during a cut. */
  private healedEvent: EventIndex = -1

  constructor(
    private readonly group: GroupContext & { readonly clock: GroupClock },
    index: number,
    private readonly consumer: Consumer,
  ) {
    this.wait = new RetransmissionWait(group.clock, connectionTcpOf(group.world, index, 'leader'), (recovery) => {
      const rule = recoveryRules[recovery]
      consumer.setCutOff(false, group.write(FIRST_CONSUMER_SUBJECT + index, FETCHES_AGAIN, rule, this.healedEvent))
    })
  }

  setCutOff(isCutOff: boolean, event: EventIndex): void {
    this.healedEvent = isCutOff ? -1 : event
    if (!isCutOff) this.wait.endCut(2 * this.group.world.latency)
    else if (this.consumer.isRunning()) this.wait.lose()
    if (isCutOff || !this.wait.isWaiting) this.consumer.setCutOff(isCutOff, event)
  }

  /** The consumer's process has ended. Its next one has a new connection. */
  close(): void {
    const outlastsCut = this.wait.isWaiting && this.healedEvent >= 0
    this.wait.cancel()
    if (outlastsCut) this.consumer.setCutOff(false, this.healedEvent)
  }
}
