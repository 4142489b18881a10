import { settingOf } from '../../kafka/settings/settings.ts'
import { componentOf } from '../../labs/lab.ts'
import type { Scenario } from '../scenario.ts'
import { addVariant, setSetting } from './edit.ts'

/** Adds a variant of a release, with the settings that the other variants agree on, so that the comparison is fair. */
export function addComparedRelease(scenario: Scenario, kafka: string): Scenario {
  const { variants, world } = scenario
  const component = componentOf(world.workload)
  return variants
    .flatMap(({ config }) => Object.entries(config[component] ?? {}))
    .filter(([key, value]) =>
      variants.every((each) => !settingOf(each.kafka, key, component) || each.config[component]?.[key] === value),
    )
    .reduce((after, [key, value]) => setSetting(after, variants.length, key, value), addVariant(scenario, kafka))
}
