// Finds the Kafka settings in a user's file that the check has missed, so that the report can say so.
//
// A reader can drop a setting for many reasons: a prefix that it does not know, a map that does not look like a client's,
// or a builder's method. It need not report that. After all readers have run, a search of the plain text finds each
// mention, which is a name of a setting in any spelling with a value after it. This file compares the mentions with the
// sections, which hold the settings that were read:
//
//   kafka:
//     sessionTimeoutMs: 9000     listed as skipped, unless a section has this line
//   zookeeper:
//     sessionTimeoutMs: 4000     not listed

import { groupBy } from '../../base/core/groupBy.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import type { Syntax } from './context.ts'
import { hasKey, intendedKey } from './keys.ts'
import { findAllMentions, type SettingMention } from './mentions.ts'
import { formatLines } from './noteGroups.ts'
import type { Pair, Source } from './pair.ts'
import type { FileFact, InputNote, Section } from './types.ts'

const MAX_SEARCHED_LENGTH = 1_000_000
/** The note names at most this many settings, and counts the others. */
const MAX_NAMED = 40

/** What the readers have made of a file. `pairs` are all its keys and values, before they were put into sections. */
export type Read = {
  readonly syntax: Syntax
  readonly pairs: readonly Pair[]
  readonly sections: readonly Section[]
  readonly mentions: readonly SettingMention[]
}

type HasLine = { readonly line: number }

/**
 * Returns the mentions that are meant for Kafka. A name that other software has too counts if a setting of Kafka in the
 * same map has the same prefix, such as SINK_RETRIES beside SINK_ACKS. Such names are a family.
 */
export function mentionsOf({ text }: Source, syntax: Syntax): SettingMention[] {
  const mentions = findAllMentions(text.slice(0, MAX_SEARCHED_LENGTH), syntax)
  const certainMembers = mentions.filter(({ isCertain, family }) => isCertain && family !== '')
  const kafkaFamilies = new Set(certainMembers.map(({ family }) => family))
  return mentions.filter(({ isCertain, family }) => isCertain || kafkaFamilies.has(family))
}

/**
 * Returns the skipped settings outside the `understood` lines, as facts for a review. They count even if their line has a
 * note. An empty value does not count, because a Helm chart leaves a value empty to keep the default.
 */
export function unreadSettings(source: Source, read: Read, understood: readonly HasLine[]): FileFact[] {
  const skipped = findSkippedMentions(source, read, understood).filter(({ isEmpty }) => !isEmpty)
  return skipped.map(({ key, value, client, line }) => ({ kind: 'unread setting', key, value, client, line }))
}

/** Adds one note that lists the skipped settings, except those whose lines already have one of the `notes`. */
export function noteSkipped(source: Source, read: Read, notes: readonly InputNote[]): void {
  if (read.syntax === 'log') return
  // A note of the kind `elsewhere` only says that more settings can come from another place, and explains no skipped
  // one.
  const explainingNotes = notes.filter(({ elsewhere }) => !elsewhere)
  const skipped = findSkippedMentions(source, read, explainingNotes)
  if (skipped.length > 0) source.note(skipped[0].line, describeSkipped(skipped, source.text), 'skipped')
}

/** Returns the mentions that no section has, outside the `explained` lines. */
function findSkippedMentions({ options }: Source, read: Read, explained: readonly HasLine[]): SettingMention[] {
  const { syntax, pairs, sections, mentions } = read
  const entries = sections.flatMap((section) => [...section.entries, ...section.copies.flat(), ...section.ignored])
  const unresolvedKeys = new Set(sections.flatMap((section) => section.unresolved ?? []))
  const readKeys = new Set([...entries.map(({ key }) => key), ...unresolvedKeys])
  const readSettings = new Set(entries.map(({ key, value }) => `${key}=${value}`))
  // Two kinds of pair were understood although they have no entry: a default in a log, and a key whose value is not
  // known.
  const pairsReadWithoutEntry = pairs.filter(
    ({ key, value, format }) => format === 'log' || (!value && unresolvedKeys.has(key)),
  )
  const coveredLines = new Set([...entries, ...pairsReadWithoutEntry, ...explained].map(({ line }) => line))
  for (const line of pairs.flatMap(({ promiseClient }) => promiseClient?.readLines ?? [])) coveredLines.add(line)

  // A value can stand in the line below its name, as with `- name: KAFKA_ACKS` and `value: all`. The mention and the
  // entry can then be one line apart. An entry's line that mentions the key itself is no such line.
  const linesWithOnlyValue = new Set(entries.map(({ key, line }) => `${key} ${line}`))
  for (const { key, line } of mentions) linesWithOnlyValue.delete(`${key} ${line}`)

  function isSkipped({ key, line, value }: SettingMention): boolean {
    if (coveredLines.has(line)) return false
    const isValueReadBelow = syntax !== 'properties' && linesWithOnlyValue.has(`${key} ${line + 1}`)
    if (isValueReadBelow) return false
    const isForOtherComponent = options.component && !hasKey(options.component, intendedKey(key) ?? key)
    if (isForOtherComponent) return false
    if (!readKeys.has(key)) return true

    // The key was read in another line. A mention without a plain value may only lead to that line, as a variable does.
    // Code can also repeat the same value, for example in a constant. Any other mention is a second, skipped setting.
    if (value === undefined) return false
    const repeatsReadValue = syntax === 'code' && readSettings.has(`${key}=${value}`)
    return !repeatsReadValue
  }

  return mentions.filter(isSkipped)
}

/** Returns the sentence of the note. It has only Kafka's names and plain values, and so no secrets. */
function describeSkipped(skipped: readonly SettingMention[], fileText: string): string {
  const hasKafkasSpelling = skipped.every(({ name }) => fileText.includes(name) || fileText.includes(toConstant(name)))
  if (skipped.length === 1) {
    const setting = formatMention(skipped[0])
    if (hasKafkasSpelling) return `This looks like a Kafka setting, but is not checked: ${setting}.`
    return `This looks like a Kafka setting in another spelling, but is not checked: ${setting}.`
  }
  const settings = formatWithLines(skipped)
  if (hasKafkasSpelling) return `These look like Kafka settings, but are not checked: ${settings}.`
  return `These look like Kafka settings in another spelling, but are not checked: ${settings}.`
}

/** Returns a list such as `acks=1 (lines 3 and 9) and linger.ms=5 (line 4)`. */
function formatWithLines(mentions: readonly SettingMention[]): string {
  const groups = [...groupBy(mentions, formatMention)]
  const items = groups.slice(0, MAX_NAMED).map(([setting, equalMentions]) => {
    const lines = equalMentions.map(({ line }) => line)
    return `${setting} (${formatLines(lines)})`
  })
  if (groups.length > MAX_NAMED) items.push(`${groups.length - MAX_NAMED} more`)
  return formatList(items)
}

const formatMention = ({ name, value }: SettingMention): string => (value ? `${name}=${value}` : name)

/** Returns the name of Kafka's Java constant, such as `LINGER_MS_CONFIG`. */
const toConstant = (key: string): string => `${key.toUpperCase().replaceAll('.', '_')}_CONFIG`
