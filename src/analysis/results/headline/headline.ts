// The headline of a run. A lab supplies the words of each reading.
//
// A headline is one sentence about 1 measure of 1 or 2 variants, and needs no trials. It has these forms:
//
//   alike    In both variants, writes stop for 10 s
//   pair     The client waits 131 s for metadata with Kafka 2.6, and 20 s with Kafka 2.7
//
// The second half of a pair leaves out the words that it shares with the first. comparedNames.ts says how it refers to
// the variants. A second measure is a sentence for the line below the headline (notes.ts). Only records that an edit
// makes fail or get lost are added to the headline itself.

import { isEqual } from '../../../base/core/isEqual.ts'
import type { Reading } from '../../../base/core/measure.ts'
import { severities } from '../../../base/core/measure.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount, lowerFirst } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { NO_EFFECT } from '../../../base/scenario/faultRemarks.ts'
import { differsFromPreset, isUnchangedPreset, sameWorld, sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Preset } from '../../../base/scenario/preset.ts'
import { compareReadings, isFailure, thresholds } from '../compare.ts'
import type { Results } from '../measures.ts'
import {
  amountOf,
  differenceOf,
  endAlike,
  isBad,
  isChosenMeasure,
  isExactIn,
  measureOf,
  measuresBySeverity,
  rankOf,
} from '../measures.ts'
import { rejectedClientOf } from '../notes/rejectedClient.ts'
import { formatRunLength, growsWithRun } from '../notes/runLength.ts'
import { endsBeforeFaults, isTested, nameOfFault, untestedIn } from '../notes/untested.ts'
import type { Compared, ComparedVariant, Headline } from '../result.ts'
import type { Run } from '../run.ts'
import { isStopped } from '../run.ts'
import { formatStop } from '../text/instants.ts'
import { labelOf, type NamedVariant, nameCompared } from './comparedNames.ts'
import { addedLossOf } from './losses.ts'
import { toneOf } from './resultTone.ts'
import { variantNamesOf } from './variantNames.ts'

const [NONE, ORDINARY, PROBLEM] = severities.keys()

/** The second half of a pair repeats the one before its time: `stop for 10 s with A, and for 31 s with B`. */
const PREPOSITIONS = ['for ', 'after ', 'at ', 'by ']

/** The words for a reading. Only a whole run can give them their color. */
type Figure = { readonly text: string; readonly id: string; readonly variant: number }
type Sentence = readonly (string | Figure)[]

/** The headline about the compared variants, without its last period. */
export function headlineOf(run: Run, shown: Compared): Headline {
  const compared = withWorstVariant(run, shown)
  const { variants } = nameCompared(run.scenario, compared)
  const stopped = variants.find(({ index }) => isStopped(run, index))
  const rejection = rejectionIn(run)
  if (rejection) return { sentence: rejection }
  if (stopped) {
    const text = `stops at ${formatStop(run.traces[stopped.index])}`
    const label = run.traces.length > 1 ? labelOf(stopped) : ''
    return { sentence: [`${label}The run `, { text, tone: 'plain' }, ', before there is a result'] }
  }
  const withoutPremise = variants.filter(({ index }) => untestedIn(run, index).premise)
  if (withoutPremise.length > 0) return { sentence: describeUntested(run, withoutPremise, variants.length) }
  const isAllClear = variants.every(({ index }) => !Object.values(run.readings[index]).some(isBad))
  const untested = variants.filter(({ index }) => !isTested(run, index))
  const [{ id, sentence: words }] = sentencesOf(run, compared)
  const sentence = words.map((part) =>
    typeof part === 'string' ? part : { text: part.text, tone: toneOf(run, part.id, part.variant) },
  )
  if (isAllClear && variants.every(({ index }) => endsBeforeFaults(run, index)))
    return { sentence: [...sentence, ', before any fault starts'] }
  if (isAllClear && untested.length > 0) return { sentence: describeUntested(run, untested, variants.length) }
  const grows = variants.some(
    ({ index }) => growsWithRun(run, index, id) && run.readings[index][id]?.predicate.includes('#'),
  )
  const [scope, otherScope] = new Set(variants.flatMap(({ index }) => run.readings[index][id]?.scope ?? []))
  const extent = grows ? `a run of ${formatRunLength(run.until)}` : !otherScope && scope
  const where = extent ? [`${variants.length > 1 ? ',' : ''} in ${extent}`] : []
  const loss = lossAfter(run, compared, id).map((part) =>
    typeof part === 'string' ? part : ({ text: part.text, tone: 'bad' } as const),
  )
  return { sentence: [...sentence, ...where, ...loss] }
}

