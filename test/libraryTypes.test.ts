// The library's types accept what the docs describe. The type checker does a part of these tests.

import { expect, expectTypeOf, test } from 'vitest'
import type schema from '../public/scenario.schema.json'
import { parse, review, type ScenarioFile } from '../src/entry/library/index.ts'
import { command } from './support/command.ts'

test('ScenarioFile has each field of the schema, nodes without names, and only real labs', () => {
  expectTypeOf<keyof ScenarioFile>().toEqualTypeOf<keyof typeof schema.properties>()
  const quorum: ScenarioFile = { lab: 'quorum', world: { nodes: [{}, {}, {}, { observer: true }] } }
  expect(parse(quorum).world.nodes[3].observer).toBe(true)
  // @ts-expect-error
  expect(() => parse({ lab: 'failovr' } satisfies ScenarioFile)).toThrow('failover')
})

test('a quick review is that of the command', async () => {
  const system: ScenarioFile = { lab: 'failover', review: { without: ['brokers-restart'] } }
  const { stdout } = await command('review - --quick --format json', JSON.stringify(system))
  expect(review(system, { quick: true })).toEqual(JSON.parse(stdout))
})
