// Explains why a timeout ends the membership of a consumer.

import { findExplanation, type WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { fieldOf, hasKind, hasRule } from '../../../base/core/trace/trace.ts'
import { settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import { POLL_TIMEOUT, REMOVED } from '../../../simulation/group/trace/events.ts'
import * as rule from '../../../simulation/group/trace/rules.ts'
import { suspectsOf } from '../../shared/group/events/suspects.ts'
import { checkBatches } from '../../shared/group/scenario/batches.ts'
import { keepsRebalancing } from '../results/lag.ts'
import {
  type EventEntry,
  type EventFacts,
  findOwnFault,
  findRunningBatch,
  formatPollLimit,
  hasStaticMembers,
} from './facts.ts'
import { sessionTimesOut } from './sessionTimeouts.ts'

const pollDoesNotRestartTimer: EventEntry = (facts) => {
  const { trace, event, title } = facts
  if (!hasRule(trace, event, rule.SKIPPED_POLL_EVENT)) return undefined
  return {
    text: `${title} polls in time, but only every second poll restarts the timer of ${formatPollLimit(facts)}. This may be a bug in Kafka.`,
    timers: ['poll'],
    suspects: [...suspectsOf('poll timeout', facts.world), 'skipsPollEvent'],
  }
}

function aboutMissedPoll(facts: EventFacts): Omit<WrittenExplanation, 'text'> {
  // The text then says how long the batch takes, so the only fault needs no sentence of its own.
  const namesFault = findRunningBatch(facts, facts.event) !== undefined && facts.world.faults.length === 1
  return { timers: ['poll'], suspects: suspectsOf('poll timeout', facts.world), namesFault }
}

const fullBatchesKeepTimingOut: EventEntry = (facts) => {
  const { trace, event } = facts
  const batch = findRunningBatch(facts, event)
  if (!hasKind(trace, event, POLL_TIMEOUT) || batch === undefined) return undefined
  if (!hasRule(trace, batch, rule.BATCH_SIZE) || !keepsRebalancing(facts)) return undefined
  const records = formatCount(fieldOf(trace, batch, 'records'), 'record')
  return {
    text: `A batch of ${records} takes ${formatDuration(fieldOf(trace, batch, 'takes'))}, longer than ${formatPollLimit(facts)}. The consumer drops out of the group, joins again, and gets another such batch.`,
    ...aboutMissedPoll(facts),
  }
}

/** Returns the sentence that says why a consumer does not call poll(). */
function describeMissingPoll(facts: EventFacts): string {
  const { trace, event, title } = facts
  const batch = findRunningBatch(facts, event)
  if (batch === undefined) return `${title} does not call poll() in time.`
  const takesMs = fieldOf(trace, batch, 'takes')
  if (takesMs === Infinity) return `${title} never finishes its batch, so it does not call poll() again.`
  return `${title} needs ${formatDuration(takesMs)} for one batch, and does not call poll() in that time.`
}

const pollComesTooLate: EventEntry = (facts) => {
  if (!hasKind(facts.trace, facts.event, POLL_TIMEOUT)) return undefined
  const consequence = hasStaticMembers(facts)
    ? `It stops its heartbeats after ${formatPollLimit(facts)}.`
    : `It gives up its partitions and leaves the group only after ${formatPollLimit(facts)}.`
  return { text: `${describeMissingPoll(facts)} ${consequence}`, ...aboutMissedPoll(facts) }
}

const consumerEndsOwnSession: EventEntry = ({ trace, event, title }) => {
  if (!hasRule(trace, event, rule.OWN_SESSION_TIMEOUT)) return undefined
  return {
    text: `${title} does not get a successful heartbeat response within the session timeout. So it assumes that it was removed, and gives up its partitions.`,
    timers: ['session'],
    about: ['faults'],
  }
}

/** Returns whether a member misses the rebalance timeout although each of its batches fits into that time. */
function needsSeveralBatches({ trace, event, world }: EventFacts): boolean {
  const { batches, fullBatch, verdict } = checkBatches(world)
  return batches > 1 && fullBatch > 0 && verdict !== 'enough' && hasKind(trace, event, REMOVED)
}

function describeMissedRebalance(facts: EventFacts): string {
  const { trace, event, world, name, title, atMs } = facts
  if (!hasKind(trace, event, REMOVED))
    return 'A rebalance waits for every member. One member does not respond, so the group continues only after the rebalance timeout.'
  if (findOwnFault(facts, 'slow batch', atMs) || !needsSeveralBatches(facts)) {
    if (findRunningBatch(facts, event) === undefined)
      return `A rebalance waits for every member. ${title} does not respond, so the coordinator removes it after the rebalance timeout.`
    return `A rebalance waits until every member calls poll(), but ${name} is still in its batch. The coordinator removes it after the rebalance timeout.`
  }
  const { batches, fullBatch } = checkBatches(world)
  if (world.config.protocol === 'consumer')
    return `${title} needs up to ${batches} batches of ${formatDuration(fullBatch)} to give up a partition, so it misses the rebalance timeout.`
  return `${title} needs up to ${batches} batches of ${formatDuration(fullBatch)} to commit and join again, so it misses the rebalance timeout.`
}

const memberMissesRebalance: EventEntry = (facts) => {
  if (!hasRule(facts.trace, facts.event, rule.REBALANCE_TIMEOUT)) return undefined
  return { text: describeMissedRebalance(facts), timers: ['rebalance'], suspects: listRebalanceSuspects(facts) }
}

function listRebalanceSuspects(facts: EventFacts): string[] {
  if (!needsSeveralBatches(facts)) return [keys.maxPollInterval]
  const ofPolls = suspectsOf('poll timeout', facts.world)
  return [...ofPolls, keys.protocol, keys.assignor, keys.autoCommit, 'rebalanceListener', 'backlog']
}

const timeouts: readonly EventEntry[] = [
  pollDoesNotRestartTimer,
  fullBatchesKeepTimingOut,
  pollComesTooLate,
  sessionTimesOut,
  consumerEndsOwnSession,
  memberMissesRebalance,
]

export const timeoutEndsMembership: EventEntry = (facts) => findExplanation(timeouts, facts)
