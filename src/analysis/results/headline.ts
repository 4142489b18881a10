// The grammar of all headlines. A lab supplies the clause of each reading, and this joins the clauses of 1 or 2 variants.

import { isEqual } from '../../base/core/isEqual.ts'
import type { Reading } from '../../base/core/measure.ts'
import { severities } from '../../base/core/measure.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatCount, lowerFirst } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { NO_EFFECT } from '../../base/scenario/faultRemarks.ts'
import { differsFromPreset, sameWorld, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Sometimes } from './analysis.ts'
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

type Sentence = Headline['sentence']

/** The headline about the compared variants: one sentence without its period. */
export function headlineOf(run: Run, shown: Compared): Headline {
  const compared = withWorstVariant(run, shown)
  const { variants } = nameCompared(run.scenario, compared)
  const stopped = variants.find(({ index }) => isStopped(run, index))
  const rejection = rejectionIn(run)
  if (rejection) return { sentence: rejection }
  if (stopped) {
    const text = `stops at ${formatStop(run.traces[stopped.index])}`
    return {
      sentence: ['The run ', { text, tone: 'plain' }, ` ${withVariant(stopped.name)}, before there is a result`],
    }
  }
  const chance = chanceIn(run, shown)
  const isAllClear = variants.every(({ index }) => !Object.values(run.readings[index]).some(isBad))
  if (isAllClear && chance.length > 0) return { sentence: chance }
  const untested = variants.filter(({ index }) => !isTested(run, index))
  if (isAllClear && untested.length > 0) return { sentence: describeUntested(run, untested, variants.length) }
  const grows = statedMeasures(run, compared).some((id) =>
    variants.some(({ index }) => growsWithRun(run, index, id) && run.readings[index][id]?.predicate.includes('#')),
  )
  const length = grows ? [`${variants.length > 1 ? ',' : ''} in a run of ${formatRunLength(run.until)}`] : []
  return { sentence: [...sentenceOf(run, compared), ...length, ...(chance.length > 0 ? ['. ', ...chance] : [])] }
}

/** A client that does not start matters more than anything that its run shows. */
function rejectionIn({ scenario }: Run): Sentence | undefined {
  const all = variantNamesOf(scenario).flatMap((name, index) => {
    const rejected = rejectedClientOf(scenario, index)
    return rejected ? { name, verdict: rejected.verdict } : []
  })
  if (all.length === 0) return undefined
  const [{ name, verdict }] = all
  const isEverywhere = all.filter((each) => each.verdict === verdict).length === scenario.variants.length
  return [{ text: capitalize(verdict), tone: 'bad' }, isEverywhere ? '' : ` ${withVariant(name)}`]
}

function describeUntested(run: Run, [first, ...others]: readonly ComparedVariant[], compared: number): Sentence {
  const [idle] = untestedIn(run, first.index).faults
  const why = idle
    ? `${lowerFirst(nameOfFault(run.scenario, idle.fault))} ${idle.partly ?? NO_EFFECT}`
    : 'the run ends before its outcome is known'
  const where = others.length + 1 < compared ? ` ${withVariant(first.name)}` : ''
  return [{ text: 'Not tested', tone: 'plain' }, `: ${why}${where}`]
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
  const where = compared.length > 1 ? ` ${withVariant(name)}` : ''
  if (isShown) return [`This is rare${where}: it occurs in ${share}`]
  const clause = clauseOf({ scenario: run.scenario, readings: [{ [id]: reading }] }, id, 0, {})
  return [isRare ? `Rarely, in ${share}, ` : `In ${share}, `, ...clause, where]
}

/** In a user's scenario, 2 variants with the same result must not hide a third one that has a problem. */
function withWorstVariant(results: Results, compared: Compared): Compared {
  const { scenario, readings } = results
  const preset = sourcePresetOf(scenario)
  const [first, second] = compared
  if (second === undefined || (preset && !differsFromPreset(preset.scenario, scenario))) return compared
  const main = measureOf(results)
  const ranks = readings.map((each) => rankOf(each[main]))
  const worst = ranks.indexOf(Math.max(...ranks))
  const isHidden = ranks[worst] >= PROBLEM && Math.max(ranks[first], ranks[second]) < PROBLEM
  // A preset that leaves a variant out of its pair does so on purpose, also after an edit of another variant.
  const isUntouched =
    preset?.compare &&
    !preset.compare.includes(worst) &&
    sameWorld(preset.scenario, scenario) &&
    isEqual(preset.scenario.variants[worst], scenario.variants[worst])
  return isHidden && !isUntouched ? [Math.min(first, worst), Math.max(first, worst)] : compared
}

/** The variants that the headline is about, under its names for them. */
export const headlineVariantsOf = (results: Results, compared: Compared): ComparedVariant[] =>
  nameCompared(results.scenario, withWorstVariant(results, compared)).variants

export const headlineText = ({ sentence }: Headline): string =>
  sentence.map((part) => (typeof part === 'string' ? part : part.text)).join('')

/** One sentence without its period. */
export function sentenceOf(results: Results, compared: Compared): Sentence {
  const { context, variants } = nameCompared(results.scenario, compared)
  const [start, ...rest] = clausesOf(results, variants).filter((part) => part !== '')
  const first = typeof start === 'string' ? capitalize(start) : start
  return [...(context ? [`${capitalize(context)}: `] : []), first, ...rest]
}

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

