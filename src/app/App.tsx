import { loadAllLabPages, panelsOf } from '../labs/loadPage.ts'
import './styles/theme.css'
import './styles/header.css'
import './styles/layout.css'
import './styles/dialogs.css'
import './styles/smallScreens.css'
import './results/results.css'
import './results/compactCards.css'
import './scenario/scenario.css'
import './results/why.css'
import './events/events.css'
import './styles/print.css'
import '../timeline/faults/faults.css'
import './styles/forms.css'
import './timeline/overview.css'
import './timeline/laneOpener.css'
import './modeled/modeled.css'
import './styles/labSection.css'
import './frame/menu.css'
import { type CSSProperties, type KeyboardEvent, lazy, Suspense, useEffect, useRef, useState } from 'react'
import { Dialog } from './controls/Dialog.tsx'
import { ErrorBoundary } from './controls/ErrorBoundary.tsx'
import Announcements from './frame/Announcements.tsx'
import { Computing } from './frame/Computing.tsx'
import { Header } from './frame/Header.tsx'
import { Notices } from './frame/Notices.tsx'
import { useScreenSize } from './frame/screenSize.ts'
import { listenForShortcuts } from './frame/shortcuts.ts'
import { UndoButtons } from './frame/UndoButtons.tsx'
import { ResultCards } from './results/ResultCards.tsx'
import ShortAnswer from './results/ShortAnswer.tsx'
import WhyAndEvents from './results/WhyAndEvents.tsx'
import ScenarioPanel from './scenario/ScenarioPanel.tsx'
import { useModeledDialog } from './state/modeledDialog.ts'
import { appState, useAppState } from './state/state.ts'
import { PlaybackBar } from './timeline/cursor/PlaybackBar.tsx'
import { Timelines } from './timeline/Timelines.tsx'

const Help = lazy(() => import('./frame/Help.tsx'))

/** This dialog covers all labs, so they are loaded first. */
const LazyModeled = lazy(async () => {
  await loadAllLabPages()
  return import('./modeled/ModeledDialog.tsx')
})

/** The timeline and the lab's own section. */
function CenterColumn() {
  const panels = useAppState((state) => state.run && panelsOf(state.run.scenario))
  const variants = useAppState((state) => state.run?.answers.length ?? 0)
  return (
    <div className="centre" style={{ '--variants': variants } as CSSProperties}>
      <Timelines />
      {panels?.sections.map(({ id, Contents }) => (
        <Suspense key={id}>
          <Contents />
        </Suspense>
      ))}
    </div>
  )
}

/** Renders the "What is modeled" dialog while it is open. */
function ModeledDialog() {
  const at = useModeledDialog((state) => state.modeled)
  if (at === undefined) return null
  return (
    <ErrorBoundary>
      <Suspense>
        <LazyModeled at={at} />
      </Suspense>
    </ErrorBoundary>
  )
}

/** The page: results on top, then the scenario, timeline and Why panels. The panels stack on a narrow screen. */
export function App() {
  const size = useScreenSize()
  const [help, setHelp] = useState(false)
  const [sheet, setSheet] = useState(false)
  useEffect(() => listenForShortcuts(() => setHelp(true)), [])
  return (
    <div className={`page ${size}`}>
      <SkipLinks />
      <Header onHelp={() => setHelp(true)} />
      <main tabIndex={-1}>
        <Notices />
        {size === 'narrow' && <ShortAnswer />}
        <ResultCards />
        {size === 'wide' && <WideLayout />}
        {size === 'middle' && <MediumLayout />}
        {size === 'narrow' && <NarrowLayout />}
      </main>
      <Computing />
      <Announcements />
      <PlaybackBar
        {...(size === 'narrow' && { onQuestion: () => setSheet(true), onReasons: () => skipTo('reasons') })}
      />
      {size === 'narrow' && sheet && <ScenarioDialog onClose={() => setSheet(false)} />}
      {help && (
        <ErrorBoundary>
          <Suspense>
            <Help onClose={() => setHelp(false)} />
          </Suspense>
        </ErrorBoundary>
      )}
      <ModeledDialog />
    </div>
  )
}

