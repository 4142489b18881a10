// Parses input from a form, file or link into a scenario or a list of all its problems.

import type { Problem } from '../../core/problem.ts'
import { releaseName } from '../../kafka/releases.ts'
import { settingInAnyRelease, settingKeys } from '../../kafka/settings/form.ts'
import { missingClientProblem, settingOf } from '../../kafka/settings/settings.ts'
import type { Component, Config, Value } from '../../kafka/settings/types.ts'
import { optionalFields } from '../declared/optional.ts'
import { seedField, untilField } from '../declared/world.ts'
import { readFields } from '../fields/fieldSet.ts'
import { choice } from '../fields/scalars.ts'
import { componentOf, labNames, labOf, labOfInput, workloadKinds } from '../labs.ts'
import { limits } from '../limits.ts'
import { endOf, type Scenario, type Variant } from '../scenario.ts'
import { switchesOf, switchNamed } from '../switches.ts'
import type { FaultIndexMap } from './faults.ts'
import { childPath, formatChoices, Reader } from './reader.ts'
import { conflictProblem, isLongText, notInRelease, rangeHint, settingProblem } from './settingValues.ts'
import { parseKafkaVersion } from './versions.ts'
import { readVariantWorld, readWorld } from './world.ts'

/** Returns the scenario or all problems of the input. The work is bounded for any input. */
export function parse(
  input: unknown,
  reader = new Reader(),
): { readonly scenario: Scenario } | { readonly problems: readonly Problem[] } {
  const scenario = readScenario(input, reader)
  if (reader.problems.length === 0) reader.problems.push(...(labOf(scenario).problems?.(scenario) ?? []))
  return reader.problems.length === 0 ? { scenario } : { problems: reader.problems }
}

/**
 * Recovers the valid parts of an input and fills the rest with defaults. Undefined if the result is still not a valid
 * scenario.
 */
export function salvage(input: unknown): Scenario | undefined {
  const kept = readScenario(input, new Reader())
  const again = parse(kept)
  return 'scenario' in again ? again.scenario : undefined
}

function readScenario(input: unknown, reader: Reader): Scenario {
  const keys = ['v', 'lab', 'title', 'seed', 'until', 'world', 'variants', 'measure', ...Object.keys(optionalFields)]
  const fields = reader.fields(input, '', keys)
  if (!fields) return readScenario({}, new Reader())
  const { get } = fields
  readVersion(reader.peek(input, '', 'v', [1]), reader)
  const title = reader.text(get('title'), 'title', limits.titleLength, '')
  const seed = reader.integer(get('seed'), 'seed', seedField.bounds, 1)
  const kind = workloadKindIn(get('world'), reader)
  const lab = labOfInput(reader.peek(input, '', 'lab', labNames()), kind).name
  const { world, places } = readWorld(get('world'), 'world', labOf({ lab }), reader)
  const { workload } = world
  const { steps, measures } = labOf({ lab })
  const until = steps?.untilOf(workload) ?? readUntil(input, get('until'), reader)
  checkLab(get('lab'), lab, kind, reader)
  const variants = reader
    .list(get('variants'), 'variants', 1, limits.variants, 'variants')
    .flatMap((variant, i) => readVariant(variant, `variants.${i}`, componentOf(workload), places, lab, reader) ?? [])
  const place = { reader, path: '', until: endOf({ until }), variants: variants.length }
  const others = readFields({ measure: choice(Object.keys(measures)), ...optionalFields }, fields, place)
  return { v: 1, lab, title, seed, until, world, variants, ...others }
}

function readUntil(scenario: unknown, until: unknown, reader: Reader): Scenario['until'] {
  if (reader.peek(scenario, '', 'until', ['auto']) === 'auto') return 'auto'
  return reader.integer(until, 'until', untilField.bounds, 150_000)
}

/** The workload kind of an unvalidated world, if it has one. */
function workloadKindIn(world: unknown, reader: Reader): string | undefined {
  const kind = reader.peek(reader.peek(world, 'world', 'workload'), 'world.workload', 'kind', workloadKinds())
  return typeof kind === 'string' ? kind : undefined
}

/** Reports a lab that does not exist or does not support the workload. */
function checkLab(input: unknown, lab: string, kind: string | undefined, reader: Reader): void {
  const named = reader.oneOf(input, 'lab', labNames())
  if (named === undefined || named === lab) return
  const workloads = Object.keys(labOf({ lab: named }).workloads)
  reader.add(
    'world.workload.kind',
    `The "${named}" lab has no workload of kind "${kind}".`,
    `Use ${formatChoices(workloads)}.`,
  )
}

function readVersion(v: unknown, reader: Reader): void {
  if (v === 1) return
  const newer = typeof v === 'number' && v > 1
  const what = newer ? 'A newer version of Timeout Lab saved this scenario.' : 'The format version must be 1.'
  reader.add('v', what, newer ? 'Reload the page, or install the newest version.' : 'Use "v": 1.')
}

