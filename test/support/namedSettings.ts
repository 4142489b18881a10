// Finds the settings that a sentence names although the variant's release and clients lack them.

import { type ClientRole, usesLibrdkafka } from '../../src/base/kafka/clients.ts'
import { definitionOf as definitionInLibrdkafka } from '../../src/base/kafka/librdkafka/definitions.ts'
import { isAtLeastVersion, releaseById } from '../../src/base/kafka/releases.ts'
import { settingOf } from '../../src/base/kafka/settings/settings.ts'
import { definitionOf, keysOf } from '../../src/base/kafka/verdicts/definitions.ts'
import { configComponents } from '../../src/base/kafka/verdicts/types.ts'
import { componentOf } from '../../src/base/scenario/labs.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { clientRolesOf } from '../../src/base/scenario/variantClients.ts'

const kafkaKeys = new Set(configComponents.flatMap(keysOf))

/** Matches `request.timeout.ms`. */
const DOTTED_NAME = /(?<![.\w])[a-z]+(\.[a-z]+)+/g

const isSetting = (name: string): boolean =>
  name.endsWith('.ms') || kafkaKeys.has(name) || definitionInLibrdkafka(name) !== undefined

function hasSetting(scenario: Scenario, key: string): boolean {
  const [variant] = scenario.variants
  const component = componentOf(scenario.world.workload)
  if (settingOf(variant, key, component)) return true
  const release = releaseById(variant.kafka)
  const isIn = (owner): boolean => definitionOf(owner, release?.settingsRelease ?? variant.kafka, key) !== undefined
  const isOfClient = (role: ClientRole): boolean => {
    if (usesLibrdkafka(variant, role)) return definitionInLibrdkafka(key) !== undefined
    // The recordings leave out the settings for security, which came with Kafka 0.9.
    if (key === 'security.protocol') return isAtLeastVersion(release, '0.9.0.0')
    return isIn(role === 'producer' ? 'producer' : 'consumer')
  }
  return isIn('broker') || isIn('topic') || clientRolesOf(scenario).some(isOfClient)
}

/** `scenario` has one variant. */
export function listMissingSettings(scenario: Scenario, text: string): string[] {
  const names: string[] = text.match(DOTTED_NAME) ?? []
  return names.filter((name) => isSetting(name) && !hasSetting(scenario, name))
}
