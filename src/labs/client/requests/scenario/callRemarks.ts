// Remarks on calls that have no effect or only a partial effect. They are not errors: the calls are kept and run.

import { formatPreciseDuration } from '../../../../base/core/text/duration.ts'
import { formatCount, formatList } from '../../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import { releaseName } from '../../../../base/kafka/releases.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import { endOf, type Scenario } from '../../../../base/scenario/scenario.ts'
import { producerBehaviorOf } from '../../../shared/client/behavior/resolveProducer.ts'
import type { ProduceCall, ProduceWorkload } from '../../../shared/client/scenario/types.ts'
import { recordsWithin } from '../../scenario/bufferMemory.ts'
import { callIndicesByTime, findProducerWorkload } from './editCalls.ts'

export type CallRemark = {
  /** Index in the calls of the workload. */
  readonly call: number

  readonly description: string
}

/** The remarks on all calls of a scenario. */
export function callRemarksOn(scenario: Scenario): readonly CallRemark[] {
  const produce = findProducerWorkload(scenario)
  if (!produce) return []
  const { calls } = produce
  const close = callIndicesByTime(calls).find((index) => calls[index]?.what === 'close')
  const full = firstCallOverLimit(produce, endOf(scenario))
  return calls.flatMap((call, index) => {
    const never = skippedCallRemark(call, produce, scenario)
    const description =
      never === undefined
        ? [...afterCloseRemarks(index, close, produce, scenario), ...unsupportedCallRemarks(call, scenario)]
        : [never]
    if (index === full)
      description.push(`Only the first ${formatNumber(limits.records)} records of the scenario are sent.`)
    return description.map((each) => ({ call: index, description: each }))
  })
}

/**
 * The index of the first call, in list order, at which the record limit is exceeded. Undefined if it is not exceeded.
 */
function firstCallOverLimit({ calls, partitions }: ProduceWorkload, until: number): number | undefined {
  let records = 0
  const over = calls.findIndex((call) => {
    records += recordsWithin(call, partitions, until)
    return records > limits.records
  })
  return over < 0 ? undefined : over
}

/** Explains why a call or its last records are skipped, regardless of other calls. Undefined if nothing is skipped. */
function skippedCallRemark(call: ProduceCall, { partitions }: ProduceWorkload, scenario: Scenario): string | undefined {
  const until = endOf(scenario)
  if (call.at > until)
    return `This call at ${formatPreciseDuration(call.at)} is never made. The run ends at ${formatPreciseDuration(until)}.`
  if (call.what !== 'send') return undefined
  if (call.partition !== undefined && call.partition >= partitions) {
    const there = partitions === 1 ? 'only partition 0' : `partitions 0 to ${partitions - 1}`
    return `Nothing is sent, because partition ${call.partition} does not exist. The topic has ${there}.`
  }
  const { count = 1 } = call
  const within = recordsWithin(call, partitions, until)
  if (within === count) return undefined
  return `Only ${formatNumber(within)} of ${formatNumber(count)} records ${within === 1 ? 'is' : 'are'} sent before the run ends at ${formatPreciseDuration(until)}.`
}

/** Describes how the first close() affects a call. */
function afterCloseRemarks(
  index: number,
  close: number | undefined,
  { calls, partitions }: ProduceWorkload,
  scenario: Scenario,
): string[] {
  const until = endOf(scenario)
  const call = calls[index]
  const closing = close === undefined ? undefined : calls[close]
  if (
    !call ||
    !closing ||
    index === close ||
    closing.at > until ||
    call.what === 'flush' ||
    call.what === 'partitionsFor'
  )
    return []
  const after = call.at > closing.at || (call.at === closing.at && index > (close ?? 0))
  if (call.what === 'close') return after ? [`close() was already called at ${formatPreciseDuration(closing.at)}.`] : []
  if (after) return [`send() throws, because close() was called at ${formatPreciseDuration(closing.at)}.`]
  const before = recordsWithin(call, partitions, closing.at)
  const late = recordsWithin(call, partitions, until) - before
  return late > 0
    ? [`send() throws for ${formatCount(late, 'record')} after close() at ${formatPreciseDuration(closing.at)}.`]
    : []
}

const BOUNDED_CLOSE_SWITCH = 'producer.boundedClose'

/** Remarks for variants that have neither flush() nor close() with a timeout. */
function unsupportedCallRemarks(call: ProduceCall, { variants }: Scenario): string[] {
  const old = variants.filter((variant) => !producerBehaviorOf(variant).boundedClose)
  if (old.length === 0) return []
  // Name the variant instead of the release if the variant turned the switch off.
  const names = formatList([
    ...new Set(
      old.map(({ name, kafka, knobs }) => (knobs?.[BOUNDED_CLOSE_SWITCH] === false ? name : releaseName(kafka))),
    ),
  ])
  if (call.what === 'flush') return [`flush() does not exist in ${names}, so the call is skipped there.`]
  if (call.what === 'close' && call.timeout !== undefined)
    return [`close() has no timeout in ${names}. It waits until all requests complete.`]
  return []
}
