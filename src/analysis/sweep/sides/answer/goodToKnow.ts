// Writes the remarks that somebody who quotes the safe range of a timeout should know, such as "Values above 60 s were
// not tested. They may be safe too."
//
// The range comes from a sweep, which tests many values against the timeout's two sides. A value must outlast a passing
// delay, such as a pause of 10 s, and must end a real failure within the user's limit. Each function below writes one
// remark, or returns undefined if it does not apply. Sentences about one timeout are the lab's (`tradeOff.words`).

import { formatPreciseDuration, formatResultDuration } from '../../../../base/core/text/duration.ts'
import { formatCount, formatList } from '../../../../base/core/text/grammar.ts'
import { formatDecimal } from '../../../../base/core/text/number.ts'
import { inputOf } from '../../../../base/scenario/inputs/inputs.ts'
import { applyValueChanges, settingsOf } from '../../../results/applied.ts'
import { listConditionsOf, statedMoveOf } from '../../../results/stated/move.ts'
import { formatTestedTime } from '../../rangeWords.ts'
import { type Remark, scenarioOfRun } from '../../runs.ts'
import { DELAY, FAILURE } from '../sides.ts'
import { failureClauseOf, hasUsualDelay } from '../situationWords.ts'
import { mainRangeOf } from '../suggestion.ts'
import {
  type AnswerContext,
  explainRejectionBelow,
  formatLongestWait,
  formatSafeRange,
  hasOnlyLowerBound,
  keyOfInput,
  sideEffectEndOf,
} from './context.ts'
import { SHOW_RUN, settingsForValue } from './values.ts'

/** A range or a wait that is this many times what the user would expect needs an explanation. */
const SURPRISING_FACTOR = 1.1

/** Returns the remarks that apply, the most important one first. There are none until the sweep is complete. */
export function writeGoodToKnow(context: AnswerContext): Remark[] {
  if (!context.sweep.isComplete) return []
  const warnings = [
    describeClosestWait(context),
    describeOtherSettings(context),
    describeEarlierLimit(context),
    describeRelatedFailure(context),
    describeRareRace(context),
  ]
  const sentences = [
    explainFurtherSettings(context),
    describeOtherRanges(context),
    describeUntestedValues(context),
    describeTestedRate(context),
    explainStartOfRange(context),
    explainLongWait(context),
    describeSideEffect(context),
    describeChanceAtEnds(context),
    ...context.variant.caveats,
  ]
  const remarks = warnings.filter((warning) => warning !== undefined)
  for (const text of sentences) {
    if (text) remarks.push({ text })
  }
  return remarks
}

/** If no value is safe, says where the time goes with the one that comes closest. */
function describeClosestWait({ question, variant }: AnswerContext): Remark | undefined {
  const conflict = variant.sidesFindings?.conflict
  if (!conflict?.worstWait.reading) return undefined
  const { at, worstWait, waitParts } = conflict
  const { value: waitMs, fails } = conflict.worstWait.reading
  const timeout = formatTestedTime(at)
  const links = [{ label: SHOW_RUN, scenario: scenarioOfRun(question, FAILURE, worstWait, [at]) }]
  // If a wait fails at a limit, its parts do not decide its length. And a lab does not divide every wait into parts.
  if (waitParts && !fails)
    return { text: `The worst run with a timeout of ${timeout} shows where the time goes. ${waitParts}`, links }
  if (waitMs <= SURPRISING_FACTOR * at)
    return { text: `The timeout of ${timeout} itself takes up almost all of the wait.`, links }
  const rest = formatResultDuration(waitMs - at)
  return { text: `In the worst run, the wait is ${rest} longer than the timeout of ${timeout}.`, links }
}

