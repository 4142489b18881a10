// Computes the result of a client's run, depending on its workload.

import type { VariantResult } from '../../../../analysis/results/result.ts'
import type { Trace } from '../../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { mayExhaustBufferMemory } from '../../scenario/bufferMemory.ts'
import { apiCallResult } from './apiCall.ts'
import { producerResult, sendHeadline } from './records.ts'

/** The result of a variant's run. */
export function resultOf(trace: Trace, scenario: Scenario): VariantResult {
  const { workload } = scenario.world
  if ('known' in workload) return apiCallResult(trace)
  return { ...producerResult(trace), ...(mayExhaustBufferMemory(scenario) && sendHeadline(trace)) }
}
