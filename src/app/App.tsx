import { sourcePresetOf } from '../base/scenario/findPreset.ts'
import { loadAll } from '../base/scenario/labs.ts'
import { Lazy } from './controls/Lazy.tsx'
import { Computing } from './frame/Computing.tsx'
import { Dialogs } from './frame/Dialogs.tsx'
import { Header } from './frame/Header.tsx'
import { PhoneBar, SkipLinks } from './frame/Navigation.tsx'
import { Notices } from './frame/Notices.tsx'
import { SidePanel } from './frame/SidePanel.tsx'
import { type ScreenSize, usePrinting, useScreenSize } from './frame/screenSize.ts'
import { listenForShortcuts } from './frame/shortcuts.ts'
import { startOffline } from './offline/register.ts'
import { Answer } from './results/Answer.tsx'
import { AnswerTable } from './results/AnswerTable.tsx'
import { Sections } from './sections/Sections.tsx'
import { listenForDroppedFiles } from './state/droppedFiles.ts'
import { openDialog, usePanels } from './state/panels.ts'
import { useAppState, useIsSweep } from './state/state.ts'
import { Timelines } from './timeline/Timelines.tsx'
import './styles/theme.css'
import './styles/header.css'
import './styles/layout.css'
import './styles/dialogs.css'
import './styles/print.css'
import { lazy, useEffect } from 'react'
import Announcements from './frame/Announcements.tsx'
import ScenarioPanel from './scenario/ScenarioPanel.tsx'

const Learn = lazy(() => loadAll('lab', 'clusterOf').then(() => import('./learn/Learn.tsx')))
const Present = lazy(() => import('./present/Present.tsx'))

/** The page: a lab, the course, or a scenario that is presented. */
export function App() {
  const size = useScreenSize()
  const learn = usePanels((state) => state.learn)
  const isPresenting = usePanels((state) => state.isPresenting)
  const isLab = learn === undefined && !isPresenting
  useEffect(listenForDroppedFiles, [])
  useEffect(startOffline, [])
  return (
    <div className={`page ${size}`}>
      {isLab && <SkipLinks />}
      {!isPresenting && <Header />}
      {isLab ? <LabScreen size={size} /> : <Lazy>{learn === undefined ? <Present /> : <Learn address={learn} />}</Lazy>}
      <Dialogs />
    </div>
  )
}

/** The answer, then scenario, timeline and Why. With less room, the scenario becomes a tab or a sheet. */
function LabScreen({ size }: { readonly size: ScreenSize }) {
  const isSweep = useIsSweep()
  const run = useAppState((state) => (size === 'narrow' ? state.run : undefined))
  // Until its run arrives, a scenario that was just opened stands above the result of another.
  const isStale = useAppState(
    ({ run: shown, draft }) =>
      shown?.scenario.lab !== draft.scenario.lab || sourcePresetOf(shown.scenario) !== sourcePresetOf(draft.scenario),
  )
  const printing = usePrinting()
  useEffect(() => listenForShortcuts(() => openDialog('help')), [])
  return (
    <>
      <main id="result" tabIndex={-1} className={isStale ? 'stale' : undefined}>
        <Notices />
        <Answer hasTable={size !== 'narrow'} />
        <div className="columns">
          {(size === 'wide' || printing) && (
            <div className="card scenario-card">
              <ScenarioPanel />
            </div>
          )}
          <Timelines />
          {/* On a phone, the picture needs the first screen. */}
          {size === 'narrow' && !isSweep && run && (
            <div className="answer">
              <AnswerTable key={run.scenario.lab} run={run} isEditable />
            </div>
          )}
          <SidePanel
            tabs={printing ? ['why'] : size === 'middle' ? ['scenario', 'why', 'events'] : ['why', 'events']}
          />
          <Sections />
        </div>
      </main>
      {size === 'narrow' && <PhoneBar />}
      <Computing />
      <Announcements />
    </>
  )
}
