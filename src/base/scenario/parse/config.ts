// Reads the Kafka settings of a variant from untrusted input, such as `{ "producer": { "linger.ms": 5 } }`. A setting
// that is not valid is reported to the reader and left out, so that the user learns of all problems at once.
//
// A variant has two sets of settings. Those in `config` are in force. Those in `parked` are settings that its release or
// client lacks. They have no effect, and are kept in case the user changes the release or the client back.
//
// A client is "inherited" if the variant does not name it, and only the scenario's field `targets` makes it librdkafka.
// Older scenarios are like that, and have Java's keys. So those keys are accepted here, and `withSettingsOfTargets`
// converts them afterwards: request.timeout.ms=5000 becomes socket.timeout.ms=5000.

import type { Problem } from '../../core/problem.ts'
import { usesLibrdkafka } from '../../kafka/clients.ts'
import { settingInAnyRelease, settingKeys } from '../../kafka/settings/form.ts'
import { ACK_TIMEOUT_KEY, documentedKeyOf, settingIdOf } from '../../kafka/settings/librdkafkaKeys.ts'
import { librdkafkaSettingIn, roleOfSetting, type SettingRow, settingOf } from '../../kafka/settings/settings.ts'
import type { Component, Config, Value } from '../../kafka/settings/types.ts'
import { acceptedByLibrdkafka, translatedValues, type Values } from '../edit/clientSettings.ts'
import { limits } from '../limits.ts'
import type { Scenario } from '../scenario.ts'
import { withValuesOfTargets } from './clients.ts'
import { excerpt, type ReadClients, type Reader } from './reader.ts'
import { conflictProblem, isLongText, notInRelease, rangeHint, settingProblem } from './settingValues.ts'

/** The variant whose settings are read. `own` has the clients that it names itself. `clients` includes the inherited ones. */
type ReadVariant = ReadClients & { readonly kafka: string; readonly component: Component }

/** A setting of the input, with the path at which its problems are reported. */
type InputSetting = { readonly key: string; readonly value: Value; readonly path: string }

type Pair = readonly [key: string, value: Value]

/** The longest text that is kept although it was not checked against the definition of its setting. */
const MAX_UNCHECKED_LENGTH = limits.nameLength * 2

/** Reads the settings that are in force. Each is checked by itself, and then against the others. */
export function readConfig(input: unknown, path: string, variant: ReadVariant, reader: Reader): Config {
  const { component } = variant
  const validPairs: Pair[] = []
  for (const setting of readSettings(input, path, variant, reader)) {
    const pair = checkSetting(setting, variant, reader)
    if (pair) validPairs.push(pair)
  }
  // `keepsRejectedValues` is set for a draft, which keeps what the user has typed even if Kafka would reject it.
  if (reader.keepsRejectedValues) return toConfig(validPairs, component)

  const values = Object.fromEntries(validPairs)
  const acceptedPairs: Pair[] = []
  for (const [key, value] of validPairs) {
    const conflict = findConflict(variant, values, key, reader.settingPath(path, component, key))
    if (conflict) reader.problems.push(conflict)
    else acceptedPairs.push([key, value])
  }
  return toConfig(acceptedPairs, component)
}

/** Reads the settings that are kept for other releases and clients. Returns undefined if there are none. */
export function readParked(input: unknown, path: string, variant: ReadVariant, reader: Reader): Config | undefined {
  const { component } = variant
  const pairs: Pair[] = []
  for (const setting of readSettings(input, path, { component, isParked: true }, reader)) {
    const problem = findParkedProblem(setting, variant)
    if (problem) {
      reader.problems.push(problem)
      continue
    }
    const { key, value } = setting
    // Adding 0 turns -0 into 0. A text is kept only if it passes the checks of `reader.text` unchanged.
    if (typeof value === 'number') pairs.push([key, value + 0])
    else if (typeof value === 'boolean') pairs.push([key, value])
    else if (reader.text(value, setting.path, MAX_UNCHECKED_LENGTH, '') === value) pairs.push([key, value])
  }
  return pairs.length > 0 ? toConfig(pairs, component) : undefined
}

/** Checks each setting against the newest release that has it, so that a wrong release hides no other problem. */
export function checkWithoutRelease(
  input: unknown,
  path: string,
  variant: Omit<ReadVariant, 'kafka'>,
  reader: Reader,
): void {
  const { component } = variant
  for (const setting of readSettings(input, path, variant, reader)) {
    const role = roleOfSetting(settingIdOf(setting.key), component)
    const isOfLibrdkafka = role !== undefined && variant.own?.[role] === 'librdkafka'
    const definition = (isOfLibrdkafka ? librdkafkaSettingIn : settingInAnyRelease)(setting.key, component)
    if (!definition) continue
    const problem = settingProblem(definition, setting.value, setting.path)
    if (problem) reader.problems.push(problem)
  }
}

