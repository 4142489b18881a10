// The column beside the picture. It shows one of these tabs:
//
//   Results       what the variants differ in, and the table of their outcomes
//   Why            what has led to the result, with a state machine below it
//   What to set   the advice
//   Events        the list of all events
//   Claims        the statements of the KIP or the ticket that the example is about, if the user has opened those
//
// While a timer is selected in the picture, its help covers the tabs. During a sweep, the only tab is "Safe range".

import { Activity, lazy, useState } from 'react'
import { hasMachinesInCluster } from '../../analysis/results/story/contrastMoment.ts'
import { Lazy } from '../controls/Lazy.tsx'
import { Tabs } from '../controls/Tabs.tsx'
import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'
import { documentOf } from '../documents/DocumentLink.tsx'
import { StateMachine } from '../machine/StateMachine.tsx'
import { ResultsTab } from '../results/ResultsTab.tsx'
import { useResultsBelowHeadline } from '../results/resultsPlace.ts'
import { WhatToSet } from '../results/WhatToSet.tsx'
import { Why } from '../results/Why.tsx'
import { ChangeList } from '../scenario/inputs/Changes.tsx'
import { chooseFirstTab, type SideTab, usePanels } from '../state/panels.ts'
import { useAppState } from '../state/state.ts'
import { useShowsSafeRange } from '../state/sweepTab.ts'
import { useSelectedTimer } from '../state/view/selectedTimer.ts'
import { WithSweep } from '../sweep/WithSweep.tsx'

const Events = lazy(() => import('../events/Events.tsx').then((module) => ({ default: module.Events })))
const DocumentEntry = lazy(() => import('../documents/DocumentEntry.tsx'))
const timerColumn = new OnDemand(() => import('../timer/TimerColumn.tsx'))

const titles: { readonly [tab in SideTab]: string } = {
  claims: 'Claims',
  results: 'Results',
  why: 'Why',
  advice: 'What to set',
  events: 'Events',
}

const usualTabs = ['results', 'why', 'advice', 'events'] as const

export function SideColumn({ isPrinting }: { readonly isPrinting: boolean }) {
  const isSweep = useShowsSafeRange()
  // For example, `KIP-601`.
  const documentNumber = useAppState(({ draft }) => documentOf(draft.scenario))
  const wantsClaims = usePanels(({ tab, claim }) => tab === 'claims' || claim !== undefined)

  // A sweep has no events, and its result takes the place of Why.
  const hasOnlyWhy = isPrinting || isSweep
  const allTabs = listTabs(hasOnlyWhy, wantsClaims && documentNumber !== undefined)
  const tabs = useResultsBelowHeadline() ? allTabs.filter((tab) => tab !== 'results') : allTabs
  const firstTab = useAppState(({ draft }) => chooseFirstTab(draft.scenario))
  const currentTab = usePanels((panels) => {
    // The tab that a timer's help covers stays the current one.
    const wantedTab = panels.tab === 'timer' ? panels.timer?.replaces : panels.tab
    return tabs.find((tab) => tab === (wantedTab ?? firstTab)) ?? 'why'
  })

  const timer = useSelectedTimer()
  // The code for a timer's help is loaded once a timer is selected. Until it is there, the tabs stay.
  const timerModule = useOnDemand(timerColumn, timer !== undefined)
  const showsTimerHelp = timer && timerModule && !hasOnlyWhy
  const content = showsTimerHelp ? 'timer' : currentTab

  // The state machine is shown below Why. It is also shown below the claims if the run's machines are those of a
  // client's connections.
  const hasConnectionMachines = useAppState(({ run }) => run !== undefined && hasMachinesInCluster(run))
  const isAboutMachine = content === 'why' || (content === 'claims' && hasConnectionMachines)

  // Once opened, the event list stays mounted, so that it keeps its search and filters while another tab is shown.
  const [wereEventsOpened, setEventsOpened] = useState(false)
  if (currentTab === 'events' && !wereEventsOpened) setEventsOpened(true)

  return (
    <div className="side" ref={trackTop}>
      <div className="side-column" data-tab={content}>
        {showsTimerHelp ? (
          <timerModule.TimerColumn timer={timer} covered={titles[currentTab]} />
        ) : (
          <Tabs
            label="Side panel"
            titles={isSweep ? { ...titles, why: 'Safe range' } : titles}
            tabs={tabs}
            current={currentTab}
            panel="side-panel"
            onChange={(tab) => usePanels.setState({ tab })}
          />
        )}
        <div
          role="tabpanel"
          id="side-panel"
          aria-labelledby={`tab-${currentTab}`}
          className="side-panel"
          hidden={showsTimerHelp}
        >
          {content === 'results' && <ResultsTab />}
          {content === 'why' && (isSweep ? <SweepPanel /> : <Why />)}
          {content === 'advice' && <WhatToSet />}
          {content === 'claims' && (
            <Lazy>
              <DocumentEntry number={documentNumber} />
            </Lazy>
          )}
          {isPrinting && <ChangeList />}
          {wereEventsOpened && (
            <Activity mode={content === 'events' ? 'visible' : 'hidden'}>
              <Lazy>
                <Events />
              </Lazy>
            </Activity>
          )}
        </div>
        {isAboutMachine && !isSweep && <StateMachine />}
      </div>
    </div>
  )
}

/** Renders the column while the user chooses a value for a timeout. It shows only the suggested value, so it has no tabs. */
export const SuggestionColumn = () => (
  <div className="side" ref={trackTop}>
    <div className="side-column">
      <section id="side-panel" aria-label="Suggestion" className="side-panel">
        <WithSweep show={({ SidesColumn }) => <SidesColumn />} />
      </section>
    </div>
  </div>
)

const SweepPanel = () => <WithSweep show={({ SweepResult }) => <SweepResult />} />

function listTabs(hasOnlyWhy: boolean, hasClaims: boolean): readonly SideTab[] {
  if (hasOnlyWhy) return ['why']
  return hasClaims ? ['claims', ...usualTabs] : usualTabs
}

/** Tells the column's CSS how far down the window it starts, so that it can end where the window does. Returns the cleanup. */
function trackTop(column: HTMLDivElement): () => void {
  function updateTop(): void {
    const topPx = Math.max(column.getBoundingClientRect().top, 0)
    column.style.setProperty('--side-top', `${topPx}px`)
  }
  updateTop()
  const observer = new ResizeObserver(updateTop)
  observer.observe(column)
  observer.observe(document.body)
  addEventListener('scroll', updateTop, { passive: true })
  return () => {
    observer.disconnect()
    removeEventListener('scroll', updateTop)
  }
}
