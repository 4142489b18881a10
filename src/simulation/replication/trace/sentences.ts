// The description of each kind of partition event.

import { formatCount } from '../../../base/core/text/grammar.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { CRASH, crashOf, KEEP_ALL, stepOf } from '../input/schedule.ts'
import * as kind from './events.ts'
import { formatBrokers, formatRecordIds, itOrThem, recordsAre } from './names.ts'
import { describeRefusal, refusalCodes } from './refusals.ts'
import type { PartitionRuleId } from './rules.ts'
import { describeStep, stepInWords } from './stepWords.ts'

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

/** One short sentence, and further facts if there are any. */
export type PartitionEventText = readonly [sentence: string, details?: string]

export const eventText = (event: PartitionEvent): PartitionEventText => describers.get(event.kind)?.(event) ?? ['']

/** The sentence of an event, followed by its details. */
export const describePartitionEvent = (event: PartitionEvent): string => eventText(event).join(' ')

type EventDescriber = (event: PartitionEvent) => PartitionEventText

function describeTakenStep({
  facts: [nth, what, broker, watermark = NONE, end = NONE],
}: PartitionEvent): PartitionEventText {
  const kept = (offset: number): number => (offset === NONE ? KEEP_ALL : offset)
  const step = what === CRASH ? crashOf(broker, kept(watermark), kept(end)) : stepOf(what, broker === NONE ? 0 : broker)
  return [`Step ${nth}: ${describeStep(step)}.`]
}

function describeSkippedStep({ rule, facts: [nth, what, host, why, ...values] }: PartitionEvent): PartitionEventText {
  const broker = host === NONE ? 0 : host
  const reason = describeRefusal(why, letterOf(broker), values)
  if (rule === 'no-leader-found')
    return [`Step ${nth}: The producer waits for a leader, and does not send the record. ${reason}`]
  return [`Step ${nth}, "${stepInWords(stepOf(what, broker))}", is skipped. ${reason}`]
}

function describeFetch({ broker, facts: [offset, lost, ...ids] }: PartitionEvent): PartitionEventText {
  if (lost === 1) return [`${broker} fetches from offset ${offset}, but the response is lost.`]
  return [`${broker} fetches from offset ${offset}${ids.length === 0 ? '' : ` and gets ${formatRecordIds(ids)}`}.`]
}

function describeAcknowledgment({ rule, facts }: PartitionEvent): PartitionEventText {
  if (rule === 'sent-blindly') return [`The producer considers ${formatRecordIds(facts)} sent.`]
  return [`${recordsAre(facts)} acknowledged${rule === 'acked-at-append' ? ' before any follower has it' : ''}.`]
}

function describeUnknownOutcome({ rule, facts }: PartitionEvent): PartitionEventText {
  const unknown = `The producer cannot know whether ${recordsAre(facts)} stored.`
  if (rule === 'leader-gone') return [unknown, 'The leader crashed before it responded.']
  return [
    unknown,
    'The former leader responds with NOT_LEADER_OR_FOLLOWER (6), named NOT_LEADER_FOR_PARTITION up to Kafka 2.5.',
  ]
}

/** Takes the fields of a WRITES_BLOCKED event. A negative `acks` means `all`. */
export function describeBlockedWrites([hasLeader, acks, minIsr, ...isr]: readonly number[]): PartitionEventText {
  if (hasLeader === 0) return ['Writes are blocked because no running replica can be elected.']
  return [
    `Writes are blocked because too few replicas remain for ${acks < 0 ? `min.insync.replicas=${minIsr}` : `acks=${acks}`}.`,
    `The ISR is ${formatBrokers(isr)} once all crashes are detected and all running followers have caught up.`,
  ]
}

const describeLog = (ids: readonly number[]): string =>
  ids.length === 0 ? 'an empty log' : `${formatRecordIds(ids)} in its log`

