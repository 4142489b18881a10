// The answer about the compared variants as one text, for JSON and the library.

import { groupBy } from '../../base/core/groupBy.ts'
import { capitalize, lowerFirst } from '../../base/core/text/grammar.ts'
import { asSentence, toPlainText } from '../../base/core/text/richText.ts'
import { describeFaults } from '../../base/scenario/faultTexts.ts'
import { isFaultEnabledIn } from '../../base/scenario/variantWorld.ts'
import { type Explanation, nameOf } from '../results/analysis.ts'
import { headlineVariantsOf } from '../results/headline/worstVariant.ts'
import { measureOf } from '../results/measures.ts'
import { isCaveat, textsOf } from '../results/notes/note.ts'
import { notesOf } from '../results/notes/notes.ts'
import { isIdleIn } from '../results/notes/untested.ts'
import type { Compared, ComparedVariant } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { problemCausesOf } from '../results/text/decidedBy.ts'

/** Returns the faults, what decides each problem, and the caveats. */
export function reasonOf(run: Run, compared: Compared): string {
  const variants = headlineVariantsOf(run, compared)
  const causes = run.analysis ? describeAllCauses(run, variants) : ['The cause was not tested.']
  const caveats = notesOf(run, compared).filter((note) => isCaveat(note) && !['odds', 'length'].includes(note.id))
  const texts = [...causes, run.analysis?.difference, ...textsOf(caveats)].filter(Boolean).join(' ')
  const faults = sharedFaultsOf(run, variants)
  const describedFaults = variants.flatMap(({ index }) => mainExplanationOf(run, index)?.describedFaults ?? [])
  const isDescribed = faults.some((fault) => describedFaults.includes(fault))
  if (faults.length === 0 || isDescribed) return texts
  return `${capitalize(describeFaults(run.scenario, faults))}. ${texts}`.trimEnd()
}

function mainExplanationOf(run: Run, variant: number): Explanation | undefined {
  return Object.values(run.analysis?.answers[variant]?.explanations ?? {}).at(0)
}

/** Returns whether the explanation's sentence names the setting with this key. It names each that decides, and the limit. */
function namesSetting({ decidingInputs, limit }: Explanation, key: string | undefined): boolean {
  return key !== undefined && [...decidingInputs, limit].some((input) => input?.key === key)
}

/** Returns the indexes of the faults that have an effect in all these variants. */
function sharedFaultsOf(run: Run, variants: readonly ComparedVariant[]): number[] {
  const { faults } = run.scenario.world
  const hasEffectIn = (variant: number, fault: number): boolean =>
    isFaultEnabledIn(run.scenario.variants[variant], fault, faults[fault]) && !isIdleIn(run, variant, fault)
  return [...faults.keys()].filter((fault) => variants.every(({ index }) => hasEffectIn(index, fault)))
}

/** Returns a text for each variant, after its name. What the variants share stands once, before what differs. */
function describeAllCauses(run: Run, variants: readonly ComparedVariant[]): string[] {
  const causes = variants.map(({ index }) => describeCauses(run, index))
  function withNames(texts: readonly string[]): string[] {
    if (new Set(texts).size === 1) return [texts[0]]
    return texts.map((text, n) => text && `${capitalize(variants[n].name)}: ${text}`)
  }
  const sharesMainCause = causes.every(({ main }) => main === causes[0].main)
  if (sharesMainCause) return [causes[0].main, ...withNames(causes.map(({ rest }) => rest))]
  return withNames(causes.map(({ main, rest }) => `${main} ${rest}`.trim()))
}

/** The sentences of the main cause, and the other causes and remarks. Each can be empty. */
type CauseTexts = { readonly main: string; readonly rest: string }

function describeCauses(run: Run, variant: number): CauseTexts {
  const { explanations = {}, notes = [], badShare } = run.analysis?.answers[variant] ?? {}
  const main = mainExplanationOf(run, variant)
  const sentence = main ? toPlainText(main.sentence) : ''
  const others: string[] = []
  // A cause is named only once: in the sentence, or for its first problem.
  const byName = groupBy(problemCausesOf(run, variant), ({ decider }) => toPlainText(nameOf(decider)))
  for (const [name, [{ id, decider, problem }]] of byName) {
    if (explanations[id] === main) continue
    if (main && namesSetting(main, decider.key)) continue
    others.push(id === measureOf(run) ? `decided by ${name}` : `${lowerFirst(problem)}: ${name}`)
  }
  others.push(...notes.map(toPlainText))
  if (badShare) others.push(`chance: ${badShare}`)
  return {
    main: `${sentence} ${main?.conclusion ?? ''}`.trim(),
    rest: others.length > 0 ? toPlainText(asSentence([others.join('; ')])) : '',
  }
}
