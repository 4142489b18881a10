// Explains why records fail: which limit ends them, and what they were waiting for. One fault can fail records in
// several ways: a killed broker is still the leader of some partitions, and the leaders of the others still wait for it
// as their follower.

import { countedEpisode, type Episode } from '../../../analysis/results/explanations/makeup.ts'
import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasRule,
  ruleOf,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { errorPhrase } from '../../../base/kafka/vocabulary.ts'
import { BATCH } from '../../../simulation/client/trace/producerEvents.ts'
import { QUEUE_FULL } from '../../../simulation/client/trace/producerRules.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { errorOf } from '../../shared/client/results/batchError.ts'
import { type FailoverRun, hasOneReplica } from '../results/failoverRun.ts'
import { lacksMajorityIn, type Outage, type OutagePart } from '../results/outages.ts'
import { keepsReconnecting } from '../results/reconnectRace.ts'
import { type ProducedRecord, totalCountOf } from '../results/records.ts'
import type { Facts } from './facts.ts'
import { leaderIsTooFar } from './producer.ts'
import { HASTY_RESTART, isHastyRestart } from './replicas.ts'

type Obstacle = { readonly part: OutagePart; readonly text: string; readonly count: number }

/** More obstacles than this make the text too long, so only the most frequent ones are named. */
const MAX_OBSTACLES = 2

/** Returns the failures as episodes. Those that one rule ends have the same mechanism. */
export function listFailureEpisodes({ trace, records, failed }: Facts): Episode[] {
  const recordsByEnd = groupBy(records, ({ ended }) => ended)
  return [...new Set(failed)].map((event) => {
    const count = totalCountOf(recordsByEnd.get(event) ?? [])
    return countedEpisode(ruleOf(trace, event).id, event, timeOf(trace, event), count)
  })
}

/** Explains the records that fail like the one at the event `first`. The suspect is the setting that ends them, if one does. */
export function recordsFail(facts: Facts, first: EventIndex): WrittenExplanation {
  const { trace, queueLimit, setting, timersOf } = facts
  const keyOfRule = ruleOf(trace, first).setting ?? ruleOf(trace, causeOf(trace, first)).setting
  const key = hasRule(trace, first, QUEUE_FULL) ? queueLimit : keyOfRule
  const error = errorPhrase(wordAt(trace, first, 'outcome'))
  const tested = { suspects: key ? [key] : [], about: ['faults'] } as const

  if (key === 'retries')
    return {
      text: `${describeFailedRequest(facts, first)} With ${setting(key)}, the producer has no further attempt, so the records fail with ${error}.`,
      ...tested,
    }
  if (key && !key.endsWith('.ms'))
    return { text: `Records fail with ${error}, because ${setting(key)} is too small for them.`, ...tested }
  const record = facts.records.find(({ ended }) => ended === first)
  const ofDistance = record && leaderIsTooFar(facts, record.partition, timeOf(trace, record.sent))
  if (key && ofDistance)
    return {
      text: `${ofDistance.text} Records fail with ${error} after ${setting(key)}.`,
      timers: [...(ofDistance.timers ?? []), ...timersOf(key)],
      suspects: [...(ofDistance.suspects ?? []), key],
    }
  const obstacles = describeObstacles(facts, first)
  if (!key) return { text: [...obstacles, `Records fail with ${error}.`].join(' '), ...tested }
  const text = [...obstacles, `Records fail with ${error} after ${setting(key)}.`].join(' ')
  return { text, timers: timersOf(key), ...tested }
}

/** Returns why the last request of the record that fails at `event` does not succeed. */
function describeFailedRequest({ trace }: Facts, event: EventIndex): string {
  const error = wordAt(trace, event, 'outcome')
  if (/NotLeader|NOT_LEADER/.test(error)) return 'A request reaches a broker that is no longer the leader.'
  if (/NotEnoughReplicas|NOT_ENOUGH_REPLICAS/.test(error))
    return 'The leader rejects a request, because too few replicas are in sync.'
  if (/Timeout|TIMED_OUT/.test(error)) return 'A request times out.'
  if (/Network|TRANSPORT/.test(error)) return 'A connection ends while a request waits for its response.'
  return 'A request fails.'
}

/** Returns the outage of its partition in which a record fails. */
export function outageOfFailure({ trace, outages }: FailoverRun, record: ProducedRecord): Outage | undefined {
  const at = timeOf(trace, record.ended)
  return outages.find((each) => each.partition === record.partition && each.from < at && at <= each.to)
}

