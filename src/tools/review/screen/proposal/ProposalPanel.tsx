// "Proposed changes": a control for each change, and what the runs of those values have shown.
//
// The values come from the scenario, so they follow a drag at once. The texts come from the review, and only if it has
// tested exactly these values. A setting stays listed while the user works on it, even if it has today's value again.

import { type ReactNode, useId, useMemo, useRef, useState } from 'react'
import { ownerOf } from '../../../../analysis/results/applied.ts'
import { variantName } from '../../../../analysis/results/headline/variantNames.ts'
import { CopyButton } from '../../../../app/controls/CopyButton.tsx'
import { ProposalVerdict } from '../../../../app/results/ProposalVerdict.tsx'
import { useAppState } from '../../../../app/state/state.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { reviewedVariantOf } from '../../failures.ts'
import { applied, ownProposalOf, shownProposalOf } from '../../proposal.ts'
import type { Review, VariantReview } from '../../types.ts'
import { KeyButtons } from '../KeyButton.tsx'
import { openRun } from '../openRun.ts'
import { ChangeControl } from './ChangeControl.tsx'
import { Effects } from './Effects.tsx'
import { copiedTextOf, entriesOf, inputIn, type ProposedSetting, proposedStepsOf } from './entries.ts'
import { holdHeights, releaseHeights, useHeightHeldInDrag } from './heldHeights.ts'
import { dropOwnProposal, idsAmong, keepValue, pathOf, removeValue } from './proposalEdits.ts'
import { SettingPicker } from './SettingPicker.tsx'
import { describeTest, whyNoChanges } from './status.ts'
import './proposal.css'

type Props = { readonly review: Review; readonly variant: VariantReview }

/** More changes than this get 1 line each, so that the picture stays in view. */
const MAX_FULL_CHANGES = 2

export function ProposalPanel({ review, variant }: Props) {
  const openings = useAppState((state) => state.openings)
  const index = review.variants.indexOf(variant)
  const exists = useAppState((state) => index in state.draft.scenario.variants)
  return exists && <Panel key={`${openings} ${index}`} {...{ review, variant, index }} />
}

function Panel({ review, variant, index }: Props & { readonly index: number }) {
  const { scenario: system, invalidInputs } = useAppState((state) => state.draft)
  const panel = useRef<HTMLElement>(null)
  useHeightHeldInDrag(panel)
  const heading = useId()
  // `order` is that of the list at the last edit, and `used` has the settings that the user has picked or edited.
  const [{ order, used }, setListed] = useState({ order: [] as string[], used: [] as string[] })
  const isOwn = ownProposalOf(system, index) !== undefined
  const shown = shownProposalOf(system, index, review) ?? []
  const today = useMemo(() => reviewedVariantOf(system, index), [system, index])
  const proposed = applied(today, shown)
  const { changes } = variant
  const wanted = [...shown.map(({ id }) => id), ...used, ...idsAmong(Object.keys(invalidInputs), index)]
  const ids = [...new Set([...order.filter((id) => wanted.includes(id)), ...wanted])]
  const entries = entriesOf(ids, { today, proposed, proposal: shown, advice: (!isOwn && changes?.advice) || [] })
  const steps = proposedStepsOf(entries)
  const target = { variant: index, shown }

  const list = (id: string): void => {
    holdHeights(panel.current)
    setListed({ order: ids, used: [...new Set([...used, id])] })
  }
  const pick = (id: string): void => {
    list(id)
    requestAnimationFrame(() => document.getElementsByName(pathOf(index, id))[0]?.focus())
  }
  /** The button that does this disappears, so the focus goes to the panel. */
  const unlist = (gone: readonly string[], change: () => void): void => {
    change()
    setListed({ order: ids, used: used.filter((id) => !gone.includes(id)) })
    releaseHeights(panel.current)
    panel.current?.focus({ preventScroll: true })
  }
  const isCompact = entries.length > MAX_FULL_CHANGES
  const hasOwnEffects = !isCompact && (changes?.advice.length ?? 0) > 1
  const allEffects = changes && <Effects today={variant.failures} changes={changes} advice={changes.advice} />
  const textOf = ({ isProposed, advice }: ProposedSetting): ReactNode => {
    if (isCompact) return undefined
    if (!isProposed) return <p className="quiet">This is today’s value. Change it to test a different value.</p>
    if (hasOwnEffects && changes && advice)
      return <Effects today={variant.failures} changes={changes} advice={[advice]} />
    return entries.length === 1 && allEffects
  }
  return (
    <section
      className={isCompact ? 'proposal compact' : 'proposal'}
      aria-labelledby={heading}
      ref={panel}
      tabIndex={-1}
      onPointerLeave={({ pointerType, buttons }) =>
        pointerType === 'mouse' && buttons === 0 && releaseHeights(panel.current)
      }
    >
      <div className="proposal-head">
        <h2 id={heading}>
          {system.variants.length > 1 ? `Changes for “${variantName(system, index)}”` : 'Proposed changes'}
        </h2>
        <p className="proposal-status">
          {changes?.isDraft && <span className="proposal-draft">Draft</span>}
          <span role="status">{(isOwn || steps.length > 0) && describeTest(variant)}</span>{' '}
          {isOwn && (
            <button type="button" className="link" onClick={() => unlist(ids, () => dropOwnProposal(index))}>
              Use our proposal
            </button>
          )}
        </p>
        <div className="proposal-actions">
          {variant.rejection === undefined && <SettingPicker system={proposed} onPick={pick} />}
          <CopyButton
            label="Copy the changes"
            disabled={steps.length === 0 || changes?.rejection !== undefined}
            text={() => copiedTextOf(proposed, entries)}
          />
        </div>
      </div>
      {entries.length > 0 && (
        <ul>
          {entries.map((entry) => {
            const { id } = entry.step.input
            return (
              <ChangeControl
                key={id}
                {...{ entry, target, proposed }}
                onEdit={() => list(id)}
                onKeep={() => unlist([id], () => keepValue(target, id))}
                onRemove={() => unlist([id], () => removeValue(target, id))}
              >
                {textOf(entry)}
              </ChangeControl>
            )
          })}
        </ul>
      )}
      {entries.length > 1 && !hasOwnEffects && <div className="proposal-effects together">{allEffects}</div>}
      {changes?.comparison && !variant.isTesting.changes && <ProposalVerdict proposal={changes} onOpen={openRun} />}
      {changes?.rejection && (
        <p className="complaint" role="alert">
          {changes.rejection}
        </p>
      )}
      {steps.length === 0 && !changes?.rejection && (
        <p className="proposal-none">{isOwn ? 'Your proposal changes nothing.' : whyNoChanges(variant)}</p>
      )}
      <Locks system={today} names={system.keep ?? []} />
    </section>
  )
}

/** Who cannot change one setting often cannot change any of its owner's, so a lock also offers that. */
function Locks({ system, names }: { readonly system: Scenario; readonly names: readonly string[] }) {
  const owners = names.flatMap((id) => (inputIn(system, id) ? ownerOf(system, id) : []))
  return (
    names.length > 0 && (
      <div className="proposal-locks">
        <span>The review does not propose changes to locked settings.</span>
        <KeyButtons list="keep" names={[...names, ...owners.filter((owner) => owner !== 'design')]} />
      </div>
    )
  )
}
