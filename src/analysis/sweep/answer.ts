// Puts a sweep into words: the safe range, the margin, what fails on each side, and the requirements that conflict.
// A sweep of both sides of a timeout has its own words, in sides/answer.

import { groupBy } from '../../base/core/groupBy.ts'
import { lengthOf } from '../../base/core/range.ts'
import { capitalize, formatList, lowerFirst, lowerFirstWord } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { describeFault } from '../../base/scenario/faultTexts.ts'
import { formatInputValue } from '../../base/scenario/inputs/input.ts'
import { formatVariantNames } from '../results/headline/variantNames.ts'
import { premiseLinksOf } from '../results/notes/premiseLink.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import type { Headline } from '../results/result.ts'
import { formatCondition, formatRequirement } from '../trials/requirement.ts'
import { statusOfTally } from '../trials/tally.ts'
import { formatPosition, nameOfAxis, ownPositionOf, type SweepAxis } from './axis.ts'
import type { Span } from './findRanges.ts'
import { ineffectiveOf } from './noEffect.ts'
import { type PointFinding, pointVerdictOf } from './points.ts'
import type { Question } from './question.ts'
import { formatRoundRange, roundedInward } from './rangeWords.ts'
import {
  allReasonsUntested,
  comparisonOf,
  describeFailure,
  describeReading,
  type Remark,
  scenarioOfRun,
} from './runs.ts'
import { isNothingTested, overlapOf, rareFailuresOf, type Sweep, safeRangesOf, type VariantSweep } from './sweep.ts'

/** A headline lists at most this many ranges, and the details explain as many. */
const MAX_RANGES = 3

/** `from 1381 ms`, `for acks=all`. A range that reaches an end of the axis is left open there, unless `isClosed`. */
function formatSpans(axis: SweepAxis, spans: readonly Span[], { isClosed = false } = {}): string {
  const at = (position: number): string => formatPosition(axis, position)
  if (spans.length === 0) return 'for no tested value'
  const names = ({ from, to }: Span): string[] =>
    axis.isWhole && to - from > 2 ? [`${at(from)} to ${at(to)}`] : (axis.list?.slice(from, to + 1) ?? [])
  // `for all` would not read as `acks=all`.
  const named = (value: string): string => (axis.input.keyIn ? `${nameOfAxis(axis)}=${value}` : value)
  if (axis.list) return `for ${formatList(spans.flatMap(names).map(named))}`
  return formatList(
    spans.map(({ from, to }) => {
      if (from === to) return `at ${at(from)}`
      if (isClosed || (from === axis.from) === (to === axis.to)) return `from ${at(from)} to ${at(to)}`
      return from === axis.from ? `up to ${at(to)}` : `from ${at(from)}`
    }),
  )
}

/** `the requirement elections = 0 holds`, `both requirements hold`. */
function describeHolding(question: Question): string {
  const requirements = question.requirements.filter(({ isOnlyShown }) => !isOnlyShown)
  if (requirements.length === 1) return `the requirement ${formatRequirement(requirements[0])} holds`
  return requirements.length === 2 ? 'both requirements hold' : `all ${requirements.length} requirements hold`
}

const nameGroup = (group: readonly VariantSweep[], all: number): string =>
  formatVariantNames(
    group.map(({ name }) => name),
    all,
  )

export function sweepHeadlineOf(sweep: Sweep): Headline {
  const { question, variants } = sweep
  const [axis] = question.axes
  if (isNothingTested(sweep))
    return { sentence: [{ text: 'Not tested', tone: 'plain' }, `: no value of ${nameOfAxis(axis)} gives a result`] }
  const start = `${axis.input.label}: ${describeHolding(question)} `
  const result = (spans: readonly Span[]): Headline['sentence'][number] => ({
    text:
      spans.length > MAX_RANGES
        ? `in ${spans.length} separate ranges`
        : formatSpans(
            axis,
            spans.map((span) => roundedInward(axis, span)),
          ),
    tone: spans.length > 0 ? 'good' : 'bad',
  })
  const having = variants.filter(({ hasInput }) => hasInput)
  const groups = [...groupBy(having, ({ safe }) => JSON.stringify(safe)).values()]
  const scope = (group: readonly VariantSweep[]): string =>
    group.length === variants.length ? '' : ` with ${nameGroup(group, variants.length)}`
  const [only, ...others] = groups.length === 1 && !axis.list ? groups[0][0].safe : []
  if (only && others.length === 0 && lengthOf(only) < lengthOf(axis))
    return {
      sentence: [
        `Keep the ${lowerFirstWord(axis.input.label)} at `,
        { text: formatRoundRange(axis, only), tone: 'good' },
        scope(groups[0]),
      ],
    }
  if (groups.length > 2)
    return { sentence: [start, result(safeRangesOf(sweep)), ` in all ${having.length} variants at once`] }
  return { sentence: groups.flatMap((group, n) => [n === 0 ? start : ', and ', result(group[0].safe), scope(group)]) }
}

