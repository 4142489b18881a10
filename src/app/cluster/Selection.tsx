// The details of the node, link or message that was clicked, and the edits that it offers.

import { useEffect, useRef } from 'react'
import { formatExactInstant, isStepBased } from '../../analysis/results/instantText.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Action } from '../../drawing/cluster/cluster.ts'
import { describeLink, describeMessage, describeNode, messageFields } from '../../drawing/cluster/describe.ts'
import type { Target } from '../../drawing/cluster/shapes.ts'
import { edit } from '../state/edits.ts'
import type { Run } from '../state/state.ts'
import { useAppState } from '../state/state.ts'
import { seek } from '../state/view/view.ts'

/** `at` is the time of the cursor in ms. */
export type Picked = { readonly variant: number; readonly target: Target; readonly at: number }

function detailsOf(
  { scenario, traces }: Run,
  { variant, target, at }: Picked,
): { text: string; actions: readonly Action[] } {
  const when = (instant: number): string => formatExactInstant(scenario, instant)
  if ('node' in target)
    return { text: `${describeNode(target.node)}, at ${when(at)}.`, actions: target.node.node.actionsAt?.(at) ?? [] }
  if ('link' in target)
    return { text: `${describeLink(target.link)}, at ${when(at)}.`, actions: target.link.link.actionsAt?.(at) ?? [] }
  if (!('message' in target)) return { text: '', actions: [] }
  const { message } = target
  const { sentAt, endsAt, isLost, lose } = message
  const times = isStepBased(scenario)
    ? []
    : [`sent at ${when(sentAt)}`, ...(isLost ? [] : [`arrives at ${when(endsAt)}`])]
  const fields = [...messageFields(traces[variant], message), ...times].join(', ')
  return { text: `${describeMessage(message)}${fields && `: ${fields}`}.`, actions: lose ? [lose()] : [] }
}

type Props = { readonly run: Run; readonly picked: Picked; readonly isEditable: boolean; onClose(): void }

export function Selection({ run, picked, isEditable, onClose }: Props) {
  const { text, actions } = detailsOf(run, picked)
  const isFull = useAppState((state) => state.draft.scenario.world.faults.length >= limits.faults)
  const root = useRef<HTMLFieldSetElement>(null)
  useEffect(() => root.current?.focus({ preventScroll: true }), [])
  const act = ({ apply, showsAt = picked.at }: Action): void => {
    seek(showsAt)
    edit(apply)
    onClose()
  }
  return (
    <fieldset
      className="cluster-selection"
      aria-label="Selection"
      tabIndex={-1}
      ref={root}
      onKeyDown={({ key }) => key === 'Escape' && onClose()}
    >
      <p>{text}</p>
      {isEditable &&
        actions.map((action) => (
          <button key={action.label} type="button" disabled={isFull && !action.endsFaults} onClick={() => act(action)}>
            {action.label}
          </button>
        ))}
      <button type="button" className="link" onClick={onClose}>
        Done
      </button>
    </fieldset>
  )
}
