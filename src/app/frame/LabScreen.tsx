// The usual screen: the answer with its picture, and the column beside it.

import { useEffect } from 'react'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { useOpenClaim } from '../documents/useOpenClaim.ts'
import { StateMachines } from '../machine/StateMachines.tsx'
import { Answer } from '../results/Answer.tsx'
import { DrawnRunLine } from '../results/DrawnRunLine.tsx'
import { ShowsExplanations } from '../results/Explanation.tsx'
import { NotesBelow } from '../results/NoteLine.tsx'
import { SourceLinks } from '../results/SourceLinks.tsx'
import { Sections } from '../sections/Sections.tsx'
import { openDialog } from '../state/panels.ts'
import { hasStaleRun } from '../state/shownRun.ts'
import { isDrag, useAppState } from '../state/state.ts'
import { useShowsSides } from '../state/sweepTab.ts'
import { WithSweep } from '../sweep/WithSweep.tsx'
import { Timelines } from '../timeline/Timelines.tsx'
import Announcements from './Announcements.tsx'
import { PhoneBar } from './Navigation.tsx'
import { Notices } from './Notices.tsx'
import { SideColumn } from './SideColumn.tsx'
import { useScreenSize } from './screenSize.ts'
import { listenForShortcuts } from './shortcuts.ts'
import { useColumnCount, useHasInputsTab } from './sideTabs.ts'
import { WayBackLink } from './WayBackLink.tsx'

export function LabScreen() {
  const isPhone = useScreenSize() === 'narrow'
  const hasInputsTab = useHasInputsTab()
  // "Both sides" is a sweep that tests whether a timeout is too short or too long. It has its own inputs.
  const showsSides = useShowsSides()
  const columnCount = useColumnCount()
  const isStale = useAppState(hasStaleRun)
  const isDragging = useAppState((state) => isDrag(state.gesture))
  // The statement of a KIP or a ticket that the scenario tests, if the user has opened one.
  const claim = useOpenClaim()
  useEffect(() => listenForShortcuts(() => openDialog('help')), [])

  return (
    <>
      <main id="result" tabIndex={-1} className={chooseClasses(isStale, isDragging)} data-columns={columnCount}>
        <div className="stage">
          <div className="first-screen">
            <WayBackLink />
            <Notices />
            <Answer claim={claim?.heading} />
            {showsSides ? <WithSweep show={({ SidesBand }) => <SidesBand />} /> : claim?.evidence}
            <AfterDrag>
              <DrawnRunLine />
            </AfterDrag>
            {/* The verdict on a claim has its own reason. */}
            <ShowsExplanations value={claim?.heading === undefined}>
              <Timelines />
            </ShowsExplanations>
            <AfterDrag>
              <NotesBelow />
              {!isPhone && <StateMachines />}
              {!hasInputsTab && !showsSides && <SourceLinks />}
            </AfterDrag>
          </div>
          {!isPhone && sections}
        </div>
        <SideColumn />
        {/* On a phone, the sliders stay next to the picture. */}
        {isPhone && stateMachines}
        {isPhone && sections}
      </main>
      {isPhone && <PhoneBar />}

      <AfterDrag>
        <Announcements />
      </AfterDrag>
    </>
  )
}

const stateMachines = (
  <AfterDrag>
    <StateMachines />
  </AfterDrag>
)

const sections = (
  <AfterDrag>
    <Sections />
  </AfterDrag>
)

function chooseClasses(isStale: boolean, isDragging: boolean): string {
  if (isStale) return 'lab stale'
  return isDragging ? 'lab dragging' : 'lab'
}
