// Sorts the other runs of a variant into groups with about the same result, and puts those into words.
//
// For example, an old client that meets two offline brokers has the groups "6 ms in 34 runs", "127 s in 20 runs",
// "254 s in 18 runs" and "Over 300 s in 28 runs". The name of the result's lane says what these figures measure. Where the
// counts depend on an assumption of ours, the words are "in some runs".

import type { Measure, Reading } from '../../../base/core/measure.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { formatCounted } from '../../results/measures.ts'
import { formatRange } from '../../results/table.ts'
import { hasOdds, type Sample } from '../samples.ts'
import type { OtherRuns } from './otherRuns.ts'

/** How a run ends, from best to worst. `none`: the result does not occur. `open`: the run ends before the wait does. */
const ENDINGS = ['none', 'ends', 'fails', 'open'] as const
type Ending = (typeof ENDINGS)[number]

export type RunResult = {
  readonly sample: Sample
  readonly reading: Reading | undefined
  /** It is 0 if the result does not occur. */
  readonly value: number
  readonly ending: Ending
}

export type RunsSummary = {
  /** `In 100 runs`. */
  readonly name: string
  /** What differs between the runs: in a few words, and as a sentence. */
  readonly varies: readonly [short: string, sentence: string]
  /** Each run is in one group. The groups and their runs go from the best ending and the lowest value upward. */
  readonly groups: readonly (readonly RunResult[])[]
  /** Whether dots would add to the words. They do not for a count, or if all runs agree. */
  readonly hasDots: boolean
  /** The words for all runs, from long to short. */
  readonly texts: readonly string[]
  /** Returns the result of some runs and their share, such as `127 s` and `in 20 runs`. */
  describeGroup(results: readonly RunResult[]): readonly [result: string, share: string]
  /** Returns the same for the runs beyond the end of the axis, such as `381 s or more`. They are in order of value. */
  describeLater(results: readonly RunResult[]): readonly [result: string, share: string]
}

/** Two waits are in different groups if the time between them is this share of the longer one, */
const GAP_OF_VALUE = 0.2
/** and this share of the longest of all. So 6 ms and 9 ms stay together next to 127 s. */
const GAP_OF_LONGEST = 0.05
/** The runs with one ending form at most this many groups. More would not be read. */
const MAX_GROUPS = 3

export function summarizeRuns(runs: OtherRuns, measureId: string, measure: Measure): RunsSummary {
  const { samples } = runs
  const results = samples.map((sample) => resultOf(sample, measureId, measure)).sort((a, b) => a.value - b.value)
  const groups = ENDINGS.flatMap((ending) => {
    const alike = results.filter((result) => result.ending === ending)
    return splitAtGaps(alike, measure)
  })
  const areOddsKnown = groups.every((group) => {
    const members = group.map(({ sample }) => sample)
    return hasOdds(members, samples)
  })
  const describeShare = ({ length }: readonly RunResult[]): string =>
    areOddsKnown ? `in ${formatCount(length, 'run')}` : 'in some runs'
  const describeGroup: RunsSummary['describeGroup'] = (some) => [
    capitalize(formatResults(some, measure)),
    describeShare(some),
  ]
  const describeLater: RunsSummary['describeLater'] = (later) => {
    const doAllEnd = later.every(({ ending }) => ending === 'ends')
    const doAllFail = later.every(({ ending }) => ending === 'fails')
    if (doAllEnd || doAllFail) return describeGroup(later)
    return [`${formatResultDuration(later[0].value)} or more`, describeShare(later)]
  }
  const summary = {
    name: `In ${samples.length} runs`,
    varies: describeVariation(runs),
    groups,
    describeGroup,
    describeLater,
  }

  if (samples.length <= 1) {
    return { ...summary, name: 'Other runs', varies: ['', ''], hasDots: false, texts: ['No other runs could be made'] }
  }
  const whole = formatResults(results, measure)
  const doAllAgree = groups.length === 1 && new Set(results.map((each) => formatResults([each], measure))).size === 1
  if (doAllAgree) return { ...summary, hasDots: false, texts: [`All runs agree: ${whole}`, `All: ${whole}`] }

  const texts = listTexts(groups, measure, describeShare)
  return { ...summary, hasDots: measure.unit === 'ms', texts: texts.map(capitalize) }
}

/** Returns the words for runs that do not agree, from long to short. */
function listTexts(
  groups: RunsSummary['groups'],
  measure: Measure,
  describeShare: (group: readonly RunResult[]) => string,
): string[] {
  const whole = formatResults(groups.flat(), measure)
  const ranges = [`the results range from ${whole}`, `range: ${whole}`]
  const isPlainTime = measure.unit === 'ms' && groups.every(([{ ending }]) => ending !== 'fails')
  if (groups.length === 1) return isPlainTime && groups[0][0].ending === 'ends' ? ranges : [whole]

  const parts = groups.map((group) => `${formatResults(group, measure)} ${describeShare(group)}`)
  // A range would hide a failure, or how often a count is above 0. The worst group says more then.
  return [parts.join(', '), ...(isPlainTime ? ranges : parts.slice(-1))]
}