/** The distance from the variant's own value to the nearest value that fails. Undefined if it fails or none does. */
export function marginOf(axis: SweepAxis, { safe, ownPosition: at }: VariantSweep): number | undefined {
  const span = safe.find(({ from, to }) => at !== undefined && from <= at && at <= to)
  if (!span || at === undefined || axis.list) return undefined
  const distances = [span.from > axis.from ? at - span.from : [], span.to < axis.to ? span.to - at : []].flat()
  return distances.length > 0 ? Math.min(...distances) : undefined
}

/** `Your value, 2000 ms, has a margin of 619 ms.` */
export function describeOwnValue(question: Question, variant: VariantSweep): string {
  const [axis] = question.axes
  const { own, ownPosition: at, safe, hasInput } = variant
  if (!own) return ''
  const holds = pointVerdictOf(own) === 'holds'
  const isUntested = pointVerdictOf(own) === 'not tested'
  if (!hasInput)
    return `It does not have ${nameOfAxis(axis)}, and ${holds ? 'meets the requirements' : isUntested ? 'was not tested' : 'fails'}.`
  const subject = at === undefined ? 'The scenario as it is' : `Your value, ${formatPosition(axis, at)},`
  const margin = marginOf(axis, variant)
  if (margin === 0) return `${subject} holds, but has no margin.`
  if (margin !== undefined) return `${subject} has a margin of ${formatPosition(axis, margin)}.`
  if (holds) return `${subject} holds.`
  if (isUntested) return `${subject} was not tested. ${allReasonsUntested(question, own)[0]}`
  const [nearest] = safe
    .flatMap(({ from, to }) => [from, to])
    .sort((a, b) => Math.abs(a - (at ?? 0)) - Math.abs(b - (at ?? 0)))
  const advice =
    nearest === undefined || at === undefined || axis.list
      ? ''
      : ` The nearest safe value${at < axis.from || at > axis.to ? ' that was tested' : ''} is ${formatPosition(axis, nearest)}.`
  return `${subject} ${own.rejection === undefined ? 'fails' : 'is rejected'}.${advice}`
}

/** The line below the headline. */
export function summaryOfSweep(sweep: Sweep): string {
  const { question, variants, isComplete } = sweep
  const [axis, second] = question.axes
  const having = variants.filter(({ hasInput }) => hasInput)
  const owns = [...groupBy(having, (variant) => describeOwnValue(question, variant))]
  const own = owns.map(([text, group]) =>
    owns.length > 1 ? `${capitalize(nameGroup(group, variants.length))}: ${text}` : text,
  )
  const held = new Set(
    having.map(({ scenario }) => second && String(second.input.get(scenario, 0) ?? second.input.whenEmpty)),
  )
  const position = second && held.size === 1 ? ownPositionOf(second, having[0].scenario) : undefined
  return [
    ...(isComplete ? ineffectiveOf(sweep) : []),
    ...(owns.length > 2 ? [] : own),
    sweep.suggested !== undefined &&
      having.some(({ ownPosition }) => ownPosition !== sweep.suggested) &&
      `${formatInputValue(axis.input, sweep.suggested)} has a margin.`,
    axis.list ? '' : `Tested ${formatSpans(axis, [axis], { isClosed: true })}.`,
    second &&
      `For this range, ${lowerFirst(second.input.label)} is ${position === undefined ? 'your value' : formatPosition(second, position)}.`,
    having.flatMap(({ caveats }) => caveats)[0],
  ]
    .filter(Boolean)
    .join(' ')
}

/** The smallest sets of requirements that no value meets together. Empty if there is a safe range. */
export function conflictsOf({ safe, spans, hasInput }: VariantSweep): number[][] {
  if (safe.length > 0 || !hasInput) return []
  const all = [...spans.keys()]
  const alone = all.flatMap((n) => (spans[n].length === 0 ? [[n]] : []))
  const pairs = all.flatMap((a) =>
    all.slice(a + 1).flatMap((b) => (overlapOf(spans[a], spans[b]).length === 0 ? [[a, b]] : [])),
  )
  return [alone, pairs].find(({ length }) => length > 0) ?? [all]
}

/** What fails at a point, with a link to each worst run. `at` is its position on the first axis. */
function failuresAt(question: Question, finding: PointFinding, at: number | undefined, start: string): Remark[] {
  if (finding.rejection !== undefined) return [{ text: `${start}the value is rejected. ${finding.rejection}` }]
  if (pointVerdictOf(finding) === 'not tested')
    return [{ text: `${start}the requirements were not tested. ${allReasonsUntested(question, finding).join(' ')}` }]
  return finding.tallies.flatMap((tally, n) => {
    if (statusOfTally(tally) !== 'fails') return []
    const links = [{ label: 'Open the worst run', scenario: scenarioOfRun(question, n, tally.worst, [at]) }]
    return { text: start + describeFailure(question, n, tally), links }
  })
}

