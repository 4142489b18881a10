import { expect, test } from 'vitest'
import { setSetting, setWorld } from '../../src/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../../src/scenario/edit/variantNames.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { presetScenario } from '../support/run.ts'

type Row = readonly [
  what: string,
  preset: string,
  edit: (scenario: Scenario) => Scenario,
  name: string,
  after: string,
  variant: number,
]

// biome-ignore format: a case is one line.
test.each<Row>([
  ['a value that the name quotes', 'kafka-1555-case-1', (scenario) => setSetting(scenario, 0, 'request.required.acks', '-1'), '0.8.1, acks=0', 'Kafka 0.8.1', 0],
  ['a setting that the name calls by a word', 'eligible-leader-replicas', (scenario) => setSetting(scenario, 3, 'eligible.leader.replicas.version', 0), '4.1 with ELR', 'Kafka 4.1', 3],
  ['a latency, where the name quotes one', 'bound-249-250', (scenario) => setWorld(scenario, { latency: 200 }), '3.9.1 at 249 ms', 'Kafka 3.9.1', 0],
  ['a value that the name does not quote', 'thousand-at-200', (scenario) => setSetting(scenario, 0, 'controller.quorum.fetch.timeout.ms', 900), '3.9.1, nothing is lost', '3.9.1, nothing is lost', 0],
])('after another value the name of a preset goes if it spoke of the old one: %s', (_, preset, edit, name, after, variant) => {
  const scenario = presetScenario(preset)
  expect(scenario.variants[variant]?.name).toBe(name)
  expect(renameOutdatedVariants(scenario, edit(scenario)).variants[variant]?.name).toBe(after)
})
