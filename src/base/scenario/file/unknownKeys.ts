// A scenario file still opens if it has keys that the run ignores. This file writes a warning for each of them, so that
// a typo does not pass silently, and a hint at what the user probably meant. For example, a fault with the key
// "duration" gets `This field is not known and is ignored. Did you mean "length"?`
//
// A "setting" is a key in the `config` of a variant, such as linger.ms. A "field" is any other key of the file.

import type { Problem } from '../../core/problem.ts'
import { formatCount, formatList } from '../../core/text/grammar.ts'
import { matchWord, similarWord } from '../../core/text/spelling.ts'
import { DNS_TTL_KEY } from '../../kafka/dnsCache.ts'
import { definitionOf } from '../../kafka/librdkafka/definitions.ts'
import { OWN_SESSION_KEY, withoutPrefix } from '../../kafka/settings/consumerKeys.ts'
import { effectOfSetting } from '../../kafka/settings/effects.ts'
import { declaredSetting, javaSettingKeys, settingInAnyRelease, settingKeys } from '../../kafka/settings/form.ts'
import { javaEquivalents } from '../../kafka/settings/librdkafkaKeys.ts'
import type { Component } from '../../kafka/settings/types.ts'
import type { Lab } from '../lab.ts'
import { labSummaries } from '../labs.ts'
import { childPath, excerpt, formatChoices } from '../parse/reader.ts'
import { rangeHint } from '../parse/settingValues.ts'
import { hintForUnsimulated, isRealSetting } from '../unsimulated.ts'
import type { Account, GivenSetting } from './accounts.ts'
import { ownersOf } from './settingSections.ts'
import { explainVariantKey } from './variantKeys.ts'

const MAX_WARNINGS = 100
const MAX_KEY_LENGTH = 80

const CHOOSE_LIBRDKAFKA = 'To run librdkafka, give the variant "client": "librdkafka".'

/** The words that people write for the fields of a scenario, each with the field that it stands for. */
const fieldsBySynonym = new Map([
  ['duration', 'length'],
  ['for', 'length'],
  ['start', 'at'],
  ['from', 'at'],
  ['time', 'at'],
  ['end', 'until'],
  ['to', 'until'],
  ['broker', 'node'],
  ['brokers', 'nodes'],
  ['type', 'kind'],
  ['version', 'kafka'],
])

/** The keys of one JSON object of the file. */
export type KeysRead = {
  /** Where the object is, such as `world.faults.0`. It is empty at the top level. */
  readonly path: string
  /** The keys that it may have. */
  readonly known: readonly string[]
  /** The other keys that it has. */
  readonly unknown: readonly string[]
  /** True if the unknown keys are settings that cannot change the outcome. */
  readonly isHarmless?: boolean
  /** True if the unknown keys are given to a client that is librdkafka. */
  readonly isOfLibrdkafka?: boolean
}

/** Returns one warning for each unknown key. Values are never quoted, because a pasted setting can be a secret. */
export function warnAboutUnknownKeys(objects: readonly KeysRead[], lab: Lab): readonly Problem[] {
  const unknownKeys = objects.flatMap((object) => object.unknown.map((key) => ({ object, key })))
  const warnings = unknownKeys.slice(0, MAX_WARNINGS).map(({ object, key }) => ({
    path: childPath(object.path, excerpt(key, MAX_KEY_LENGTH)),
    what: describeIgnoredKey(key, object),
    hint: explainVariantKey(key, object.path, lab) ?? chooseHint(key, object, objects),
  }))
  const unreportedCount = unknownKeys.length - warnings.length
  if (unreportedCount === 0) return warnings
  const what = `The file has ${formatCount(unreportedCount, 'more unknown field')}.`
  return [...warnings, { path: '', what, hint: 'Remove all unknown fields.' }]
}

/** Returns the first sentence of the warning, which says whether the key is a real setting, or is not known at all. */
function describeIgnoredKey(key: string, object: KeysRead): string {
  if (isExistingSetting(key, object) || isLibrdkafkaSetting(key, object)) {
    if (javaSettingKeys.includes(key)) return 'This setting is not simulated in this lab and is ignored.'
    return 'This setting is not simulated and is ignored.'
  }
  if (holdsSettings(object)) return 'This setting is not known and is ignored.'
  return 'This field is not known and is ignored.'
}

