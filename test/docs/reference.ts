// Generates docs/reference.md from the declarations of fields, faults, measures, checks and releases.

import { allSwitchTexts } from '../../src/app/modeled/labTexts.ts'
import { groupBy } from '../../src/base/core/groupBy.ts'
import { formatDuration } from '../../src/base/core/text/duration.ts'
import { describesChange, joinNotes } from '../../src/base/kafka/releaseNotes.ts'
import { faultFieldsOf } from '../../src/base/scenario/faultFields.ts'
import type { FaultKindRecord } from '../../src/base/scenario/faultKind.ts'
import { faultLengthField } from '../../src/base/scenario/faults.ts'
import { type FieldSet, schemaOf } from '../../src/base/scenario/fields/field.ts'
import type { Lab } from '../../src/base/scenario/lab.ts'
import { loadAll, partOf } from '../../src/base/scenario/labs.ts'
import { limits } from '../../src/base/scenario/limits.ts'
import { scenarioSchema } from '../../src/base/scenario/schema/scenario.ts'
import { parse } from '../../src/entry/library/index.ts'
import type { CheckTexts } from '../../src/tools/doctor/check.ts'
import { conflictTexts } from '../../src/tools/doctor/conflicts.ts'
import { controllerSettingTexts } from '../../src/tools/doctor/controllerSettings.ts'
import { upgradeTexts } from '../../src/tools/doctor/formats/sarif.ts'
import { ignoredSettingTexts } from '../../src/tools/doctor/ignoredSettings.ts'
import { texts as librdkafkaTexts } from '../../src/tools/doctor/librdkafka/texts.ts'
import { nameOf } from '../../src/tools/doctor/names.ts'
import { loginRefreshTexts, saslSessionTexts } from '../../src/tools/doctor/reauthentication.ts'
import { allRejectionTexts } from '../../src/tools/doctor/rejectionTexts.ts'
import { reviewFindingTexts } from '../../src/tools/doctor/reviewFinding.ts'
import { expirationTexts, maximumTexts, requestTexts } from '../../src/tools/doctor/transactions.ts'
import { unknownKeyTexts } from '../../src/tools/doctor/unknownKeys.ts'
import { doctors } from '../support/labParts.ts'
import { labs } from '../support/labs.ts'
import { code, type Described, fieldItem, fieldItems, item, prose } from './fieldList.ts'

await loadAll('modeled')

/** A heading or a paragraph, or the items of a list. */
type Block = string | readonly string[]

const schema = scenarioSchema(labs, allSwitchTexts()) as Described & { definitions: Record<string, Described> }
const { definitions } = schema
const labFieldsOf = (lab: Lab) => definitions[`${lab.name}Lab`].properties!
const variantFieldsOf = (lab: Lab) => labFieldsOf(lab).variants.items!.properties!

function worldBlocks(lab: Lab): Block[] {
  const { faults: _, kernel, nodes, workload, ...others } = labFieldsOf(lab).world.properties!
  const { until, seed, world } = parse({ lab: lab.name })
  // A numbered node has a fixed name, which a file need not state.
  const nodeFields = Object.entries(nodes.items!.properties!).filter(([name, field]) => name !== 'name' || !field.enum)
  const properties = {
    nodes: { ...nodes, default: world.nodes.length, items: { properties: Object.fromEntries(nodeFields) } },
    kernel: { description: kernel.description ?? 'See [Kernel](#kernel).' },
    ...others,
  }
  const overrides = Object.keys(variantFieldsOf(lab).world.properties!).map(code).join(', ')
  return [
    `### World in ${lab.title}`,
    lab.world === 'none'
      ? 'A run ends with its last step.'
      : `In this lab, \`until\` is ${formatDuration(Number(until))} by default, and \`seed\` is ${seed}. A variant can override these fields in its own \`world\`: ${overrides}.`,
    fieldItems({ properties }),
    'The `workload` of the world has these fields:',
    fieldItems(workload),
  ]
}

const fieldBlocks = (): Block[] => [
  '## Fields',
  `Write a time as a number of milliseconds, such as \`30000\`, or as a string with a unit, such as \`"30 s"\`. A run lasts at most ${formatDuration(limits.untilMs)}. The [schema](scenario.md#editors) also lists the Kafka settings, the behavior switches and the fields of \`view\`, which this page leaves out.`,
  '### Scenario',
  fieldItems({ properties: { ...schema.properties, view: { description: definitions.view.description } } }),
  '### Variant',
  `A variant is one Kafka release with its settings. A scenario compares up to ${limits.variants} variants under the same faults, and must have at least one.`,
  Object.entries(variantFieldsOf(labs[0])).map(([name, field]) => fieldItem(name, field, false, [])),
  ...labs.flatMap(worldBlocks),
  '### Kernel',
  fieldItems(definitions.kernel),
]

const declaredItems = (fields: FieldSet): string[] =>
  Object.entries(fields).map(([name, field]) => fieldItem(name, schemaOf(field)))

function faultItem([kind, { help, isMomentary, wording, workloads, fields = {} }]: [string, FaultKindRecord]): string {
  const facts = [
    wording?.target && 'no `node`',
    isMomentary && 'no end',
    workloads && `for ${workloads.map(code).join(', ')}`,
  ]
    .filter(Boolean)
    .join('; ')
  return item(`${code(kind)}${facts && ` (${facts})`}: ${prose(help)}`, declaredItems(fields))
}

