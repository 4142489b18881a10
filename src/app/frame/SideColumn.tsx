import { Activity, lazy, useState } from 'react'
import { hasMachinesInCluster } from '../../analysis/results/story/contrastMoment.ts'
import { Lazy } from '../controls/Lazy.tsx'
import { Tabs } from '../controls/Tabs.tsx'
import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'
import { documentOf } from '../documents/DocumentLink.tsx'
import { StateMachine } from '../machine/StateMachine.tsx'
import { WhatToSet } from '../results/WhatToSet.tsx'
import { Why } from '../results/Why.tsx'
import { ChangeList } from '../scenario/inputs/Changes.tsx'
import { type SideTab, usePanels } from '../state/panels.ts'
import { useAppState } from '../state/state.ts'
import { useShowsSafeRange } from '../state/sweepTab.ts'
import { useSelectedTimer } from '../state/view/selectedTimer.ts'
import { WithSweep } from '../sweep/WithSweep.tsx'

const Events = lazy(() => import('../events/Events.tsx').then((module) => ({ default: module.Events })))
const DocumentEntry = lazy(() => import('../documents/DocumentEntry.tsx'))
const timerColumn = new OnDemand(() => import('../timer/TimerColumn.tsx'))

const titles: { readonly [tab in SideTab]: string } = {
  claims: 'Claims',
  why: 'Why',
  advice: 'What to set',
  events: 'Events',
}

const runTabs = ['why', 'advice', 'events'] as const

/** The column beside the picture. It shows one thing: Why with the state machine, the advice, the events, or a timer's help. */
export function SideColumn({ isPrinting }: { readonly isPrinting: boolean }) {
  const isSweep = useShowsSafeRange()
  const number = useAppState(({ draft }) => documentOf(draft.scenario))
  const hasClaims = usePanels(({ tab, claim }) => tab === 'claims' || claim !== undefined) && number !== undefined
  // A sweep has no events, and its result takes the place of Why.
  const tabs: readonly SideTab[] = isPrinting || isSweep ? ['why'] : hasClaims ? ['claims', ...runTabs] : runTabs
  const current = usePanels(
    ({ tab, timer }) => tabs.find((each) => each === (tab === 'timer' ? timer?.replaces : tab)) ?? 'why',
  )
  const timer = useSelectedTimer()
  const help = useOnDemand(timerColumn, timer !== undefined)
  const hasTimer = timer && help && !isPrinting && !isSweep
  const shown = hasTimer ? 'timer' : current
  const comparesMachines = useAppState(({ run }) => run !== undefined && hasMachinesInCluster(run))
  const hasMachine = !isSweep && (shown === 'why' || (shown === 'claims' && comparesMachines))
  // Once opened, the event list keeps its search and filters while another tab is shown.
  const [hasEvents, setHasEvents] = useState(false)
  if (current === 'events' && !hasEvents) setHasEvents(true)
  return (
    <div className="side" ref={trackTop}>
      <div className="side-column" data-tab={shown}>
        {hasTimer ? (
          <help.TimerColumn timer={timer} covered={titles[current]} />
        ) : (
          <Tabs
            label="Side panel"
            titles={isSweep ? { ...titles, why: 'Safe range' } : titles}
            tabs={tabs}
            current={current}
            panel="side-panel"
            onChange={(tab) => usePanels.setState({ tab })}
          />
        )}
        <div
          role="tabpanel"
          id="side-panel"
          aria-labelledby={`tab-${current}`}
          className="side-panel"
          hidden={hasTimer}
        >
          {shown === 'why' && (isSweep ? <SweepPanel /> : <Why />)}
          {shown === 'advice' && <WhatToSet />}
          {shown === 'claims' && (
            <Lazy>
              <DocumentEntry number={number} />
            </Lazy>
          )}
          {isPrinting && <ChangeList />}
          {hasEvents && (
            <Activity mode={shown === 'events' ? 'visible' : 'hidden'}>
              <Lazy>
                <Events />
              </Lazy>
            </Activity>
          )}
        </div>
        {hasMachine && <StateMachine />}
      </div>
    </div>
  )
}

/** The column while a timeout is chosen. It has only one thing to show, so it has no tabs. */
export const SuggestionColumn = () => (
  <div className="side" ref={trackTop}>
    <div className="side-column">
      <section id="side-panel" aria-label="Suggestion" className="side-panel">
        <WithSweep show={({ SidesColumn }) => <SidesColumn />} />
      </section>
    </div>
  </div>
)

/** Tells the column how far down the window it starts, so that it can end where the window does. */
function trackTop(side: HTMLDivElement): () => void {
  const update = (): void => side.style.setProperty('--side-top', `${Math.max(side.getBoundingClientRect().top, 0)}px`)
  update()
  const observer = new ResizeObserver(update)
  for (const element of [side, document.body]) observer.observe(element)
  addEventListener('scroll', update, { passive: true })
  return () => {
    observer.disconnect()
    removeEventListener('scroll', update)
  }
}

const SweepPanel = () => <WithSweep show={({ SweepResult }) => <SweepResult />} />