/** Returns whether an object is a map of settings. The reader gives such an object the list of all simulated settings. */
function holdsSettings(object: KeysRead): boolean {
  return object.known === settingKeys
}

/** Matches `variants.0.config` and `variants.0.config.producer`. */
const CONFIG_PATH = /\.config(\.|$)/

/** Returns whether a key is in a variant's configuration, and exists in Kafka, librdkafka or the JVM. */
function isExistingSetting(key: string, { path }: KeysRead): boolean {
  if (!CONFIG_PATH.test(path)) return false
  if (settingKeys.includes(key) || javaEquivalents.has(key)) return true
  // `effectOfSetting` looks the key up in our table of unsimulated settings. `writes` marks those that can affect writes.
  return effectOfSetting(key)?.on === 'writes' || isRealSetting(key)
}

/** Returns whether a key is given to a librdkafka client, and that library has such a setting. */
function isLibrdkafkaSetting(key: string, { isOfLibrdkafka = false }: KeysRead): boolean {
  return isOfLibrdkafka && definitionOf(key) !== undefined
}

/** Returns the most specific hint for an unknown key of `object`. */
function chooseHint(key: string, object: KeysRead, allObjects: readonly KeysRead[]): string {
  // This comes first, because a real setting can be spelled almost like a simulated one, and is not a typo for it.
  const settingHint = explainExistingSetting(key, object)
  if (settingHint !== undefined) return settingHint

  // A field of the workload is no typo, although `zones` is spelled almost like `nodes`.
  const workload = allObjects.find(({ path }) => path === 'world.workload')
  const isOfWorkload = object.path === 'world' && matchWord(key, workload?.known ?? [])
  const similarKey = isOfWorkload ? undefined : findSimilarKey(key, object.known)
  if (similarKey) return `Did you mean "${similarKey}"?`
  if (holdsSettings(object)) return 'Check its spelling, or remove it.'

  const placeHint = suggestOtherPlace(key, object.path, allObjects)
  if (placeHint) return placeHint

  const { path, known } = object
  if (path === 'world.workload') return `Use ${formatChoices(known)}, or set the "kind" that has this field.`
  return known.length > 0 ? `Use ${formatChoices(known)}.` : 'Remove it.'
}

/** Returns the hint for a setting that exists but has no effect here. Returns undefined for any other key. */
function explainExistingSetting(key: string, object: KeysRead): string | undefined {
  if (key === DNS_TTL_KEY)
    return 'It is a property of the JVM. In Connections and Requests, use "dnsCacheTtl" in "world".'
  const isSimulatedSomewhere = settingKeys.includes(key)
  if (holdsSettings(object)) {
    const javaKey = javaEquivalents.get(key)
    if (javaKey) return `This is a setting of librdkafka. In the Java clients, it is "${javaKey}".`
    if (isSimulatedSomewhere && !javaSettingKeys.includes(key)) return `Only librdkafka has it. ${CHOOSE_LIBRDKAFKA}`
  }
  if (isExistingSetting(key, object))
    return isSimulatedSomewhere ? describeLabsWith(key) : hintForUnsimulated(key, object.isHarmless)
  if (isLibrdkafkaSetting(key, object)) return 'librdkafka has it, so a real run can differ.'
  return undefined
}

function describeLabsWith(key: string): string {
  const labs = labSummaries().filter((lab) => lab.name in declaredSetting(key).labs)
  const titles = formatList(labs.map((lab) => lab.title))
  return labs.length > 1 ? `The ${titles} labs simulate it.` : `The ${titles} lab simulates it.`
}

