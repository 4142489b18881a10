// The law of the sentence about failed records: its reason is true of those records, and not only of the first.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse } from '../../../src/entry/library/index.ts'
import { reasonsIn } from '../../support/reasons.ts'
import { runOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../support/propertySeed.ts'

const cases = fc.record({
  seed: fc.integer({ min: 1, max: 1000 }),
  client: fc.constantFrom('java', 'librdkafka'),
  partitions: fc.constantFrom(1, 3, 6),
  limit: fc.integer({ min: 3000, max: 6000 }),
})

test('a killed broker fails the records that it leads, and those whose leader waits for it', () =>
  fc.assert(
    fc.property(cases, ({ seed, client, partitions, limit }) => {
      const producer = { 'delivery.timeout.ms': limit, ...(client === 'java' && { 'request.timeout.ms': 2000 }) }
      const world = { workload: { partitions }, faults: [{ kind: 'kill', node: 0, at: 5000 }] }
      const variants = [{ client, config: { producer } }]
      const run = runOf(parse({ lab: 'failover', seed, until: 20_000, world, variants }, { onWarning() {} }))
      const text = reasonsIn(run, 'failed')[0].text
      // The killed broker leads a third of several partitions, and follows the others.
      const ofSeveral =
        /(?=.*still the leader of its partitions)(?=.*leader still waits)|(?=.*leader still waits)(?=.*producer still waits)/
      expect(text).toMatch(partitions > 1 ? ofSeveral : /^The killed broker 1 is still the leader of its partitions/)
      if (partitions === 1) expect(text).not.toContain('leader still waits')
    }),
    { numRuns: sampledRuns(20), endOnFailure: true },
  ))
