// The systems in which the usual gain or cost of a setting would mislead. For example, more retries usually only delay
// an error, but they duplicate records if the producer has no idempotence.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { settingKeys } from '../../../base/kafka/settings/form.ts'
import type { GainAndCost } from '../../../base/kafka/settings/gainsAndCosts/types.ts'
import { ACK_TIMEOUT_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { effectiveValueOf } from '../../../base/kafka/settings/validation.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Owner } from '../applied.ts'

type Change = {
  /** The system, which has the change in its only variant. */
  readonly changed: Scenario
  readonly id: string
  readonly from: Value
  /** `higher` or `lower` for a number, and the new value for a choice. */
  readonly move: string
  readonly owner: Owner
  readonly isLibrdkafka: boolean
}

/** Returns the fields that replace the usual ones, or undefined if those fit. A `condition` adds to the usual one. */
type SpecialCase = (change: Change) => Partial<GainAndCost> | undefined

const specialCasesById: { readonly [id: string]: readonly SpecialCase[] | undefined } = {
  acks: [describeFirstAck, describeAcksWithoutFollowers],
  'request.required.acks': [describeFirstAck],
  'enable.idempotence': [describeIdempotenceWithoutRetries],
  retries: [describeDuplicates],
  'max.in.flight.requests.per.connection': [describeOrder],
  'request.timeout.ms': [describeTimedOutRequest],
  [ACK_TIMEOUT_KEY]: [describeTimedOutRequest],
  'min.insync.replicas': [describeFewerCopies],
  'unclean.leader.election.enable': [describeElectionWithoutFollowers],
  placement: [describeReassignment],
  'broker.session.timeout.ms': [describeFencing],
  'session.timeout.ms': [describeStaticRestart, describeOwnSessionEnd],
  'group.consumer.session.timeout.ms': [describeStaticRestart],
  'partition.assignment.strategy': [describeAssignorSwitch],
}

/** Returns what differs from the usual texts of a change. */
export function findSpecialCases(change: Change): Partial<GainAndCost>[] {
  const cases = specialCasesById[change.id] ?? []
  return cases.map((findFields) => findFields(change)).filter((fields) => fields !== undefined)
}

/** Returns the value in force. For example, Kafka turns idempotence off if other settings exclude it. */
function valueIn({ changed }: Change, id: string): Value | undefined {
  if (!settingKeys.includes(id)) return inputOf(changed, id)?.get(changed, 0)
  return effectiveValueOf(changed.variants[0], id, componentOf(changed.world.workload))?.value
}

const hasOneReplica = (change: Change): boolean => valueIn(change, 'replicas') === 1

function canDuplicate(change: Change): boolean {
  const isIdempotent = String(valueIn(change, 'enable.idempotence')) === 'true'
  return change.owner === 'producer' && !isIdempotent && Number(valueIn(change, 'retries')) > 0
}

// The producer

const WITHOUT_FOLLOWERS = {
  gain: 'The topic has a single replica, so the change does not gain anything.',
  cost: 'The topic has a single replica, so the change does not cost anything.',
}
const WAITS_FOR_LEADER = {
  gain: 'The producer learns whether the leader has written a record.',
  cost: 'Each write waits for the leader’s response.',
}

function describeFirstAck({ from, move }: Change) {
  return String(from) === '0' && move === '1' ? WAITS_FOR_LEADER : undefined
}

function describeAcksWithoutFollowers(change: Change) {
  if (!hasOneReplica(change) || change.move === '0') return undefined
  return String(change.from) === '0' ? WAITS_FOR_LEADER : WITHOUT_FOLLOWERS
}

function describeIdempotenceWithoutRetries(change: Change) {
  if (change.move !== 'false' || canDuplicate(change)) return undefined
  return { cost: 'If you allow retries later, they can duplicate and reorder records.' }
}

function describeDuplicates(change: Change) {
  if (change.move !== 'higher' || !canDuplicate(change)) return undefined
  return { cost: 'Without idempotence, retries can duplicate and reorder records.' }
}

function describeOrder(change: Change) {
  if (!canDuplicate(change)) return undefined
  if (change.move === 'higher') return { cost: 'Without idempotence, a retry can change the order of records.' }
  const hasOneRequest = Number(valueIn(change, change.id)) === 1
  return hasOneRequest ? { gain: 'A retry cannot change the order of records.' } : undefined
}

/** A request that times out is sent again only if a retry is left (Sender.canRetry, KafkaAdminClient.Call.fail). A consumer has no such limit. */
function describeTimedOutRequest(change: Change) {
  if (change.move !== 'lower') return undefined
  const hasNoRetries = Number(valueIn(change, 'retries')) === 0
  if (hasNoRetries && change.owner === 'producer')
    return { cost: 'If a request takes longer than the new timeout, its records fail.' }
  if (hasNoRetries && change.owner === 'admin client')
    return { cost: 'If a request takes longer than the new timeout, the call fails.' }
  return canDuplicate(change) ? { cost: 'Without idempotence, retries can duplicate records.' } : undefined
}

// The brokers

function describeFewerCopies(change: Change) {
  if (change.move !== 'lower') return undefined
  const copies = Number(valueIn(change, change.id))
  if (copies > 1) return { cost: `An acknowledged record can have only ${copies} copies.` }
  return { cost: 'An acknowledged record can have a single copy, and is lost if that broker fails.' }
}

function describeElectionWithoutFollowers(change: Change) {
  return hasOneReplica(change) ? WITHOUT_FOLLOWERS : undefined
}

function describeReassignment(change: Change) {
  const spreadsOverZones = change.move === 'kafka' && Number(valueIn(change, 'zones')) > 1
  if (!spreadsOverZones) return undefined
  return {
    condition:
      'Setting broker.rack does not move existing replicas. You must also reassign the partitions, which copies their data between brokers.',
  }
}

/** A session starts at the last heartbeat, which can be a whole interval before the pause. */
function describeFencing(change: Change) {
  if (change.move !== 'lower') return undefined
  const pauseMs = Number(valueIn(change, change.id)) - Number(valueIn(change, 'broker.heartbeat.interval.ms'))
  const pause = formatPreciseDuration(Math.max(0, pauseMs))
  return { cost: `A broker that pauses for more than ${pause} can be fenced, so it stops being a leader.` }
}

// The consumers

function describeStaticRestart(change: Change) {
  if (change.move !== 'lower' || valueIn(change, 'group.instance.id') !== 'per-consumer') return undefined
  return { condition: 'A static member loses its partitions if its restart takes longer than the new timeout.' }
}

/** librdkafka ends its own session if it gets no response to its heartbeats (rd_kafka_cgrp_session_timeout_check). */
function describeOwnSessionEnd({ move, isLibrdkafka }: Change) {
  if (move !== 'lower' || !isLibrdkafka) return undefined
  return { condition: 'A consumer stops reading if it cannot reach its coordinator within the new timeout.' }
}

/** The list of a librdkafka consumer cannot have both kinds of assignor (rd_kafka_assignor_rebalance_protocol_check). */
function describeAssignorSwitch({ isLibrdkafka }: Change) {
  const condition = isLibrdkafka
    ? 'librdkafka cannot mix cooperative-sticky with range. Stop all consumers of the group before you start the first one with the new assignor.'
    : 'Changing the assignor can take two rolling restarts of the consumers.'
  return { condition }
}