const labFaultBlocks = (): Block[] =>
  [...groupBy(labs, ({ faults }) => Object.entries(faults).map(faultItem).join('\n'))].flatMap(([list, same]) =>
    list ? [`### Faults in ${same.map(({ title }) => title).join(' and ')}`, list] : [],
  )

function faultBlocks(): Block[] {
  const { at, until, on, address } = faultFieldsOf(labs[0])
  return [
    '## Faults',
    `The list \`world.faults\` can have up to ${limits.faults} faults. Each fault has a \`kind\`, and a \`node\`, which is the index of the broker, controller or consumer that it affects. The first index is 0. A fault can also have these fields:`,
    declaredItems({ at, until, length: faultLengthField, on, address }),
    'If a fault kills a process, the process starts again at the time `until`.',
    ...labFaultBlocks(),
  ]
}

const measureBlocks = (): Block[] => [
  '## Measures',
  'A measure is a number that a run reports, such as how long writes were interrupted. Use its id in an option such as `--measure outage`, or in a [requirement](sweep.md) such as `outage <= 15 s`. A run reports only the measures that apply to it. A lower value is better, unless the entry says otherwise. The name in bold is the heading of the measure’s column in a table of results.',
  ...labs.flatMap(({ title, measures }) => [
    `### Measures in ${title}`,
    Object.entries(measures).map(([id, { label, column, unit, better }]) =>
      item(`${code(id)} (${unit}), **${column}**: ${label}.${better === 'more' ? ' More is better.' : ''}`),
    ),
  ]),
]

/** One check can have several rules, such as one for each component. */
const checkItems = (checks: readonly CheckTexts[]): string[] =>
  [...groupBy(checks, ({ id }) => id)]
    .map(([id, same]) => {
      const rules = new Set(same.flatMap(({ rule }) => prose(rule).split(/(?<=\.) (?=[A-Z])/)))
      const javaOnly = [...new Set(same.flatMap((each) => each.javaOnly ?? []))].map(prose).join(' ')
      if (javaOnly) rules.add(`Java only: ${javaOnly}`)
      return item(`${code(nameOf(id))}${nameOf(id) === id ? '' : ` (${id})`}: ${[...rules].join(' ')}`)
    })
    .sort()

const checkBlocks = (): Block[] => [
  '## Checks',
  'These are the rules of the [configuration check](doctor.md). To turn a check off, pass its name to `--ignore`. You can also pass the ID that some entries have in parentheses.',
  '### Java clients and servers',
  checkItems([
    ...doctors.flatMap(({ checks }) => checks),
    unknownKeyTexts,
    ...allRejectionTexts,
    conflictTexts,
    controllerSettingTexts,
    reviewFindingTexts,
    expirationTexts,
    ignoredSettingTexts,
    loginRefreshTexts,
    maximumTexts,
    requestTexts,
    saslSessionTexts,
    upgradeTexts,
  ]),
  '### librdkafka',
  checkItems(Object.values(librdkafkaTexts)),
]

const releaseItems = ({ name }: Lab): string[] =>
  Object.entries(partOf(name, 'releaseNotes'))
    .filter(([, notes]) => describesChange(notes))
    .map(([release, notes]) => item(`${code(release)}: ${prose(joinNotes(notes))}`))

const releaseBlocks = (): Block[] => [
  '## Releases',
  'These are the simulated changes of each [Kafka release](releases.md). A release that is not listed behaves like the one before it.',
  ...[...groupBy(labs, (lab) => releaseItems(lab).join('\n'))].flatMap(([list, same]) => [
    `### Releases in ${same.map(({ title }) => title).join(' and ')}`,
    list,
  ]),
]

/** Matches an item whose help is longer than a link to it, such as "- `latency` (0 to 60 s): The time that …". */
const ITEM_WITH_LONG_HELP = /^( *- (`[^`]+`)(?: \(.*?\))?: )(.{70,})$/gm

/** Several labs and faults share a field. Its help stands once, and the later items refer to that place. */
function withoutRepeatedHelp(blocks: readonly Block[]): Block[] {
  const firstSections = new Map<string, string>()
  let section = ''

  function shorten(line: string, opening: string, name: string, help: string): string {
    const first = firstSections.get(name + help)
    if (first === section) return `${opening}As above.`
    if (first) return `${opening}See [${first}](#${first.toLowerCase().replaceAll(' ', '-')}).`
    firstSections.set(name + help, section)
    return line
  }

  return blocks.map((block) => {
    if (typeof block !== 'string') return block.map((text) => text.replace(ITEM_WITH_LONG_HELP, shorten))
    if (block.startsWith('### ')) section = block.slice('### '.length)
    return block
  })
}

export function referenceText(): string {
  const blocks = [
    '# Reference',
    '<!-- Generated from the declarations by: npx vitest run test/docs/reference -u -->',
    'This page lists the [fields](#fields) and [faults](#faults) of a [scenario file](scenario.md), the [measures](#measures) of a run, the [checks](#checks) of a configuration, and the changes of Kafka’s [releases](#releases).',
    ...withoutRepeatedHelp([...fieldBlocks(), ...faultBlocks()]),
    ...measureBlocks(),
    ...checkBlocks(),
    ...releaseBlocks(),
  ]
  return `${blocks
    .map((block) => [block].flat().join('\n'))
    .filter(Boolean)
    .join('\n\n')}\n`
}
