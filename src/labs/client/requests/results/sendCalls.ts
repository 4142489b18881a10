// The result of send() itself in scenarios where records can fill buffer.memory: when it first fails, which setting
// decides that, and which calls wait.

import { formatSecondsOrMillis } from '../../../../core/text/duration.ts'
import { formatCount, withArticle } from '../../../../core/text/grammar.ts'
import { code, joinRichText, linkedNumber, type RichTextPart, strong } from '../../../../core/text/richText.ts'
import { type Trace, timeOfRow } from '../../../../core/trace/trace.ts'
import { variantName, wordAt } from '../../../../results/names.ts'
import type { ResultDifference, VariantResult } from '../../../../results/result.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { headlineDifference } from '../../results/compareConnections.ts'
import { type FailedSend, failedSends, sendHeadline } from '../../results/headlineEvent.ts'
import { describeRecordEnd } from './recordEnds.ts'
import { recordIndexOf, recordLifetimeOf } from './recordIndex.ts'
import { hasSameText, producerResult } from './records.ts'

/** The headline is how long after its call the first send() failed. The outcomes of the records follow. */
export function sendResult(trace: Trace): VariantResult {
  const { sentence, caller } = producerResult(trace)
  const waiting = blockedSends(trace).filter((record) => isStillBlocked(trace, record))
  return {
    ...sendHeadline(trace),
    sentence: describeSends(trace),
    caller: joinRichText(
      [sentence, ...(caller.length > 0 ? [caller] : [])].map((part) => [...part]),
      '; ',
    ),
    tone: failedSends(trace).length + waiting.length > 0 ? 'bad' : 'good',
  }
}

/** The records whose send() had to wait for memory. */
const blockedSends = (trace: Trace): number[] =>
  [...recordIndexOf(trace).memory].flatMap((row, record) => (row < 0 ? [] : [record]))

const isStillBlocked = (trace: Trace, record: number): boolean => {
  const { ended, appended } = recordIndexOf(trace)
  return (ended[record] ?? -1) < 0 && (appended[record] ?? -1) < 0
}

/** `send() throws a BufferExhaustedException at once, eight times`; `eight calls of send() still wait for memory`. */
function describeSends(trace: Trace): RichTextPart[] {
  const blocked = blockedSends(trace)
  const open = blocked.filter((record) => isStillBlocked(trace, record))
  const { appended } = recordIndexOf(trace)
  const served = blocked.filter((record) => (appended[record] ?? -1) >= 0)
  const says = [
    ...describeFailures(trace),
    ...describeMemoryWaits(trace, open, ' at the end of the run', 'still waits'),
  ]
  says.push(...describeMemoryWaits(trace, served, '', 'waits'))
  return says.length === 0 ? ['no ', code('send()'), ' has to wait for memory'] : joinRichText(says, '; ')
}

/** Describes the failures, grouped by exception and by whether the call waited first. */
function describeFailures(trace: Trace): RichTextPart[][] {
  const kinds = new Map<string, FailedSend[]>()
  for (const failed of failedSends(trace)) {
    const like = `${wordAt(trace, failed.row, 1)} ${failed.waited > 0}`
    kinds.set(like, [...(kinds.get(like) ?? []), failed])
  }
  return [...kinds.values()].map((all): RichTextPart[] => {
    const [{ row, waited }] = all as [FailedSend]
    const exception = withArticle(wordAt(trace, row, 1))
    const same = all.every((each) => each.waited === waited)
    const after = waited === 0 ? ' at once' : ` after ${same ? '' : 'first '}${formatSecondsOrMillis(waited)}`
    return [code('send()'), ' fails with ', linkedNumber(exception, row), after, formatTimes(all.length)]
  })
}

/** Describes how many send() calls waited for memory, and the longest wait. */
function describeMemoryWaits(trace: Trace, records: readonly number[], until: string, verb: string): RichTextPart[][] {
  const { memory, appended } = recordIndexOf(trace)
  const waits = records.map((record) => {
    const row = memory[record] ?? -1
    const end = appended[record] ?? -1
    return { row, waited: (end < 0 ? trace.until : timeOfRow(trace, end)) - timeOfRow(trace, row) }
  })
  const longest = waits.reduce<(typeof waits)[number] | undefined>(
    (a, b) => (a && a.waited >= b.waited ? a : b),
    undefined,
  )
  if (!longest) return []
  const often = waits.length > 1 ? `${formatCount(waits.length, 'call')} of ` : ''
  const most = waits.length > 1 ? ', the longest for ' : ', for '
  return [
    [
      `${often}`,
      code('send()'),
      ` ${waits.length > 1 ? verb.replace('waits', 'wait') : verb} for memory`,
      until,
      most,
      linkedNumber(formatSecondsOrMillis(longest.waited), longest.row),
    ],
  ]
}

const formatTimes = (n: number): string => (n === 1 ? '' : n === 2 ? ', twice' : `, ${formatCount(n, 'time')}`)

/**
 * The difference between two variants: how much sooner after its call send() fails in the second, and which setting
 * decides that.
 */
export function sendDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): ResultDifference {
  const pair = [first, second] as const
  const [a, b] = pair.map((variant) => traces[variant] as Trace) as [Trace, Trace]
  const [failsA, failsB] = [sendHeadline(a).headline, sendHeadline(b).headline]
  const gap = headlineDifference(scenario, traces, pair, [failsA, failsB], () => {
    const [partsA, partsB] = pair.map((variant) => describeSendEnd(scenario, traces[variant] as Trace, variant)) as [
      RichTextPart[],
      RichTextPart[],
    ]
    if (hasSameText(partsA, partsB)) return ['In both ', ...partsA, '.']
    const name = (variant: number): RichTextPart => strong(variantName(scenario, variant))
    return [name(first), ': ', ...partsA, '. ', name(second), ': ', ...partsB, '.']
  })
  if (gap.none || !gap.atLeast) return gap
  // A send() that is still blocked gives a lower bound. If a variant has no failed or blocked send(), there is nothing
  // to compare.
  const [waitsA, waitsB] = [failsA ?? longestUnfinishedWait(a), failsB ?? longestUnfinishedWait(b)]
  return waitsA === undefined || waitsB === undefined ? { ...gap, ms: 0, none: true } : { ...gap, ms: waitsA - waitsB }
}

/** How long the oldest send() that is still blocked has waited, or undefined if there is none. */
function longestUnfinishedWait(trace: Trace): number | undefined {
  const [first] = blockedSends(trace).filter((record) => isStillBlocked(trace, record))
  return first === undefined ? undefined : trace.until - recordLifetimeOf(trace, first).from
}

/** Which setting ends the first send() that fails, or would end the first that waits. */
function describeSendEnd(scenario: Scenario, trace: Trace, variant: number): RichTextPart[] {
  const [failed] = failedSends(trace)
  if (failed) {
    const exception = linkedNumber(withArticle(wordAt(trace, failed.row, 1)), failed.row)
    return [...describeRecordEnd(scenario, trace, variant, failed.record), ': ', exception]
  }
  const open = blockedSends(trace).find((record) => isStillBlocked(trace, record))
  if (open !== undefined) return describeRecordEnd(scenario, trace, variant, open)
  return blockedSends(trace).length > 0 ? ['each ', code('send()'), ' gets its memory'] : ['memory is never full']
}