/** What follows the words about the measure `stated`: `, but the record fails after 30 s`. Empty if no record fails or is lost. */
function lossAfter(results: Results, compared: Compared, stated: string): Sentence {
  const loss = addedLossOf(results, compared)
  if (!loss || loss.id === stated) return []
  const { variants } = nameCompared(results.scenario, compared)
  const hit = variants.filter(({ index }) => loss.variants.includes(index))
  const [clause, other = clause] = hit.map(({ index }) => clauseOf(results, loss.id, index))
  if (headlineText({ sentence: clause }) !== headlineText({ sentence: other }))
    return ['. ', ...pairOf(results, loss.id, hit[0], hit[1])]
  const where = hit.length < variants.length ? ` ${hit[0].phrase}` : ''
  const looksFixed = hit.every(({ index }) => !isBad(results.readings[index][stated]))
  return looksFixed ? [', but ', ...clause, where] : ['. ', ...capitalized(clause), where]
}

/** The sentence about a second measure, if the variants differ in that, or if it is a failure. `told` has the ids of those with a note. */
export function secondResultOf(run: Run, shown: Compared, told: readonly string[] = []): string | undefined {
  const compared = withWorstVariant(run, shown)
  if (
    rejectionIn(run) ||
    compared.some((index) => index !== undefined && (isStopped(run, index) || untestedIn(run, index).premise))
  )
    return undefined
  const [, second] = sentencesOf(run, compared)
  return second && ![...told, addedLossOf(run, compared)?.id].includes(second.id)
    ? `${headlineText(second)}.`
    : undefined
}

const capitalized = ([start, ...rest]: Sentence): Sentence => [
  typeof start === 'string' ? capitalize(start) : start,
  ...rest,
]

/** A client that does not start matters more than anything that its run shows. */
function rejectionIn({ scenario }: Run): Headline['sentence'] | undefined {
  const all = variantNamesOf(scenario).flatMap((name, index) => {
    const rejected = rejectedClientOf(scenario, index)
    return rejected ? { name, verdict: rejected.verdict } : []
  })
  if (all.length === 0) return undefined
  const [first] = all
  const isEverywhere = all.filter(({ verdict }) => verdict === first.verdict).length === scenario.variants.length
  return [isEverywhere ? '' : labelOf(first), { text: capitalize(first.verdict), tone: 'bad' }]
}

function describeUntested(
  run: Run,
  [first, ...others]: readonly ComparedVariant[],
  compared: number,
): Headline['sentence'] {
  const { premise, faults } = untestedIn(run, first.index)
  const [idle] = faults
  const why =
    premise?.clause ??
    (idle
      ? `${lowerFirst(nameOfFault(run.scenario, idle.fault))} ${idle.partly ?? NO_EFFECT}`
      : 'the run ends before its outcome is known')
  const verdict = { text: 'Not tested', tone: 'plain' } as const
  return others.length + 1 < compared ? [labelOf(first), verdict, `, because ${why}`] : [verdict, `: ${why}`]
}

/**
 * With 3 or 4 variants, the headline is about the worst one, and about the better one of those that are compared. Above a
 * picture that keeps its question, it is about the 2 that are drawn.
 */
export function withWorstVariant(results: Results, compared: Compared): Compared {
  const { scenario, readings } = results
  const preset = sourcePresetOf(scenario)
  const [first, second] = compared
  if (second === undefined || results.question || (preset && !differsFromPreset(preset.scenario, scenario)))
    return compared
  const worst = [first, second, ...readings.keys()].reduce((a, b) => (isWorse(results, b, a) ? b : a))
  if (compared.includes(worst) || (preset && isLeftOut(results, preset, worst, [first, second]))) return compared
  const kept = isWorse(results, first, second) ? second : first
  return [Math.min(kept, worst), Math.max(kept, worst)]
}

/** Whether variant `a` has clearly more of a problem than `b`, in the first measure in which one of them has. */
function isWorse(results: Results, a: number, b: number): boolean {
  const { scenario, readings } = results
  const id = [measureOf(results), ...measuresBySeverity(results)].find(
    (each) => [a, b].some((n) => isBad(readings[n][each])) && differenceOf(readings[a][each], readings[b][each]) > 0,
  )
  if (id === undefined) return false
  const [ofA, ofB] = [readings[a][id], readings[b][id]]
  const order = ofA && ofB && compareReadings(labOf(scenario).measures[id], ofB, ofA, thresholds.shown)
  return rankOf(ofA) === rankOf(ofB) ? order === 'worse' : rankOf(ofA) > rankOf(ofB)
}

