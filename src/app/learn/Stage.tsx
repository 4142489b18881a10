import { type ComponentProps, useLayoutEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react'
import { isAboutWholeRun, type Lesson, type LessonStep, timersHiddenIn } from '../../analysis/learn/lesson.ts'
import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { formatClockInstant, isStepBased } from '../../analysis/results/text/instantText.ts'
import { STILL_CURSOR_OFFSET_MS } from '../../drawing/cluster/stillCursor.ts'
import type { PictureSource } from '../cluster/ClusterPicture.tsx'
import { ClusterStage } from '../cluster/ClusterStage.tsx'
import { clusterIn } from '../state/clusters.ts'
import type { StoredRun } from '../state/state.ts'
import { LessonClock } from './clock.ts'
import { EditableTimeline } from './EditableTimeline.tsx'
import { LessonStrip, LessonTimeline } from './LessonTimeline.tsx'
import { axisEndOf, figureOfStep, isAmong, shownState } from './stageView.ts'

type Props = {
  readonly run: StoredRun
  readonly lesson: Lesson
  readonly step: LessonStep
  /** It plays from `from` to `to`, in ms, and again when `replays` changes. */
  readonly from: number
  readonly to: number
  readonly replays: number
  readonly hidesAnswer: boolean
}

/** The cluster of each variant above a strip of the timeline, up to the instant that is shown. A whole run has only the timeline. */
export function Stage({ run, lesson, step, from, to, replays, hidesAnswer }: Props) {
  const [clock] = useState(() => new LessonClock(to))
  const played = useRef(replays)
  useLayoutEffect(() => {
    const messages = run.traces
      .flatMap((_, variant) => clusterIn(run, variant).messages)
      .filter((message) => isAmong(message, step.messages))
    // A step that adds no time shows its moment at once, and replays the run from its start.
    const isRepeated = from >= to && played.current !== replays
    played.current = replays
    clock.play({ from: isRepeated ? 0 : from, to }, messages)
    return () => clock.stop()
  }, [clock, run, from, to, replays, step.messages])
  const variants = useMemo(() => [...run.traces.keys()], [run])
  const source = useMemo(
    (): PictureSource => ({
      read: (stateAt) => ({
        state: shownState(
          stateAt,
          clock.at + (clock.at === to ? STILL_CURSOR_OFFSET_MS : 0),
          step,
          hidesAnswer,
          timersHiddenIn(lesson, step),
        ),
      }),
      subscribe: clock.subscribe,
    }),
    [clock, lesson, step, to, hidesAnswer],
  )
  const figure = useMemo(() => figureOfStep(step, hidesAnswer), [step, hidesAnswer])
  const until = axisEndOf(run, to, hidesAnswer)
  if (isAboutWholeRun(step))
    return <PlayedTimeline key={lesson.steps.indexOf(step)} {...{ run, clock, until, hidesAnswer }} {...figure} />
  return (
    <>
      <ClusterStage
        {...{ run, variants, source }}
        preferred={variants.at(-1)}
        heading={(variant) => <h2>{asHeading(variantName(run.scenario, variant))}</h2>}
      />
      <PlayedStrip {...{ run, clock, to, until, hidesAnswer }} />
    </>
  )
}

type Played = { readonly run: StoredRun; readonly clock: LessonClock }

const useInstant = (clock: LessonClock): number => useSyncExternalStore(clock.subscribe, () => clock.at)

/** While a question is open, a grip would give its answer. */
function PlayedTimeline({
  clock,
  hidesAnswer,
  ...props
}: Played & Pick<Props, 'hidesAnswer'> & ComponentProps<typeof LessonTimeline>) {
  const Timeline = hidesAnswer ? LessonTimeline : EditableTimeline
  return <Timeline {...props} at={useInstant(clock)} />
}

function PlayedStrip({
  run,
  clock,
  to,
  until,
  hidesAnswer,
}: Played & Pick<Props, 'to' | 'hidesAnswer'> & { readonly until: number }) {
  const at = useInstant(clock)
  return (
    <>
      <p className="lesson-clock" aria-busy={at !== to}>
        {!isStepBased(run.scenario) && formatClockInstant(run.scenario, Math.floor(at))}
      </p>
      <LessonStrip {...{ run, at, until, hidesAnswer }} />
    </>
  )
}
