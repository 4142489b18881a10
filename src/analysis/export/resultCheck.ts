// A short digest of a run's results, for links and exported files. No wording goes into it.

import { limits } from '../../base/scenario/limits.ts'
import { formatCheck, shortHash } from '../../base/scenario/link/check.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Run } from '../results/run.ts'
import { corrections } from './corrections.ts'

const EVENTS_LENGTH = 3
const FIGURE_LENGTH = 2

/** Stands for a run beyond the page's event limit. The command line has a higher limit, and so other events. */
export const TOO_LONG = 'zzzzz'

/** For each variant, a hash of its events followed by a hash of its main figure. */
export const variantDigestsOf = ({ model, scenario, traces }: Run): readonly string[] =>
  traces.map((trace, variant) => {
    if (trace.ended === 'rows' || trace.eventCount >= limits.events) return TOO_LONG
    const { headline } = model.resultOf(trace, scenario, variant)
    return shortHash(String(trace.digest), EVENTS_LENGTH) + shortHash(String(headline), FIGURE_LENGTH)
  })

/** Whether two digests of a variant agree on its main figure. */
export const haveSameFigure = (a: string, b: string): boolean => a.slice(EVENTS_LENGTH) === b.slice(EVENTS_LENGTH)

/** The result check, such as `r4-0k3f9a1zz8c2`. */
export const checkOf = (run: Run): string =>
  formatCheck({ revision: corrections.length, variants: variantDigestsOf(run) })

/** The link of a scenario with its result check, without the leading #. */
export const checkedLink = (run: Run): string => `${encode(run.scenario)}.${checkOf(run)}`
