// Reads from the run of a group what its explanations need.

import type { ExplanationEntry } from '../../../analysis/results/explanations/table.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { fieldOf, hasRule, kindOf, rowsOfKind, subjectOf, timeOfRow, wordAt } from '../../../base/core/trace/trace.ts'
import type { GroupFault, GroupFaultKind, GroupWorld } from '../../../simulation/group/input/world.ts'
import { FIRST_CONSUMER_SUBJECT, STATE } from '../../../simulation/group/trace/events.ts'
import { INITIAL_DELAY, REBALANCE_TIMEOUT } from '../../../simulation/group/trace/rules.ts'
import { nameAt } from '../../shared/group/events/rows.ts'
import type { GroupRun } from '../results/groupRun.ts'

export type GroupEntry = ExplanationEntry<GroupRun>

/** A run, and the event to explain: a timeout, or what ends the largest part of a wait. */
export type EventFacts = GroupRun & {
  readonly row: number
  readonly atMs: number
  /** The start of the wait. For a timeout that is explained by itself, it is `atMs`. */
  readonly fromMs: number
  /** The index of the consumer that the event is about. It is negative for the coordinator. */
  readonly consumer: number
  /** `consumer 2`. */
  readonly name: string
  /** `Consumer 2`, for the start of a sentence. */
  readonly title: string
}

export type EventEntry = ExplanationEntry<EventFacts>

export function eventFactsOf(run: GroupRun, row: number, fromMs = timeOfRow(run.trace, row)): EventFacts {
  const { trace } = run
  const name = nameAt(trace, row)
  const consumer = subjectOf(trace, row) - FIRST_CONSUMER_SUBJECT
  return { ...run, row, atMs: timeOfRow(trace, row), fromMs, consumer, name, title: capitalize(name) }
}

/** Returns those of the rows that are about the same consumer as `row`, from `fromMs` up to it. */
export function ownRowsSince({ trace, row }: EventFacts, rows: readonly number[], fromMs: number): number[] {
  return rows.filter(
    (each) => each < row && subjectOf(trace, each) === subjectOf(trace, row) && timeOfRow(trace, each) >= fromMs,
  )
}

/** Returns a fault of the event's consumer that is in force at some time from `fromMs` up to the event. */
export function findOwnFault(facts: EventFacts, kind: GroupFaultKind, fromMs: number): GroupFault | undefined {
  const { world, consumer, atMs } = facts
  return world.faults.findLast(
    (fault) => fault.kind === kind && fault.consumer === consumer && fault.at <= atMs && fault.until > fromMs,
  )
}

/** Returns the LONG_BATCH row of the batch that the consumer of `row` has started by then, if it lasts until `untilMs`. */
export function findRunningBatch(
  { trace, longBatches }: GroupRun,
  row: number,
  untilMs = timeOfRow(trace, row),
): number | undefined {
  const batch = longBatches.findLast((each) => each < row && subjectOf(trace, each) === subjectOf(trace, row))
  if (batch === undefined) return undefined
  return timeOfRow(trace, batch) + fieldOf(trace, batch, 'takes') < untilMs ? undefined : batch
}

/** Returns the row at which the initial delay of a new group first ends. */
export const findEndOfInitialDelay = ({ trace }: GroupRun): number | undefined =>
  rowsOfKind(trace, STATE).find(
    (row) => hasRule(trace, row, INITIAL_DELAY) && wordAt(trace, row, 'state') === 'CompletingRebalance',
  )

export const hasStaticMembers = ({ world }: GroupRun): boolean =>
  world.consumers.some(({ instance }) => instance !== undefined)

export const isEventOf = ({ trace, row }: EventFacts, kind: number, rule: number): boolean =>
  kindOf(trace, row) === kind && hasRule(trace, row, rule)

/** Returns the facts for the end of a wait. If the rebalance timeout ends it, they are about the member that is removed. */
export function waitFactsOf(run: GroupRun, row: number, fromMs: number): EventFacts {
  const { trace, removals } = run
  if (!hasRule(trace, row, REBALANCE_TIMEOUT)) return eventFactsOf(run, row, fromMs)
  const removal = removals.find(
    (each) => hasRule(trace, each, REBALANCE_TIMEOUT) && timeOfRow(trace, each) === timeOfRow(trace, row),
  )
  return eventFactsOf(run, removal ?? row, fromMs)
}

/** Returns `max.poll.interval.ms=300000`. */
export const formatPollLimit = ({ config }: GroupWorld): string => `max.poll.interval.ms=${config.maxPollInterval}`
