// The column to the left of the picture. On a phone, it is below the picture. It shows one of these tabs:
//
//   Inputs        the main sliders. A high window and a phone have them above the tabs, except in a comparison.
//   Results       what the variants differ in, and the table of their outcomes
//   Why           what has led to the result
//   What to set   the advice
//   Events        the list of all events
//
// Settings, the claims of a KIP or a ticket, and the help of a timer each cover the tabs, and have a way back.

import type { ReactNode } from 'react'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { Icon } from '../controls/Icon.tsx'
import { Tabs } from '../controls/Tabs.tsx'
import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'
import { useOpenClaim } from '../documents/useOpenClaim.ts'
import { StateMachinesLink } from '../machine/StateMachines.tsx'
import { AddFaultOrStepButton } from '../scenario/inputs/AddFaultOrStepButton.tsx'
import { InvalidValues } from '../scenario/inputs/InvalidValues.tsx'
import { Sliders } from '../scenario/inputs/Sliders.tsx'
import { SettingsDrawer } from '../scenario/SettingsDrawer.tsx'
import { closeSettings, openSettings, usePanels } from '../state/panels.ts'
import { openCompare, showTab } from '../state/showTab.ts'
import { useShowsSafeRange, useShowsSides } from '../state/sweepTab.ts'
import { useSelectedTimer } from '../state/view/selectedTimer.ts'
import { WithSweep } from '../sweep/WithSweep.tsx'
import { PrintedPanel, SidePanel } from './SidePanel.tsx'
import { useIsColumnShort, usePrinting, useScreenSize } from './screenSize.ts'
import { TAB_TITLES, useHasInputsTab, useSideTabs } from './sideTabs.ts'
import './sideColumn.css'

const timerColumn = new OnDemand(() => import('../timer/TimerColumn.tsx'))

export function SideColumn() {
  const isPhone = useScreenSize() === 'narrow'
  const isPrinting = usePrinting()
  const showsSides = useShowsSides()
  const hasDrawer = usePanels((panels) => panels.hasSettings) && !isPhone && !isPrinting
  const hasActions = !isPhone && !isPrinting && !showsSides
  const isFolded = usePanels((panels) => panels.isSideFolded) && hasActions && !hasDrawer

  function renderContents(): ReactNode {
    if (hasDrawer) return <SettingsDrawer />
    if (showsSides) return <Suggestion />
    return isPrinting ? <PrintedPanel /> : <TabsOrCover isPhone={isPhone} />
  }
  return (
    <div className={isFolded ? 'side folded' : 'side'}>
      {!isFolded && (
        <div className="side-column">
          {renderContents()}
          {hasActions && actions}
        </div>
      )}
      {hasActions && !hasDrawer && <FoldButton />}
    </div>
  )
}

function TabsOrCover({ isPhone }: { readonly isPhone: boolean }) {
  const { tabs, uncovered, current } = useSideTabs()
  const hasInputsTab = useHasInputsTab()
  const isColumnShort = useIsColumnShort()
  const isSweep = useShowsSafeRange()
  const claimInputs = useOpenClaim()?.inputs
  const timer = useSelectedTimer()
  // The code for a timer's help is loaded once a timer is selected. Until it is there, the tabs stay.
  const timerModule = useOnDemand(timerColumn, timer !== undefined)
  const timerHelp = timer && timerModule && !isSweep && (
    <timerModule.TimerColumn timer={timer} covered={TAB_TITLES[current]} />
  )
  const showsClaims = current === 'claims' && !timerHelp
  const hasTabs = !timerHelp && !showsClaims
  // On a phone, the help of a timer is a sheet above the page.
  const hasMainSliders = !hasInputsTab && (isPhone || !timerHelp)
  const hasClaimSliders = showsClaims && claimInputs !== undefined

  return (
    <>
      {(hasMainSliders || hasClaimSliders) && <Sliders first={claimInputs} isBrief={!hasMainSliders || !claimInputs} />}
      {isPhone && <InvalidValues />}
      {timerHelp}
      {showsClaims && (
        <button type="button" className="link side-back" onClick={() => showTab(uncovered)}>
          ‹ Back to {TAB_TITLES[uncovered]}
        </button>
      )}
      {hasTabs && (
        <Tabs
          label="Side panel"
          titles={isSweep ? { ...TAB_TITLES, why: 'Safe range' } : TAB_TITLES}
          tabs={tabs}
          current={uncovered}
          panel="side-panel"
          onChange={(tab) => usePanels.setState({ tab })}
        />
      )}
      <SidePanel tab={timerHelp ? undefined : current} claimInputs={claimInputs} />
      {!isPhone && <InvalidValues />}
      {isColumnShort && machinesLink}
    </>
  )
}

const machinesLink = (
  <AfterDrag>
    <StateMachinesLink />
  </AfterDrag>
)

const actions = (
  <AfterDrag>
    <Actions />
  </AfterDrag>
)

function Actions() {
  const hasSettings = usePanels((panels) => panels.hasSettings)
  return (
    <div className="side-actions">
      <AddFaultOrStepButton />
      <button type="button" onClick={openCompare}>
        Compare
      </button>
      <button type="button" aria-expanded={hasSettings} onClick={hasSettings ? closeSettings : openSettings}>
        Settings
      </button>
    </div>
  )
}

/** While the user chooses a value for a timeout, the column shows only the suggested value. */
const Suggestion = () => (
  <section id="side-panel" aria-label="Suggestion" className="side-panel">
    <AfterDrag>
      <WithSweep show={({ SidesColumn }) => <SidesColumn />} />
    </AfterDrag>
  </section>
)

/** Folds the column away, or brings it back. */
function FoldButton() {
  const isFolded = usePanels((panels) => panels.isSideFolded)
  return (
    <button
      type="button"
      className="icon bare side-switch"
      aria-expanded={!isFolded}
      aria-label="Side column"
      title={isFolded ? 'Show the inputs, the results and Why' : 'Hide this column'}
      onClick={() => usePanels.setState({ isSideFolded: !isFolded })}
    >
      <Icon name="column" />
    </button>
  )
}
