import { type ReactNode, useMemo, useRef, useState } from 'react'
import type { Target } from '../../drawing/cluster/shapes.ts'
import type { Run } from '../state/state.ts'
import { appState, setAppState, useAppState } from '../state/state.ts'
import { exactCursor } from '../state/view/playback.ts'
import { cursorTime, selectEvent } from '../state/view/view.ts'
import { drawnVariantsIn } from '../state/view/visibleLanes.ts'
import type { PictureSource } from './ClusterPicture.tsx'
import { ClusterStage } from './ClusterStage.tsx'
import { CountingHead } from './CountingHead.tsx'
import type { Picked } from './Selection.tsx'
import { Selection } from './Selection.tsx'

/** `children` is the strip of the timeline. */
type Props = { readonly run: Run; readonly isEditable: boolean; readonly children: ReactNode }

const source: PictureSource = {
  read(stateAt) {
    const { node, hideRoutine } = appState()
    return { state: stateAt(exactCursor(appState()), { hideRoutine }), node }
  },
  subscribe: useAppState.subscribe,
}

/** The drawn variants, in their state at the cursor. */
export default function ClusterView({ run, isEditable, children }: Props) {
  const drawn = useAppState((state) => drawnVariantsIn(run, state).join())
  const variants = useMemo(() => drawn.split(',').map(Number), [drawn])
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
      <ClusterStage
        {...{ run, variants, source }}
        heading={(variant) => <CountingHead {...{ run, variant, isEditable }} />}
        onPick={pick}
      />
      <div className="cluster-footer">
        {picked && isCurrent && (
          <Selection key={picked.key} run={run} picked={picked} isEditable={isEditable} onClose={close} />
        )}
        {children}
      </div>
    </>
  )
}
