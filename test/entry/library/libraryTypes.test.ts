// The library's types accept what the docs describe. The type checker does a part of these tests.

import { readFileSync } from 'node:fs'
import { expect, expectTypeOf, test } from 'vitest'
import type schema from '../../../public/scenario.schema.json'
import { parse, run, type Scenario, type ScenarioFile } from '../../../src/entry/library/index.ts'
import { command, review } from '../../support/smallBudgetEntries.ts'

test('ScenarioFile has each field of the schema, nodes without names, and only real labs', () => {
  expectTypeOf<keyof ScenarioFile>().toEqualTypeOf<keyof typeof schema.properties>()
  const quorum: ScenarioFile = { lab: 'quorum', world: { nodes: [{}, {}, {}, { observer: true }] } }
  expect(parse(quorum).world.nodes[3].observer).toBe(true)
  // @ts-expect-error
  expect(() => parse({ lab: 'failovr' } satisfies ScenarioFile)).toThrow('failover')
})

test('bothSides has each field of the schema, and a file can give its times with units', () => {
  type Fields = keyof typeof schema.properties.bothSides.properties
  expectTypeOf<keyof NonNullable<Scenario['bothSides']>>().toEqualTypeOf<Fields>()
  const bothSides = { timeout: 'session.timeout.ms', limit: '30 s', delay: '8 s', variant: 0 }
  const file = { lab: 'groups', bothSides } satisfies ScenarioFile
  expect(parse(file).bothSides).toMatchObject({ limit: 30_000, delay: 8000, variant: 0 })
})

test('the nodes of a ScenarioFile can be read as those of a Scenario', () => {
  const namesOf = (file: ScenarioFile): string[] =>
    typeof file.world?.nodes === 'object' ? file.world.nodes.map((node) => node.name) : []
  const nodesOf = (file: ScenarioFile): Scenario['world']['nodes'] | number | undefined => file.world?.nodes
  const nodes = [{ name: 'a' }]
  expect([namesOf({ world: { nodes } }), nodesOf({ world: { nodes } })]).toEqual([['a'], nodes])
})

test('a result has the values of targets in its variant, and its scenario gives the same result', async () => {
  const targets = { producer: 'librdkafka', ackTimeout: 4000, socketTimeout: 9000, queueRecords: 50 }
  const result = run({ lab: 'failover', until: 2000, targets })
  expect(result.scenario.targets).toEqual({ producer: 'librdkafka' })
  expect(result.scenario.variants[0].config.cluster).toMatchObject({
    'topic.request.timeout.ms': 4000,
    'socket.timeout.ms': 9000,
    'queue.buffering.max.messages': 50,
  })
  expect(run(result.scenario)).toEqual(result)
  const { stdout } = await command('run - --quick --format json', JSON.stringify(result.scenario))
  expect(JSON.parse(stdout).scenario).toEqual(result.scenario)
})

test('a quick review is that of the command', async () => {
  const system: ScenarioFile = { lab: 'failover', review: { without: ['brokers-restart'] } }
  const { stdout } = await command('review - --quick --format json', JSON.stringify(system))
  expect(review(system, { quick: true })).toEqual(JSON.parse(stdout))
})

// The fields cannot be removed, because a program that reads them must still compile.
test.each(['ackTimeout', 'socketTimeout', 'queueRecords'])('the type of a result says that %s has moved', (field) => {
  const types = readFileSync('src/entry/library/types.ts', 'utf8')
  expect(types).toMatch(new RegExp(`@deprecated .*config.*\\n +readonly ${field}\\?`))
})
