import { formatCount } from '../text/grammar.ts'
import { formatNumber } from '../text/number.ts'

/** `27 of 183 records` for a mark that shows a part of a result, and `183 records` for the whole. */
export const recordsLabel = (count: number, total: number): string =>
  count < total ? `${formatNumber(count)} of ${formatCount(total, 'record')}` : formatCount(count, 'record')
