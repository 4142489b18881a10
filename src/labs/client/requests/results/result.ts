// What a client's run came to, by what its application is after.

import type { Trace } from '../../../../core/trace/trace.ts'
import type { Gap, Verdict } from '../../../../results/result.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { gapOf } from '../../results/compareConnections.ts'
import { verdictOf } from '../../results/connections.ts'
import { asksOfSends } from '../../scenario/bufferMemory.ts'
import { callGap, callVerdict } from './apiCall.ts'
import { recordGap, recordVerdict } from './records.ts'
import { sendGap, sendVerdict } from './sendCalls.ts'

/** The result of a variant's run. */
export function resultOf(trace: Trace, scenario: Scenario): Verdict {
  const { workload } = scenario.world
  if ('known' in workload) return callVerdict(trace)
  if (workload.kind !== 'produce') return verdictOf(trace, scenario)
  return asksOfSends(scenario) ? sendVerdict(trace) : recordVerdict(trace)
}

/** The difference between two variants' runs. */
export function difference(scenario: Scenario, traces: readonly Trace[], first: number, second: number): Gap {
  const { workload } = scenario.world
  if ('known' in workload) return callGap(scenario, traces, first, second)
  if (workload.kind !== 'produce') return gapOf(scenario, traces, first, second)
  return asksOfSends(scenario) ? sendGap(scenario, traces, first, second) : recordGap(scenario, traces, first, second)
}
