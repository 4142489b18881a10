// Builds the table that shows what Kafka makes of each setting of a user's file. A line has a status, the given value,
// the value that Kafka uses, and a remark (`says`). For example, `lingre.ms=5` gets the status `unknown`, and the remark
// "Kafka ignores it. Did you mean linger.ms?"

import { isChecked } from '../../analysis/configFiles/keys.ts'
import type { Entry, Section } from '../../analysis/configFiles/types.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import type { Definition, Verdict } from '../../base/kafka/verdicts/types.ts'
import { valueIn } from '../../base/kafka/verdicts/verdict.ts'
import type { Configuration } from './check.ts'
import { factorKey } from './cluster.ts'
import { definitionIn } from './definition.ts'
import type { SectionReport, SettingLine } from './report.ts'
import { suggestedKey } from './suggestedKey.ts'

type SettingStatus = Pick<SettingLine, 'status' | 'used' | 'says'>

const USED_BY_RUNS = 'The simulations use its value.'
/** Matches a number from 1 to 9999. */
const VALID_REPLICATION_FACTOR = /^[1-9]\d{0,3}$/
const SURROUNDING_QUOTES = /^["']|["']$/g

/** The sentence on unchecked settings names at most this many. */
const MAX_NAMED_KEYS = 6
/** That sentence only counts several keys of one of these kinds: "3 security settings". */
const KINDS_OF_KEYS: readonly (readonly [pattern: RegExp, kind: string])[] = [
  [/(^|\.)(ssl|sasl|security)\./, 'security setting'],
  [/serializer$/, 'serializer'],
  [/listener/, 'listener setting'],
]

/** Returns a line for each setting of the file, for each default of its framework, and for the others that Kafka adjusts. */
export function buildSettingLines(section: Section, config: Configuration, verdict: Verdict): readonly SettingLine[] {
  const lines = section.entries.map((entry) => describeEntry(entry, config, verdict))

  for (const { key, value, source, hidden } of section.defaults) {
    const isOverridden = section.entries.some((entry) => entry.key === key)
    if (hidden || isOverridden) continue
    const from = `Default of ${source.replace(/^The /, 'the ')}`
    lines.push({ key, given: value, from, ...findStatus(key, config, verdict) })
  }

  // `effective` has the values that Kafka changes by itself, such as enable.idempotence after retries=0.
  for (const key of Object.keys(verdict.effective)) {
    if (!Object.hasOwn(config.given, key)) lines.push({ key, ...findStatus(key, config, verdict) })
  }
  return lines
}

function describeEntry({ key, value, line, hidden }: Entry, config: Configuration, verdict: Verdict): SettingLine {
  const result = findStatus(key, config, verdict)
  if (!hidden) return { key, line, given: value, ...result }
  // Kafka's rules have seen only the stand-in, so `accepted` would prove nothing. The exception is a setting whose
  // value our checks read (`isChecked`).
  const isAcceptedUnseen = result.status === 'accepted' && !isChecked(key)
  const status = isAcceptedUnseen ? 'not checked' : result.status
  return { key, line, status, says: result.says ?? 'Its value is left out of this report.' }
}

/** Returns the first status that applies: rejected, unknown, not checked, and then adjusted or accepted. */
function findStatus(key: string, config: Configuration, verdict: Verdict): SettingStatus {
  // A rejection can involve several settings. It is shown at the first one that is given.
  const isGiven = (involvedKey: string): boolean => Object.hasOwn(config.given, involvedKey)
  const rejections = verdict.rejections.filter(({ involved }) => involved.find(isGiven) === key)
  if (rejections.length > 0) return { status: 'rejected', says: rejections.map(({ says }) => says).join(' ') }

  if (verdict.unknown.includes(key)) {
    const intendedKey = suggestedKey(config, key)
    const hint = intendedKey ? `Did you mean ${intendedKey}?` : 'Only a plugin or your own code can read it.'
    return { status: 'unknown', says: `Kafka ignores it. ${hint}` }
  }

  // The replication factor is no setting of a topic, so it has no definition. The checks judge it like one.
  const isFactorOfTopic = config.component === 'topic' && key === factorKey(config)
  if (isFactorOfTopic && VALID_REPLICATION_FACTOR.test(config.given[key])) {
    return { status: 'accepted', used: config.given[key] }
  }

  // Without a definition, we cannot validate a value, but a simulation may still use it.
  const definition = definitionIn(config, key)
  if (!definition) return isChecked(key) ? { status: 'not checked', says: USED_BY_RUNS } : { status: 'not checked' }

  const isAdjusted = Object.hasOwn(verdict.effective, key)
  let result: SettingStatus = { status: isAdjusted ? 'adjusted' : 'accepted' }
  const used = valueIn(config, key)
  if (used !== undefined) result = { ...result, used }
  const says = writeRemarks(key, definition, verdict)
  if (says !== '') result = { ...result, says }
  return result
}

/** Returns the sentences on an accepted setting: why it is adjusted, whether it fails later, and whether it is deprecated. */
function writeRemarks(key: string, definition: Definition, verdict: Verdict): string {
  const remarks = verdict.notes.filter((note) => note.key === key).map(({ says }) => says)
  if (verdict.later?.involved[0] === key) remarks.push(verdict.later.says)
  if (definition.deprecated) remarks.push('It is deprecated.')
  return remarks.join(' ')
}

/** Adds the names that the file uses, such as `KAFKA_NODE_ID`, and a line for each setting that never reaches Kafka. */
export function withOrigins({ entries, ignored }: Section, lines: readonly SettingLine[]): SettingLine[] {
  const linesWithNames = lines.map((line) => {
    const entry = entries.find(({ key }) => key === line.key)
    const writtenName = entry?.written.replace(SURROUNDING_QUOTES, '')
    return writtenName && writtenName !== line.key ? { ...line, from: writtenName } : line
  })
  const ignoredLines = ignored.map(({ key, written, line, value, hidden, says }): SettingLine => {
    const setting = hidden ? { key, line } : { key, line, given: value }
    return { ...setting, status: 'ignored', from: written, says }
  })
  return [...linesWithNames, ...ignoredLines]
}

/** Returns a sentence such as "Not checked: client.rack and 2 serializers.", or undefined if the checks cover all settings. */
export function describeUnchecked({ settings, findings }: SectionReport): string | undefined {
  // Only a setting that is in the file has a line number.
  const linesOfFile = settings.filter(({ line }) => line)
  const uncheckedKeys = linesOfFile.filter((line) => isUnchecked(line, findings)).map(({ key }) => key)
  if (uncheckedKeys.length === 0) return undefined

  const singleKeys: string[] = []
  const countedKinds: string[] = []
  for (const [kind, keys] of groupBy(uncheckedKeys, findKindOfKey)) {
    if (keys.length === 1) singleKeys.push(keys[0])
    else countedKinds.push(formatCount(keys.length, kind))
  }

  // Times come first, because a reader expects them to be checked.
  const timeKeys = singleKeys.filter((key) => key.endsWith('.ms'))
  const otherKeys = singleKeys.filter((key) => !key.endsWith('.ms'))
  const namedKeys = [...timeKeys, ...otherKeys].slice(0, MAX_NAMED_KEYS)
  const items = [...namedKeys, ...countedKinds]
  const unnamedCount = singleKeys.length - namedKeys.length
  if (unnamedCount > 0) items.push(`${unnamedCount} more (see --verbose)`)
  return `Not checked: ${formatList(items)}.`
}

function isUnchecked({ key, status, says }: SettingLine, findings: SectionReport['findings']): boolean {
  // An unknown key is covered if a finding is about it.
  if (status === 'unknown') return !findings.some(({ keys }) => keys.includes(key))
  return status === 'not checked' && says !== USED_BY_RUNS && !isChecked(key)
}

/** Returns the kind from `KINDS_OF_KEYS`. Any other key is a kind of its own. */
function findKindOfKey(key: string): string {
  for (const [pattern, kind] of KINDS_OF_KEYS) {
    if (pattern.test(key)) return kind
  }
  return key
}
