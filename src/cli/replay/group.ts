// Replays the layer group-real: real consumers of one group, in real time. Member IDs and heartbeat phases are unknown,
// so each member is compared with the seeds that give it the same events in the same order, with the same numbers of
// partitions. Each recorded instant must lie in the range of those seeds.

import { runToEnd } from '../../core/engine/simulation.ts'
import { FAULT } from '../../core/trace/eventKinds.ts'
import { fieldOf, kindOf, restFieldsOf, subjectOf, type Trace, timeOfRow, wordAt } from '../../core/trace/trace.ts'
import type { GroupWorld } from '../../labs/groups/scenario/world.ts'
import { simulateGroup } from '../../labs/groups/simulation/group.ts'
import {
  ASSIGNED,
  BATCH_DONE,
  CLOSED,
  COMMIT_FAILED,
  FIRST_CONSUMER_SUBJECT,
  LONG_BATCH,
  LOST,
  REVOKED,
} from '../../labs/groups/trace/events.ts'
import { type GroupCase, startsEarly, worldOfCase } from './groupInput.ts'
import type { Difference, Event, Recording } from './recording.ts'

const TOLERANCE_MS = 150
/** Enough for an order that 1 seed in 100 gives. A replay stops as soon as every member fits. */
const SEEDS = 2000

/** An event as it is compared, such as `assigned 2` for any 2 partitions. */
type Step = { readonly at: number; readonly label: string }

/** What the seeds so far have shown for one member. */
type Comparison = {
  readonly name: string
  /** The recorded steps, each with its simulated range. The time of a given step is not compared. */
  readonly steps: readonly (Step & { readonly isGiven: boolean; earliest: number; latest: number })[]
  /** Where the seed that matches longest has another event. Undefined once a seed has the recorded order. */
  mismatch: { readonly index: number; readonly label: string | undefined } | undefined
}

/** Implements Layer.replay. Returns the first difference that remains after all seeds. */
export function replayGroup(recording: Recording, seeds = SEEDS): Difference | undefined {
  const groupCase = recording as GroupCase
  const comparisons = groupCase.input.members.map((member) =>
    comparisonOf(member.name, groupCase.seen[member.name]?.events ?? [], startsEarly(member)),
  )
  let difference: Difference | undefined
  for (let seed = 1; seed <= seeds; seed++) {
    const simulated = simulateSteps(worldOfCase(groupCase, seed))
    for (const [n, comparison] of comparisons.entries()) addRun(comparison, simulated[n] ?? [])
    difference = comparisons.map(differenceOf).find(Boolean)
    if (!difference) break
  }
  return difference
}

function comparisonOf(name: string, events: readonly Event[], isEarly: boolean): Comparison {
  const given = isEarly ? events.find(([, kind]) => kind === 'assigned') : undefined
  const steps = events
    .slice(given ? events.indexOf(given) : 0)
    .filter(([, kind]) => kind !== 'subscribe')
    .map((event) => {
      const [at, kind, detail] = event
      const label = detail === undefined ? kind : `${kind} ${Array.isArray(detail) ? detail.length : detail}`
      return { at, label, isGiven: event === given, earliest: Infinity, latest: -Infinity }
    })
  return { name, steps, mismatch: { index: -1, label: undefined } }
}

function addRun(comparison: Comparison, run: readonly Step[]): void {
  const { steps, mismatch } = comparison
  const index = (run.length > steps.length ? run : steps).findIndex((_, n) => run[n]?.label !== steps[n]?.label)
  if (index >= 0) {
    if (mismatch && index > mismatch.index) comparison.mismatch = { index, label: run[index]?.label }
    return
  }
  comparison.mismatch = undefined
  for (const [n, step] of steps.entries()) {
    const { at } = run[n] as Step
    step.earliest = Math.min(step.earliest, at)
    step.latest = Math.max(step.latest, at)
  }
}

function differenceOf({ name, steps, mismatch }: Comparison): Difference | undefined {
  const index =
    mismatch?.index ??
    steps.findIndex(
      ({ at, isGiven, earliest, latest }) => !isGiven && (at < earliest - TOLERANCE_MS || at > latest + TOLERANCE_MS),
    )
  if (index < 0) return undefined
  const step = steps[index]
  const expected = `${name}: ${step ? `${step.label} at ${step.at} ms` : 'no more events'}`
  const got = mismatch ? (mismatch.label ?? 'no more events') : `${step?.earliest} to ${step?.latest} ms`
  return { what: 'events', index, expected, got }
}

/** Runs a world and returns what the application of each consumer sees. */
export function simulateSteps(world: GroupWorld): Step[][] {
  const { trace } = runToEnd(simulateGroup(world))
  const steps = world.consumers.map((): Step[] => [])
  for (let row = 0; row < trace.rows; row++) {
    const label = labelOf(trace, row)
    if (label) steps[subjectOf(trace, row) - FIRST_CONSUMER_SUBJECT]?.push({ at: timeOfRow(trace, row), label })
  }
  return steps
}

function labelOf(trace: Trace, row: number): string | undefined {
  switch (kindOf(trace, row)) {
    case ASSIGNED:
      return `assigned ${restFieldsOf(trace, row).length}`
    case REVOKED:
      return `revoked ${restFieldsOf(trace, row).length}`
    case LOST:
      return `lost ${restFieldsOf(trace, row).length}`
    case LONG_BATCH:
      return `working ${fieldOf(trace, row, 'takes')}`
    case BATCH_DONE:
      return 'worked'
    case COMMIT_FAILED: {
      const isSync = fieldOf(trace, row, 'sync') === 1
      const reason = wordAt(trace, row, 'error') === 'REBALANCE_IN_PROGRESS' ? 'RebalanceInProgress' : 'CommitFailed'
      return isSync ? `commitFailed ${reason}Exception` : undefined
    }
    case FAULT:
      return wordAt(trace, row, 'what') === 'close' ? 'closing' : undefined
    case CLOSED:
      return 'closed'
    default:
      return undefined
  }
}
