// Cuts an excerpt at an instant in ms. It keeps its participants, so that no lifeline moves.

import { rowKnownAt } from '../../analysis/results/picture/shownUntil.ts'
import type { ClusterMessage } from '../cluster/cluster.ts'
import type { Excerpt } from './excerpt.ts'
import type { Period } from './history.ts'

export function excerptSoFar(excerpt: Excerpt, at: number): Excerpt {
  if (at === Infinity) return excerpt
  const { trace } = excerpt
  const cut = <Each extends Period>(periods: readonly Each[]): Each[] =>
    periods
      .filter(({ from }) => from <= at)
      .map((period) => ({ ...period, to: Math.min(period.to, at), row: rowKnownAt(trace, period.row, at) }))
  const sent = excerpt.messages.filter(({ sentAt }) => at >= 0 && sentAt <= at)
  const messages = sent.map((message): ClusterMessage => {
    const row = rowKnownAt(trace, message.row, at)
    // The detail of a later event can be an outcome: `no response`.
    const detail = row === message.row ? message.detail : undefined
    return { ...message, row, detail, isLost: message.isLost === true && message.endsAt <= at }
  })
  return {
    ...excerpt,
    messages,
    moments: excerpt.moments.filter((each) => each <= at),
    chain: new Set(messages.filter((_, n) => excerpt.chain.has(sent[n]))),
    states: excerpt.states.map(cut),
    // A hold that ends early has the event, the label and the color of its end.
    holds: cut(excerpt.holds).map((hold) =>
      hold.row < 0 ? { ...hold, label: 'waits', details: [], tone: 'pending' } : hold,
    ),
    timers: cut(excerpt.timers.flatMap((timer) => timer.knownAt(at) ?? [])),
  }
}
