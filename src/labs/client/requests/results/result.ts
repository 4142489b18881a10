// Computes the result of a client's run, depending on its workload.

import type { Trace } from '../../../../core/trace/trace.ts'
import type { ResultDifference, VariantResult } from '../../../../results/result.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { mayExhaustBufferMemory } from '../../scenario/bufferMemory.ts'
import { apiCallDifference, apiCallResult } from './apiCall.ts'
import { producerDifference, producerResult } from './records.ts'
import { sendDifference, sendResult } from './sendCalls.ts'

/** The result of a variant's run. */
export function resultOf(trace: Trace, scenario: Scenario): VariantResult {
  const { workload } = scenario.world
  if ('known' in workload) return apiCallResult(trace)
  return mayExhaustBufferMemory(scenario) ? sendResult(trace) : producerResult(trace)
}

/** The difference between two variants' runs. */
export function difference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): ResultDifference {
  const { workload } = scenario.world
  if ('known' in workload) return apiCallDifference(scenario, traces, first, second)
  return mayExhaustBufferMemory(scenario)
    ? sendDifference(scenario, traces, first, second)
    : producerDifference(scenario, traces, first, second)
}
