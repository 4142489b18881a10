// Models      a coordinator that was replaced while it did not respond, from its return until it learns of that.
// Kafka       GroupCoordinator.onExpireHeartbeat and handleHeartbeat; from 4.0, GroupMetadataManager and CoordinatorRuntime.
// Leaves out  joins, and a group that was rebalancing when it was replaced. Those requests get NOT_COORDINATOR.
//
// The broker still has its copy of the group, and needs no write to remove a member from it or to reject a request.
// For example, it is paused from 5 s to 19 s, and the session is 8 s. At 19 s, all session timers are overdue, and
// heartbeats wait in its sockets. A member whose timer runs first gets UNKNOWN_MEMBER_ID. It gives up its partitions
// without a commit, and joins the new coordinator as a new member, although that one has never removed it.

import type { Coordinator } from '../../group/context.ts'
import type { GroupRequest, GroupResponse } from '../../group/messages.ts'
import { FIRST_CONSUMER_SUBJECT } from '../../group/trace/events.ts'
import type { Replica } from '../replica.ts'
import { REMOVED_BY_REPLACED } from '../trace/consumerEvents.ts'
import { OVERDUE_SESSION } from '../trace/consumerRules.ts'
import type { ClusterGroupContext } from './context.ts'
import { errorResponse } from './requests.ts'

type Session = ReturnType<Coordinator['sessions']>[number]

/** Of the timers that are overdue when a broker resumes, those that run before its waiting requests. The oldest run first. */
export const firstToRun = <T>({ draw }: ClusterGroupContext, overdue: readonly T[]): T[] =>
  overdue.length === 0 ? [] : overdue.slice(0, draw(0, 'overdue timers', overdue.length + 1))

export class ReplacedCoordinator {
  private readonly sessions: readonly Session[]
  private readonly epoch: number | undefined
  /** The event of each removal, by member. Undefined until the first request. */
  private removed: Map<number, number> | undefined

  constructor(
    private readonly group: ClusterGroupContext,
    private readonly replica: Replica,
    sessions: readonly Session[],
  ) {
    this.epoch = replica.state?.leaderEpoch
    this.sessions = sessions
      .map(({ id, consumer, sessionStartedAt }) => ({ id, consumer, sessionStartedAt }))
      .sort((a, b) => a.sessionStartedAt - b.sessionStartedAt)
  }

  /** Undefined if the request fails with NOT_COORDINATOR, as each write does. */
  responseTo(request: GroupRequest): GroupResponse | undefined {
    const { replica, epoch, sessions } = this
    if (!replica.isLeader || replica.state?.leaderEpoch !== epoch) return undefined
    this.removed ??= this.expireSessions()
    const event = this.removed.get(request.member)
    if (event !== undefined) return errorResponse(request, 'UNKNOWN_MEMBER_ID', event)
    if (request.api !== 'Heartbeat' || !sessions.some(({ id }) => id === request.member)) return undefined
    const [first] = this.removed.values()
    return first === undefined
      ? errorResponse(request, 'NONE', -1)
      : errorResponse(request, 'REBALANCE_IN_PROGRESS', first)
  }

  private expireSessions(): Map<number, number> {
    const { group } = this
    const { id: broker, faultEvent } = this.replica.process
    const overdue = this.sessions.filter(
      ({ sessionStartedAt }) => sessionStartedAt + group.world.config.sessionTimeout <= group.now,
    )
    return new Map(
      firstToRun(group, overdue).map(({ id, consumer, sessionStartedAt }) => {
        const event = group.write(FIRST_CONSUMER_SUBJECT + consumer, REMOVED_BY_REPLACED, OVERDUE_SESSION, faultEvent, [
          broker,
        ])
        const { stopwatches, world, now, cluster } = group
        stopwatches?.log.addExpired(
          { ...stopwatches.about(consumer, 'session', 'a heartbeat'), node: cluster.context.nameOf(broker) },
          world.config.sessionTimeout,
          now - sessionStartedAt,
          event,
        )
        return [id, event]
      }),
    )
  }
}
