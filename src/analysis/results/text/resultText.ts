// The results of each variant as text: its outcomes, their causes, and what to set.

import { toPlainText } from '../../../base/core/text/richText.ts'
import { styled, type TerminalScreen, withoutControls, wrapIndented } from '../../../base/core/text/terminal.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Advice, Explanation } from '../analysis.ts'
import { endingOf } from '../compare.ts'
import { formatMeasured, isProblem, measureOf, shortResultsOf } from '../measures.ts'
import { withOpenCounts } from '../notes/untested.ts'
import type { Run } from '../run.ts'
import { tableOf } from '../table.ts'
import { measuredPartsOf } from '../waits/measuredParts.ts'
import { problemCausesOf } from './decidedBy.ts'
import { detailsOf } from './details.ts'

/**
 * The lines `Measures:` and `Cause` are for scripts, and those of a properties file for copying. They never wrap.
 * `Measures:` has the figures of `measuredRun`.
 */
export function resultLines(run: Run, screen: TerminalScreen, measuredRun: Run = run): string[] {
  const { scenario } = run
  const { measures } = labOf(scenario)
  const main = measureOf(run)
  const wrapped = (text: string): string[] => wrapIndented(text, screen.columns, '  ', 4)
  return tableOf(run).rows.flatMap(({ name, cells }, variant) => {
    const { explanations = {}, notes = [] } = run.analysis?.answers[variant] ?? {}
    const readings = withOpenCounts(run, variant)
    const measured = withOpenCounts(measuredRun, variant)
    const values = Object.entries(measures).flatMap(([id, measure]) => {
      const reading = measured[id]
      return reading ? `${id}=${reading.atLeast ? 'at least ' : ''}${formatMeasured(measure, reading.value)}` : []
    })
    const isInDetails = (id: string): boolean =>
      endingOf(readings[id]) === 0 && measuredPartsOf(run, variant, id).length > 0
    const outcomes = cells
      .filter(({ id, range }) => id !== main && (range || (isProblem(measures[id], readings[id]) && !isInDetails(id))))
      .map(({ id, value, range }) => `${measures[id].column}: ${value}${range && ` (${range})`}.`)
    const [explanation] = Object.values(explanations)
    const others = problemCausesOf(run, variant)
      // The parts of a secondary wait already say what it is for.
      .filter(({ id }) => id === main || measures[id].unit === 'count')
      .filter(({ id }) => explanations[id].cause.inputs[0] !== explanation.cause.inputs[0])
      .map(({ problem, cause }) => `${problem}: decided by ${toPlainText(cause)}.`)
    const why = explanation ? [...sentencesOf(explanation), ...others] : []
    const heading = wrapIndented(`${name}: ${shortResultsOf(run)[variant].figure}`, screen.columns, '', 4)
    return [
      ...heading.map((line) => styled(line, 'bold', screen)),
      ...[...detailsOf(run, variant).map(toPlainText), outcomes.join(' ')].flatMap(wrapped),
      `  Measures: ${values.join('; ')}`,
      ...wrapped(why.length > 0 ? `Why: ${why.join(' ')}` : ''),
      ...wrapped(notes.length > 0 ? `Difference: ${notes.map(toPlainText).join('; ')}` : ''),
      ...(explanation && explanation.cause.kind !== 'none' ? [withoutControls(causeLine(explanation))] : []),
      ...adviceLines(run.analysis?.advice?.[variant] ?? [], screen),
    ]
  })
}

const sentencesOf = ({ fault, sentence, conclusion }: Explanation): string[] =>
  [fault, toPlainText(sentence), conclusion].flatMap((text) => text || [])

/** A setting has the id that `--set` takes. Any other cause is named in words. */
function causeLine({ cause: { kind, inputs }, decidingInputs: [{ key, text }] }: Explanation): string {
  return key === undefined ? `  Cause: ${text}` : `  Cause (${kind}): ${inputs.join(', ')}`
}

function adviceLines(changes: readonly Advice[], { columns }: TerminalScreen): string[] {
  const indent = ' '.repeat('    1. '.length)
  const entries = changes.flatMap(({ applied, result, verified, note, costs }, index) => [
    ...applied.flatMap(({ heading, lines }, n) => [
      ...wrapIndented(heading, columns, n === 0 ? `    ${index + 1}. ` : indent),
      ...lines.map((line) => `${indent}  ${line}`),
    ]),
    ...[
      [`${result}.`, verified, note].filter(Boolean).join(' '),
      ...costs.map(({ text }) => `Drawback: ${text}`),
    ].flatMap((text) => wrapIndented(text, columns, indent)),
  ])
  return entries.length > 0 ? ['  What to set:', ...entries] : []
}
