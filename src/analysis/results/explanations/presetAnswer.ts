// Finds the answer of a preset that asks a question, or that compares more than one run can show. An answer is a text that
// a lab has written in advance, with the conditions under which it is true:
//
//   { when: ['v1.failed > 0'], text: 'No. Records fail in the producer while the brokers restart.' }
//
// Here, `v1.failed` is the measure `failed` in the first variant. An answer takes the place of the lab's explanations below
// the headline, but only while the run bears it out. There are two kinds of presets:
//
// An example, whose answer names releases and choices in words, such as "with acks=all". So it applies only while the
// scenario differs from the preset in numbers, which is what sliders change. Its conditions then decide. "A shorter session
// does not help" needs writes to stop equally long in both variants, and goes away when the user lowers request.timeout.ms.
//
// A question, such as "My consumer is slow". It is about any values, but only about its own faults. Its variants are the
// user's, so each is answered by itself, as `v1`.

import { isEqual } from '../../../base/core/isEqual.ts'
import type { Readings } from '../../../base/core/measure.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import {
  differsFromPreset,
  keepsPremise,
  presetOf,
  resizedPreset,
  sourcePresetOf,
} from '../../../base/scenario/findPreset.ts'
import type { Preset } from '../../../base/scenario/preset.ts'
import { type Scenario, withWorld } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn, withOnlyVariant } from '../../../base/scenario/variantWorld.ts'
import { nameVariants } from '../headline/statements.ts'
import { formatVariantPrefix } from '../headline/variantNames.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { isBad, isExactIn } from '../measures.ts'
import { rejectedClientOf } from '../notes/rejectedClient.ts'
import { isTested, untestedIn } from '../notes/untested.ts'
import type { Compared, ComparedVariant, PresetAnswer } from '../result.ts'
import { isStopped, type Run } from '../run.ts'
import { isTrue, NoValueError, withValues } from '../values.ts'

type FoundAnswer = Pick<PresetAnswer, 'text' | 'isYesOrNo'>

/** Matches the `v2` of `v2.failed = 0`, and captures its number. */
const VARIANT_REFERENCE = /\bv(\d)\b/g

/** Returns the text of the answer. Returns undefined if the run supports none, or did not test the question. */
export const answerOf = (run: Run, compared: Compared): string | undefined => findAnswer(run, compared)?.text

/** Returns the same text for a picture, in which a yes or a no follows its question. It is left out below a headline about something else. */
export function answerWithQuestionOf(run: Run, compared: Compared): string | undefined {
  const preset = sourcePresetOf(run.scenario)
  const askedId = preset?.picture?.measure
  if (askedId !== undefined && askedId !== chooseMainMeasure(run)) return undefined
  const answer = findAnswer(run, compared)
  return answer?.isYesOrNo ? `${preset?.question} ${answer.text}` : answer?.text
}

function findAnswer(run: Run, compared: Compared): FoundAnswer | undefined {
  const { scenario, model } = run
  const sourcePreset = sourcePresetOf(scenario)
  if (!sourcePreset) return undefined
  // A link can come from an older revision of the preset. The answers are those of the latest.
  const preset = presetOf(sourcePreset.id)
  if (!preset) return undefined
  const answers = model.answers?.[preset.id]
  if (!answers) return undefined

  const variants = nameVariants(run.scenario, compared)
  if (variants.some(({ index }) => rejectedClientOf(scenario, index))) return undefined
  // Only a question has a `place`, which is its position among the questions.
  const isQuestion = Boolean(preset.place)
  if (isQuestion) return answerQuestion(run, preset, answers, variants)

  // The rest is about an example. Its answer knows nothing about a variant that the user has added with other
  // `clients`, such as librdkafka.
  const addedVariants = variants.filter(({ index }) => index >= preset.scenario.variants.length)
  if (addedVariants.some(({ index }) => scenario.variants[index].clients)) return undefined
  const fittingAnswers = answers.filter(
    (answer) => fitsEdits(run, preset, answer) && isAboutCompared(run, compared, answer),
  )
  return firstSupported(fittingAnswers, run)
}

