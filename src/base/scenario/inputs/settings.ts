// Builds the input for a Kafka setting.
//
// The variants can have different releases and clients, so one input can stand for different settings. For example, the
// input `acks` sets request.required.acks in Kafka 0.8.1. The input `buffer.memory` counts bytes, but for librdkafka it
// stores 1048576 as queue.buffering.max.kbytes=1024. So each method first finds the setting of its variant.
//
// `key` and `inputKey` are the name of the input, and `setting.key` is the name under which one variant stores the
// value.

import { unitOfSetting } from '../../core/text/typedNumber.ts'
import { usesLibrdkafka } from '../../kafka/clients.ts'
import { hasConsumerPrefix, withoutPrefix } from '../../kafka/settings/consumerKeys.ts'
import { librdkafkaLabels } from '../../kafka/settings/declared/librdkafka.ts'
import { declaredSetting } from '../../kafka/settings/form.ts'
import { keyUnderProtocol } from '../../kafka/settings/groupProtocol.ts'
import { QUEUE_KBYTES_KEY, toJavaValue, toLibrdkafkaValue } from '../../kafka/settings/librdkafkaKeys.ts'
import { ASSIGNOR_KEY, formerNames, type SettingRow, settingOf, settingPath } from '../../kafka/settings/settings.ts'
import type { Component, Value } from '../../kafka/settings/types.ts'
import { setSetting } from '../edit/edit.ts'
import { asSimulatedChoice, ownersOf } from '../file/settingSections.ts'
import { componentOf, labOf } from '../labs.ts'
import type { Bounds, Parsed } from '../parse/bounds.ts'
import {
  notInRelease,
  parseSetting,
  parseSettingNumber,
  settingProblem,
  smallestValueOf,
} from '../parse/settingValues.ts'
import type { Scenario } from '../scenario.ts'
import type { Choice, Input } from './input.ts'
import { optionsFor, unlessDefault } from './settingValues.ts'

type Options = {
  /** The key to use in a release that lacks the setting, because it does the same job there. */
  readonly counterpart?: string | undefined
  /**
   * True on the command line. A value is then stored even if it is the default. It is also not checked against the other
   * settings, because a later option may still change those.
   */
  readonly isLiteral?: boolean
}

type SliderRange = readonly [from: number, to: number]

/** The name of `acks` in Kafka 0.8.1, where it is a number and not a word. */
const OLD_ACKS_KEY = formerNames.acks
const OLD_ACKS_CHOICES = ['-1', '0', '1', '2', '3']

