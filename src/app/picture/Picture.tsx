// The picture of a run: a header and lanes for each compared variant, one line for each other variant, and the legend. The lab,
// lessons, Present and embeds show it. It reads no store, so a screen can have several, with any runs:
//
//   <Picture run={run} />
//   <Picture run={run} question={{ measure: 'outage', timers: ['request'] }} grips={{ set }} choice={{ was: before }} />
//
// A lab that counts steps has a table of its steps in place of the lanes.

import { Fragment, type ReactNode, type RefObject, useMemo, useRef } from 'react'
import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { comparedOf } from '../../analysis/results/measures.ts'
import { shownUntilOf } from '../../analysis/results/picture/shownUntil.ts'
import {
  type TimelineChoice,
  type TimelineLanes,
  timelineLanesOf,
} from '../../analysis/results/picture/timelineLanes.ts'
import { hasSteps, type StepRun } from '../../analysis/results/steps/stepRun.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import type { Room, StoredRun } from '../state/state.ts'
import type { EditSteps } from '../steps/StepMenu.tsx'
import { Band, bandContentOf } from './Band.tsx'
import type { FaultEdits } from './faults.ts'
import { type Fit, fitOf, lanesWithin } from './fit.ts'
import type { Grips } from './grips.ts'
import { LegendList } from './LegendList.tsx'
import { loadedStepsPicture } from './loadSteps.ts'
import { type Navigation, useNavigation } from './navigation.ts'
import { RunTimeline, type RunTimelineProps } from './RunTimeline.tsx'
import { Zoom } from './Zoom.tsx'
import './picture.css'

/** The lanes are built again when `question` or `choice` is another object. */
export type PictureProps = Pick<
  RunTimelineProps,
  'timeline' | 'overlay' | 'tool' | 'runEnd' | 'onDrawn' | 'delays' | 'selectedTimer' | 'onTimer' | 'subject'
> & {
  readonly run: StoredRun
  /** The measure and the timers to draw. By default, those of the run. */
  readonly question?: PictureQuestion | undefined
  /** The variants and the extra lanes to draw. By default, the compared variants, without extra lanes. */
  readonly choice?: Partial<TimelineChoice> | undefined
  /** The lanes for `choice`, if the parent has built them already. */
  readonly lanes?: TimelineLanes | undefined
  /** Without these, timers and faults cannot be dragged. */
  readonly grips?: Grips | undefined
  readonly faults?: FaultEdits | undefined
  /** Without it, the steps of a schedule have no menu. */
  readonly onEditSteps?: EditSteps | undefined
  /** The zoom, the playhead and the selection. Without it, the picture keeps them in its own state. */
  readonly navigation?: Navigation | undefined
  /** Renders the header of a variant. With `isLine`, no lanes follow it. */
  readonly head?: ((variant: number, isLine: boolean) => ReactNode) | undefined
  /** The space for the lanes, which decides their spacing. By default, there is no limit. */
  readonly room?: Room | undefined
  /** Overrides the spacing that follows from `room`, so that the lanes stay in place after an edit. */
  readonly fit?: Fit | undefined
  /** Extra tools above the legend, and replacements for the legend and the zoom buttons. */
  readonly footer?: { readonly tools?: ReactNode; readonly legend?: ReactNode; readonly zoom?: ReactNode }
  /** The element around the lanes. */
  readonly box?: RefObject<HTMLDivElement | null>
}

const lanesOf = (run: StoredRun, choice: PictureProps['choice']): TimelineLanes =>
  timelineLanesOf(
    run,
    run.variants.map(({ group }) => group),
    { open: comparedOf(run), ...choice },
  )

export function Picture({ run: given, question, ...props }: PictureProps) {
  const { choice } = props
  const run = useMemo(() => (question ? { ...given, question } : given), [given, question])
  const ownHead = useMemo(() => headsOf(run, choice), [run, choice])
  const head = props.head ?? ownHead
  return hasSteps(run) ? <Steps {...props} {...{ run, head }} /> : <Lanes {...props} {...{ run, head }} />
}

type Head = NonNullable<PictureProps['head']>

