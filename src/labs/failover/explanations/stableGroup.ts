// Explains why a fault leaves the group as it is: without a rebalance, and without repeated or skipped records.

import type { ExplanationEntry, WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { findExplanation, withConclusion } from '../../../analysis/results/explanations/table.ts'
import { eventsOfKind, hasRule, timeOf } from '../../../base/core/trace/trace.ts'
import { COORDINATOR_FOUND, COORDINATOR_MOVED } from '../../../simulation/cluster/trace/consumerEvents.ts'
import { keyInForce, settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import { ADDED, ASSIGNED, REMOVED, SESSION_LOST } from '../../../simulation/group/trace/events.ts'
import { STATIC_RETURN } from '../../../simulation/group/trace/rules.ts'
import { consumerName } from '../consumers/results/parts.ts'
import type { GroupFacts } from './facts.ts'

export const stableGroupEntries: readonly ExplanationEntry<GroupFacts>[] = [
  staticMemberReturns,
  coordinatorIsFoundInTime,
  consumerIsBackInTime,
  coordinatorKeepsWorking,
]

const nameSession = ({ input, setting }: GroupFacts): string =>
  setting(keyInForce(keys.sessionTimeout, input.group.world))

const keepsAllMembers = ({ trace }: GroupFacts): boolean => eventsOfKind(trace, REMOVED, SESSION_LOST).length === 0

function staticMemberReturns(facts: GroupFacts): WrittenExplanation | undefined {
  if (!eventsOfKind(facts.trace, ADDED).some((event) => hasRule(facts.trace, event, STATIC_RETURN))) return undefined
  return {
    text: `A static member stays in the group while it restarts. It is back within ${nameSession(facts)}, so it keeps its partitions.`,
    timers: ['session'],
  }
}

function coordinatorIsFoundInTime(facts: GroupFacts): WrittenExplanation | undefined {
  const { trace } = facts
  const moved = eventsOfKind(trace, COORDINATOR_MOVED).at(0)
  if (moved === undefined || !keepsAllMembers(facts)) return undefined
  if (!eventsOfKind(trace, COORDINATOR_FOUND).some((event) => event > moved)) return undefined
  return {
    text: `Another broker becomes the coordinator. The consumers find it within ${nameSession(facts)}, so they stay in the group.`,
    timers: ['session'],
  }
}

function consumerIsBackInTime(facts: GroupFacts): WrittenExplanation | undefined {
  const { trace, input } = facts
  const silence = input.group.world.faults.find(({ kind }) => kind === 'pause' || kind === 'cut link')
  if (!silence || silence.until >= trace.until || !keepsAllMembers(facts)) return undefined
  return {
    text: `The heartbeats of ${consumerName(trace, silence.consumer)} continue within ${nameSession(facts)}, so it stays in the group.`,
    timers: ['session'],
  }
}

function coordinatorKeepsWorking(facts: GroupFacts): WrittenExplanation | undefined {
  const { trace, input } = facts
  const hasMoved = eventsOfKind(trace, COORDINATOR_MOVED).length > 0
  if (hasMoved || input.group.world.faults.length > 0 || !keepsAllMembers(facts)) return undefined
  return {
    text: `The fault does not move the coordinator, which gets every consumer’s heartbeats within ${nameSession(facts)}. So all consumers stay in the group.`,
    timers: ['session'],
  }
}

export function nothingIsRepeated(facts: GroupFacts): WrittenExplanation | undefined {
  const { trace, input } = facts
  const changesOwner = eventsOfKind(trace, ASSIGNED).some((event) => timeOf(trace, event) > 0)
  if (changesOwner)
    return {
      text: 'Partitions are assigned again, but their old owners have committed all records that they have processed.',
    }
  if (input.group.world.faults.some(({ kind }) => kind === 'crash')) return undefined
  return withConclusion(findExplanation(stableGroupEntries, facts), 'No other consumer has to repeat their records.')
}

export function nothingIsSkipped({ input }: GroupFacts): WrittenExplanation {
  if (input.group.world.config.commitsUnfinished)
    return {
      text: 'A consumer can commit a record that it still works on, but none stops at such a moment in this run.',
    }
  return { text: 'The consumers commit a record only after they have processed it, so the next owner cannot skip it.' }
}
