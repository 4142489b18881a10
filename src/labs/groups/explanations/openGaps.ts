// Explains why partitions are still unread when the run ends.

import type { ExplanationEntry } from '../../../analysis/results/explanations/table.ts'
import { eventsOfKind, hasRule } from '../../../base/core/trace/trace.ts'
import { settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import type { GroupFault } from '../../../simulation/group/input/world.ts'
import { RESPONSE } from '../../../simulation/group/trace/events.ts'
import { SESSION_LIMITS } from '../../../simulation/group/trace/rules.ts'
import { nameAt } from '../../shared/group/events/queries.ts'
import type { GroupRun } from '../results/groupRun.ts'
import { countWorkingConsumers } from '../results/lag.ts'
import type { Gap } from '../results/metrics.ts'
import { findRunningBatch, type GroupEntry } from './facts.ts'

type GapFacts = GroupRun & { readonly gap: Gap }
type GapEntry = ExplanationEntry<GapFacts>

const SILENT_FAULTS = ['crash', 'close without leaving', 'pause', 'cut link']

/** Returns the first response that rejects the session timeout of a consumer. */
export const findRejectedJoin = ({ trace, world }: GroupRun): number | undefined =>
  world.rejectsSession
    ? eventsOfKind(trace, RESPONSE).find((event) => hasRule(trace, event, SESSION_LIMITS))
    : undefined

export const coordinatorRejectsJoin: GroupEntry = (run) => {
  if (findRejectedJoin(run) === undefined) return undefined
  return {
    text: 'The session timeout is outside the range that the broker allows, so every join fails with INVALID_SESSION_TIMEOUT.',
    timers: ['session'],
  }
}

const faultsOfLastReader = ({ trace, world, gap }: GapFacts): GroupFault[] =>
  world.faults.filter(({ consumer, at, until }) => consumer === gap.consumer && at < trace.until && until > gap.from)

const hasTimeoutInGap = ({ removals, pollTimeouts, gap }: GapFacts): boolean =>
  [...removals, ...pollTimeouts].some((event) => event >= gap.startEvent)

export const sessionIsStillRunning: GapEntry = (facts) => {
  const { trace, gap } = facts
  const staysSilent = faultsOfLastReader(facts).some(
    ({ kind, until }) => SILENT_FAULTS.includes(kind) && until >= trace.until,
  )
  if (!staysSilent || hasTimeoutInGap(facts)) return undefined
  return {
    text: `The coordinator moves the partitions of ${nameAt(trace, gap.startEvent)} only after the session timeout. The simulation ends before that.`,
    timers: ['session'],
  }
}

export const batchIsStillRunning: GapEntry = (facts) => {
  const { trace, gap } = facts
  if (hasTimeoutInGap(facts) || findRunningBatch(facts, gap.startEvent, trace.until) === undefined) return undefined
  if (faultsOfLastReader(facts).some(({ kind }) => kind === 'crash')) return undefined
  return {
    text: `A consumer keeps its partitions while it processes a batch. The simulation ends before ${nameAt(trace, gap.startEvent)} finishes its batch or times out.`,
    suspects: [facts.world.behavior.heartbeatThread ? keys.maxPollInterval : keys.sessionTimeout],
  }
}

export const noConsumerIsLeft: GroupEntry = ({ world }) => {
  if (countWorkingConsumers(world) > 0) return undefined
  return {
    text: 'Every consumer has stopped reading permanently, so nobody is left to take over the partitions.',
    about: ['faults'],
  }
}

export const coordinatorStaysAway: GroupEntry = ({ trace, world }) => {
  const staysAway = world.faults.some(
    ({ kind, at, until }) => kind === 'move coordinator' && at < trace.until && until >= trace.until,
  )
  if (!staysAway) return undefined
  return {
    text: 'Only the coordinator can give partitions to a consumer, and the group still has no coordinator when the simulation ends.',
  }
}
