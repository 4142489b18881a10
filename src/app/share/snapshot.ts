import { type AnsweredRun, answerOf } from '../../analysis/answer/answer.ts'
import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import type { CardOptions } from '../../analysis/sweep/card.ts'
import { withViewOfCase } from '../../analysis/trials/sharedCases.ts'
import { assert } from '../../base/core/assert.ts'
import { encode } from '../../base/scenario/link/link.ts'
import { findLeadingClaim } from '../documents/useOpenClaim.ts'
import { useAnalysis } from '../state/analysis.ts'
import { currentAnswer, editComparisonIn, isComparison } from '../state/answer.ts'
import { withKnownVerdict } from '../state/proposalTables.ts'
import { comparedIn } from '../state/results.ts'
import { writeAddress } from '../state/route.ts'
import { labRoute } from '../state/shownRoute.ts'
import { appState, type StoredRun } from '../state/state.ts'
import { pictureLanes } from '../state/view/mainLanes.ts'
import { fitsLink, scenarioWithView } from '../state/view/storedView.ts'
import { activeOverlay, cursorTime, selectedEvent, visibleRange } from '../state/view/view.ts'
import { drawnVariantsIn } from '../state/view/visibleLanes.ts'
import { sharedLink, urlOf } from './link.ts'

/** The run that is shown, with its own link. Edits that have not run are left out. Throws if there is no run. */
export function currentSnapshot(): Snapshot {
  const { run } = appState()
  assert(run !== undefined, 'there is no run to export')
  const state = { ...appState(), draft: { ...appState().draft, scenario: ownRunOf(run).scenario, invalidInputs: {} } }
  const claim = findLeadingClaim()
  const link = writeAddress({ route: { screen: 'lab', claim: claim && labRoute().claim }, link: sharedLink(state) })
  const { analysis, advice } = useAnalysis.getState()
  const scenario = scenarioWithView(state)
  return {
    ...run,
    analysis,
    advice: advice?.map((entries) => entries.map(withKnownVerdict)),
    ...findAnswers({ ...run, analysis }),
    claim,
    scenario: run.chosenCase ? withViewOfCase(run.scenario, scenario.view) : scenario,
    groups: run.variants.map(({ group }) => group),
    shown: pictureLanes(state).groups,
    faults: pictureLanes(state).faults,
    drawn: drawnVariantsIn(run, state),
    was: state.baselineRun,
    compared: comparedIn(run, state.view.chosen.compared),
    overlay: activeOverlay(state),
    range: visibleRange(state),
    axis: state.view.chosen.axis,
    cursor: cursorTime(state),
    selected: selectedEvent(state),
    allMessages: state.view.chosen.allMessages,
    url: fitsLink(link) ? urlOf(link) : undefined,
    date: localDate(new Date()),
  }
}

/** A comparison that has no answer yet gets one that says so. */
function findAnswers(run: StoredRun): Pick<AnsweredRun, 'comparison' | 'edit'> {
  const answer = currentAnswer()
  if (isComparison(run)) return { comparison: answer ?? answerOf(run, []) }
  const scenario = editComparisonIn(appState())
  return { edit: scenario && answer && { scenario, answer } }
}

const localDate = (now: Date): string =>
  new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10)

/** The date and the links of the document of a sweep or a review. */
export const documentOptions = (): CardOptions => ({
  date: localDate(new Date()),
  urlOf(scenario) {
    const link = encode(scenario)
    return fitsLink(link) ? urlOf(link) : undefined
  },
})