/** Reads a component's settings. It only checks that each value is a number, a string or a boolean. */
function readSettings(
  input: unknown,
  configPath: string,
  variant: Omit<ReadVariant, 'kafka'>,
  reader: Reader,
): InputSetting[] {
  const settings: InputSetting[] = []
  for (const [key, value] of reader.settings(input, configPath, variant.component, variant)) {
    const path = reader.settingPath(configPath, variant.component, key)
    const isScalar = typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean'
    if (isScalar) settings.push({ key, value, path })
    else reader.add(path, 'A setting must be a number, a string or a boolean.', 'Remove it to use the default.')
  }
  return settings
}

/** Returns a setting as the scenario stores it. If it is not valid, reports why and returns undefined. */
function checkSetting({ key, value, path }: InputSetting, variant: ReadVariant, reader: Reader): Pair | undefined {
  const definition = findDefinition(variant, key, value)
  if (!definition) {
    reader.problems.push(notInRelease(variant, key, path, variant.component))
    return undefined
  }

  // A setting with a list of allowed `words` is stored as text, even if the file has a number or a boolean, as in acks=1.
  // So is a number that a double cannot hold exactly, such as Long.MAX_VALUE.
  const isStoredAsText = definition.words !== undefined || isLongText(value)
  if (!isStoredAsText && typeof value !== 'number') {
    const hint = typeof value === 'string' ? 'Write it without quotes.' : rangeHint(definition)
    reader.add(path, `${key} must be a number.`, hint)
    return undefined
  }

  const problem = settingProblem(definition, value, path)
  if (problem) {
    const isKeptForDraft = reader.keepsRejectedValues && canFormShow(value)
    if (!isKeptForDraft) {
      reader.problems.push(problem)
      return undefined
    }
  }
  // Adding 0 turns -0 into 0.
  return [definition.key, isStoredAsText ? String(value) : Number(value) + 0]
}

/** Returns whether a form can show a value that its setting rejects. */
function canFormShow(value: Value): boolean {
  if (typeof value === 'string') return excerpt(value, MAX_UNCHECKED_LENGTH) === value
  return Number.isFinite(Number(value))
}

/**
 * Returns the definition against which a value is checked, or undefined if the variant has no such setting.
 *
 * A client that the variant names itself accepts only its own keys. For librdkafka, request.timeout.ms is then the
 * setting that is stored as topic.request.timeout.ms. An inherited client accepts Java's keys too. If both clients have
 * the key, librdkafka's definition is used, unless only Java's accepts the value.
 */
function findDefinition(variant: ReadVariant, key: string, value: Value): SettingRow | undefined {
  const { kafka, component } = variant
  // For librdkafka and a Java key, this is the nearest setting, which can have another key.
  const definition = settingOf(variant, key, component)

  if (!isForInheritedClient(variant, key)) {
    const isAckTimeout = definition?.client === 'librdkafka' && key === documentedKeyOf(ACK_TIMEOUT_KEY)
    if (isAckTimeout) return settingOf(variant, ACK_TIMEOUT_KEY, component)
    return definition?.key === key ? definition : undefined
  }

  const javaDefinition = settingOf(kafka, key, component)
  if (!definition) return javaDefinition
  // librdkafka has this setting under another key, so `key` is Java's name, and the value is in Java's unit and range.
  if (definition.key !== key) return javaDefinition ?? settingInAnyRelease(key, component)
  const isValidOnlyInJava =
    javaDefinition && settingProblem(definition, value, '') && !settingProblem(javaDefinition, value, '')
  return isValidOnlyInJava ? javaDefinition : definition
}

/** Returns whether a setting belongs to a producer or consumer that is librdkafka only because of `targets`. */
function isForInheritedClient({ clients, own, component }: ReadVariant, key: string): boolean {
  const role = roleOfSetting(settingIdOf(key), component)
  return role !== undefined && usesLibrdkafka({ clients }, role) && !own?.[role]
}

/** Returns the problem with the value of `key`, if the client rejects it because of the other `values`. */
function findConflict(variant: ReadVariant, values: Values, key: string, path: string): Problem | undefined {
  const { kafka, component, own } = variant
  // A variant without `clients` runs only Java clients.
  if (!variant.clients) return conflictProblem(kafka, component, values, key, path)

  // An inherited client has a conflict only if the Java client has it too. `withSettingsOfTargets` resolves the others.
  if (isForInheritedClient(variant, key)) {
    const javaPairs = Object.entries(values).filter(([otherKey]) => settingOf(kafka, otherKey, component) !== undefined)
    const javaConflict = conflictProblem(kafka, component, Object.fromEntries(javaPairs), key, path)
    if (!javaConflict) return undefined
  }
  // The values are written for the clients that the variant names itself. Give them the keys of the clients that it runs.
  const translated = translatedValues(values, { kafka, clients: own }, variant, component)
  return conflictProblem(variant, component, translated, key, path)
}

