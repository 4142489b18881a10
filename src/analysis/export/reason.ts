// Writes why the compared variants have their results, as one plain text for JSON and the library. The page has a table
// and notes for that. This text has the same facts, in this order:
//
//   1. The faults, unless the cause already describes them.
//   2. The cause of the main result, as trials have found it. If the variants differ, each has its own after its name.
//   3. What decides each other problem, such as `The value of “Failed” depends on retries=0`.
//   4. The caveats.

import { groupBy } from '../../base/core/groupBy.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { asSentence, type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { describeFaults } from '../../base/scenario/faultTexts.ts'
import { isFaultEnabledIn } from '../../base/scenario/variantWorld.ts'
import { type Explanation, nameOf } from '../results/analysis.ts'
import { nameVariants } from '../results/headline/statements.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { isCaveat, textsOf } from '../results/notes/note.ts'
import { notesOf } from '../results/notes/notes.ts'
import { isIdleIn } from '../results/notes/untested.ts'
import type { Compared, ComparedVariant } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { problemCausesOf, stateCause } from '../results/text/decidedBy.ts'

/** The sentences about a variant's main cause, and about its other causes and remarks. Each can be empty. */
type CauseTexts = { readonly main: string; readonly rest: string }

/** The ids of the notes that the text leaves out: those about other outcomes and runs, and those that ask for a fault or a longer run. */
const OMITTED_NOTE_IDS = ['loss', 'harm', 'drawn', 'no fault', 'unproven', 'length']

/** Returns the faults, what decides each problem, and the caveats. */
export function reasonOf(run: Run, compared: Compared): string {
  const variants = nameVariants(run.scenario, compared)
  const causes = run.analysis ? describeAllCauses(run, variants) : ['The cause was not tested.']
  const caveats = notesOf(run, compared).filter((note) => isCaveat(note) && !OMITTED_NOTE_IDS.includes(note.id))
  const sentences = [describeSharedFaults(run, variants), ...causes, run.analysis?.difference, ...textsOf(caveats)]
  return sentences.filter(Boolean).join(' ')
}

/** Returns a sentence about the faults that have an effect in all these variants. It is empty if a main cause describes one. */
function describeSharedFaults(run: Run, variants: readonly ComparedVariant[]): string {
  const { scenario } = run
  const { faults } = scenario.world
  // Variants and faults are given by their indexes. An idle fault is enabled, but does nothing, as when it has no
  // target.
  const hasEffectIn = (variant: number, fault: number): boolean =>
    isFaultEnabledIn(scenario.variants[variant], fault, faults[fault]) && !isIdleIn(run, variant, fault)
  const sharedFaults = [...faults.keys()].filter((fault) => variants.every(({ index }) => hasEffectIn(index, fault)))
  if (sharedFaults.length === 0) return ''

  const describedFaults = variants.flatMap(({ index }) => findMainExplanation(run, index)?.describedFaults ?? [])
  if (sharedFaults.some((fault) => describedFaults.includes(fault))) return ''
  return `${capitalize(describeFaults(scenario, sharedFaults))}.`
}

/** Returns the causes of all variants. What they share stands once, before what differs. */
function describeAllCauses(run: Run, variants: readonly ComparedVariant[]): string[] {
  const causes = variants.map(({ index }) => describeCauses(run, index))
  const firstMainCause = causes[0].main
  if (causes.every(({ main }) => main === firstMainCause)) {
    const otherCauses = causes.map(({ rest }) => rest)
    return [firstMainCause, ...labelDifferingTexts(variants, otherCauses)]
  }
  const wholeTexts = causes.map(({ main, rest }) => `${main} ${rest}`.trim())
  return labelDifferingTexts(variants, wholeTexts)
}

/** Returns one text if all variants have the same, and otherwise each after its variant's name. An empty text stays empty. */
function labelDifferingTexts(variants: readonly ComparedVariant[], texts: readonly string[]): string[] {
  if (new Set(texts).size === 1) return [texts[0]]
  return texts.map((text, position) => (text ? `${capitalize(variants[position].name)}: ${text}` : ''))
}

/** Returns the sentences about the causes in one variant. */
function describeCauses(run: Run, variant: number): CauseTexts {
  const explanation = findMainExplanation(run, variant)
  const main = explanation ? `${toPlainText(explanation.sentence)} ${explanation.conclusion ?? ''}`.trim() : ''

  const answer = run.analysis?.answers[variant]
  const notes = answer?.notes ?? []
  const sentences = [...listOtherCauses(run, variant), ...notes].map((clause) => toPlainText(asSentence(clause)))
  const rest = sentences.join(' ')
  return { main, rest }
}

/** Returns a clause for each further cause. A cause is named only once: in the main sentence, or for its first problem. */
function listOtherCauses(run: Run, variant: number): RichText[] {
  const explanations = run.analysis?.answers[variant]?.explanations ?? {}
  const mainExplanation = findMainExplanation(run, variant)
  // The decider of a problem is the setting, fault or other input that causes it.
  const problemsByCause = groupBy(problemCausesOf(run, variant), ({ decider }) => toPlainText(nameOf(decider)))

  const clauses: RichText[] = []
  for (const problems of problemsByCause.values()) {
    const { id: measureId, decider, problem } = problems[0]
    if (explanations[measureId] === mainExplanation) continue
    if (mainExplanation && namesSetting(mainExplanation, decider.key)) continue
    const namedProblems = measureId === chooseMainMeasure(run) ? [] : [problem]
    clauses.push(stateCause(namedProblems, decider, nameOf(decider)))
  }
  return clauses
}

/** Returns the explanation of a variant's main result, which the analysis lists first. */
function findMainExplanation(run: Run, variant: number): Explanation | undefined {
  return Object.values(run.analysis?.answers[variant]?.explanations ?? {}).at(0)
}

/** Returns whether the explanation's sentence names the setting with this key. It names each that decides, and the limit. */
function namesSetting({ decidingInputs, limit }: Explanation, key: string | undefined): boolean {
  return key !== undefined && [...decidingInputs, limit].some((input) => input?.key === key)
}
