// Describes the outages of a failover as waits, the form from which shared code draws lanes and finds likely causes.
//
// An outage is a time in which records wait and none is acknowledged, and outages.ts has split it into parts. Here,
// each part gets a label that follows "waits for", the timer that limits it, and a rule that says whether a setting or
// the world ends it. For example, a part of the kind `leader failed` gets the label "detection". Its timer is the
// leader's session of 9 s, so its rule names broker.session.timeout.ms.
//
// So a `Wait` is a whole outage, and a `WaitPart` is a labeled part of it. `part.wait` is something else: the time in
// which the producer waits for one broker, which can start before the part and end after it.

import { partsWithin, type Wait, type WaitPart, type WaitTimer } from '../../../analysis/results/waits/wait.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { lengthOf } from '../../../base/core/range.ts'
import type { Timer } from '../../../base/core/timers.ts'
import { HEALED } from '../../../base/core/trace/eventKinds.ts'
import type { Rule } from '../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  eventsOfKind,
  hasKind,
  hasRule,
  NO_EVENT,
  ruleOf,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { AWAITS_MEMORY } from '../../../simulation/client/trace/producerEvents.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { PARTITION, SESSION } from '../../../simulation/cluster/trace/events.ts'
import { FOLLOWER_LAGS } from '../../../simulation/cluster/trace/rules.ts'
import { failingLimitOf } from '../../shared/client/results/deadline.ts'
import { FULL_BUFFER } from '../../shared/client/results/recordTime.ts'
import { brokerName } from '../trace/queries.ts'
import { type FailoverRun, hasOneReplica } from './failoverRun.ts'
import { lacksMajorityIn, type Outage, type OutagePart } from './outages.ts'
import { hasResponse, type ProducerWait, timerOf } from './producerWaits.ts'

/**
 * Returns the waits of the queue that has the longest outage, the longest first, and then that of the first failed
 * record.
 */
export function waitsOf(run: FailoverRun, timers: readonly Timer[]): Wait[] {
  const outages = run.outages
    .filter(({ queue }) => queue === run.longest?.queue)
    .sort((a, b) => lengthOf(b) - lengthOf(a))
  const waits = outages.map((outage) => describeOutage(run, outage))
  const failedWait = describeFirstFailure(run, timers)
  return failedWait ? [...waits, failedWait] : waits
}

function describeOutage(run: FailoverRun, outage: Outage): Wait {
  const parts = run.partsOf(outage)
  // `next` is the record whose acknowledgment ends the outage. `respondingNode` is the broker whose response that is.
  const respondingNode = outage.next ? findRetriedLeader(run, parts) : undefined
  return { measure: 'outage', parts: describeParts(run, parts), respondingNode }
}

/**
 * Returns the leader that ends an outage, if the producer has tried it before without success. Either the producer has
 * waited in vain for its response, or it is still in its last backoffs when a fault ends.
 */
function findRetriedLeader({ trace }: FailoverRun, parts: readonly OutagePart[]): number | undefined {
  const leader = parts.at(-1)?.broker
  const earlierParts = parts.slice(0, -1)
  const hasWaitedInVain = earlierParts.some(({ wait }) => wait && wait.broker === leader && !hasResponse(trace, wait))
  if (hasWaitedInVain) return leader

  const previousPart = earlierParts.at(-1)
  if (previousPart?.kind !== 'backoff') return undefined
  const faultEndTimes = eventsOfKind(trace, HEALED).map((event) => timeOf(trace, event))
  const faultEndsInBackoff = faultEndTimes.some((at) => previousPart.from < at && at <= previousPart.to)
  return faultEndsInBackoff ? leader : undefined
}

/**
 * Returns what the first record that fails has waited for. Undefined unless it times out in a full buffer or in an
 * outage.
 */