/** Returns the known key that the user probably meant, by a synonym or a similar spelling. */
function findSimilarKey(key: string, knownKeys: readonly string[]): string | undefined {
  const field = fieldsBySynonym.get(key.toLowerCase())
  if (field && knownKeys.includes(field)) return field
  if (!key.startsWith('KAFKA_')) return similarWord(key, knownKeys)
  // An environment variable, such as KAFKA_LINGER_MS or KAFKA_CFG_LINGER_MS, becomes LINGER.MS.
  const dottedKey = key.replace(/^KAFKA_(CFG_)?/, '').replaceAll('_', '.')
  return similarWord(dottedKey, knownKeys)
}

/** Returns the hint for a key that is valid in another object of the file. The parent or a child of `path` is preferred. */
function suggestOtherPlace(key: string, path: string, allObjects: readonly KeysRead[]): string | undefined {
  if (matchWord(key, settingKeys) && !path.includes('.config.')) return 'Move it into the "config" of a variant.'

  // `matchWord` ignores case and separators. A file may say `client`, but the list of known keys has only `clients`.
  const field = matchWord(key, ['client']) ? 'clients' : key
  const candidates = allObjects.filter((object) => matchWord(field, object.known))
  if (candidates.length === 0) return undefined
  const nearest = candidates.find((object) => areParentAndChild(path, object.path)) ?? candidates[0]
  const where = nearest.path ? `in ${nearest.path}` : 'at the top level'
  return `Did you mean "${matchWord(field, nearest.known)}" ${where}?`
}

function areParentAndChild(path: string, otherPath: string): boolean {
  return parentPath(path) === otherPath || parentPath(otherPath) === path
}

/** Returns the path of the enclosing object. That is `world` for both `world.workload` and `world.faults.0`. */
function parentPath(path: string): string {
  return path.replace(/\.?\w+(\.\d+)?$/, '')
}

type Warning = Omit<Problem, 'path'>

/**
 * Returns the warning for a simulated setting that the run does not take as it is written. The account's `fate` says
 * why: the value is `unusable`, a librdkafka setting became its Java `equivalent`, or the wrong process has the setting.
 */
export function warnAboutSettingAccount({ fate, key, given }: Account<GivenSetting>, component: Component): Warning {
  if (fate === 'unusable') return warnAboutUnusableValue(key, given.key, component)
  if (fate === 'equivalent')
    return {
      what: `This is a setting of librdkafka. The run uses the Java client, and sets its ${withoutPrefix(key)} to match.`,
      hint: `The two clients can behave differently. ${CHOOSE_LIBRDKAFKA}`,
    }
  return warnAboutWrongProcess(key, given.roles[0], component)
}

/**
 * `key` is the setting in the scenario, and `writtenKey` its name in the file. An "open" setting is one that the run
 * leaves out.
 */
function warnAboutUnusableValue(key: string, writtenKey: string, component: Component): Warning {
  const name = withoutPrefix(key)
  const hasLibrdkafkaName = writtenKey !== name && javaEquivalents.has(writtenKey)
  const origin = hasLibrdkafkaName ? 'This is a setting of librdkafka. ' : ''
  const setting = settingInAnyRelease(key, component)
  const range = setting ? `${rangeHint(setting)} ` : ''
  return {
    what: `${origin}The run cannot use this value for ${name}, so that setting is not simulated.`,
    hint: `${range}The value must fit the release, the workload and the other settings.`,
  }
}

/** `role` is the process in whose configuration the file has the setting, such as `broker`. */
function warnAboutWrongProcess(key: string, role: string, component: Component): Warning {
  if (role === 'consumer' && settingInAnyRelease(key, 'consumer'))
    return { what: 'This lab simulates this setting only for the producer.', hint: 'Remove it.' }
  const [owner] = ownersOf(component, key)
  // The setting is broker.session.timeout.ms. A broker does not ignore it completely, so it gets its own text.
  if (role === 'broker' && key === withoutPrefix(OWN_SESSION_KEY))
    return {
      what: 'Only the controller’s value sets the session timeout. Up to Kafka 3.9.1, and in 4.0.0, a broker’s own value limits how long the broker waits during its heartbeats.',
      hint: `To change the session timeout, move this setting to "${owner}".`,
    }
  return { what: `A ${role} ignores this ${owner} setting, so the run ignores it too.`, hint: `Move it to "${owner}".` }
}