/** If no value is safe, names the other setting that shortens the wait, or else says that none was found. */
function describeOtherSettings({ sides, variant }: AnswerContext): Remark | undefined {
  const conflict = variant.sidesFindings?.conflict
  if (!conflict || conflict.triedCount === 0) return undefined
  const { at, triedCount, help } = conflict
  if (!help) {
    // The changes were run with this timeout. They say nothing about a shorter one, which another setting can allow.
    if (explainRejectionBelow(variant, at)) return undefined
    const changes = formatCount(triedCount, 'change of another setting', 'changes of other settings')
    return { text: `We also tested ${changes}, but did not find a clearly shorter wait.` }
  }
  const changed = applyValueChanges(variant.scenario, 0, help.settings)
  const lines = Object.entries(settingsOf(changed, help.settings)).map(([key, value]) => `${key}=${value}`)
  const recovery = sides.tradeOff.words.waitsUpTo(failureClauseOf(sides), formatLongestWait(help.wait, sides.limit))
  const sentences = [
    help.wait <= (sides.limit ?? Infinity)
      ? 'You can meet your limit if you change another setting too.'
      : 'Another setting shortens the wait, but not enough for your limit.',
    `With a timeout of ${formatTestedTime(at)} and ${formatList(lines)}, ${recovery}.`,
    statedMoveOf(changed, help.settings[0])?.cost.text,
    ...listConditionsOf(changed, help.settings),
  ]
  return { text: sentences.filter(Boolean).join(' ') }
}

/** Warns that another timeout, such as max.block.ms, expires during a delay whatever the value of this one is. */
function describeEarlierLimit({ sides, variant }: AnswerContext): Remark | undefined {
  const earlierLimit = variant.sidesFindings?.earlierLimit
  // If the sweep has raised the other timeout, the answer already names both settings.
  if (!earlierLimit || variant.raised) return undefined
  const delay = formatPreciseDuration(earlierLimit.delay)
  const text = sides.tradeOff.words.earlierLimit?.(delay, keyOfInput(variant, earlierLimit.input))
  return text ? { text } : undefined
}

/** Warns of a similar failure that misses the limit with the suggested value, because another timer ends it. */
function describeRelatedFailure({ question, sides, variant }: AnswerContext): Remark | undefined {
  const findings = variant.sidesFindings
  if (!findings?.relatedFailure) return undefined
  const { run, timer } = findings.relatedFailure
  const otherTimeout = inputOf(variant.scenario, timer.input ?? '')
  if (!run.reading || !otherTimeout) return undefined

  const wait = formatLongestWait(run.reading.value)
  const text = sides.tradeOff.words.relatedFailure?.(wait, keyOfInput(variant, otherTimeout))
  if (!text) return undefined
  const scenario = scenarioOfRun(question, FAILURE, run, [findings.suggested?.at])
  return { text, links: [{ label: SHOW_RUN, scenario }] }
}

/** Warns of a long wait that a rare timing causes, and that no value rules out. */
function describeRareRace({ question, sides, variant }: AnswerContext): Remark | undefined {
  const race = variant.sidesFindings?.rareRace
  const reading = race?.run.reading
  if (!reading) return undefined

  const wait = formatResultDuration(reading.value)
  const text = sides.tradeOff.words.rareRace?.(reading.atLeast ? `at least ${wait}` : wait)
  if (!text) return undefined
  const scenario = scenarioOfRun(question, FAILURE, race.run, [race.at])
  return { text, links: [{ label: SHOW_RUN, scenario }] }
}

/** Names the other settings that Kafka needs before it accepts the suggested value, such as a bound of the broker's. */
function explainFurtherSettings(context: AnswerContext): string | undefined {
  const { axis, variant } = context
  const suggestedMs = variant.sidesFindings?.suggested?.at
  if (suggestedMs === undefined || variant.raised) return undefined
  const timeoutKey = keyOfInput(variant, axis.input)
  const otherKeys = Object.keys(settingsForValue(context, suggestedMs)).filter((key) => key !== timeoutKey)
  if (otherKeys.length === 0) return undefined
  return `Kafka rejects the suggested value unless you also change ${formatList(otherKeys)}. The suggested lines include that change.`
}