/** Returns the first answer whose conditions are true, in variants that tested them. Its text has the numbers of the run. */
export function firstSupported<Answer extends PresetAnswer>(answers: readonly Answer[], run: Run): Answer | undefined {
  // `moments` are expressions that name events of the run. Like the conditions, they can refer to variants.
  const testedAnswers = answers.filter(({ when, moments = {} }) => {
    const variants = findNamedVariants([...when, ...Object.values(moments)])
    return variants.every((variant) => countsAsEvidence(run, variant))
  })
  return findFirstTrue(testedAnswers, run)
}

/** Returns one answer for all variants if they agree, and otherwise each variant's answer after its name. */
function answerQuestion(
  run: Run,
  preset: Preset,
  answers: readonly PresetAnswer[],
  variants: readonly ComparedVariant[],
): FoundAnswer | undefined {
  if (!variants.every(({ index }) => hasClientsAndFaultsOf(preset.scenario, run.scenario, index))) return undefined
  const found: PresetAnswer[] = []
  for (const { index } of variants) {
    if (!isTested(run, index)) return undefined
    const answer = answerForVariant(answers, run, index)
    if (!answer) return undefined
    found.push(answer)
  }
  if (found.every(({ text }) => text === found[0].text)) return found[0]
  return { text: variants.map((variant, position) => formatVariantPrefix(variant) + found[position].text).join(' ') }
}

/** A problem that only other seeds have counts, so that a lucky run gives no "yes". The answer then says that it is of those runs. */
function answerForVariant(answers: readonly PresetAnswer[], run: Run, variant: number): PresetAnswer | undefined {
  const ofDrawnRun = findFirstTrue(answers, isolateRun(run, variant))
  const problem = run.analysis?.answers[variant]?.sometimes
  if (!problem) return ofDrawnRun
  const ofWorstRun = findFirstTrue(answers, isolateRun(run, variant, { [problem.id]: problem.reading }))
  if (!ofWorstRun || ofWorstRun.isYesOrNo || ofWorstRun.text === ofDrawnRun?.text) return ofWorstRun
  return { ...ofWorstRun, text: `In some runs, ${lowerFirst(ofWorstRun.text)}` }
}

/** Returns whether the user's edits leave the situation that the answer of an example was written for. */
function fitsEdits(run: Run, preset: Preset, { needsUnchanged, fitsAnySize }: PresetAnswer): boolean {
  // An answer that `needsUnchanged` is about something that no edit can follow, such as a recording.
  if (needsUnchanged && differsFromPreset(preset.scenario, run.scenario)) return false
  // An edit that does not matter to the answer is undone before the comparison with the preset. With `fitsAnySize`,
  // that is the number of nodes.
  const edited = fitsAnySize ? withWorld(run.scenario, { nodes: preset.scenario.world.nodes }) : run.scenario
  // While the picture keeps its measure over edits (`run.question`), the end of a fault is a number like any other.
  const situation = run.question ? restoreFaultEnds(preset.scenario, edited) : edited
  // The premise is the preset's nodes, workload and faults, at any times. If the preset has a slider for the number of
  // nodes, `resizedPreset` gives it the edited number, so that moving this slider counts as a change of a number.
  return keepsPremise(preset, situation) && differsOnlyInNumbers(resizedPreset(preset, edited), edited)
}

/**
 * Returns whether an answer is about a compared variant. This is in doubt only if the picture shows a claim from a
 * document, which can compare other variants than its preset. Only such a picture has `moments`.
 */
function isAboutCompared(run: Run, compared: Compared, { when }: PresetAnswer): boolean {
  if (!run.question?.moments) return true
  return findNamedVariants(when).some((variant) => compared.includes(variant))
}

