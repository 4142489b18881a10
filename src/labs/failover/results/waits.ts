// The outages of the partition that is shown, as waits.

import { partsWithin, type Wait, type WaitPart, type WaitTimer } from '../../../analysis/results/waits/wait.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { lengthOf } from '../../../base/core/range.ts'
import type { Timer } from '../../../base/core/timers.ts'
import { HEALED } from '../../../base/core/trace/eventKinds.ts'
import type { Rule } from '../../../base/core/trace/rules.ts'
import { armedByOf, causeOf, hasKind, hasRule, rowsOfKind, ruleOf, timeOfRow } from '../../../base/core/trace/trace.ts'
import { AWAITS_MEMORY } from '../../../simulation/client/trace/producerEvents.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { PARTITION, SESSION } from '../../../simulation/cluster/trace/events.ts'
import { FOLLOWER_LAGS } from '../../../simulation/cluster/trace/rules.ts'
import { failingLimitOf } from '../../shared/client/results/deadline.ts'
import { FULL_BUFFER } from '../../shared/client/results/recordTime.ts'
import { brokerName } from '../trace/rows.ts'
import { type FailoverRun, hasOneReplica } from './failoverRun.ts'
import { lacksMajorityIn, type OutagePart } from './outages.ts'
import { hasResponse, type ProducerWait, timerOf } from './producerWaits.ts'

const words: { readonly [kind in OutagePart['kind']]: readonly [label: string, tone?: Tone] } = {
  'leader failed': ['detection'],
  'follower failed': ['# in the ISR'],
  election: ['the leader change', 'changing'],
  'no controller': ['an active controller', 'changing'],
  'no leader': ['an eligible leader'],
  'too few replicas': ['in-sync replicas'],
  'high watermark stuck': ['the high watermark'],
  'follower backs off': ['a follower’s backoff', 'backoff'],
  'producer waits': ['a response from #'],
  backoff: ['a backoff', 'backoff'],
  backlog: ['earlier requests'],
  'sequence gap': ['rejected batches to expire'],
  request: ['the last request', 'pending'],
}

const endingKeys: { readonly [kind in OutagePart['kind']]?: string } = {
  'sequence gap': 'delivery.timeout.ms',
  'follower backs off': keys.fetchBackoff,
}

/** The session or the lag time that ends a part, if one does. */
function detectionTimerOf(
  { trace, input: { config } }: FailoverRun,
  { from, to, endRow }: OutagePart,
): WaitTimer | undefined {
  if (!hasKind(trace, endRow, PARTITION)) return undefined
  const timer = (key: string, armedAt: number, length: number): WaitTimer => ({
    key,
    armedAt,
    deadline: armedAt + length,
    to,
  })
  if (hasRule(trace, endRow, FOLLOWER_LAGS)) {
    // A trial records no periods. There, the start of the part stands for the last time that the follower caught up.
    const period = trace.periods?.find((each) => each.timer === 'replica-lag' && each.endRow === endRow)
    return timer(keys.lagTime, period?.armedAt ?? Math.min(from, to - config.lagTime), config.lagTime)
  }
  const fenced = causeOf(trace, endRow)
  const { setting } = ruleOf(trace, fenced)
  if (!setting || !hasKind(trace, fenced, SESSION)) return undefined
  return timer(setting, timeOfRow(trace, Math.max(0, armedByOf(trace, fenced))), config.sessionTimeout)
}

/** Undefined if the broker responds between the deadline and its check, so that the timer never expires. */
function producerTimerOf({ trace }: FailoverRun, wait: ProducerWait): WaitTimer | undefined {
  const timer = { ...timerOf(trace, wait), to: wait.to }
  if (hasResponse(trace, wait) && wait.to >= timer.deadline) return undefined
  return timer.key === 'delivery.timeout.ms' ? { ...timer, ownKey: 'request.timeout.ms' } : timer
}

const isDetection = ({ kind }: OutagePart): boolean => kind === 'leader failed' || kind === 'follower failed'

/**
 * Names each part with regard to the next one. A failure or a leader change interrupts the wait for a follower's backoff.
 * A new controller starts the sessions again. If something else ends that detection, its election has delayed nothing.
 */
