// Writes what the line above a variant's lanes says beside its main result. The picture draws only one measure, so a
// user would miss the others. This lists the other problems, such as `record failed after 60 s`, or says that there
// are none: `No record fails or is lost`.

import { capitalize } from '../../../base/core/text/grammar.ts'
import { joinWords, type ResultWords } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import {
  formatMeasureAmount,
  formatMeasureFigure,
  isBad,
  isProblem,
  measuresBySeverity,
  writeFigureWords,
} from '../measures.ts'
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

/** Returns the problems of a variant other than its main measure, the most serious first. A part of another wait is left out. */
export function otherOutcomesOf(run: Run, variant: number): OutcomeText[] {
  if (isStopped(run, variant)) return []
  const { measures } = labOf(run.scenario)
  const mainId = chooseMainMeasure(run)
  const problemIds = measuresBySeverity(run, [variant]).filter((id) => isWorthNaming(run, variant, id))

  const outcomes: OutcomeText[] = []
  for (const id of problemIds) {
    const { partOf, isLoss } = measures[id]
    // `partOf` names a measure whose wait includes this one. `isLoss` marks a count of failed or lost records.
    const isPartOfOtherProblem = partOf !== undefined && problemIds.includes(partOf)
    if (id === mainId || isPartOfOtherProblem) continue
    const reading = run.readings[variant][id]
    const isFailure = Boolean(isLoss || reading?.fails || reading?.isEndless)
    outcomes.push({ id, words: writeOutcome(run, variant, id), isFailure })
  }
  return outcomes
}

/** Returns a few words for a variant without other problems. They are empty if something fails, or the run proves nothing. */
export function describeNoFailure(run: Run, variant: number): string {
  const measureIds = measuresBySeverity(run, [variant])
  if (measureIds.some((id) => showsFailure(run, variant, id))) return ''
  if (otherOutcomesOf(run, variant).length > 0) return ''
  const provesNothing = isStopped(run, variant) || !isTested(run, variant) || rejectedClientOf(run.scenario, variant)
  if (provesNothing) return ''

  const { measures } = labOf(run.scenario)
  if (measureIds.some((id) => measures[id].isLoss)) return 'No record fails or is lost'
  // This run counts no records, so another call can stand for success. A time whose measure has a `harm` text is that
  // of a call which could have failed. Its figure, which is its value in a few words, shows that it has not.
  const mainId = chooseMainMeasure(run)
  const callId = measureIds.find((id) => id !== mainId && measures[id].unit === 'ms' && measures[id].harm)
  if (callId) return formatMeasureFigure(run, callId, variant)
  if (isProblem(measures[mainId], run.readings[variant][mainId])) return ''
  return labOf(run.scenario).noHarmText ?? 'Nothing fails'
}

/** Returns whether a measure is a problem in this variant, or a count above 0 that is a problem in another one. */
function isWorthNaming(run: Run, variant: number, measureId: string): boolean {
  const measure = labOf(run.scenario).measures[measureId]
  const reading = run.readings[variant][measureId]
  // A flag is no count. One that is set but harmless, such as a pause before a lasting block, would contradict the result.
  if (measure.isFlag) return isBad(reading)
  if (isProblem(measure, reading)) return true
  if (measure.unit !== 'count' || !reading?.value) return false
  // The count is harmless here. But if only another variant named it, it would seem to be 0.
  return run.readings.some((readings) => isProblem(measure, readings[measureId]))
}

/** Returns whether a reading is a failure, a loss of records, or a main result that the run does not see the end of. */
function showsFailure(run: Run, variant: number, measureId: string): boolean {
  const reading = run.readings[variant][measureId]
  if (!reading) return false
  if (reading.severity === 'failure' || reading.fails) return true
  if (reading.atLeast && measureId === chooseMainMeasure(run)) return true
  return Boolean(labOf(run.scenario).measures[measureId].isLoss) && reading.value > 0
}

/** Returns the words before a measure's amount, the amount, and the words after it. */
function writeOutcome(run: Run, variant: number, measureId: string): OutcomeText['words'] {
  const { unit, column: measureName } = labOf(run.scenario).measures[measureId]
  const reading = run.readings[variant][measureId]
  if (!reading) return ['', '', '']
  // A wait that never ends has no amount, so it gets its whole clause, such as `writes never resume`.
  if (unit === 'ms' && neverEnds(reading)) {
    return divideAtHighlight(writeClause(run.scenario, reading, formatMeasureAmount(run, measureId, variant)))
  }

  // A figure is a list of strings and highlights, such as `record failed after ` and `60 s`. Some have no highlight.
  const figure = writeFigureWords(run, measureId, variant)
  const [before, amount, after] = divideAtHighlight(figure)
  if (amount === '') {
    // The words of a failure or a count then stand out as a whole.
    const standsOut = reading.severity === 'failure' || unit === 'count'
    return standsOut ? ['', before, ''] : [before, '', '']
  }
  if (unit === 'ms') {
    // A bare `60 s` would not say what was measured.
    const isOnlyAmount = figure.length === 1
    return [isOnlyAmount ? `${measureName} ` : before, amount, after]
  }
  // The rest is about counts. One that grows for as long as the run lasts needs the length of the run.
  if (growsWithRun(run, variant, measureId)) return [before, amount, `${after} in ${formatRunLength(run.until)}`]
  const canStillGrow = reading.isEndless || isOpenCount(run, variant, measureId)
  return [before, amount, canStillGrow ? `${after} so far` : after]
}

/** Returns the words before the highlight, the highlight, and the rest. Without a highlight, the first has them all. */
function divideAtHighlight(words: ResultWords): OutcomeText['words'] {
  const highlightIndex = words.findIndex((piece) => typeof piece !== 'string')
  if (highlightIndex < 0) return [joinWords(words), '', '']
  const before = words.slice(0, highlightIndex)
  const after = words.slice(highlightIndex + 1)
  return [joinWords(before), joinWords([words[highlightIndex]]), joinWords(after)]
}

/** Returns `No rebalances` for a variant whose line would be blank, while that of another variant has their number. */
export function describeAvoidedCount(run: Run, variant: number): string {
  if (!isTested(run, variant) || otherOutcomesOf(run, variant).length > 0) return ''
  const { measures } = labOf(run.scenario)
  const namedIds = run.readings.flatMap((_, other) => otherOutcomesOf(run, other).map(({ id }) => id))
  const avoidedId = namedIds.find((id) => measures[id].unit === 'count' && run.readings[variant][id]?.value === 0)
  return avoidedId ? capitalize(formatMeasureFigure(run, avoidedId, variant)) : ''
}
