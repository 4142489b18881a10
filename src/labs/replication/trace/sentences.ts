// The description of each kind of partition event.

import { letterOf } from '../../../core/text/letter.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import * as kind from './events.ts'
import { describeRefusal, refusalCodes } from './refusals.ts'
import type { PartitionRuleId } from './rules.ts'

/**
 * An event. `broker` is the letter of the affected broker. `facts` holds the declared fields, followed by the remaining
 * values.
 */
export type PartitionEvent = {
  readonly kind: number
  readonly rule: PartitionRuleId
  readonly broker?: string | undefined
  readonly facts: readonly number[]
}

export const describePartitionEvent = (happened: PartitionEvent): string =>
  describers.get(happened.kind)?.(happened) ?? ''

type EventDescriber = (happened: PartitionEvent) => string

/** A step's notation without crash options, such as `c A`. */
const stepNotation = (step: number, broker: number): string =>
  `${stepKeywords[step] ?? ''}${broker === NONE ? '' : ` ${letterOf(broker)}`}`

const stepKeywords = ['p', 'f', 'fl', 'm', 's', 'c', 'd', 'r', 'pl']

/** Indexed by step kind. */
const stepDescriptions: readonly ((broker: string) => string)[] = [
  () => 'a producer sends a record',
  (broker) => `${broker} fetches`,
  (broker) => `${broker} fetches, and the answer is lost`,
  (broker) => `the leader drops ${broker} for being too many messages behind`,
  (broker) => `the leader drops ${broker} for being slow`,
  (broker) => `${broker} crashes`,
  (broker) => `the controller notices that ${broker} is gone`,
  (broker) => `${broker} is started again`,
  (broker) => `the leadership moves to ${broker}, the preferred leader`,
]

function describeStep({ facts }: PartitionEvent): string {
  const [nth = 0, step = 0, broker = NONE, ...kept] = facts
  const letter = broker === NONE ? '' : letterOf(broker)
  return `Step ${nth}, ${stepNotation(step, broker)}: ${stepDescriptions[step]?.(letter) ?? ''}${describeCrashOptions(kept)}.`
}

/** Describes what a crash step keeps. NONE means that a value is not specified. */
function describeCrashOptions([mark = NONE, end = NONE]: readonly number[]): string {
  const kept = [
    ...(end === NONE ? [] : [`its log up to offset ${end}`]),
    ...(mark === NONE ? [] : [`${mark} as the high watermark on its disk`]),
  ]
  return kept.length === 0 ? '' : `, and keeps ${kept.join(' and ')}`
}

function describeSkippedStep({ rule, facts }: PartitionEvent): string {
  const [nth = 0, step = 0, broker = NONE, why = 0, ...of] = facts
  if (rule === 'no-leader-found')
    return `Step ${nth}, ${stepNotation(step, broker)}: a producer finds no leader and waits; nothing is sent. ${describeRefusal(why, '', of)}`
  return `Step ${nth}, ${stepNotation(step, broker)}, is impossible here and is skipped. ${describeRefusal(why, broker === NONE ? '' : letterOf(broker), of)}`
}

function describeFetch({ broker, facts: [offset, lost, ...got] }: PartitionEvent): string {
  if (lost === 1) return `${broker} fetches at ${offset}, and the answer is lost.`
  return `${broker} fetches at ${offset}${got.length === 0 ? '' : ` and gets ${formatRecordIds(got)}`}.`
}

const describeLeaderWatermark: EventDescriber = ({ broker, facts: [from, to, minIsr] }) =>
  from === to
    ? `Its high watermark stays at ${to}: the ISR has fewer than min.insync.replicas=${minIsr}.`
    : `The high watermark of ${broker} rises from ${from} to ${to}.`

function describeIsrChange({ facts: [joined = NONE, ...members] }: PartitionEvent): string {
  const isr = `SR is ${members.length === 0 ? 'empty' : brokerLetters(members)}.`
  return joined === NONE ? `The I${isr}` : `${letterOf(joined)} joins: the I${isr}`
}

function describeBlockedWrites({ facts: [led, acks = 0, minIsr, ...members] }: PartitionEvent): string {
  if (led === 0) return 'Writes are blocked: when every crash is detected, no replica that may lead is up.'
  return `Writes are blocked: when every crash is detected and every live follower has fetched, the ISR is ${brokerLetters(members)}, too few for ${describeRequiredIsr(acks, minIsr)}.`
}

/** Describes the required ISR size. A negative `acks` means `all`. */
const describeRequiredIsr = (acks: number, minIsr = 1): string =>
  acks < 0 ? `min.insync.replicas=${minIsr}` : `${acks} acknowledgements`

const describeLoss = (ids: readonly number[], leader = 0): string =>
  `${are(ids)} lost: ${letterOf(leader)} leads without ${isOne(ids) ? 'it' : 'them'}.`

