// Chooses what a headline is about: the most important way in which two runs differ.

import type { Trace } from '../../../../core/trace/trace.ts'
import type { ComparedVariant } from '../../../../results/result.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import type { BlockingCall } from '../results/blockingCalls.ts'
import { deliveredCount, kindOfOutcome, type Outcome, outcomeOf } from './outcome.ts'
import type { Status } from './records.ts'
import { statuses } from './records.ts'

/** A compared variant. `explained` is the record that shows the difference, or -1. */
export type Side = ComparedVariant &
  Outcome & { readonly trace: Trace; readonly explained: number; readonly call?: BlockingCall }

/** A status means the number of records that have it. `call` means `Side.call`. `none`: the results are equal. */
export type Aspect = 'status' | Status | 'call' | 'time' | 'exception' | 'attempts' | 'none'

export type Comparison = { readonly aspect: Aspect; readonly sides: readonly Side[] }

/** Durations that differ by less than this fraction matter less than a different exception or number of attempts. */
const NOTABLE_FRACTION = 0.05

/** Compares one or two variants. */
export function compare(
  scenario: Scenario,
  traces: readonly Trace[],
  variants: readonly ComparedVariant[],
): Comparison {
  const sides = variants.map((variant): Side => {
    const trace = traces[variant.index]
    const outcome = outcomeOf(scenario, trace)
    return { ...variant, ...outcome, trace, explained: outcome.record }
  })
  const [a, b = a] = sides
  if (a.status === 'stopped' || b.status === 'stopped') return { aspect: 'status', sides }
  const isSameKind = kindOfOutcome(a) === kindOfOutcome(b)
  const isSameDelivery = deliveredCount(a) === deliveredCount(b) && a.counts.ok === b.counts.ok
  const byCallOutcome = isSameDelivery && compareCalls(sides, (x, y) => x.outcome !== y.outcome)
  if (byCallOutcome) return byCallOutcome
  if (!isSameKind) return compareStatuses(a, b)
  if (isNotable(a.ms, b.ms)) return { aspect: 'time', sides }
  const byCallTime = compareCalls(sides, (x, y) => isNotable(x.ms, y.ms))
  if (byCallTime) return byCallTime
  if (a.exception !== b.exception) return { aspect: 'exception', sides }
  if (a.apiCall?.attempts !== b.apiCall?.attempts) return { aspect: 'attempts', sides }
  if (a.ms !== b.ms) return { aspect: 'time', sides }
  return compareCalls(sides, () => a.status === 'empty') ?? { aspect: 'none', sides }
}

const isNotable = (a: number, b: number): boolean => Math.abs(a - b) > NOTABLE_FRACTION * Math.max(a, b)

/** Finds the first flush(), close() or partitionsFor() that all sides make and that matches. */
function compareCalls(
  sides: readonly Side[],
  matches: (a: BlockingCall, b: BlockingCall) => boolean,
): Comparison | undefined {
  for (const { name, at } of sides[0].calls) {
    const calls = sides.flatMap((side) => side.calls.find((call) => call.name === name && call.at === at) ?? [])
    if (calls.length === sides.length && matches(calls[0], calls[1] ?? calls[0]))
      return { aspect: 'call', sides: sides.map((side, i) => ({ ...side, call: calls[i] })) }
  }
  return undefined
}

/** Both sides explain a record whose status differs, unless each has a problem of its own to explain. */
function compareStatuses(a: Side, b: Side): Comparison {
  const status = statuses.find((each) => a.counts[each] !== b.counts[each])
  const differs = (record: number): boolean => (a.records[record] === status) !== (b.records[record] === status)
  const hasOwnProblems = a.status !== b.status && a.status !== 'ok' && b.status !== 'ok'
  if (hasOwnProblems) return { aspect: 'status', sides: [a, b] }
  const explained = [a.record, b.record, ...a.records.keys()].find(differs) ?? -1
  return {
    aspect: a.status === b.status && status ? status : 'status',
    sides: [a, b].map((side) => ({ ...side, explained })),
  }
}

/** The side with the more important status, or else the last one. */
export function worseSide({ sides: [a, b = a] }: Comparison): Side {
  const rank = ({ records, explained, status }: Side): number =>
    status === 'stopped' || status === 'empty' ? statuses.length : statuses.indexOf(records[explained] ?? status)
  return rank(a) < rank(b) ? a : b
}
