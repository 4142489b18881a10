// A variant can run the Java client or librdkafka in each "role": as its producer, and as its consumers. This file says
// which roles it can choose, how the choice is stored, and what the variant is called because of it. For example, two
// variants that differ only in their producers are named "Java 4.3" and "librdkafka".
//
// The scenario's field `targets` can name a client for all variants. It applies where a variant has chosen none.

import {
  type Client,
  type ClientChoice,
  type ClientRole,
  type Clients,
  clientNameOf,
  clientRoles,
  usesLibrdkafka,
} from '../kafka/clients.ts'
import { releaseName } from '../kafka/releases.ts'
import { labOf } from './labs.ts'
import { limits } from './limits.ts'
import type { Scenario, Variant } from './scenario.ts'

/** Returns the roles whose client a variant can choose. */
export function clientRolesOf(scenario: Pick<Scenario, 'lab' | 'world'>): readonly ClientRole[] {
  return labOf(scenario).clientRoles?.(scenario.world.workload) ?? []
}

/** Returns whether the switch `name` has no effect, because it changes the Java producer and the variant runs librdkafka. */
export function isSwitchOfOtherClient(inLab: Pick<Scenario, 'lab'>, variant: ClientChoice, name: string): boolean {
  if (!usesLibrdkafka(variant, 'producer')) return false
  return labOf(inLab).javaSwitches?.includes(name) ?? false
}

/**
 * Returns the `clients` that a variant stores for its choice, with `targets` in the other roles. Java is the default, so
 * it is stored only where it overrides `targets`. Returns undefined if there is nothing to store.
 */
export function storedClients(
  roles: readonly ClientRole[],
  chosen: Clients | undefined,
  targets: Clients | undefined,
): Clients | undefined {
  const stored: { [role in ClientRole]?: Client } = {}
  for (const role of roles) {
    const targetClient = targets?.[role]
    const chosenClient = chosen?.[role]
    if (targetClient) stored[role] = chosenClient ?? targetClient
    else if (chosenClient === 'librdkafka') stored[role] = chosenClient
  }
  return Object.keys(stored).length > 0 ? stored : undefined
}

/** Renews the names that the user has not chosen, after an edit of the clients or releases. */
export function withAutomaticNames(scenario: Scenario): Scenario {
  const variants = scenario.variants.map((variant) =>
    hasAutomaticName(variant) ? { ...variant, name: automaticNameOf(variant, scenario) } : variant,
  )
  return { ...scenario, variants }
}

/** Matches the names of `nameByClients`, such as `Java 4.3`, `librdkafka` and `librdkafka consumers, Kafka 3.9`. */
const NAME_BY_CLIENTS = /^(Java( [\d.]+)?|librdkafka( producer| consumers)?(, Kafka [\d.]+|, KIP-\d+ draft)?)$/

/** Returns whether a variant's name says only its release or its clients, as `automaticNameOf` writes them. */
export function hasAutomaticName({ name, kafka }: Variant): boolean {
  return name === releaseName(kafka) || NAME_BY_CLIENTS.test(name)
}

/** Returns the name of a variant that the user has not named: its release, unless some variant has chosen another client. */
export function automaticNameOf(
  variant: ClientChoice,
  { variants, targets }: Pick<Scenario, 'variants' | 'targets'>,
): string {
  const allHaveDefaultClients = variants.every((other) => hasDefaultClients(other, targets))
  return allHaveDefaultClients ? releaseName(variant.kafka) : nameByClients(variant, variants)
}

function hasDefaultClients({ clients = {} }: ClientChoice, targets: Clients | undefined): boolean {
  return Object.entries(clients).every(([role, client]) => client === (targets?.[role as ClientRole] ?? 'java'))
}

/** Returns a name that sets a variant's clients apart from those of the others. */
function nameByClients(variant: ClientChoice, allVariants: readonly ClientChoice[]): string {
  const hasLibrdkafka = usesLibrdkafka(variant, 'producer') || usesLibrdkafka(variant, 'consumers')
  if (!hasLibrdkafka) return clientNameOf(variant, 'producer')

  const name = nameLibrdkafkaRoles(variant, allVariants)
  // The name gets the release only if it would otherwise equal that of a variant with the same clients and another release.
  const needsRelease = allVariants.some((other) => other.kafka !== variant.kafka && haveSameClients(other, variant))
  if (!needsRelease) return name

  const release = releaseName(variant.kafka)
  const fullName = `${name}, ${release}`
  return fullName.length <= limits.nameLength ? fullName : `librdkafka, ${release}`
}

/** Names a variant that runs librdkafka in at least one role. */
function nameLibrdkafkaRoles(variant: ClientChoice, allVariants: readonly ClientChoice[]): string {
  if (!usesLibrdkafka(variant, 'producer')) return 'librdkafka consumers'
  if (usesLibrdkafka(variant, 'consumers')) return 'librdkafka'
  // Only the producer is librdkafka. The name says so only if that sets it apart from another variant.
  const othersHaveLibrdkafkaConsumers = allVariants.some((other) => usesLibrdkafka(other, 'consumers'))
  return othersHaveLibrdkafkaConsumers ? 'librdkafka producer' : 'librdkafka'
}

function haveSameClients(a: ClientChoice, b: ClientChoice): boolean {
  return clientRoles.every((role) => usesLibrdkafka(a, role) === usesLibrdkafka(b, role))
}