function resultOf(sample: Sample, measureId: string, { unit }: Measure): RunResult {
  const reading = sample.readings[measureId]
  // As in the result's lane, a time without a severity has no bar.
  const isAbsent = !reading?.value || (unit === 'ms' && reading.severity === 'none')
  if (isAbsent) return { sample, reading, value: 0, ending: 'none' }
  const { value, atLeast, fails } = reading
  if (unit === 'ms' && atLeast) return { sample, reading, value, ending: 'open' }
  return { sample, reading, value, ending: unit === 'ms' && fails ? 'fails' : 'ends' }
}

/** Splits runs with the same ending, in order of value, at the widest gaps between their values. */
function splitAtGaps(results: readonly RunResult[], { unit }: Measure): (readonly RunResult[])[] {
  if (results.length === 0) return []
  // The value of an unfinished wait is only the length of its run.
  if (results[0].ending === 'open') return [results]
  const longest = results[results.length - 1].value
  const gaps = results.slice(1).map(({ value }, n) => ({ index: n + 1, value, size: value - results[n].value }))
  const wideGaps = gaps.filter(({ value, size }) => {
    if (unit === 'count') return size > 0
    return size > GAP_OF_VALUE * value && size > GAP_OF_LONGEST * longest
  })
  // Many different counts are a range.
  if (unit === 'count' && wideGaps.length >= MAX_GROUPS) return [results]
  const widestGaps = wideGaps.sort((a, b) => b.size / b.value - a.size / a.value).slice(0, MAX_GROUPS - 1)
  const starts = [0, ...widestGaps.map(({ index }) => index)].sort((a, b) => a - b)
  return starts.map((start, n) => results.slice(start, starts[n + 1]))
}

/** Returns `8.3 to 11 s`, `fails after 60 s`, `over 300 s` or `1 to 4 elections`. There is at least one result. */
function formatResults(results: readonly RunResult[], measure: Measure): string {
  const values = results.map(({ value }) => value)
  const [min, max] = [Math.min(...values), Math.max(...values)]
  const haveEnding = (wanted: Ending): boolean => results.every(({ ending }) => ending === wanted)
  if (haveEnding('none')) return measure.isFlag ? 'no' : 'none'
  if (measure.isFlag) return 'yes'
  if (measure.unit === 'count') return formatCounts(results, min, max)
  if (haveEnding('open')) return `still waiting after ${formatResultDuration(min)}`

  // Milliseconds would suggest a fixed result, so only a result that is fixed has them.
  const isExact = measure.isExact === true && min === max
  const isOpen = results.some(({ ending }) => ending === 'open')
  const range = formatRange({ unit: 'ms', isExact }, { runs: results.length, min, median: min, max, isOpen })
  return haveEnding('fails') ? `fails after ${range}` : range
}

function formatCounts(results: readonly RunResult[], min: number, max: number): string {
  const largest = results.find(({ value }) => value === max)?.reading
  // A count that is a lower bound would grow in a longer run.
  const prefix = results.some(({ reading }) => reading?.atLeast) ? 'at least ' : ''
  if (min === max) return prefix + formatCounted({ ...largest, value: max }, largest?.noun)
  const range = `${formatNumber(min)} to ${formatCounted({ value: max }, largest?.noun)}`
  return largest?.isRough ? `roughly ${range}` : prefix + range
}

function describeVariation({ samples, isReleased }: OtherRuns): RunsSummary['varies'] {
  const movesFaults = samples.some(({ delay }) => delay > 0)
  const hasRace = samples.some(({ isOfRace }) => isOfRace)
  const sentences = [
    movesFaults
      ? 'The runs differ in their random seed and in the time of the faults.'
      : 'The runs differ in their random seed.',
  ]
  if (isReleased) sentences.push('The client picks brokers at random in them, as a real one does.')
  if (samples.some(({ addsJitter }) => addsJitter)) sentences.push('They have Kafka’s jitter on.')
  if (hasRace) sentences.push('They also differ in how late select() returns, which decides a race of two deadlines.')
  if (samples.some(({ hasHostTiming }) => hasHostTiming)) sentences.push('Some have another timing of the hosts.')
  if (samples.some(({ arrangement }) => arrangement > 0)) sentences.push('Some have another leader.')

  const sentence = sentences.join(' ')
  if (hasRace) return [isReleased ? 'order and select() vary' : 'select() delay varies', sentence]
  if (isReleased) return ['random broker order', sentence]
  return [movesFaults ? 'with random timing' : 'with other seeds', sentence]
}