/** A preset compares 2 of its variants on purpose. Another one comes first only if an edit gives it a problem that they lack. */
function isLeftOut(results: Results, preset: Preset, variant: number, pair: readonly number[]): boolean {
  const { scenario, readings } = results
  const { variants } = preset.scenario
  const main = measureOf(results)
  if (isBad(readings[variant][main]) && !pair.some((each) => isBad(readings[each][main])))
    return (
      preset.compare?.includes(variant) === false &&
      sameWorld(preset.scenario, scenario) &&
      isEqual(variants[variant], scenario.variants[variant])
    )
  return variants.length > 1 && variants[variant]?.name === scenario.variants[variant].name
}

/** The variants that the headline is about, under its names for them. */
export const headlineVariantsOf = (results: Results, compared: Compared): ComparedVariant[] =>
  nameCompared(results.scenario, withWorstVariant(results, compared)).variants

export const headlineText = ({ sentence }: Headline | { readonly sentence: Sentence }): string =>
  sentence.map((part) => (typeof part === 'string' ? part : part.text)).join('')

/** What the readings say, without the last period. */
export const sentenceOf = (results: Results, compared: Compared): Sentence => sentencesOf(results, compared)[0].sentence

/** The ids of the measures that a headline states. */
type Topics = {
  readonly main: string
  /** The others, the most serious first. */
  readonly others: readonly string[]
  /** The one in which it contrasts 2 variants. */
  readonly contrasted: string | undefined
  /** Whether the variants have the same amount of `main`. */
  readonly isSame: boolean
  /** Whether one clause about `main` is true of both. */
  readonly isAlike: boolean
}

const isNever = (reading: Reading | undefined): boolean => Boolean(reading?.isEndless && reading.never)

/** Undefined if the variants have no measure in common. */
export function topicsOf(results: Results, indexes: readonly number[]): Topics | undefined {
  const { scenario, readings } = results
  const [ofA, ofB = ofA] = indexes.map((index) => readings[index])
  const ranked = measuresBySeverity(results, indexes).filter((id) => ofA[id] && ofB[id])
  const worst = (id: string): number => Math.max(rankOf(ofA[id]), rankOf(ofB[id]))
  const chosen = measureOf(results)
  const isChosen = isChosenMeasure(results, chosen)
  // What occurs only in a third variant says nothing about these two.
  const first = ranked.includes(chosen) && (isChosen || worst(chosen) > NONE) ? chosen : ranked.at(0)
  if (first === undefined) return undefined
  // "Keeps 1 record with A, and none with B" reads as a loss. So the headline first says whether there is one.
  const { measures } = labOf(scenario)
  const isSuccess = measures[first].unit === 'count' && measures[first].better === 'more'
  const readsAsLoss =
    isSuccess && (scenario.measure ?? results.question?.measure) !== first && !ofA[first]?.value !== !ofB[first]?.value
  const main = readsAsLoss && ranked.includes('lost') ? 'lost' : first
  // What does not end matters more than any detail, and a problem needs no ordinary figure next to it.
  const others = ofA[main]?.atLeast && ofB[main]?.atLeast ? [] : ranked.filter((id) => id !== main)
  const details = others.filter((id) => worst(id) >= (worst(main) < PROBLEM && measures[id].place ? ORDINARY : PROBLEM))
  const same = (id: string): boolean =>
    (ofA[id]?.noun !== undefined && ofA[id].value === ofB[id]?.value) ||
    new Set(indexes.map((index) => isNever(readings[index][id]) || amountOf(results, id, index))).size === 1
  const endsAlike = (id: string): boolean =>
    [ofA[id], ofB[id]].every((each) => each && endAlike(each, ofA[id] ?? each) && !each.atLeast === !ofA[id]?.atLeast)
  const differs = (id: string): boolean =>
    isNever(ofA[id]) !== isNever(ofB[id]) || (differenceOf(ofA[id], ofB[id]) > 0 && !(same(id) && endsAlike(id)))
  const isSame = same(main)
  const different = others.filter(
    (id) =>
      differs(id) && (details.includes(id) || (isSame && (measures[id].place || differenceOf(ofA[id], ofB[id]) === 2))),
  )
  const ofOtherKind = different.find((id) => differenceOf(ofA[id], ofB[id]) === 2)
  if (!differs(main)) return { main, others, contrasted: ofOtherKind ?? different.at(0), isSame, isAlike: true }
  // Equally long waits can have different words, such as their number of partitions. A problem that only one variant has says more.
  const [a, b] = [ofA[main], ofB[main]]
  const isTie =
    a &&
    b &&
    !a.noun &&
    !a.atLeast &&
    differenceOf(a, b) < 2 &&
    compareReadings(measures[main], a, b, thresholds.shown) === 'same'
  return { main, others, contrasted: (isTie && ofOtherKind) || main, isSame, isAlike: false }
}

