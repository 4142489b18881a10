// Writes the results of a run for the terminal. Each variant gets a heading such as "Kafka 2.6: 262 s", followed by its
// waits, the value of each measure, and why it has this result.
//
// The lines `Measures:` and `Cause` are for scripts, so they never wrap.
// The causes come from the analysis, which repeats the run with changed inputs. It can be absent.

import { toPlainText } from '../../../base/core/text/richText.ts'
import { styled, type TerminalScreen, withoutControls, wrapIndented } from '../../../base/core/text/terminal.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Explanation } from '../analysis.ts'
import { shortResultsOf } from '../headline/shortResults.ts'
import { variantName } from '../headline/variantNames.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { formatMeasured } from '../measures.ts'
import { withOpenCounts } from '../notes/untested.ts'
import type { Run } from '../run.ts'
import { problemCausesOf } from './decidedBy.ts'
import { detailsOf } from './details.ts'

/** A line that wraps continues with this many more spaces. */
const HANGING_INDENT = 4

/**
 * Returns the lines of all variants. Only the line `Measures:` has the figures of `measuredRun`, which can be another run.
 * `toldTexts` are the written explanations that the reader has already seen, which are not repeated.
 */
export function resultLines(
  run: Run,
  screen: TerminalScreen,
  measuredRun: Run = run,
  toldTexts: readonly string[] = [],
): string[] {
  return run.traces.flatMap((_, variant) => writeVariant(run, measuredRun, variant, screen, toldTexts))
}

function writeVariant(
  run: Run,
  measuredRun: Run,
  variant: number,

  screen: TerminalScreen,
  toldTexts: readonly string[],
): string[] {
  const heading = `${variantName(run.scenario, variant)}: ${shortResultsOf(run)[variant].figure}`
  const lines = wrapIndented(heading, screen.columns, '', HANGING_INDENT).map((line) => styled(line, 'bold', screen))
  function addParagraph(text: string): void {
    lines.push(...wrapIndented(text, screen.columns, '  ', HANGING_INDENT))
  }

  for (const paragraph of detailsOf(run, variant)) addParagraph(toPlainText(paragraph))

  lines.push(`  Measures: ${listMeasuredValues(measuredRun, variant).join('; ')}`)

  // The explanations are by the id of their measure, and that of the main result comes first.
  const { explanations = {}, notes = [] } = run.analysis?.answers[variant] ?? {}
  const mainExplanation = Object.values(explanations).at(0)
  const reasons = mainExplanation ? listMainReasons(mainExplanation, toldTexts) : []
  const otherCauses = mainExplanation ? listOtherCauses(run, variant, mainExplanation) : []
  if (reasons.length > 0) addParagraph(`Why: ${[...reasons, ...otherCauses].join(' ')}`)
  else if (otherCauses.length > 0) addParagraph(otherCauses.join(' '))
  if (notes.length > 0) addParagraph(`Difference: ${notes.map(toPlainText).join('; ')}`)
  if (mainExplanation && mainExplanation.cause.kind !== 'none') lines.push(withoutControls(writeCause(mainExplanation)))
  return lines
}

/** Returns the exact value of each measure that applies to a variant, such as `metadata=131,107 ms`. */
function listMeasuredValues(run: Run, variant: number): string[] {
  // A count that could still grow in a longer run becomes a lower bound.
  const readings = withOpenCounts(run, variant)
  const values: string[] = []
  for (const [id, measure] of Object.entries(labOf(run.scenario).measures)) {
    const reading = readings[id]
    if (!reading) continue
    const value = formatMeasured(measure, reading.value)
    values.push(reading.atLeast ? `${id}=at least ${value}` : `${id}=${value}`)
  }
  return values
}

/** Returns the sentences that explain the main result, without those that the reader has seen. */
function listMainReasons(
  { fault, sentence, conclusion, writtenText }: Explanation,
  toldTexts: readonly string[],
): string[] {
  const isTold = writtenText !== undefined && toldTexts.includes(writtenText)
  const mainSentences = isTold ? [conclusion] : [fault, toPlainText(sentence), conclusion]
  return mainSentences.filter((text) => text !== undefined)
}

/** Returns a sentence for each other problem that has another cause than the main result. */
function listOtherCauses(run: Run, variant: number, mainExplanation: Explanation): string[] {
  const reasons: string[] = []
  const { measures } = labOf(run.scenario)
  const [mainInput] = mainExplanation.cause.inputs
  for (const { id, problem, cause } of problemCausesOf(run, variant)) {
    // The parts of a secondary wait already say what it is for.
    const isSecondaryWait = id !== chooseMainMeasure(run) && measures[id].unit !== 'count'
    const decidingInput = run.analysis?.answers[variant].explanations[id].cause.inputs[0]
    if (!isSecondaryWait && decidingInput !== mainInput) reasons.push(`${problem}: decided by ${toPlainText(cause)}.`)
  }
  return reasons
}

/** Returns the line `Cause`. A setting has the id that `--set` takes. Any other cause is named in words. */
function writeCause({ cause, decidingInputs }: Explanation): string {
  // The first deciding input is the cause. It has a key if it is a setting of Kafka or of the kernel.
  const [{ key, text }] = decidingInputs
  if (key === undefined) return `  Cause: ${text}`
  return `  Cause (${cause.kind}): ${cause.inputs.join(', ')}`
}
