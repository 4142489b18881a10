// Builds the example system that opens when the user picks a timeout from the list "Choose a timeout", and recognizes it again.
//
// An entry of the list is a choice. Its system is the blank scenario of a lab with a few inputs changed. For example, the
// choice for the ZooKeeper session sets 3 partitions, Kafka 3.9 and the mode ZooKeeper.
//
// Such a system is no preset, and nothing in its scenario says that it came from the list. It counts as the list's for as long as it equals the one that
// would be built now, apart from the timeout itself. After any other edit, it is the user's own.

import { assert } from '../../base/core/assert.ts'
import type { Client } from '../../base/kafka/clients.ts'
import { setClient } from '../../base/scenario/edit/clients.ts'
import { resetSetting } from '../../base/scenario/edit/edit.ts'
import { differsFromPreset } from '../../base/scenario/findPreset.ts'
import { inputNamed } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { type Scenario, withWorld } from '../../base/scenario/scenario.ts'
import { readSides, withBothSides } from '../sweep/sides/sides.ts'
import { keyOfChoice, type TimeoutChoice } from './choices.ts'

/**
 * Returns the scenario that shows the safe range of a timeout. The range has two sides, and each gets an example number: the
 * timeout must outlast a harmless `delay`, and must detect a failure within a `limit`.
 *
 * A choice that only Java has ignores `client`. A lab's code is loaded in parts, and this function needs
 * the parts `lab`, `model` and `tradeOffs`.
 */
export function scenarioOfChoice(choice: TimeoutChoice, client: Client = 'java'): Scenario {
  const system = buildSystem(choice, client)
  const timeout = choice.key
  // `sides.tradeOff` is the lab's description of this timeout, which has the example numbers.
  const sides = readSides(system, { timeout })
  assert(sides !== undefined, `The system of ${timeout} lacks that timeout`)

  const clientLimitMs = client === 'librdkafka' ? choice.librdkafka?.exampleLimitMs : undefined
  const limitMs = clientLimitMs ?? sides.tradeOff.exampleLimit
  const delayMs = sides.tradeOff.delay.length
  return withBothSides(system, { timeout, limit: limitMs, delay: delayMs })
}

/**
 * Returns the client that has the timeout of a choice in a variant. Only a choice that librdkafka has too has the field
 * `librdkafka`, whose `role` says which of the variant's clients is meant.
 */
export function clientOfChoice(choice: TimeoutChoice, scenario: Scenario, variant = 0): Client {
  if (!choice.librdkafka) return 'java'
  const clientsByRole = scenario.variants[variant]?.clients
  return clientsByRole?.[choice.librdkafka.role] ?? 'java'
}

/** Returns whether a scenario is the system that a choice opens, with any value of the timeout, the limit and the delay. */
export function isListedSystem(scenario: Scenario, choice: TimeoutChoice): boolean {
  if (scenario.lab !== choice.lab || scenario.variants.length > 1) return false
  const client = clientOfChoice(choice, scenario)
  const listedSystem = buildSystem(choice, client)
  const withDefaultTimeout = resetSetting(scenario, keyOfChoice(choice, client))
  // The title is a stored value like the others. A user who edits it makes the system their own.
  const isRenamed = scenario.title !== listedSystem.title
  return !isRenamed && !differsFromPreset(listedSystem, withDefaultTimeout)
}

function buildSystem(choice: TimeoutChoice, client: Client): Scenario {
  let system: Scenario = { ...labOf(choice).blank, until: 'auto' }
  if (choice.workload) system = withWorld(system, { workload: choice.workload })
  for (const [id, value] of Object.entries(choice.inputs)) {
    const input = inputNamed(system, id)
    assert(input !== undefined, `The system of ${choice.key} has no input ${id}`)
    system = input.set(system, [0], value)
  }
  if (!choice.librdkafka) return system
  return setClient(system, 0, choice.librdkafka.role, client)
}
