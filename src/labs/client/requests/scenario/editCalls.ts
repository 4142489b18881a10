// Edits to a client's calls. Like those in src/scenario/edit/edit.ts, they always return a scenario and leave
// validation to `parse`.

import type { ConsumerCall, ProduceCall, ProduceWorkload } from '../../../../models/client/scenario/types.ts'
import type { Change } from '../../../../scenario/scenario.ts'
import { limits, type Scenario, withWorld } from '../../../../scenario/scenario.ts'

/** The fields of all call kinds. Fields that do not apply to a call's kind are not stored in the scenario. */
export type CallFields = {
  readonly at: number
  readonly what: ProduceCall['what']
  readonly partition?: number
  readonly count?: number
  readonly every?: number
  readonly timeout?: number
}

/** The scenario's producer workload, or undefined if it sends no records. */
export const produceOf = ({ world: { workload } }: Scenario): ProduceWorkload | undefined =>
  workload.kind === 'produce' ? workload : undefined

/** Removes fields that do not apply to the call's kind or have their default value. */
export function normalizeCall({ at, what, partition, count, every, timeout }: CallFields): ProduceCall {
  if (what === 'flush' || what === 'partitionsFor') return { at, what }
  if (what === 'close') return { at, what, ...(timeout !== undefined && { timeout }) }
  return {
    at,
    what,
    ...(partition !== undefined && { partition }),
    ...(count !== undefined && count !== 1 && { count }),
    ...(every !== undefined && every !== 0 && { every }),
  }
}

/** Removes fields that have their default value. */
export const normalizeConsumerCall = ({ at, what, timeout, count = 1, every = 0 }: ConsumerCall): ConsumerCall => ({
  at,
  what,
  ...(timeout !== undefined && { timeout }),
  ...(count !== 1 && { count }),
  ...(every !== 0 && { every }),
})

export const consumerCallsOf = ({ world: { workload } }: Scenario): readonly ConsumerCall[] =>
  ('known' in workload && workload.calls) || []

/** Without calls, a consumer calls partitionsFor() once. */
export function setConsumerCalls(scenario: Scenario, calls: readonly ConsumerCall[]): Scenario {
  const { workload } = scenario.world
  if (workload.kind !== 'consumer') return scenario
  const { calls: _, ...rest } = workload
  return withWorld(scenario, {
    workload: calls.length > 0 ? { ...rest, calls: calls.map(normalizeConsumerCall) } : rest,
  })
}

export const updateConsumerCall = (scenario: Scenario, index: number, change: Change<ConsumerCall>): Scenario =>
  setConsumerCalls(
    scenario,
    consumerCallsOf(scenario).map((call, i) => (i === index ? ({ ...call, ...change } as ConsumerCall) : call)),
  )

function editProduce(scenario: Scenario, edit: (produce: ProduceWorkload) => ProduceWorkload): Scenario {
  const produce = produceOf(scenario)
  return produce ? withWorld(scenario, { workload: edit(produce) }) : scenario
}

const editCalls = (
  scenario: Scenario,
  edit: (calls: readonly ProduceCall[]) => readonly ProduceCall[] | undefined,
): Scenario => editProduce(scenario, (produce) => ({ ...produce, calls: edit(produce.calls) ?? produce.calls }))

/**
 * Sets workload fields. For `recordsPerBatch`, `recordSize` and `metadataLag`, undefined means no limit, no size and no
 * lag.
 */
export function setProduce(scenario: Scenario, change: Change<Omit<ProduceWorkload, 'kind' | 'calls'>>): Scenario {
  return editProduce(scenario, (produce) => {
    const { recordsPerBatch, recordSize, metadataLag, newProducer, oneThread, topicKnown, partitions } = {
      ...produce,
      ...change,
    }
    return {
      kind: 'produce',
      partitions: partitions ?? produce.partitions,
      ...(recordsPerBatch !== undefined && { recordsPerBatch }),
      topicKnown: topicKnown ?? produce.topicKnown,
      ...(recordSize !== undefined && { recordSize }),
      ...(metadataLag !== undefined && metadataLag > 0 && { metadataLag }),
      ...(newProducer && { newProducer }),
      ...(oneThread && { oneThread }),
      calls: produce.calls,
    }
  })
}

/** How many records a call sends. */
export const callRecordCount = (call: ProduceCall): number => (call.what === 'send' ? (call.count ?? 1) : 0)

/** The total number of records that the application sends. */
export const totalRecordCount = ({ calls }: ProduceWorkload): number =>
  calls.reduce((sum, call) => sum + callRecordCount(call), 0)

/** Appends a call, unless that would exceed the call limit or the record limit. */
export function addCall(scenario: Scenario, parts: CallFields): Scenario {
  const produce = produceOf(scenario)
  const call = normalizeCall(parts)
  if (!produce || produce.calls.length >= limits.calls) return scenario
  if (totalRecordCount(produce) + callRecordCount(call) > limits.records) return scenario
  return editCalls(scenario, (calls) => [...calls, call])
}

/** Appends a copy of a call with the same time, unless that would exceed a limit. */
export function copyCall(scenario: Scenario, index: number): Scenario {
  const call = produceOf(scenario)?.calls[index]
  return call ? addCall(scenario, call) : scenario
}

/** Changes a call's time, kind or parameters. */
export function updateCall(scenario: Scenario, index: number, change: Change<CallFields>): Scenario {
  return editCalls(scenario, (calls) => {
    const call = calls[index]
    return call && calls.with(index, normalizeCall({ ...call, ...change } as CallFields))
  })
}

export const removeCall = (scenario: Scenario, index: number): Scenario =>
  editCalls(scenario, (calls) => (calls[index] ? calls.toSpliced(index, 1) : undefined))

/** The indices of the calls, sorted by time and then by list order. */
export const callIndicesByTime = (calls: readonly ProduceCall[]): readonly number[] =>
  calls.map((_, index) => index).sort((a, b) => (calls[a]?.at ?? 0) - (calls[b]?.at ?? 0) || a - b)

/**
 * Moves a call before the previous call (-1) or after the next one (1). It takes that call's time and list position.
 * Does nothing if there is no such call.
 */
export function moveCall(scenario: Scenario, index: number, direction: -1 | 1): Scenario {
  return editCalls(scenario, (calls) => {
    const order = callIndicesByTime(calls)
    const place = order.indexOf(index)
    const other = order[place + direction]
    const at = other === undefined ? undefined : calls[other]?.at
    if (place < 0 || other === undefined || at === undefined) return undefined
    const swapped = order.with(place, other).with(place + direction, index)
    return swapped.flatMap((from) => {
      const call = calls[from]
      return call ? [from === index ? { ...call, at } : call] : []
    })
  })
}