/** The details of a variant's answer. */
export function remarksOf(question: Question, variant: VariantSweep): Remark[] {
  const { own, ownPosition, safe, values, hasInput } = variant
  const [axis] = question.axes
  const startAt = (at: number): string =>
    `${axis.list ? `With ${nameOfAxis(axis)}=` : 'At '}${formatPosition(axis, at)}, `
  const spans = (hasInput ? safe : []).slice(0, MAX_RANGES)
  // The few words of a setting have no order, so each one is explained.
  const sides =
    axis.list && axis.input.keyIn && spans.length > 0
      ? values.map((value) => ({ good: spans[0].from, value }))
      : spans.flatMap(({ from, to }) => [
          { good: from, value: values.findLast(({ at }) => at < from) },
          { good: to, value: values.find(({ at }) => at > to) },
        ])
  const beside = sides.flatMap(({ good, value }, n) => {
    if (!value || value === sides[n - 1]?.value) return []
    return failuresAt(question, value, value.at, startAt(value.at)).map(({ text, links = [] }) => {
      const scenario = links[0] && comparisonOf(question, links[0].scenario, value.at, good)
      return {
        text,
        links: [...links, ...(scenario ? [{ label: `Compare with ${formatPosition(axis, good)}`, scenario }] : [])],
      }
    })
  })
  const isOwnBeside = sides.some(({ value }) => value && value.at === ownPosition)
  const ofOwn =
    own && !isOwnBeside
      ? failuresAt(question, own, ownPosition, ownPosition === undefined ? 'As it is, ' : startAt(ownPosition))
      : []
  const isChance = sides.some(({ value }) =>
    value?.tallies.some(({ failed, failedStarts }) => failed > 0 && failedStarts === 0),
  )
  const chance = isChance
    ? [{ text: 'An end of the range depends on the seed. More seeds would move it, so leave a margin.' }]
    : []
  return [
    ...conflictRemarksOf(question, variant),
    ...beside,
    ...(axis.list ? [] : rareFailuresOf(variant)).map((rare) => ({
      text: `Values ${formatSpans(axis, [rare], { isClosed: true })} fail rarely: in ${formatNumber(rare.failed)} of ${formatNumber(rare.runs)} runs.`,
    })),
    ...chance,
    ...ofOwn,
    ...untestedRemarksOf(question, variant),
    ...remainingFailureOf(question, variant, startAt),
    ...variant.caveats.map((text) => ({ text })),
  ]
}

function conflictRemarksOf({ axes: [axis], requirements }: Question, variant: VariantSweep): Remark[] {
  const rejections = variant.values.map(({ rejection }) => rejection)
  if (rejections.length > 0 && !rejections.includes(undefined))
    return [{ text: `All values are rejected. ${rejections[0]}` }]
  return (requirements.length > 1 ? conflictsOf(variant) : []).map((conflict) => {
    const needs = conflict.map(
      (n) => `${formatRequirement(requirements[n])} holds ${formatSpans(axis, variant.spans[n].slice(0, MAX_RANGES))}.`,
    )
    return { text: [...(conflict.length > 1 ? ['These requirements conflict.'] : []), ...needs].join(' ') }
  })
}

function untestedRemarksOf(question: Question, { values }: VariantSweep): Remark[] {
  const untested = values.filter((value) => pointVerdictOf(value) === 'not tested')
  if (untested.length === 0) return []
  const [from, to] = [0, -1].map((n) => formatPosition(question.axes[0], untested.at(n)?.at ?? 0))
  const which = untested.length > 1 ? `${untested.length} values from ${from} to ${to} were` : `The value ${from} was`
  const links = premiseLinksOf(question.model, untested[0].tallies[0].worst.scenario())
  return [
    {
      text: `${which} not tested. ${allReasonsUntested(question, untested[0])[0]}`,
      ...(links.length > 0 && { links }),
    },
  ]
}

/** A run can meet a limit on its time by failing early, so a safe value says what still fails. */
function remainingFailureOf(question: Question, variant: VariantSweep, startAt: (at: number) => string): Remark[] {
  const holding = variant.hasInput ? variant.values.filter((value) => pointVerdictOf(value) === 'holds') : []
  const value = holding.find(({ at }) => at === variant.ownPosition) ?? holding[holding.length >> 1]
  const [failure] = (value?.readings ?? []).flatMap((readings) =>
    Object.entries(readings).flatMap(([id, reading]) =>
      reading?.severity === 'failure' ? describeReading(question, id, reading) : [],
    ),
  )
  return failure
    ? [{ text: `${startAt(value.at)}a run that meets the requirements still has a failure: ${failure}.` }]
    : []
}

/** `Both requirements hold from 1381 ms to 2930 ms.` Empty if the variant lacks the input. */
export function describeRange(question: Question, { safe, hasInput }: VariantSweep): string {
  const start = capitalize(describeHolding(question))
  return hasInput ? `${start} ${formatSpans(question.axes[0], safe, { isClosed: true })}.` : ''
}

/** `Time without a working leader <= 7 s, when n1 stops from 2 s`. */
export function describeRequirement({ scenario: { world, lab } }: Question, requirement: Requirement): string {
  if (requirement.label) return requirement.label
  const faults = requirement.faults?.map((index) => describeFault(world.faults[index], world.nodes, lab))
  const scope = faults && (faults.length > 0 ? `when ${faults.join(', and ')}` : 'without a fault')
  return `${requirement.measure.label} ${formatCondition(requirement)}${scope ? `, ${scope}` : ''}`
}
