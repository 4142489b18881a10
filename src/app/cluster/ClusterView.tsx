import { type ReactNode, useRef, useState } from 'react'
import { variantName } from '../../analysis/results/variantNames.ts'
import type { Target } from '../../drawing/cluster/shapes.ts'
import { comparedIn } from '../state/results.ts'
import type { Run } from '../state/state.ts'
import { appState, setAppState, useAppState } from '../state/state.ts'
import { exactCursor } from '../state/view/playback.ts'
import { cursorTime, selectEvent } from '../state/view/view.ts'
import { VariantBand } from '../timeline/VariantBand.tsx'
import { ClusterPicture, type PictureSource } from './ClusterPicture.tsx'
import type { Picked } from './Selection.tsx'
import { Selection } from './Selection.tsx'
import './cluster.css'

/** `children` is the strip of the timeline. */
type Props = { readonly run: Run; readonly isEditable: boolean; readonly children: ReactNode }

const atCursor: PictureSource = {
  read: (stateAt) => ({ state: stateAt(exactCursor(appState()), appState()), node: appState().node }),
  subscribe: useAppState.subscribe,
}

/** The compared variants side by side, in their state at the cursor. */
export default function ClusterView({ run, isEditable, children }: Props) {
  const compared = useAppState((state) => comparedIn(run, state.compared))
  const [picked, setPicked] = useState<Picked & { readonly run: Run; readonly key: number }>()
  const opener = useRef<Element | null>(null)
  // The details are those of one instant.
  const isCurrent = useAppState((state) => picked?.run === run && picked.at === cursorTime(state))
  const pick = (variant: number, target: Target): void => {
    if ('isEvent' in target) return target.row < 0 ? undefined : selectEvent(variant, target.row)
    const at = cursorTime(appState())
    opener.current = document.activeElement
    setAppState({
      playing: false,
      playhead: at,
      ...(target.row >= 0 && { selected: { variant, row: target.row } }),
      ...('node' in target && { node: target.node.node.name }),
    })
    setPicked({ run, variant, target, at, key: (picked?.key ?? 0) + 1 })
  }
  const close = (): void => {
    setPicked(undefined)
    if (opener.current instanceof SVGElement) opener.current.focus({ preventScroll: true })
  }
  return (
    <>
      <div className="cluster">
        {compared.map(
          (variant) =>
            variant !== undefined && (
              <section key={variant} aria-label={variantName(run.scenario, variant)}>
                <VariantBand run={run} variant={variant} />
                <ClusterPicture
                  run={run}
                  variant={variant}
                  source={atCursor}
                  onPick={(target) => pick(variant, target)}
                />
              </section>
            ),
        )}
      </div>
      <div className="cluster-footer">
        {picked && isCurrent && (
          <Selection key={picked.key} run={run} picked={picked} isEditable={isEditable} onClose={close} />
        )}
        {children}
      </div>
    </>
  )
}
