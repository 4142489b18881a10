// What the suggested value and the user's own value do on both sides, and the lines that set the suggested one.

import { formatResultDuration } from '../../../../base/core/text/duration.ts'
import { capitalize } from '../../../../base/core/text/grammar.ts'
import type { Settings } from '../../../../base/kafka/verdicts/types.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { type Applied, appliedOf, type Owner, settingsOf, type ValueChange } from '../../../results/applied.ts'
import { ownPositionOf } from '../../axis.ts'
import { formatTestedTime } from '../../rangeWords.ts'
import { describeReading, type Remark, scenarioOfRun } from '../../runs.ts'
import type { ValueFindings } from '../findings.ts'
import { DELAY, FAILURE } from '../sides.ts'
import { describeHarm, describeSurvival, failureClauseOf } from '../situationWords.ts'
import { type AnswerContext, formatLongestWait, keyOfInput } from './context.ts'

export type Suggestion = {
  /** In ms. */
  readonly at: number
  /** The lines to paste, and whose file they belong in. They include a bound of the broker's if that must change too. */
  readonly applied: Applied
  readonly remarks: readonly Remark[]
}

export type OwnValue = {
  /** In ms. */
  readonly at: number
  /** `With the default of 45 s`, `With your value of 10 s`. */
  readonly heading: string
  /** Empty until the sweep is complete. */
  readonly remarks: readonly Remark[]
}

export const SHOW_RUN = 'Show on the timeline'

/** Returns the sentence that says where the suggested lines belong. */
export const describePlace = (owner: Owner): string => `This goes into the configuration of the ${owner}.`

export function suggestionOf(context: AnswerContext): Suggestion | undefined {
  const findings = context.variant.sidesFindings?.suggested
  if (!findings) return undefined
  const { at } = findings
  const [applied] = appliedOf(...changeTo(context, at))
  // The sentences about the user's own value have the links, so that the column stays calm.
  const remarks = describeValue(context, findings).map(({ text }) => ({ text }))
  return { at, applied, remarks }
}

/** Returns the keys and values that the user must write to get the value `at`, in ms. */
export const settingsForValue = (context: AnswerContext, at: number): Settings => settingsOf(...changeTo(context, at))

function changeTo({ axis: { input }, variant }: AnswerContext, at: number): [changed: Scenario, steps: ValueChange[]] {
  const changed = input.set(variant.scenario, [0], at)
  const id = input.keyIn?.(changed, 0) ?? input.id
  const steps = [{ input, id, from: variant.ownPosition ?? at, to: at }]
  const { raised } = variant
  if (raised) steps.push({ input: raised.input, id: raised.input.id, from: raised.enough, to: raised.enough })
  return [changed, steps]
}

export function ownValueOf(context: AnswerContext): OwnValue | undefined {
  const { own, ownPosition: at, sidesFindings } = context.variant
  if (at === undefined) return undefined
  const heading = headingOfOwnValue(context, at)
  if (own?.rejection !== undefined) return { at, heading, remarks: [{ text: own.rejection }] }
  return { at, heading, remarks: sidesFindings?.own ? describeValue(context, sidesFindings.own) : [] }
}

function headingOfOwnValue(context: AnswerContext, at: number): string {
  const { variant } = context
  const value = formatTestedTime(at)
  const heading = at === defaultValueOf(context) ? `With the default of ${value}` : `With your value of ${value}`
  return variant.raised ? `${heading} and the longer ${keyOfInput(variant, variant.raised.input)}` : heading
}

/** Returns the value in ms that the variant's release and client have by default. */
export function defaultValueOf({ axis, variant: { scenario } }: AnswerContext): number | undefined {
  return ownPositionOf(axis, { ...scenario, variants: [{ ...scenario.variants[0], config: {} }] })
}

function describeValue(context: AnswerContext, findings: ValueFindings): Remark[] {
  const remarks = [describeDelayBound(context, findings), describeWorstWait(context, findings)]
  return remarks.filter((remark) => remark !== undefined)
}

function describeDelayBound({ question, sides }: AnswerContext, { at, delayBound }: ValueFindings): Remark | undefined {
  if (!delayBound) return undefined
  const { outlasted, harmful, harmfulRun } = delayBound
  const harm = capitalize(describeHarm(sides, harmful))
  const scenario = { ...scenarioOfRun(question, DELAY, harmfulRun, [at]), title: harm }
  if (!outlasted) return { text: `${harm}.`, links: [{ label: SHOW_RUN, scenario }] }
  return {
    text: `${capitalize(describeSurvival(sides, outlasted))}.`,
    links: [{ label: 'Show a delay that is too long', scenario }],
  }
}

function describeWorstWait(context: AnswerContext, { at, worstWait }: ValueFindings): Remark | undefined {
  const { question, sides, variant } = context
  const { reading } = worstWait
  if (!reading || variant.sidesFindings?.isFailureEndless) return undefined
  const failure = failureClauseOf(sides)
  const links = [{ label: SHOW_RUN, scenario: scenarioOfRun(question, FAILURE, worstWait, [at]) }]
  if (reading.atLeast) {
    const outcome = describeReading(question, sides.tradeOff.failure.measure, reading, formatResultDuration)
    return { text: `If ${failure}, ${outcome} in the worst run.`, links }
  }
  const recovery = sides.tradeOff.words.waitsUpTo(failure, formatLongestWait(reading.value, sides.limit))
  return { text: `${capitalize(recovery)}.`, links }
}
