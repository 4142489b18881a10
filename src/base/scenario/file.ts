// Scenarios as files: for editors, version control, and scenarios that are too long for a link. People write files, so
// reading is forgiving (docs/scenario.md). The page loads this module only when a file is opened.

import type { Problem } from '../core/problem.ts'
import { formatCount } from '../core/text/grammar.ts'
import { matchWord } from '../core/text/spelling.ts'
import { KEEP_WORDING, withCurrentWording } from './currentWording.ts'
import { readKept } from './edit/kept.ts'
import { withOpenSettings } from './edit/openSettings.ts'
import { withVariantFaults } from './file/brokerSettings.ts'
import { asOneOf, ForgivingReader, workloadFieldIn, writtenField } from './file/forgivingReader.ts'
import { readJson, readStandardJson } from './file/json.ts'
import { readWithUsableSettings } from './file/optionalSettings.ts'
import type { Lab } from './lab.ts'
import { labNames, labOf, labOfInput, partOf, workloadKinds } from './labs.ts'
import { limits } from './limits.ts'
import { parse } from './parse/parse.ts'
import { formatChoices, isObject, Reader } from './parse/reader.ts'
import type { Scenario } from './scenario.ts'

export { toFile } from './file/write.ts'

/** A scenario or all of its problems. `warnings` names what was ignored or is in doubt, and is absent if there are none. */
export type FileRead = ({ readonly scenario: Scenario } | { readonly problems: readonly Problem[] }) & {
  readonly warnings?: readonly Problem[]
}

/** Without one of these, any JSON object would be read as the default scenario. */
export const mainFields = ['lab', 'world', 'variants', 'until', 'seed', 'v']

const refuse = (what: string, hint: string): FileRead => ({ problems: [{ path: '', what, hint }] })

/** Parses the text of a file.  */
export function fromFile(text: string): FileRead {
  if (text.length > limits.fileBytes) {
    const what = `This file has ${text.length} characters. The limit is ${limits.fileBytes}.`
    return refuse(what, 'Check that it is a scenario file.')
  }
  const json = readJson(text)
  return 'value' in json ? readData(json.value, readStandardJson(text) ?? json.value) : { problems: [json.problem] }
}

/** Parses data with the same defaults and spellings as a file. Of saved results, it reads the `scenario` field. */
export const fromValue = (value: unknown): FileRead => readData(value, value)

/** `standard` is the same data as standard JSON has it. If that is a complete scenario, it opens as it is written. */
function readData(value: unknown, standard: unknown): FileRead {
  const inner = writtenField(value, 'scenario')
  const data = isObject(inner) ? inner : value
  if (!isObject(data) || mainFields.every((key) => writtenField(data, key) === undefined))
    return refuse('This is not a scenario.', `Use an object with ${formatChoices(mainFields)}.`)
  const moved = readInWiderLab(data)
  if (moved) return moved
  return readWithUsableSettings((takes) => {
    const reader = readerFor(data, takes)
    const read = readWith(reader, data, standard)
    return { read, isValid: 'scenario' in read, optional: [...reader.optional] }
  })
}

function readWith(reader: ForgivingReader, data: object, standard: unknown): FileRead {
  const [wording, keep] = KEEP_WORDING
  const keepsWording = wordIn(data, wording, [keep]) !== undefined
  const skipped = keepsWording ? ['$schema', wording] : ['$schema']
  const written = parse(Object.fromEntries(Object.entries(data).filter(([key]) => !matchWord(key, skipped))), reader)
  const { variantFaults } = reader
  const forgiving =
    'scenario' in written && variantFaults.length > 0
      ? parse(withVariantFaults(written.scenario, variantFaults))
      : written
  const strict = parse(standard)
  const ofKeep = new Reader()
  const parsed = withKeptNames(withOtherSettings('scenario' in strict ? strict : forgiving, reader), ofKeep)
  const warnings = [
    ...reader.warnings(),
    ...ofKeep.problems,
    ...('scenario' in parsed ? warnAboutMissingVariant(parsed.scenario) : []),
    ...('scenario' in strict ? reader.problems.map(asWarning) : []),
  ]
  const read = 'scenario' in parsed && !keepsWording ? { scenario: withCurrentWording(parsed.scenario) } : parsed
  return warnings.length > 0 ? { ...read, warnings } : read
}

/** A link counts the variants from 1 and a file from 0, so `bothSides.variant` is easily too large by one. */
function warnAboutMissingVariant({ bothSides, variants }: Scenario): Problem[] {
  const index = bothSides?.variant ?? 0
  if (index < variants.length) return []
  const what = `No variant has the index ${index}, so this field is ignored.`
  const hint = `The scenario has ${formatCount(variants.length, 'variant')}, and the first has the index 0.`
  return [{ path: 'bothSides.variant', what, hint }]
}

