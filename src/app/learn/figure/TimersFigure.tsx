// All timers of a run, nested, beside the help of the selected one. It reads no store, so its owner says what a choice
// or a drag does:
//
//   <TimersFigure figure={figure} scenario={scenario} run={run} measure="slowest" timer="request" onValue={set} … />

import { type ReactNode, useMemo, useRef, useState } from 'react'
import type { FigureContents } from '../../../analysis/learn/figures/figure.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { FaultInterval } from '../../../drawing/timeline/faults/interval.ts'
import type { FaultEdits } from '../../picture/faults.ts'
import type { Grips } from '../../picture/grips.ts'
import { useNavigation } from '../../picture/navigation.ts'
import { Picture, type PictureProps } from '../../picture/Picture.tsx'
import type { StoredRun } from '../../state/state.ts'
import type { WayBack } from '../../state/wayBack.ts'
import { TimerHelpPanel } from '../../timer/TimerHelpPanel.tsx'
import { OtherTimeoutHelp, OtherTimeouts } from './OtherTimeouts.tsx'
import './timersFigure.css'

type Props = Pick<PictureProps, 'onDrawn'> & {
  readonly figure: FigureContents
  /** The present values. They can be ahead of the run, but have its situation and its release. */
  readonly scenario: Scenario
  readonly run: StoredRun
  /** The id of the measure whose wait the timers are about. */
  readonly measure: string
  /** The length in ms of the run without edits. */
  readonly usualUntil?: number
  /** The id of the selected timer. */
  readonly timer: string
  readonly onTimer: (id: string) => void
  readonly onValue: (input: string, value: number) => void
  /** `index` is that of the fault in the world. */
  readonly onFault: (index: number, times: FaultInterval) => void
  /** The end of a drag, or of another edit. */
  readonly onGestureEnd?: () => void
  /** A click on a fault's bar. */
  readonly onOpenFault?: () => void
  /** The way back from an example that the help opens. */
  readonly wayBack?: () => WayBack
  /** A line below the legend, what follows the picture, and what follows the help. */
  readonly caption?: ReactNode
  readonly below?: ReactNode
  readonly aside?: ReactNode
}

/** A run that is this many times shorter than the axis gets a shorter one. */
const MAX_SPARE = 4

/** The end of the axis in ms. It is the usual one while that fits the run, and it does not move during a drag. */
function useAxisEnd(until: number, usual: number, isDragging: boolean): number {
  const end = useRef(usual)
  if (!isDragging) end.current = until <= usual && MAX_SPARE * until > usual ? usual : until
  return end.current
}

export function TimersFigure({ figure, scenario, run, timer, onValue, onFault, onDrawn, wayBack, ...props }: Props) {
  const [isDragging, setDragging] = useState(false)
  const until = useAxisEnd(run.until, props.usualUntil ?? run.until, isDragging)
  const drawn = useMemo(() => ({ ...run, drawnUntil: Math.max(until, run.until) }), [run, until])
  const navigation = useNavigation(run, until)
  const choice = useMemo(() => ({ nested: figure.timers, hasResult: true }), [figure])
  const question = useMemo(() => ({ measure: props.measure, timers: [] }), [props.measure])
  const other = figure.others.find(({ id }) => id === timer)
  const side = useRef<HTMLDivElement>(null)
  const beforeDrag = useRef<Scenario>(undefined)
  const endDrag = (): void => {
    beforeDrag.current = undefined
    setDragging(false)
    props.onGestureEnd?.()
  }
  const grips: Grips = {
    has: (_, key) => Object.hasOwn(figure.keys, key),
    scenario: () => scenario,
    set({ input, value }, { kind }) {
      setDragging(kind === 'drag')
      onValue(input.id, value)
    },
    end: endDrag,
  }
  const gripsInPicture: Grips = {
    ...grips,
    set(change, gesture) {
      // 2 timers can share a key. If one of them is selected, it stays so.
      const selected = run.model.timers?.(scenario, 0).find(({ id }) => id === timer)
      const edited = figure.keys[change.input.id]
      if (edited && (other || selected?.input !== change.input.id)) props.onTimer(edited)
      return grips.set(change, gesture)
    },
  }
  const faults: FaultEdits = {
    scenario: () => scenario,
    setTimes([index], times, { kind }) {
      beforeDrag.current ??= scenario
      setDragging(kind === 'drag')
      onFault(index, times)
    },
    open: () => props.onOpenFault?.(),
    endGesture: endDrag,
    cancelGesture() {
      for (const [index, { at, until }] of beforeDrag.current?.world.faults.entries() ?? [])
        onFault(index, { at, until })
      endDrag()
    },
  }
  const select = (id: string): void => {
    props.onTimer(id)
    // In a narrow window, the help is below the picture.
    side.current?.querySelector('h2')?.scrollIntoView({ block: 'nearest' })
  }
  return (
    <div className="timers-figure">
      <div className="timers-figure-picture">
        <Picture
          run={drawn}
          {...{ question, choice, navigation, faults, onDrawn }}
          grips={gripsInPicture}
          selectedTimer={timer}
          onTimer={select}
        />
        {props.caption}
        <OtherTimeouts others={figure.others} selected={timer} onSelect={select} />
        {props.below}
      </div>
      <div className="timers-figure-side" ref={side}>
        {other ? (
          <OtherTimeoutHelp {...{ scenario, other, wayBack }} />
        ) : (
          <TimerHelpPanel {...{ scenario, timer, grips, wayBack }} variant={0} isIllustration />
        )}
        {props.aside}
      </div>
    </div>
  )
}