/** The first is the headline. Each has the id of its measure. */
function sentencesOf(results: Results, compared: Compared): { readonly id: string; readonly sentence: Sentence }[] {
  const { context, variants } = nameCompared(results.scenario, compared)
  const [a, b] = variants
  const indexes = variants.map(({ index }) => index)
  const topics = topicsOf(results, indexes)
  if (!topics) return [{ id: measureOf(results), sentence: ['The variants have nothing to compare'] }]
  const { main, others, contrasted, isSame, isAlike } = topics
  const first = (sentence: Sentence) => ({ id: main, sentence: [context && labelOf({ name: context }), ...sentence] })
  if (contrasted === main) {
    const { cost, spared } = costIn(results, main, others, indexes) ?? {}
    const [own] = variants.filter(({ index }) => index === spared)
    const costs = cost
      ? [{ id: cost, sentence: capitalized([`${own.phrase}, `, ...clauseOf(results, cost, own.index)]) }]
      : []
    return [first(pairOf(results, main, a, b)), ...costs]
  }
  // Of `1 election` and `1 unnecessary election`, the shorter one is true of both.
  const nounLength = (index: number): number => results.readings[index][main]?.noun?.length ?? 0
  const [stated] = indexes.toSorted((x, y) => nounLength(x) - nounLength(y))
  const where = b && whereAlike(results, a.index, main, isSame)
  const clause = clauseOf(results, main, stated, !isSame)
  // A claim’s verdict can be about a small difference, and `about 130 s` is neither 127 s nor 131 s.
  const hasOneFigure =
    isSame ||
    !results.question?.moments ||
    indexes.some((index) => amountOf(results, main, index) === roundedAmountOf(results, main, stated))
  // Above 4 different rows, the reader needs to know which 2 are meant.
  const alike = first(
    isAlike && hasOneFigure
      ? capitalized(where ? [`${where}, `, ...clause] : b ? [...clause, ` ${a.phrase} and ${b.phrase}`] : clause)
      : pairOf(results, main, a, b),
  )
  if (contrasted) return [alike, { id: contrasted, sentence: pairOf(results, contrasted, a, b) }]
  // A failure is stated even if the user has chosen another measure.
  const readings = results.readings[stated]
  const { fails, atLeast, noun } = readings[main] ?? {}
  const isPlainWait = !fails && !atLeast && noun === undefined
  const failure = others.find(
    (id) => isFailure(readings[id]) && (isPlainWait || rankOf(readings[id]) > rankOf(readings[main])),
  )
  if (!failure) return [alike]
  const failing = clauseOf(results, failure, stated)
  // After an edit, a count of 0 alone would read as a fix. `lossAfter` does the same for failed or lost records.
  const looksFixed = results.question && readings[main]?.value === 0 && !isUnchangedPreset(results.scenario)
  return looksFixed && !addedLossOf(results, compared)
    ? [{ id: main, sentence: [...alike.sentence, ', but ', ...failing] }]
    : [alike, { id: failure, sentence: capitalized(failing) }]
}

/** Undefined unless a measure is as in `variant` in all variants. */
function whereAlike(results: Results, variant: number, id: string, needsSameAmount: boolean): string | undefined {
  const { readings } = results
  if (readings.length === 2) return 'in both variants'
  const isAlike = (other: number): boolean =>
    readings[other][id]?.predicate === readings[variant][id]?.predicate &&
    differenceOf(readings[other][id], readings[variant][id]) === 0 &&
    (!needsSameAmount || amountOf(results, id, other) === amountOf(results, id, variant))
  const isEverywhere = readings.every((_, other) => isAlike(other))
  return isEverywhere ? `in all ${readings.length} variants` : undefined
}