function readVariant(
  input: unknown,
  path: string,
  component: Component,
  places: FaultIndexMap,
  lab: string,
  reader: Reader,
): Variant | undefined {
  const fields = reader.fields(input, path, ['name', 'kafka', 'knobs', 'config', 'parked', 'world'])
  if (!fields) return undefined
  const part = (key: string) => childPath(path, key)
  const kafka = reader.take(parseKafkaVersion(fields.get('kafka'), part('kafka'), labOf({ lab })))
  if (kafka === undefined || !checkClientExists(kafka, component, part('kafka'), reader)) {
    if (fields.has('config')) checkWithoutRelease(fields.get('config'), part('config'), component, reader)
    return undefined
  }
  const of = { kafka, component }
  const read = <T>(key: string, of: (input: unknown, path: string) => T | undefined): T | undefined =>
    fields.has(key) ? of(fields.get(key), part(key)) : undefined
  const knobsSet = read('knobs', (value, at) => readSwitchOverrides(value, at, kafka, lab, reader))
  const config = fields.has('config') ? readConfig(fields.get('config'), part('config'), of, reader) : {}
  const parked = read('parked', (value, at) => readParked(value, at, of, reader))
  const world = read('world', (value, at) => readVariantWorld(value, { reader, path: at }, places, labOf({ lab })))
  return {
    name: reader.text(fields.get('name'), part('name'), limits.nameLength, releaseName(kafka)),
    kafka,
    ...(knobsSet && { knobs: knobsSet }),
    config,
    ...(parked && { parked }),
    ...(world && { world }),
  }
}

/** A client of a release. */
type Client = { readonly kafka: string; readonly component: Component }

/** The Java consumer exists since 0.9, the admin client since 0.11. */
function checkClientExists(kafka: string, component: Component, path: string, reader: Reader): boolean {
  const missing = missingClientProblem(kafka, component)
  if (missing) reader.add(path, missing.what, missing.hint)
  return missing === undefined
}

/** Returns undefined if no switch is set. */
function readSwitchOverrides(
  input: unknown,
  path: string,
  kafka: string,
  lab: string,
  reader: Reader,
): Variant['knobs'] {
  const names = switchesOf({ lab }, kafka)
  const fields = reader.fields(input, path, names)
  const set = names
    .filter((name) => fields?.has(name))
    .flatMap((name) => {
      const value = reader.oneOf(fields?.get(name), childPath(path, name), switchNamed(name).values)
      return value === undefined ? [] : [[name, value] as const]
    })
  return set.length > 0 ? (Object.fromEntries(set) as NonNullable<Variant['knobs']>) : undefined
}

/** Reads a component's settings as [key, value, path]. Only checks that each value is a number, string or boolean. */
function readSettings(input: unknown, path: string, component: Component, reader: Reader): [string, Value, string][] {
  return reader.settings(input, path, component).flatMap(([key, value]) => {
    const at = reader.settingPath(path, component, key)
    if (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean') return [[key, value, at]]
    reader.add(at, 'A setting must be a number, a string or a boolean.', 'Remove it to use the default.')
    return []
  })
}

/** Checks each setting against the newest release that has it, so that a wrong release hides no other problem. */
function checkWithoutRelease(input: unknown, path: string, component: Component, reader: Reader): void {
  for (const [key, value, at] of readSettings(input, path, component, reader)) {
    const row = settingInAnyRelease(key, component)
    const problem = row && settingProblem(row, value, at)
    if (problem) reader.problems.push(problem)
  }
}

const configOf = (pairs: readonly (readonly [string, Value])[], component: Component): Config =>
  pairs.length > 0 ? { [component]: Object.fromEntries(inOrder(pairs)) } : {}

/** Sorts settings in table order, so that equal configurations serialize identically. */
const inOrder = (pairs: readonly (readonly [string, Value])[]) =>
  [...pairs].sort(([a], [b]) => settingKeys.indexOf(a) - settingKeys.indexOf(b))

function readConfig(input: unknown, path: string, { kafka, component }: Client, reader: Reader): Config {
  const pairs = readSettings(input, path, component, reader).flatMap(([key, value, at]): [string, Value][] => {
    const row = settingOf(kafka, key, component)
    if (!row) reader.problems.push(notInRelease(kafka, key, at, component))
    else if (!row.words && typeof value !== 'number' && !isLongText(value))
      reader.add(
        at,
        `${key} must be a number.`,
        typeof value === 'string' ? 'Write it without quotes.' : rangeHint(row),
      )
    else {
      const problem = settingProblem(row, value, at)
      // A number or boolean in a file may be a string in Kafka, as in acks=1.
      if (!problem) return [[key, row.words || isLongText(value) ? String(value) : Number(value) + 0]]
      reader.problems.push(problem)
    }
    return []
  })
  const given = Object.fromEntries(pairs)
  const accepted = pairs.filter(([key]) => {
    const problem = conflictProblem(kafka, component, given, key, reader.settingPath(path, component, key))
    if (problem) reader.problems.push(problem)
    return !problem
  })
  return configOf(accepted, component)
}

/** Reads the values kept for other releases. Each must be a known setting that this release lacks. */
function readParked(input: unknown, path: string, { kafka, component }: Client, reader: Reader): Config | undefined {
  const pairs = readSettings(input, path, component, reader).flatMap(([key, value, at]): [string, Value][] => {
    if (!settingKeys.includes(key)) reader.problems.push(notInRelease(kafka, key, at, component))
    else if (settingOf(kafka, key, component)) reader.add(at, 'This release has the setting.', 'Move it to "config".')
    else if (String(value).length > limits.nameLength * 2) reader.add(at, 'This value is too long.', 'Remove it.')
    else if (typeof value === 'number' && !Number.isSafeInteger(value))
      reader.add(at, 'The value must be a whole number.', 'Remove it.')
    else if (typeof value === 'string' && reader.text(value, at, limits.nameLength * 2, '') !== value) return []
    else return [[key, typeof value === 'number' ? value + 0 : value]]
    return []
  })
  return pairs.length > 0 ? configOf(pairs, component) : undefined
}
