// The counts by which runs are compared, and the words for them in a headline and in a band.

import { formatCount } from '../../../core/text/grammar.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import type { ShortResult } from '../../../results/result.ts'
import { partitionOutcomes, successWord } from '../results/recordOutcomes.ts'

export type Measure = {
  readonly id: 'lost' | 'blocked' | 'visible' | 'rejected' | 'failed' | 'leaderless' | 'paused' | 'acked'
  /** One event for each record or write that counts. */
  rows(trace: Trace): readonly number[]
  /** A regular verb in its base form, and its object. */
  predicate(count: number, trace: Trace): readonly [verb: string, object: string]
  figure(count: number, trace: Trace): string
}

const recordRows =
  (event: 'lost' | 'unseen' | 'failed' | 'acked') =>
  (trace: Trace): number[] =>
    partitionOutcomes(trace).records.flatMap((record) => record[event] ?? [])

/** Most important first. */
const failures: readonly Measure[] = [
  {
    id: 'lost',
    rows: recordRows('lost'),
    predicate: (count, trace) => ['lose', formatCount(count, `${successWord(trace)} record`)],
    figure: (count, trace) => `${formatCount(count, `${successWord(trace)} record`)} lost`,
  },
  {
    id: 'blocked',
    rows: (trace) =>
      partitionOutcomes(trace).blockedIntervals.flatMap(({ from, to }) => (to === undefined ? [from] : [])),
    predicate: () => ['block', 'writes'],
    figure: () => 'writes blocked',
  },
  {
    id: 'visible',
    rows: recordRows('unseen'),
    predicate: (count) => ['lose', formatCount(count, 'readable record')],
    figure: (count) => `${formatCount(count, 'readable record')} lost`,
  },
  {
    id: 'rejected',
    rows: (trace) => partitionOutcomes(trace).refused,
    predicate: (count) => ['reject', formatCount(count, 'write')],
    figure: (count) => `${formatCount(count, 'write')} rejected`,
  },
  {
    id: 'failed',
    rows: recordRows('failed'),
    predicate: (count) => ['fail', `${formatCount(count, 'write')} after the append`],
    figure: (count) => `${formatCount(count, 'write')} failed`,
  },
  {
    id: 'paused',
    rows: (trace) =>
      partitionOutcomes(trace)
        .blockedIntervals.flatMap(({ from, to }) => (to === undefined ? [] : [from]))
        .slice(0, 1),
    predicate: () => ['block', 'writes temporarily'],
    figure: () => 'writes blocked temporarily',
  },
  {
    id: 'leaderless',
    rows: (trace) => partitionOutcomes(trace).leaderless,
    predicate: (count) => ['find', `no leader for ${formatCount(count, 'write')}`],
    figure: (count) => `no leader for ${formatCount(count, 'write')}`,
  },
]

const acknowledged: Measure = {
  id: 'acked',
  rows: recordRows('acked'),
  predicate: (count, trace) => [successWord(trace) === 'sent' ? 'send' : 'acknowledge', formatCount(count, 'record')],
  figure: (count, trace) => `${formatCount(count, 'record')} ${successWord(trace)}`,
}

const measures: readonly Measure[] = [...failures, acknowledged]

export const countOf = (measure: Measure, trace: Trace): number => measure.rows(trace).length

/** The failures that occur in a run, most important first. */
export const failuresOf = (trace: Trace): Measure[] => failures.filter((measure) => countOf(measure, trace) > 0)

/** What a headline is about. */
export type Topic = {
  readonly measure: Measure
  readonly differs: boolean
  /** The index of the run with the higher count, or 0 if the counts are equal. */
  readonly subject: number
}

/** The most important measure in which one or two runs differ, or else their most important failure. */
export function headlineTopic([a, b = a]: readonly Trace[]): Topic {
  const measure = (failuresOf(a).length > 0 ? failures : measures).find((each) => countOf(each, a) !== countOf(each, b))
  // A different count of a minor failure must not hide a major one that both runs have.
  const isMinor = measure && failuresOf(a).indexOf(measure) > 0 && countOf(measure, b) > 0
  if (measure && !isMinor) return { measure, differs: true, subject: countOf(measure, a) > countOf(measure, b) ? 0 : 1 }
  return { measure: failuresOf(a)[0] ?? acknowledged, differs: false, subject: 0 }
}

export function shortResultOf(trace: Trace): ShortResult {
  const figure = (measure: Measure): string => measure.figure(countOf(measure, trace), trace)
  const [worst, ...others] = failuresOf(trace)
  // "writes blocked temporarily" would seem to contradict "writes blocked".
  const next = others.find(({ id }) => worst.id !== 'blocked' || id !== 'paused')
  const kind = failures.map((measure) => countOf(measure, trace)).join()
  const safe = `no ${successWord(trace)} record lost`
  if (trace.ended !== 'until')
    return {
      kind,
      outcome: 'stopped at the event limit',
      figure: worst ? figure(worst) : safe,
      tone: worst ? 'bad' : 'plain',
    }
  if (!worst)
    return countOf(acknowledged, trace) > 0
      ? { kind, outcome: '', figure: safe, tone: 'good' }
      : { kind, outcome: '', figure: figure(acknowledged), tone: 'plain' }
  return { kind, outcome: next ? figure(next) : worst.id === 'lost' ? '' : safe, figure: figure(worst), tone: 'bad' }
}
