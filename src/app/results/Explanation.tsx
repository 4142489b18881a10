// The sentences that say why the variants went as they did. Each stands in the head of its variant, and one that is about
// both stands above them.

import { createContext, type ReactNode, use, useRef } from 'react'
import { type PlacedExplanations, placeExplanations } from '../../analysis/results/explanations/lines.ts'
import { memoize } from '../../base/core/memoize.ts'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { RichTextView } from '../controls/RichTextView.tsx'
import { useKeptHeight } from '../controls/useKeptHeight.ts'
import { comparedIn } from '../state/results.ts'
import { type AppState, type StoredRun, useAppState } from '../state/state.ts'
import { hidesFuture } from '../state/view/hiddenFuture.ts'

/** Whether the pictures inside have these sentences. A step of a talk has its own words instead. */
export const ShowsExplanations = createContext(false)

const NONE: PlacedExplanations = { byVariant: [], shared: [] }
const placedByPair = memoize((_: StoredRun) => new Map<string, PlacedExplanations>())

function explanationsIn(state: AppState): PlacedExplanations {
  const { run } = state
  if (!run || hidesFuture(state)) return NONE
  const compared = comparedIn(run, state.view.chosen.compared)
  const placed = placedByPair(run).get(compared.join()) ?? placeExplanations(run, compared)
  placedByPair(run).set(compared.join(), placed)
  return placed
}

export const VariantExplanation = ({ variant }: { readonly variant: number }) => (
  <Place className="variant-explanation">
    <OwnLine variant={variant} />
  </Place>
)

export const SharedExplanation = () => (
  <Place className="shared-explanation">
    <SharedLines />
  </Place>
)

function Place({ className, children }: { readonly className: string; readonly children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null)
  const isShown = use(ShowsExplanations)
  useKeptHeight(box)
  return (
    <div className={`explanation ${className}`} ref={box}>
      {isShown && <AfterDrag>{children}</AfterDrag>}
    </div>
  )
}

function OwnLine({ variant }: { readonly variant: number }) {
  const text = useAppState((state) => explanationsIn(state).byVariant[variant])
  if (!text) return null
  return (
    <p>
      <RichTextView richText={[text]} />
    </p>
  )
}

function SharedLines() {
  return useAppState(explanationsIn).shared.map((line, index) => (
    <p key={index}>
      <RichTextView richText={line} />
    </p>
  ))
}
