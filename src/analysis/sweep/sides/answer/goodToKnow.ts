// What somebody who quotes a range should know about it. The most important remark comes first.

import { formatPreciseDuration, formatResultDuration } from '../../../../base/core/text/duration.ts'
import { formatList } from '../../../../base/core/text/grammar.ts'
import { inputOf } from '../../../../base/scenario/inputs/inputs.ts'
import { readableDuration } from '../../../../base/scenario/inputs/readableValue.ts'
import { type Remark, scenarioOfRun } from '../../runs.ts'
import { DELAY, FAILURE, SIDE_EFFECT } from '../sides.ts'
import { hasUsualDelay } from '../situationWords.ts'
import { mainRangeOf } from '../suggestion.ts'
import { type AnswerContext, formatLongestWait, formatSafeRange, hasOnlyLowerBound, keyOfInput } from './context.ts'
import { SHOW_RUN, settingsForValue } from './values.ts'

/** A range or a wait that is this many times what the user would expect needs an explanation. */
const SURPRISING_FACTOR = 1.1

const CHANCE_AT_ENDS =
  'Kafka’s timing is partly random, so a value at either end of this range can fail in about 2% of the runs. Stay near the middle.'

/** Empty until the sweep is complete. */
export function goodToKnowOf(context: AnswerContext): Remark[] {
  const { sweep, variant } = context
  if (!sweep.isComplete) return []
  const hasChanceAtEnds = variant.safe.length > 0 && variant.sidesFindings?.hasChanceAtEnds
  const sentences = [
    explainFurtherLines(context),
    describeOtherRanges(context),
    describeOpenEnd(context),
    explainStartOfRange(context),
    explainLongWait(context),
    describeSideEffect(context),
    hasChanceAtEnds ? CHANCE_AT_ENDS : undefined,
    ...variant.caveats,
  ]
  const remarks = [describeEarlierLimit(context), describeRelatedFailure(context), describeRareRace(context)].filter(
    (remark) => remark !== undefined,
  )
  for (const text of sentences) if (text) remarks.push({ text })
  return remarks
}

/** Returns the value in ms from which the lab's side effect no longer happens, if the question has one that ends. */
export function sideEffectEndOf({ sides, question, variant, axis }: AnswerContext): number | undefined {
  const isMeasured = sides.length === 0 && question.requirements[SIDE_EFFECT]?.situation !== undefined
  const end = isMeasured ? variant.spans[SIDE_EFFECT].at(-1)?.from : undefined
  return end === axis.from ? undefined : end
}

function describeSideEffect(context: AnswerContext): string | undefined {
  const end = sideEffectEndOf(context)
  return end === undefined ? undefined : context.sides.tradeOff.words.sideEffect?.explain(readableDuration(end))
}

function describeOtherRanges(context: AnswerContext): string | undefined {
  const main = mainRangeOf(context.variant)
  const others = context.variant.safe.filter((range) => range !== main)
  if (others.length === 0) return undefined
  return `These values are safe too: ${formatList(others.map((range) => formatSafeRange(context, range)))}.`
}

function describeOpenEnd(context: AnswerContext): string | undefined {
  const { variant, axis } = context
  if (variant.safe.at(-1)?.to !== axis.to || hasOnlyLowerBound(context)) return undefined
  return `Values above ${readableDuration(axis.to)} were not tested. They may be safe too.`
}

function explainStartOfRange({ sides, variant }: AnswerContext): string | undefined {
  const start = variant.safe.at(0)?.from
  if (start === undefined || !sides.length || !hasUsualDelay(sides)) return undefined
  const isBoundByDelay = variant.values.some(({ at, tallies }) => at < start && tallies[DELAY]?.failed > 0)
  const startsWhereDelayIsOutlasted = isBoundByDelay && variant.spans[DELAY][0].from === start
  const isSurprising = start > SURPRISING_FACTOR * sides.length
  return startsWhereDelayIsOutlasted && isSurprising ? sides.tradeOff.words.whyAboveDelay : undefined
}

function explainLongWait({ sides, variant }: AnswerContext): string | undefined {
  const { suggested, own } = variant.sidesFindings ?? {}
  const findings = suggested ?? own
  const reading = findings?.worstWait.reading
  if (!findings || !reading || reading.atLeast) return undefined
  return reading.value > SURPRISING_FACTOR * findings.at ? sides.tradeOff.words.whyWaitExceedsValue : undefined
}

function describeEarlierLimit({ sides, variant }: AnswerContext): Remark | undefined {
  const limit = variant.sidesFindings?.earlierLimit
  if (!limit || variant.raised) return undefined
  const text = sides.tradeOff.words.earlierLimit?.(formatPreciseDuration(limit.delay), keyOfInput(variant, limit.input))
  return text ? { text } : undefined
}

/** `appliedOf` adds a line for each setting that Kafka needs before it accepts the value, such as a bound of the broker's. */
function explainFurtherLines(context: AnswerContext): string | undefined {
  const { axis, variant } = context
  const at = variant.sidesFindings?.suggested?.at
  if (at === undefined || variant.raised) return undefined
  const ownKey = keyOfInput(variant, axis.input)
  const otherKeys = Object.keys(settingsForValue(context, at)).filter((key) => key !== ownKey)
  if (otherKeys.length === 0) return undefined
  return `Kafka rejects the suggested value unless you also change ${formatList(otherKeys)}. The lines to paste include that.`
}

function describeRelatedFailure({ question, sides, variant }: AnswerContext): Remark | undefined {
  const { relatedFailure, suggested } = variant.sidesFindings ?? {}
  const reading = relatedFailure?.run.reading
  const input = inputOf(variant.scenario, relatedFailure?.timer.input ?? '')
  if (!reading || !input) return undefined
  const text = sides.tradeOff.words.relatedFailure?.(formatLongestWait(reading.value), keyOfInput(variant, input))
  if (!text) return undefined
  const scenario = scenarioOfRun(question, FAILURE, relatedFailure.run, [suggested?.at])
  return { text, links: [{ label: SHOW_RUN, scenario }] }
}

function describeRareRace({ question, sides, variant }: AnswerContext): Remark | undefined {
  const race = variant.sidesFindings?.rareRace
  const reading = race?.run.reading
  if (!reading) return undefined
  const wait = formatResultDuration(reading.value)
  const text = sides.tradeOff.words.rareRace?.(reading.atLeast ? `at least ${wait}` : wait)
  if (!text) return undefined
  return { text, links: [{ label: SHOW_RUN, scenario: scenarioOfRun(question, FAILURE, race.run, [race.at]) }] }
}
