// Puts the result of a sweep into words. A sweep tests many values of one input, its axis, to find the safe ranges, in
// which all requirements hold. The answer has a headline, a summary below it, and remarks with the details:
//
//   Keep the fetch timeout at 1.4 s to 2.9 s
//   Your value, 2000 ms, is safe, with a margin of 619 ms to the limit of 1381 ms (rounded to 1.4 s).
//   At 1380 ms, elections = 0 fails for 2 of 580 start times of the faults.
//
// A sweep of both sides of a timeout has other words, in sides/answer.

import { groupBy } from '../../base/core/groupBy.ts'
import { lengthOf } from '../../base/core/range.ts'
import { capitalize, lowerFirstWord } from '../../base/core/text/grammar.ts'
import { describeFault } from '../../base/scenario/faultTexts.ts'
import { formatInputValue } from '../../base/scenario/inputs/input.ts'
import { formatVariantNames } from '../results/headline/variantNames.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import type { Headline } from '../results/result.ts'
import { formatCondition, formatRequirement } from '../trials/requirement.ts'
import { formatPosition, nameOfAxis, ownPositionOf, type SweepAxis } from './axis.ts'
import type { Span } from './findRanges.ts'
import { ineffectiveOf } from './noEffect.ts'
import { pointVerdictOf } from './points.ts'
import type { SweepQuestion } from './question.ts'
import { formatRoundRange, formatSpans, formatTestedTime, roundedInward } from './rangeWords.ts'
import { allReasonsUntested, type Remark } from './runs.ts'
import { isNothingTested, overlapOf, type Sweep, safeRangesOf, type VariantSweep } from './sweep.ts'
import { describeTestedValues } from './valueRemarks.ts'

type HeadlinePiece = Headline['sentence'][number]

/** A headline lists at most this many ranges, and the remarks explain as many. */
const MAX_RANGES = 3
/** The headline and the summary tell at most this many groups of variants apart. */
const MAX_GROUPS = 2

/**
 * Returns the headline. It recommends a range if there is a single clear one, and otherwise says where the requirements
 * hold.
 */
export function sweepHeadlineOf(sweep: Sweep): Headline {
  const { question, variants } = sweep
  const [axis] = question.axes
  if (isNothingTested(sweep))
    return { sentence: [{ text: 'Not tested', tone: 'plain' }, `: no value of ${nameOfAxis(axis)} gives a result`] }

  // Variants with the same safe ranges form a group.
  const variantsWithInput = variants.filter(({ hasInput }) => hasInput)
  const groups = [...groupBy(variantsWithInput, ({ safe }) => JSON.stringify(safe)).values()]
  const formatScope = (group: readonly VariantSweep[]): string =>
    group.length === variants.length ? '' : ` with ${nameGroup(group, variants.length)}`

  const range = findRangeToKeep(axis, groups)
  if (range) {
    const advice = `Keep the ${lowerFirstWord(axis.input.label)} at `
    return { sentence: [advice, { text: formatRoundRange(axis, range), tone: 'good' }, formatScope(groups[0])] }
  }

  const start = `${axis.input.label}: ${describeHolding(question)} `
  if (groups.length > MAX_GROUPS) {
    const commonRanges = highlightRanges(axis, safeRangesOf(sweep))
    return { sentence: [start, commonRanges, ` in all ${variantsWithInput.length} variants at once`] }
  }
  const sentence: HeadlinePiece[] = []
  for (const [index, group] of groups.entries())
    sentence.push(index === 0 ? start : ', and ', highlightRanges(axis, group[0].safe), formatScope(group))
  return { sentence }
}

/** Returns the range to recommend, if all variants have the same single range of numbers, and it is not the whole axis. */
function findRangeToKeep(axis: SweepAxis, groups: readonly (readonly VariantSweep[])[]): Span | undefined {
  if (groups.length !== 1 || axis.list) return undefined
  const { safe } = groups[0][0]
  return safe.length === 1 && lengthOf(safe[0]) < lengthOf(axis) ? safe[0] : undefined
}

/** Returns the ranges as colored text. Their ends are rounded inward, so that each value in them is safe. */
function highlightRanges(axis: SweepAxis, spans: readonly Span[]): HeadlinePiece {
  if (spans.length > MAX_RANGES) return { text: `in ${spans.length} separate ranges`, tone: 'good' }
  const roundSpans = spans.map((span) => roundedInward(axis, span))
  return { text: formatSpans(axis, roundSpans), tone: spans.length > 0 ? 'good' : 'bad' }
}

/** Returns `the requirement elections = 0 holds`, or `both requirements hold`. */
function describeHolding(question: SweepQuestion): string {
  // A requirement that `isOnlyShown` is measured for the chart, and bounds no safe range.
  const requirements = question.requirements.filter(({ isOnlyShown }) => !isOnlyShown)
  if (requirements.length === 1) return `the requirement ${formatRequirement(requirements[0])} holds`
  return requirements.length === 2 ? 'both requirements hold' : `all ${requirements.length} requirements hold`
}

