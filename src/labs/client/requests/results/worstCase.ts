// Computes the longest time that a record or a call can take under a variant's settings, whatever the faults are. For
// example, a current producer without metadata can wait for max.block.ms=60000 and then for delivery.timeout.ms=120000,
// which is 180 s in total. Each timeout can also be detected late, by up to the length of the current poll.

import { longestWaitsOfBatch } from '../../../../base/kafka/batchExpiry.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { effectiveSettings } from '../../../../base/kafka/settings/effective.ts'
import { effectiveValueOf } from '../../../../base/kafka/settings/validation.ts'
import type { Scenario, Variant } from '../../../../base/scenario/scenario.ts'
import { isLocalMethod } from '../../../../simulation/client/input/consumerMethods.ts'
import type { ProducerBehavior } from '../../../../simulation/client/input/producerBehavior.ts'
import { producerBehaviorOf } from '../../../shared/client/behavior/resolveProducer.ts'
import { batchExpirySetting } from '../../../shared/client/results/batchExpiry.ts'
import { isIdempotent } from '../../../shared/client/scenario/settings.ts'
import type { ProduceWorkload } from '../../../shared/client/scenario/types.ts'
import { compile } from '../compile.ts'

/** One term of the sum: a setting's value in ms, multiplied by `times`. */
export type WorstCaseTerm = { readonly key: string; readonly value: number; readonly times: number }

export type WorstCase = {
  readonly terms: readonly WorstCaseTerm[]
  /** The sum of the terms in ms. */
  readonly total: number
  /** False if nothing limits the time after the terms. */
  readonly ends: boolean
  /** True if the total only holds for a single record, so that one that waits behind others can take longer. */
  readonly alone: boolean
  /** The timeout of each attempt of a call, within the total. */
  readonly each?: WorstCaseTerm
  /** Set for a new idempotent producer. No batch expires until it has its producer ID (Sender.runOnce). */
  readonly needsProducerId?: true
}

/** Shown instead of a setting's key if the call has its own timeout argument. */
export const OWN_TIMEOUT = 'the timeout argument'

const NO_LIMIT: WorstCase = { terms: [], total: 0, ends: false, alone: false }

/** Returns the longest time that a variant's settings allow for the scenario's records or call. */
export function worstCaseOf(scenario: Scenario, variantIndex: number): WorstCase {
  const variant = scenario.variants[variantIndex]
  if (variant === undefined) return NO_LIMIT
  const { workload } = scenario.world
  if (workload.kind === 'consumer' || workload.kind === 'admin') return computeForCall(scenario, variantIndex)
  if (workload.kind !== 'produce') return NO_LIMIT
  if (usesLibrdkafka(variant, 'producer')) return computeForLibrdkafka(variant)
  return computeForJavaProducer(scenario, variantIndex, workload)
}

/** A record first waits in send(), and then in its batch. */
function computeForJavaProducer(scenario: Scenario, variantIndex: number, workload: ProduceWorkload): WorstCase {
  const variant = scenario.variants[variantIndex]
  const needsProducerId = workload.newProducer && isIdempotent(effectiveSettings(variant))
  // The oldest releases have no setting that expires a batch. Nothing expires either while the producer waits for its
  // ID.
  const batchesExpire = batchExpirySetting(scenario, variantIndex) !== undefined && !needsProducerId
  // Since 2.1, the rule is `delivery timeout`, which covers the whole life of a batch. Older rules restart the time
  // with each attempt or append.
  const expiryRule = producerBehaviorOf(variant).batchExpiry

  const terms: WorstCaseTerm[] = []
  const sendTerm = findSendTerm(variant, workload)
  if (sendTerm) terms.push(sendTerm)
  if (batchesExpire) terms.push(...listBatchTerms(variant, expiryRule))

  const worstCase: WorstCase = {
    terms,
    total: terms.reduce((sumMs, { value, times }) => sumMs + value * times, 0),
    ends: batchesExpire,
    alone: batchesExpire && expiryRule !== 'delivery timeout',
  }
  return needsProducerId ? { ...worstCase, needsProducerId } : worstCase
}

/** Returns the limit of the time that send() blocks. It is undefined if send() cannot block, or if nothing limits it. */
function findSendTerm(variant: Variant, { topicKnown, recordSize }: ProduceWorkload): WorstCaseTerm | undefined {
  // Without the topic’s metadata, send() waits for it. The second setting is the predecessor of the first.
  if (!topicKnown) return findTerm(variant, 'max.block.ms') ?? findTerm(variant, 'metadata.fetch.timeout.ms')
  // Records with a size can fill buffer.memory. Only max.block.ms limits that wait. Before 0.9, nothing does.
  if (recordSize !== undefined) return findTerm(variant, 'max.block.ms')
  return undefined
}

/** Returns the terms for the time after send() has added the record to a batch. */
function listBatchTerms(variant: Variant, expiryRule: ProducerBehavior['batchExpiry']): WorstCaseTerm[] {
  const retries = Number(effectiveValueOf(variant, 'retries')?.value ?? 0)
  const terms: WorstCaseTerm[] = []
  // `longestWaitsOfBatch` says how often each setting can pass, such as `{ 'request.timeout.ms': 2 }` for twice.
  for (const [key, times] of Object.entries(longestWaitsOfBatch(expiryRule, retries))) {
    const term = findTerm(variant, key, times)
    if (term && term.value * term.times > 0) terms.push(term)
  }
  return terms
}

/** produce() never blocks, so message.timeout.ms (or its alias delivery.timeout.ms) covers all of a record's time. */
function computeForLibrdkafka(variant: Variant): WorstCase {
  const term = findTerm(variant, 'delivery.timeout.ms')
  // The value 0 turns the timeout off.
  if (term && term.value > 0) return { terms: [term], total: term.value, ends: true, alone: false }
  return NO_LIMIT
}

/**
 * One timeout covers the whole call: its own argument, or else default.api.timeout.ms (KIP-266 for consumers, KIP-533
 * for admin clients). Earlier releases use the request timeout. Of several calls, the one with the longest timeout counts.
 */
function computeForCall(scenario: Scenario, variantIndex: number): WorstCase {
  const { apiCall } = compile(scenario, variantIndex)
  if (!apiCall) return NO_LIMIT
  // A local method, such as assign(), needs no broker. The `budget` of a call is its total timeout in ms.
  const blockingCalls = apiCall.consumer?.calls.filter(({ what }) => !isLocalMethod(what)) ?? []
  const longestCall = blockingCalls.toSorted((a, b) => b.budget - a.budget).at(0) ?? apiCall
  // `boundBy` says where that timeout comes from: the key of a setting, the argument of `the call`, or `nothing`.
  const { budget: timeoutMs, boundBy } = longestCall
  if (boundBy === 'nothing') return NO_LIMIT

  const terms = [{ key: boundBy === 'the call' ? OWN_TIMEOUT : boundBy, value: timeoutMs, times: 1 }]
  const worstCase: WorstCase = { terms, total: timeoutMs, ends: true, alone: false }
  // The timeout of one attempt is only worth showing if it can expire before that of the whole call.
  if (apiCall.requestTimeout >= timeoutMs) return worstCase
  return { ...worstCase, each: { key: 'request.timeout.ms', value: apiCall.requestTimeout, times: 1 } }
}

/** Returns a setting as a term, or undefined if the release has no such setting. */
function findTerm(variant: Variant, key: string, times = 1): WorstCaseTerm | undefined {
  const value = effectiveValueOf(variant, key)?.value
  return value === undefined ? undefined : { key, value: Number(value), times }
}
