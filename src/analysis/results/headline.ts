// The headline of a run. A lab supplies the words of each reading, and each becomes a whole sentence.
//
// A headline states 1 or 2 measures of 1 or 2 variants. It has these forms, and no others:
//
//   alike    In both variants, writes stop for 10 s
//   pair     The client waits 131 s for metadata with Kafka 2.6, and 20 s with Kafka 2.7
//   list     Killed: Writes stop for 10 s. Shut down: Writes do not stop
//
// A pair needs 2 readings with the same words, and 2 names that are known to fit after "with" (comparedNames.ts).

import { isEqual } from '../../base/core/isEqual.ts'
import type { Reading } from '../../base/core/measure.ts'
import { severities } from '../../base/core/measure.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatCount, lowerFirst } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { NO_EFFECT } from '../../base/scenario/faultRemarks.ts'
import { differsFromPreset, sameWorld, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import type { Sometimes } from './analysis.ts'
import { labelOf, type NamedVariant, nameCompared } from './comparedNames.ts'
import { formatStop } from './instants.ts'
import type { Results } from './measures.ts'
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
  toneOf,
} from './measures.ts'
import { rejectedClientOf } from './rejectedClient.ts'
import type { Compared, ComparedVariant, Headline } from './result.ts'
import type { Run } from './run.ts'
import { isStopped } from './run.ts'
import { formatRunLength, growsWithRun } from './runLength.ts'
import { isTested, nameOfFault, untestedIn } from './untested.ts'
import { variantNamesOf } from './variantNames.ts'

const [NONE, ORDINARY, PROBLEM] = severities.keys()

/** The second half of a pair repeats the one before its time: `stop for 10 s with A, and for 31 s with B`. */
const PREPOSITIONS = ['for', 'after', 'at', 'by']

const IN_COMPARED = 'in both compared variants'

type Sentence = Headline['sentence']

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
  const chance = chanceIn(run, shown)
  const isAllClear = variants.every(({ index }) => !Object.values(run.readings[index]).some(isBad))
  if (isAllClear && chance.length > 0) return { sentence: chance }
  const untested = variants.filter(({ index }) => !isTested(run, index))
  if (isAllClear && untested.length > 0) return { sentence: describeUntested(run, untested, variants.length) }
  const grows = statedMeasures(run, compared).some((id) =>
    variants.some(({ index }) => growsWithRun(run, index, id) && run.readings[index][id]?.predicate.includes('#')),
  )
  const sentences = sentencesOf(run, compared)
  if (!grows) return { sentence: joinSentences([...sentences, chance]) }
  const length = formatRunLength(run.until)
  const withLength =
    sentences.length === 1
      ? [[...sentences[0], `${variants.length > 1 ? ',' : ''} in a run of ${length}`]]
      : [...sentences, [`The run lasts ${length}`]]
  return { sentence: joinSentences([...withLength, chance]) }
}

const joinSentences = (sentences: readonly Sentence[]): Sentence =>
  sentences.filter(({ length }) => length > 0).flatMap((sentence, n) => (n > 0 ? ['. ', ...sentence] : sentence))

const capitalized = ([start, ...rest]: Sentence): Sentence => [
  typeof start === 'string' ? capitalize(start) : start,
  ...rest,
]

/** A client that does not start matters more than anything that its run shows. */
function rejectionIn({ scenario }: Run): Sentence | undefined {
  const all = variantNamesOf(scenario).flatMap((name, index) => {
    const rejected = rejectedClientOf(scenario, index)
    return rejected ? { name, verdict: rejected.verdict } : []
  })
  if (all.length === 0) return undefined
  const [first] = all
  const isEverywhere = all.filter(({ verdict }) => verdict === first.verdict).length === scenario.variants.length
  return [isEverywhere ? '' : labelOf(first), { text: capitalize(first.verdict), tone: 'bad' }]
}

