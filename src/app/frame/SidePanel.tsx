// The contents of the column's current tab.

import { Activity, lazy, useLayoutEffect, useRef, useState } from 'react'
import { isOwnSystem } from '../../base/scenario/findPreset.ts'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { documentOf } from '../documents/DocumentLink.tsx'
import { ResultsTab } from '../results/ResultsTab.tsx'
import { SourceLinks } from '../results/SourceLinks.tsx'
import { WhatToSet } from '../results/WhatToSet.tsx'
import { Why } from '../results/Why.tsx'
import { ChangeList } from '../scenario/inputs/Changes.tsx'
import { Sliders } from '../scenario/inputs/Sliders.tsx'
import { OwnSystem } from '../sentence/OwnSystem.tsx'
import { useAppState } from '../state/state.ts'
import { useShowsSafeRange } from '../state/sweepTab.ts'
import { WithSweep } from '../sweep/WithSweep.tsx'
import type { SideContent } from './sideTabs.ts'

const Events = lazy(() => import('../events/Events.tsx').then((module) => ({ default: module.Events })))
const DocumentEntry = lazy(() => import('../documents/DocumentEntry.tsx'))

type Props = {
  /** Undefined while a timer's help covers the panel. */
  readonly tab: SideContent | undefined
  readonly claimInputs: readonly string[] | undefined
}

export function SidePanel({ tab, claimInputs }: Props) {
  const panel = useRef<HTMLDivElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each tab starts at its top.
  useLayoutEffect(() => void panel.current?.scrollTo?.(0, 0), [tab])
  const naming = tab === 'claims' ? CLAIMS_NAMING : { role: 'tabpanel', 'aria-labelledby': `tab-${tab}` }
  return (
    <div id="side-panel" className="side-panel" data-tab={tab} hidden={!tab} ref={panel} {...naming}>
      <AfterDrag>
        <System tab={tab} />
      </AfterDrag>
      {tab === 'inputs' && <Sliders first={claimInputs} />}
      <AfterDrag>
        <Contents tab={tab} />
      </AfterDrag>
    </div>
  )
}

const CLAIMS_NAMING = { role: 'region', 'aria-label': 'Claims' }

type TabProps = Pick<Props, 'tab'>

/** The sentence of a scenario from New. A sweep has no tab Results, so its sentence stands above the safe range. */
function System({ tab }: TabProps) {
  const scenario = useAppState(({ draft }) => draft.scenario)
  const isSweep = useShowsSafeRange()
  const hasSentence = tab === 'inputs' || tab === (isSweep ? 'why' : 'results')
  return hasSentence && isOwnSystem(scenario) && <OwnSystem system={scenario} />
}

function Contents({ tab }: TabProps) {
  // Once opened, the event list stays mounted, so that it keeps its search and filters while another tab is shown.
  const [wereEventsOpened, setEventsOpened] = useState(false)
  if (tab === 'events' && !wereEventsOpened) setEventsOpened(true)
  return (
    <>
      {tab === 'inputs' && <SourceLinks />}
      {tab === 'results' && <ResultsTab />}
      {tab === 'why' && <WhyOrSafeRange />}
      {tab === 'advice' && <WhatToSet />}
      {tab === 'claims' && <Claims />}
      {wereEventsOpened && (
        <Activity mode={tab === 'events' ? 'visible' : 'hidden'}>
          <Lazy>
            <Events />
          </Lazy>
        </Activity>
      )}
    </>
  )
}

function WhyOrSafeRange() {
  return useShowsSafeRange() ? <WithSweep show={({ SweepResult }) => <SweepResult />} /> : <Why />
}

const Claims = () => (
  <Lazy>
    <DocumentEntry number={useAppState(({ draft }) => documentOf(draft.scenario))} />
  </Lazy>
)

/** Paper has no tabs. It gets the system, Why and the user's changes. */
export const PrintedPanel = () => (
  <div className="side-panel">
    <System tab="inputs" />
    <WhyOrSafeRange />
    <ChangeList />
  </div>
)
