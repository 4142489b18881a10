import { useEffect } from 'react'
import { createPortal } from 'react-dom'
import type { ViewStateSource } from '../../timeline/renderer.ts'
import type { TimelineHandle } from '../../timeline/Timeline.tsx'
import { Icon } from '../controls/Icon.tsx'
import { type ConditionalShortcuts, registerShortcuts } from '../frame/shortcuts.ts'
import { appState, type Run, useAppState } from '../state/state.ts'
import {
  canZoomIn,
  markFromCursor,
  markMiddle,
  markToCursor,
  setMarkedRange,
  zoomIntoMarked,
} from '../state/view/markedRange.ts'
import { Breadcrumbs } from './Breadcrumbs.tsx'
import { MarkedRange } from './MarkedRange.tsx'
import { Minimap } from './Minimap.tsx'

type Props = {
  readonly run: Run
  readonly live: ViewStateSource
  readonly picture: TimelineHandle
  /** The portal targets for the breadcrumbs (`way`) and the mark button (`tool`). */
  readonly way: HTMLElement
  readonly tool: HTMLElement
}

const rangeShortcuts = (picture: TimelineHandle): ConditionalShortcuts => ({
  '[': { when: () => true, act: markFromCursor },
  ']': { when: () => true, act: markToCursor },
  Enter: { when: canZoomIn, act: zoomIntoMarked },
  Escape: { when: () => appState().brush !== undefined, act: () => unmark(picture) },
})

/** Clears the marked range. If it had the focus, the focus moves to the playhead. */
function unmark(picture: TimelineHandle): void {
  if (document.activeElement?.closest('.marked, .marked-card')) picture.focus()
  setMarkedRange(undefined)
}

/** The timeline's navigation: minimap, marked range and breadcrumbs. */
export default function Overview({ run, live, picture, way, tool }: Props) {
  useEffect(() => registerShortcuts(rangeShortcuts(picture)), [picture])
  return (
    <>
      <Minimap run={run} live={live} />
      <MarkedRange run={run} live={live} picture={picture} />
      {createPortal(<Breadcrumbs picture={picture} />, way)}
      {createPortal(<MarkTool />, tool)}
    </>
  )
}

function MarkTool() {
  const marked = useAppState((state) => state.brush !== undefined)
  return (
    <button
      type="button"
      className="icon bare"
      aria-label="Mark a stretch"
      aria-pressed={marked}
      title={marked ? 'Take the mark away (Esc)' : 'Mark a stretch: shift and drag, or [ and ] at the playhead'}
      onClick={() => (marked ? setMarkedRange(undefined) : markMiddle())}
    >
      <Icon name="mark" />
    </button>
  )
}
