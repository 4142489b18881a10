// Some timers are intervals at which a node checks its peers. For example, a KRaft leader has a timer after which it
// repeats BeginQuorumEpoch to the voters that have not fetched. If such a check is a step in the explanation of a result
// (its "story"), this file finds what the sequence diagram draws for it: the bar of the timer, the last Fetch of the peer,
// and the request that the node sends. Times are in ms.

import type { StoryStep } from '../../../analysis/results/story/story.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import type { ClusterMessage } from '../../cluster/cluster.ts'
import { routineWithin, type TimerInRun } from '../../cluster/periods.ts'
import { type MessageHistory, participantAt } from '../history.ts'
import { timerBar } from './bars.ts'
import { sentWithin } from './exchanges.ts'
import type { LifelineBar } from './parts.ts'

export type IntervalParts = {
  /** The period that expires with the step. It is undefined for the step that first starts the timer. */
  readonly bar: LifelineBar | undefined
  readonly messages: readonly ClusterMessage[]
}

/**
 * Returns the parts for a step at which such a timer starts or ends, if the scenario's question is about that timer.
 * Returns undefined for any other step.
 */
export function findIntervalParts(history: MessageHistory, step: StoryStep): IntervalParts | undefined {
  const { event, at } = step
  // `checks` marks a timer at whose expiry a node checks its peers. `isAsked` marks one that the scenario's question is
  // about.
  const timer = history.timers.find(({ isAsked, checks }) => isAsked && checks)
  // The role `change` is that of a step in which a state changes. A step without an event in the trace has the index -1.
  if (!timer || step.role !== 'change' || event < 0) return undefined

  // This is the node at which the event happens.
  const node = participantAt(history, event)
  const periods = listPeriodsOfNode(timer, node, at)
  const isEventOfTimer = periods.some((period) => period.armedEvent === event || period.endEvent === event)
  if (!isEventOfTimer) return undefined

  const expiredPeriod = periods.find((period) => period.end === 'expired' && period.endedAt === at)
  // The text of the step stands at the end of the bar, in the usual color of text.
  const bar = expiredPeriod && timerBar(history, timer, expiredPeriod, [{ text: step.text, color: 'ink' }])
  return { bar, messages: findMessagesOfCheck(history, timer, node, at) }
}

/**
 * Returns the periods of a timer on one node. Uneventful ("routine") periods are not recorded one by one, but summed up in
 * the period after them. `routineWithin` restores those that touch the instant `at`.
 */
function listPeriodsOfNode(timer: TimerInRun, node: string, at: number): TimerPeriod[] {
  const recordedPeriods = timer.periods.filter((period) => period.node === node)
  return recordedPeriods.flatMap((period) => [...routineWithin(period, timer, { from: at, to: at }), period])
}

/** Returns the peer's last Fetch, which is what the node checks, and the request that the node sends. Either can be missing. */
function findMessagesOfCheck(history: MessageHistory, timer: TimerInRun, node: string, at: number): ClusterMessage[] {
  const sentNow = sentWithin(history, { from: at, to: at })
  const request = sentNow.find((message) => message.from === node && message.api === timer.sendsApi)

  const sentSoFar = sentWithin(history, { from: 0, to: at })
  const fetches = sentSoFar.filter((message) => isFetchReceivedBefore(message, node, at))
  // If the node sends nothing, we show the peer that was the first to fetch.
  const peer = request ? request.to : fetches.at(0)?.from
  const lastFetch = fetches.findLast((fetchRequest) => fetchRequest.from === peer)
  return [lastFetch, request].filter((message) => message !== undefined)
}

function isFetchReceivedBefore(message: ClusterMessage, receiver: string, at: number): boolean {
  const isFetch = message.api === 'Fetch' && message.kind === 'request'
  const hasArrived = !message.isLost && message.endsAt < at
  return isFetch && message.to === receiver && hasArrived
}
