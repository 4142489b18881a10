// A client notices the end of a backoff, of a linger time or of the metadata's age when its poll returns. That poll
// also has the true deadline, because Kafka draws new jitter for the retry backoff at each check. A poll that waits
// for a backoff which no event has started, as when no broker is available, is a period of its own.

import { armedByOf, type EventIndex, fieldOf, hasRule, timeOf } from '../../../../base/core/trace/trace.ts'
import { WAIT_ATTEMPT } from '../../../../simulation/client/trace/callRules.ts'
import { WAIT_BATCH_BACKOFF, WAIT_LINGER, WAIT_PRODUCER_ID } from '../../../../simulation/client/trace/producerRules.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { WAIT_ATTEMPT_INTERVAL, WAIT_LEADER_QUERY } from '../../../../simulation/client/trace/sparseRules.ts'
import { type ClientTimerId, IN_HINDSIGHT, type PeriodList, revise } from './periodList.ts'

const timersByRule = new Map<number, ClientTimerId>([
  [rule.WAIT_BACKOFF, 'reconnect-backoff'],
  [rule.WAIT_RECONNECT, 'reconnect-backoff'],
  [rule.WAIT_RETRY, 'retry-backoff'],
  [rule.WAIT_NO_NODE, 'retry-backoff'],
  [WAIT_ATTEMPT, 'retry-backoff'],
  [WAIT_BATCH_BACKOFF, 'retry-backoff'],
  [WAIT_PRODUCER_ID, 'retry-backoff'],
  [WAIT_LINGER, 'linger'],
  [rule.WAIT_AGE, 'metadata-age'],
  [WAIT_ATTEMPT_INTERVAL, 'reconnect-backoff'],
  [WAIT_LEADER_QUERY, 'retry-backoff'],
])

/** These waits count even while an attempt or a request is in progress. */
const ownWaits = [rule.WAIT_NO_NODE, WAIT_ATTEMPT_INTERVAL, WAIT_LEADER_QUERY]

export class PollPeriods {
  /** When the current poll reaches the end of its interval, in ms. */
  wakesAt = Infinity
  private poll = -1
  private timer: ClientTimerId | undefined

  /** @param isBusy whether an attempt or a request is in progress. The polls of that time only check it. */
  constructor(
    private readonly list: PeriodList,
    private readonly isBusy: () => boolean,
  ) {}

  onPoll(event: EventIndex, why: number): void {
    this.poll = event
    this.timer = timersByRule.get(why)
    this.wakesAt = this.timer ? fieldOf(this.list.trace, event, 'wakesAt') : Infinity
  }

  /** Call it before the first event at or after `wakesAt`. */
  onWake(): void {
    const { list, poll, timer, wakesAt } = this
    const { trace } = list
    this.wakesAt = Infinity
    if (!timer) return
    const deadline = timeOf(trace, poll) + fieldOf(trace, poll, 'timeout')
    const expiry = { deadline, endedAt: wakesAt, end: 'expired' } as const
    const known = list.intervalArmedBy(timer, armedByOf(trace, poll))
    const nominal = known ? (known.nominal ?? known.deadline - known.armedAt) : 0
    if (known?.deadline === deadline) Object.assign(known, expiry)
    else if (
      known &&
      timer === 'retry-backoff' &&
      Math.abs(deadline - known.armedAt - nominal) <= list.jitter * nominal + 1
    )
      Object.assign(revise(known, wakesAt, deadline), expiry, { nominal })
    else if (timer.endsWith('backoff') && (ownWaits.some((why) => hasRule(trace, poll, why)) || !this.isBusy()))
      list.arm(timer, poll, deadline, 'the next attempt', { ...expiry, ...IN_HINDSIGHT })
  }
}
