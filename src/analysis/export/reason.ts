// The answer about the compared variants as a short text, for JSON and the library.

import { capitalize } from '../../base/core/text/grammar.ts'
import { countWords, toPlainText } from '../../base/core/text/richText.ts'
import { describeFaults } from '../../base/scenario/faultTexts.ts'
import { isFaultEnabledIn } from '../../base/scenario/variantWorld.ts'
import { nameOf } from '../results/analysis.ts'
import { caveatsOf } from '../results/caveats.ts'
import { headlineVariantsOf } from '../results/headline.ts'
import type { Compared } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { decidersOf } from '../results/table.ts'
import { isIdleIn } from '../results/untested.ts'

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
  const forms = (['conclusion', 'sentence', 'columns', 'names'] as const).map((form) => {
    const texts = variants.map(({ index }) => describeCauses(run, index, form))
    return new Set(texts).size === 1
      ? [texts[0]]
      : texts.map((text, n) => text && `${capitalize(variants[n].name)}: ${text}`)
  })
  const fits = (texts: readonly string[]): boolean => countWords([texts.join(' ')]) <= MAX_WORDS
  const faults = describeFaults(scenario, shared)
  const difference = analysis?.difference ?? ''
  const causes = analysis
    ? (forms.find((texts) => fits([...texts, difference])) ?? forms[3])
    : ['The cause was not tested.']
  const more = [difference, ...caveatsOf(run, compared).map(toPlainText)]
  for (const text of more) if (fits([...causes, text])) causes.push(text)
  const start = faults && `${capitalize(faults)}.`
  if (!causes.join(' ').includes(capitalize(faults)) && fits([start, ...causes])) causes.unshift(start)
  return causes.filter(Boolean).join(' ')
}

function describeCauses(run: Run, variant: number, form: 'conclusion' | 'sentence' | 'columns' | 'names'): string {
  const { explanations = {}, notes = [] } = run.analysis?.answers[variant] ?? {}
  const [main] = Object.values(explanations)
  const sentence = main && (form === 'conclusion' || form === 'sentence') ? toPlainText(main.sentence) : ''
  const others = decidersOf(run, variant)
    .filter(
      ({ decider }) =>
        !(sentence && (decider.key ? sentence.includes(`${decider.key}=`) : main.deciders.includes(decider))),
    )
    .map(({ decider, columns }, n, all) => {
      const name = toPlainText(nameOf(decider))
      return form === 'names' || columns === all[n - 1]?.columns
        ? name
        : columns
          ? `${columns}: ${name}`
          : `decided by ${name}`
    })
  const rest = [...others, ...(main && !sentence ? [] : notes.map(toPlainText))].join('; ')
  return [sentence, form === 'conclusion' && main?.conclusion, rest && `${capitalize(rest)}.`].filter(Boolean).join(' ')
}
