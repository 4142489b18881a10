// Phrases that the results of the requests lab share.

import { formatCount } from '../../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import { capitalized, joinRichText, type RichText, type TextPiece } from '../../../../base/core/text/richText.ts'

/** `the record`, `both records`, `all 5 records`, `1 of 5 records`, `no records`. */
export function formatRecords(count: number, total: number): string {
  if (count === 0) return 'no records'
  if (count < total) return `${formatNumber(count)} of ${formatCount(total, 'record')}`
  return ['the record', 'both records'][total - 1] ?? `all ${formatCount(total, 'record')}`
}

/** Makes a sentence of each clause that is not empty. The last one has no period. */
export const joinSentences = (clauses: readonly RichText[]): TextPiece[] =>
  joinRichText(clauses.filter((clause) => clause.length > 0).map(capitalized), '. ')
