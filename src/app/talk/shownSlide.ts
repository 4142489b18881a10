// Turns what the page shows into a slide, and a slide into its stored form.

import { titleWithChanges } from '../../analysis/results/comparison/proposal.ts'
import type { RunSlide } from '../../analysis/talk/runSlide.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import type { View } from '../../base/scenario/declared/view.ts'
import { setSteps, setUntil, setView } from '../../base/scenario/edit/edit.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { AddressSlide, TalkSlide, TextSlide } from '../../base/talk/talk.ts'
import { writeAddress } from '../state/route.ts'
import type { AppState } from '../state/state.ts'
import { scenarioWithView } from '../state/view/storedView.ts'

/** Returns a scenario without its view and its steps. */
export const valuesOf = (scenario: Scenario): Scenario => setSteps(setView(scenario, undefined), [])

export function slideOfState(state: AppState): RunSlide {
  const scenario = scenarioWithView(state)
  return { scenario: valuesOf(scenario), view: { ...scenario.view, ...findRunKeys(state) } }
}

/** Returns the keys of a view that say which run is drawn, and which of its variants and lanes. */
export function findRunKeys(state: AppState): View {
  const { question, provisional, pinned, was, compared, situation, drawnRun } = scenarioWithView(state).view ?? {}
  // Right after a scenario is opened, the run is still that of the one before.
  const run = state.run?.openings === state.openings ? state.run : undefined
  // The table chooses no run during a presentation, so a slide names the one that it has chosen.
  const keys = {
    question,
    provisional,
    pinned,
    was,
    compared,
    situation,
    drawnRun: run?.chosenCase?.index ?? drawnRun,
  }
  return Object.fromEntries(Object.entries(keys).filter(([, value]) => value !== undefined))
}

/** Returns the scenario of a slide with its view, without what is beyond the end of its run. */
const scenarioOfSlide = ({ scenario, view }: RunSlide): Scenario => setUntil(setView(scenario, view), scenario.until)

/** Two pictures of one scenario need different names in the list. */
function writeLabel({ scenario, view }: RunSlide): string {
  const title = titleWithChanges(scenario, { marksEdits: true })
  return view?.tab ? `${title} · ${capitalize(view.tab)}` : title
}

export function toAddressSlide(slide: RunSlide): AddressSlide {
  const { scenario: _scenario, view: _view, claim, label = writeLabel(slide), ...details } = slide
  const address = writeAddress({ route: { screen: 'lab', claim }, link: encode(scenarioOfSlide(slide)) })
  return { ...details, label, address }
}

export const toTalkSlide = (slide: RunSlide | TextSlide): TalkSlide =>
  'scenario' in slide ? toAddressSlide(slide) : slide
