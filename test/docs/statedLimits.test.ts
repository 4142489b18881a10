// Sentences that state a rule of Kafka or a requirement of the page also state its limits.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { run } from '../labs/failover/run.ts'

const read = (path: string): string => readFileSync(path, 'utf8')

test.each([3, 4, 5])('a tiebreaker among %i controllers helps only if that number is odd', (controllers) => {
  const workload = { rate: 1, zones: 2, tiebreakers: 1, controllers, replicas: 4 }
  const { readings } = run({ nodes: 4, workload, faults: [{ kind: 'stop zone', zone: 'A', at: 5000 }] })
  expect(readings.outage.atLeast).toBe(controllers % 2 === 0)
  expect(read('docs/reference.md')).toContain('With an odd number of controllers, a cluster in two zones')
})

test.each(['src/analysis/learn/lessons/record.ts', 'src/labs/client/requests/presetTexts.ts'])(
  '%s denies a request timeout only to the Java producer of Kafka 0.8.2, because the Scala producer had one',
  (path) => expect(read(path)).not.toMatch(/(?<!Java producer of )Kafka 0\.8\.2 has no (request )?timeout/),
)

test('the lesson on the request timeout names the limit of close(Duration)', () => {
  expect(read('src/analysis/learn/lessons/requestTimeout.ts')).toContain('`close(Duration)` has its own limit')
})

test('the README names the oldest browsers', () => {
  expect(read('README.md')).toMatch(/Chrome or Edge \d+, Firefox \d+ or Safari \d+/)
})

test('the upgrade notes say which key a program writes for librdkafka', () => {
  expect(read('docs/upgrading.md')).toMatch(/sets `request\.timeout\.ms`.* set `socket\.timeout\.ms` instead/)
})
