// Reads the settings of a variant: those in force, and those that are parked (kept for another release or client).

import type { Problem } from '../../core/problem.ts'
import { usesLibrdkafka } from '../../kafka/clients.ts'
import { settingInAnyRelease, settingKeys } from '../../kafka/settings/form.ts'
import { ACK_TIMEOUT_KEY, documentedKeyOf, settingIdOf } from '../../kafka/settings/librdkafkaKeys.ts'
import { roleOfSetting, type SettingRow, settingOf } from '../../kafka/settings/settings.ts'
import type { Component, Config, Value } from '../../kafka/settings/types.ts'
import { acceptedByLibrdkafka, translatedValues, type Values } from '../edit/clientSettings.ts'
import { limits } from '../limits.ts'
import type { Scenario } from '../scenario.ts'
import { withValuesOfTargets } from './clients.ts'
import { excerpt, type ReadClients, type Reader } from './reader.ts'
import { conflictProblem, isLongText, notInRelease, rangeHint, settingProblem } from './settingValues.ts'

/** The variant whose settings are read. `own` has the clients that it names itself. `clients` includes those of `targets`. */
type Owner = ReadClients & { readonly kafka: string; readonly component: Component }

type Pair = readonly [key: string, value: Value]

/** Reads a component's settings as [key, value, path]. Only checks that each value is a number, string or boolean. */
function readSettings(
  input: unknown,
  path: string,
  of: Omit<Owner, 'kafka'>,
  reader: Reader,
): [string, Value, string][] {
  return reader.settings(input, path, of.component, of).flatMap(([key, value]) => {
    const at = reader.settingPath(path, of.component, key)
    if (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean') return [[key, value, at]]
    reader.add(at, 'A setting must be a number, a string or a boolean.', 'Remove it to use the default.')
    return []
  })
}

/** Checks each setting against the newest release that has it, so that a wrong release hides no other problem. */
export function checkWithoutRelease(input: unknown, path: string, component: Component, reader: Reader): void {
  for (const [key, value, at] of readSettings(input, path, { component }, reader)) {
    const row = settingInAnyRelease(key, component)
    const problem = row && settingProblem(row, value, at)
    if (problem) reader.problems.push(problem)
  }
}

const placeOf = (key: string): number => settingKeys.indexOf(settingIdOf(key))

/** Sorts settings in table order, so that equal configurations serialize identically. */
const configOf = (pairs: readonly Pair[], component: Component): Config =>
  pairs.length > 0 ? { [component]: Object.fromEntries(pairs.toSorted(([a], [b]) => placeOf(a) - placeOf(b))) } : {}

/** Whether the client that has a setting is librdkafka only through `targets`. A Java key then keeps its meaning. */
function isInherited({ clients, own, component }: Owner, key: string): boolean {
  const role = roleOfSetting(settingIdOf(key), component)
  return role !== undefined && usesLibrdkafka({ clients }, role) && !own?.[role]
}

/**
 * The row of the settings table against which a value is checked.
 *
 * A client that the variant names itself accepts only its own keys. For librdkafka, request.timeout.ms is then the
 * setting that is stored as topic.request.timeout.ms. An inherited client accepts Java's keys too. If both clients have
 * the key, librdkafka's row is used, unless only Java's accepts the value.
 */
function rowFor(of: Owner, key: string, value: Value): SettingRow | undefined {
  const { kafka, component } = of
  const row = settingOf(of, key, component)
  if (!isInherited(of, key)) {
    if (row?.client && key === documentedKeyOf(ACK_TIMEOUT_KEY)) return settingOf(of, ACK_TIMEOUT_KEY, component)
    return row?.key === key ? row : undefined
  }
  const java = settingOf(kafka, key, component)
  if (row?.key !== key) return java ?? (row && settingInAnyRelease(key, component))
  const isValidOnlyInJava = java && settingProblem(row, value, '') && !settingProblem(java, value, '')
  return isValidOnlyInJava ? java : row
}

/** An inherited client has a conflict only if the Java client has it too. withSettingsOfTargets resolves the others. */
function conflictOf(of: Owner, given: Values, key: string, path: string): Problem | undefined {
  const { kafka, component, own } = of
  if (!of.clients) return conflictProblem(kafka, component, given, key, path)
  const hasRow = ([each]: Pair): boolean => settingOf(kafka, each, component) !== undefined
  const ofJava = Object.fromEntries(Object.entries(given).filter(hasRow))
  if (isInherited(of, key) && !conflictProblem(kafka, component, ofJava, key, path)) return undefined
  const values = translatedValues(given, { kafka, clients: own }, of, component)
  return conflictProblem(of, component, values, key, path)
}

/** Whether a form can show a value that was not checked against its setting. */
const fitsField = (value: Value): boolean =>
  typeof value === 'string' ? excerpt(value, limits.nameLength * 2) === value : Number.isFinite(Number(value))

export function readConfig(input: unknown, path: string, of: Owner, reader: Reader): Config {
  const { component } = of
  const pairs = readSettings(input, path, of, reader).flatMap(([key, value, at]): Pair[] => {
    const row = rowFor(of, key, value)
    if (!row) reader.problems.push(notInRelease(of, key, at, component))
    else if (!row.words && typeof value !== 'number' && !isLongText(value))
      reader.add(
        at,
        `${key} must be a number.`,
        typeof value === 'string' ? 'Write it without quotes.' : rangeHint(row),
      )
    else {
      const problem = settingProblem(row, value, at)
      // A number or boolean in a file may be a string in Kafka, as in acks=1. Adding 0 turns -0 into 0.
      if (!problem || (reader.keepsRejectedValues && fitsField(value)))
        return [[row.key, row.words || isLongText(value) ? String(value) : Number(value) + 0]]
      reader.problems.push(problem)
    }
    return []
  })
  if (reader.keepsRejectedValues) return configOf(pairs, component)
  const given = Object.fromEntries(pairs)
  const accepted = pairs.filter(([key]) => {
    const problem = conflictOf(of, given, key, reader.settingPath(path, component, key))
    if (problem) reader.problems.push(problem)
    return !problem
  })
  return configOf(accepted, component)
}

/** Reads the values kept for other releases and clients. Each must be a known setting that this variant lacks. */
export function readParked(input: unknown, path: string, of: Owner, reader: Reader): Config | undefined {
  const { component } = of
  const pairs = readSettings(input, path, { component, isParked: true }, reader).flatMap(([key, value, at]): Pair[] => {
    if (placeOf(key) < 0) reader.problems.push(notInRelease(of, key, at, component))
    else if (settingOf(isInherited(of, key) ? of.kafka : of, key, component))
      reader.add(at, 'This release has the setting.', 'Move it to "config".')
    else if (String(value).length > limits.nameLength * 2) reader.add(at, 'This value is too long.', 'Remove it.')
    else if (typeof value === 'number' && !Number.isSafeInteger(value))
      reader.add(at, 'The value must be a whole number.', 'Remove it.')
    else if (typeof value === 'string' && reader.text(value, at, limits.nameLength * 2, '') !== value) return []
    else return [[key, typeof value === 'number' ? value + 0 : value]]
    return []
  })
  return pairs.length > 0 ? configOf(pairs, component) : undefined
}

type Settings = { readonly config: Config; readonly parked?: Config | undefined }

/**
 * Converts the settings of the clients that are librdkafka only through `targets` (clients.ts). Such a scenario opened
 * with Java's ranges and rules, so a value that librdkafka rejects becomes the nearest that it accepts.
 */
export function withSettingsOfTargets(
  settings: Settings,
  path: string,
  of: Owner,
  targets: Scenario['targets'],
  reader: Reader,
): Settings {
  const { kafka, component, own } = of
  if (!targets || !of.clients) return settings
  const written = { ...settings.parked?.[component], ...settings.config[component] }
  const translated = translatedValues(written, { kafka, clients: own }, of, component)
  const all = usesLibrdkafka(of, 'producer') && targets.producer ? withValuesOfTargets(translated, targets) : translated
  const accepted = reader.keepsRejectedValues ? all : acceptedByLibrdkafka(all, of, component)
  const pairs = Object.entries(accepted)
  const isInForce = ([key]: Pair): boolean => settingOf(of, key, component)?.key === key
  const inForce = pairs.filter(isInForce)
  const parked = pairs.filter((pair) => !isInForce(pair))

  warnAboutReplacedValues(all, accepted, path, of, reader)
  const newlyParked = parked.filter(([key]) => settings.config[component]?.[key] !== undefined)
  for (const [key, value] of newlyParked) {
    const what = `${describeNewClient(key, component)}, which has no such setting. The run leaves out ${key}=${value}.`
    reader.warnInLink(
      reader.settingPath(path, component, key),
      what,
      'Choose the Java client if you need this setting.',
    )
  }
  return { config: configOf(inForce, component), parked: parked.length > 0 ? configOf(parked, component) : undefined }
}

/** Reports each of the `wanted` values that librdkafka does not accept as it is. */
function warnAboutReplacedValues(wanted: Values, accepted: Values, path: string, of: Owner, reader: Reader): void {
  const { component } = of
  for (const key of Object.keys({ ...wanted, ...accepted })) {
    if (wanted[key] === accepted[key]) continue
    const rejected = wanted[key] === undefined ? `its default of ${key}` : `${key}=${wanted[key]}`
    const replacement = accepted[key] ?? 'its default'
    reader.warn(
      reader.settingPath(path, component, key),
      `${describeNewClient(key, component)}, which rejects ${rejected} with these settings. The run has ${replacement}.`,
      'Set a value that librdkafka accepts, or choose the Java client.',
    )
  }
}

/** Starts a sentence about the client that has this setting. */
function describeNewClient(key: string, component: Component): string {
  const isOfConsumers = roleOfSetting(settingIdOf(key), component) === 'consumers'
  return isOfConsumers ? 'The consumers now run as librdkafka' : 'The producer now runs as librdkafka'
}