function describeFirstFailure(run: FailoverRun, timers: readonly Timer[]): Wait | undefined {
  const { trace, records, failed, outages } = run
  // `failed` has the events at which records fail. A record’s `sent`, `blocked` and `ended` are events too.
  const record = records.find(({ ended }) => ended === failed[0])
  if (!record) return undefined
  const expiredKey = failingLimitOf(trace, timers, record.ended)
  if (!expiredKey) return undefined

  const range = { from: timeOf(trace, record.sent), to: timeOf(trace, record.ended) }
  // `isOfCount` says that the measure counts failures, and that this is the wait of the first. `deadline` is the
  // setting that ends it.
  const wait = { measure: 'failed', isOfCount: true, deadline: expiredKey } as const
  const waitsForMemory = expiredKey === 'max.block.ms' && hasKind(trace, record.blocked, AWAITS_MEMORY)
  if (waitsForMemory) return { ...wait, parts: [{ ...range, event: record.ended, ...FULL_BUFFER }] }

  const overlapping = outages.filter(
    ({ queue, from, to }) => queue === record.queue && from < range.to && to > range.from,
  )
  const parts = partsWithin(describeParts(run, overlapping.flatMap(run.partsOf)), range)
  const failsInOutage = parts.at(-1)?.to === range.to
  return failsInOutage ? { ...wait, parts } : undefined
}

/**
 * Describes each part with regard to the next one, which can show that the part’s setting has not decided its end. Such
 * a part is marked `isCutShort`, or gets a rule that the world owns.
 */
function describeParts(run: FailoverRun, parts: readonly OutagePart[]): WaitPart[] {
  return parts.map((part, index): WaitPart => {
    const described = labelOutagePart(run, part)
    // Only the next append moves a stuck high watermark. If a fault ends at the same time, that is a coincidence.
    if (part.kind === 'high watermark stuck') return { ...described, isCutShort: true }

    const next = parts.at(index + 1)
    if (!next) return described
    // A failure or a leader change interrupts the wait for a follower's backoff.
    const isBackoffInterrupted = part.kind === 'follower backs off' && (next.kind === 'election' || isDetection(next))
    if (isBackoffInterrupted) return { ...described, isCutShort: true }
    // A new controller starts the sessions again, so its election normally delays the detection of a failed broker. If
    // that detection ends without a timeout, as when the broker comes back, a faster election would have changed
    // nothing.
    if (part.kind === 'no controller' && isInterruptedDetection(run, next))
      return { ...described, rule: { id: part.kind, owner: 'world' } }
    return described
  })
}

/** Returns whether a broker has failed in this part, and the cluster has not noticed it yet. */
function isDetection({ kind }: OutagePart): boolean {
  return kind === 'leader failed' || kind === 'follower failed'
}

/** Returns whether a part is a detection that ends without a timeout, as when the broker comes back. */
function isInterruptedDetection(run: FailoverRun, part: OutagePart): boolean {
  return isDetection(part) && part.endEvent !== NO_EVENT && !findDetectionTimer(run, part)
}

/** Describes one part by itself: gives it a label, a timer and a rule. */
export function labelOutagePart(run: FailoverRun, part: OutagePart): WaitPart {
  const { kind, from, to, startEvent, endEvent } = part
  const timer = findTimer(run, part)
  const setting = findEndingSetting(run, part, timer)
  const rule: Rule = setting ? { id: kind, owner: 'setting', setting } : { id: kind, owner: 'world' }
  const { label, tone } = chooseLabel(run, part, timer)
  const event = endEvent === NO_EVENT ? startEvent : endEvent
  const error = kind === 'sequence gap' ? 'OUT_OF_ORDER_SEQUENCE_NUMBER' : undefined
  // A part without any event points to the first one of the run.
  return { label, from, to, event: Math.max(0, event), rule, timer, tone, error, isBacklog: kind === 'backlog' }
}

/** Returns the words that follow "waits for", and a color if the part does not take that of its rule. */
function chooseLabel(run: FailoverRun, part: OutagePart, timer: WaitTimer | undefined): { label: string; tone?: Tone } {
  const broker = brokerName(run.trace, part.broker)
  switch (part.kind) {
    case 'leader failed':
      return { label: timer ? 'detection' : broker }
    case 'follower failed':
      return { label: `${broker} in the ISR` }
    case 'election':
      return { label: 'the leader change', tone: 'changing' }
    case 'no controller':
      // With one replica, no controller could move the leader.
      return hasOneReplica(run) ? { label: broker } : { label: 'an active controller', tone: 'changing' }
    case 'no leader':
      return { label: 'an eligible leader' }
    case 'too few replicas':
      return { label: 'in-sync replicas' }
    case 'high watermark stuck':
      return { label: 'the high watermark' }
    case 'follower backs off':
      return { label: 'a follower’s backoff', tone: 'backoff' }
    case 'producer waits':
      return { label: `a response from ${broker}` }
    case 'backoff':
      return { label: 'a backoff', tone: 'backoff' }
    case 'backlog':
      return { label: 'earlier requests' }
    case 'sequence gap':
      return { label: 'rejected batches to expire' }
    case 'request':
      return { label: 'the last request', tone: 'pending' }
  }
}

