// Splits a gap, which is a time in which a partition is not read, into parts that say what the consumer group waits for.
// For example, a consumer crashes, and reads stop for 47 s. The parts are "the session of consumer 1" for 45 s, and then
// "the rebalance".
//
// The periods (readPeriods.ts) cover the whole run, and say what blocks the group. The parts of a gap are those
// periods, cut to the gap by `partsWithin`, with one refinement. While nothing blocks the group, it is `reading`, and
// can only lack new records. It then waits for whatever the producer waits for. So the parts of the producer's outages,
// which are the times in which no write is acknowledged, fill that time.

import { partsWithin, type Wait, type WaitPart } from '../../../../analysis/results/waits/wait.ts'
import { lengthOf } from '../../../../base/core/range.ts'
import type { Rule } from '../../../../base/core/trace/rules.ts'
import { hasKind, hasRule, NO_EVENT, ruleOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { termsOf } from '../../../../base/kafka/vocabulary.ts'
import { WAIT_EXPIRED } from '../../../../simulation/cluster/trace/consumerEvents.ts'
import { NO_RESPONSE, OLD_MEMBER } from '../../../../simulation/cluster/trace/consumerRules.ts'
import { settingKeys } from '../../../../simulation/group/input/settingKeys.ts'
import { POLL_TIMEOUT, REMOVED } from '../../../../simulation/group/trace/events.ts'
import type { OutagePart } from '../../results/outages.ts'
import { labelOutagePart } from '../../results/waits.ts'
import { brokerName } from '../../trace/queries.ts'
import { type ConsumerPart, isConsumerState, listReadPeriods, type ReadPart } from './readPeriods.ts'
import type { ReadGap, ReadRun } from './readRun.ts'

/**
 * Returns the waits that the picture shows. Those of the measure `readGap` are the gaps of the partition with the longest
 * one, the longest first. That of `unread` is the longest time for which a record stays unread, if that is unusual.
 */
export function readWaitsOf(run: ReadRun): Wait[] {
  const { gaps, longestGap, longestUnread, usualDelay: usualDelayMs } = run
  const waits = gaps
    .filter(({ partition }) => partition === longestGap.partition)
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .map((gap) => toWait(run, 'readGap', gap))
  if (longestUnread && lengthOf(longestUnread) > usualDelayMs) waits.push(toWait(run, 'unread', longestUnread))
  return waits
}

/** Returns the parts of a gap in order of time. Each starts where the previous one ends. */
export function readPartsOf(run: ReadRun, gap: ReadGap): ReadPart[] {
  const outagesInGap = run.outages.filter(
    ({ partition, from, to }) => partition === gap.partition && to > gap.from && from < gap.to,
  )
  const producerParts = outagesInGap.flatMap(run.partsOf)
  const parts: ReadPart[] = []
  for (const period of partsWithin(listReadPeriods(run)[gap.partition], gap)) {
    let coveredUntil = period.from

    // A wait for a leader goes on if the consumer also loses its coordinator meanwhile. The period then says
    // `no coordinator`, but the producer’s parts still show the missing leader. So the previous part is extended for as
    // long as they do.
    const previous = parts.at(-1)
    if (period.kind === 'no coordinator' && previous?.kind === 'no leader') {
      const [producerPart] = partsWithin(producerParts, period)
      if (producerPart?.kind === 'no leader' && producerPart.from === period.from) {
        parts[parts.length - 1] = { ...previous, to: producerPart.to, endEvent: producerPart.endEvent }
        coveredUntil = producerPart.to
      }
    }

    // The producer’s parts replace a `reading` period where they overlap it. The time between them stays `reading`.
    if (period.kind === 'reading') {
      for (const producerPart of partsWithin(producerParts, period)) {
        if (producerPart.from > coveredUntil) parts.push({ ...period, from: coveredUntil, to: producerPart.from })
        parts.push(producerPart)
        coveredUntil = producerPart.to
      }
    }

    if (coveredUntil < period.to) parts.push({ ...period, from: coveredUntil })
  }
  return parts
}

/** Returns whether a part is a wait for the group itself, and not for the cluster or the producer. */
export const isConsumerPart = (part: ReadPart): part is ConsumerPart => isConsumerState(part.kind)

/** Returns whether the group waits for the former member of a consumer that works. */
export const isOldMemberPart = (trace: Trace, part: ConsumerPart): boolean =>
  hasRule(trace, part.startEvent, OLD_MEMBER)

/** Returns the name of a consumer, by its index among the simulated ones. The first node of the trace is the coordinator. */
export function consumerName({ subjects }: Trace, consumer: number): string {
  const nodes = subjects.filter(({ kind }) => kind === 'node')
  return nodes[consumer + 1]?.name ?? `consumer ${consumer + 1}`
}

// How the parts are shown.

/** In these parts of an outage, the cluster accepts writes, and only the producer is behind. */
const PRODUCER_KINDS: readonly OutagePart['kind'][] = ['producer waits', 'backoff', 'backlog', 'request']

function toWait(run: ReadRun, measure: string, gap: ReadGap): Wait {
  const parts = readPartsOf(run, gap).map((part) => {
    if (isConsumerPart(part)) return labelConsumerPart(run.trace, part, gap)
    const labeledPart = labelOutagePart(run, part)
    return PRODUCER_KINDS.includes(part.kind) ? { ...labeledPart, label: 'the producer' } : labeledPart
  })
  return { measure, parts }
}

function labelConsumerPart(trace: Trace, part: ConsumerPart, gap: ReadGap): WaitPart {
  const { kind, from, to, startEvent, endEvent } = part
  const timer = endsBeforeTimeoutCheck(trace, part) ? undefined : part.timer
  // The timer has expired (`timer.to` is when it stops running), or it would end a part that lasts to the end of the
  // run.
  const endsByTimer = timer !== undefined && (timer.to >= timer.deadline || endEvent === NO_EVENT)
  // If the member is removed before its session expires, it has left by itself. Its session timer has decided nothing
  // then, so the part does not keep it.
  const leavesGroup = kind === 'session' && !endsByTimer && hasKind(trace, endEvent, REMOVED)
  // A wait for the next record ends with the delivery that ends the whole gap.
  const linkedEvent = kind === 'reading' ? gap.event : endEvent
  return {
    label: describeAwaited(trace, part),
    from,
    to,
    event: linkedEvent === NO_EVENT ? startEvent : linkedEvent,
    rule: findEndingRule(trace, part, endsByTimer ? timer.key : undefined),
    timer: leavesGroup ? undefined : timer,
    tone: kind === 'rebalance' ? 'changing' : undefined,
  }
}

/** A client checks its requests only now and then. So a wait can pass its deadline, and still end without a timeout. */
function endsBeforeTimeoutCheck(trace: Trace, { timer, startEvent, endEvent }: ConsumerPart): boolean {
  if (!timer || endEvent === NO_EVENT || !hasRule(trace, startEvent, NO_RESPONSE)) return false
  return timer.to >= timer.deadline && !hasKind(trace, endEvent, WAIT_EXPIRED)
}

/** Returns what ends a part: a setting, or else something in the simulated world, such as the end of a fault. */
function findEndingRule(trace: Trace, part: ConsumerPart, expiredKey: string | undefined): Rule {
  // `expiredKey` is the setting of the part’s own timer, if that ends it. POLL_TIMEOUT is the expiry of
  // max.poll.interval.ms.
  const setting = hasKind(trace, part.endEvent, POLL_TIMEOUT) ? settingKeys.maxPollInterval : expiredKey
  if (!setting) return { id: part.kind, owner: 'world' }
  // librdkafka has several timers with one key. The rule of the part's first event tells them apart.
  const startRule = ruleOf(trace, part.startEvent)
  return { id: startRule.setting ? startRule.id : part.kind, owner: 'setting', setting }
}

/** Returns the words that follow "waits for", such as `a response from broker 1`. */
export function describeAwaited(trace: Trace, part: ConsumerPart): string {
  if (isOldMemberPart(trace, part)) return `the old session of ${consumerName(trace, part.consumer)}`
  switch (part.kind) {
    case 'reading':
      return 'the next record'
    case 'session':
      return `the session of ${consumerName(trace, part.consumer)}`
    case 'rebalance':
      return 'the rebalance'
    case 'no consumer':
      return 'a consumer'
    case 'no coordinator':
      return 'a coordinator'
    case 'processing':
      return `the batch of ${consumerName(trace, part.consumer)}`
    case 'committing':
      return part.timer ? termsOf(trace, 'consumers').commit : 'a commit'
    case 'response':
      return `a response from ${brokerName(trace, part.broker)}`
    case 'setup':
      return `a connection to ${brokerName(trace, part.broker)}`
    case 'metadata':
      return 'metadata'
  }
}
