// The sentence under the headline that answers a preset's question. It shows only while the run bears it out.

import { isEqual } from '../../base/core/isEqual.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import type { RichText } from '../../base/core/text/richText.ts'
import { keepsPremise, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import { headlineVariantsOf, withVariant } from './headline.ts'
import { rejectedClientOf } from './rejectedClient.ts'
import type { Compared, PresetAnswer } from './result.ts'
import type { Run } from './run.ts'
import { isTested } from './untested.ts'
import { isTrue, NoValueError, withValues } from './values.ts'
import { initialEvent } from './view.ts'

/** Undefined if the preset has no answer that this run supports, or if the run did not test the question. */
export function answerOf(run: Run, compared: Compared): string | undefined {
  const { scenario, model } = run
  const preset = sourcePresetOf(scenario)
  const answers = preset && keepsPremise(preset, scenario) && model.answers?.[preset.id]
  const variants = headlineVariantsOf(run, compared)
  if (!answers || variants.some(({ index }) => !isTested(run, index) || rejectedClientOf(scenario, index)))
    return undefined
  if (!preset.place) return hasReleasesOf(preset.scenario, scenario) ? firstTrue(answers, run) : undefined
  const texts = variants.map(({ index }) => firstTrue(answers, withWorstReadings(run, index)))
  if (texts.includes(undefined)) return undefined
  return new Set(texts).size === 1
    ? texts[0]
    : texts.map((text, n) => `${capitalize(withVariant(variants[n].name))}: ${text}`).join(' ')
}

const hasReleasesOf = (original: Scenario, { variants }: Scenario): boolean =>
  original.variants.every(({ kafka }, n) => variants[n]?.kafka === kafka)

/** One variant alone. A problem that only other seeds have counts, so that a lucky run gives no "yes". */
function withWorstReadings(run: Run, variant: number): Run {
  const sometimes = run.analysis?.answers[variant]?.sometimes
  const readings = { ...run.readings[variant], ...(sometimes && { [sometimes.id]: sometimes.reading }) }
  return {
    ...run,
    scenario: withOnlyVariant(run.scenario, variant),
    traces: [run.traces[variant]],
    readings: [readings],
  }
}

function firstTrue(answers: readonly PresetAnswer[], run: Run): string | undefined {
  for (const { when, text, moments } of answers)
    try {
      if (when.every((comparison) => isTrue(comparison, { run, moments }))) return withValues(text, { run, moments })
    } catch (error) {
      // The answer is about something that does not happen in this run.
      if (!(error instanceof NoValueError)) throw error
    }
  return undefined
}

/** The tested cause of the headline's problem, for a scenario without an answer of its own. Undefined until it is tested. */
export function causeSentenceOf(run: Run, compared: Compared): RichText | undefined {
  const causes = headlineVariantsOf(run, compared).map(({ index, name }) => {
    const [main] = Object.values(run.analysis?.answers[index]?.explanations ?? {})
    return { index, name, sentence: main?.sentence }
  })
  const { variant } = initialEvent(run, compared)
  const { name, sentence } = causes.find(({ index }) => index === variant) ?? causes[0]
  const isShared = causes.every((each) => isEqual(each.sentence, sentence))
  return sentence && (isShared ? sentence : [`${capitalize(withVariant(name))}: `, ...sentence])
}
