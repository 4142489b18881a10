// Builds the system that a timeout of the list opens in, and recognizes it again.
//
// Such a system is no preset, and its scenario has no mark. It counts as the list's for as long as it equals the one that
// would be built now, apart from the timeout itself. After any other edit, it is the user's own.

import { assert } from '../../base/core/assert.ts'
import type { Client } from '../../base/kafka/clients.ts'
import { setClient } from '../../base/scenario/edit/clients.ts'
import { resetSetting } from '../../base/scenario/edit/edit.ts'
import { differsFromPreset } from '../../base/scenario/findPreset.ts'
import { inputNamed } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { readSides, withBothSides } from '../sweep/sides/sides.ts'
import { keyOfChoice, type TimeoutChoice } from './choices.ts'

/**
 * Returns the scenario that shows the safe range of a timeout, with example numbers. An entry without a choice of clients
 * ignores `client`. The parts `lab`, `model` and `tradeOffs` of its lab must be loaded.
 */
export function scenarioOfChoice(choice: TimeoutChoice, client: Client = 'java'): Scenario {
  const system = systemOf(choice, client)
  const timeout = choice.key
  const sides = readSides(system, { timeout })
  assert(sides !== undefined, `The system of ${timeout} lacks that timeout`)
  const ownLimitMs = client === 'librdkafka' ? choice.librdkafka?.exampleLimitMs : undefined
  const { exampleLimit, delay } = sides.tradeOff
  return withBothSides(system, { timeout, limit: ownLimitMs ?? exampleLimit, delay: delay.length })
}

function systemOf(choice: TimeoutChoice, client: Client): Scenario {
  let system: Scenario = { ...labOf(choice).blank, until: 'auto' }
  for (const [id, value] of Object.entries(choice.inputs)) {
    const input = inputNamed(system, id)
    assert(input !== undefined, `The system of ${choice.key} has no input ${id}`)
    system = input.set(system, [0], value)
  }
  return choice.librdkafka ? setClient(system, 0, choice.librdkafka.role, client) : system
}

/** Returns the client that has the entry's timeout in a variant. */
export function clientOfChoice({ librdkafka }: TimeoutChoice, scenario: Scenario, variant = 0): Client {
  return (librdkafka && scenario.variants[variant]?.clients?.[librdkafka.role]) ?? 'java'
}

/** Whether a scenario is the system that the entry opens, with any value of the timeout and any two numbers. */
export function isListedSystem(scenario: Scenario, choice: TimeoutChoice): boolean {
  if (scenario.lab !== choice.lab || scenario.variants.length > 1) return false
  const client = clientOfChoice(choice, scenario)
  const listed = systemOf(choice, client)
  const withDefault = resetSetting(scenario, keyOfChoice(choice, client))
  return scenario.title === listed.title && !differsFromPreset(listed, withDefault)
}
