// The answer to each preset's question in the requests lab, computed from its run.

import type { Prose } from '../../../../core/text/richText.ts'
import type { Trace } from '../../../../core/trace/trace.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import type { Headlines, LabResults } from '../../../lab.ts'
import { type Answerer, answerOf, headlines, nameOf, rangeOver } from '../../results/presetSummaries.ts'
import { attemptsSaid, collateralSaid, expiriesSaid, recordsSaid } from './recordSummaries.ts'
import { difference, resultOf } from './result.ts'

/** A scenario that was converted from the client lab may still ask the question of a preset there. */
export const requestAnswer: LabResults['answer'] = (preset, scenario, traces, over) =>
  answers[preset]?.(scenario, traces, over) ?? answerOf(preset, scenario, traces, over)

const answers: { readonly [preset: string]: Answerer } = {
  'mute-broker': whatOfRecords(),
  'exact-boundary': whatOfRecords(expiriesSaid),
  'late-answer': whatOfRecords(collateralSaid),
  'retries-add-up': whatOfRecords(attemptsSaid),
  'delivery-budget': whatOfRecords(),
  'batch-expiry': whatOfRecords(),
  'dead-leader-record': whatOfRecords(),
  'refused-leader': whatOfRecords(),
  'leader-moves': whatOfRecords(),
  'close-in-flight': whatOfRecords(),
  'max-block': whatOfRecords(),
  'network-or-timeout': whatOfRecords(),
  duplicates: whatOfRecords(),
  'mute-call': whatOfCalls,
  'admin-attempts': whatOfCalls,
  'buffer-full': whatOfCalls,
}

/** When each variant was done with its records, how, and what else the question is about. */
function whatOfRecords(also?: (scenario: Scenario, traces: readonly Trace[]) => Prose[]): Answerer {
  return (scenario, traces, over) => [
    headlines(scenario, traces),
    ...recordsSaid(scenario, traces),
    ...(also ? also(scenario, traces) : []),
    ...(over ? [rangeOver(scenario, over)] : []),
  ]
}

/** How each variant's call ended, or what its calls of send() got, and which setting decided. */
function whatOfCalls(scenario: Scenario, traces: readonly Trace[], over: Headlines | undefined): Prose[] {
  const ends = traces.map((trace, i): Prose => [nameOf(scenario, i), ': ', ...resultOf(trace, scenario).sentence, '.'])
  const owners = traces.slice(1).map((_, i) => difference(scenario, traces, i, i + 1).sentence)
  return [headlines(scenario, traces), ...ends, ...owners, ...(over ? [rangeOver(scenario, over)] : [])]
}
