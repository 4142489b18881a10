// What the head of a variant says beside its result: the other problems that occur, or that there are none.

import { joinWords, type ResultWords } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { amountOf, figureOf, figureWordsOf, isProblem, measureOf, measuresBySeverity } from '../measures.ts'
import { rejectedClientOf } from '../notes/rejectedClient.ts'
import { formatRunLength, growsWithRun } from '../notes/runLength.ts'
import { isOpenCount, isTested } from '../notes/untested.ts'
import { isStopped, type Run } from '../run.ts'
import { neverEnds, writeClause } from './readingWords.ts'

/** A measure in a few words, divided at its amount: `record failed after `, `60 s`, and nothing. */
export type OutcomeText = {
  /** The id of the measure. */
  readonly id: string
  readonly words: readonly [before: string, amount: string, after: string]
  readonly isFailure: boolean
}

/** The problems of a variant other than the headline's measure, the most serious first. A part of another wait is left out. */
export function otherOutcomesOf(run: Run, variant: number): OutcomeText[] {
  if (isStopped(run, variant)) return []
  const { measures } = labOf(run.scenario)
  const readings = run.readings[variant]
  const main = measureOf(run)
  // A count that is harmless here is still named if another variant names it, or it would seem to be 0.
  const isCounted = (id: string): boolean =>
    measures[id].unit === 'count' &&
    Boolean(readings[id]?.value) &&
    run.readings.some((each) => isProblem(measures[id], each[id]))
  const problems = measuresBySeverity(run, [variant]).filter(
    (id) => isProblem(measures[id], readings[id]) || isCounted(id),
  )
  return problems
    .filter((id) => id !== main && !problems.includes(measures[id].partOf ?? ''))
    .map((id) => ({
      id,
      words: wordsOf(run, variant, id),
      isFailure: Boolean(measures[id].isLoss || readings[id]?.fails || readings[id]?.isEndless),
    }))
}

function wordsOf(run: Run, variant: number, id: string): OutcomeText['words'] {
  const { unit, column } = labOf(run.scenario).measures[id]
  const reading = run.readings[variant][id]
  if (!reading) return ['', '', '']
  if (unit === 'ms' && neverEnds(reading))
    return divideAtHighlight(writeClause(run.scenario, reading, amountOf(run, id, variant)))
  const figure = figureWordsOf(run, id, variant)
  const [before, amount, after] = divideAtHighlight(figure)
  if (amount === '') return reading.severity === 'failure' || unit === 'count' ? ['', before, ''] : [before, '', '']
  if (unit === 'ms') return [figure.length === 1 ? `${column} ` : before, amount, after]
  if (growsWithRun(run, variant, id)) return [before, amount, `${after} in ${formatRunLength(run.until)}`]
  return [before, amount, reading.isEndless || isOpenCount(run, variant, id) ? `${after} so far` : after]
}

/** Returns the words before the highlight, the highlight, and the rest. Without a highlight, the first has them all. */
function divideAtHighlight(words: ResultWords): OutcomeText['words'] {
  const at = words.findIndex((piece) => typeof piece !== 'string')
  if (at < 0) return [joinWords(words), '', '']
  return [joinWords(words.slice(0, at)), joinWords([words[at]]), joinWords(words.slice(at + 1))]
}

/** A few words for a variant without other outcomes. Empty if its run does not prove them, or if its result is a failure. */
export function describeNoFailure(run: Run, variant: number): string {
  const { measures } = labOf(run.scenario)
  const readings = run.readings[variant]
  const main = measureOf(run)
  const ids = measuresBySeverity(run, [variant])
  const hasFailure = ids.some((id) => {
    const { severity, fails, atLeast, value = 0 } = readings[id] ?? {}
    return severity === 'failure' || fails || (id === main && atLeast) || (measures[id].isLoss && value > 0)
  })
  if (hasFailure || otherOutcomesOf(run, variant).length > 0) return ''
  if (isStopped(run, variant) || !isTested(run, variant) || rejectedClientOf(run.scenario, variant)) return ''
  if (ids.some((id) => measures[id].isLoss)) return 'No record fails or is lost'
  const call = ids.find((id) => id !== main && measures[id].unit === 'ms' && measures[id].harm)
  if (call) return figureOf(run, call, variant)
  return isProblem(measures[main], readings[main]) ? '' : 'Nothing fails'
}
