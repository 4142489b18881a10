// The lab's timeline and strip for the run of a lesson, which is not the run in the page's state.

import { useEffect, useMemo, useRef } from 'react'
import { timelineLanesOf } from '../../analysis/results/picture/timelineLanes.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import type { GripActions } from '../../drawing/timeline/grips/actions.ts'
import { TimerGripLayer } from '../../drawing/timeline/grips/layer.ts'
import { SPACINGS } from '../../drawing/timeline/laneRows.ts'
import type { ViewStateSource } from '../../drawing/timeline/renderer.ts'
import { Timeline, type TimelineHandle, type TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import { useHeight } from '../controls/useSize.ts'
import { useScreenSize } from '../frame/screenSize.ts'
import { reportDrawn } from '../state/run.ts'
import type { Run } from '../state/state.ts'
import { groupsOf } from '../state/view/question.ts'
import { fitOf } from '../timeline/fit.ts'
import { type HeadContent, headContentOf } from '../timeline/headContent.ts'
import { LegendList } from '../timeline/Legend.tsx'
import { tooltipOf } from '../timeline/tooltip.ts'
import { stripAt, variantsUntil } from './stageView.ts'
import '../timeline/timelines.css'
import '../timeline/variantHead.css'

type Props = {
  readonly run: Run
  /** The instant in ms up to which the run is shown. By default, its end. */
  readonly at?: number
  /** The run before the learner's edits. */
  readonly was?: Run | undefined
  readonly grips?: GripActions | undefined
}

/** The height of the axis and of a variant's head, in pixels at the usual font size. */
const AXIS_HEIGHT = 28
const HEAD_HEIGHT = 34
/** The height of a variant's lanes on a phone, which scrolls. */
const NARROW_HEIGHT = 300

/** The result, the timers and the state of each variant. It fills the stage. */
export function LessonTimeline({ run, at = run.until, was, grips }: Props) {
  const root = useRef<HTMLDivElement>(null)
  const isNarrow = useScreenSize() === 'narrow'
  const stage = useHeight(root)
  const count = run.traces.length
  const height = isNarrow ? NARROW_HEIGHT * count : stage - AXIS_HEIGHT - HEAD_HEIGHT * count
  const lanes = useMemo(() => timelineLanesOf(run, groupsOf(run), { ...variantsUntil(run, at), was }), [run, at, was])
  const isComplete = at >= run.until
  const heads = useMemo(
    () =>
      run.traces.map((_, variant) => headContentOf(run, variant, { hasResultLane: !isStepBased(run.scenario), was })),
    [run, was],
  )
  const groups = useMemo(
    () =>
      heads.map((head, variant) => ({
        name: head.name,
        group: lanes.groups[variant],
        header: <Head {...head} {...(!isComplete && { figures: [], remark: '' })} />,
      })),
    [heads, lanes, isComplete],
  )
  const { spacing } = fitOf(lanes, { height, isNarrow })
  return (
    <>
      <h2 className="unseen">Timeline</h2>
      <div className="lesson-timeline whole" ref={root}>
        <StillTimeline {...{ run, groups, grips, spacing }} faults={lanes.faults} until={run.until} />
      </div>
      <div className="timelines-last-row timelines-legend">
        <LegendList groups={lanes.groups} />
      </div>
    </>
  )
}

type StripProps = { readonly run: Run; readonly at: number; readonly until: number; readonly hidesAnswer: boolean }

/** The strip below the cluster, filled up to `at` on an axis up to `until`, both in ms. */
export function LessonStrip({ run, at, until, hidesAnswer }: StripProps) {
  const isBrief = useScreenSize() !== 'narrow'
  const lanes = useMemo(() => stripAt(run, at, { hidesAnswer, isBrief }), [run, at, hidesAnswer, isBrief])
  return (
    <div className="lesson-timeline" inert>
      <StillTimeline {...{ run, until }} {...lanes} spacing={SPACINGS.at(-2)} isCompact />
    </div>
  )
}

/** A lesson has no Why panel, so the figures of a head are no buttons. */
const Head = ({ name, figures, remark }: HeadContent) => (
  <div className="band">
    <h3>
      <span className="band-title">{name}</span>
    </h3>
    <div className="band-cells">
      {figures.map(({ id, words: [before, amount, after], earlier, isFailure }) => (
        <span key={id}>
          {before}
          {earlier}
          <b className={isFailure ? 'tone-bad' : 'tone-plain'}>{amount}</b>
          {after}
        </span>
      ))}
      {remark && <span>{remark}</span>}
    </div>
  </div>
)

const ignore = (): void => undefined

type StillProps = Pick<Props, 'run' | 'grips'> &
  Pick<TimelineProps, 'groups' | 'faults' | 'spacing' | 'until' | 'isCompact'>

/** A timeline without zoom, playhead and selection. */
function StillTimeline({ run, grips, until, ...lanes }: StillProps) {
  const timeline = useRef<TimelineHandle>(null)
  const live = useMemo((): ViewStateSource => {
    const view = { from: 0, to: until }
    return {
      get: () => ({ view, axis: 'linear', cursor: 0, selected: undefined, chain: undefined, allMessages: false }),
      subscribe: () => ignore,
    }
  }, [until])
  // biome-ignore lint/correctness/useExhaustiveDependencies: another `live` gives the timeline a new renderer, without layers
  useEffect(() => grips && timeline.current?.join((host) => new TimerGripLayer(host, grips)), [grips, live])
  return (
    <Timeline
      {...lanes}
      {...{ live, until }}
      ref={timeline}
      tooltip={(variant, row) => tooltipOf(run, variant, row)}
      spoken={String}
      onView={ignore}
      onCursor={ignore}
      onSelect={ignore}
      onDrawn={() => reportDrawn()}
    />
  )
}