function Lanes(props: PictureProps & { readonly head: Head }) {
  const { run, head, choice, grips, faults, room, footer, timeline, overlay, tool, runEnd, onDrawn } = props
  const lanes = useMemo(() => props.lanes ?? lanesOf(run, choice), [props.lanes, run, choice])
  const fit = useMemo(() => props.fit ?? fitOf(lanes, room, choice), [props.fit, lanes, room, choice])
  const ownNavigation = useNavigation(run, run.until)
  const navigation = props.navigation ?? ownNavigation
  const groups = useMemo(
    () =>
      lanes.groups.map((group, variant) => ({
        name: asHeading(variantName(run.scenario, variant)),
        group: lanesWithin(fit, group, variant),
        header: head(variant, false),
      })),
    [run, lanes, fit, head],
  )
  const lastRow = useRef<HTMLDivElement>(null)
  return (
    <>
      <div className="timelines-lanes" ref={props.box}>
        <RunTimeline
          {...{ run, navigation, groups, grips, timeline, overlay, tool, runEnd, onDrawn }}
          spacing={fit.spacing}
          resultsFirst={fit.resultsFirst}
          growth={fit.growth}
          subject={props.subject}
          delays={props.delays}
          selectedTimer={props.selectedTimer}
          onTimer={props.onTimer}
          isCompact={choice?.nested && run.traces.length === 1}
          faults={lanes.faults}
          faultEdits={faults}
          room={room?.height}
        />
        {linesOf(run, head, (variant) => lanes.groups[variant].lanes.length > 0)}
      </div>
      <div className="timelines-footer">
        {footer?.tools}
        <div className="timelines-last-row" ref={lastRow} tabIndex={footer?.zoom ? undefined : -1}>
          {footer?.legend ?? (
            <div className="timelines-legend">
              <LegendList groups={lanes.groups} />
            </div>
          )}
          {footer?.zoom ?? (
            <Zoom
              {...{ run, navigation }}
              hidesResult={run.variants.some((_, variant) => isCut(run, choice, variant))}
              onLeave={() => lastRow.current?.focus({ preventScroll: true })}
            />
          )}
        </div>
      </div>
    </>
  )
}

/** The table has its own legend, and scrolls in place of a zoom. */
function Steps(props: PictureProps & { readonly run: StepRun; readonly head: Head }) {
  const { run, head, choice, navigation, footer, room, onDrawn } = props
  const { StepsPicture } = loadedStepsPicture()
  const open = choice?.open
  const variants = useMemo(
    () => [...run.traces.keys()].filter((each) => (open ?? comparedOf(run)).includes(each)),
    [run, open],
  )
  return (
    <>
      <div className="timelines-lanes" ref={props.box}>
        <StepsPicture
          {...{ run, variants, room, onDrawn }}
          head={(variant) => head(variant, false)}
          shownUntil={choice?.shownUntil}
          was={choice?.was?.scenario}
          hasDetails={choice?.allLanes}
          showsAllSteps={choice?.showsAllFaults}
          live={navigation?.live}
          onSelect={navigation?.onSelect}
          onEdit={props.onEditSteps}
        />
        {linesOf(run, head, (variant) => variants.includes(variant))}
      </div>
      <div className="timelines-footer">
        <div className="timelines-last-row below-steps">{footer?.zoom}</div>
      </div>
    </>
  )
}

/** One line for each variant that is not drawn. */
const linesOf = (run: StoredRun, head: Head, isDrawn: (variant: number) => boolean) => (
  <div className="other-variants">
    {run.traces.map((_, variant) => !isDrawn(variant) && <Fragment key={variant}>{head(variant, true)}</Fragment>)}
  </div>
)

const isCut = (run: StoredRun, choice: PictureProps['choice'], variant: number): boolean =>
  shownUntilOf(run, choice?.shownUntil, variant) < Infinity

const headsOf = (run: StoredRun, choice: PictureProps['choice']) => (variant: number, isLine: boolean) => (
  <Band
    {...{ variant, isLine }}
    {...bandContentOf(run, variant, {
      was: choice?.was,
      hasResultLane: !isLine && !isStepBased(run.scenario),
      hidesResult: isCut(run, choice, variant),
    })}
  />
)
