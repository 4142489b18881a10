import { type Client, type ClientRole, usesLibrdkafka } from '../../kafka/clients.ts'
import { keyUnderProtocol, PROTOCOL_KEY } from '../../kafka/settings/groupProtocol.ts'
import { settingOf } from '../../kafka/settings/settings.ts'
import { componentOf } from '../labs.ts'
import { limits } from '../limits.ts'
import type { Scenario, Variant } from '../scenario.ts'
import { automaticNameOf, clientRolesOf } from '../variantClients.ts'
import { setClient } from './clients.ts'
import { addVariant, setSetting, withClients, withNamesOfClients } from './edit.ts'

/** A variant of a release, with the settings that the other variants agree on, so that the comparison is fair. */
export function comparedVariant(scenario: Scenario, kafka: string): Variant {
  const { variants, world } = scenario
  const component = componentOf(world.workload)
  // Where the variants differ in a client, the release is that of a Java client.
  const clientOf = (role: ClientRole): Client =>
    variants.length > 0 && variants.every((each) => usesLibrdkafka(each, role)) ? 'librdkafka' : 'java'
  const added = clientRolesOf(scenario).reduce(
    (after, role) => setClient(after, 0, role, clientOf(role)),
    addVariant({ ...scenario, variants: [] }, kafka),
  )
  const alike = variants.map((each) => (each.clients ? withClients(each, added.variants[0].clients, component) : each))
  // A release without group.protocol uses the classic protocol, so it does not agree on another.
  const appliesTo = (each: Variant, key: string): boolean =>
    key === PROTOCOL_KEY ||
    settingOf(each, keyUnderProtocol(key, each.config.group ?? each.config.cluster), component)?.key === key
  const [compared] = alike
    .flatMap(({ config }) => Object.entries(config[component] ?? {}))
    .filter(([key, value]) => alike.every((each) => !appliesTo(each, key) || each.config[component]?.[key] === value))
    .reduce((after, [key, value]) => setSetting(after, 0, key, value), added).variants
  return { ...compared, name: automaticNameOf(compared, { ...scenario, variants: [...variants, compared] }) }
}

/** Adds the `comparedVariant` of a release, unless the variant limit is reached. */
export const addComparedRelease = (scenario: Scenario, kafka: string): Scenario =>
  scenario.variants.length < limits.variants
    ? withNamesOfClients(scenario, { ...scenario, variants: [...scenario.variants, comparedVariant(scenario, kafka)] })
    : scenario
