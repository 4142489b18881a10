// The schema of a lab's variants.

import { minorOf, patchesOf } from '../../kafka/versions.ts'
import type { Lab } from '../../labs/lab.ts'
import { fieldBounds } from '../parse/fields.ts'
import { parseKafkaVersion } from '../parse/versions.ts'
import { limits, type Variant } from '../scenario.ts'
import { overridableFieldsOf } from '../variantWorld.ts'
import { choice, definition, flag, integer, type LabSchema, list, object, pair, type Schema, text } from './parts.ts'
import { configSchema } from './settings.ts'

/** The fields of a scenario that a variant can override with a value of the same type. */
export const overridable = {
  seed: integer(fieldBounds.seed, 'The random seed. The same seed gives the same run.'),
  latency: integer(fieldBounds.latency, 'The one-way network latency.'),
  jitter: flag('Whether backoffs and setup timeouts vary by 20%, as in Kafka.'),
  kernel: definition('kernel'),
} as const

const faultOverride = pair(
  'An index into world.faults, and true or false.',
  integer(fieldBounds.fault),
  flag('Whether it is enabled.'),
)
const overrides = { ...overridable, faults: list('Enables or disables faults.', faultOverride, 0, limits.faults) }

function versionsOf(lab: Lab): string[] {
  const versions = lab.releases.flatMap(({ id, draft }) =>
    draft ? [id] : [minorOf(id), id, ...patchesOf(minorOf(id))],
  )
  return [...new Set(versions)].filter((version) => 'value' in parseKafkaVersion(version, '', lab))
}

export function variantsSchema(lab: Lab, own: LabSchema): Schema {
  const switches = Object.entries(lab.switches).map(([name, { values }]) => [
    name,
    choice(own.switches[name].help, values),
  ])
  const fields: { readonly [field in keyof Variant]-?: Schema } = {
    name: text('The name in results.', limits.nameLength),
    kafka: {
      ...choice('The Kafka release or draft.', versionsOf(lab)),
      default: lab.blank.variants[0].kafka,
    },
    config: configSchema([...new Set(Object.values(lab.workloads))]),
    knobs: object('The behavior switches that differ from the release.', Object.fromEntries(switches)),
    world: object(
      'A different cluster or network for this variant.',
      Object.fromEntries(overridableFieldsOf(lab).map((field) => [field, overrides[field]])),
    ),
    parked: { description: 'Settings that the page keeps for other releases. They have no effect.', type: 'object' },
  }
  return list('The configurations to compare.', object('A release and its settings.', fields), 1, limits.variants)
}