const describers = new Map<number, EventDescriber>([
  [kind.STEP, describeTakenStep],
  [kind.SKIPPED, describeSkippedStep],
  [kind.SENT_TO_NOBODY, ({ facts: [record] }) => [`The producer sends m${record}, but no leader receives it.`]],
  [
    kind.RECORD_APPENDED,
    ({ broker, facts: [record, offset, epoch] }) => [
      `${broker} appends m${record}.`,
      `The record has offset ${offset} and leader epoch ${epoch}.`,
    ],
  ],
  [kind.ACKNOWLEDGED, describeAcknowledgment],
  [
    kind.FAILED_AFTER_APPEND,
    ({ facts }) => [
      `${recordsAre(facts)} in the log, but the producer gets NOT_ENOUGH_REPLICAS_AFTER_APPEND (20).`,
      'A retry creates a duplicate unless the producer is idempotent (the default since Kafka 3.0.1).',
    ],
  ],
  [kind.UNANSWERED, describeUnknownOutcome],
  [
    kind.ACKED_LOST,
    ({ rule, facts: [leader, ...ids] }) => [
      `The ${rule === 'sent-lost' ? 'sent' : 'acknowledged'} ${ids.length === 1 ? 'record' : 'records'} ${recordsAre(ids)} lost because ${rule === 'last-copy-lost' ? 'no replica has' : `the new leader ${letterOf(leader)} lacks`} ${itOrThem(ids)}.`,
    ],
  ],
  [
    kind.VISIBLE_LOST,
    ({ facts: [leader, ...ids] }) => [
      `A consumer may have read ${formatRecordIds(ids)}, but the new leader ${letterOf(leader)} lacks ${itOrThem(ids)}.`,
    ],
  ],
  [
    kind.LOST_NO_MORE,
    ({ facts: [leader, ...ids] }) => [
      `${recordsAre(ids)} available again because the new leader ${letterOf(leader)} has ${itOrThem(ids)}.`,
    ],
  ],
  [kind.REPLICA_FETCH, describeFetch],
  [
    kind.FOLLOWER_MARK,
    ({ broker, facts: [from, to] }) => [
      `${broker} learns from the response that more records are committed. Its high watermark moves from ${from} to ${to}.`,
    ],
  ],
  [
    kind.LEADER_MARK,
    ({ broker, facts: [from, to, minIsr] }) => [
      from === to
        ? `The high watermark stays at ${to} because the ISR is smaller than min.insync.replicas=${minIsr}.`
        : `The high watermark of ${broker} advances from ${from} to ${to}.`,
    ],
  ],
  [
    kind.LOG_CUT,
    ({ broker, facts: [end, ...ids] }) => [
      `${broker} truncates its log to offset ${end}, which removes ${formatRecordIds(ids)}.`,
    ],
  ],
  [
    kind.CRASHED,
    ({ broker, facts: [watermark] }) => [`${broker} crashes.`, `Its high watermark on disk is ${watermark}.`],
  ],
  [
    kind.LOG_LOST,
    ({ broker, facts }) => [`${broker} loses ${formatRecordIds(facts)}, which it had not flushed to disk.`],
  ],
  [kind.RESTARTED, ({ broker, facts }) => [`${broker} restarts with ${describeLog(facts)}.`]],
  [
    kind.TOO_FAR_BEHIND,
    ({ broker, facts: [behind, limit] }) => [
      `${broker} lags by ${formatCount(behind, 'record')}, more than replica.lag.max.messages=${limit}.`,
    ],
  ],
  [kind.TOO_SLOW, ({ broker }) => [`${broker} has not caught up within replica.lag.time.max.ms.`]],
  [
    kind.IN_SYNC,
    ({ facts: [joined, ...isr] }) => [
      `${joined === NONE ? 'The ISR' : `${letterOf(joined)} joins the ISR, which`} is now ${formatBrokers(isr)}.`,
    ],
  ],
  [kind.LAST_STAYS, ({ broker }) => [`${broker} stays in the ISR as its last member.`]],
  [
    kind.ELIGIBLE,
    ({ facts }) => [
      `The set of replicas that can be elected from outside the ISR (the ELR) is now ${formatBrokers(facts)}.`,
    ],
  ],
  [kind.POSITIONS_FORGOTTEN, ({ broker }) => [`${broker} forgets how far its followers have fetched.`]],
  [kind.DETECTED, ({ facts: [broker] }) => [`The controller marks ${letterOf(broker)} as failed.`]],
  [
    kind.ELECTED,
    ({ broker, facts: [epoch, up, ...log] }) => [
      `${broker} becomes the leader with ${describeLog(log)}${up === 1 ? '' : ', although it is down'}.`,
      `The leader epoch is ${epoch}.`,
    ],
  ],
  [
    kind.OFFLINE,
    ({ facts: [unclean] }) => [
      `The partition is offline because no ${unclean === 1 ? 'replica is running' : 'in-sync replica is running and unclean.leader.election.enable=false'}.`,
    ],
  ],
  [kind.WRITES_BLOCKED, ({ facts }) => describeBlockedWrites(facts)],
  [kind.WRITES_GO_ON, () => ['Writes are no longer blocked.']],
  [
    kind.WRITE_REFUSED,
    ({ facts }) => [
      'The leader rejects the write with NOT_ENOUGH_REPLICAS (19).',
      describeRefusal(refusalCodes['not enough replicas'], '', facts),
    ],
  ],
  [
    kind.STAYS_OUT,
    ({ rule, broker, facts: [offset, least] }) => [
      `${broker} cannot join the ISR because its offset ${offset} is below the ${rule === 'stays-out' ? 'high watermark' : 'epoch start offset'} ${least}.`,
    ],
  ],
])
