// The answer of a preset that asks a question, or that compares more than one run can show. It takes the place of the
// lab's explanations, and shows only while the run bears it out.
//
// An answer names releases and choices in words, such as "with acks=all". So it applies only while the scenario differs
// from its preset in numbers, which is what sliders change. Its conditions then decide. For example, "A shorter session
// does not help" needs writes to stop equally long in both variants, and goes away when the user lowers
// request.timeout.ms. A question such as "My consumer is slow" is about any values, but only about its own faults.

import { isEqual } from '../../../base/core/isEqual.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import {
  differsFromPreset,
  keepsPremise,
  presetOf,
  resizedPreset,
  sourcePresetOf,
} from '../../../base/scenario/findPreset.ts'
import { type Scenario, withWorld } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn, withOnlyVariant } from '../../../base/scenario/variantWorld.ts'
import { labelOf } from '../headline/comparedNames.ts'
import { headlineVariantsOf } from '../headline/worstVariant.ts'
import { isBad, isExactIn } from '../measures.ts'
import { rejectedClientOf } from '../notes/rejectedClient.ts'
import { isTested, untestedIn } from '../notes/untested.ts'
import type { Compared, PresetAnswer } from '../result.ts'
import { isStopped, type Run } from '../run.ts'
import { isTrue, NoValueError, withValues } from '../values.ts'

/** Undefined if the preset has no answer that this run supports, or if the run did not test the question. */
export function answerOf(run: Run, compared: Compared): string | undefined {
  const { scenario, model } = run
  const source = sourcePresetOf(scenario)
  const preset = source && presetOf(source.id)
  const answers = preset && model.answers?.[preset.id]
  const variants = headlineVariantsOf(run, compared)
  if (!answers || variants.some(({ index }) => rejectedClientOf(scenario, index))) return undefined
  if (!preset.place) {
    // The answer knows nothing about the client of an added variant.
    if (variants.some(({ index }) => index >= preset.scenario.variants.length && scenario.variants[index].clients))
      return undefined
    const fits = (edited: Scenario): boolean =>
      keepsPremise(preset, withEndsOf(preset.scenario, { ...run, scenario: edited })) &&
      hasChoicesOf(resizedPreset(preset, edited), edited)
    const applies = ({ needsUnchanged, fitsAnySize }: PresetAnswer): boolean =>
      fits(fitsAnySize ? withWorld(scenario, { nodes: preset.scenario.world.nodes }) : scenario) &&
      !(needsUnchanged && differsFromPreset(preset.scenario, scenario))
    // A claim can compare other variants than those that the preset's answer is about.
    const isInView = ({ when }: PresetAnswer): boolean =>
      !run.question?.moments || variantsNamedIn(when).some((variant) => compared.includes(variant))
    return firstSupported(answers.filter(applies).filter(isInView), run)?.text
  }
  if (!variants.every(({ index }) => hasSetupOf(preset.scenario, scenario, index))) return undefined
  const texts = variants.map(({ index }) =>
    isTested(run, index) ? firstTrue(answers, withWorstReadings(run, index))?.text : undefined,
  )
  if (texts.includes(undefined)) return undefined
  return new Set(texts).size === 1 ? texts[0] : texts.map((text, n) => labelOf(variants[n]) + text).join(' ')
}

/** Returns an answer after its question, if it starts with a yes or a no. */
export function withQuestion(answer: string, scenario: Scenario): string {
  const needsQuestion = /^((Yes|No)[,.:]|Not with )/.test(answer)
  return needsQuestion ? `${sourcePresetOf(scenario)?.question} ${answer}` : answer
}

/** The first answer whose conditions are true, in variants that tested them. Its text has the figures of the run. */
export function firstSupported<Answer extends PresetAnswer>(answers: readonly Answer[], run: Run): Answer | undefined {
  const hasEvidence = ({ when, moments = {} }: Answer): boolean =>
    variantsNamedIn([...when, ...Object.values(moments)]).every((variant) => isEvidence(run, variant))
  return firstTrue(answers.filter(hasEvidence), run)
}

/** Under a kept question, the end of a fault is a number like any other. So this scenario has the ends of the original. */
function withEndsOf(original: Scenario, { scenario, question }: Run): Scenario {
  const faults = scenario.world.faults.map(({ until: _, ...fault }, n) => {
    const until = original.world.faults[n]?.until
    return until === undefined ? fault : { ...fault, until }
  })
  return question ? withWorld(scenario, { faults }) : scenario
}

/** Whether a variant has the same clients and faults as one of the original's variants, at any times. */
function hasSetupOf(original: Scenario, scenario: Scenario, variant: number): boolean {
  const faultsIn = ({ world, variants }: Scenario, n: number): unknown =>
    world.faults
      .filter((fault, index) => isFaultEnabledIn(variants[n], index, fault))
      .map(({ kind, node, until }) => [kind, node, until === undefined])
  const { clients } = scenario.variants[variant]
  return original.variants.some(
    (each, n) => isEqual(each.clients, clients) && isEqual(faultsIn(original, n), faultsIn(scenario, variant)),
  )
}

/** Whether the world and the preset's variants differ from the preset only in numbers and names. */
const hasChoicesOf = (original: Scenario, { world, variants }: Scenario): boolean =>
  isEqual(
    choicesIn([original.world, original.variants]).sort(),
    choicesIn([world, variants.slice(0, original.variants.length)]).sort(),
  )

/** All texts and flags in plain data, each after its path. The number of acks is a choice too: -1 means all. */
function choicesIn(data: unknown, path = ''): string[] {
  if (typeof data === 'string' || typeof data === 'boolean' || path.endsWith('.acks')) return [`${path}=${data}`]
  return Object.entries(data ?? {}).flatMap(([key, value]) =>
    key === 'name' ? [] : choicesIn(value, `${path}.${key}`),
  )
}

const variantsNamedIn = (texts: readonly string[]): number[] =>
  [...texts.join(' ').matchAll(/\bv(\d)\b/g)].map(([, number]) => Number(number) - 1)

/** A problem is real even in a run that ends early. A good result counts only if it was tested. */
const isEvidence = (run: Run, variant: number): boolean =>
  !rejectedClientOf(run.scenario, variant) &&
  !isStopped(run, variant) &&
  !untestedIn(run, variant).premise &&
  (isTested(run, variant) || Object.values(run.readings[variant]).some(isBad))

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

function firstTrue<Answer extends PresetAnswer>(answers: readonly Answer[], run: Run): Answer | undefined {
  const formatTime = (ms: number): string => formatResultDuration(ms, isExactIn(run.scenario))
  for (const answer of answers)
    try {
      const { when, text, moments } = answer
      if (when.every((comparison) => isTrue(comparison, { run, moments })))
        return { ...answer, text: withValues(text, { run, moments }, formatTime) }
    } catch (error) {
      // The answer is about something that does not happen in this run.
      if (!(error instanceof NoValueError)) throw error
    }
  return undefined
}
