// Computes the result of a client's run, depending on its workload.

import type { Trace } from '../../../../core/trace/trace.ts'
import type { ResultDifference, VariantResult } from '../../../../results/result.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { mayExhaustBufferMemory } from '../../scenario/bufferMemory.ts'
import { apiCallDifference, apiCallResult } from './apiCall.ts'
import { outcomeDifference } from './outcomeDifference.ts'
import { producerDifference, producerResult } from './records.ts'
import { sendDifference, sendResult } from './sendCalls.ts'

/** The result of a variant's run. */
export function resultOf(trace: Trace, scenario: Scenario): VariantResult {
  const { workload } = scenario.world
  if ('known' in workload) return apiCallResult(trace)
  return mayExhaustBufferMemory(scenario) ? sendResult(trace) : producerResult(trace)
}

export function describeMeasure(scenario: Scenario): string {
  if ('known' in scenario.world.workload) return 'Each time is the duration of the call.'
  return mayExhaustBufferMemory(scenario)
    ? 'Each time is how long the first failed send() blocks.'
    : 'Each time is when the last record completes, counted from the start of the run.'
}

/** The difference between two variants' runs. A different outcome comes before a different time. */
export function difference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): ResultDifference {
  const ofProducer = mayExhaustBufferMemory(scenario) ? sendDifference : producerDifference
  const inTime = ('known' in scenario.world.workload ? apiCallDifference : ofProducer)(scenario, traces, first, second)
  return outcomeDifference(scenario, traces, [first, second], inTime) ?? inTime
}
