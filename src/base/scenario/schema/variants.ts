// The schema of a lab's variants.

import { clientRoles, clients } from '../../kafka/clients.ts'
import { exactVersions, minorOf, newestVersion, patchesOf, seriesOf } from '../../kafka/versions.ts'
import { overrideFields } from '../declared/world.ts'
import { type Schema, schemaOf } from '../fields/field.ts'
import { described, listSchema, objectSchema } from '../fields/jsonSchema.ts'
import { text } from '../fields/scalars.ts'
import { DEFAULT_FILE_RELEASE } from '../file/defaults.ts'
import type { Lab, SwitchTexts } from '../lab.ts'
import { limits } from '../limits.ts'
import { parseKafkaVersion } from '../parse/versions.ts'
import type { Variant } from '../scenario.ts'
import { overridableFieldsOf } from '../variantWorld.ts'
import { configSchema } from './settings.ts'

/** By the name of the switch, for all labs. */
export type AllSwitchTexts = { readonly [name: string]: SwitchTexts }

/** The known versions, any patch of their series, and later releases. */
function versionSchema(lab: Lab): Schema {
  const versions = lab.releases.flatMap(({ id, draft }) =>
    draft ? [id] : [minorOf(id), id, ...patchesOf(minorOf(id))],
  )
  const known = [...new Set(versions)].filter((version) => 'value' in parseKafkaVersion(version, '', lab))
  const series = new Set(known.filter((version) => exactVersions.includes(version)).map(seriesOf))
  const [major, minor] = newestVersion.split('.').map(Number)
  const later = [`${major}.([${minor + 1}-9]|[1-9][0-9])`, `[${major + 1}-9].[0-9]+`]
  const pattern = `^(${[...series, ...later].join('|')})(.[0-9]+)?$`.replaceAll('.', '\\.')
  return { anyOf: [{ enum: known }, { type: 'string', pattern }] }
}

export function variantsSchema(lab: Lab, texts: AllSwitchTexts): Schema {
  const switches = Object.entries(lab.switches).map(([name, { values }]) => [
    name,
    described(texts[name].help, { enum: values }),
  ])
  const overrides = overridableFieldsOf(lab).map((name) => [name, schemaOf(overrideFields[name])])
  const fields: { readonly [field in keyof Variant]-?: Schema } = {
    name: schemaOf(text(limits.nameLength, { help: 'The name under which results show this variant.' })),
    proposal: described(
      'Whether this variant is a proposed change, whose results are marked as better or worse. A variant with the name "Proposal" always is.',
      { type: 'boolean' },
    ),
    kafka: described(
      'The Kafka release, or the draft of a KIP. A patch version or a later release that the simulator does not know is simulated as a release that it knows.',
      {
        ...versionSchema(lab),
        default: DEFAULT_FILE_RELEASE,
      },
    ),
    clients: described(
      'The client library of the "producer" and of the "consumers": "java" or "librdkafka". The default is the library in "targets", or else Java.',
      objectSchema(Object.fromEntries(clientRoles.map((role) => [role, { enum: clients }]))),
    ),
    config: configSchema(lab),
    knobs: described(
      'The switches that make this variant behave differently from its release. Each switch stands for one difference between releases.',
      objectSchema(Object.fromEntries(switches)),
    ),
    world: described('A different cluster or network for this variant.', objectSchema(Object.fromEntries(overrides))),
    parked: {
      description:
        'Settings that this release does not use. The page keeps them in case you change the release. They do not affect the run.',
      type: 'object',
    },
  }
  return described('The configurations to compare.', listSchema(objectSchema(fields), 1, limits.variants))
}
