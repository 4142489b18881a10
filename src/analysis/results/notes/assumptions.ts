// What a reader must know about a scenario itself, whatever its runs show.

import { INSTANCE_KEY } from '../../../base/kafka/settings/settings.ts'
import { propertiesOf, validateProperties } from '../../../base/kafka/settings/validation.ts'
import { substitutionNotesOf } from '../../../base/kafka/versions.ts'
import { openOf } from '../../../base/scenario/edit/openSettings.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import { describeUnsimulated } from '../../../base/scenario/openRules.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isExactIn } from '../measures.ts'
import { nameOfFault } from './untested.ts'

/** A fault that is shorter than this was probably meant in seconds, except in a lab that counts single ms. */
const SHORT_FAULT_MS = 200

export function scenarioCaveatsOf(scenario: Scenario): string[] {
  const { note, world, variants } = scenario
  const isOwn = sourcePresetOf(scenario) === undefined
  const short = world.faults.findIndex(({ on, at, until = Infinity }) => on && until - at < SHORT_FAULT_MS)
  const { at = 0, until = 0 } = world.faults[short] ?? {}
  const isStatic = variants.some(({ config }) => (config.group ?? config.cluster)?.[INSTANCE_KEY] === 'per-consumer')
  return [
    note,
    ...substitutionNotesOf(variants.map(({ kafka }) => kafka)),
    ...describeUnsimulated(scenario),
    isOwn &&
      short >= 0 &&
      !isExactIn(scenario) &&
      `${nameOfFault(scenario, short)} lasts only ${until - at} ms. A time without a unit is in ms.`,
    isOwn &&
      isStatic &&
      !openOf(scenario).some(({ reason }) => reason === 'shared') &&
      `Where ${INSTANCE_KEY} is set, each consumer has its own. Consumers that share one fence each other.`,
  ].flatMap((text) => text || [])
}

/** Says why Kafka disables idempotence in this variant, if another variant sets it explicitly. */
export function idempotenceNotesOf({ variants, world }: Scenario, variant: number): string[] {
  const component = componentOf(world.workload)
  const given = variants.map(({ config }) => propertiesOf(config, component))
  const { fields } = validateProperties(variants[variant], given[variant], component)
  const causes = fields.flatMap(({ key, note }) =>
    note?.[0] === 'switches off' ? `${key}=${given[variant][key]}` : [],
  )
  return fields.flatMap(({ key, note }) =>
    note?.[0] === 'switched off' && given.some((each) => key in each)
      ? `Kafka disables idempotence because of ${causes.join(' and ')}.`
      : [],
  )
}
