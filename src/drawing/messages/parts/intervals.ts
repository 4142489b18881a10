// Finds the interval behind a step of a story, such as the BeginQuorumEpoch timer behind a repeat. Times are in ms.

import type { StoryStep } from '../../../analysis/results/story/story.ts'
import type { ClusterMessage } from '../../cluster/cluster.ts'
import { routineWithin } from '../../cluster/periods.ts'
import { type MessageHistory, participantAt } from '../history.ts'
import { timerBar } from './bars.ts'
import { sentWithin } from './exchanges.ts'
import type { LifelineBar } from './parts.ts'

/** `bar` is the period that expires with the step. It is absent for the step that first starts the timer. */
export type IntervalParts = { readonly bar: LifelineBar | undefined; readonly messages: readonly ClusterMessage[] }

/**
 * Returns the parts for a step at which a timer of the question checks its peers: the request that it sends, and the last
 * Fetch of that peer, which is what it checks. Undefined for any other step.
 */
export function intervalPartsOf(
  history: MessageHistory,
  { role, row, at, text }: StoryStep,
): IntervalParts | undefined {
  const timer = history.timers.find(({ isAsked, checks }) => isAsked && checks)
  if (!timer || role !== 'change' || row < 0) return undefined
  const node = participantAt(history, row)
  const periods = timer.periods
    .filter((entry) => entry.node === node)
    .flatMap((entry) => [...routineWithin(entry, timer, { from: at, to: at }), entry])
  if (!periods.some(({ armedRow, endRow }) => row === armedRow || row === endRow)) return undefined
  const expired = periods.find(({ end, endedAt }) => end === 'expired' && endedAt === at)
  const sent = sentWithin(history, { from: at, to: at }).find(({ from, api }) => from === node && api === timer.name)
  const fetches = sentWithin(history, { from: 0, to: at }).filter(
    ({ to, api, kind, isLost, endsAt }) =>
      to === node && api === 'Fetch' && kind === 'request' && !isLost && endsAt < at,
  )
  const peer = sent?.to ?? fetches.at(0)?.from
  const checked = fetches.findLast(({ from }) => from === peer)
  return {
    bar: expired && timerBar(history, timer, expired, [{ text, color: 'ink' }]),
    messages: [checked, sent].filter((message) => message !== undefined),
  }
}