/** Returns the edited scenario, in which each fault ends when it does in the original. */
function restoreFaultEnds(original: Scenario, edited: Scenario): Scenario {
  const faults = edited.world.faults.map(({ until: _, ...faultWithoutEnd }, index) => {
    const until = original.world.faults[index]?.until
    return until === undefined ? faultWithoutEnd : { ...faultWithoutEnd, until }
  })
  return withWorld(edited, { faults })
}

/** Returns whether a variant has the same clients and faults as one of the original's variants, at any times. */
function hasClientsAndFaultsOf(original: Scenario, scenario: Scenario, variant: number): boolean {
  const { clients } = scenario.variants[variant]
  const faults = listFaultsWithoutTimes(scenario, variant)
  return original.variants.some(
    (originalVariant, index) =>
      isEqual(originalVariant.clients, clients) && isEqual(listFaultsWithoutTimes(original, index), faults),
  )
}

function listFaultsWithoutTimes({ world, variants }: Scenario, variant: number): unknown[] {
  const enabledFaults = world.faults.filter((fault, index) => isFaultEnabledIn(variants[variant], index, fault))
  return enabledFaults.map(({ kind, node, until }) => [kind, node, until === undefined])
}

/** Returns whether the world and the original's variants have been edited only in numbers and names. */
function differsOnlyInNumbers(original: Scenario, edited: Scenario): boolean {
  const editedVariants = edited.variants.slice(0, original.variants.length)
  const originalChoices = listChoices([original.world, original.variants])
  const editedChoices = listChoices([edited.world, editedVariants])
  return isEqual(originalChoices.sort(), editedChoices.sort())
}

/** Returns all texts and flags in plain data except for names, each after its path: `.1.0.kafka=3.9`. */
function listChoices(data: unknown, path = ''): string[] {
  // The number of acks is a choice too: -1 means all.
  const isChoice = typeof data === 'string' || typeof data === 'boolean' || path.endsWith('.acks')
  if (isChoice) return [`${path}=${data}`]
  const fields = Object.entries(data ?? {}).filter(([key]) => key !== 'name')
  return fields.flatMap(([key, value]) => listChoices(value, `${path}.${key}`))
}

/** Returns the indexes of the variants that these expressions name. `v1` has the index 0. */
function findNamedVariants(expressions: readonly string[]): number[] {
  const references = [...expressions.join(' ').matchAll(VARIANT_REFERENCE)]
  return references.map(([, number]) => Number(number) - 1)
}

/** Returns whether an answer may rest on a variant's run. */
function countsAsEvidence(run: Run, variant: number): boolean {
  if (rejectedClientOf(run.scenario, variant) || isStopped(run, variant)) return false
  // Here, a premise is something that the lab assumes, such as a stable quorum. Without it, the run is not realistic.
  const lacksPremise = Boolean(untestedIn(run, variant).premise)
  if (lacksPremise) return false
  // A problem is real even in a run that ends early. A good result counts only if it was tested.
  return isTested(run, variant) || Object.values(run.readings[variant]).some(isBad)
}

/** Returns the run of one variant alone. `otherReadings` replace its own. */
function isolateRun(run: Run, variant: number, otherReadings: Readings = {}): Run {
  const readings = { ...run.readings[variant], ...otherReadings }
  const scenario = withOnlyVariant(run.scenario, variant)
  return { ...run, scenario, traces: [run.traces[variant]], readings: [readings] }
}

/** Returns the first answer whose conditions are all true, with the numbers of the run in its text. */
function findFirstTrue<Answer extends PresetAnswer>(answers: readonly Answer[], run: Run): Answer | undefined {
  const formatTime = (ms: number): string => formatResultDuration(ms, isExactIn(run.scenario))
  for (const answer of answers) {
    const context = { run, moments: answer.moments }
    try {
      const isTrueOfRun = answer.when.every((comparison) => isTrue(comparison, context))
      if (isTrueOfRun) return { ...answer, text: withValues(answer.text, context, formatTime) }
    } catch (error) {
      // The answer is about something that does not happen in this run.
      if (!(error instanceof NoValueError)) throw error
    }
  }
  return undefined
}
