import { type ReactNode, useEffect, useRef } from 'react'
import { formatClockInstant } from '../../analysis/results/text/instantText.ts'
import { LoadNotices, Notices } from '../frame/Notices.tsx'
import { listenForShortcuts } from '../frame/shortcuts.ts'
import { ShowsExplanations } from '../results/Explanation.tsx'
import { NotesBelow } from '../results/NoteLine.tsx'
import { InvalidValues } from '../scenario/inputs/InvalidValues.tsx'
import { Sliders } from '../scenario/inputs/Sliders.tsx'
import { openDialog, usePanels } from '../state/panels.ts'
import { changeSlide, reportMissingSlide, stopPresenting } from '../state/presentation.ts'
import { endsRun, type StoredRun, useAppState } from '../state/state.ts'
import { hidesFuture } from '../state/view/hiddenFuture.ts'
import { playOrPause } from '../state/view/playback.ts'
import { AddToTalk } from '../talk/AddToTalk.tsx'
import { useCursor } from '../timeline/cursor/useCursor.ts'
import { Pace } from '../timeline/Pace.tsx'
import { RunView } from '../timeline/Timelines.tsx'
import { ExportMenu, type SlideActions } from './ExportMenu.tsx'
import { usePresenting, useStepKeys } from './presenting.ts'
import { type PictureTab, ViewSwitch } from './ViewSwitch.tsx'

type Props = {
  /** Undefined for a slide without one, and until it has arrived. */
  readonly run: StoredRun | undefined
  readonly index: number
  readonly count: number
  readonly canPlay: boolean
  /** The step gives the answer, so its picture has the explanations and the notes. */
  readonly isAnswer?: boolean
  /** The words above the picture, as one element. */
  readonly children: ReactNode
  readonly aside?: ReactNode
  /** What stands in the place of the run's picture. */
  readonly picture?: ReactNode
  readonly actions: SlideActions
  onStep(index: number): void
  onTab(tab: PictureTab): void
}

/** The screen of one step: its words, the picture, and the buttons. */
export function Slide(props: Props) {
  const { run, index, count, canPlay, isAnswer = false, children, aside, picture, actions, onStep, onTab } = props
  const hasSliders = usePanels((state) => state.isEditingSlide ?? false)
  useEffect(() => () => usePanels.setState({ isEditingSlide: false }), [])
  // biome-ignore lint/correctness/useExhaustiveDependencies: it is about the address with which the slides were opened.
  useEffect(() => reportMissingSlide(count), [])
  useEffect(() => changeSlide(index), [index])
  usePresenting()
  const showsRun = run !== undefined && !picture
  useEffect(() => (showsRun ? listenForShortcuts(() => openDialog('help')) : undefined), [showsRun])
  const isOutdated = useAppState((state) => endsRun(state.notice))
  const playing = useAppState((state) => state.playing)
  const isLive = useAppState(hidesFuture)
  const main = useRef<HTMLElement>(null)
  useEffect(() => main.current?.focus(), [])
  const next = (): void => (index < count - 1 ? onStep(index + 1) : undefined)
  const back = (): void => (index > 0 ? onStep(index - 1) : undefined)
  useStepKeys({ next, back })
  return (
    <>
      {isOutdated ? <Notices /> : <LoadNotices />}
      <main className="present" ref={main} tabIndex={-1}>
        {children}
        {picture ?? (
          <section className="timelines" aria-label="Timeline">
            <h2 className="unseen">Timeline</h2>
            <ShowsExplanations value={isAnswer}>{run && <RunView run={run} isEmbedded />}</ShowsExplanations>
            {run && isAnswer && <NotesBelow isEditable={false} />}
          </section>
        )}
        {hasSliders && !picture ? (
          <div className="present-sliders">
            {run && <Sliders />}
            <InvalidValues />
          </div>
        ) : (
          aside
        )}
        <div className="step-buttons">
          <button type="button" aria-disabled={index === 0} onClick={back}>
            Back
          </button>
          <button type="button" className="primary" aria-disabled={index === count - 1} onClick={next}>
            Next
          </button>
          {canPlay && (
            <button type="button" onClick={playOrPause}>
              {playing ? 'Pause' : 'Play'}
            </button>
          )}
          {run && canPlay && isLive && <Pace run={run} />}
          {!picture && (
            <button
              type="button"
              aria-pressed={hasSliders}
              onClick={() => usePanels.setState({ isEditingSlide: !hasSliders })}
            >
              Sliders
            </button>
          )}
          <span>
            {index + 1} of {count}
            {run && canPlay && <Clock run={run} />}
          </span>
          <div className="last">{run && !picture && <ViewSwitch run={run} onChoose={onTab} />}</div>
          {actions.addCurrent && <AddToTalk add={actions.addCurrent} />}
          <ExportMenu {...{ index, actions }} />
          <button type="button" onClick={stopPresenting}>
            Exit
          </button>
        </div>
      </main>
    </>
  )
}

const Clock = ({ run }: { readonly run: StoredRun }) => ` · ${formatClockInstant(run.scenario, useCursor())}`
