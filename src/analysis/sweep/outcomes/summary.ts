// Writes what a curve shows, such as "The best typical result is 10 s, if “Request timeout” is 9 s."

import { formatList } from '../../../base/core/text/grammar.ts'
import { thresholds } from '../../results/compare.ts'
import { asHeading } from '../../results/headline/variantNames.ts'
import { amountOf, compareAmounts, ENDINGS } from '../../results/outcomes/amount.ts'
import { hasInput } from '../axis.ts'
import { type Curve, type CurvePoint, formatCurveValue } from '../curve.ts'
import type { CurveResult } from './pointResults.ts'

/** More separate values or ranges than this are no pattern that a sentence could state. */
const MAX_RANGES = 3

/** A run is about as bad as another if it has at least this share of its value. */
const SIMILAR_SHARE = 0.9

/** Returns the sentences below the chart. Of several lines, they are about the last one that has the input. */
export function summarizeCurve(curve: Curve): string {
  const { question, points, missing = [], isComplete } = curve
  if (!isComplete)
    return `Still testing: ${points.length} of ${points.length + Math.max(1, missing.length)} values are done.`

  const line = question.variants.findLastIndex(({ scenario }) => hasInput(question.axis, scenario))
  const text = [describeBest(curve, line), describeEndless(curve, line), describeWorseOutcomes(curve, line)]
    .filter(Boolean)
    .join(' ')
  return question.variants.length > 1 ? `${asHeading(question.variants[line].name)}: ${text}` : text
}

function describeBest(curve: Curve, line: number): string {
  const { axis, measure } = curve.question
  const results = curve.points.map((point) => point.results[line]).filter((result) => result?.row)
  if (results.length === 0) return 'None of these values gives a result.'
  const subject = results.every(({ row }) => row?.hasOdds) ? 'typical result' : 'result'

  const direction = measure.better === 'more' ? -1 : 1
  const rankEnding = ({ row }: CurveResult): number => ENDINGS.indexOf(amountOf(measure, row?.reading).ending)
  const ranked = results.toSorted(
    (a, b) => rankEnding(a) - rankEnding(b) || direction * (Number(a.value) - Number(b.value)),
  )
  const [best] = ranked
  if (results.every(({ figure }) => figure === best.figure)) {
    return `The ${subject} is the same at each value that has one: ${best.figure}.`
  }
  const isClearlyWorse = ({ row }: CurveResult): boolean =>
    compareAmounts(measure, best.row?.reading, row?.reading, thresholds.untypical) === 'worse'
  if (!results.some(isClearlyWorse))
    return `The ${subject} changes little across these values. At best, it is ${best.figure}.`

  const ties = ranked.filter((result) => !isClearlyWorse(result))
  const ranges = listRanges(curve, (point) => ties.includes(point.results[line]))
  const place = ranges.length > MAX_RANGES ? `${ranges[0]} or one of several other values` : formatList(ranges, 'or')
  const worstTie = ties[ties.length - 1]
  const figure = worstTie.figure === best.figure ? best.figure : `between ${best.figure} and ${worstTie.figure}`
  // A spare consumer makes the typical run harmless, for example, but not the one in which a busy consumer crashes.
  const worstOfOthers = Math.max(
    ...results.filter((result) => isClearlyWorse(result) && !result.isOpen).map(({ value = 0 }) => value),
  )
  const keepsWorstCase =
    direction === 1 && worstOfOthers > 0 && ties.every(({ band }) => band && band[1] >= SIMILAR_SHARE * worstOfOthers)
  const caveat = keepsWorstCase ? ', but the worst run is still about as bad' : ''
  return `The best ${subject} is ${figure}, if “${axis.input.label}” is ${place}${caveat}.`
}

function describeEndless(curve: Curve, line: number): string {
  const isEndless = ({ results }: CurvePoint): boolean => results[line]?.isEndless === true
  const ranges = listRanges(curve, isEndless)
  const hasOthers = curve.points.some((point) => point.results[line]?.row && !isEndless(point))
  return hasOthers && ranges.length > 0 ? `At ${formatList(ranges)}, the wait never ends.` : ''
}

function describeWorseOutcomes(curve: Curve, line: number): string {
  const harmsAt = ({ results }: CurvePoint) => results[line]?.harms.filter((harm) => harm.isOfOtherOutcome) ?? []
  const kinds = [...new Set(curve.points.flatMap(harmsAt).map(({ kind }) => kind))]
  if (kinds.length === 0) return ''
  const ranges = listRanges(curve, (point) => harmsAt(point).length > 0)
  const place = ranges.length > MAX_RANGES ? 'At the marked values' : `At ${formatList(ranges)}`
  return `${place}, ${formatList(kinds, 'or')}.`
}

/** Returns the values of the matching points, such as `5 s` and `8 s to 12 s`. Neighbors are joined, unless they are choices. */
function listRanges({ question, points }: Curve, matches: (point: CurvePoint) => boolean): string[] {
  const ranges: { from: number; to: number }[] = []
  for (const [index, point] of points.entries()) {
    if (!matches(point)) continue
    const isOrdered = !question.axis.list || question.axis.input.id === 'kafka'
    const continuesRange = isOrdered && index > 0 && matches(points[index - 1])
    if (continuesRange) ranges[ranges.length - 1].to = point.at
    else ranges.push({ from: point.at, to: point.at })
  }
  const format = (at: number): string => formatCurveValue(question, at)
  return ranges.map(({ from, to }) => (from === to ? format(from) : `${format(from)} to ${format(to)}`))
}