function namedParts(run: FailoverRun, parts: readonly OutagePart[]): WaitPart[] {
  return parts.map((part, n) => {
    const next = parts.at(n + 1)
    const isInterrupted = next && next.endRow >= 0 && isDetection(next) && !detectionTimerOf(run, next)
    const own = named(run, part)
    // The next append moves the high watermark, so a repair at that time is a coincidence.
    if (part.kind === 'high watermark stuck') return { ...own, isCutShort: true }
    if (part.kind === 'follower backs off' && next && (next.kind === 'election' || isDetection(next)))
      return { ...own, isCutShort: true }
    return part.kind === 'no controller' && isInterrupted ? { ...own, rule: { id: part.kind, owner: 'world' } } : own
  })
}

export function named(run: FailoverRun, part: OutagePart): WaitPart {
  const { kind, from, to, startRow, endRow, wait } = part
  const timer = wait ? producerTimerOf(run, wait) : isDetection(part) ? detectionTimerOf(run, part) : undefined
  const isOver = run.outages.some((outage) => outage.to === to)
  const waitsForBroker = kind === 'no controller' ? hasOneReplica(run) : kind === 'leader failed' && !timer
  const [label, tone] = waitsForBroker ? ['#'] : words[kind]
  // Another broker can end the outage while the request to the old leader is still waiting.
  const hasExpired = timer && !(wait && (timer.to < timer.deadline || (timer.to > to && isOver)))
  const { election, controllers } = run.input
  // If the majority is back only at the start of the part, the fetch timeout has expired before.
  const isElection =
    kind === 'no controller' &&
    endRow >= 0 &&
    controllers?.count !== 1 &&
    !lacksMajorityIn(run.trace, { from: from - 1, to })
  const followsFetchTimeout = isElection && election.decidedBy === keys.quorumFetch && to - from >= election.least
  const setting = hasExpired ? timer.key : followsFetchTimeout ? keys.quorumFetch : endingKeys[kind]
  const rule: Rule = setting ? { id: kind, owner: 'setting', setting } : { id: kind, owner: 'world' }
  const error = kind === 'sequence gap' ? 'OUT_OF_ORDER_SEQUENCE_NUMBER' : undefined
  const row = Math.max(0, endRow < 0 ? startRow : endRow)
  return {
    label: label.replace('#', brokerName(run.trace, part.broker)),
    from,
    to,
    row,
    rule,
    timer,
    tone,
    error,
    isBacklog: kind === 'backlog',
  }
}

/**
 * The leader that ends an outage, if the producer has tried it before without success. Either it has waited for a response, or
 * it is still in its last backoffs when a fault ends.
 */
function retriedLeaderOf({ trace }: FailoverRun, parts: readonly OutagePart[]): number | undefined {
  const leader = parts.at(-1)?.broker
  const hasWaited = parts.slice(0, -1).some(({ wait }) => wait && wait.broker === leader && !hasResponse(trace, wait))
  const before = parts.at(-2)
  const hasBackedOff =
    before?.kind === 'backoff' &&
    rowsOfKind(trace, HEALED).some((row) => before.from < timeOfRow(trace, row) && timeOfRow(trace, row) <= before.to)
  return hasWaited || hasBackedOff ? leader : undefined
}

/** The longest first. */
export function waitsOf(run: FailoverRun, timers: readonly Timer[]): Wait[] {
  const shown = run.outages.filter(({ queue }) => queue === run.longest?.queue)
  const outages = shown
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .map((outage) => {
      const parts = run.partsOf(outage)
      return {
        measure: 'outage',
        parts: namedParts(run, parts),
        respondingNode: outage.next && retriedLeaderOf(run, parts),
      }
    })
  return [...outages, ...waitsOfFailure(run, timers)]
}

/** What the first record that fails has waited for. Empty if it did not wait in an outage. */
function waitsOfFailure(run: FailoverRun, timers: readonly Timer[]): Wait[] {
  const { trace, records, failed, outages } = run
  const record = records.find(({ ended }) => ended === failed[0])
  if (!record) return []
  const range = { from: timeOfRow(trace, record.sent), to: timeOfRow(trace, record.ended) }
  const deadline = failingLimitOf(trace, timers, record.ended)
  const wait = { measure: 'failed', isOfCount: true, deadline } as const
  if (deadline === 'max.block.ms' && hasKind(trace, record.blocked, AWAITS_MEMORY))
    return [{ ...wait, parts: [{ ...range, row: record.ended, ...FULL_BUFFER }] }]
  const own = outages.filter(({ queue, from, to }) => queue === record.queue && from < range.to && to > range.from)
  const parts = partsWithin(namedParts(run, own.flatMap(run.partsOf)), range)
  return deadline && parts.at(-1)?.to === range.to ? [{ ...wait, parts }] : []
}