function nameGroup(group: readonly VariantSweep[], variantCount: number): string {
  const names = group.map(({ name }) => name)
  return formatVariantNames(names, variantCount)
}

/** Returns the line below the headline. */
export function summaryOfSweep(sweep: Sweep): string {
  const { question, variants, isComplete, suggested } = sweep
  const [axis, secondAxis] = question.axes
  const variantsWithInput = variants.filter(({ hasInput }) => hasInput)

  const sentences: string[] = []
  // `ineffectiveOf` says if the input has no effect, which only a complete sweep can tell.
  if (isComplete) sentences.push(...ineffectiveOf(sweep))
  sentences.push(...describeOwnValues(sweep, variantsWithInput))
  if (suggested !== undefined && variantsWithInput.some(({ ownPosition }) => ownPosition !== suggested))
    sentences.push(`We suggest ${formatInputValue(axis.input, suggested)}, which leaves a safety margin.`)
  if (!axis.list) sentences.push(`Values ${formatSpans(axis, [axis], { isClosed: true })} were tested.`)
  if (secondAxis) sentences.push(describeSecondAxis(secondAxis, variantsWithInput))
  const firstCaveat = variantsWithInput.flatMap(({ caveats }) => caveats).at(0)
  if (firstCaveat) sentences.push(firstCaveat)
  return sentences.filter((sentence) => sentence !== '').join(' ')
}

/** Returns a sentence for each group of variants whose own values fare alike, unless there are too many groups. */
function describeOwnValues({ question, variants }: Sweep, variantsWithInput: readonly VariantSweep[]): string[] {
  const groupsByText = groupBy(variantsWithInput, (variant) => describeOwnValue(question, variant))
  if (groupsByText.size > MAX_GROUPS) return []
  if (groupsByText.size === 1) return [...groupsByText.keys()]
  return [...groupsByText].map(([text, group]) => `${capitalize(nameGroup(group, variants.length))}: ${text}`)
}

/** A safe range is along the first axis, while the second input keeps its own value. This sentence says so. */
function describeSecondAxis(axis: SweepAxis, variants: readonly VariantSweep[]): string {
  const { input } = axis
  const ownValues = new Set(variants.map(({ scenario }) => String(input.get(scenario, 0) ?? input.whenEmpty)))
  const position = ownValues.size === 1 ? ownPositionOf(axis, variants[0].scenario) : undefined
  const value = position === undefined ? 'your current value' : formatPosition(axis, position)
  return `This answer assumes that you keep the ${lowerFirstWord(input.label)} at ${value}.`
}

/** Returns a sentence such as `Your value, 2000 ms, is safe, with a margin of 619 ms.` It is empty until that value has run. */
export function describeOwnValue(question: SweepQuestion, variant: VariantSweep): string {
  const [axis] = question.axes
  const { own: finding, ownPosition } = variant
  if (!finding) return ''
  const verdict = pointVerdictOf(finding)
  if (!variant.hasInput) {
    const lack = `This variant does not have ${nameOfAxis(axis)}`
    if (verdict === 'holds') return `${lack}, and meets the requirements.`
    return verdict === 'not tested' ? `${lack}, and was not tested.` : `${lack}, and fails a requirement.`
  }

  const subject =
    ownPosition === undefined ? 'The scenario as it is' : `Your value, ${formatPosition(axis, ownPosition)},`
  const margin = marginOf(axis, variant)
  if (margin === 0) return `${subject} is safe, but it is at the very end of the safe range.`
  if (margin !== undefined)
    return `${subject} is safe, with a margin of ${formatPosition(axis, margin)}${describeRoundedEnd(axis, variant, margin)}.`
  if (verdict === 'holds') return `${subject} is safe.`
  if (verdict === 'not tested') return `${subject} was not tested. ${allReasonsUntested(question, finding)[0]}`
  const failure = verdict === 'rejected' ? `${subject} is rejected.` : `${subject} is not safe.`
  const advice = describeNearestSafeValue(axis, variant)
  return advice ? `${failure} ${advice}` : failure
}

/**
 * A margin reaches to the exact end of the safe range, and the headline has a rounded one. If they differ, this returns
 * words such as ` to the limit of 249 ms (rounded to 240 ms)`.
 */
function describeRoundedEnd(axis: SweepAxis, { safe, ownPosition }: VariantSweep, margin: number): string {
  if (ownPosition === undefined) return ''
  const span = safe.find(({ from, to }) => from <= ownPosition && ownPosition <= to)
  if (!span) return ''
  const end = span.to < axis.to && span.to - ownPosition === margin ? 'to' : 'from'
  const rounded = roundedInward(axis, span)[end]
  if (rounded === span[end]) return ''
  return ` to the limit of ${formatPosition(axis, span[end])} (rounded to ${formatTestedTime(rounded)})`
}

