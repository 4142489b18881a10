// The JVM's cache of host names, when a broker returns with a new address.

import { expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { eventsOfKind, timeOf } from '../../../src/base/core/trace/trace.ts'
import { fromFile, toFile } from '../../../src/base/scenario/file.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { withOptions } from '../../../src/entry/cli/scenarioOptions.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { CONNECTED } from '../../../src/simulation/client/trace/events.ts'
import { analyzeWithoutTables } from '../../support/advice.ts'

const KEY = 'networkaddress.cache.ttl'

/** The producer connects at 0 s, and the broker is away from 4 s until `backAt`. */
const scenarioOf = (backAt: string, variants: object[], world = {}, oldAddress = {}) =>
  parse({
    lab: 'requests',
    until: '3 min',
    world: {
      nodes: 1,
      workload: { partitions: 1, topicKnown: true, calls: [0, '10 s'].map((at) => ({ what: 'send', at })) },
      faults: [{ kind: 'new address', node: 0, at: '4 s', until: backAt, ...oldAddress }],
      ...world,
    },
    variants,
  })

// biome-ignore format: a compact table.
test.each([
  ['3.9', undefined, '24 s', 30], ['3.9', undefined, '35 s', 60], ['0.9', undefined, '24 s', 30], ['2.0', undefined, '24 s', 30],
  ['3.9', 0, '24 s', 24], ['3.9', 100, '24 s', 100], ['3.9', -1, '24 s', undefined], ['2.1.0', 0, '24 s', undefined],
])('Kafka %s with a TTL of %s finds a broker that is back at %s after %s s', (kafka, dnsCacheTtl, backAt, seconds) => {
  const [trace] = runScenario(scenarioOf(backAt, [{ kafka }], dnsCacheTtl === undefined ? {} : { dnsCacheTtl })).traces
  const foundAt = eventsOfKind(trace, CONNECTED).map((event) => timeOf(trace, event) / 1000).find((at) => at > 4)
  if (seconds === undefined) return expect(foundAt).toBeUndefined()
  // Each query of DNS waits for the end of a reconnect backoff of up to 1 s.
  expect(foundAt).toBeGreaterThanOrEqual(seconds)
  expect(foundAt).toBeLessThan(seconds + 2.1)
})

test.each([60, -1])('a TTL of %i is the cause and the advice', (dnsCacheTtl) => {
  const report = JSON.stringify(analyzeWithoutTables(scenarioOf('24 s', [{ kafka: '3.9' }], { dnsCacheTtl })))
  expect(report).toContain(`the JVM keeps the old one in its cache (${KEY}=${dnsCacheTtl})`)
  expect(report).toMatch(/"JVM".*java\.security.*networkaddress\.cache\.ttl=1"/)
  expect(report).not.toContain('the kernel (network')
})

test('files and links keep the shared value and that of a variant', () => {
  const variants = [{}, { world: { dnsCacheTtl: -1 } }, { world: { dnsCacheTtl: 30 } }]
  const scenario = scenarioOf('24 s', variants, { dnsCacheTtl: 0 })
  expect(scenario).toMatchObject({ world: { dnsCacheTtl: 0 }, variants })
  expect(fromFile(toFile(scenario))).toMatchObject({ scenario })
  expect(decode(encode(scenario))).toMatchObject({ scenario })
})

test('--set takes the name of the property', () =>
  expect(withOptions(scenarioOf('24 s', [{}]), { set: [`${KEY}=5`] })).toMatchObject({
    scenario: { world: { dnsCacheTtl: 5 } },
  }))

test('in the configuration of a client, it gets a warning that names its place', () =>
  expect(JSON.stringify(fromFile(`{variants: [{config: {"${KEY}": 5}}]}`))).toContain('dnsCacheTtl'))