/** Skip links for keyboard users. They come first in the tab order. */
function SkipLinks() {
  const stops = ['answer', 'timelines', 'reasons', 'list', 'settings']
  return (
    <nav className="skips" aria-label="Skip">
      {stops.map((stop) => (
        <button key={stop} type="button" className="skip" onClick={() => skipTo(stop)}>
          Skip to the {stop}
        </button>
      ))}
    </nav>
  )
}

/** Focuses a section's heading, or opens and focuses its tab. For the settings, opens the scenario panel if needed. */
function skipTo(stop: string): void {
  const there = stop === 'answer' ? document.querySelector('main') : document.getElementById(stop)
  const tab = document.getElementById(`tab-${stop}`)
  if (tab) tab.click()
  else if (there) there.tabIndex = -1
  else if (stop === 'settings') return void openSettings()
  const goal = tab ?? there
  // focus() alone scrolls only to the nearest edge, where other elements may cover the target.
  goal?.scrollIntoView?.()
  goal?.focus({ preventScroll: true })
}

/** Opens the scenario panel and focuses the settings once they have rendered. */
function openSettings(): void {
  const way = document.getElementById('tab-question') ?? document.getElementById('to-question')
  way?.click()
  const look = (frames: number) => {
    if (document.getElementById('settings')) skipTo('settings')
    else if (frames > 0) requestAnimationFrame(() => look(frames - 1))
  }
  look(MAX_WAIT_FRAMES)
}

/** How many animation frames to wait for an opened panel to render. */
const MAX_WAIT_FRAMES = 120

function WideLayout() {
  return (
    <div className="columns">
      <ScenarioPanel />
      <CenterColumn />
      <div className="column answers">
        <WhyAndEvents />
      </div>
    </div>
  )
}

const sideTabs = ['question', 'reasons', 'list'] as const
type SideTab = (typeof sideTabs)[number]

/** The scenario, Why and Events panels share a column as tabs. Selecting an event switches from the scenario to Why. */
function MediumLayout() {
  const [side, setSide] = useState<SideTab>('question')
  const selected = useAppState((state) => state.selected)
  const known = useRef(selected)
  useEffect(() => {
    const chosen = known.current !== selected && selected !== undefined && appState().gesture === undefined
    known.current = selected
    if (chosen && !isTyping()) setSide((now) => (now === 'question' ? 'reasons' : now))
  }, [selected])
  return (
    <div className="columns">
      <div className="column side">
        <Tabs side={side} onSide={setSide} />
        <div role="tabpanel" id="side" aria-labelledby={`tab-${side}`} className="side-panel">
          {side === 'question' ? <ScenarioPanel /> : <WhyAndEvents only={side} />}
        </div>
      </div>
      <CenterColumn />
    </div>
  )
}

function Tabs({ side, onSide }: { readonly side: SideTab; readonly onSide: (side: SideTab) => void }) {
  const keyed = (event: KeyboardEvent) => {
    const direction = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0
    if (direction === 0) return
    event.preventDefault()
    const next = sideTabs[(sideTabs.indexOf(side) + direction + sideTabs.length) % sideTabs.length] ?? side
    onSide(next)
    document.getElementById(`tab-${next}`)?.focus()
  }
  return (
    <div className="tabs" role="tablist" aria-label="Beside the timelines" onKeyDown={keyed}>
      {sideTabs.map((name) => (
        <button
          key={name}
          type="button"
          role="tab"
          id={`tab-${name}`}
          aria-selected={side === name}
          aria-controls="side"
          tabIndex={side === name ? 0 : -1}
          onClick={() => onSide(name)}
        >
          {name}
        </button>
      ))}
    </div>
  )
}

const isTyping = (): boolean => document.activeElement?.matches('input[type=text], select') ?? false

function NarrowLayout() {
  return (
    <>
      <CenterColumn />
      <div className="column answers">
        <WhyAndEvents />
      </div>
    </>
  )
}

/** The scenario panel on a narrow screen. The results stay visible, so the user sees the effect of an edit. */
function ScenarioDialog({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog
      label="The question"
      kind="question-sheet"
      head={(close) => (
        <>
          <span className="grip" aria-hidden="true" />
          <UndoButtons />
          <button type="button" className="primary" onClick={close}>
            Done
          </button>
        </>
      )}
      onClose={onClose}
    >
      <ScenarioPanel />
    </Dialog>
  )
}
