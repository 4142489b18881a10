// Chooses the most informative event to select when the user opens a run or moves to a step.

import { firstRowFrom, kindOf, ruleOf, type Trace } from '../../../core/trace/trace.ts'
import { STEP_MS } from '../scenario/world.ts'
import * as kind from '../trace/events.ts'
import { partitionOutcomes, type RecordOutcome, stepAt } from './recordOutcomes.ts'

/** Returns the rows of one category of events, in order. */
type EventFinder = (trace: Trace) => readonly number[]

const ofRecords =
  (mark: Exclude<keyof RecordOutcome, 'id'>): EventFinder =>
  (trace) =>
    partitionOutcomes(trace)
      .records.flatMap((record) => record[mark] ?? [])
      .sort((a, b) => a - b)

const refused: EventFinder = (trace) => partitionOutcomes(trace).refused
const leaderless: EventFinder = (trace) => partitionOutcomes(trace).leaderless

function blockedFrom(trace: Trace): number[] {
  const { blocked } = partitionOutcomes(trace)
  return blocked === undefined ? [] : [blocked]
}

/** If a promise held, the last election is the event that tested it. */
function lastElection(trace: Trace): number[] {
  for (let row = trace.rows - 1; row >= 0; row--) if (kindOf(trace, row) === kind.ELECTED) return [row]
  return []
}

const ofKind =
  (what: number, rule?: string): EventFinder =>
  (trace) =>
    Array.from({ length: trace.rows }, (_, row) => row).filter(
      (row) => kindOf(trace, row) === what && (rule === undefined || ruleOf(trace, row).id === rule),
    )

/** The categories of events, most important first. */
const findersByPriority: readonly EventFinder[] = [
  ofRecords('lost'),
  ofRecords('unseen'),
  // An election from the ELR is more informative than the blocked writes in other variants.
  ofKind(kind.ELECTED, 'elected-eligible'),
  blockedFrom,
  refused,
  leaderless,
  ofRecords('failed'),
  ofKind(kind.STAYS_OUT),
  lastElection,
  ofRecords('acked'),
]

/**
 * An event from the most important category that occurs. Picks the first step at which the variants differ in that
 * category, or else its first occurrence. Returns undefined if no category occurs.
 */
export function openingEvent(traces: readonly Trace[]): { readonly variant: number; readonly row: number } | undefined {
  for (const telling of findersByPriority) {
    const rows = traces.map(telling)
    const steps = traces.flatMap((trace, variant) => rows[variant]?.map((row) => stepAt(trace, row)) ?? [])
    if (steps.length === 0) continue
    const by = (step: number, variant: number): number =>
      rows[variant]?.filter((row) => stepAt(traces[variant] as Trace, row) <= step).length ?? 0
    const parts = (step: number): boolean => traces.some((_, variant) => by(step, variant) !== by(step, 0))
    steps.sort((a, b) => a - b)
    const at = steps.find(parts) ?? steps[0]
    for (const [variant, trace] of traces.entries()) {
      const row = rows[variant]?.find((row) => stepAt(trace, row) === at)
      if (row !== undefined) return { variant, row }
    }
  }
  return undefined
}

/** The importance of each event kind within a step. Other kinds have weight 1. */
const weights = new Map<number, number>([
  [kind.ACKED_LOST, 9],
  [kind.VISIBLE_LOST, 8],
  [kind.WRITE_REFUSED, 7],
  [kind.WRITES_BLOCKED, 7],
  [kind.FAILED_AFTER_APPEND, 6],
  [kind.LOG_CUT, 6],
  [kind.LOG_LOST, 6],
  [kind.LOST_NO_MORE, 6],
  [kind.STAYS_OUT, 5],
  [kind.ELECTED, 5],
  [kind.OFFLINE, 5],
  [kind.ACKNOWLEDGED, 4],
  [kind.UNANSWERED, 4],
  [kind.WRITES_GO_ON, 4],
  [kind.IN_SYNC, 3],
  [kind.ELIGIBLE, 3],
  [kind.STEP, 0],
  [kind.SKIPPED, 0],
])

const weightOf = (trace: Trace, row: number): number => weights.get(kindOf(trace, row)) ?? 1

/** The row with the highest weight in a step, the first one on a tie. Undefined if the run has no such step. */
function mainRowAt(trace: Trace, step: number): number | undefined {
  let best: number | undefined
  for (let row = firstRowFrom(trace, step * STEP_MS); row < trace.rows && stepAt(trace, row) === step; row++)
    if (best === undefined || weightOf(trace, row) > weightOf(trace, best)) best = row
  return best
}

/**
 * The event to select for a step. Prefers the given variant if the step has any effect there, otherwise the variant
 * with the most important event.
 */
export function mainEventOfStep(
  traces: readonly Trace[],
  step: number,
  variant: number,
): { readonly variant: number; readonly row: number } | undefined {
  const found = traces.map((trace) => mainRowAt(trace, step))
  const weigh = (which: number): number => {
    const [trace, row] = [traces[which], found[which]]
    return trace === undefined || row === undefined ? -1 : weightOf(trace, row)
  }
  const most = traces.reduce((best, _, which) => (weigh(which) > weigh(best) ? which : best), variant)
  const chosen = weigh(variant) > 0 ? variant : most
  const row = found[chosen]
  return row === undefined ? undefined : { variant: chosen, row }
}
