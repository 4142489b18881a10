// Builds the card that shows a group's coordinator at one instant, in the picture of the cluster. During a rebalance,
// it can read:
//
//   PreparingRebalance                 the state of the group
//   No owner: p0 p1, lag 120           the partitions that no member owns
//   (a timer)                          the rebalance timeout or the initial delay
//   Session of consumer 1 (a timer)    one line for each card of consumers
//   generation 3, 2 members
//
// Times are in ms.

import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { Card, RunningTimer, TimerRow, Words } from '../../../drawing/cluster/card.ts'
import { faultWords } from '../../../drawing/cluster/faults.ts'
import { NOTABLE_MS } from '../../../simulation/group/consumer/process.ts'
import { arrivalIntervalOf } from '../../../simulation/group/consumer/records.ts'
import type { ShownGroupState } from '../../shared/group/trace/groupStates.ts'
import { NO_OWNER } from './history.ts'
import { findFirstExpiringSession, type GroupSource } from './source.ts'

/** The consumers that share one card, by their index. In a small group, each consumer has its own. */
export type Members = { readonly name: string; readonly consumers: readonly number[] }

const REBALANCING_STATES: readonly ShownGroupState[] = [
  'PreparingRebalance',
  'CompletingRebalance',
  'Assigning',
  'Reconciling',
]

const SHORT_STATE_NAMES: { readonly [state in ShownGroupState]?: string } = {
  PreparingRebalance: 'Preparing',
  CompletingRebalance: 'Syncing',
  Reconciling: 'Updating',
}

const MAX_NAMED_PARTITIONS = 3

/** Returns the coordinator's card at the instant `at`. */
export function coordinatorCard(source: GroupSource, memberCards: readonly Members[], at: number): Card {
  const { history, world, runningAt } = source
  const { state, generation } = history.coordinator.at(at)
  const shortState = SHORT_STATE_NAMES[state]
  const isRebalancing = REBALANCING_STATES.includes(state)

  const [rebalanceTimer] = runningAt(at, { ids: ['rebalance', 'initial-delay'] })
  const rebalanceRow: TimerRow = {
    kind: 'timer',
    running: rebalanceTimer,
    instead: isRebalancing ? undefined : 'No rebalance',
  }
  const sessionSections = memberCards.map((members) => ({
    peer: members.name,
    rows: [buildSessionRow(source, members, at)],
  }))

  const generationName = world.config.protocol === 'consumer' ? 'epoch' : 'generation'
  const memberCount = history.consumers.filter((consumer) => consumer.at(at).isMember).length
  return {
    status: shortState ? [state, shortState] : state,
    tone: isRebalancing ? 'changing' : 'plain',
    fault: state === 'Loading' ? faultWords([{ kind: 'move coordinator' }]) : undefined,
    sections: [
      { rows: [{ kind: 'text', text: describeUnownedPartitions(source, at) }, rebalanceRow] },
      ...sessionSections,
    ],
    facts: [`${generationName} ${generation}`, formatCount(memberCount, 'member')],
  }
}

function describeUnownedPartitions({ history }: GroupSource, at: number): Words {
  const unowned = history.partitionsAt(at, ({ owner }) => owner === NO_OWNER)
  if (unowned.length === 0) return ['Each partition has an owner', 'All assigned']

  const names = unowned.map((partition) => `p${partition}`)
  const which = unowned.length > MAX_NAMED_PARTITIONS ? formatCount(unowned.length, 'partition') : names.join(' ')
  const lag = formatNumber(history.lagAt(at, unowned))
  return [`No owner: ${which}, lag ${lag}`, `No owner: ${which}`, `${unowned.length} unassigned`]
}

/** Returns the line with the session of these consumers that expires first. Without one, `instead` says why. */
function buildSessionRow(source: GroupSource, { name, consumers }: Members, at: number): TimerRow {
  const consumersWithCountdown = consumers.filter((consumer) => !isResetByCommits(source, consumer, at))
  const running = findFirstExpiringSession(source, consumersWithCountdown, at)
  const title = chooseSessionTitle(source, consumers, running, at)
  const label = [`${title} of ${name}`, title]
  if (running) return { kind: 'timer', running, label }

  const isAnyResetByCommits = consumersWithCountdown.length < consumers.length
  const instead = isAnyResetByCommits ? 'reset by commits' : explainMissingSession(source, consumers, at)
  return { kind: 'timer', running, label, instead }
}

/**
 * Returns the title of the line. A session is "old" if it has started before the consumer’s present process, as after a
 * restart.
 */
function chooseSessionTitle(
  { history }: GroupSource,
  consumers: readonly number[],
  session: RunningTimer | undefined,
  at: number,
): string {
  if (consumers.length > 1) return 'Oldest session'
  const processStartedAt = history.consumers[consumers[0]].at(at).startedAt
  const isOfFormerProcess = session !== undefined && session.armedAt < processStartedAt
  return isOfFormerProcess ? 'Old session' : 'Session'
}

/**
 * Returns whether frequent commits keep a consumer's session nearly full. Most of them are not simulated one by one
 * (fastForward.ts), so the timer in the trace would show a countdown that does not happen.
 */
function isResetByCommits(source: GroupSource, consumer: number, at: number): boolean {
  const { world, history } = source
  const { protocol, heartbeatInterval, retryBackoff, maxPollInterval } = world.config
  // Only in the classic protocol does a commit renew the session, and only commitSync() commits after each batch.
  if (protocol === 'consumer' || !world.consumers[consumer].commitsSync) return false
  // The commits are only more frequent than the heartbeats if the records are.
  const arrivesBetweenHeartbeats = arrivalIntervalOf(world) < heartbeatInterval
  if (!arrivesBetweenHeartbeats) return false

  const { reading: readPartitions, batchAt: lastLongBatchAt } = history.consumers[consumer].at(at)
  if (readPartitions.length === 0) return false
  // The consumer does not commit during a long batch, so its countdown is real then. The time is negative if it has had
  // none.
  const hasRecentLongBatch = lastLongBatchAt >= 0 && lastLongBatchAt >= at - maxPollInterval
  if (hasRecentLongBatch) return false

  // A working consumer has renewed its session within one heartbeat, one retry and one batch that is too short to be in
  // the trace.
  const renewedAfter = at - heartbeatInterval - retryBackoff - NOTABLE_MS
  const session = findFirstExpiringSession(source, [consumer], at)
  return session !== undefined && session.armedAt > renewedAfter
}

/** Returns the words that stand in place of the timer, if no session of these consumers runs. */
function explainMissingSession({ history }: GroupSource, consumers: readonly number[], at: number): Words {
  const states = consumers.map((consumer) => history.consumers[consumer].at(at))
  if (states.some(({ isMember }) => isMember)) {
    // A member that has joined has no session until the rebalance completes.
    const isLoading = history.coordinator.at(at).state === 'Loading'
    return isLoading ? 'not loaded yet' : ['has joined, and waits', 'has joined']
  }

  const { removal } = states[0]
  if (!removal || states.length > 1) return 'not in the group'
  const verb = removal.hasLeft ? 'left' : 'removed'
  return [`${verb} at ${formatResultDuration(removal.at)}`, verb]
}
