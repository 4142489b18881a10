// Which clients a scenario's variants can choose, how the choice is stored, and the names that it gives them.

import { type ClientChoice, type ClientRole, type Clients, clientNameOf, usesLibrdkafka } from '../kafka/clients.ts'
import { releaseName } from '../kafka/releases.ts'
import { labOf } from './labs.ts'
import { limits } from './limits.ts'
import type { Scenario, Variant } from './scenario.ts'

/** The roles whose client a variant can choose. */
export const clientRolesOf = (scenario: Pick<Scenario, 'lab' | 'world'>): readonly ClientRole[] =>
  labOf(scenario).clientRoles?.(scenario.world.workload) ?? []

/** Whether a switch is one of the Java producer, which the variant does not run. */
export const isSwitchOfOtherClient = (inLab: Pick<Scenario, 'lab'>, variant: ClientChoice, name: string): boolean =>
  usesLibrdkafka(variant, 'producer') && Boolean(labOf(inLab).javaSwitches?.includes(name))

/**
 * The `clients` of a variant that has chosen these. `targets` fills the other roles. Java is stored only where it
 * overrides `targets`. Undefined if nothing is left.
 */
export function storedClients(
  roles: readonly ClientRole[],
  chosen: Clients | undefined,
  targets: Clients | undefined,
): Clients | undefined {
  const entries = roles.flatMap((role) => {
    const client = chosen?.[role] ?? targets?.[role]
    return client === 'librdkafka' || targets?.[role] ? [[role, client]] : []
  })
  return entries.length > 0 ? Object.fromEntries(entries) : undefined
}

/** What sets a variant's clients apart: `librdkafka`, `librdkafka consumers` or `Java 4.3`. */
function clientLabelOf(variant: ClientChoice, all: readonly ClientChoice[]): string {
  const [producer, consumers] = [usesLibrdkafka(variant, 'producer'), usesLibrdkafka(variant, 'consumers')]
  if (!producer && !consumers) return clientNameOf(variant, 'producer')
  const hasOthers = all.some((each) => usesLibrdkafka(each, 'consumers'))
  const label = !producer ? 'librdkafka consumers' : !consumers && hasOthers ? 'librdkafka producer' : 'librdkafka'
  const isAmbiguous = all.some((each) => each.kafka !== variant.kafka && isSameChoice(each, variant))
  if (!isAmbiguous) return label
  const release = `, ${releaseName(variant.kafka)}`
  return (label.length + release.length <= limits.nameLength ? label : 'librdkafka') + release
}

const isSameChoice = (a: ClientChoice, b: ClientChoice): boolean =>
  usesLibrdkafka(a, 'producer') === usesLibrdkafka(b, 'producer') &&
  usesLibrdkafka(a, 'consumers') === usesLibrdkafka(b, 'consumers')

/** The name of a variant that the user has not named. It is that of its release if all have the clients of `targets`. */
export function automaticNameOf(
  variant: ClientChoice,
  { variants, targets }: Pick<Scenario, 'variants' | 'targets'>,
): string {
  const isUsual = ({ clients = {} }: ClientChoice): boolean =>
    Object.entries(clients).every(([role, client]) => client === (targets?.[role as ClientRole] ?? 'java'))
  return variants.every(isUsual) ? releaseName(variant.kafka) : clientLabelOf(variant, variants)
}

const hasAutomaticName = ({ name, kafka }: Variant): boolean =>
  name === releaseName(kafka) ||
  /^(Java( [\d.]+)?|librdkafka( producer| consumers)?(, Kafka [\d.]+|, KIP-\d+ draft)?)$/.test(name)

/** Renews the automatic names, after an edit of the clients or releases. */
export function withAutomaticNames(scenario: Scenario): Scenario {
  const { variants } = scenario
  const renamed = variants.map((each) =>
    hasAutomaticName(each) ? { ...each, name: automaticNameOf(each, scenario) } : each,
  )
  return { ...scenario, variants: renamed }
}