/** A parked setting must be a known setting that this variant lacks. Returns the problem if it is not. */
function findParkedProblem({ key, value, path }: InputSetting, variant: ReadVariant): Problem | undefined {
  const { kafka, component } = variant
  if (indexInSettingsTable(key) < 0) return notInRelease(variant, key, path, component)
  // The keys of an inherited client are those of the Java client, which the release alone decides.
  const definition = settingOf(isForInheritedClient(variant, key) ? kafka : variant, key, component)
  if (definition) return { path, what: 'This release has the setting.', hint: 'Move it to "config".' }
  if (String(value).length > MAX_UNCHECKED_LENGTH) return { path, what: 'This value is too long.', hint: 'Remove it.' }
  if (typeof value === 'number' && !Number.isSafeInteger(value))
    return { path, what: 'The value must be a whole number.', hint: 'Remove it.' }
  return undefined
}

/** Returns -1 for a key that no lab simulates. */
const indexInSettingsTable = (key: string): number => settingKeys.indexOf(settingIdOf(key))

/** Sorts settings in the order of the table, so that equal configurations serialize identically. */
function toConfig(pairs: readonly Pair[], component: Component): Config {
  if (pairs.length === 0) return {}
  const sortedPairs = pairs.toSorted(([a], [b]) => indexInSettingsTable(a) - indexInSettingsTable(b))
  return { [component]: Object.fromEntries(sortedPairs) }
}

type VariantSettings = { readonly config: Config; readonly parked?: Config | undefined }

/**
 * Converts the settings of the inherited clients to librdkafka's keys. Such a scenario used to open with Java's ranges
 * and rules, so a value that librdkafka rejects becomes the nearest that it accepts.
 */
export function withSettingsOfTargets(
  settings: VariantSettings,
  path: string,
  variant: ReadVariant,
  targets: Scenario['targets'],
  reader: Reader,
): VariantSettings {
  const { kafka, component, own } = variant
  if (!targets || !variant.clients) return settings

  // The values go through three steps: they get librdkafka's keys, the values in `targets` are added, and they are fitted
  // to librdkafka's ranges. The parked ones take part, because librdkafka may have a setting that the Java release lacks.
  const written = { ...settings.parked?.[component], ...settings.config[component] }
  const translated = translatedValues(written, { kafka, clients: own }, variant, component)
  const hasProducerTargets = usesLibrdkafka(variant, 'producer') && targets.producer
  const wanted = hasProducerTargets ? withValuesOfTargets(translated, targets) : translated
  const accepted = reader.keepsRejectedValues ? wanted : acceptedByLibrdkafka(wanted, variant, component)
  warnAboutReplacedValues(wanted, accepted, path, component, reader)

  const inForce: Pair[] = []
  const parked: Pair[] = []
  for (const [key, value] of Object.entries(accepted)) {
    const clientHasSetting = settingOf(variant, key, component)?.key === key
    if (clientHasSetting) inForce.push([key, value])
    else parked.push([key, value])
  }
  const newlyParked = parked.filter(([key]) => settings.config[component]?.[key] !== undefined)
  warnAboutParkedValues(newlyParked, path, component, reader)
  return { config: toConfig(inForce, component), parked: parked.length > 0 ? toConfig(parked, component) : undefined }
}

/** Reports each of the `wanted` values that librdkafka does not accept as it is. */
function warnAboutReplacedValues(
  wanted: Values,
  accepted: Values,
  path: string,
  component: Component,
  reader: Reader,
): void {
  for (const key of Object.keys({ ...wanted, ...accepted })) {
    if (wanted[key] === accepted[key]) continue
    const rejected = wanted[key] === undefined ? `its default of ${key}` : `${key}=${wanted[key]}`
    const replacement = accepted[key] ?? 'its default'
    reader.warn(
      reader.settingPath(path, component, key),
      `${describeNewClient(key, component)}, which rejects ${rejected} with these settings. The run uses ${replacement} instead.`,
      'Set a value that librdkafka accepts, or choose the Java client.',
    )
  }
}

function warnAboutParkedValues(pairs: readonly Pair[], path: string, component: Component, reader: Reader): void {
  for (const [key, value] of pairs) {
    reader.warnInLink(
      reader.settingPath(path, component, key),
      `${describeNewClient(key, component)}, which has no such setting. The run leaves out ${key}=${value}.`,
      'Choose the Java client if you need this setting.',
    )
  }
}

/** Starts a sentence about the client that has this setting. */
function describeNewClient(key: string, component: Component): string {
  const isOfConsumers = roleOfSetting(settingIdOf(key), component) === 'consumers'
  return isOfConsumers ? 'The consumers now run as librdkafka' : 'The producer now runs as librdkafka'
}
