import { Activity, lazy, useState } from 'react'
import { Lazy } from '../controls/Lazy.tsx'
import { Tabs } from '../controls/Tabs.tsx'
import { Why } from '../results/Why.tsx'
import ScenarioPanel from '../scenario/ScenarioPanel.tsx'
import type { SideTab } from '../state/panels.ts'
import { usePanels } from '../state/panels.ts'
import { useIsSweep } from '../state/state.ts'
import { WithSweep } from '../sweep/WithSweep.tsx'

const Events = lazy(() => import('../events/Events.tsx').then((module) => ({ default: module.Events })))

const titles: { readonly [tab in SideTab]: string } = { scenario: 'Scenario', why: 'Why', events: 'Events' }

/** The panel with tabs beside the timeline. */
export function SidePanel({ tabs: offered }: { readonly tabs: readonly SideTab[] }) {
  // A sweep has no events, and its result takes the place of Why.
  const isSweep = useIsSweep()
  const tabs = offered.filter((tab) => !isSweep || tab !== 'events')
  const current = usePanels(({ tab }) => (tab && tabs.includes(tab) ? tab : tabs[0]))
  // Once opened, the event list keeps its search and filters while another tab is shown.
  const [hasEvents, setHasEvents] = useState(false)
  if (current === 'events' && !hasEvents) setHasEvents(true)

  return (
    <div className="card side-card">
      <Tabs
        label="Side panel"
        titles={isSweep ? { ...titles, why: 'Safe range' } : titles}
        tabs={tabs}
        current={current}
        panel="side-panel"
        onChange={(tab) => usePanels.setState({ tab })}
      />
      <div role="tabpanel" id="side-panel" aria-labelledby={`tab-${current}`} className="side-panel">
        {current === 'scenario' && <ScenarioPanel />}
        {current === 'why' && (isSweep ? <WithSweep show={({ SweepResult }) => <SweepResult />} /> : <Why />)}
        {hasEvents && (
          <Activity mode={current === 'events' ? 'visible' : 'hidden'}>
            <Lazy>
              <Events />
            </Lazy>
          </Activity>
        )}
      </div>
    </div>
  )
}
