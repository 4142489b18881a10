// The answer to "What should I set this timeout to?" for one variant. The page, the image, the Markdown and the command's
// text all show this one answer.

import { headlineText } from '../../../answer/headline.ts'
import type { Headline } from '../../../results/result.ts'
import { formatTestedTime } from '../../rangeWords.ts'
import type { Sweep, VariantSweep } from '../../sweep.ts'
import { describeTestedSystem } from '../system.ts'
import type { Sides } from '../tradeOff.ts'
import { type AnswerContext, keyOfInput, missesLimit, sideEffectEndOf } from './context.ts'
import { describeRaisedLimit, explainMissingRange, writeHeadline } from './headline.ts'
import { stateNeeds } from './prompt.ts'
import { defaultValueOf, type OwnValue, ownValueOf, type Suggestion, suggestionOf } from './values.ts'
import { type Zone, zonesOf } from './zones.ts'

export type SidesAnswer = {
  readonly variant: VariantSweep
  readonly headline: Headline
  /** The line below the headline: why there is no range, what else it needs, or else what the timeout does. */
  readonly summary: string
  /** The user's two numbers as sentences. The page has the fields of prompt.ts in their place. */
  readonly needs: readonly string[]
  /** `Tested with Kafka 4.4, 3 Java consumers and default settings.` */
  readonly system: string
  /** The titles of the chart's horizontal and vertical axis. */
  readonly valueTitle: string
  readonly waitTitle: string
  readonly zones: readonly Zone[]
  /** Further values that the chart marks, in ms: one that a KIP proposes, and the end of a side effect. */
  readonly marks: readonly { readonly at: number; readonly label: string }[]
  /** Kafka's default in ms. */
  readonly defaultValue: number | undefined
  /** Undefined until the sweep is complete, and if no value can be suggested. */
  readonly suggestion: Suggestion | undefined
  readonly own: OwnValue | undefined
  /** What `writeGoodToKnow` needs. The page loads that function later, because it brings the texts of all settings. */
  readonly context: AnswerContext
}

/** Returns an answer for each variant that has the timeout. Empty if the sweep is not about both sides. It may be incomplete. */
export function sidesAnswersOf(sweep: Sweep): SidesAnswer[] {
  const { sides } = sweep.question
  if (!sides) return []
  return sweep.variants.filter(({ hasInput }) => hasInput).map((variant) => answerFor(sweep, sides, variant))
}

/** Returns the headline as plain text. If the variants have different ones, each follows the name of its variant. */
export function stateHeadlines(sweep: Sweep): string {
  const answers = sidesAnswersOf(sweep)
  const headlines = answers.map(({ headline }) => headlineText(headline))
  if (new Set(headlines).size === 1) return headlines[0]
  return answers.map(({ variant }, index) => `${variant.name}: ${headlines[index]}`).join('. ')
}

function answerFor(sweep: Sweep, sides: Sides, variant: VariantSweep): SidesAnswer {
  const { question } = sweep
  const context = { sweep: { ...sweep, variants: [variant] }, question, axis: question.axes[0], sides, variant }
  const { purpose, waitTitle } = sides.tradeOff.words
  return {
    variant,
    headline: writeHeadline(context),
    summary: explainMissingRange(context) ?? describeRaisedLimit(context) ?? purpose,
    needs: stateNeeds(sides),
    system: describeTestedSystem(variant.scenario, sides),
    valueTitle: titleOfValueAxis(context),
    waitTitle,
    zones: zonesOf(context),
    marks: marksOf(context),
    defaultValue: defaultValueOf(context),
    suggestion: missesLimit(context) ? undefined : suggestionOf(context),
    own: ownValueOf(context),
    context,
  }
}

/** `Session timeout (session.timeout.ms)`. */
function titleOfValueAxis({ axis: { input }, sides, variant }: AnswerContext): string {
  const key = keyOfInput(variant, input)
  return sides.timer.name === key ? key : `${sides.timer.name} (${key})`
}

function marksOf(context: AnswerContext): SidesAnswer['marks'] {
  const { proposed, tradeOff } = context.sides
  const { sideEffect } = tradeOff.words
  const sideEffectEnd = sideEffectEndOf(context)
  const marks = []
  if (proposed !== undefined) marks.push({ at: proposed, label: `Proposed: ${formatTestedTime(proposed)}` })
  if (sideEffect && sideEffectEnd !== undefined)
    marks.push({ at: sideEffectEnd, label: sideEffect.endsAt(formatTestedTime(sideEffectEnd)) })
  return marks
}
