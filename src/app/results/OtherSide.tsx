import { useMemo } from 'react'
import { describeOtherSide, type TimeoutEdit, timeoutEditsOf } from '../../analysis/sweep/sides/otherSide.ts'
import { isComparable } from '../../base/scenario/link/was.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useLabPart } from '../controls/useLabPart.ts'
import { useExperiment } from '../frame/useExperiment.ts'
import { type AppState, appState, isDrag, useAppState } from '../state/state.ts'
import { baselineScenarioIn } from '../state/view/baseline.ts'
import { BothSidesLink } from '../sweep/BothSidesLink.tsx'
import { openWithWayBack } from '../sweep/openRun.ts'

/** Of several edited timeouts, the one that the last step has changed. */
function lastEditIn({ past }: AppState, scenario: Scenario, was: Scenario): TimeoutEdit | undefined {
  const edits = timeoutEditsOf(scenario, was)
  const previous = past.at(-1)?.draft.scenario
  const [latest] = previous && isComparable(previous, scenario) ? timeoutEditsOf(scenario, previous) : []
  return edits.find(({ sides, to }) => sides.timeout === latest?.sides.timeout && to === latest.to) ?? edits.at(0)
}

/** After an edit of a timeout: what it costs or gains on the side that the picture does not show. */
export function OtherSide() {
  const run = useAppState(({ run, draft, gesture }) =>
    run?.scenario === draft.scenario && !isDrag(gesture) ? run : undefined,
  )
  const was = useAppState(baselineScenarioIn)
  const isDeclared = useLabPart(run?.scenario.lab, 'tradeOffs') !== undefined
  const last = useMemo(
    () => (run && was && isDeclared ? lastEditIn(appState(), run.scenario, was) : undefined),
    [run, was, isDeclared],
  )
  const { result, error } = useExperiment(
    useMemo(() => run && last && (() => describeOtherSide(run.model, last)), [run, last]),
  )
  const text = result ?? (error && `The test of the other side failed: ${error}`)
  if (!run || !last) return null
  return (
    <small className="other-side">
      <span title={text}>{text && withNonBreakingSpaces(text)}</span>{' '}
      <BothSidesLink
        scenario={run.scenario}
        timeout={last.sides.timeout}
        variant={last.variant}
        onOpen={(chart) => openWithWayBack(chart, 'Your edit')}
      />
    </small>
  )
}
