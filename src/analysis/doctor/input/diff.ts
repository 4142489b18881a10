// Turns the changes of a fix into edits in the spelling of the file.

import { dotnetMemberOf, dotnetPropertyOf, isDotnetProperty } from '../../../base/kafka/librdkafka/dotnet.ts'
import { toWrittenValue } from '../../../base/kafka/librdkafka/wrappers.ts'
import { definitionOf } from '../../../base/kafka/verdicts/definitions.ts'
import type { SettingChange } from '../check.ts'
import { numberClassOf } from './numberObjects.ts'
import { unnamedRelease } from './release.ts'
import { isVariable } from './settings.ts'
import { fallbackIn } from './syntax/code/values.ts'
import type { Entry, Section } from './types.ts'

type Spelling = Pick<Entry, 'written' | 'template'>

/** `entry` is the setting that changes, or the one that a new setting is written next to. `value` is as it is written. */
export type Edit =
  | { readonly kind: 'remove'; readonly entry: Entry }
  | ({ readonly kind: 'set' | 'add'; readonly entry: Entry; readonly value: string } & Spelling)

const asVariable = (key: string): string => key.toUpperCase().replaceAll('.', '_')

/** How the file would spell `key` next to `model`. Undefined if the name of the model has no such pattern. */
function spellLike(model: Entry, key: string): string | undefined {
  if (model.written.includes(model.key)) return model.written.replace(model.key, key)
  const variable = asVariable(model.key)
  return model.written.endsWith(variable) ? model.written.slice(0, -variable.length) + asVariable(key) : undefined
}

/**
 * The replicas of a topic and the arguments of a resource are outside the map of settings. A profile that only changes an
 * address must not get a fix that all profiles need.
 */
const takesNeighbors = ({ key, written, isRenamed, hidden }: Entry): boolean =>
  !isRenamed &&
  !/^[a-z]+(_[a-z]+)+$/.test(written) &&
  (key !== 'replication.factor' || written === key) &&
  !(hidden && written.startsWith('%'))

/** The longest prefix is that of the most specific layer. Of equal ones, the last with a visible value is the model. */
function modelsIn(entries: readonly Entry[]): Entry[] {
  const prefixOf = ({ written, key }: Entry): number => written.length - key.length
  return entries
    .filter(takesNeighbors)
    .toReversed()
    .sort((a, b) => prefixOf(b) - prefixOf(a) || Number(a.hidden ?? 0) - Number(b.hidden ?? 0))
}

