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
import { Sheet } from './controls/Dialog.tsx'
import { Boundary } from './controls/ErrorBoundary.tsx'
import Spoken from './frame/Announcements.tsx'
import { Computing } from './frame/Computing.tsx'
import { Header } from './frame/Header.tsx'
import { Notices } from './frame/Notices.tsx'
import { useSize } from './frame/screenSize.ts'
import { startKeys } from './frame/shortcuts.ts'
import { History } from './frame/UndoButtons.tsx'
import { Verdicts } from './results/ResultCards.tsx'
import ShortAnswer from './results/ShortAnswer.tsx'
import Answers from './results/WhyAndEvents.tsx'
import Question from './scenario/ScenarioPanel.tsx'
import { useReading } from './state/modeledDialog.ts'
import { lab, useLab } from './state/state.ts'
import { Transport } from './timeline/cursor/PlaybackBar.tsx'
import { Timelines } from './timeline/Timelines.tsx'

const Help = lazy(() => import('./frame/Help.tsx'))

/** It speaks of all labs. */
const LazyModelled = lazy(async () => {
  await loadAllLabPages()
  return import('./modeled/ModeledDialog.tsx')
})

/** The timeline, and what the lab shows beside it. */
function Centre() {
  const panels = useLab((state) => state.run && panelsOf(state.run.scenario))
  const variants = useLab((state) => state.run?.answers.length ?? 0)
  return (
    <div className="centre" style={{ '--variants': variants } as CSSProperties}>
      {panels?.aboveTimeline && (
        <Boundary>
          <panels.aboveTimeline.Contents />
        </Boundary>
      )}
      <Timelines />
      {panels?.BelowTimeline && (
        <Boundary>
          <panels.BelowTimeline />
        </Boundary>
      )}
    </div>
  )
}

/** What is modelled, for who asks. */
function Modelled() {
  const at = useReading((state) => state.modelled)
  if (at === undefined) return null
  return (
    <Boundary>
      <Suspense>
        <LazyModelled at={at} />
      </Suspense>
    </Boundary>
  )
}

/** The page: the verdict first, then question, timelines and reasons; stacked where there is no room beside each other. */
export function App() {
  const size = useSize()
  const [help, setHelp] = useState(false)
  const [sheet, setSheet] = useState(false)
  useEffect(() => startKeys(() => setHelp(true)), [])
  return (
    <div className={`page ${size}`}>
      <Skips />
      <Header onHelp={() => setHelp(true)} />
      <main tabIndex={-1}>
        <Notices />
        {size === 'narrow' && <ShortAnswer />}
        <Verdicts />
        {size === 'wide' && <Wide />}
        {size === 'middle' && <Middle />}
        {size === 'narrow' && <Narrow />}
      </main>
      <Computing />
      <Spoken />
      <Transport {...(size === 'narrow' && { onQuestion: () => setSheet(true), onReasons: () => skipTo('reasons') })} />
      {size === 'narrow' && sheet && <QuestionSheet onClose={() => setSheet(false)} />}
      {help && (
        <Boundary>
          <Suspense>
            <Help onClose={() => setHelp(false)} />
          </Suspense>
        </Boundary>
      )}
      <Modelled />
    </div>
  )
}

/** The first stops of the tab key: the way past all that stands before what one came for. */
function Skips() {
  const above = useLab((state) => state.run && panelsOf(state.run.scenario)?.aboveTimeline)
  const stops = ['answer', ...(above ? [above.id] : []), 'timelines', 'reasons', 'list', 'settings']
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

/** To the heading of a part, or to the tab that it stands behind, which opens. The settings stand in the question, wherever that is. */
function skipTo(stop: string): void {
  const there = stop === 'answer' ? document.querySelector('main') : document.getElementById(stop)
  const tab = document.getElementById(`tab-${stop}`)
  if (tab) tab.click()
  else if (there) there.tabIndex = -1
  else if (stop === 'settings') return void openSettings()
  const goal = tab ?? there
  // Focus alone brings it to the nearest edge, which may be below other things.
  goal?.scrollIntoView?.()
  goal?.focus({ preventScroll: true })
}

/** Opens what the settings stand in, which may still be on its way. */
function openSettings(): void {
  const way = document.getElementById('tab-question') ?? document.getElementById('to-question')
  way?.click()
  const look = (frames: number) => {
    if (document.getElementById('settings')) skipTo('settings')
    else if (frames > 0) requestAnimationFrame(() => look(frames - 1))
  }
  look(MOST_FRAMES)
}

/** So long a part that was opened is waited for. */
const MOST_FRAMES = 120

function Wide() {
  return (
    <div className="columns">
      <Question />
      <Centre />
      <div className="column answers">
        <Answers />
      </div>
    </div>
  )
}

const sides = ['question', 'reasons', 'list'] as const
type Side = (typeof sides)[number]

/** Question, reasons and list share a column; whoever clicks a mark wants the reasons. */
function Middle() {
  const [side, setSide] = useState<Side>('question')
  const selected = useLab((state) => state.selected)
  const known = useRef(selected)
  useEffect(() => {
    const chosen = known.current !== selected && selected !== undefined && lab().gesture === undefined
    known.current = selected
    if (chosen && !isTyping()) setSide((now) => (now === 'question' ? 'reasons' : now))
  }, [selected])
  return (
    <div className="columns">
      <div className="column side">
        <Tabs side={side} onSide={setSide} />
        <div role="tabpanel" id="side" aria-labelledby={`tab-${side}`} className="side-panel">
          {side === 'question' ? <Question /> : <Answers only={side} />}
        </div>
      </div>
      <Centre />
    </div>
  )
}

function Tabs({ side, onSide }: { readonly side: Side; readonly onSide: (side: Side) => void }) {
  const keyed = (event: KeyboardEvent) => {
    const direction = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0
    if (direction === 0) return
    event.preventDefault()
    const next = sides[(sides.indexOf(side) + direction + sides.length) % sides.length] ?? side
    onSide(next)
    document.getElementById(`tab-${next}`)?.focus()
  }
  return (
    <div className="tabs" role="tablist" aria-label="Beside the timelines" onKeyDown={keyed}>
      {sides.map((name) => (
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

function Narrow() {
  return (
    <>
      <Centre />
      <div className="column answers">
        <Answers />
      </div>
    </>
  )
}

/** The question on a narrow screen: it leaves the verdicts in sight, so that one sees what a change does. */
function QuestionSheet({ onClose }: { readonly onClose: () => void }) {
  return (
    <Sheet
      label="The question"
      kind="question-sheet"
      head={(close) => (
        <>
          <span className="grip" aria-hidden="true" />
          <History />
          <button type="button" className="primary" onClick={close}>
            Done
          </button>
        </>
      )}
      onClose={onClose}
    >
      <Question />
    </Sheet>
  )
}
