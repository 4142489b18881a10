import { memoize } from '../../src/base/core/memoize.ts'
import { run } from '../../src/entry/library/index.ts'

/** What the library's `run` returns now for each link of a release. */
export const reportsOf = memoize(({ entries }) => entries.map(({ scenario }) => run(scenario)))
