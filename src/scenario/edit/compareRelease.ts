import { settingOf } from '../../kafka/settings/settings.ts'
import { componentOf } from '../../labs/lab.ts'
import { limits, type Scenario, type Variant } from '../scenario.ts'
import { addVariant, setSetting } from './edit.ts'

/** A variant of a release, with the settings that the other variants agree on, so that the comparison is fair. */
export function comparedVariant(scenario: Scenario, kafka: string): Variant {
  const { variants, world } = scenario
  const component = componentOf(world.workload)
  return variants
    .flatMap(({ config }) => Object.entries(config[component] ?? {}))
    .filter(([key, value]) =>
      variants.every((each) => !settingOf(each.kafka, key, component) || each.config[component]?.[key] === value),
    )
    .reduce((after, [key, value]) => setSetting(after, 0, key, value), addVariant({ ...scenario, variants: [] }, kafka))
    .variants[0]
}

/** Adds the `comparedVariant` of a release, unless the variant limit is reached. */
export const addComparedRelease = (scenario: Scenario, kafka: string): Scenario =>
  scenario.variants.length < limits.variants
    ? { ...scenario, variants: [...scenario.variants, comparedVariant(scenario, kafka)] }
    : scenario
