// The table of what Kafka makes of each setting of a file.

import { groupBy } from '../../base/core/groupBy.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import type { Verdict } from '../../base/kafka/verdicts/types.ts'
import { valueIn } from '../../base/kafka/verdicts/verdict.ts'
import type { Configuration } from './check.ts'
import { factorKey } from './cluster.ts'
import { definitionIn } from './definition.ts'
import { isChecked } from './input/keys.ts'
import type { Section } from './input/types.ts'
import type { SectionReport, SettingLine } from './report.ts'
import { suggestedKey } from './suggestedKey.ts'

const USED_BY_RUNS = 'The runs use its value.'
const MAX_NAMED = 6
const KINDS: readonly (readonly [RegExp, string])[] = [
  [/(^|\.)(ssl|sasl|security)\./, 'security setting'],
  [/serializer$/, 'serializer'],
  [/listener/, 'listener setting'],
]

type Status = Pick<SettingLine, 'status' | 'used' | 'says'>

function statusOf(key: string, config: Configuration, verdict: Verdict): Status {
  const rejections = verdict.rejections.filter(
    ({ involved }) => involved.find((each) => Object.hasOwn(config.given, each)) === key,
  )
  if (rejections.length > 0) return { status: 'rejected', says: rejections.map(({ says }) => says).join(' ') }
  if (verdict.unknown.includes(key)) {
    const similar = suggestedKey(config, key)
    const hint = similar ? `Did you mean ${similar}?` : 'Only a plugin or your own code can read it.'
    return { status: 'unknown', says: `Kafka ignores it. ${hint}` }
  }
  // The replication factor is no setting of a topic, so it has no definition. The checks judge it like one.
  const isFactorOfTopic = config.component === 'topic' && key === factorKey(config)
  if (isFactorOfTopic && /^[1-9]\d{0,3}$/.test(config.given[key]))
    return { status: 'accepted', used: config.given[key] }
  const definition = definitionIn(config, key)
  if (!definition) return { status: 'not checked', ...(isChecked(key) && { says: USED_BY_RUNS }) }
  const used = valueIn(config, key)
  const says = [
    ...verdict.notes.flatMap((note) => (note.key === key ? note.says : [])),
    ...(verdict.later?.involved[0] === key ? [verdict.later.says] : []),
    ...(definition.deprecated ? ['It is deprecated.'] : []),
  ].join(' ')
  return {
    status: Object.hasOwn(verdict.effective, key) ? 'adjusted' : 'accepted',
    ...(used !== undefined && { used }),
    ...(says !== '' && { says }),
  }
}

/** The settings of the file, its framework's defaults, and the others that Kafka adjusts. Stand-ins for dropped values are left out. */
export function settingLinesOf(section: Section, config: Configuration, verdict: Verdict): readonly SettingLine[] {
  const inFile = section.entries.map(({ key, value, line, hidden }): SettingLine => {
    const result = statusOf(key, config, verdict)
    if (!hidden) return { key, line, given: value, ...result }
    // Of a value such as a class name, nothing is left to validate.
    const status = result.status === 'accepted' && !isChecked(key) ? 'not checked' : result.status
    return { key, line, status, says: result.says ?? 'Its value is left out of this report.' }
  })
  const byDefault = section.defaults
    .filter(({ key, hidden }) => !hidden && section.entries.every((entry) => entry.key !== key))
    .map(
      ({ key, value, source }): SettingLine => ({
        key,
        given: value,
        from: `Default of ${source.replace(/^The /, 'the ')}`,
        ...statusOf(key, config, verdict),
      }),
    )
  const adjusted = Object.keys(verdict.effective).filter((key) => !Object.hasOwn(config.given, key))
  return [...inFile, ...byDefault, ...adjusted.map((key) => ({ key, ...statusOf(key, config, verdict) }))]
}

/** Adds the names that the file uses, and the settings that never reach Kafka. */
export function withOrigins({ entries, ignored }: Section, lines: readonly SettingLine[]): SettingLine[] {
  const named = lines.map((row) => {
    const written = entries.find(({ key }) => key === row.key)?.written.replace(/^["']|["']$/g, '')
    return written && written !== row.key ? { ...row, from: written } : row
  })
  const dropped = ignored.map(
    ({ key, written, line, value, hidden, says }): SettingLine => ({
      key,
      line,
      ...(!hidden && { given: value }),
      status: 'ignored',
      from: written,
      says,
    }),
  )
  return [...named, ...dropped]
}

/** The Kafka settings of a section that no check covers, as a sentence. Undefined if there are none. */
export function describeUnchecked({ settings, findings }: SectionReport): string | undefined {
  const isOpen = ({ key, status, says }: SettingLine): boolean =>
    status === 'unknown'
      ? findings.every(({ keys }) => !keys.includes(key))
      : status === 'not checked' && says !== USED_BY_RUNS && !isChecked(key)
  const keys = settings.flatMap((each) => (each.line && isOpen(each) ? each.key : []))
  if (keys.length === 0) return undefined
  const kinds = groupBy(keys, (key) => KINDS.find(([pattern]) => pattern.test(key))?.[1] ?? key)
  const counts = [...kinds].flatMap(([kind, same]) => (same.length > 1 ? formatCount(same.length, kind) : []))
  const single = [...kinds.values()].flatMap((same) => (same.length === 1 ? same : []))
  // Times come first, because a reader expects them to be checked.
  const named = single.toSorted((a, b) => Number(b.endsWith('.ms')) - Number(a.endsWith('.ms'))).slice(0, MAX_NAMED)
  const more = single.length > MAX_NAMED ? [`${single.length - MAX_NAMED} more (see --verbose)`] : []
  return `Not checked: ${formatList([...named, ...counts, ...more])}.`
}