const describers = new Map<number, EventDescriber>([
  [kind.STEP, describeStep],
  [kind.SKIPPED, describeSkippedStep],
  [kind.SENT_TO_NOBODY, ({ facts: [record] }) => `A producer sends m${record} to nobody.`],
  [
    kind.RECORD_APPENDED,
    ({ broker, facts: [record, offset, epoch] }) =>
      `${broker} appends m${record} at offset ${offset} in epoch ${epoch}.`,
  ],
  [
    kind.ACKNOWLEDGED,
    ({ rule, facts }) =>
      rule === 'sent-blindly'
        ? `${formatRecordIds(facts)} counts as sent.`
        : `${formatRecordIds(facts)} ${are(facts)} acknowledged.`,
  ],
  [
    kind.FAILED_AFTER_APPEND,
    ({ facts }) =>
      `NOT_ENOUGH_REPLICAS_AFTER_APPEND (20): ${formatRecordIds(facts)} ${are(facts)} in the log, and the producer is told to try again. A retry is a second copy, unless the producer is idempotent (from 3.0.1 on by default).`,
  ],
  [
    kind.UNANSWERED,
    ({ rule, facts }) =>
      rule === 'leader-gone'
        ? `The leader is gone before it answers: whether ${formatRecordIds(facts)} ${are(facts)} written, the producer cannot know.`
        : `NOT_LEADER_OR_FOLLOWER (6; up to 2.5 NOT_LEADER_FOR_PARTITION): whoever took ${formatRecordIds(facts)} leads no more, and the producer cannot know whether ${isOne(facts) ? 'it is' : 'they are'} kept.`,
  ],
  [
    kind.ACKED_LOST,
    ({ rule, facts: [leader, ...ids] }) =>
      `${formatRecordIds(ids)} ${were(ids)} ${rule === 'sent-lost' ? 'sent' : 'acknowledged'} and ${describeLoss(ids, leader)}`,
  ],
  [
    kind.VISIBLE_LOST,
    ({ facts: [leader, ...ids] }) =>
      `A consumer may have read ${formatRecordIds(ids)}, which ${describeLoss(ids, leader)}`,
  ],
  [
    kind.LOST_NO_MORE,
    ({ facts: [leader = 0, ...ids] }) =>
      `${formatRecordIds(ids)} ${are(ids)} there again: ${letterOf(leader)} leads with ${isOne(ids) ? 'it' : 'them'}.`,
  ],
  [kind.REPLICA_FETCH, describeFetch],
  [
    kind.FOLLOWER_MARK,
    ({ broker, facts: [from, to] }) => `The answer brings the high watermark of ${broker} from ${from} to ${to}.`,
  ],
  [kind.LEADER_MARK, describeLeaderWatermark],
  [
    kind.LOG_CUT,
    ({ broker, facts: [end, ...ids] }) =>
      `${broker} cuts its log to offset ${end}: ${formatRecordIds(ids)} ${are(ids)} gone there.`,
  ],
  [kind.CRASHED, ({ broker, facts: [mark] }) => `${broker} crashes; on its disk the high watermark is ${mark}.`],
  [kind.LOG_LOST, ({ facts }) => `${formatRecordIds(facts)} ${were(facts)} not on its disk.`],
  [kind.RESTARTED, ({ broker, facts }) => `${broker} starts again with ${describeLog(facts)}.`],
  [
    kind.TOO_FAR_BEHIND,
    ({ broker, facts: [behind, limit] }) =>
      `${broker} is ${behind} behind, more than replica.lag.max.messages=${limit}.`,
  ],
  [kind.TOO_SLOW, ({ broker }) => `${broker} was not caught up for replica.lag.time.max.ms.`],
  [kind.IN_SYNC, describeIsrChange],
  [kind.LAST_STAYS, ({ broker }) => `${broker} stays in the ISR, as its last member.`],
  [
    kind.ELIGIBLE,
    ({ facts }) =>
      facts.length === 0
        ? 'No eligible leader replicas are left over.'
        : `Eligible leader replicas: ${brokerLetters(facts)}.`,
  ],
  [kind.POSITIONS_FORGOTTEN, ({ broker }) => `${broker} forgets what its followers hold.`],
  [kind.DETECTED, ({ facts: [broker = 0] }) => `The controller takes ${letterOf(broker)} for dead.`],
  [
    kind.ELECTED,
    ({ broker, facts: [epoch, up, ...log] }) =>
      `${broker} leads epoch ${epoch} with ${describeLog(log)}${up === 1 ? '' : ', though it is down too'}.`,
  ],
  [
    kind.OFFLINE,
    ({ facts: [unclean] }) =>
      `${unclean === 1 ? 'No replica is live' : 'No in-sync replica is live and unclean.leader.election.enable=false'}: the partition is offline.`,
  ],
  [kind.WRITES_BLOCKED, describeBlockedWrites],
  [kind.WRITES_GO_ON, () => 'Writes are blocked no more.'],
  [
    kind.WRITE_REFUSED,
    ({ facts }) =>
      `The record is refused, and nothing is written. ${describeRefusal(refusalCodes['not enough replicas'], '', facts)}`,
  ],
  [
    kind.STAYS_OUT,
    ({ rule, broker, facts: [offset, least] }) =>
      `${broker} does not join the ISR: it fetched at ${offset}, below ${rule === 'stays-out' ? `the high watermark ${least}` : `${least}, where the leader epoch starts`}.`,
  ],
])

const isOne = (ids: readonly number[]): boolean => ids.length === 1
const are = (ids: readonly number[]): string => (isOne(ids) ? 'is' : 'are')
const were = (ids: readonly number[]): string => (isOne(ids) ? 'was' : 'were')

/** Brokers as letters, in the order given. */
export const brokerLetters = (brokers: readonly number[]): string => brokers.map(letterOf).join('')

/** For example, `m0`, `m0 and m1` or `m0, m1 and m2`. */
export function formatRecordIds(ids: readonly number[]): string {
  const names = ids.map((id) => `m${id}`)
  const last = names.pop() ?? ''
  return names.length === 0 ? last : `${names.join(', ')} and ${last}`
}

const describeLog = (ids: readonly number[]): string =>
  ids.length === 0 ? 'an empty log' : `the log ${ids.map((id) => `m${id}`).join(', ')}`