/** A variant in which nothing occurs comes last. */
const inOrder = (results: Results, id: string, a: NamedVariant, b: NamedVariant): NamedVariant[] =>
  results.readings[a.index][id]?.severity === 'none' && results.readings[b.index][id]?.severity !== 'none'
    ? [b, a]
    : [a, b]

/** `The client waits 131 s with Kafka 2.6, and 20 s with Kafka 2.7`. */
function pairOf(results: Results, id: string, a: NamedVariant, b: NamedVariant): Sentence {
  const [first, second] = inOrder(results, id, a, b)
  const [one, other] = [first, second].map(({ index }) => results.readings[index][id] as Reading)
  const [[firstVerb, firstObject], [verb, object]] = [one, other].map(({ predicate }) => predicate.split('#'))
  function secondHalf(): Sentence {
    const [subject, ...predicate] = clauseOf(results, id, second.index)
    // Without its subject, the second half would lose its negation.
    if (one.subject !== other.subject || (one.subject === 'nobody' && verb !== firstVerb))
      return [subject, ...predicate]
    if (object === undefined || (verb !== firstVerb && !(other.noun && firstObject !== undefined && other.value === 0)))
      return predicate
    // "Keeps none" would say that there was something to keep.
    if (verb !== firstVerb && labOf(results.scenario).measures[id].better === 'more') return predicate
    const isCounted = other.noun !== undefined && (other.value === 0 || one.noun === other.noun)
    const count = other.value === 0 ? 'none' : formatNumber(other.value)
    return [
      (!other.noun && PREPOSITIONS.find((word) => verb.endsWith(` ${word}`))) || '',
      { text: isCounted ? count : amountOf(results, id, second.index), id, variant: second.index },
      object === firstObject || other.value === 0 ? '' : other.noun && other.outcome ? ` (${other.outcome})` : object,
    ]
  }
  return [
    ...capitalized(clauseOf(results, id, first.index)),
    ` ${first.phrase}, and `,
    ...secondHalf(),
    ` ${second.phrase}`,
  ]
}

/** The ids of the measures whose figures the headline has. The first is that of the question, or else the one that differs. */
export function statedMeasures(results: Results, compared: Compared): string[] {
  const indexes = compared.filter((each) => each !== undefined)
  const topics = topicsOf(results, indexes)
  if (!topics) return [measureOf(results)]
  const { main, others, contrasted } = topics
  const second = contrasted === main ? costIn(results, main, others, indexes)?.cost : contrasted && main
  const stated = [contrasted ?? main, ...(second ? [second] : [])]
  return results.question ? [...new Set([main, ...stated])] : stated
}

/** If one variant avoids the main problem: the most serious other problem that only it has, or has much more of. */
function costIn(
  results: Results,
  main: string,
  others: readonly string[],
  pair: readonly number[],
): { cost: string; spared: number } | undefined {
  const [spared, hit] = pair.toSorted((x, y) => rankOf(results.readings[x][main]) - rankOf(results.readings[y][main]))
  const [own, other] = [results.readings[spared], results.readings[hit]]
  const isCostly = (id: string): boolean =>
    other[id]?.severity === 'none' ||
    (rankOf(own[id]) > PROBLEM && (own[id]?.value ?? 0) >= 2 * (other[id]?.value ?? 0))
  const cost = others.find((id) => rankOf(own[id]) >= PROBLEM && isCostly(id))
  return own[main]?.severity !== 'none' || cost === undefined ? undefined : { cost, spared }
}

function roundedAmountOf(results: Results, id: string, variant: number): string {
  const { value, noun } = results.readings[variant][id] as Reading
  const rounded = Number(value.toPrecision(2))
  return noun ? formatCount(rounded, noun) : formatResultDuration(rounded, isExactIn(results.scenario))
}

/** A reading as a whole clause: `the client waits 20 s for metadata`. */
export function clauseOf(results: Results, id: string, variant: number, isRounded = false): Sentence {
  const { subject, predicate } = results.readings[variant][id] as Reading
  const [verb, object] = predicate.split('#')
  if (object === undefined) return [`${subject} `, { text: predicate, id, variant }]
  const text = isRounded ? `about ${roundedAmountOf(results, id, variant)}` : amountOf(results, id, variant)
  return [`${subject} `, verb, { text, id, variant }, object]
}
