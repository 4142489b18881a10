import { keyUnderProtocol, PROTOCOL_KEY } from '../../kafka/settings/groupProtocol.ts'
import { settingOf } from '../../kafka/settings/settings.ts'
import { componentOf } from '../labs.ts'
import { limits } from '../limits.ts'
import type { Scenario, Variant } from '../scenario.ts'
import { addVariant, setSetting } from './edit.ts'

/** A variant of a release, with the settings that the other variants agree on, so that the comparison is fair. */
export function comparedVariant(scenario: Scenario, kafka: string): Variant {
  const { variants, world } = scenario
  const component = componentOf(world.workload)
  // A release without group.protocol uses the classic protocol, so it does not agree on another.
  const appliesTo = (each: Variant, key: string): boolean =>
    key === PROTOCOL_KEY ||
    settingOf(each.kafka, keyUnderProtocol(key, each.config.group ?? each.config.cluster), component)?.key === key
  return variants
    .flatMap(({ config }) => Object.entries(config[component] ?? {}))
    .filter(([key, value]) =>
      variants.every((each) => !appliesTo(each, key) || each.config[component]?.[key] === value),
    )
    .reduce((after, [key, value]) => setSetting(after, 0, key, value), addVariant({ ...scenario, variants: [] }, kafka))
    .variants[0]
}

/** Adds the `comparedVariant` of a release, unless the variant limit is reached. */
export const addComparedRelease = (scenario: Scenario, kafka: string): Scenario =>
  scenario.variants.length < limits.variants
    ? { ...scenario, variants: [...scenario.variants, comparedVariant(scenario, kafka)] }
    : scenario
