// Collects the facts that the explanations of the Connections lab need about one run.
//
// Each run has a goal. A new client wants metadata, and a producer with metadata wants a connection to its leader. For
// example, a client's first attempt times out after 10 s, and its second one reaches another broker. Its goal is
// `metadata`, it has 2 attempts, and the parts of its wait are the setup timeout and then the successful attempt.
//
// With a leader, the goal depends on the first connection to it: `connect` if that has not ended, `detect` if it fails
// before it is ready, and `reconnect` if it is lost after that. With `detect`, the wait ends when the client notices
// the failure.

import { memoize } from '../../../base/core/memoize.ts'
import { type EventIndex, kindOf, NO_EVENT, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { METADATA } from '../../../simulation/client/trace/events.ts'
import { setupTimeoutRule } from '../../shared/client/events/sysctlValue.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import { type ConnectionPart, divideConnectionWait } from '../../shared/client/results/waits.ts'
import {
  connectionResult,
  countEventsThrough,
  findLeaderName,
  type ProducerIdOutcome,
  producerIdOutcomeOf,
  type SendOutcome,
  sendOutcomeOf,
} from './connections.ts'
import { type ConnectionGoal, findLeaderRetry, goalOf } from './goal.ts'

export type ConnectionAnalysis = {
  readonly goal: ConnectionGoal
  /** When the client reaches its goal, if it does. */
  readonly at: number | undefined
  /** How the wait of send() for metadata ends, if it has to wait. */
  readonly send: SendOutcome | undefined
  /** When a new producer gets its ID, if it requests one. */
  readonly producerId: ProducerIdOutcome | undefined
  /** The attempts to reach the goal. With a leader, only those to the leader since its connection was lost. */
  readonly attempts: readonly ConnectionAttempt[]
  /** The wait for the goal, divided by what the client waits for. */
  readonly parts: readonly ConnectionPart[]
  /** If the first attempt to the leader fails: the parts from then until the client is connected. */
  readonly retryParts: readonly ConnectionPart[]
  /** The broker that got every attempt without success, although the cluster has others. */
  readonly onlyTarget: string | undefined
  /** The event at which the client first returns to its bootstrap servers, or `NO_EVENT`. */
  readonly rebootstrapEvent: EventIndex
}

/** Returns the facts about a variant's run, up to the event at which the client reaches its goal. */
export const analyzeRun = memoize((trace: Trace, scenario: Scenario, variant: number): ConnectionAnalysis => {
  const { headline: goalAt, event: goalEvent } = connectionResult(trace, scenario)
  const eventCount = countEventsThrough(trace, goalEvent)
  const leaderName = findLeaderName(scenario)
  const { goal, attempts, lost: lostConnection } = goalOf(trace, connectionAttemptsIn(trace, eventCount), leaderName)
  const neverGetsMetadata = goal === 'metadata' && goalEvent === NO_EVENT
  const hasSeveralBrokers = scenario.world.nodes.length > 1
  return {
    goal,
    at: goalAt,
    send: sendOutcomeOf(trace),
    producerId: producerIdOutcomeOf(trace, goalAt),
    attempts,
    // `setupTimeoutRule` says how this release checks the setup timeout. With a lost connection, only the attempts
    // after it count.
    parts: divideConnectionWait(trace, eventCount, setupTimeoutRule(scenario, variant), lostConnection),
    retryParts: leaderName === undefined ? [] : findRetryParts(trace, scenario, variant, leaderName),
    onlyTarget: neverGetsMetadata && hasSeveralBrokers ? findOnlyTarget(attempts) : undefined,
    rebootstrapEvent: goal === 'metadata' ? firstRebootstrapEvent(trace, eventCount) : NO_EVENT,
  }
})

/**
 * Returns the parts of the wait from a failed first attempt to the leader until a later one succeeds. It is empty
 * without such a failure.
 */
function findRetryParts(
  trace: Trace,
  scenario: Scenario,
  variant: number,
  leaderName: string,
): readonly ConnectionPart[] {
  const retry = findLeaderRetry(trace, leaderName)
  if (!retry) return []
  const { failed: failedAttempt, event: connectedEvent } = retry
  const eventCount = countEventsThrough(trace, connectedEvent)
  return divideConnectionWait(trace, eventCount, setupTimeoutRule(scenario, variant), failedAttempt)
}

/** Returns the name of the broker, if there are several attempts and all go to the same one. */
function findOnlyTarget(attempts: readonly ConnectionAttempt[]): string | undefined {
  if (attempts.length < 2) return undefined
  const [first] = attempts
  return attempts.every(({ host }) => host === first.host) ? first.name : undefined
}

/** Returns the event at which the client first returns to its bootstrap servers, among the first `eventCount` events. */
export function firstRebootstrapEvent(trace: Trace, eventCount: number): EventIndex {
  for (let event = 0; event < eventCount; event++) {
    if (kindOf(trace, event) === METADATA && wordAt(trace, event, 'what') === 'rebootstrap') return event
  }
  return NO_EVENT
}
