// What to set for a librdkafka producer in Connections and Requests, and the cause of a gap between the clients.

import { expect, test } from 'vitest'
import { candidatesIn } from '../../../src/analysis/advice/requirements/valueSearch.ts'
import { appliedOf } from '../../../src/analysis/results/applied.ts'
import { verdictOf } from '../../../src/base/kafka/librdkafka/verdict.ts'
import { librdkafkaVersions } from '../../../src/base/kafka/librdkafka/versions.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { modelOf } from '../../support/run.ts'
import { command } from '../../support/smallBudgetEntries.ts'

const clients = { producer: 'librdkafka' }

test.each(['connections', 'requests'].flatMap((lab) => ['2.6', '3.9', '4.3'].map((kafka) => [lab, kafka])))(
  'in %s with brokers of %s, each change is one that librdkafka accepts',
  (lab, kafka) => {
    const system = parse({ lab, world: { faults: [{ kind: 'black hole', node: 0 }] }, variants: [{ kafka, clients }] })
    const changes = candidatesIn(modelOf(system), system).flatMap((each) => each.changes)
    const applied = changes.flatMap(({ scenario, settings }) => appliedOf(scenario, settings))
    expect(applied.flatMap(({ lines }) => lines)).toContain('api.version.request.timeout.ms=3000')
    for (const { owner, lines } of applied) {
      expect([owner, lines.length > 0]).toEqual(['producer', true])
      const given = lines.map((line) => line.split('='))
      for (const version of librdkafkaVersions)
        expect(verdictOf({ client: 'producer', version, given }).rejections).toEqual([])
    }
  },
)

const frozenLeader = (variants) =>
  JSON.stringify({
    lab: 'failover',
    until: 'auto',
    world: { workload: { partitions: 1 }, faults: [{ kind: 'pause', node: 0, at: '5 s', until: '100 s' }] },
    variants,
  })

test('a gap between the clients is not one between releases, and the advice has librdkafka’s names', async () => {
  const { stdout } = await command('run -', frozenLeader([{ kafka: '3.9' }, { kafka: '4.3', clients }]))
  expect(stdout).toMatch(/socket\.timeout\.ms=10000/)
  expect(stdout).not.toMatch(
    /new default|since KIP|introduced this behavior|changed by|in this release|[Tt]his release (has no|does not have)/,
  )
})

test('a sweep takes and shows the name of librdkafka', async () => {
  const { stdout, stderr } = await command(
    'sweep - --vary socket.timeout.ms=10000..10001 --require outage<=30s',
    frozenLeader([{ clients }]),
  )
  expect(stdout + stderr).toMatch(/Safe.*socket\.timeout\.ms|socket\.timeout\.ms.*safe/is)
  expect(stdout).not.toMatch(/[^.]request\.timeout\.ms/)
})