function clausesOf(results: Results, variants: readonly ComparedVariant[]): Sentence {
  const [a, b] = variants
  const topics = topicsOf(
    results,
    variants.map(({ index }) => index),
  )
  if (!topics) return ['The variants have nothing to compare']
  const { main, others, contrasted, detail, isSame } = topics
  const after = results.readings[a.index][main]
  if (contrasted === main) return [...contrast(results, main, a, b), ...costOf(results, main, others, a, b)]
  const shared = clauseOf(results, main, a.index, { isRounded: !isSame })
  const where = (ids: readonly string[]): string => whereAlike(results, a.index, ids, isSame)
  if (contrasted) return [...shared, ` ${where([main])}, but `, ...contrast(results, contrasted, a, b, after)]
  const more = detail ? [', and ', ...clauseOf(results, detail, a.index, { after })] : []
  return [b ? `${where(detail ? [main, detail] : [main])}, ` : '', ...shared, ...more]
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
  return isEverywhere ? `in all ${readings.length} variants` : 'in both compared variants'
}

/** Whether a second clause would only repeat the first one's amount, or its verb. */
const repeats = (second: Reading | undefined, first: Reading | undefined): boolean =>
  second?.value === first?.value ||
  (second?.subject === first?.subject && second?.predicate.split(' ')[0] === first?.predicate.split(' ')[0])

/** `the client waits 131 s with Kafka 2.6, and 20 s with Kafka 2.7`. A variant in which nothing occurs comes last. */
function contrast(results: Results, id: string, a: ComparedVariant, b: ComparedVariant, after?: Reading): Sentence {
  const [first, second] = results.readings[a.index][id]?.severity === 'none' ? [b, a] : [a, b]
  return [
    ...clauseOf(results, id, first.index, { after }),
    ` ${withVariant(first.name)}, and `,
    ...clauseOf(results, id, second.index, { after: results.readings[first.index][id] }),
    ` ${withVariant(second.name)}`,
  ]
}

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
  const isWorse = (id: string): boolean =>
    other[id]?.severity === 'none' ||
    (rankOf(own[id]) > PROBLEM && (own[id]?.value ?? 0) >= 2 * (other[id]?.value ?? 0))
  const cost = others.find((id) => rankOf(own[id]) >= PROBLEM && isWorse(id))
  return own[main]?.severity !== 'none' || cost === undefined ? undefined : { cost, spared }
}

function costOf(
  results: Results,
  main: string,
  others: readonly string[],
  a: ComparedVariant,
  b: ComparedVariant,
): Sentence {
  const found = costIn(results, main, others, [a.index, b.index])
  if (!found) return []
  const { cost, spared } = found
  const own = results.readings[spared]
  const isSameSubject = own[cost]?.subject === own[main]?.subject
  return [isSameSubject ? ', where it ' : ', where ', ...clauseOf(results, cost, spared, { after: own[main] })]
}

type ClauseOptions = {
  /** The reading of the clause before it. The words that they share are left out. */
  readonly after?: Reading | undefined
  readonly isRounded?: boolean
}

function clauseOf(results: Results, id: string, variant: number, { after, isRounded }: ClauseOptions): Sentence {
  const { subject, predicate, value, noun } = results.readings[variant][id] as Reading
  const tone = toneOf(results, id, variant)
  // "Nobody reads A, and reads B" would say the opposite.
  const isSameSubject = subject === after?.subject && (subject !== 'nobody' || predicate === after.predicate)
  const start = isSameSubject ? '' : `${subject} `
  const [verb, object] = predicate.split('#')
  if (object === undefined) return [start, { text: predicate, tone }]
  const rounded = Number(value.toPrecision(2))
  const text = isRounded
    ? `about ${noun ? formatCount(rounded, noun) : formatResultDuration(rounded, isExactIn(results.scenario))}`
    : amountOf(results, id, variant)
  if (start !== '' || predicate !== after?.predicate || (value > 0 && noun !== after.noun))
    return [start + verb, { text, tone }, object]
  if (noun) return [{ text: value === 0 ? 'none' : formatNumber(value), tone }]
  return [/\b(?:for|after|at|by) $/.exec(verb)?.[0] ?? '', { text, tone }]
}

/** `with Kafka 3.0`, `with a 10 s session timeout`, `when n1 stops at 2 s`. */
export function withVariant(name: string): string {
  if (/^\d[\d.,]* m?s [\w ]*(timeout|delay|interval|pause|path|backoff)\b/.test(name))
    return `with ${/^(8|1[18]\b)/.test(name) ? 'an' : 'a'} ${name}`
  if (/^(KIP-\d+ draft|consumer protocol)/.test(name)) return `with the ${name}`
  return /^((broker |consumer |n)\d+|the coordinator) [a-z]+s\b|is lost/.test(name) ? `when ${name}` : `with ${name}`
}

/**
 * Shortens names such as `Kafka 3.9, acks=1` to the parts in which the two differ. `context` is what they share with
 * each other, but not with all variants.
 */
export function nameCompared(
  scenario: Scenario,
  [first, second]: Compared,
): { context: string; variants: ComparedVariant[] } {
  const parts = variantNamesOf(scenario).map((name) => name.trim().split(/, | with /))
  const indexes = second === undefined ? [first] : [first, second]
  const common = parts[first].filter((part) => indexes.every((index) => parts[index].includes(part)))
  const dropped = indexes.every((index) => parts[index].some((part) => !common.includes(part))) ? common : []
  return {
    context: dropped.filter((part) => !parts.every((name) => name.includes(part))).join(', '),
    variants: indexes.map((index) => {
      const [head, ...rest] = parts[index].filter((part) => !dropped.includes(part))
      const details = rest.join(', ')
      // Parentheses are not nested.
      return { index, name: details.includes('(') ? `${head}, ${details}` : details ? `${head} (${details})` : head }
    }),
  }
}