/** Lists the safe ranges besides the one that the headline names. */
function describeOtherRanges(context: AnswerContext): string | undefined {
  const mainRange = mainRangeOf(context.variant)
  const otherRanges = context.variant.safe.filter((range) => range !== mainRange)
  if (otherRanges.length === 0) return undefined
  const formattedRanges = otherRanges.map((range) => formatSafeRange(context, range))
  return `These values are safe too: ${formatList(formattedRanges)}.`
}

/** Says where the tested values end, if the safe range reaches that far. */
function describeUntestedValues(context: AnswerContext): string | undefined {
  const { variant, axis } = context
  const reachesEndOfAxis = variant.safe.at(-1)?.to === axis.to
  if (!reachesEndOfAxis) return undefined
  if (hasOnlyLowerBound(context)) return `Values above ${formatTestedTime(axis.to)} were not tested.`
  return `Values above ${formatTestedTime(axis.to)} were not tested. They may be safe too.`
}

/** Says up to which record rate the range holds, and what the suggested value does with a busier producer. */
function describeTestedRate({ variant }: AnswerContext): string | undefined {
  const busier = variant.sidesFindings?.busier
  if (!busier) return undefined
  const [rate, higherRate] = [busier.rate, busier.higherRate].map(
    (perSecond) => `${formatDecimal(perSecond)} records/s`,
  )
  return busier.holds
    ? `This range holds for up to ${rate}. A busier producer can need more than its lower end, but the suggested value also held with ${higherRate}.`
    : `This range holds for up to ${rate}. With ${higherRate}, records fail even with the suggested value, so enter your peak rate.`
}

/** Explains why the range starts well above the delay, for example at 13 s for a pause of 10 s, or where rejections end. */
function explainStartOfRange({ sides, variant }: AnswerContext): string | undefined {
  const startMs = variant.safe.at(0)?.from
  if (startMs === undefined) return undefined
  const rejection = explainRejectionBelow(variant, startMs)
  if (rejection) return rejection
  const delayMs = sides.length
  if (!delayMs || !hasUsualDelay(sides)) return undefined

  const lowerValues = variant.values.filter((value) => value.at < startMs)
  const failsDelayBelowStart = lowerValues.some((value) => value.tallies[DELAY]?.failed > 0)
  const isStartDecidedByDelay = failsDelayBelowStart && variant.spans[DELAY][0].from === startMs
  const isSurprising = startMs > SURPRISING_FACTOR * delayMs
  return isStartDecidedByDelay && isSurprising ? sides.tradeOff.words.whyAboveDelay : undefined
}

/** Explains why the wait after the failure is much longer than the suggested timeout, or else than the user's. */
function explainLongWait({ sides, variant }: AnswerContext): string | undefined {
  const findings = variant.sidesFindings?.suggested ?? variant.sidesFindings?.own
  if (!findings || variant.sidesFindings?.isFailureEndless) return undefined
  const timeoutMs = findings.at
  const wait = findings.worstWait.reading
  if (!wait || wait.atLeast) return undefined
  const isSurprising = wait.value > SURPRISING_FACTOR * timeoutMs
  return isSurprising ? sides.tradeOff.words.whyWaitExceedsValue : undefined
}

function describeSideEffect(context: AnswerContext): string | undefined {
  const endMs = sideEffectEndOf(context)
  if (endMs === undefined) return undefined
  return context.sides.tradeOff.words.sideEffect?.explain(formatTestedTime(endMs))
}

function describeChanceAtEnds({ variant }: AnswerContext): string | undefined {
  if (variant.safe.length === 0 || !variant.sidesFindings) return undefined
  return 'Kafka’s timing is partly random, so a value at either end of this range can still fail in up to 5% of the runs. Stay near the middle.'
}