/** Returns the input for a declared setting. */
export function settingInput(
  scenario: Scenario,
  key: string,
  { counterpart = formerNames[key], isLiteral = false }: Options = {},
): Input {
  const component = componentOf(scenario.world.workload)
  const declared = declaredSetting(key)
  // `librdkafkaLabs` lists the labs that simulate the setting only for librdkafka. Their Java variants do not have the input.
  const hasLibrdkafka = scenario.variants.some((variant) => usesLibrdkafka(variant, 'producer'))
  const isOnlyForLibrdkafka = hasLibrdkafka && declared.librdkafkaLabs?.includes(scenario.lab)

  /**
   * Returns the setting behind this input in a variant, or undefined if it has none. With group.protocol=consumer, that can
   * be a setting of the broker: session.timeout.ms becomes group.consumer.session.timeout.ms.
   */
  function findSetting({ variants }: Scenario, variantIndex: number): SettingRow | undefined {
    const variant = variants[variantIndex]
    if (isOnlyForLibrdkafka && !usesLibrdkafka(variant, 'producer')) return undefined
    const groupConfig = variant.config.group ?? variant.config.cluster
    const setting = settingOf(variant, keyUnderProtocol(key, groupConfig), component)
    if (setting) return setting
    return counterpart ? settingOf(variant, counterpart, component) : undefined
  }

  function readStoredValue({ variants }: Scenario, variant: number, setting: SettingRow): Value {
    return variants[variant].config[component]?.[setting.key] ?? setting.default
  }

  function listChoices(current: Scenario, variant: number): Choice[] {
    const setting = findSetting(current, variant)
    if (!setting) return []
    const words = listWords(setting, readStoredValue(current, variant, setting))
    return words.map((word) => [word, word])
  }

  const settings = scenario.variants.map((_, variant) => findSetting(scenario, variant)).filter(isDefined)
  const label = chooseLabel(key, settings)
  const note = chooseNote(key, label, component)

  return {
    id: key,
    label,
    ...(hasConsumerPrefix(key) && { labelWithoutOwner: chooseLabelWithoutOwner(key, settings) }),
    ...(note && { note }),
    ...(declared.slider && { range: fitSliderToLibrdkafka(declared.slider, key, settings) }),
    ...(settings.some(hasWords) ? { choices: listChoices } : { bounds: findSharedBounds(key, settings) }),

    // Returns the label for these variants, if their client has its own name for the setting.
    labelIn(current, variants) {
      const theirSettings = variants.map((variant) => findSetting(current, variant)).filter(isDefined)
      const theirLabel = chooseLabel(key, theirSettings)
      return theirLabel === declared.label || theirLabel === label ? undefined : theirLabel
    },

    keyIn: (current, variant) => findSetting(current, variant)?.key,

    // Returns a value in the unit that a file has under the key of `keyIn`.
    writtenIn(current, variant, value) {
      return storesBytesAsKilobytes(key, findSetting(current, variant)) ? toLibrdkafkaValue(key, value) : value
    },

    path: (current, variant) => settingPath(variant, findSetting(current, variant)?.key ?? key, component),

    get(current, variant) {
      if (labOf(current).ignoresSetting?.(current, variant, key)) return undefined
      const setting = findSetting(current, variant)
      if (!setting) return undefined
      return toInputValue(key, setting, readStoredValue(current, variant, setting))
    },

    set(before, variants, value) {
      if (value === undefined) return before
      let after = before
      for (const variant of variants) {
        const setting = findSetting(before, variant)
        if (!setting) continue
        const stored = toStoredValue(key, setting, value)
        after = setSetting(after, variant, setting.key, isLiteral ? stored : unlessDefault(setting, stored))
      }
      return after
    },

    parse(current, variant, typedText, path) {
      const setting = findSetting(current, variant)
      if (!setting) return { problem: notInRelease(current.variants[variant], key, path, component) }
      const text = normalizeTypedText(key, setting, typedText)
      if (storesBytesAsKilobytes(key, setting)) return parseBytes(key, setting, text, path)
      if (isLiteral) return parseIgnoringOtherSettings(setting, text, path)
      return parseSetting(current.variants[variant], setting.key, text, path, component)
    },
  }
}

const isDefined = (setting: SettingRow | undefined): setting is SettingRow => setting !== undefined

const isOfLibrdkafka = (setting: SettingRow): boolean => setting.client === 'librdkafka'

/** Returns whether the user chooses the value from a list of words, and does not type a number. */
const hasWords = (setting: SettingRow): boolean => setting.words !== undefined || setting.key === OLD_ACKS_KEY

/** Returns whether an input that counts bytes stands for librdkafka's queue size, which counts kilobytes. */
function storesBytesAsKilobytes(inputKey: string, setting: SettingRow | undefined): boolean {
  return setting?.key === QUEUE_KBYTES_KEY && inputKey !== QUEUE_KBYTES_KEY
}

/** Returns librdkafka's label for the setting if all variants run that client, and otherwise the usual label. */
function chooseLabel(inputKey: string, settings: readonly SettingRow[]): string {
  const usualLabel = declaredSetting(inputKey).label
  if (settings.length === 0 || !settings.every(isOfLibrdkafka)) return usualLabel
  return librdkafkaLabels[settings[0].key] || usualLabel
}

/** Returns the label that a consumers' setting would have without its prefix. */
function chooseLabelWithoutOwner(inputKey: string, settings: readonly SettingRow[]): string {
  const unprefixedSettings = settings.map((setting) => ({ ...setting, key: withoutPrefix(setting.key) }))
  return chooseLabel(withoutPrefix(inputKey), unprefixedSettings)
}

/** Returns the word after the label: the unit of a size, or the process that has the setting, such as `broker`. */
function chooseNote(inputKey: string, label: string, component: Component): string | undefined {
  if (declaredSetting(inputKey).unit === 'bytes') return inputKey === QUEUE_KBYTES_KEY ? 'kilobytes' : 'bytes'
  // A cluster mixes the settings of clients, topics, brokers and the controller. Only there does the user need to know
  // whose setting this is, and only if the label does not say so already.
  if (component !== 'cluster') return undefined
  const isLabelSpecific = hasConsumerPrefix(inputKey) || label.includes('(')
  return isLabelSpecific ? undefined : ownersOf(component, inputKey)[0]
}

