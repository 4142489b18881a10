// Replays the layer group-real: real consumers of one group, in real time. Member IDs and heartbeat phases are unknown,
// so it looks for a seed that gives all members their events in the recorded order and at the recorded times.

import { runToEnd } from '../../../../base/core/engine/simulation.ts'
import { FAULT } from '../../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  fieldOf,
  kindOf,
  restFieldsOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { simulateGroup } from '../../../../simulation/group/standalone/group.ts'
import {
  ASSIGNED,
  BATCH_DONE,
  CLOSED,
  COMMIT_FAILED,
  FIRST_CONSUMER_SUBJECT,
  LONG_BATCH,
  LOST,
  REVOKED,
} from '../../../../simulation/group/trace/events.ts'
import type { Difference, Event, PassRemark, Recording } from '../recording.ts'
import { type GroupCase, startsEarly, worldOfCase } from './input.ts'
import { OffsetComparison } from './offsets.ts'

const TOLERANCE_MS = 150
const SEEDS = 2000

/** An event as it is compared, such as `assigned 2` for any 2 partitions. The time of a given step is not compared. */
type Step = { readonly at: number; readonly label: string; readonly isGiven?: boolean }

/** Implements Layer.replay. Returns the difference of the seed that matches longest. */
export function replayGroup(recording: Recording, seeds = SEEDS): Difference | PassRemark | undefined {
  const groupCase = recording as GroupCase
  const { members } = groupCase.input
  const recorded = members.map((member) => stepsOf(groupCase.seen[member.name]?.events ?? [], startsEarly(member)))
  const offsets = new OffsetComparison(groupCase)
  const unmatched = new Set(members.keys())
  let closest: { readonly matched: number; readonly difference: Difference | undefined } | undefined
  for (let seed = 1; seed <= seeds; seed++) {
    const { trace } = runToEnd(simulateGroup(worldOfCase(groupCase, seed)))
    const differences = simulatedSteps(trace, members.length).map((run, n) =>
      differenceOf(members[n].name, recorded[n], run),
    )
    for (const [n, difference] of differences.entries()) if (!difference) unmatched.delete(n)
    const matched = differences.reduce((sum, each, n) => sum + (each?.index ?? recorded[n].length + 1), 0)
    if (!closest || matched > closest.matched) closest = { matched, difference: differences.find(Boolean) }
    offsets.addRun(trace)
    if (!closest.difference && !offsets.difference()) return undefined
  }
  if (closest?.difference && unmatched.size > 0) return closest.difference
  return offsets.difference() ?? { what: 'remark', text: 'passes only with a seed for each member' }
}

function stepsOf(events: readonly Event[], isEarly: boolean): Step[] {
  const given = isEarly ? events.find(([, kind]) => kind === 'assigned') : undefined
  return events
    .slice(given ? events.indexOf(given) : 0)
    .filter(([, kind]) => kind !== 'subscribe')
    .map((event) => {
      const [at, kind, detail] = event
      const label = detail === undefined ? kind : `${kind} ${Array.isArray(detail) ? detail.length : detail}`
      return { at, label, isGiven: event === given }
    })
}

function differenceOf(name: string, recorded: readonly Step[], run: readonly Step[]): Difference | undefined {
  const fits = (step: Step | undefined, got: Step | undefined): boolean =>
    step !== undefined && step.label === got?.label && (step.isGiven || Math.abs(step.at - got.at) <= TOLERANCE_MS)
  const index = (run.length > recorded.length ? run : recorded).findIndex((_, n) => !fits(recorded[n], run[n]))
  if (index < 0) return undefined
  const textOf = (step: Step | undefined): string => (step ? `${step.label} at ${step.at} ms` : 'no more events')
  return { what: 'events', index, expected: `${name}: ${textOf(recorded[index])}`, got: textOf(run[index]) }
}

/** What the application of each consumer sees. */
export function simulatedSteps(trace: Trace, consumers: number): Step[][] {
  const steps = Array.from({ length: consumers }, (): Step[] => [])
  for (let event = 0; event < trace.eventCount; event++) {
    const label = labelOf(trace, event)
    if (label) steps[subjectOf(trace, event) - FIRST_CONSUMER_SUBJECT]?.push({ at: timeOf(trace, event), label })
  }
  return steps
}

function labelOf(trace: Trace, event: EventIndex): string | undefined {
  switch (kindOf(trace, event)) {
    case ASSIGNED:
      return `assigned ${restFieldsOf(trace, event).length}`
    case REVOKED:
      return `revoked ${restFieldsOf(trace, event).length}`
    case LOST:
      return `lost ${restFieldsOf(trace, event).length}`
    case LONG_BATCH:
      return `working ${fieldOf(trace, event, 'takes')}`
    case BATCH_DONE:
      return 'worked'
    case COMMIT_FAILED: {
      const isSync = fieldOf(trace, event, 'sync') === 1
      const reason = wordAt(trace, event, 'error') === 'REBALANCE_IN_PROGRESS' ? 'RebalanceInProgress' : 'CommitFailed'
      return isSync ? `commitFailed ${reason}Exception` : undefined
    }
    case FAULT:
      return wordAt(trace, event, 'what') === 'close' ? 'closing' : undefined
    case CLOSED:
      return 'closed'
    default:
      return undefined
  }
}
