// The stopwatches that record the periods of a group's timers (labs/shared/group/timers.ts).
// Consumers are identified by their index.

import type { PeriodLog, Stopwatch, WatchedTimer } from '../../base/core/trace/periodLog.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { GroupWorld } from './input/world.ts'

const COORDINATOR = 'coordinator'
/** In ms. A longer batch or commitSync() is not routine. */
const USUAL_WORK_MS = 999

export type ConsumerStopwatches = {
  readonly [timer in 'poll' | 'heartbeat' | 'commit' | 'autoCommit' | 'joinBackoff']: Stopwatch
}

export class GroupStopwatches {
  readonly consumers: readonly ConsumerStopwatches[]
  /** These 2 are timers of the classic protocol. */
  readonly rebalance: Stopwatch
  readonly initialDelay: Stopwatch
  /** The longest time in ms between 2 heartbeats of a healthy member. */
  private readonly heartbeatGap: number

  /** @param names the name of each consumer */
  constructor(
    readonly log: PeriodLog,
    private readonly world: GroupWorld,
    readonly names: readonly string[],
  ) {
    this.heartbeatGap = world.config.heartbeatInterval + world.config.retryBackoff + 4 * world.latency
    this.consumers = names.map((name) => this.ofConsumer(name))
    this.rebalance = log.watch({ timer: 'rebalance', node: COORDINATOR, waitsFor: 'all members' })
    this.initialDelay = log.watch({ timer: 'initial-delay', node: COORDINATOR, waitsFor: 'more consumers' })
  }

  /** Each member has its own. The session of a crashed process runs on while its successor is a member too. */
  newSession(consumer: number): Stopwatch {
    const timer = this.about(consumer, 'session', 'a heartbeat')
    return this.log.watch({ ...timer, usual: this.heartbeatGap, isUneven: true })
  }

  /** A timer in which the coordinator waits for a consumer. */
  about(consumer: number, timer: string, waitsFor: string): WatchedTimer {
    return { timer, node: COORDINATOR, peer: this.names[consumer], waitsFor }
  }

  /** A consumer gives up a coordinator that has not responded for `elapsed` ms. */
  expireOwnSession(consumer: number, elapsed: number, event: EventIndex): void {
    const timer = { timer: 'session', node: this.names[consumer], peer: COORDINATOR, waitsFor: 'a heartbeat response' }
    this.log.addExpired(timer, this.world.config.sessionTimeout, elapsed, event)
  }

  /** The process or the membership of a consumer ends. */
  stopAll(consumer: number, event: EventIndex): void {
    for (const stopwatch of Object.values(this.consumers[consumer])) stopwatch.stop(event)
  }

  private ofConsumer(node: string): ConsumerStopwatches {
    const { log, world, heartbeatGap } = this
    const work = { node, usual: USUAL_WORK_MS, longestPause: 2 * (heartbeatGap + world.recordEvery) }
    const interval = (timer: string, waitsFor: string, usual: number): Stopwatch =>
      log.watch({ timer, node, waitsFor, usual, isInterval: true })
    return {
      poll: log.watch({ timer: 'poll', waitsFor: 'the next poll()', ...work }),
      commit: log.watch({ timer: 'commit', peer: COORDINATOR, waitsFor: 'a commit', ...work }),
      heartbeat: interval('heartbeat', 'the next heartbeat', heartbeatGap),
      autoCommit: interval('auto-commit', 'the next commit', world.config.autoCommitInterval + USUAL_WORK_MS),
      joinBackoff: interval('join-backoff', 'the next attempt to join', 0),
    }
  }
}