function describeUntested(run: Run, [first, ...others]: readonly ComparedVariant[], compared: number): Sentence {
  const [idle] = untestedIn(run, first.index).faults
  const why = idle
    ? `${lowerFirst(nameOfFault(run.scenario, idle.fault))} ${idle.partly ?? NO_EFFECT}`
    : 'the run ends before its outcome is known'
  const verdict = { text: 'Not tested', tone: 'plain' } as const
  return others.length + 1 < compared ? [labelOf(first), verdict, `, because ${why}`] : [verdict, `: ${why}`]
}

/** The problem of other seeds and fault times that the headline states, with the name of its variant. */
export function sometimesIn(run: Run, compared: Compared): (Sometimes & { readonly name: string }) | undefined {
  const found = headlineVariantsOf(run, compared).flatMap(({ index, name }) => {
    const sometimes = run.analysis?.answers[index]?.sometimes
    return sometimes ? { ...sometimes, name } : []
  })
  return found.sort((a, b) => Number(a.isShown) - Number(b.isShown) || b.count / b.runs - a.count / a.runs).at(0)
}

/** How often other runs differ from the one that is shown. Empty if they do not. */
function chanceIn(run: Run, compared: Compared): Sentence {
  const worst = sometimesIn(run, compared)
  if (!worst) return []
  const { id, reading, count, runs, isShown, isRare, name } = worst
  const share = `${count} of ${runs} runs`
  const label = compared.length > 1 ? labelOf({ name }) : ''
  if (isShown) return [`${label}This is rare. It occurs in ${share}`]
  const clause = clauseOf({ scenario: run.scenario, readings: [{ [id]: reading }] }, id, 0)
  return [`${label}${isRare ? 'Rarely, in' : 'In'} ${share}, `, ...clause]
}

