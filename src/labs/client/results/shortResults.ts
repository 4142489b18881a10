// The result of each variant in a few words, for its band in the timeline.

import type { Trace } from '../../../core/trace/trace.ts'
import { formatResultDuration } from '../../../results/answer.ts'
import type { ResultTone, ShortResult } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { analyzeRun, type Goal, type RunAnalysis } from './analysis.ts'

export function shortResults(scenario: Scenario, traces: readonly Trace[]): readonly ShortResult[] {
  const runs = traces.map((_, index) => analyzeRun(scenario, traces, index))
  const times = runs.map(({ at }) => at)
  return runs.map((run) => {
    const { goal, at, send, stopped, trace } = run
    const until = formatResultDuration(trace.until)
    if (stopped)
      return {
        kind: 'stopped',
        outcome: trace.ended === 'thrown' ? 'poll() threw an exception' : 'event limit reached',
        figure: `stopped at ${until}`,
        tone: 'plain',
      }
    return {
      kind: [
        goal,
        at === undefined ? 'missed' : 'reached',
        send?.state,
        ...(run.producerId?.isLate ? ['late ID'] : []),
      ].join(),
      outcome: outcomeOf(run),
      figure: at === undefined ? `${missedTexts[goal]} within ${until}` : formatResultDuration(at, times),
      tone: toneOf(run),
    }
  })
}

const missedTexts: { readonly [goal in Goal]: string } = {
  metadata: 'no metadata',
  connect: 'no connection',
  detect: 'not detected',
  reconnect: 'no reconnect',
}

const reachedTexts: { readonly [goal in Goal]: string } = {
  metadata: 'metadata received',
  connect: 'connected and stayed connected',
  detect: 'connection attempt failed',
  reconnect: 'reconnected',
}

function outcomeOf({ goal, at, send, producerId }: RunAnalysis): string {
  if (send?.state === 'failed') return `send() failed after ${formatResultDuration(send.waited)}`
  if (producerId)
    return producerId.at === undefined ? 'no producer ID' : `producer ID after ${formatResultDuration(producerId.at)}`
  if (send) return send.state === 'blocked' ? 'send() is still blocked' : 'send() succeeded'
  if (at !== undefined) return reachedTexts[goal]
  return goal === 'reconnect' ? 'connection lost' : ''
}

function toneOf({ goal, at, main: { owner } }: RunAnalysis): ResultTone {
  if (at === undefined) return 'bad'
  if (owner === 'kernel' || owner === 'setting') return owner
  return goal === 'detect' ? 'plain' : 'good'
}
