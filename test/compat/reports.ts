import { memoize } from '../../src/core/memoize.ts'
import { run } from '../../src/library/index.ts'

/** What the library's `run` returns now for each link of a release. */
export const reportsOf = memoize(({ entries }) => entries.map(({ scenario }) => run(scenario)))
