// Whether a run simulates each record. Only a lab whose workload has the field `detail` can reduce its runs.

import type { Trace } from '../core/trace/trace.ts'
import { labOf } from './labs.ts'
import { type Scenario, withWorld } from './scenario.ts'

export const details = ['exact', 'reduced'] as const

export type Detail = (typeof details)[number]

/** A scenario of a lab that cannot reduce its runs stays as it is. */
export function withDetail(scenario: Scenario, detail: Detail): Scenario {
  const { workload } = scenario.world
  const fields = labOf(scenario).workload.fieldsOf(workload)
  return 'detail' in fields ? withWorld(scenario, { workload: Object.assign({ ...workload }, { detail }) }) : scenario
}

/** Whether the scenario asks for an exact run, however large that is. */
export const insistsOnExact = ({ world: { workload } }: Scenario): boolean =>
  'detail' in workload && workload.detail === 'exact'

/** The scenario that compiles to the input of this trace. A run can have been reduced without being told so. */
export const asSimulated = (scenario: Scenario, { reduction }: Trace): Scenario =>
  reduction ? withDetail(scenario, 'reduced') : scenario
