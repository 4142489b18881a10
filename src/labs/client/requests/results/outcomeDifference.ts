// The difference between two variants that do not deliver the same. It comes before any difference in time.

import { formatDuration } from '../../../../core/text/duration.ts'
import type { Trace } from '../../../../core/trace/trace.ts'
import { headlineText } from '../../../../results/answer.ts'
import { variantName } from '../../../../results/names.ts'
import type { ResultDifference } from '../../../../results/result.ts'
import { limits, type Scenario } from '../../../../scenario/scenario.ts'
import { mayExhaustBufferMemory } from '../../scenario/bufferMemory.ts'
import { compare, type Side } from '../headline/comparison.ts'
import { sentenceOf } from '../headline/headline.ts'
import { deliveredCount } from '../headline/outcome.ts'
import { aboutPair } from './phrases.ts'
import { describeRecord } from './recordEnds.ts'

/** Undefined if the variants differ only in what `inTime` says. */
export function outcomeDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  pair: readonly [number, number],
  inTime: ResultDifference,
): ResultDifference | undefined {
  const variants = pair.map((index) => ({ index, name: variantName(scenario, index).replace(/, (.+)/, ' ($1)') }))
  const comparison = compare(scenario, traces, variants)
  const [a, b] = comparison.sides
  const count = a.status === 'stopped' || b.status === 'stopped' ? undefined : countDifference(a, b)
  if (!count) return undefined
  const details =
    a.explained < 0
      ? inTime.sentence
      : aboutPair(scenario, pair, (variant) =>
          describeRecord(scenario, traces[variant], variant, (variant === a.index ? a : b).explained),
        )
  const isAboutRecords = !a.apiCall && !mayExhaustBufferMemory(scenario)
  return {
    ...count,
    atLeast: false,
    none: false,
    tells: limits.untilMs + Math.abs(count.ms),
    sentence: [
      `${headlineText({ sentence: sentenceOf(comparison), reason: [] })}. `,
      ...details,
      ...(isAboutRecords ? describeLastRecord(inTime, b) : []),
    ],
  }
}

function countDifference(a: Side, b: Side): Pick<ResultDifference, 'ms' | 'unit' | 'words'> | undefined {
  const counted = (ms: number, noun: string, words: readonly [string, string]) =>
    ms === 0 ? undefined : { ms, unit: Math.abs(ms) === 1 ? noun : `${noun}s`, words }
  if (a.apiCall)
    return counted(Number(b.status === 'ok') - Number(a.status === 'ok'), 'successful call', ['more', 'fewer'])
  return (
    counted(deliveredCount(b) - deliveredCount(a), 'delivered record', ['more', 'fewer']) ??
    counted(a.counts.duplicated - b.counts.duplicated, 'duplicate', ['fewer', 'more'])
  )
}

function describeLastRecord({ ms, atLeast }: ResultDifference, { name }: Side): string[] {
  const time = `${atLeast ? 'at least ' : ''}${formatDuration(Math.abs(ms))} ${ms > 0 ? 'sooner' : 'later'}`
  return ms === 0 ? [] : [` The last record completes ${time} in ${name}.`]
}
