// What Kafka refuses of a scenario.

import type { Problem } from '../core/problem.ts'
import { rulingOn } from '../kafka/settings/messages.ts'
import { clientMissing, settingPath } from '../kafka/settings/settings.ts'
import { propertiesOf } from '../kafka/settings/validation.ts'
import { componentOf } from '../labs/lab.ts'
import type { Scenario } from './scenario.ts'

/** What Kafka refuses. Each field is sound by itself; a release may still refuse what stood in another. */
export function refusalsOf({ variants, world }: Scenario): Problem[] {
  const component = componentOf(world.workload)
  return variants.flatMap(({ kafka, config, name }, variant): Problem[] => {
    const missing = clientMissing(kafka, component)
    if (missing) return [{ path: `variants.${variant}.kafka`, ...missing }]
    return rulingOn(kafka, propertiesOf(config, component), component)
      .fields.filter(({ verdict }) => verdict === 'rejected')
      .map(({ key, says }) => ({
        path: settingPath(variant, key, component),
        what: `${name}: ${key}: ${says}`,
        hint: 'Change it, or pick another release.',
        kafka: 'refuses' as const,
      }))
  })
}
