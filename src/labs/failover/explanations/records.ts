// Explains why records are lost or written twice, why they are not, and why send() blocks.

import type { OutlineStep, WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { eventsOfKind, fieldOf, hasKind, ruleOf, subjectAt, timeOf } from '../../../base/core/trace/trace.ts'
import { effectiveValueOf } from '../../../base/kafka/settings/validation.ts'
import { APPENDED, AWAITS_MEMORY, KNOWN_AGAIN } from '../../../simulation/client/trace/producerEvents.ts'
import { effectOnBroker } from '../../../simulation/cluster/input/faultEffects.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { PARTITION, TRUNCATED } from '../../../simulation/cluster/trace/events.ts'
import { expiredRequestsOf } from '../results/failoverRun.ts'
import { findGapReporter } from '../results/renumbering.ts'
import { brokerName, isLockedIn } from '../trace/queries.ts'
import type { Facts } from './facts.ts'

const REQUEST_KEY = 'request.timeout.ms'
const DELIVERY_KEY = 'delivery.timeout.ms'
const BLOCK_KEY = 'max.block.ms'
const IDEMPOTENCE_KEY = 'enable.idempotence'

export function recordsAreLost(facts: Facts): WrittenExplanation | undefined {
  const reason = lossReasonsOf(facts).at(0)
  if (!reason) return undefined
  const [firstEvent] = facts.lost
  const firstStep = {
    event: firstEvent,
    text: 'A record counts as written, although the next leader will not have it.',
  }
  const steps = hasKind(facts.trace, facts.lossEvent, PARTITION) ? [firstStep, { event: facts.lossEvent }] : [firstStep]
  const isByDefault = reason.suspects?.includes('acks') && hasWeakDefaultAcks(facts)
  const text = isByDefault ? `${reason.text} That value of acks is the default of this release.` : reason.text
  return { ...reason, text, steps, ending: describeLoss(facts) }
}

function hasWeakDefaultAcks({ scenario, input }: Facts): boolean {
  return !input.config.waitsForIsr && effectiveValueOf(scenario.variants[0], 'acks', 'cluster')?.changed === false
}

/** Returns the step after which all lost records are gone: a truncation, an election, or else the last of these records. */
function describeLoss(facts: Facts): OutlineStep {
  const { trace, lost, lossEvent } = facts
  const lastEvent = lost.reduce((last, event) => Math.max(last, event))
  if (lossEvent > lastEvent && hasKind(trace, lossEvent, PARTITION)) {
    const leader = capitalize(brokerName(trace, fieldOf(trace, lossEvent, 'leader')))
    return {
      event: lossEvent,
      text: `${leader} becomes the leader without records that count as written, so they are lost.`,
    }
  }
  const append = findLostAppend(facts)
  const isOfWriter = (event: EventIndex): boolean =>
    append !== undefined && subjectAt(trace, event).host === subjectAt(trace, append).host
  const truncation = eventsOfKind(trace, TRUNCATED).find(
    (event) => event > lastEvent && event >= lossEvent && isOfWriter(event),
  )
  if (truncation === undefined)
    return { event: lastEvent, text: 'The last of the records that the current leader never gets is lost.' }
  const broker = capitalize(subjectAt(trace, truncation).name)
  return { event: truncation, text: `${broker} deletes the records that the new leader lacks, so they are lost.` }
}

/** Returns the reasons for the first lost record, the most important first. Empty if no record is lost. */
export function lossReasonsOf(facts: Facts): WrittenExplanation[] {
  const { trace, lost, lossEvent, setting, input } = facts
  if (lossEvent < 0) return []
  const acks = setting('acks')
  const isolated = input.config.waitsForIsr ? undefined : findIsolatedWriter(facts)
  if (isolated !== undefined) return [isolatedLeaderLosesRecords(facts, isolated)]
  if (hasKind(trace, lossEvent, TRUNCATED))
    return [
      {
        text: `The old leader does not know yet that it was replaced. With ${acks}, it accepts records on its own, and deletes them when it follows the new leader.`,
        suspects: ['acks', 'metadataDelay', 'metadataSpread'],
      },
    ]
  if (!hasKind(trace, lossEvent, PARTITION))
    return [
      { text: `With ${acks}, the producer does not notice that its records never reach a leader.`, suspects: ['acks'] },
    ]

  const leader = brokerName(trace, fieldOf(trace, lossEvent, 'leader'))
  if (lossEvent < lost[0] && !input.config.waitsForIsr)
    return [
      {
        text: `The old leader does not know yet that ${leader} has replaced it. With ${acks}, it still accepts records, which ${leader} never gets.`,
        suspects: ['acks', 'metadataSpread'],
      },
    ]
  const countsTooEarly: WrittenExplanation = {
    text: `With ${acks}, the records count as written before ${leader} has them. ${capitalize(leader)} then becomes the leader without those records.`,
    suspects: ['acks', keys.minIsr],
  }
  const { setting: allowedBy } = ruleOf(trace, lossEvent)
  if (!allowedBy) return [countsTooEarly]
  const leadsOutOfSync: WrittenExplanation = {
    text: `No in-sync replica is available, and ${setting(allowedBy)} lets ${leader} become the leader, although it lacks the newest records.`,
    suspects: [allowedBy, keys.minIsr],
  }
  return input.config.waitsForIsr ? [leadsOutOfSync] : [leadsOutOfSync, countsTooEarly]
}

function isolatedLeaderLosesRecords(
  { trace, input, lost, setting, timersOf }: Facts,
  broker: number,
): WrittenExplanation {
  const [acks, name] = [setting('acks'), brokerName(trace, broker)]
  const sinceLoss = { from: timeOf(trace, lost[0]), to: trace.until }
  // With acks=0, the records that wait at a locked partition are lost too.
  if (input.producer.config.acknowledged && isLockedIn(trace, broker, sinceLoss))
    return {
      text: `With ${acks}, the isolated ${name} accepts records that the next leader never gets. It stops only when it tries to shrink the ISR after ${setting(keys.lagTime)}, and has to wait for ZooKeeper.`,
      timers: timersOf(keys.lagTime),
      suspects: ['acks', keys.lagTime],
      about: ['faults'],
    }
  return {
    text: `With ${acks}, the isolated ${name} keeps accepting records that no follower gets. Another broker becomes the leader without those records.`,
    suspects: ['acks'],
    about: ['faults'],
  }
}

/** Returns the event at which a broker appends the first lost record, if one does. */
function findLostAppend({ trace, records, lost }: Facts): EventIndex | undefined {
  const { batch } = records.find(({ ended }) => ended === lost[0]) ?? {}
  return eventsOfKind(trace, APPENDED).findLast((each) => fieldOf(trace, each, 'batch') === batch)
}

/** Returns the broker that appended the first lost record while it was isolated, or too shortly before to replicate it. */
function findIsolatedWriter(facts: Facts): number | undefined {
  const { trace, input, usualWait } = facts
  const event = findLostAppend(facts)
  if (event === undefined) return undefined
  const [{ host }, now] = [subjectAt(trace, event), timeOf(trace, event)]
  const isolations = input.faults.filter(({ kind }) => effectOnBroker(kind).state === 'isolated')
  return isolations.find(({ broker, at, until }) => broker === host && at - usualWait <= now && now < until)?.broker
}

export function oldLeaderCannotAcknowledge({ trace, input, lost, failed }: Facts): WrittenExplanation | undefined {
  if (!input.config.waitsForIsr || lost.length + failed.length > 0) return undefined
  if (eventsOfKind(trace, TRUNCATED).length === 0) return undefined
  return {
    text: 'With acks=all, the old leader cannot acknowledge records that its followers do not have. So the producer sends them again, and the new leader writes them.',
  }
}

export function retryWritesAgain(facts: Facts): WrittenExplanation | undefined {
  const { duplicates, input, setting, timersOf } = facts
  if (duplicates.length === 0) return undefined
  if (input.producer.config.idempotent) return retryHasNewNumber(facts)
  const suspects = [IDEMPOTENCE_KEY, REQUEST_KEY, 'retries']
  if (expiredRequestsOf(facts).length === 0)
    return {
      text: `A request fails after the leader has written its records, so the producer sends them again. With ${setting(IDEMPOTENCE_KEY)}, each retry adds a copy.`,
      suspects,
    }
  return {
    text: `The producer sends a batch again after ${setting(REQUEST_KEY)}, although the leader writes it. With ${setting(IDEMPOTENCE_KEY)}, each retry adds a copy.`,
    timers: timersOf(REQUEST_KEY),
    suspects,
  }
}

export function lateRequestIsStored(facts: Facts): WrittenExplanation | undefined {
  const { reordered, input, setting, timersOf } = facts
  if (reordered.length === 0 || input.producer.config.retries > 0) return undefined
  if (expiredRequestsOf(facts).length === 0) return undefined
  return {
    text: `The producer gives up on its requests after ${setting(REQUEST_KEY)}, and sends newer records on a new connection. The leader stores those first, and then reads a request that still waits on the old connection.`,
    timers: timersOf(REQUEST_KEY),
    suspects: [REQUEST_KEY, 'max.in.flight.requests.per.connection'],
  }
}

export function retryOvertakes({ reordered, setting }: Facts): WrittenExplanation | undefined {
  if (reordered.length === 0) return undefined
  return {
    text: `Several batches of a partition are under way, and the producer sends some of them again. With ${setting(IDEMPOTENCE_KEY)}, the leader stores them in the order in which they arrive.`,
    suspects: [IDEMPOTENCE_KEY, 'max.in.flight.requests.per.connection', 'retries'],
  }
}

function retryHasNewNumber(facts: Facts): WrittenExplanation {
  const { setting, timersOf } = facts
  const reporter = findGapReporter(facts)
  if (reporter === undefined)
    return {
      text: `When the producer gives up on a batch (${setting(DELIVERY_KEY)}), its other batches get new sequence numbers. So the leader does not recognize their retries.`,
      timers: timersOf(DELIVERY_KEY),
      suspects: [DELIVERY_KEY],
    }
  return {
    text: `${capitalize(reporter)} rejects a batch with OUT_OF_ORDER_SEQUENCE_NUMBER, so the producer gives its unacknowledged batches new sequence numbers. A leader that already has such a batch writes the retry too.`,
    timers: expiredRequestsOf(facts).length > 0 ? timersOf(REQUEST_KEY) : [],
    suspects: [REQUEST_KEY, 'metadataDelay', 'metadataSpread'],
  }
}

export function leaderRecognizesRetry({ trace, duplicates }: Facts): WrittenExplanation | undefined {
  if (duplicates.length > 0 || eventsOfKind(trace, KNOWN_AGAIN).length === 0) return undefined
  return {
    text: 'The producer sends batches again that are already in the log. With idempotence, the leader recognizes their sequence numbers and does not write them twice.',
  }
}

export function sendBlocks({ trace, blocked, setting, timersOf }: Facts): WrittenExplanation | undefined {
  if (!blocked) return undefined
  const timers = timersOf(BLOCK_KEY)
  if (!hasKind(trace, blocked.record.blocked, AWAITS_MEMORY))
    return {
      text: `The producer has no metadata for the topic, so send() blocks for up to ${setting(BLOCK_KEY)}.`,
      timers,
      suspects: [BLOCK_KEY],
      about: ['faults'],
    }
  return {
    text: `The records that wait for the leader fill ${setting('buffer.memory')}. After that, each send() blocks for up to ${setting(BLOCK_KEY)}.`,
    timers,
    suspects: ['buffer.memory', BLOCK_KEY, 'rate', 'recordEvery', 'recordSize'],
  }
}
