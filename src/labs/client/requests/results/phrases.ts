// Phrases that the results of the requests lab share.

import { capitalize, formatCount } from '../../../../core/text/grammar.ts'
import { formatNumber } from '../../../../core/text/number.ts'
import {
  code,
  joinRichText,
  type RichTextPart,
  type RichTextParts,
  toPlainText,
} from '../../../../core/text/richText.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { settingInForce } from '../../explain/settingValue.ts'

/** `retries=0`, or only the key if the variant has no value for it. */
export function settingCode(scenario: Scenario, variant: number, key: string): RichTextPart {
  const setting = settingInForce(scenario, variant, key)
  return code(setting ? `${setting.key}=${setting.value}` : key)
}

/** `the record`, `both records`, `all 5 records`, `1 of 5 records`, `no records`. */
export function formatRecords(count: number, total: number): string {
  if (count === 0) return 'no records'
  if (count < total) return `${formatNumber(count)} of ${formatCount(total, 'record')}`
  return ['the record', 'both records'][total - 1] ?? `all ${formatCount(total, 'record')}`
}

const capitalized = (clause: RichTextParts): RichTextPart[] =>
  clause.map((part, i) => (i === 0 && typeof part === 'string' ? capitalize(part) : part))

export const asSentence = (clause: RichTextParts): RichTextPart[] => [...capitalized(clause), '.']

/** Makes a sentence of each clause that is not empty. The last one has no period. */
export const joinSentences = (clauses: readonly RichTextParts[]): RichTextPart[] =>
  joinRichText(clauses.filter((clause) => clause.length > 0).map(capitalized), '. ')

/** `a`, `a and b`, `a, b and c`. */
export function joinWithAnd(parts: readonly RichTextPart[][]): RichTextPart[] {
  const last = parts.at(-1) ?? []
  return parts.length < 2 ? last : [...joinRichText(parts.slice(0, -1), ', '), ' and ', ...last]
}

/** Whether two rich texts read the same, even if they link to different rows. */
export const hasSameText = (a: RichTextParts, b: RichTextParts): boolean => toPlainText(a) === toPlainText(b)
