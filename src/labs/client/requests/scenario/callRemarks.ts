// Remarks on calls that have no effect or only a partial effect. They are not errors: the calls are kept and run.

import { formatPreciseDuration } from '../../../../core/text/duration.ts'
import { formatNumber } from '../../../../core/text/number.ts'
import { releaseName } from '../../../../kafka/releases.ts'
import { limits, type Scenario } from '../../../../scenario/scenario.ts'
import { producerBehaviorOf } from '../../behavior/resolveProducer.ts'
import { recordsWithin } from '../../scenario/bufferMemory.ts'
import type { ProduceCall, ProduceWorkload } from '../../scenario/types.ts'
import { callIndicesByTime, produceOf } from './editCalls.ts'

export type CallRemark = {
  readonly path: string
  /** Index in the calls of the workload. */
  readonly call: number
  /** One sentence. */
  readonly says: string
}

/** The remarks on all calls of a scenario. */
export function callRemarksOn(scenario: Scenario): readonly CallRemark[] {
  const produce = produceOf(scenario)
  if (!produce) return []
  const { calls } = produce
  const close = callIndicesByTime(calls).find((index) => calls[index]?.what === 'close')
  const full = firstCallOverLimit(produce, scenario.until)
  return calls.flatMap((call, index) => {
    const never = skippedCallRemark(call, produce, scenario)
    const says =
      never === undefined
        ? [...afterCloseRemarks(index, close, produce, scenario), ...unsupportedCallRemarks(call, scenario)]
        : [never]
    if (index === full)
      says.push(`The first ${formatNumber(limits.records)} records of all calls are sent, and no more.`)
    return says.map((each) => ({ path: `world.workload.calls.${index}`, call: index, says: each }))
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
function skippedCallRemark(
  call: ProduceCall,
  { partitions }: ProduceWorkload,
  { until }: Scenario,
): string | undefined {
  if (call.at > until)
    return `It never happens: it would be at ${formatPreciseDuration(call.at)}, and the run ends at ${formatPreciseDuration(until)}.`
  if (call.what !== 'send') return undefined
  if (call.partition !== undefined && call.partition >= partitions) {
    const there = partitions === 1 ? 'only partition 0' : `partitions 0 to ${partitions - 1}`
    return `There is no partition ${call.partition}: the topic has ${there}. Nothing is sent.`
  }
  const { count = 1 } = call
  const within = recordsWithin(call, partitions, until)
  if (within === count) return undefined
  return `Only ${formatNumber(within)} of its ${formatNumber(count)} records come before the run ends at ${formatPreciseDuration(until)}.`
}

/** Describes how the first close() affects a call. */
function afterCloseRemarks(
  index: number,
  close: number | undefined,
  { calls, partitions }: ProduceWorkload,
  { until }: Scenario,
): string[] {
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
  if (call.what === 'close') return after ? [`close() was called before, at ${formatPreciseDuration(closing.at)}.`] : []
  if (after) return [`It comes after close() at ${formatPreciseDuration(closing.at)}: send() throws.`]
  const before = recordsWithin(call, partitions, closing.at)
  const late = recordsWithin(call, partitions, until) - before
  return late > 0
    ? [
        `The last ${formatNumber(late)} of its records come after close() at ${formatPreciseDuration(closing.at)}: send() throws.`,
      ]
    : []
}

const BOUNDED_CLOSE_SWITCH = 'producer.boundedClose'

/** Remarks for variants that have neither flush() nor close() with a timeout. */
function unsupportedCallRemarks(call: ProduceCall, { variants }: Scenario): string[] {
  const old = variants.filter((variant) => !producerBehaviorOf(variant).boundedClose)
  if (old.length === 0) return []
  // Name the variant instead of the release if the variant turned the switch off.
  const names = [
    ...new Set(
      old.map(({ name, kafka, knobs }) => (knobs?.[BOUNDED_CLOSE_SWITCH] === false ? name : releaseName(kafka))),
    ),
  ].join(' and ')
  if (call.what === 'flush') return [`${names} has no flush(): nothing is called there.`]
  if (call.what === 'close' && call.timeout !== undefined)
    return [`In ${names} close() takes no time: it waits as long as it takes.`]
  return []
}
