// A short digest of a run's results, for links and exported files. No wording goes into it.

import type { Trace } from '../core/trace/trace.ts'
import { labOf } from '../labs/lab.ts'
import { formatCheck, shortHash } from '../scenario/link/check.ts'
import { encode } from '../scenario/link/link.ts'
import { limits, type Scenario } from '../scenario/scenario.ts'
import { corrections } from './corrections.ts'

const EVENTS_LENGTH = 3
const FIGURE_LENGTH = 2

/** Stands for a run beyond the page's event limit. The command line has a higher limit, and so other events. */
export const TOO_LONG = 'zzzzz'

/** For each variant, a hash of its events followed by a hash of its main figure. */
export const variantDigestsOf = (scenario: Scenario, traces: readonly Trace[]): readonly string[] =>
  traces.map((trace, variant) => {
    if (trace.ended === 'rows' || trace.rows >= limits.rows) return TOO_LONG
    const { headline } = labOf(scenario).results.resultOf(trace, scenario, variant)
    return shortHash(String(trace.digest), EVENTS_LENGTH) + shortHash(String(headline), FIGURE_LENGTH)
  })

/** Whether two digests of a variant agree on its main figure. */
export const haveSameFigure = (a: string, b: string): boolean => a.slice(EVENTS_LENGTH) === b.slice(EVENTS_LENGTH)

/** The result check, such as `r4-0k3f9a1zz8c2`. `traces` has one trace per variant, and the lab must be loaded. */
export const checkOf = (scenario: Scenario, traces: readonly Trace[]): string =>
  formatCheck({ revision: corrections.length, variants: variantDigestsOf(scenario, traces) })

/** The link of a scenario with its result check, without the leading #. */
export const checkedLink = (scenario: Scenario, traces: readonly Trace[]): string =>
  `${encode(scenario)}.${checkOf(scenario, traces)}`
