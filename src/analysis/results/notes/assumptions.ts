// Writes the notes that a reader must know about a scenario itself, whatever its runs show. For example, a user who writes
// a fault from `5` to `35` probably means seconds. The run would look harmless, so a note says that it lasts only 30 ms.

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

/** Returns the scenario's own note, what is not simulated as it is given, and the likely mistakes of its author. */
export function scenarioCaveatsOf(scenario: Scenario): string[] {
  const releases = scenario.variants.map(({ kafka }) => kafka)
  // A substitution note says that a release is simulated with the behavior of another one.
  const caveats = [scenario.note ?? '', ...substitutionNotesOf(releases), ...describeUnsimulated(scenario)]
  const isWrittenByUser = sourcePresetOf(scenario) === undefined
  if (isWrittenByUser) caveats.push(describeShortFault(scenario), describeInstanceIds(scenario))
  return caveats.filter((text) => text !== '')
}

/** Returns a note on why Kafka disables idempotence in this variant, if a variant sets it explicitly. */
export function idempotenceNotesOf({ variants, world }: Scenario, variant: number): string[] {
  const component = componentOf(world.workload)
  const propertiesByVariant = variants.map(({ config }) => propertiesOf(config, component))
  const properties = propertiesByVariant[variant]
  // The validation returns a field for each setting. The first entry of a field's `note` is its kind:
  // enable.idempotence is `switched off`, and each setting that conflicts with it, such as retries=0, `switches off`.
  const { fields } = validateProperties(variants[variant], properties, component)
  const disabledFields = fields.filter(({ note }) => note?.[0] === 'switched off')
  const conflictingFields = fields.filter(({ note }) => note?.[0] === 'switches off')

  const conflicts = conflictingFields.map(({ key }) => `${key}=${properties[key]}`)
  const isSetInAnyVariant = (key: string): boolean => propertiesByVariant.some((given) => key in given)
  return disabledFields
    .filter(({ key }) => isSetInAnyVariant(key))
    .map(() => `Kafka disables idempotence because of ${conflicts.join(' and ')}.`)
}

/** Returns a note about the first fault that was probably meant in seconds. It is empty if there is none. */
function describeShortFault(scenario: Scenario): string {
  if (isExactIn(scenario)) return ''
  for (const [index, { on, at, until }] of scenario.world.faults.entries()) {
    if (!on || until === undefined) continue
    const lengthMs = until - at
    if (lengthMs < SHORT_FAULT_MS)
      return `${nameOfFault(scenario, index)} lasts only ${lengthMs} ms. If you meant seconds, add the unit, because a time without a unit is in ms.`
  }
  return ''
}

/** Returns a note that the simulation gives each static member its own ID. It is empty without static members. */
function describeInstanceIds(scenario: Scenario): string {
  const hasStaticMembers = scenario.variants.some(({ config }) => {
    const settings = config.group ?? config.cluster
    return settings?.[INSTANCE_KEY] === 'per-consumer'
  })
  if (!hasStaticMembers) return ''
  // `openOf` lists the settings of the user's files that are not simulated, each with a reason. If it says that the
  // consumers share an ID, another note already has that.
  const isKnownToShareId = openOf(scenario).some(({ reason }) => reason === 'shared')
  if (isKnownToShareId) return ''
  return `The simulation gives each consumer its own ${INSTANCE_KEY}. Real consumers that share the same ID force each other out of the group.`
}

/** Returns those of the caveats that say why the runs may be no evidence for the user's system. */
export function scenarioDoubtsOf(scenario: Scenario): string[] {
  const shortFault = sourcePresetOf(scenario) ? '' : describeShortFault(scenario)
  return [...describeUnsimulated(scenario), shortFault].filter((text) => text !== '')
}
