// What a person may not see at once in a list of calls: which of them do nothing, or not all that they say. Nothing here is a problem:
// such calls are kept, and run.

import { formatPreciseDuration } from '../../../core/text/duration.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { releaseName } from '../../../kafka/releases.ts'
import { limits, type Scenario } from '../../../scenario/scenario.ts'
import { producerBehaviorOf } from '../behavior/resolveProducer.ts'
import { recordsWithin } from './bufferMemory.ts'
import { callIndicesByTime, produceOf } from './editCalls.ts'
import type { ProduceCall, ProduceWorkload } from './types.ts'

export type CallRemark = {
  readonly path: string
  /** Index in the calls of the workload. */
  readonly call: number
  /** One sentence. */
  readonly says: string
}

/** All that is to be said about the calls of a scenario, call by call. */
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

/** The call whose records pass the limit, as the calls are listed; undefined: they do not. */
function firstCallOverLimit({ calls, partitions }: ProduceWorkload, until: number): number | undefined {
  let records = 0
  const over = calls.findIndex((call) => {
    records += recordsWithin(call, partitions, until)
    return records > limits.records
  })
  return over < 0 ? undefined : over
}

/** Why a call or its last records never come, whatever the others are; undefined: all of it comes. */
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

/** What the first close() means to a call. */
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

/** What releases cannot do that have neither flush() nor a close() with a time. */
function unsupportedCallRemarks(call: ProduceCall, { variants }: Scenario): string[] {
  const old = variants.filter((variant) => !producerBehaviorOf(variant).boundedClose)
  if (old.length === 0) return []
  // A release that has both, and a variant of it that does without, are two things.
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