function findTimer(run: FailoverRun, part: OutagePart): WaitTimer | undefined {
  if (part.wait) return findProducerTimer(run, part.wait)
  return isDetection(part) ? findDetectionTimer(run, part) : undefined
}

/**
 * Returns the timer that limits a wait of the producer. Undefined if the broker responds between its deadline and its
 * check.
 */
function findProducerTimer({ trace }: FailoverRun, wait: ProducerWait): WaitTimer | undefined {
  const timer = { ...timerOf(trace, wait), to: wait.to }
  if (hasResponse(trace, wait) && wait.to >= timer.deadline) return undefined
  // librdkafka shortens the timeout of a request, so that it ends together with its first record.
  return timer.key === 'delivery.timeout.ms' ? { ...timer, ownKey: 'request.timeout.ms' } : timer
}

/** Returns the timer whose expiry ends a detection: a follower's lag time, or a broker's session. */
function findDetectionTimer({ trace, input: { config } }: FailoverRun, part: OutagePart): WaitTimer | undefined {
  const { from, to, endEvent } = part
  // A timeout ends a detection with a change of the partition: a smaller ISR or a new leader.
  if (!hasKind(trace, endEvent, PARTITION)) return undefined

  if (hasRule(trace, endEvent, FOLLOWER_LAGS)) {
    // `trace.periods` has each time that a timer has run.
    const lagPeriod = trace.periods?.find(
      ({ timer, endEvent: ownEndEvent }) => timer === 'replica-lag' && ownEndEvent === endEvent,
    )
    // A trial records no periods. There, the start of the part stands for the last time that the follower caught up.
    const armedAt = lagPeriod?.armedAt ?? Math.min(from, to - config.lagTime)
    return { key: keys.lagTime, armedAt, deadline: armedAt + config.lagTime, to }
  }

  const fenceEvent = causeOf(trace, endEvent)
  const { setting } = ruleOf(trace, fenceEvent)
  if (!setting || !hasKind(trace, fenceEvent, SESSION)) return undefined
  // `armedByOf` returns the event that has last restarted the session, or -1 if it has run since the start.
  const armedAt = timeOf(trace, Math.max(0, armedByOf(trace, fenceEvent)))
  return { key: setting, armedAt, deadline: armedAt + config.sessionTimeout, to }
}

/** Returns the key of the setting that decides when a part ends, or undefined if no setting does. */
function findEndingSetting(run: FailoverRun, part: OutagePart, timer: WaitTimer | undefined): string | undefined {
  if (timer && endsByExpiry(run, part, timer)) return timer.key
  if (part.kind === 'no controller' && followsFetchTimeout(run, part)) return keys.quorumFetch
  if (part.kind === 'sequence gap') return 'delivery.timeout.ms'
  if (part.kind === 'follower backs off') return keys.fetchBackoff
  return undefined
}

/** Returns whether the expiry of its timer is what ends a part. */
function endsByExpiry(run: FailoverRun, part: OutagePart, timer: WaitTimer): boolean {
  // A detection only has a timer if that has expired.
  if (!part.wait) return true
  if (timer.to < timer.deadline) return false
  // Another broker can end the outage while the request to the old leader is still waiting. Its later timeout has then
  // decided nothing.
  const outageEndsFirst = timer.to > part.to && run.outages.some((outage) => outage.to === part.to)
  return !outageEndsFirst
}

/** Returns whether a time without a controller ends with an election that has waited for the quorum's fetch timeout. */
function followsFetchTimeout({ trace, input }: FailoverRun, { from, to, endEvent }: OutagePart): boolean {
  const { election, controllers } = input
  if (endEvent === NO_EVENT || controllers?.count === 1) return false
  // If the majority is back only at the start of the part, the fetch timeout has expired before.
  if (lacksMajorityIn(trace, { from: from - 1, to })) return false
  // `least` is the shortest time that an election takes, and `decidedBy` is the setting behind it. A scenario can
  // replace the fetch timeout with an election time of its own.
  return election.decidedBy === keys.quorumFetch && to - from >= election.least
}
