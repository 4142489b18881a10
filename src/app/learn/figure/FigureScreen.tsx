// The figures below the lessons of Learn. The address is their only state: each choice and each edit writes a new one.

import { lazy, useEffect, useLayoutEffect, useMemo, useRef } from 'react'
import { headlineText } from '../../../analysis/answer/headline.ts'
import { addressOf, lessons } from '../../../analysis/learn/course.ts'
import { addressOfFigure, parseFigureAddress } from '../../../analysis/learn/figures/address.ts'
import { contentsOf, LIBRDKAFKA } from '../../../analysis/learn/figures/figure.ts'
import { figures } from '../../../analysis/learn/figures/figures.ts'
import { headlineOfFigure } from '../../../analysis/learn/figures/headline.ts'
import { type FigureState, openedFigure, withFaultTimes, withValue } from '../../../analysis/learn/figures/state.ts'
import type { Headline } from '../../../analysis/results/result.ts'
import { Lazy } from '../../controls/Lazy.tsx'
import { Menu } from '../../controls/Menu.tsx'
import { Tabs } from '../../controls/Tabs.tsx'
import { Computing } from '../../frame/Computing.tsx'
import { HeaderActions } from '../../frame/HeaderActions.tsx'
import { HistoryButtons } from '../../frame/UndoButtons.tsx'
import { useDocumentTitle } from '../../frame/useDocumentTitle.ts'
import { HeadlineView } from '../../results/HeadlineView.tsx'
import { navigateToCourse, navigateToScenario } from '../../state/addressBar.ts'
import { resumeRuns, slowPictureRun, useRunsStopped } from '../../state/pictureRuns.ts'
import { reportDrawn } from '../../state/run.ts'
import type { StoredRun } from '../../state/state.ts'
import type { WayBack } from '../../state/wayBack.ts'
import { AddToTalk, withTalk } from '../../talk/AddToTalk.tsx'
import { FigureChoices } from './FigureChoices.tsx'
import { FigureEdits } from './FigureEdits.tsx'
import { TimersFigure } from './TimersFigure.tsx'
import { useFigureHistory } from './useFigureHistory.ts'
import { useFigureRun } from './useFigureRun.ts'
import './figureScreen.css'

const FigureShareMenu = lazy(() => import('./FigureShareMenu.tsx'))

const TITLE = 'How the timeouts fit together'
const PANEL = 'figure'
const titles = Object.fromEntries(figures.map(({ id, name }) => [id, name]))

const headlineIn = (run: StoredRun, { situation }: FigureState): Headline =>
  headlineOfFigure(run, run.variants[0].group.periods ?? [], situation)

const hasSameTimers = (a: FigureState, b: FigureState): boolean =>
  contentsOf(a.figure, a.kafka) === contentsOf(b.figure, b.kafka)

/** A fault has no editor in a figure, so a click on it focuses the choice of a situation. */
const focusSituation = (): void => document.querySelector<HTMLElement>('.figure-choices [aria-pressed=true]')?.focus()

type Props = { readonly address: string; readonly scrollsIntoView: boolean }

