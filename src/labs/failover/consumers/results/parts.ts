// Splits a time without reads into what the group waits for.

import { partsWithin, type Wait, type WaitPart, type WaitTimer } from '../../../../analysis/results/waits/wait.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import { lengthOf } from '../../../../base/core/range.ts'
import { FAULT, HEALED } from '../../../../base/core/trace/eventKinds.ts'
import type { Rule } from '../../../../base/core/trace/rules.ts'
import {
  fieldOf,
  firstRowFrom,
  hasFieldNamed,
  hasKind,
  hasRule,
  rowsOfKind,
  ruleOf,
  subjectAt,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { consumerKey } from '../../../../base/kafka/settings/consumerKeys.ts'
import { termsOf } from '../../../../base/kafka/vocabulary.ts'
import { REQUEST_KEY, SETUP_KEY } from '../../../../simulation/cluster/input/settingKeys.ts'
import {
  COORDINATOR_FOUND,
  COORDINATOR_LOST,
  type ConsumerState,
  LEADER_FOUND,
  READS,
  type ReadState,
  WAIT_EXPIRED,
} from '../../../../simulation/cluster/trace/consumerEvents.ts'
import { JOIN_TIMEOUT, OLD_MEMBER } from '../../../../simulation/cluster/trace/consumerRules.ts'
import { PARTITION, QUORUM, ROLE } from '../../../../simulation/cluster/trace/events.ts'
import { keyInForce, settingKeys } from '../../../../simulation/group/input/settingKeys.ts'
import {
  ASSIGNED,
  BATCH_DONE,
  COMMIT_FAILED,
  POLL_TIMEOUT,
  REMOVED,
  STATE,
} from '../../../../simulation/group/trace/events.ts'
import type { OutagePart } from '../../results/outages.ts'
import { named } from '../../results/waits.ts'
import { brokerName } from '../../trace/rows.ts'
import type { ReadGap, ReadRun } from './readRun.ts'

export type ConsumerPart = Omit<OutagePart, 'kind' | 'wait'> & {
  readonly kind: ConsumerState
  readonly consumer: number
  readonly timer: WaitTimer | undefined
}
/** The others are those of the cluster and of the producer. */
export type ReadPart = ConsumerPart | OutagePart

/** The label, and the events that can end the state, the most telling first. */
const states: { readonly [state in ConsumerState]: readonly [label: string, ...ends: number[]] } = {
  reading: ['the next record'],
  session: ['the session of @', REMOVED, HEALED],
  rebalance: ['the rebalance', ASSIGNED],
  'no consumer': ['a consumer', HEALED, FAULT],
  'no coordinator': ['a coordinator', WAIT_EXPIRED, COORDINATOR_LOST, STATE],
  processing: ['the batch of @', POLL_TIMEOUT, BATCH_DONE],
  committing: ['a commit', WAIT_EXPIRED, COMMIT_FAILED, COORDINATOR_LOST, COORDINATOR_FOUND],
  response: ['a response from #', WAIT_EXPIRED, LEADER_FOUND, HEALED],
  setup: ['a connection to #', WAIT_EXPIRED, LEADER_FOUND, HEALED],
  metadata: ['metadata', LEADER_FOUND],
}

const isConsumerState = (state: string): state is ConsumerState => state in states
export const isConsumerPart = (part: ReadPart): part is ConsumerPart => isConsumerState(part.kind)

/** By its index among the simulated ones. The coordinator is the first node of the trace. */
export const consumerName = ({ subjects }: Trace, consumer: number): string =>
  subjects.filter(({ kind }) => kind === 'node')[consumer + 1]?.name ?? `consumer ${consumer + 1}`

/** The event of the same instant that explains a READS row, or else that row. */
function eventBehind(trace: Trace, row: number, kinds: readonly number[], consumer: number): number {
  const first = firstRowFrom(trace, timeOfRow(trace, row))
  const isRelated = (each: number): boolean => {
    const { name } = subjectAt(trace, each)
    if (hasFieldNamed(trace, each, 'partition'))
      return fieldOf(trace, each, 'partition') === fieldOf(trace, row, 'partition')
    return (
      !name.startsWith('consumer ') ||
      name === consumerName(trace, consumer < 0 ? fieldOf(trace, row, 'consumer') : consumer)
    )
  }
  for (const kind of kinds)
    for (let each = row - 1; each >= first; each--) if (hasKind(trace, each, kind) && isRelated(each)) return each
  return row
}

/** By partition, in order of time. */
const readPeriodsOf = memoize(({ trace, input }: ReadRun): ReadPart[][] => {
  const byPartition = groupBy(rowsOfKind(trace, READS), (row) => fieldOf(trace, row, 'partition'))
  const periodOf = (startRow: number, next = -1): ReadPart => {
    const [consumer, broker, armedAt, deadline] = ['consumer', 'broker', 'armedAt', 'deadline'].map((name) =>
      fieldOf(trace, startRow, name),
    )
    // The simulation writes no other word.
    const kind = wordAt(trace, startRow, 'state') as ReadState
    const [, ...ends] = isConsumerState(kind) ? states[kind] : ['']
    const endRow = next < 0 ? -1 : eventBehind(trace, next, [...ends, PARTITION, QUORUM, ROLE], consumer)
    const range = {
      broker,
      from: timeOfRow(trace, startRow),
      to: next < 0 ? trace.until : timeOfRow(trace, next),
      startRow,
      endRow,
    }
    if (!isConsumerState(kind)) return { kind, ...range }
    const ofRequest = consumerKey(ruleOf(trace, startRow).setting ?? (kind === 'setup' ? SETUP_KEY : REQUEST_KEY))
    const key = kind === 'session' ? keyInForce(settingKeys.sessionTimeout, input.group.world) : ofRequest
    // No single setting is the timeout of a JoinGroup or SyncGroup.
    const hasTimer = deadline < Infinity && !hasRule(trace, startRow, JOIN_TIMEOUT)
    return {
      kind,
      consumer,
      timer: hasTimer ? { key, armedAt, deadline, to: range.to } : undefined,
      ...range,
    }
  }
  return input.assignments.map((_, partition) => {
    const periods = (byPartition.get(partition) ?? []).flatMap((row, n, rows) =>
      withPendingAttempt(trace, periodOf(row, rows[n + 1])),
    )
    return input.group.world.consumers.length === 1 ? withWholeBatches(trace, periods) : periods
  })
})

/**
 * A request or a connection attempt can outlast the fault that has dropped its packets. The trace then only shows a wait
 * for metadata. If that attempt times out and the metadata follows soon, the time until the timeout is a part of its own.
 */
function withPendingAttempt(trace: Trace, period: ReadPart): ReadPart[] {
  if (period.kind !== 'metadata' || period.endRow < 0) return [period]
  const name = consumerName(trace, period.consumer)
  const secondHalf = firstRowFrom(trace, (period.from + period.to) / 2)
  for (let row = period.endRow; row >= secondHalf; row--) {
    if (!hasKind(trace, row, WAIT_EXPIRED) || subjectAt(trace, row).name !== name) continue
    const to = timeOfRow(trace, row)
    const armedAt = to - fieldOf(trace, row, 'waited')
    if (armedAt > period.from) continue
    const kind = wordAt(trace, row, 'api') === 'setup' ? 'setup' : 'response'
    const timer = { key: consumerKey(kind === 'setup' ? SETUP_KEY : REQUEST_KEY), armedAt, deadline: to, to }
    return [
      { ...period, kind, broker: fieldOf(trace, row, 'broker'), timer, to, endRow: row },
      { ...period, from: to },
    ]
  }
  return [period]
}

/**
 * After max.poll.interval.ms, a consumer leaves the group (AbstractCoordinator.handlePollTimeoutExpiry), and the trace
 * shows a rebalance. Nobody takes over from the only consumer, so that time is still a wait for its batch.
 */
function withWholeBatches(trace: Trace, periods: readonly ReadPart[]): ReadPart[] {
  const merged: ReadPart[] = []
  for (const period of periods) {
    const from = Math.max(period.from, merged.at(-1)?.to ?? 0)
    if (from > period.from && from >= period.to) continue
    const hasLeft = period.kind === 'processing' && hasKind(trace, period.endRow, POLL_TIMEOUT)
    merged.push({ ...period, from, ...(hasLeft && endOfBatch(trace, periods, period.endRow)) })
  }
  return merged
}

/** The batch that runs at `row` ends when it is done, or when its consumer fails. */
function endOfBatch(trace: Trace, periods: readonly ReadPart[], row: number): Pick<ReadPart, 'to' | 'endRow'> {
  const done = rowsOfKind(trace, BATCH_DONE).find((each) => each > row)
  const failed = periods.find(({ kind, startRow }) => kind === 'no consumer' && startRow > row)?.startRow
  const endRow = Math.min(done ?? Infinity, failed ?? Infinity)
  return endRow === Infinity ? { to: trace.until, endRow: -1 } : { to: timeOfRow(trace, endRow), endRow }
}

/** The parts are adjacent. A consumer that is ready waits for whatever the producer waits for. */
export function readPartsOf(run: ReadRun, gap: ReadGap): ReadPart[] {
  const outages = run.outages.filter(
    ({ partition, from, to }) => partition === gap.partition && to > gap.from && from < gap.to,
  )
  const ofProducer = outages.flatMap(run.partsOf)
  const parts: ReadPart[] = []
  for (const period of partsWithin(readPeriodsOf(run)[gap.partition], gap)) {
    let { from } = period
    // A wait for a leader goes on if the consumer also loses its coordinator meanwhile.
    const last = parts.at(-1)
    if (period.kind === 'no coordinator' && last?.kind === 'no leader') {
      const [rest] = partsWithin(ofProducer, period)
      if (rest?.kind === last.kind && rest.from === from) {
        parts[parts.length - 1] = { ...last, to: rest.to, endRow: rest.endRow }
        from = rest.to
      }
    }
    for (const part of period.kind === 'reading' ? partsWithin(ofProducer, period) : []) {
      if (part.from > from) parts.push({ ...period, from, to: part.from })
      parts.push(part)
      from = part.to
    }
    if (from < period.to) parts.push({ ...period, from })
  }
  return parts
}

/** Returns the parts, the one that decides most first. A timer counts from its start, because it runs during the parts before it. */
export function byReadInfluence(parts: readonly ReadPart[]): ReadPart[] {
  const influenceOf = (part: ReadPart): number =>
    part.to - ((isConsumerPart(part) ? part.timer?.armedAt : part.wait?.from) ?? part.from)
  return parts.toSorted((a, b) => influenceOf(b) - influenceOf(a))
}

/** Whether the group waits for the former member of a consumer that works. */
export const isOldMemberPart = (trace: Trace, { startRow }: ConsumerPart): boolean =>
  hasRule(trace, startRow, OLD_MEMBER)

function labelOf(trace: Trace, part: ConsumerPart): string {
  if (isOldMemberPart(trace, part)) return 'the old session of @'
  return part.kind === 'committing' && part.timer ? termsOf(trace, 'consumers').commit : states[part.kind][0]
}

function waitPartOf(run: ReadRun, part: ReadPart, gap: ReadGap): WaitPart {
  if (!isConsumerPart(part)) {
    const own = named(run, part)
    return ['producer waits', 'backoff', 'backlog', 'request'].includes(part.kind)
      ? { ...own, label: 'the producer' }
      : own
  }
  const { kind, from, to, timer, startRow, endRow } = part
  const label = labelOf(run.trace, part)
    .replace('#', brokerName(run.trace, part.broker))
    .replace('@', consumerName(run.trace, part.consumer))
  const expired = timer && (timer.to >= timer.deadline || endRow < 0) ? timer.key : undefined
  const setting = hasKind(run.trace, endRow, POLL_TIMEOUT) ? settingKeys.maxPollInterval : expired
  // librdkafka has several timers with one key. The rule of the READS row tells them apart.
  const ofTimer = ruleOf(run.trace, startRow)
  const id = ofTimer.setting ? ofTimer.id : kind
  const rule: Rule = setting ? { id, owner: 'setting', setting } : { id: kind, owner: 'world' }
  const end = kind === 'reading' ? gap.row : endRow
  return {
    label,
    from,
    to,
    row: end < 0 ? startRow : end,
    rule,
    // A member that leaves the group does not wait for its session, so that timer must not cover the parts before it.
    timer: kind === 'session' && !expired && hasKind(run.trace, endRow, REMOVED) ? undefined : timer,
    tone: kind === 'rebalance' ? 'changing' : undefined,
  }
}

/** For each measure, the longest first. */
export function readWaitsOf(run: ReadRun): Wait[] {
  const { gaps, longestGap, longestUnread, usualDelay } = run
  const waitOf = (measure: string, gap: ReadGap): Wait => ({
    measure,
    parts: readPartsOf(run, gap).map((part) => waitPartOf(run, part, gap)),
  })
  const shown = gaps
    .filter(({ partition }) => partition === longestGap.partition)
    .sort((a, b) => lengthOf(b) - lengthOf(a))
  return [
    ...shown.map((gap) => waitOf('readGap', gap)),
    ...(longestUnread && lengthOf(longestUnread) > usualDelay ? [waitOf('unread', longestUnread)] : []),
  ]
}