/** With 3 or 4 variants, the headline is about the worst one, and about the better one of those that are compared. */
function withWorstVariant(results: Results, compared: Compared): Compared {
  const { scenario, readings } = results
  const preset = sourcePresetOf(scenario)
  const [first, second] = compared
  if (second === undefined || (preset && !differsFromPreset(preset.scenario, scenario))) return compared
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
  const more = (ofA?.value ?? 0) - (ofB?.value ?? 0)
  return (rankOf(ofA) - rankOf(ofB) || (labOf(scenario).measures[id].better === 'less' ? more : -more)) > 0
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

export const headlineText = ({ sentence }: Headline): string =>
  sentence.map((part) => (typeof part === 'string' ? part : part.text)).join('')

/** What the readings say, without the last period. */
export const sentenceOf = (results: Results, compared: Compared): Sentence =>
  joinSentences(sentencesOf(results, compared))

/** The ids of the measures that a headline states. */
type Topics = {
  readonly main: string
  /** The others, the most serious first. */
  readonly others: readonly string[]
  /** The one in which it contrasts 2 variants. */
  readonly contrasted: string | undefined
  /** A second measure that the headline adds if the variants do not differ. */
  readonly detail: string | undefined
  /** Whether the variants have the same amount of `main`. */
  readonly isSame: boolean
}

const isNever = (reading: Reading | undefined): boolean => Boolean(reading?.isEndless && reading.never)

/** Undefined if the variants have no measure in common. */
export function topicsOf(results: Results, indexes: readonly number[]): Topics | undefined {
  const { scenario, readings } = results
  const [ofA, ofB = ofA] = indexes.map((index) => readings[index])
  const ranked = measuresBySeverity(results, indexes).filter((id) => ofA[id] && ofB[id])
  const worst = (id: string): number => Math.max(rankOf(ofA[id]), rankOf(ofB[id]))
  const chosen = measureOf(results)
  const isChosen = isChosenMeasure(scenario, chosen)
  // What occurs only in a third variant says nothing about these two.
  const main = ranked.includes(chosen) && (isChosen || worst(chosen) > NONE) ? chosen : ranked.at(0)
  if (main === undefined) return undefined
  // What does not end matters more than any detail, and a problem needs no ordinary figure next to it.
  const others = ofA[main]?.atLeast && ofB[main]?.atLeast ? [] : ranked.filter((id) => id !== main)
  const details = others.filter(
    (id) => worst(id) >= (worst(main) < PROBLEM && labOf(scenario).measures[id].place ? ORDINARY : PROBLEM),
  )
  const same = (id: string): boolean =>
    new Set(indexes.map((index) => isNever(readings[index][id]) || amountOf(results, id, index))).size === 1
  const endsAlike = (id: string): boolean =>
    [ofA[id], ofB[id]].every((each) => each && endAlike(each, ofA[id] ?? each) && !each.atLeast === !ofA[id]?.atLeast)
  const differs = (id: string): boolean =>
    isNever(ofA[id]) !== isNever(ofB[id]) || (differenceOf(ofA[id], ofB[id]) > 0 && !(same(id) && endsAlike(id)))
  const isSame = same(main)
  const different = others.filter(
    (id) =>
      differs(id) &&
      (details.includes(id) ||
        (isSame && (labOf(scenario).measures[id].place || differenceOf(ofA[id], ofB[id]) === 2))),
  )
  const detail = details.find((id) => same(id) && !repeats(ofA[id], ofA[main]))
  const contrasted = differs(main)
    ? main
    : (different.find((id) => differenceOf(ofA[id], ofB[id]) === 2) ?? different.at(0))
  return { main, others, contrasted, detail, isSame }
}

function sentencesOf(results: Results, compared: Compared): Sentence[] {
  const { context, variants } = nameCompared(results.scenario, compared)
  const [a, b] = variants
  const indexes = variants.map(({ index }) => index)
  const topics = topicsOf(results, indexes)
  if (!topics) return [['The variants have nothing to compare']]
  const { main, others, contrasted, detail, isSame } = topics
  const inContext = (sentence: Sentence): Sentence => [context && labelOf({ name: context }), ...sentence]
  if (contrasted === main) {
    const pair = pairOf(results, main, a, b)
    const { cost, spared } = costIn(results, main, others, indexes) ?? {}
    const [own] = variants.filter(({ index }) => index === spared)
    const costs = cost ? [clauseOf(results, cost, own.index)] : []
    // In a list, the spared variant comes last, so its cost needs no label.
    return pair
      ? [inContext(pair), ...costs.map((clause) => [`With ${own.afterWith}, `, ...clause])]
      : [...listOf(results, main, a, b), ...costs.map(capitalized)]
  }
  const stated = detail && !contrasted ? [main, detail] : [main]
  const where = b ? whereAlike(results, a.index, stated, isSame) : ''
  const pair = contrasted && pairOf(results, contrasted, a, b)
  // Above 4 different rows, a list about 2 of them is hard to follow. But a failure that both have is not left out.
  if (contrasted && !pair && where === IN_COMPARED && rankOf(results.readings[a.index][main]) <= PROBLEM) {
    const worst = isWorse(results, b.index, a.index) ? b : a
    const [first, second] = [main, contrasted].map((id) => capitalized(clauseOf(results, id, worst.index)))
    return [[labelOf(worst), ...first], second]
  }
  const alike = inContext(capitalized([...(b ? [`${where}, `] : []), ...clauseOf(results, main, a.index, !isSame)]))
  if (!contrasted) return [alike, ...(detail ? [capitalized(clauseOf(results, detail, a.index))] : [])]
  return [alike, ...(pair ? [pair] : listOf(results, contrasted, a, b))]
}

/** Names the variants in which these measures are as in `variant`: all, or else the 2 that are compared. */
function whereAlike(results: Results, variant: number, ids: readonly string[], needsSameAmount: boolean): string {
  const { readings } = results
  if (readings.length === 2) return 'in both variants'
  const isAlike = (id: string, other: number): boolean =>
    readings[other][id]?.predicate === readings[variant][id]?.predicate &&
    differenceOf(readings[other][id], readings[variant][id]) === 0 &&
    (!needsSameAmount || amountOf(results, id, other) === amountOf(results, id, variant))
  const isEverywhere = readings.every((_, other) => ids.every((id) => isAlike(id, other)))
  return isEverywhere ? `in all ${readings.length} variants` : IN_COMPARED
}

/** Whether a second clause would only repeat the first one's amount, or its verb. */
const repeats = (second: Reading | undefined, first: Reading | undefined): boolean =>
  second?.value === first?.value ||
  (isNever(first) && second?.subject === first?.subject && !second?.predicate.includes('#')) ||
  (second?.subject === first?.subject && second?.predicate.split(' ')[0] === first?.predicate.split(' ')[0])

/** A variant in which nothing occurs comes last. */
const inOrder = (results: Results, id: string, a: NamedVariant, b: NamedVariant): NamedVariant[] =>
  results.readings[a.index][id]?.severity === 'none' && results.readings[b.index][id]?.severity !== 'none'
    ? [b, a]
    : [a, b]

/** `The client waits 131 s with Kafka 2.6, and 20 s with Kafka 2.7`. Undefined if the readings or names do not fit. */
function pairOf(results: Results, id: string, a: NamedVariant, b: NamedVariant): Sentence | undefined {
  const [first, second] = inOrder(results, id, a, b)
  const [one, other] = [first, second].map(({ index }) => results.readings[index][id] as Reading)
  const [verb, object] = other.predicate.split('#')
  const hasSameWords =
    one.subject === other.subject && one.predicate === other.predicate && (other.value === 0 || one.noun === other.noun)
  if (!hasSameWords || object === undefined || !first.afterWith || !second.afterWith) return undefined
  const count = other.value === 0 ? 'none' : formatNumber(other.value)
  const lastWord = verb.trim().split(' ').at(-1) ?? ''
  return [
    ...capitalized(clauseOf(results, id, first.index)),
    ` with ${first.afterWith}, and ${!other.noun && PREPOSITIONS.includes(lastWord) ? `${lastWord} ` : ''}`,
    { text: other.noun ? count : amountOf(results, id, second.index), tone: toneOf(results, id, second.index) },
    ` with ${second.afterWith}`,
  ]
}

const listOf = (results: Results, id: string, a: NamedVariant, b: NamedVariant): Sentence[] =>
  inOrder(results, id, a, b).map((each) => [labelOf(each), ...capitalized(clauseOf(results, id, each.index))])

/** The ids of the measures whose figures the headline has. The first is the one in which the variants differ, if any. */
export function statedMeasures(results: Results, compared: Compared): string[] {
  const indexes = compared.filter((each) => each !== undefined)
  const topics = topicsOf(results, indexes)
  if (!topics) return [measureOf(results)]
  const { main, others, contrasted, detail } = topics
  const second = contrasted === main ? costIn(results, main, others, indexes)?.cost : contrasted ? main : detail
  return [contrasted ?? main, ...(second ? [second] : [])]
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

/** A reading as a whole clause: `the client waits 20 s for metadata`. */
function clauseOf(results: Results, id: string, variant: number, isRounded = false): Sentence {
  const { subject, predicate, value, noun } = results.readings[variant][id] as Reading
  const tone = toneOf(results, id, variant)
  const [verb, object] = predicate.split('#')
  if (object === undefined) return [`${subject} `, { text: predicate, tone }]
  const rounded = Number(value.toPrecision(2))
  const text = isRounded
    ? `about ${noun ? formatCount(rounded, noun) : formatResultDuration(rounded, isExactIn(results.scenario))}`
    : amountOf(results, id, variant)
  return [`${subject} ${verb}`, { text, tone }, object]
}
