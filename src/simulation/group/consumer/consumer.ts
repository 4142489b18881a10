// A consumer as the run drives it: its processes start and end, and faults act on them.

import { INJECTED_FAULT } from '../../../base/core/trace/rules.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Consumer, GroupContext, Membership } from '../context.ts'
import { AT_START, JOIN } from '../trace/rules.ts'
import { becomeStable, checkPollTimer, checkSession, longestPollCheckDelay, watchPollTimer } from './heartbeats.ts'
import { assign } from './membership.ts'
import { reportActivity } from './output.ts'
import { runProcess } from './pollLoop.ts'
import {
  type ClusterClient,
  type ConsumerHost,
  createProcess,
  drawUpTo,
  isBlocked,
  isBusy,
  isInCommitSync,
  isSettled,
  type Process,
} from './process.ts'
import { abandonBatch, doneInBatch, usualBacklogOf } from './records.ts'

/** Connects a new process to a cluster. `run` lets the process do what is due. */
type Connect = (self: Process, run: () => void) => ClusterClient

/** The consumer at `index` of the world. It is down until it is started. */
export function createConsumer(context: GroupContext, index: number, connect?: Connect): Consumer {
  const host: ConsumerHost = {
    index,
    incarnation: 0,
    paused: false,
    pausedAt: 0,
    cutOff: false,
    healedEvent: -1,
    moveEvent: -1,
    slowLinkEvent: -1,
    slowBatch: undefined,
  }
  const timer = context.timer(run)
  let self: Process | undefined

  function run(): void {
    if (self?.running && !host.paused) timer.set(runProcess(self))
  }

  /** Lets the other faults of this instant take effect first. */
  const wake = (): void => timer.set(context.now)

  function crash(cause: EventIndex): void {
    self?.cluster?.stop()
    if (!self?.running) return
    if (self.batchSize > 0) abandonBatch(self, cause)
    self.running = false
    context.stopwatches?.stopAll(index, cause)
    reportActivity(self, INJECTED_FAULT, cause)
  }

  return {
    crash,
    start(cause, membership) {
      crash(cause)
      host.incarnation++
      self = createProcess(context, host)
      if (membership) startAsMember(self, membership, cause)
      else self.join = { event: cause, at: context.now, rule: JOIN }
      self.cluster = connect?.(self, run)
      reportActivity(self, INJECTED_FAULT, cause)
      wake()
    },
    close(cause, { remains }) {
      if (self) self.close = { event: cause, at: context.now, remains }
      wake()
    },
    setPaused(paused, cause) {
      host.paused = paused
      if (paused) host.pausedAt = context.now
      else self?.cluster?.resume()
      if (!self?.running) return
      if (!paused) {
        host.healedEvent = cause
        checkSession(self, cause, { prefetched: true })
        checkPollTimer(self)
      } else if (!isBusy(self)) {
        self.polledAt = context.now
        self.pollTimerLead = 0
        watchPollTimer(self)
      }
      reportActivity(self, INJECTED_FAULT, cause)
      wake()
    },
    setCutOff(cutOff, cause) {
      host.cutOff = cutOff
      if (!self?.running) return
      if (!cutOff) {
        host.healedEvent = cause
        checkSession(self, cause, { prefetched: false })
      }
      reportActivity(self, INJECTED_FAULT, cause)
      wake()
    },
    noteCoordinatorMove(event) {
      host.moveEvent = event
      wake()
    },
    noteSlowLink(event) {
      host.slowLinkEvent = event
      wake()
    },
    slowNextBatch(takes, cause) {
      host.slowBatch = { takes, event: cause }
    },
    receive(response) {
      if (!self?.running) return
      self.inbox.push(response)
      run()
    },
    isSteady: () => !self?.running || isSteady(self),
    staleReadAt(coordinator) {
      if (!self?.running || host.paused || coordinator.sessionStartOf(self) !== undefined) return Infinity
      return host.cutOff && !self.assignment && !self.reconciliation && !self.inbox.first ? Infinity : self.batchEndsAt
    },
    isRunning: () => self?.running === true,
    isReading: () => self !== undefined && self.reading.length > 0,
    doneInBatch: () => (self?.running && self.batchSize > 0 ? doneInBatch(self) : 0),
    longBatchLeft: () => (self && isInLongBatch(self) ? self.batchEndsAt - context.now : Infinity),
    skip(length) {
      if (!self || !isInLongBatch(self)) return
      self.polledAt -= length
      self.batchEndsAt -= length
      wake()
    },
  }
}

/** Puts a process into the stable group, at a seeded point of its heartbeat and auto-commit intervals. */
function startAsMember(self: Process, { member, generation, owned }: Membership, event: EventIndex): void {
  const { now, world } = self.context
  const { heartbeatInterval, autoCommitInterval } = world.config
  self.member = member
  self.generation = generation
  becomeStable(self)
  assign(self, owned, AT_START, { event, at: now })
  self.heartbeatAt = now + drawUpTo(self, 'heartbeat phase', heartbeatInterval - 1)
  self.stopwatches?.heartbeat.backdate(self.heartbeatAt)
  if (autoCommitInterval === Infinity) return
  const phase = drawUpTo(self, 'commit phase', Math.max(0, autoCommitInterval - 1))
  // Both intervals began with the same join, which matters only where their requests collide.
  self.autoCommitAt = world.behavior.missedRebalance
    ? self.heartbeatAt + phase - (phase % heartbeatInterval)
    : now + phase
  if (!self.commitsSync && owned.length > 0)
    self.stopwatches?.autoCommit.start(
      Math.max(1, autoCommitInterval),
      Math.max(0, now + autoCommitInterval - self.autoCommitAt),
    )
}

const isInLongBatch = (self: Process): boolean =>
  self.running && self.longBatchEvent >= 0 && self.batchEndsAt > self.context.now

function isSteady(self: Process): boolean {
  const { context, host, owned } = self
  const { config, recordEvery, timePerRecord } = context.world
  const longestTimer = Math.max(
    config.sessionTimeout,
    config.maxPollInterval + (context.world.behavior.serveInterval ?? longestPollCheckDelay(config)),
  )
  const hangs = isInLongBatch(self)
  if (hangs || host.paused)
    return (hangs || self.batchEndsAt <= context.now) && context.now - self.polledAt > longestTimer
  if (self.longBatchEvent >= 0) return false
  // Each commitSync() that times out is followed by a poll.
  if (isInCommitSync(self) && self.commitDeadline < Infinity && isBlocked(self)) return false
  if (isBlocked(self)) return context.now - self.confirmedAt > longestTimer
  if (!isSettled(self)) return false
  // After a backlog, the batches take a while to shrink.
  const hasCaughtUp = self.keepsUp && self.batchSize <= owned.length * usualBacklogOf(context.world)
  return owned.length === 0 || (hasCaughtUp && !host.slowBatch && owned.length * timePerRecord <= recordEvery)
}