/** Undefined if the section has no line to write it next to, or if the key needs several levels. */
function spellNew(
  { format, component, context, place, wrapper }: Section,
  entries: readonly Entry[],
  key: string,
): (Spelling & { readonly entry: Entry }) | undefined {
  const models = modelsIn(entries)
  const [first] = models
  if (!first || (place?.syntax === 'nested-yaml' && key.includes('.'))) return undefined
  const isStreams = context.framework.value === 'streams'
  const springKey = `spring.kafka.${isStreams ? `streams.properties.${component}` : `${component}.properties`}.${key}`
  // Spring Boot also takes a complete name at the top level of a YAML document.
  if (format === 'spring-yaml') return { entry: first, written: springKey, template: '%k: %v' }
  if (format === 'spring-properties') return { entry: first, written: springKey }
  if (first.written.startsWith('SPRING_')) return { ...first, entry: first, written: asVariable(springKey) }
  if (context.framework.value === 'bitnami-image' && first.written.startsWith('KAFKA_'))
    return { ...first, entry: first, written: `KAFKA_CFG_${asVariable(key)}` }
  if (isDotnetProperty(first.written))
    return {
      entry: first,
      written: dotnetPropertyOf(key),
      template: first.template?.replace('"%v"', '%v') ?? '%k = %v,',
    }
  if (format === 'code') {
    // Kafka takes a string for a setting of any type. A wrapper computes with some values, so `spellValue` chooses their type.
    const quote = first.written.startsWith("'") ? "'" : '"'
    const template = (first.template ?? '%k: %v').replace(/["']?%v["']?/, wrapper ? '%v' : `${quote}%v${quote}`)
    return { entry: first, written: `${quote}${isStreams ? `${component}.` : ''}${key}${quote}`, template }
  }
  const entry = models.find((model) => spellLike(model, key)) ?? first
  const spelling = { ...entry, entry, written: spellLike(entry, key) ?? key }
  return format === 'json' ? { ...spelling, template: `${entry.template?.replace(/,$/, '') ?? '"%k": %v'},` } : spelling
}

const PLAIN = /^(-?\d+|true|false)$/

function spellValue({ format, wrapper }: Section, spelling: Spelling, value: string): string {
  const isPlain = PLAIN.test(value)
  if (isDotnetProperty(spelling.written)) {
    const word = dotnetMemberOf(spelling.written, value)
    if (!word) return value
    if (format === 'code') return `${spelling.written}.${word}`
    return /%v["']/.test(spelling.template ?? '') ? word : `"${word}"`
  }
  const needsQuotes = ['code', 'json', 'hocon'].includes(format) && !/%v["']/.test(spelling.template ?? '')
  if (!needsQuotes) return value
  const isLiteralOfWrapper = wrapper !== undefined && (isPlain || /^\d+\.\d+$/.test(value))
  if (isLiteralOfWrapper) return value
  // Python writes `True`, and every library takes the word as a string.
  return /^-?\d+$/.test(value) || (isPlain && format !== 'code') ? value : `"${value}"`
}

/** The text before the innermost default. In Spring, a minus sign belongs to the default. */
const SPRING_PLACEHOLDERS = /^(\$\{[\w.-]+:)+/
const SHELL_PLACEHOLDERS = /^(\$\{([\w.-]+:[-=]?|\w*[A-Z\d]-))+/

/** A placeholder or the lookup of a variable stays, and its default changes. */
function spellChanged(section: Section, entry: Entry, value: string): string {
  const type = numberClassOf(section, entry) && definitionOf(section.component, unnamedRelease.value, entry.key)?.type
  if (type && type !== 'int' && type !== 'long') return `"${value}"`
  const { writtenValue = '' } = entry
  const start =
    (section.format.startsWith('spring-') ? SPRING_PLACEHOLDERS : SHELL_PLACEHOLDERS).exec(writtenValue)?.[0] ?? ''
  const end = '}'.repeat(start.split('{').length - 1)
  const fallback = section.format === 'code' ? fallbackIn(writtenValue) : undefined
  if (!fallback) return spellValue(section, entry, start + value + end)
  const at = writtenValue.lastIndexOf(fallback)
  const quote = /^["']/.exec(fallback)?.[0] ?? (/^-?\d+$/.test(value) ? '' : '"')
  return writtenValue.slice(0, at) + quote + value + quote + writtenValue.slice(at + fallback.length)
}

/** Kubernetes takes only strings for variables. YAML reads `40s` as one, but `40000` needs quotes. */
function keepingString({ written, template = '' }: Spelling, model: Entry, text: string): string {
  const isBareVariable = isVariable(written) && /^\s.*: %v$/.test(template)
  return isBareVariable && PLAIN.test(text) && !PLAIN.test(model.value) ? `"${text}"` : text
}

/** A fix has the value that the library must get. Returns the change with the value that the file needs for that. */
export function writtenChangeOf({ wrapper }: Section, change: SettingChange): SettingChange {
  const { key, value } = change
  return value === undefined ? change : { ...change, value: toWrittenValue(wrapper, key, value) }
}

function editOf(section: Section, entries: readonly Entry[], change: SettingChange): Edit | undefined {
  const { key, value } = writtenChangeOf(section, change)
  const entry = entries.find((each) => each.key === key)
  if (value === undefined) return entry && { kind: 'remove', entry }
  const ignored =
    entries === section.entries ? section.ignored.find((each) => each.key === key && each.rename) : undefined
  const known = entry ?? ignored
  const spelling = known
    ? { ...known, entry: known, written: entry?.written ?? ignored?.rename ?? key }
    : spellNew(section, entries, key)
  if (!spelling) return undefined
  const { written, template } = spelling
  const text = known ? spellChanged(section, known, value) : spellValue(section, spelling, value)
  return {
    kind: known ? 'set' : 'add',
    entry: spelling.entry,
    written,
    ...(template && { template }),
    value: keepingString(spelling, spelling.entry, text),
  }
}

/** The edits of the section and of its copies. A change that has no place in the file has no edit. */
export const editsOf = (section: Section, changes: readonly SettingChange[]): Edit[] =>
  [section.entries, ...section.copies].flatMap((entries) =>
    changes.flatMap((change) => editOf(section, entries, change) ?? []),
  )

export const lineOf = ({ written, template = '%k=%v' }: Spelling, value: string): string =>
  template.replace(/%[kv]/g, (mark) => (mark === '%k' ? written : value))

/** A hidden value is `…`. */
export const shownValueOf = (entry: Entry): string => (entry.hidden ? '…' : (entry.writtenValue ?? entry.value))

/** The changes as comments, for a fix that cannot be written in the syntax of the file. */
export const describeChanges = (section: Section, changes: readonly SettingChange[]): string =>
  changes
    .map((change) => writtenChangeOf(section, change))
    .map(({ key, value }) =>
      value === undefined
        ? `# Remove ${key}.`
        : `# Set Kafka’s ${key} to ${value}. Its place in this file is not known.`,
    )
    .join('\n')

/** The lines to remove (`-`) and to add (`+`). */
export function diffOf(section: Section, changes: readonly SettingChange[]): string {
  const signed = (sign: string, line: string): string => line.replace(/^/gm, sign)
  return changes
    .flatMap((change) => {
      const edit = editOf(section, section.entries, change)
      if (!edit) return change.value === undefined ? [] : describeChanges(section, [change])
      return [
        ...(edit.kind === 'add' ? [] : [signed('-', lineOf(edit.entry, shownValueOf(edit.entry)))]),
        ...(edit.kind === 'remove' ? [] : [signed('+', lineOf(edit, edit.value))]),
      ]
    })
    .join('\n')
}