/** Returns sentences about what holds up the records that fail by the same rule as the one at the event `first`. */
function describeObstacles(facts: Facts, first: number): string[] {
  const { trace } = facts
  const events = new Set(facts.failed.filter((event) => ruleOf(trace, event) === ruleOf(trace, first)))
  const failed = facts.records.filter(({ ended }) => events.has(ended))
  const obstacles = [...groupBy(failed, (record) => outageOfFailure(facts, record))].flatMap(([outage, records]) =>
    outage ? obstaclesIn(facts, outage, records) : [],
  )
  if (obstacles.length === 0 && isOvertaken(facts, failed[0]))
    return [
      'Later batches have overtaken an earlier one, so the leader rejects its retries with OUT_OF_ORDER_SEQUENCE_NUMBER.',
    ]
  // One sentence stands for each kind of obstacle, even if several brokers cause it.
  const byKind = [...groupBy(obstacles, ({ part }) => part.kind).values()].map((own) => ({
    ...own[0],
    count: own.reduce((sum, { count }) => sum + count, 0),
  }))
  const mostFrequent = byKind.sort((a, b) => b.count - a.count).slice(0, MAX_OBSTACLES)
  const inOrderOfTime = mostFrequent.sort((a, b) => a.part.from - b.part.from)
  return [...new Set(inOrderOfTime.map(({ text }) => text))]
}

/** Returns the parts of an outage that these records last waited for, each with the number of those records. */
function obstaclesIn(facts: Facts, outage: Outage, failed: readonly ProducedRecord[]): Obstacle[] {
  const described = facts
    .partsOf(outage)
    .map((part) => ({ part, text: describeObstacle(facts, part, outage) ?? '' }))
    .filter(({ text }) => text !== '')
  const byLatest = groupBy(failed, ({ ended }) =>
    described.findLast(({ part }) => part.from < timeOf(facts.trace, ended)),
  )
  return described
    .map((obstacle) => ({ ...obstacle, count: totalCountOf(byLatest.get(obstacle) ?? []) }))
    .filter(({ count }) => count > 0)
}

/** Returns a sentence about what keeps records from being acknowledged. Undefined for the parts that are always short. */
function describeObstacle(facts: Facts, part: OutagePart, outage: Outage): string | undefined {
  const { trace, input, nameOf, setting } = facts
  const { partition } = outage
  if (hasOneReplica(facts) && ['leader failed', 'no leader', 'no controller'].includes(part.kind))
    return `${capitalize(nameOf(input.assignments[partition][0], part))} has the only replica of its partitions.`
  switch (part.kind) {
    case 'leader failed':
      return `${capitalize(nameOf(part.broker, part))} is still the leader of its partitions.`
    case 'follower failed':
      return `A leader still waits for its follower, ${nameOf(part.broker, part)}.`
    case 'producer waits':
      if (keepsReconnecting(facts, facts.partsOf(outage), part.broker))
        return `The producer keeps connecting to the old leader, ${nameOf(part.broker, part)}. It gets no new metadata, because it does not ask another broker while it is connecting.`
      // It can wait for a response or for a new connection.
      return `The producer still waits for ${nameOf(part.broker, part)}.`
    case 'backlog':
      return 'The application sends more than the connection can carry.'
    case 'too few replicas':
      if (isHastyRestart(facts, partition)) return HASTY_RESTART
      return `Too few replicas are in sync for ${setting(keys.minIsr)}, so the leader rejects writes.`
    case 'no leader':
      if (isHastyRestart(facts, partition)) return HASTY_RESTART
      return 'No in-sync replica is available, so the partition has no leader.'
    case 'no controller':
      if (lacksMajorityIn(trace, part))
        return `The controllers have no majority, so they cannot replace ${nameOf(part.broker, part)}.`
      return `No controller is active, so nobody can replace ${nameOf(part.broker, part)}.`
    default:
      return undefined
  }
}

/** Returns whether the leader has rejected the last attempt of the record's batch for its sequence number. */
function isOvertaken({ trace }: Facts, record: ProducedRecord | undefined): boolean {
  const retry = eventsOfKind(trace, BATCH).findLast(
    (event) => fieldOf(trace, event, 'batch') === record?.batch && wordAt(trace, event, 'to') === 'RETRYING',
  )
  return retry !== undefined && errorOf(trace, retry) === 'OUT_OF_ORDER_SEQUENCE_NUMBER'
}