export function FigureScreen({ address, scrollsIntoView }: Props) {
  const { state, problems } = useMemo(() => parseFigureAddress(address), [address])
  const { edited, shown, error } = useFigureRun(state)
  const isStopped = useRunsStopped()
  // A gesture can make several edits before the next render.
  const latest = useRef(state)
  latest.current = state
  const edit = (change: (before: FigureState) => FigureState): void => {
    latest.current = change(latest.current)
    navigateToCourse(addressOfFigure(latest.current), 'replaced')
  }
  const history = useFigureHistory(address)
  const editValue = (change: (before: FigureState) => FigureState): void => {
    if (!shown?.isEditable) return
    history.beforeEdit()
    edit(change)
  }
  const choose = (next: FigureState): void => {
    if (addressOfFigure(next) === addressOfFigure(state)) return
    // Undo appears with the first edit of a value. From then on, a choice is a step too.
    if (history.undo || history.redo || Object.keys(state.values).length > 0) history.beforeEdit()
    history.endGesture()
    navigateToCourse(addressOfFigure(next))
  }
  const wayBack = (): WayBack => ({ page: 'learn', label: TITLE, address: addressOfFigure(latest.current) })
  const openInLab = (): void =>
    void navigateToScenario({ ...edited.scenario, view: { allTimers: true } }, { wayBack: wayBack() })
  const addToTalk = (): void =>
    withTalk(({ addSlides }) =>
      addSlides([{ address: addressOfFigure(state), label: `${state.figure.name}: ${TITLE}` }]),
    )
  const uneditedHeadline = shown?.isEditable ? headlineText(headlineIn(shown.usual, shown.state)) : undefined
  const box = useRef<HTMLDivElement>(null)
  // The page is long enough to scroll only once the figure is drawn.
  const isDrawn = shown !== undefined
  useLayoutEffect(() => {
    if (scrollsIntoView && isDrawn) box.current?.scrollIntoView?.()
  }, [scrollsIntoView, isDrawn])
  useDocumentTitle(`${state.figure.name}: ${TITLE}`)
  useEffect(() => {
    if (error) reportDrawn()
  }, [error])
  return (
    <div className="figure-screen" ref={box}>
      {problems.map((problem, n) => (
        <p key={n} className="notice warn" role="alert">
          {problem}
        </p>
      ))}
      <HeaderActions>
        {(history.undo || history.redo) && <HistoryButtons undo={history.undo} redo={history.redo} />}
        <div className="share">
          <Lazy>
            <Menu isLazy label="Share" button="Share" className="primary">
              {(close) => <FigureShareMenu {...{ close, state }} run={shown?.isCurrent ? shown.run : undefined} />}
            </Menu>
          </Lazy>
        </div>
      </HeaderActions>
      <div className="figure-top">
        <strong>{TITLE}</strong>
        <Tabs
          label={TITLE}
          titles={titles}
          tabs={Object.keys(titles)}
          current={state.figure.id}
          panel={PANEL}
          onChange={(id) => choose(openedFigure(figures.find((each) => each.id === id) ?? state.figure))}
        />
        <div className="figure-actions">
          {Object.keys(state.values).length > 0 && (
            <button type="button" className="link" onClick={() => choose({ ...state, values: {} })}>
              Reset to the defaults
            </button>
          )}
          <button type="button" className="link" onClick={openInLab}>
            Open in the lab
          </button>
          <AddToTalk add={addToTalk} className="link" />
        </div>
      </div>
      <div id={PANEL} role="tabpanel" aria-labelledby={`tab-${state.figure.id}`} aria-busy={!shown?.isCurrent}>
        <div className="answer" aria-live="polite">
          {shown && <HeadlineView {...headlineIn(shown.run, shown.state)} />}
          {error && <p role="alert">This figure could not be run: {error}. Reload the page.</p>}
          {isStopped && (
            <p role="alert">
              You stopped the run.{' '}
              <button type="button" className="link" onClick={resumeRuns}>
                Run it again
              </button>
            </p>
          )}
        </div>
        <FigureChoices state={state} onChoose={choose} />
        {shown && (
          <TimersFigure
            key={shown.state.figure.id}
            figure={contentsOf(shown.state.figure, shown.state.kafka)}
            scenario={shown.scenario}
            run={shown.run}
            measure={shown.state.situation.measure}
            usualUntil={shown.usual.until}
            timer={(hasSameTimers(shown.state, state) ? state : shown.state).timer}
            onTimer={(timer) => hasSameTimers(shown.state, state) && edit((before) => ({ ...before, timer }))}
            onValue={(id, value) => editValue((before) => withValue(before, id, value))}
            onFault={(index, times) => editValue((before) => withFaultTimes(before, index, times))}
            onGestureEnd={history.endGesture}
            onOpenFault={focusSituation}
            onDrawn={reportDrawn}
            wayBack={wayBack}
            caption={
              <p className="figure-system">
                {contentsOf(shown.state.figure, shown.state.kafka).system} {shown.state.situation.note}
              </p>
            }
            below={<FigureEdits {...edited} state={state} usual={uneditedHeadline} />}
            aside={shown.state.kafka !== LIBRDKAFKA && <LessonOfTimer {...shown.state} />}
          />
        )}
      </div>
      <Computing run={slowPictureRun} />
    </div>
  )
}

/** A link to the first lesson that explains a setting of the selected timer. The lessons are about the Java client. */
function LessonOfTimer({ figure: { keys }, timer }: FigureState) {
  const lesson = lessons.find(({ settings }) => settings.some((key) => keys[key] === timer))
  if (!lesson) return null
  return (
    <p className="figure-lesson">
      <a href={`#${addressOf(lesson)}`}>
        Lesson {lessons.indexOf(lesson) + 1}: {lesson.title}
      </a>
    </p>
  )
}