function withKeptNames(parsed: ReturnType<typeof parse>, reader: Reader): ReturnType<typeof parse> {
  if (!('scenario' in parsed) || !parsed.scenario.keep) return parsed
  const keep = parsed.scenario.keep.map((name, n) => readKept(parsed.scenario, name, `keep.${n}`, reader) ?? name)
  return { scenario: { ...parsed.scenario, keep } }
}

/** Adds what follows from the settings that `config` cannot hold. A field that the workload states keeps its value. */
function withOtherSettings(parsed: ReturnType<typeof parse>, reader: ForgivingReader): ReturnType<typeof parse> {
  const layout = Object.entries(reader.layout).filter(([key]) => reader.inWorkload(key) === undefined)
  if (!('scenario' in parsed) || reader.open.length + layout.length === 0) return parsed
  const { world, ...rest } = withOpenSettings(parsed.scenario, reader.open)
  return parse({ ...rest, world: { ...world, workload: { ...world.workload, ...Object.fromEntries(layout) } } })
}

/** Undefined unless the data has faults that only its lab's `widerLab` has, and that lab can express the rest. */
function readInWiderLab(data: object): FileRead | undefined {
  const lab = labOfInput(wordIn(data, 'lab', labNames()), workloadKindIn(data))
  const world = writtenField(data, 'world')
  const faults = writtenField(world, 'faults')
  const has = (of: Lab, fault: unknown): boolean => wordIn(fault, 'kind', Object.keys(of.faults)) !== undefined
  if (!lab.widerLab || !isObject(world) || !Array.isArray(faults) || faults.every((fault) => has(lab, fault)))
    return undefined
  const wider = labOf({ lab: lab.widerLab })
  if (!faults.every((fault) => has(lab, fault) || has(wider, fault))) return undefined
  // Variants refer to faults by their index, so each keeps its place.
  const standIn = { kind: Object.keys(lab.faults)[0], node: 0 }
  const rest = Object.fromEntries(Object.entries(data).filter(([key]) => !matchWord(key, ['world'])))
  const ofWorld = Object.fromEntries(Object.entries(world).filter(([key]) => !matchWord(key, ['faults'])))
  const own = fromValue({
    ...rest,
    world: { ...ofWorld, faults: faults.map((fault) => (has(lab, fault) ? fault : standIn)) },
  })
  const converted = 'scenario' in own && partOf(wider.name, 'convert')?.(own.scenario)
  if (!converted) return undefined
  const read = fromValue({
    ...rest,
    ...converted,
    world: {
      ...converted.world,
      faults: faults.map((fault, n) => (has(lab, fault) ? converted.world.faults[n] : fault)),
    },
  })
  const index = faults.findIndex((fault) => !has(lab, fault))
  const warning = {
    path: `world.faults.${index}.kind`,
    what: `${lab.title} has no such fault, so the scenario opens in ${wider.title}.`,
    hint: `The fault’s "node" is one of ${formatCount(converted.world.nodes.length, wider.host)}.`,
  }
  return {
    ...read,
    warnings: [
      warning,
      ...(own.warnings ?? []),
      ...(read.warnings ?? []).filter(({ path }) => path.startsWith('world.faults')),
    ],
  }
}

const asWarning = (problem: Problem): Problem => ({
  ...problem,
  what: `${problem.what} The period is read as a decimal point, as in standard JSON.`,
})

const workloadKindIn = (data: unknown): string | undefined =>
  wordIn(writtenField(writtenField(data, 'world'), 'workload'), 'kind', workloadKinds())

/** The defaults depend on the lab and on the kind of workload. */
function readerFor(data: unknown, takes: (id: string) => boolean): ForgivingReader {
  const kind = workloadKindIn(data)
  return new ForgivingReader(labOfInput(wordIn(data, 'lab', labNames()), kind), kind, data, takes)
}

function wordIn(data: unknown, key: string, words: readonly string[]): string | undefined {
  const value = asOneOf(writtenField(data, key), words)
  return words.find((word) => word === value)
}

/** The sizes of the topic that a scenario, as it is written, leaves to their defaults. */
export const omittedSizesIn = (data: unknown): string[] =>
  isObject(data) && !writtenField(data, 'version')
    ? ['partitions', 'replicas'].filter((key) => workloadFieldIn(data, key) === undefined)
    : []

/**
 * Whether the text of a scenario file says nothing about the length of the run. `scenario`, which was read from it, then
 * has the lab's default length, and that can end before the outcome is known.
 */
export function omitsRunLength(text: string, scenario: Scenario): boolean {
  const json = readJson(text)
  if (!('value' in json) || labOf(scenario).steps) return false
  const inner = writtenField(json.value, 'scenario')
  return writtenField(isObject(inner) ? inner : json.value, 'until') === undefined
}
