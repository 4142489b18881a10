// A timeout has two sides: a short one gives up on a passing delay, and a long one is slow to notice a real failure. The
// picture shows only one of them. So after the user has edited a timeout, this line tests the other side in the
// background, and says what the edit costs or gains there. Its sentence starts with "Drawback:" or "Benefit:".

import type { ReactNode } from 'react'
import { useMemo } from 'react'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import { describeOtherSide, findTimeoutEdits, type TimeoutEdit } from '../../analysis/sweep/sides/otherSide.ts'
import { isComparable } from '../../base/scenario/link/was.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useExperiment } from '../frame/useExperiment.ts'
import { type AppState, isDrag, useAppState } from '../state/state.ts'
import { BOTH_SIDES_LABEL, BothSidesLink } from '../sweep/BothSidesLink.tsx'
import { openWithWayBack } from '../sweep/openRun.ts'

export function OtherSide({
  timeoutEdit,
  children,
}: {
  readonly timeoutEdit: TimeoutEdit
  readonly children: ReactNode
}) {
  const run = useAppState(selectUpToDateRun)
  const startTest = useMemo(() => {
    if (!run) return undefined
    return () => describeOtherSide(run.model, timeoutEdit)
  }, [run, timeoutEdit])
  // This runs the trials in the workers, and starts over whenever it gets another function.
  const outcome = useExperiment(startTest)

  if (!run) return null
  const { result, error } = outcome
  const errorText = error && `The test for benefits and drawbacks failed: ${error}`
  // The line is there while the test runs, so that the picture moves together with the edit's result, and not later.
  const pendingText = 'result' in outcome ? '' : 'Testing for a benefit or a drawback…'
  const text = result ?? errorText ?? pendingText
  return (
    <small className="other-side">
      <span>
        {withNonBreakingSpaces(text)} {children}
      </span>{' '}
      <BothSidesLink
        scenario={run.scenario}
        timeout={timeoutEdit.sides.timeout}
        variant={timeoutEdit.variant}
        label={text ? BOTH_SIDES_LABEL : 'What if your edited timeout is shorter or longer?'}
        onOpen={(chart) => openWithWayBack(chart, 'Your edit')}
      />
    </small>
  )
}

/** Returns the run, unless the user is dragging or the run of their last edit has not arrived yet. */
function selectUpToDateRun({ run: drawnRun, draft, gesture }: AppState): AppState['run'] {
  const run = drawnRun && ownRunOf(drawnRun)
  const isUpToDate = run?.scenario === draft.scenario && !isDrag(gesture)
  return isUpToDate ? run : undefined
}

/**
 * Returns the edit of a timeout, as a change from the baseline. If several were edited, it is the one that the user has
 * changed last, or else the first one. For example, after edits from 30 s to 20 s and then to 10 s, it is 30 s to 10 s.
 */
export function findLatestTimeoutEdit(
  { past }: AppState,
  scenario: Scenario,
  baselineScenario: Scenario,
): TimeoutEdit | undefined {
  const allEdits = findTimeoutEdits(scenario, baselineScenario)
  // `past` has the steps of Undo, so this is the scenario before the last edit.
  const previousScenario = past.at(-1)?.draft.scenario
  if (!previousScenario || !isComparable(previousScenario, scenario)) return allEdits.at(0)

  const lastStep = findTimeoutEdits(scenario, previousScenario).at(0)
  if (!lastStep) return allEdits.at(0)
  const editOfLastStep = allEdits.find(
    ({ sides, to }) => sides.timeout === lastStep.sides.timeout && to === lastStep.to,
  )
  return editOfLastStep ?? allEdits.at(0)
}
