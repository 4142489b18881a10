// The inputs for Kafka settings.

import { unitOfSetting } from '../../core/text/typedNumber.ts'
import { usesLibrdkafka } from '../../kafka/clients.ts'
import { librdkafkaLabels } from '../../kafka/settings/declared/librdkafka.ts'
import { declaredSetting } from '../../kafka/settings/form.ts'
import { keyUnderProtocol } from '../../kafka/settings/groupProtocol.ts'
import { QUEUE_KBYTES_KEY, toJavaValue, toLibrdkafkaValue } from '../../kafka/settings/librdkafkaKeys.ts'
import { ASSIGNOR_KEY, formerNames, type SettingRow, settingOf, settingPath } from '../../kafka/settings/settings.ts'
import type { Value } from '../../kafka/settings/types.ts'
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
import type { Input } from './input.ts'
import { optionsFor, unlessDefault } from './settingValues.ts'

type Options = {
  /** The key to use in a release that lacks the setting, because it does the same job there. */
  readonly counterpart?: string | undefined
  /** For a command line: a default value is stored too, and the other settings, which may still change, are not checked. */
  readonly isLiteral?: boolean
}

/** The input for a declared setting. It follows a setting to its former name, and to the broker under the consumer protocol. */
export function settingInput(
  scenario: Scenario,
  key: string,
  { counterpart = formerNames[key], isLiteral = false }: Options = {},
): Input {
  const component = componentOf(scenario.world.workload)
  const { unit, slider, ...declared } = declaredSetting(key)
  const hasLibrdkafka = scenario.variants.some((each) => usesLibrdkafka(each, 'producer'))
  const rowIn = ({ variants }: Scenario, variant: number): SettingRow | undefined => {
    const { config } = variants[variant]
    if (
      declared.librdkafkaLabs?.includes(scenario.lab) &&
      hasLibrdkafka &&
      !usesLibrdkafka(variants[variant], 'producer')
    )
      return undefined
    const own = settingOf(variants[variant], keyUnderProtocol(key, config.group ?? config.cluster), component)
    return own ?? (counterpart ? settingOf(variants[variant], counterpart, component) : undefined)
  }
  const storedIn = (of: Scenario, variant: number, row: SettingRow): Value =>
    of.variants[variant].config[component]?.[row.key] ?? row.default
  // All variants share the unit of the input.
  const isScaled = (row: SettingRow | undefined): boolean => row?.key === QUEUE_KBYTES_KEY && key !== row.key
  const rows = scenario.variants.flatMap((_, variant) => rowIn(scenario, variant) ?? [])
  const labelOf = (own: readonly SettingRow[]): string =>
    (own.length > 0 && own.every(({ client }) => client) && librdkafkaLabels[own[0].key]) || declared.label
  const label = labelOf(rows)

  // With more than a client and its broker, it matters where a setting belongs.
  const note =
    unit === 'bytes'
      ? key === QUEUE_KBYTES_KEY
        ? 'kilobytes'
        : unit
      : component === 'cluster' && !/^Consumer |\(/.test(label) && ownersOf(component, key)[0]
  return {
    id: key,
    label,
    ...(note && { note }),
    ...(slider && { range: sliderOf(slider, rows, isScaled) }),
    ...(rows.some(hasWords)
      ? {
          choices(of, variant) {
            const row = rowIn(of, variant)
            return row ? wordsOf(row, storedIn(of, variant, row)).map((word) => [word, word]) : []
          },
        }
      : {
          bounds: {
            name: key,
            unit: unitOfSetting(key),
            ...rangeOfAll(rows.filter((row) => !isScaled(row))),
            ...(rows.length > 0 && rows.every((row) => row.allowsFraction) && { allowsFraction: true }),
          },
        }),
    labelIn(of, variants) {
      const own = labelOf(variants.flatMap((variant) => rowIn(of, variant) ?? []))
      return own === declared.label || own === label ? undefined : own
    },
    keyIn: (of, variant) => rowIn(of, variant)?.key,
    writtenIn: (of, variant, value) => (isScaled(rowIn(of, variant)) ? toLibrdkafkaValue(key, value) : value),
    path: (of, variant) => settingPath(variant, rowIn(of, variant)?.key ?? key, component),
    get(of, variant) {
      if (labOf(of).ignoresSetting?.(of, variant, key)) return undefined
      const row = rowIn(of, variant)
      if (row && isScaled(row)) return toJavaValue(key, storedIn(of, variant, row))
      return row && (hasWords(row) ? toShown(storedIn(of, variant, row)) : storedIn(of, variant, row))
    },
    set: (before, variants, value) =>
      variants.reduce((after, variant) => {
        const row = rowIn(before, variant)
        if (!row || value === undefined) return after
        const stored =
          isScaled(row) || (row.client && key === ASSIGNOR_KEY) ? toLibrdkafkaValue(key, value) : toStored(row, value)
        return setSetting(after, variant, row.key, isLiteral ? stored : unlessDefault(row, stored))
      }, before),
    parse(of, variant, typed, path) {
      const row = rowIn(of, variant)
      if (!row) return { problem: notInRelease(of.variants[variant], key, path, component) }
      const text =
        row.key === formerNames.acks ? typed.replace(/^all$/i, '-1') : asSimulatedChoice(key, typed, row.client)
      if (isScaled(row)) return parseBytes(row, key, text, path)
      return isLiteral
        ? parseAlone(row, text, path)
        : parseSetting(of.variants[variant], row.key, text, path, component)
    },
  }
}

/** A slider reaches the default of librdkafka, and stays within its range. */
function sliderOf(
  [from, to]: readonly [number, number],
  rows: readonly SettingRow[],
  isScaled: (row: SettingRow) => boolean,
): readonly [number, number] {
  const native = rows.find(({ client }) => client)
  if (!native) return [from, to]
  const inUnit = (value: Value = 0): number => Number(isScaled(native) ? toJavaValue('buffer.memory', value) : value)
  const usual = native.key === 'retries' || native.key.startsWith('max.in.flight') ? 0 : inUnit(native.default)
  return [Math.max(from, inUnit(native.min)), Math.min(Math.max(to, usual), inUnit(native.max))]
}

const hasWords = ({ key, words }: SettingRow): boolean => words !== undefined || key === formerNames.acks

const wordsOf = (row: SettingRow, stored: Value): string[] => [
  ...new Set([...(row.words ? optionsFor(row, stored) : ['-1', '0', '1', '2', '3']), stored].map(toShown)),
]

/** The values that all these releases accept. Other settings can narrow them. */
const rangeOfAll = (rows: readonly SettingRow[]): Pick<Bounds, 'min' | 'max'> => ({
  min: Math.max(0, ...rows.map((row) => smallestValueOf(row) ?? 0)),
  max: Math.min(Number.MAX_SAFE_INTEGER, ...rows.flatMap(({ max }) => max ?? [])),
})

/** acks=-1 and acks=all are the same, and Kafka 0.8.1 accepts only the number. */
const toShown = (word: Value): string => (String(word) === '-1' ? 'all' : String(word))

const toStored = ({ key }: SettingRow, value: Value): Value =>
  key === formerNames.acks ? Number(value === 'all' ? -1 : value) : value

function parseAlone(row: SettingRow, text: string, path: string): Parsed<Value> {
  const parsed = row.words
    ? { value: row.words.find((word) => word.toLowerCase() === text.toLowerCase()) ?? text }
    : parseSettingNumber(text, 'The value', row.key, path, row.allowsFraction)
  const problem = 'value' in parsed && settingProblem(row, parsed.value, path)
  return problem ? { problem } : parsed
}

/** Reads bytes for a row that counts kilobytes. */
function parseBytes(row: SettingRow, id: string, text: string, path: string): Parsed<Value> {
  const parsed = parseSettingNumber(text, 'The value', id, path)
  const problem = 'value' in parsed && settingProblem(row, toLibrdkafkaValue(id, parsed.value), path)
  return problem ? { problem } : parsed
}
