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
  /** Where the way out of a zoom is shown, and where the tool that marks stands. */
  readonly way: HTMLElement
  readonly tool: HTMLElement
}

const rangeShortcuts = (picture: TimelineHandle): ConditionalShortcuts => ({
  '[': { when: () => true, act: markFromCursor },
  ']': { when: () => true, act: markToCursor },
  Enter: { when: canZoomIn, act: zoomIntoMarked },
  Escape: { when: () => appState().brush !== undefined, act: () => unmark(picture) },
})

/** Where the focus was on what is marked, it goes to the playhead. */
function unmark(picture: TimelineHandle): void {
  if (document.activeElement?.closest('.marked, .marked-card')) picture.focus()
  setMarkedRange(undefined)
}

/** What comes right behind the first picture: the whole run in small, what is marked, and the way out. */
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
