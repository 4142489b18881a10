import { readFileSync } from 'node:fs'
import { partOf } from '../../src/base/scenario/labs.ts'

/** The file of a system with 3 brokers and 5 records per second, whose review has only these failures. */
export const smallSystem = (ids: readonly string[], rest = {}) => ({
  lab: 'failover',
  title: 'Orders',
  until: 'auto',
  world: { faults: [] },
  review: {
    without: partOf('failover', 'review').failureIds.filter((id) => !ids.includes(id) && id !== 'leader-isolated'),
  },
  ...rest,
})

/** With these, records fail if a broker crashes. */
export const SHORT_TIMEOUTS = { 'delivery.timeout.ms': 8000, 'request.timeout.ms': 5000 }

/** A file of test/tools/review/systems. What the tests expect of these is model-labelled. */
export const systemFile = (name: string) => JSON.parse(readFileSync(`test/tools/review/systems/${name}.json`, 'utf8'))
