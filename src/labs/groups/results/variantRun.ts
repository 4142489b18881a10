// A variant's run together with its scenario, for texts that name its settings.

import type { Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { groupWorldOf } from '../scenario/compile.ts'
import { type GroupRun, measureGroup } from './groupRun.ts'

export type VariantRun = GroupRun & { readonly scenario: Scenario; readonly variant: number }

export const variantRun = (trace: Trace, scenario: Scenario, variant: number): VariantRun => ({
  ...measureGroup(trace, groupWorldOf(scenario, variant)),
  scenario,
  variant,
})
