// A step can say that a message is sent, while a diagram draws its arrow only once it knows how the message ends. For
// example, a record is sent at 2000 ms, and is known to be lost at 2001 ms. So the diagram of that step goes on to 2001 ms.

import type { AutomaticStep } from '../../analysis/present/automaticSteps.ts'
import type { ShownRun } from '../../analysis/results/view.ts'
import { historyOf } from '../../drawing/messages/history.ts'

/** Returns the steps, with each diagram drawn until the messages of its step have ended, but never into the next step. */
export function withSentMessages(run: ShownRun, steps: readonly AutomaticStep[]): readonly AutomaticStep[] {
  if (!steps.some(({ tab }) => tab === 'messages')) return steps
  const messagesByVariant = run.variants.map(({ group }, variant) => historyOf(run, variant, group).messages)
  return steps.map((step, index) => {
    const { kind, variant, playhead, shownUntil } = step
    if (kind !== 'event' || variant === undefined || playhead === undefined) return step
    const sent = messagesByVariant[variant].filter(({ sentAt }) => sentAt === playhead)
    const endsAt = Math.max(playhead, ...sent.map((message) => message.endsAt))
    const next = steps[index + 1]
    const nextAt = next?.kind === 'event' && next.variant === variant ? next.playhead : undefined
    const lastAt = Math.max((nextAt ?? run.until) - 1, playhead)
    return { ...step, shownUntil: shownUntil?.with(variant, Math.min(Math.ceil(endsAt), lastAt)) }
  })
}
