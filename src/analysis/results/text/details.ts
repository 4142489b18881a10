// What the table does not show about a variant: the parts of its waits, and the lab's other facts.

import type { Range } from '../../../base/core/range.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { joinRichText, linkedNumber, type RichText, toPlainText } from '../../../base/core/text/richText.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { amountsDiffer, thresholds } from '../compare.ts'
import { amountOf, differenceOf, endAlike, formatMeasured, measureOf } from '../measures.ts'
import { isStopped, type Run } from '../run.ts'
import { columnIdsOf } from '../table.ts'
import { extentOf } from '../waits/extent.ts'
import { describeWait, waitSummaryOf } from '../waits/waitSummary.ts'
import { formatStop } from './instants.ts'

/** Each paragraph ends with a period. */
export function detailsOf(run: Run, variant: number): RichText[] {
  const { scenario, model, traces, readings } = run
  const described: (Range | undefined)[] = []
  const { measures } = labOf(scenario)
  const texts = new Set<string>()
  const measured = columnIdsOf(run).flatMap((id): RichText[] => {
    const summary = readings[variant][id]?.severity === 'none' ? undefined : waitSummaryOf(run, variant, id)
    if (!readings[variant][id] || !summary?.parts.length) return []
    const parts = describeWait(summary, summary.parts.length, linkedNumber)
    // send() and the client can wait for the same metadata, and the slowest record can be the first that fails.
    const extent = extentOf(run, variant, id)
    const isNew = described.every((each) => each?.from !== extent?.from || Number(each?.to) < Number(extent?.to))
    described.push(extent)
    if (!isNew || texts.has(toPlainText(parts))) return []
    texts.add(toPlainText(parts))
    return [[`${measures[id].column}${readings[variant][id].atLeast ? ', until the run ends' : ''}: `, ...parts, '.']]
  })
  const facts = model.resultOf(traces[variant], scenario, variant).facts.filter(({ length }) => length > 0)
  const sentences = facts.map((text) => (toPlainText(text).endsWith('.') ? text : [...text, '.']))
  const stop =
    traces[variant].ended === 'until'
      ? []
      : [[`The run stops early, so this covers only the time until ${formatStop(traces[variant])}.`]]
  return [stop, measured, sentences].filter(({ length }) => length > 0).map((all) => joinRichText(all, ' '))
}

/** How the main measure of the second variant differs from that of the first: `110,807 ms less`, `equal`. */
export function describeDifference(run: Run, first: number, second: number): string {
  const id = measureOf(run)
  const [a, b] = [run.readings[first][id], run.readings[second][id]]
  if (!a || !b || isStopped(run, first) || isStopped(run, second)) return 'not comparable'
  const isEqualElsewhere = Object.entries(run.readings[first]).every(
    ([other, reading]) => differenceOf(reading, run.readings[second][other]) === 0,
  )
  if (a.atLeast && b.atLeast) return 'open in both'
  if (a.value === b.value && a.atLeast === b.atLeast && endAlike(a, b))
    return isEqualElsewhere ? 'equal' : 'equal on this measure'

  const [low, high] = a.value < b.value ? [a, b] : [b, a]
  // The time until a failure and the time until a success are different things.
  const isOtherEnd =
    [a, b].every(({ severity }) => severity !== 'none') && differenceOf(a, b) === 2 && !endAlike(a, b) && !high.atLeast
  if (low.atLeast || isOtherEnd || a.value === b.value) return 'a different outcome'
  const { measures } = labOf(run.scenario)
  const isTie = measures[id].unit === 'ms' && !high.atLeast && !amountsDiffer(thresholds.shown, a.value, b.value)
  const other = columnIdsOf(run).find(
    (each) => each !== id && differenceOf(run.readings[first][each], run.readings[second][each]) === 2,
  )
  if (isTie && other)
    return `about equal (${measures[other].column}: ${amountOf(run, other, first)} → ${amountOf(run, other, second)})`
  const amount = high.noun
    ? formatCount(high.value - low.value, high.noun)
    : formatMeasured(measures[id], high.value - low.value)
  return `${high.atLeast ? 'at least ' : ''}${amount} ${b === high ? 'more' : high.noun ? 'fewer' : 'less'}`
}