function describeNearestSafeValue(axis: SweepAxis, { safe, ownPosition }: VariantSweep): string | undefined {
  if (safe.length === 0 || ownPosition === undefined || axis.list) return undefined
  const ends = safe.flatMap(({ from, to }) => [from, to])
  const [nearest] = ends.sort((a, b) => Math.abs(a - ownPosition) - Math.abs(b - ownPosition))
  const isOutsideAxis = ownPosition < axis.from || ownPosition > axis.to
  if (isOutsideAxis) return `The nearest safe value that was tested is ${formatPosition(axis, nearest)}.`
  return `The nearest safe value is ${formatPosition(axis, nearest)}.`
}

/**
 * Returns the distance from the variant's own value to the nearest end of its safe range. An end of the axis does not count,
 * because nothing fails there. Returns undefined if the own value is not safe, or if no value fails.
 */
export function marginOf(axis: SweepAxis, { safe, ownPosition }: VariantSweep): number | undefined {
  if (ownPosition === undefined || axis.list) return undefined
  const span = safe.find(({ from, to }) => from <= ownPosition && ownPosition <= to)
  if (!span) return undefined
  const distances: number[] = []
  if (span.from > axis.from) distances.push(ownPosition - span.from)
  if (span.to < axis.to) distances.push(span.to - ownPosition)
  return distances.length > 0 ? Math.min(...distances) : undefined
}

/** Returns the details of a variant's answer. */
export function remarksOf(question: SweepQuestion, variant: VariantSweep): Remark[] {
  const explainedRanges = variant.hasInput ? variant.safe.slice(0, MAX_RANGES) : []
  return [
    ...explainMissingRange(question, variant),
    ...describeTestedValues(question, variant, explainedRanges),
    ...variant.caveats.map((text) => ({ text })),
  ]
}

/** If no value is safe, says why: all values are rejected, or each requirement needs other values. */
function explainMissingRange({ axes: [axis], requirements }: SweepQuestion, variant: VariantSweep): Remark[] {
  const { values, spans: spansByRequirement } = variant
  const areAllRejected = values.length > 0 && values.every(({ rejection }) => rejection !== undefined)
  if (areAllRejected) return [{ text: `All values are rejected. ${values[0].rejection}` }]
  if (requirements.length <= 1) return []

  return conflictsOf(variant).map((requirementIndexes) => {
    const sentences = requirementIndexes.map((index) => {
      const ranges = formatSpans(axis, spansByRequirement[index].slice(0, MAX_RANGES))
      return `${formatRequirement(requirements[index])} holds ${ranges}.`
    })
    if (requirementIndexes.length > 1) sentences.unshift('No tested value meets these requirements together.')
    return { text: sentences.join(' ') }
  })
}

/**
 * Returns the smallest sets of requirements that no value meets together, as their indexes: single ones, or else pairs,
 * or else all of them. It is empty if there is a safe range.
 */
export function conflictsOf({ safe, spans: spansByRequirement, hasInput }: VariantSweep): number[][] {
  if (safe.length > 0 || !hasInput) return []
  const indexes = [...spansByRequirement.keys()]
  const neverMet = indexes.filter((index) => spansByRequirement[index].length === 0)
  if (neverMet.length > 0) return neverMet.map((index) => [index])

  const pairs: number[][] = []
  for (const a of indexes) {
    for (const b of indexes.slice(a + 1)) {
      if (overlapOf(spansByRequirement[a], spansByRequirement[b]).length === 0) pairs.push([a, b])
    }
  }
  return pairs.length > 0 ? pairs : [indexes]
}

/** Returns a sentence such as `Both requirements hold from 1381 ms to 2930 ms.` It is empty if the variant lacks the input. */
export function describeRange(question: SweepQuestion, { safe, hasInput }: VariantSweep): string {
  if (!hasInput) return ''
  return `${capitalize(describeHolding(question))} ${formatSpans(question.axes[0], safe, { isClosed: true })}.`
}

/** Returns a text such as `Time without a working leader <= 7 s, when n1 stops from 2 s`. */
export function describeRequirement({ scenario: { world, lab } }: SweepQuestion, requirement: Requirement): string {
  const { label, measure, faults: faultIndexes } = requirement
  if (label) return label
  const condition = `${measure.label} ${formatCondition(requirement)}`
  if (!faultIndexes) return condition
  if (faultIndexes.length === 0) return `${condition}, without a fault`
  const faults = faultIndexes.map((index) => describeFault(world.faults[index], world.nodes, lab))
  return `${condition}, when ${faults.join(', and ')}`
}