/** Returns a slider's range that reaches the default of librdkafka, and stays within the values that librdkafka accepts. */
function fitSliderToLibrdkafka(
  [from, to]: SliderRange,
  inputKey: string,
  settings: readonly SettingRow[],
): SliderRange {
  const setting = settings.find(isOfLibrdkafka)
  if (!setting) return [from, to]
  const toInputUnit = (value: Value = 0): number =>
    Number(storesBytesAsKilobytes(inputKey, setting) ? toJavaValue('buffer.memory', value) : value)

  // The defaults of these two are a million or more, which is too far for a slider.
  const hasHugeDefault = setting.key === 'retries' || setting.key.startsWith('max.in.flight')
  const wantedEnd = Math.max(to, hasHugeDefault ? 0 : toInputUnit(setting.default))
  return [Math.max(from, toInputUnit(setting.min)), Math.min(wantedEnd, toInputUnit(setting.max))]
}

/** Returns the numbers that all variants accept. Other settings can narrow them. */
function findSharedBounds(inputKey: string, settings: readonly SettingRow[]): Bounds {
  let min = 0
  let max = Number.MAX_SAFE_INTEGER
  for (const setting of settings) {
    if (storesBytesAsKilobytes(inputKey, setting)) continue
    min = Math.max(min, smallestValueOf(setting) ?? min)
    max = Math.min(max, setting.max ?? max)
  }
  const bounds = { name: inputKey, unit: unitOfSetting(inputKey), min, max }
  const allowsFraction = settings.length > 0 && settings.every((setting) => setting.allowsFraction)
  return allowsFraction ? { ...bounds, allowsFraction } : bounds
}

/** Returns the words that a list offers, which always include the stored value. */
function listWords(setting: SettingRow, stored: Value): string[] {
  const offered = setting.words ? optionsFor(setting, stored) : OLD_ACKS_CHOICES
  const words = [...offered, stored].map(toListedWord)
  return [...new Set(words)]
}

/** acks=-1 and acks=all are the same, so a list has only `all`. */
const toListedWord = (value: Value): string => (String(value) === '-1' ? 'all' : String(value))

/** Converts a value of the scenario to one of the input. */
function toInputValue(inputKey: string, setting: SettingRow, stored: Value): Value {
  if (storesBytesAsKilobytes(inputKey, setting)) return toJavaValue(inputKey, stored)
  return hasWords(setting) ? toListedWord(stored) : stored
}

/** Converts a value of the input to one of the scenario. */
function toStoredValue(inputKey: string, setting: SettingRow, value: Value): Value {
  const isLibrdkafkaAssignor = isOfLibrdkafka(setting) && inputKey === ASSIGNOR_KEY
  if (storesBytesAsKilobytes(inputKey, setting) || isLibrdkafkaAssignor) return toLibrdkafkaValue(inputKey, value)
  if (setting.key === OLD_ACKS_KEY) return value === 'all' ? -1 : Number(value)
  return value
}

/** Returns a typed text as the setting spells it. For example, Kafka 0.8.1 accepts only `-1` for acks=all. */
function normalizeTypedText(inputKey: string, setting: SettingRow, text: string): string {
  if (setting.key === OLD_ACKS_KEY) return text.replace(/^all$/i, '-1')
  return asSimulatedChoice(inputKey, text, setting.client)
}

function parseIgnoringOtherSettings(setting: SettingRow, text: string, path: string): Parsed<Value> {
  if (setting.words) {
    const matchingWord = setting.words.find((word) => word.toLowerCase() === text.toLowerCase())
    const value = matchingWord ?? text
    const problem = settingProblem(setting, value, path)
    return problem ? { problem } : { value }
  }
  const parsed = parseSettingNumber(text, 'The value', setting.key, path, setting.allowsFraction)
  if ('problem' in parsed) return parsed
  const problem = settingProblem(setting, parsed.value, path)
  return problem ? { problem } : parsed
}

/** Reads a number of bytes, and checks it against a setting that counts kilobytes. */
function parseBytes(inputKey: string, setting: SettingRow, text: string, path: string): Parsed<Value> {
  const parsed = parseSettingNumber(text, 'The value', inputKey, path)
  if ('problem' in parsed) return parsed
  const problem = settingProblem(setting, toLibrdkafkaValue(inputKey, parsed.value), path)
  return problem ? { problem } : parsed
}
