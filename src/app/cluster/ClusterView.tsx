import { type ReactNode, useMemo } from 'react'
import { type EventIndex, NO_EVENT } from '../../base/core/trace/trace.ts'
import { isLive } from '../../base/scenario/findPreset.ts'
import type { ClickTarget } from '../../drawing/cluster/shapes.ts'
import { anchorOf, openFaultMenu } from '../state/faultMenu.ts'
import { appState, type StoredRun, useAppState } from '../state/state.ts'
import { changeView } from '../state/view/changeView.ts'
import { shownUntilIn } from '../state/view/hiddenFuture.ts'
import { exactCursor } from '../state/view/playback.ts'
import { cursorTime, selectedEvent } from '../state/view/view.ts'
import { drawnVariantsIn } from '../state/view/visibleLanes.ts'
import type { PictureSource } from './ClusterPicture.tsx'
import { ClusterStage } from './ClusterStage.tsx'
import { CountingHead } from './CountingHead.tsx'
import { detailsOf } from './details.ts'

/** `children` is the strip of the timeline. */
type Props = {
  readonly run: StoredRun
  readonly isEditable: boolean
  readonly canBreak: boolean
  readonly children: ReactNode
}

/** A variant stays at the last instant that is shown of it, or at its start. */
const shownInstant = (at: number, variant: number): number =>
  Math.max(Math.min(at, shownUntilIn(appState(), variant)), 0)

const source: PictureSource = {
  read(stateAt, variant) {
    const { node, hideRoutine } = appState().view.chosen
    return { state: stateAt(shownInstant(exactCursor(appState()), variant), { hideRoutine }), node }
  },
  subscribe: useAppState.subscribe,
}

/** Returns the event that a click on a node or a message selects, or `NO_EVENT` for any other target. */
function findClickedEvent(target: ClickTarget, at: number): EventIndex {
  if ('node' in target) return target.node.node.eventAt(at)
  if ('message' in target) return target.message.event
  return NO_EVENT
}

/** The drawn variants, in their state at the cursor. */
export default function ClusterView({ run, isEditable, canBreak, children }: Props) {
  // The variants share the cursor, so while they are told in turn, only the selected one is drawn.
  const drawn = useAppState((state) =>
    state.view.fitted.shownUntil ? String(selectedEvent(state)?.variant ?? 0) : drawnVariantsIn(run, state).join(),
  )
  const variants = useMemo(() => drawn.split(',').map(Number), [drawn])
  const isEdited = useAppState((state) => state.view.fitted.openedRun !== undefined)
  const preferred = useAppState((state) => selectedEvent(state)?.variant)
  const pick = (variant: number, target: ClickTarget, event: Event): void => {
    const at = shownInstant(cursorTime(appState()), variant)
    const clickedEvent = findClickedEvent(target, at)
    changeView({
      playhead: at,
      ...(clickedEvent >= 0 && { selected: { variant, event: clickedEvent }, isSelectionAutomatic: false }),
      ...('node' in target && { node: target.node.node.name }),
    })
    const { details, ...edits } = detailsOf(run, variant, target, at)
    openFaultMenu({ anchor: anchorOf(event), at, details, ...(canBreak && edits) })
  }
  return (
    <>
      <ClusterStage
        {...{ run, variants, source, isEdited, preferred }}
        heading={(variant) => <CountingHead {...{ run, variant, isEditable }} />}
        onPick={pick}
      />
      <div className={isLive(run.scenario) ? 'cluster-footer live' : 'cluster-footer'}>{children}</div>
    </>
  )
}
