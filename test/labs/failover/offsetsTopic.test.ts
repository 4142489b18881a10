import { expect, test } from 'vitest'
import { eventsOfKind } from '../../../src/base/core/trace/trace.ts'
import * as library from '../../../src/entry/library/index.ts'
import { lacksOffsetsTopic } from '../../../src/labs/failover/scenario/offsetsTopic.ts'
import { DELIVERED } from '../../../src/simulation/cluster/trace/consumerEvents.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { command } from '../../support/command.ts'
import { sampledRuns } from '../../support/sample.ts'
import { dice, seeds } from './random.ts'
import { fault, read, run } from './run.ts'

const KEY = 'offsets.topic.replication.factor'

test.each(seeds(sampledRuns(40)))('seed %i: a group reads unless a stated factor exceeds the brokers', (seed) => {
  const { below, pick } = dice(seed)
  const [nodes, factor] = [1 + below(4), below(6)]
  const [kafka, config] = pick([
    ['2.8', {}],
    ['3.9', {}],
    ['4.4', {}],
    ['4.4', { 'group.protocol': 'consumer' }],
  ])
  const { trace, values, scenario } = run({
    seed,
    nodes,
    kafka,
    until: 20_000,
    config: { ...config, ...(factor > 0 && { [KEY]: factor }) },
    workload: { consumers: 1 + below(3), partitions: 1 + below(3), recordEvery: 1000 },
    faults: pick([[], [fault('kill', 0, 3000, 5000)], [{ kind: 'restart consumers', at: 3000 }]]),
  })
  expect(eventsOfKind(trace, DELIVERED).length === 0).toBe(factor > nodes)
  expect(String(library.run(scenario).caveats).includes('cannot create the offsets topic')).toBe(factor > nodes)
  expect(values.failed).toBe(0)
})

const systemOf = (nodes, config = {}) => read({ nodes, config, workload: { consumers: 2, recordEvery: 1000 } }).scenario

test.each([
  ['leaves the default', 2, {}, 'node.id=1', true],
  ['leaves a default that fits', 3, {}, 'node.id=1', false],
  ['sets a factor that fits', 2, {}, `${KEY}=2`, false],
  ['leaves the factor of the system', 2, { [KEY]: 2 }, 'node.id=1', false],
  ['has a placeholder', 2, {}, `node.id=1\n${KEY}=\${FACTOR}`, false],
  ['is that of a controller', 2, {}, 'process.roles=controller', false],
])('a server’s file %s', (_, nodes, config, text, isMissing) => {
  const { system } = withConfigurations(systemOf(nodes, config), [{ name: 'server.properties', text }])
  expect(lacksOffsetsTopic(system, 0)).toBe(isMissing)
})

test.each([
  ['lost = 0', 2],
  ['readGap <= 30 s', 1],
])('without the topic, %s does not hold', async (requirement, exitCode) => {
  const { code } = await command(
    ['verify', '-', '--set', `${KEY}=3`, '--require', requirement],
    JSON.stringify(systemOf(2)),
  )
  expect(code).toBe(exitCode)
})
