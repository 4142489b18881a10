// Computes the longest time that a record or call can take under a release's settings, regardless of faults.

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
import { compile } from '../compile.ts'

/** One term of the sum: a setting's value in ms, multiplied by `times`. */
export type WorstCaseTerm = { readonly key: string; readonly value: number; readonly times: number }

/**
 * `ends` is false if nothing limits the time after the terms. `alone` is true if a record that waits behind others can
 * take longer. Each timeout can also be detected late, by up to the length of the current poll.
 */
export type WorstCase = {
  readonly terms: readonly WorstCaseTerm[]
  readonly total: number
  readonly ends: boolean
  readonly alone: boolean
  /** The timeout of each attempt of a call, within the total. */
  readonly each?: WorstCaseTerm
  /** Set for a new idempotent producer. No batch expires until it has its producer ID (Sender.runOnce). */
  readonly needsProducerId?: true
}

/** Shown instead of a setting's key if the call has its own timeout argument. */
export const OWN_TIMEOUT = 'the timeout argument'

/** The longest lifetime that a variant's settings allow for the scenario's records or call. */
export function worstCaseOf(scenario: Scenario, variant: number): WorstCase {
  const spec = scenario.variants[variant]
  const { workload } = scenario.world
  if (spec !== undefined && 'known' in workload) return worstCaseOfCall(scenario, variant)
  if (spec === undefined || workload.kind !== 'produce') return { terms: [], total: 0, ends: false, alone: false }
  if (usesLibrdkafka(spec, 'producer')) return worstCaseOfLibrdkafka(spec)
  const needsProducerId = workload.newProducer && isIdempotent(effectiveSettings(spec))
  const ends = batchExpirySetting(scenario, variant) !== undefined && !needsProducerId
  const expiry = producerBehaviorOf(spec).batchExpiry
  const blocks = !workload.topicKnown || workload.recordSize !== undefined
  // Only max.block.ms limits the wait for memory. Before 0.9, nothing does.
  const fetch = workload.topicKnown ? [] : term(spec, 'metadata.fetch.timeout.ms')
  const block = !blocks ? [] : [...term(spec, 'max.block.ms'), ...fetch]
  const first = block.slice(0, 1)
  const terms = ends ? [...first, ...termsAfterAppend(spec, expiry)] : first
  const total = terms.reduce((sum, { value, times }) => sum + value * times, 0)
  return {
    terms,
    total,
    ends,
    alone: ends && expiry !== 'delivery timeout',
    ...(needsProducerId && { needsProducerId }),
  }
}

/** produce() never blocks, so message.timeout.ms covers all of a record's time. With 0, nothing does. */
function worstCaseOfLibrdkafka(variant: Variant): WorstCase {
  const terms = term(variant, 'delivery.timeout.ms').filter(({ value }) => value > 0)
  return { terms, total: terms[0]?.value ?? 0, ends: terms.length > 0, alone: false }
}

/**
 * One timeout covers the whole call: its own argument, or else default.api.timeout.ms (KIP-266 for consumers, KIP-533
 * for admin clients). Earlier releases use the request timeout.
 */
function worstCaseOfCall(scenario: Scenario, variant: number): WorstCase {
  const call = compile(scenario, variant).apiCall
  if (!call) return { terms: [], total: 0, ends: false, alone: false }
  const { requestTimeout, consumer } = call
  const blocking = consumer?.calls.filter(({ what }) => !isLocalMethod(what)) ?? []
  const { budget, boundBy } = blocking.toSorted((a, b) => b.budget - a.budget).at(0) ?? call
  if (boundBy === 'nothing') return { terms: [], total: 0, ends: false, alone: false }
  const terms = [{ key: boundBy === 'the call' ? OWN_TIMEOUT : boundBy, value: budget, times: 1 }]
  const each = requestTimeout < budget ? { key: 'request.timeout.ms', value: requestTimeout, times: 1 } : undefined
  return { terms, total: budget, ends: true, alone: false, ...(each && { each }) }
}

function termsAfterAppend(variant: Variant, expiry: ProducerBehavior['batchExpiry']): readonly WorstCaseTerm[] {
  const retries = Number(effectiveValueOf(variant, 'retries')?.value ?? 0)
  return Object.entries(longestWaitsOfBatch(expiry, retries))
    .flatMap(([key, times]) => term(variant, key, times))
    .filter(({ value, times }) => value * times > 0)
}

/** Empty if the release has no such setting. */
function term(variant: Variant, key: string, times = 1): readonly WorstCaseTerm[] {
  const value = effectiveValueOf(variant, key)?.value
  return value === undefined ? [] : [{ key, value: Number(value), times }]
}
