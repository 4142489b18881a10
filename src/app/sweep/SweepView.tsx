// The picture of the Sweep tab, which runs the scenario for many values of an input. It has one of three forms:
//
// - A `curve` shows one measure, such as how long writes stop for each request timeout from 2 s to 32 s.
// - A `sweep` shows which values meet the scenario's requirements.
// - `SidesView` helps to choose a timeout that is neither too short nor too long.
//
// The results come from the store `useSweep`. After an edit, it keeps the earlier result and marks it as outdated.

import { useEffect, useLayoutEffect, useRef } from 'react'
import { loadPart } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { choicesOfLabs } from '../choose/useShownChoice.ts'
import { reportDrawn } from '../state/run.ts'
import type { StoredRun } from '../state/state.ts'
import { finishedSweep, followScenario, useSweep } from '../state/sweep.ts'
import { useShowsSides } from '../state/sweepTab.ts'
import { Curves } from './Curves.tsx'
import { SidesView } from './sides/SidesView.tsx'
import './sweep.css'

// These parts of the tab are exported from here, so that they load in the same script and appear together.
export { SweepAnswer } from './SweepAnswer.tsx'
export { SweepResult } from './SweepResult.tsx'
export { SidesBand } from './sides/SidesBand.tsx'
export { SidesColumn } from './sides/SidesColumn.tsx'
export { SidesHeadline, SidesTitle } from './sides/SidesHeadline.tsx'

/** Loads the sentences of a lab's timeouts, and the list of all timeouts. */
export const loadTimeouts = (lab: Scenario['lab']): Promise<unknown> =>
  Promise.all([loadPart(lab, 'tradeOffs'), choicesOfLabs.load()])

/** A view that is embedded in another page cannot be edited. */
type Props = { readonly run: StoredRun; readonly isEmbedded?: boolean | undefined }

/** The sweep runs while this is shown. */
export function SweepView({ run, isEmbedded = false }: Props) {
  const { isOutdated, problems } = useSweep()
  const isFinished = useSweep((state) => finishedSweep(state) !== undefined)

  const showsSides = useShowsSides()
  const root = useRef<HTMLDivElement>(null)
  const hadFocus = useRef(false)
  // This computes the results, and again after each edit, until the view is unmounted.
  useLayoutEffect(followScenario, [])

  // `reportDrawn` marks the document as ready.
  const hasPicture = !isOutdated || problems.length > 0
  useEffect(() => {
    if (hasPicture) reportDrawn(run)
  }, [hasPicture, run])

  // The control that switches to the other view is removed with its own view. The focus then moves to the new one.
  // biome-ignore lint/correctness/useExhaustiveDependencies: it must run when the view changes.
  useLayoutEffect(() => {
    const isFocusLost = hadFocus.current && document.activeElement === document.body
    if (isFocusLost) root.current?.querySelector<HTMLElement>('select, button')?.focus()
  }, [showsSides])
  return (
    <div
      ref={root}
      className="sweep"
      aria-busy={problems.length === 0 && !isFinished}
      onFocusCapture={() => {
        hadFocus.current = true
      }}
    >
      {showsSides ? <SidesView isEmbedded={isEmbedded} /> : <Curves run={run} isEmbedded={isEmbedded} />}
    </div>
  )
}
