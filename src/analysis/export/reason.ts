// The answer about the compared variants as a short text, for JSON and the library.

import { groupBy } from '../../base/core/groupBy.ts'
import { capitalize, lowerFirst } from '../../base/core/text/grammar.ts'
import { countWords, toPlainText } from '../../base/core/text/richText.ts'
import { describeFaults } from '../../base/scenario/faultTexts.ts'
import { isFaultEnabledIn } from '../../base/scenario/variantWorld.ts'
import { nameOf } from '../results/analysis.ts'
import { headlineVariantsOf } from '../results/headline/worstVariant.ts'
import { measureOf } from '../results/measures.ts'
import { isCaveat, textsOf } from '../results/notes/note.ts'
import { notesOf } from '../results/notes/notes.ts'
import { isIdleIn } from '../results/notes/untested.ts'
import type { Compared } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { problemCausesOf } from '../results/text/decidedBy.ts'

const MAX_WORDS = 50

/** It names what decides each problem. Sentences and caveats are added as far as they fit. */
export function reasonOf(run: Run, compared: Compared): string {
  const { scenario, analysis } = run
  const variants = headlineVariantsOf(run, compared)
  const shared = scenario.world.faults.flatMap((fault, index) =>
    variants.every(
      (each) => isFaultEnabledIn(scenario.variants[each.index], index, fault) && !isIdleIn(run, each.index, index),
    )
      ? index
      : [],
  )
  const labeled = (texts: readonly string[]): string[] =>
    new Set(texts).size === 1 ? [texts[0]] : texts.map((text, n) => text && `${capitalize(variants[n].name)}: ${text}`)
  const [conclusions, sentences, columns, names] = (['conclusion', 'sentence', 'columns', 'names'] as const).map(
    (form) => variants.map(({ index }) => describeCauses(run, index, form)),
  )
  const whole = (parts: readonly CauseTexts[]): string[] => labeled(parts.map((each) => each.filter(Boolean).join(' ')))
  // A sentence that the variants share can stand once, before what differs.
  const isShared = sentences.every(([main]) => main === sentences[0][0])
  const sharedOnce = isShared ? [sentences[0][0], ...labeled(sentences.map(([, rest]) => rest))] : whole(sentences)
  const forms = [whole(conclusions), whole(sentences), sharedOnce, whole(columns), whole(names)]
  const fits = (texts: readonly string[]): boolean => countWords([texts.join(' ')]) <= MAX_WORDS
  const faults = describeFaults(scenario, shared)
  const difference = analysis?.difference ?? ''
  const causes = analysis
    ? (forms.find((texts) => fits([...texts, difference])) ?? whole(names))
    : ['The cause was not tested.']
  const ofShownRun = notesOf(run, compared).filter((note) => isCaveat(note) && !['odds', 'length'].includes(note.id))
  const more = [difference, ...textsOf(ofShownRun)]
  for (const text of more) if (fits([...causes, text])) causes.push(text)
  const start = faults && `${capitalize(faults)}.`
  if (!causes.join(' ').includes(capitalize(faults)) && fits([start, ...causes])) causes.unshift(start)
  return causes.filter(Boolean).join(' ')
}

/** The sentence of the main cause, and the other causes and remarks. Each can be empty. */
type CauseTexts = readonly [main: string, rest: string]

function describeCauses(run: Run, variant: number, form: 'conclusion' | 'sentence' | 'columns' | 'names'): CauseTexts {
  const { explanations = {}, notes = [], badShare } = run.analysis?.answers[variant] ?? {}
  const [main] = Object.values(explanations)
  const sentence = main && (form === 'conclusion' || form === 'sentence') ? toPlainText(main.sentence) : ''
  const all = problemCausesOf(run, variant)
  // There is little room, so a cause is named only once: in the sentence, or for its first problem.
  const others = [...groupBy(all, ({ decider }) => toPlainText(nameOf(decider))).values()]
    .filter(([{ id, decider }]) => !(sentence && (explanations[id] === main || sentence.includes(`${decider.key}=`))))
    .map(([{ id, decider, problem }]) => {
      const name = toPlainText(nameOf(decider))
      return form === 'names' ? name : id === measureOf(run) ? `decided by ${name}` : `${lowerFirst(problem)}: ${name}`
    })
  const remarks = main && !sentence ? [] : [...notes.map(toPlainText), ...(badShare ? [`chance: ${badShare}`] : [])]
  const rest = [...others, ...remarks].join('; ')
  return [
    [sentence, form === 'conclusion' && main?.conclusion].filter(Boolean).join(' '),
    rest && `${capitalize(rest)}.`,
  ]
}
