// Why the scenario that is being edited cannot run.
//
// A field refuses a value that is invalid by itself. But a valid edit can make another value invalid: 2 brokers are too
// few for 3 replicas, and librdkafka rejects some values that the Java client accepts. The page keeps such a draft,
// because the next edit may correct it. The draft gets no run and no verdict. It has a link like any other scenario,
// which the page opens (`decodeDraft`), and which the command and the library refuse.

import { memoize } from '../core/memoize.ts'
import type { Problem } from '../core/problem.ts'
import { settingOf, settingPath } from '../kafka/settings/settings.ts'
import { configRejectionsOf } from './configRejections.ts'
import { componentOf } from './labs.ts'
import { settingProblem } from './parse/settingValues.ts'
import type { Scenario } from './scenario.ts'

/** Empty if the scenario can run. Each problem has the path of its field. */
export const draftProblemsOf = memoize((scenario: Scenario): readonly Problem[] => {
  const rejections = configRejectionsOf(scenario)
  const rejectedPaths = new Set(rejections.map(({ path }) => path))
  return [...rejections, ...unsupportedValuesOf(scenario).filter(({ path }) => !rejectedPaths.has(path))]
})

/** The values that the simulator cannot run in the variant's release. */
function unsupportedValuesOf({ variants, world }: Scenario): Problem[] {
  const component = componentOf(world.workload)
  return variants.flatMap((variant, index) =>
    Object.entries(variant.config[component] ?? {}).flatMap(([key, value]) => {
      const row = settingOf(variant, key, component)
      const problem = row && settingProblem(row, value, settingPath(index, key, component))
      return problem ? { ...problem, what: `${key} in ${variant.name}: ${problem.what}` } : []
    }),
  )
}
