// What holds for the explanation and for Why of each outcome that occurs. Each function returns a sentence for each way in
// which its law is broken.

import { writtenExplanationOf } from '../../../src/analysis/results/explanations/written.ts'
import { isBad } from '../../../src/analysis/results/measures.ts'
import { hasOutcome } from '../../../src/analysis/results/outcomes/leadOutcome.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { storyOf } from '../../../src/analysis/results/story/story.ts'
import { fieldOf, timeOf } from '../../../src/base/core/trace/trace.ts'
import { inputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import { variantAlone } from '../../../src/base/scenario/variantWorld.ts'

export function brokenExplanationLawsOf(run, compared): string[] {
  const problems: string[] = []
  for (const variant of compared.filter((each) => each !== undefined)) {
    const alone = { ...variantAlone(run.scenario, variant), until: run.until }
    for (const outcome of labOf(run.scenario).outcomes) {
      const reading = run.readings[variant][outcome.id]
      if (!hasOutcome(outcome, reading)) continue
      const text = writtenExplanationOf(run, variant, outcome.id)?.text ?? ''
      const subject = { run, variant, alone, outcome, reading, text, story: storyOf(run, variant, outcome.id) }
      const broken = [...blamedWithoutEffect(subject), ...unmentionedFaults(subject), ...missingHarm(subject)]
      problems.push(...broken.map((problem) => `${outcome.id} of variant ${variant}: ${problem} ${text}`))
    }
  }
  return problems
}

const timeOfReading = (trace, reading) => (reading?.event >= 0 ? timeOf(trace, reading.event) : undefined)

/** Returns the reading of a measure, and the time of its event. Returns undefined if the scenario is not valid. */
function readWith(scenario, measure: string) {
  const parsed = parse(scenario)
  if (!('scenario' in parsed)) return undefined
  const { readings, traces } = runScenario(parsed.scenario, { extend: false })
  const reading = readings[0][measure]
  return { reading, at: timeOfReading(traces[0], reading) }
}

/** Matches a setting with its value: `request.timeout.ms=30000`, `acks=all`. */
const SETTING = /([a-z][a-z_.\d]+)=(\w+)/g
const OTHER_VALUES = {
  default: ['use_all_dns_ips'],

  true: [false],
  false: [true],
  all: ['1', 1],
  0: [1, 5, 'all'],
  1: [0, 2, 3, 'all'],
}
const FACTORS = [0.5, 2, 0.1, 10, 0.01]

/** Each sentence is tried once, whatever its numbers are. */
const triedSentences = new Set<string>()

/** A sentence blames each setting that it names with a value. Another value changes the amount, or when it occurs. */
function blamedWithoutEffect({ run, variant, alone, outcome, reading, text }): string[] {
  const sentence = outcome.id + text.replace(/\d+/g, '')
  if (!isBad(reading) || triedSentences.has(sentence)) return []
  triedSentences.add(sentence)

  const problems: string[] = []
  for (const [, key, value] of text.matchAll(SETTING)) {
    // No value is safer than these, so a text names them only to say what the client does.
    if (value === 'use_all_dns_ips' || (outcome.id === 'lost' && value === 'all')) continue
    // The producer and the consumers each have an input for some keys.
    const inputs = inputsOf(alone).filter((input) => (input.keyIn?.(alone, 0) ?? input.id).endsWith(key))
    const otherValues = OTHER_VALUES[value] ?? FACTORS.map((factor) => Math.max(1, Math.round(factor * Number(value))))
    const changesOutcome = (input, other): boolean => {
      const changed = readWith(input.set(alone, [0], other), outcome.id)
      if (!changed) return false
      // A wait that outlasts the run can still end in a longer one.
      const longer = reading.atLeast && readWith({ ...input.set(alone, [0], other), until: 'auto' }, outcome.id)
      if (longer && longer.reading?.atLeast === false) return true
      return changed.reading?.value !== reading.value || changed.at !== timeOfReading(run.traces[variant], reading)
    }
    const choicesOf = (input) => input.choices?.(alone, 0).map((choice) => choice.value) ?? []
    const hasEffect = inputs.some((input) =>
      [...choicesOf(input), ...otherValues].some((other) => changesOutcome(input, other)),
    )
    if (inputs.length > 0 && !hasEffect) problems.push(`Another ${key} changes nothing.`)
  }
  return problems
}

function unmentionedFaults({ run, variant, alone, outcome, reading, story }): string[] {
  // A lab with a schedule has its faults as steps.
  if (labOf(alone).steps || !isBad(reading)) return []
  const trace = run.traces[variant]
  const faultSteps = story.steps.flatMap(({ alike }) => alike).filter(({ role }) => role === 'fault')
  const toldFaults = faultSteps.map(({ event }) => fieldOf(trace, event, 'fault'))
  const { faults } = alone.world
  // Equal faults of several nodes that start together are one step.
  const isTold = ({ kind, at }): boolean =>
    toldFaults.some((told) => faults[told]?.kind === kind && faults[told].at === at)

  const problems: string[] = []
  for (const [index, fault] of faults.entries()) {
    if (!fault.on || isTold(fault)) continue
    const without = readWith({ ...alone, world: { ...alone.world, faults: faults.toSpliced(index, 1) } }, outcome.id)
    if (without && !hasOutcome(outcome, without.reading))
      problems.push(`Why lacks the fault ${fault.kind}, which it needs.`)
  }
  return problems
}

function missingHarm({ run, outcome, reading, story }): string[] {
  // The growth of the lag is a rate, and a wait that does not end has no last step.
  const isCount = labOf(run.scenario).measures[outcome.id].unit === 'count'
  if (outcome.id === 'lagGrowth' || (!isCount && (reading.atLeast || !isBad(reading)))) return []
  const hasStep = story.outcome !== undefined && story.steps.some(({ event }) => event === story.outcome.event)
  if (!hasStep) return ['Why lacks the step at which it occurs.']
  const lastText = story.steps.at(-1).text
  const lacksLoss = outcome.id === 'lost' && !/\blost\b/.test(lastText)
  return lacksLoss ? [`Why ends with "${lastText}", and not with the loss.`] : []
}
