// Puts the slides of a talk into the app state, one at a time, for the player and for the exports.
//
// A slide opens its scenario as its address would, but without a step of Undo. For example, the presenter shortens a timeout
// on slide 3. Slide 4 has the same scenario, so it opens with that timeout too. Its stored moment and sentence are about the
// longer one, so it gets others from the new run.

import { create } from 'zustand'
import type { LeadingClaim } from '../../analysis/export/snapshot.ts'
import type { AutomaticStep } from '../../analysis/present/automaticSteps.ts'
import { findCounterpart, isAutomaticKind, type RunSlide, stepOfSlide } from '../../analysis/talk/runSlide.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import type { View } from '../../base/scenario/declared/view.ts'
import { setView } from '../../base/scenario/edit/edit.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { leadingClaimOf } from '../documents/useOpenClaim.ts'
import { beginSlides } from '../present/ownState.ts'
import { withSentMessages } from '../present/sentMessages.ts'
import { listAutomaticSteps, showAutomaticStep } from '../present/showAutomaticStep.ts'
import { loadPage } from '../state/loadPage.ts'
import { setStateBeforeSlides, showsSlides, withoutSlides } from '../state/presentedState.ts'
import { comparedIn } from '../state/results.ts'
import { requestRun } from '../state/run.ts'
import {
  type AppState,
  appState,
  endsRun,
  isDrag,
  type StoredRun,
  setAppState,
  stateWhere,
  useAppState,
} from '../state/state.ts'
import { changeView } from '../state/view/changeView.ts'
import { applyView, readStoredView } from '../state/view/storedView.ts'
import { changedView } from '../state/view/viewState.ts'

/** A slide whose run is in the app state, with the words that are true of that run. */
export type StagedSlide = {
  readonly slide: RunSlide
  readonly isEdited: boolean
  readonly step: AutomaticStep | undefined
  readonly claim: LeadingClaim | undefined
}

export class SlideStage {
  /** Undefined until the run of the wanted slide has arrived. */
  readonly useStaged = create<StagedSlide | undefined>()(() => undefined)
  /** The presenter's values, by those of the slides. */
  private readonly edits = new Map<Scenario, Scenario>()
  private isActive = false
  private wanted: RunSlide | undefined
  /** The slide whose scenario the app state has. */
  private opened: RunSlide | undefined

  /** Puts the user's own scenario aside. Returns the function that brings it back. */
  begin(): () => void {
    const endSlides = beginSlides()
    const unsubscribe = useAppState.subscribe((state, before) => this.follow(state, before))
    this.isActive = true
    return () => {
      if (!this.isActive) return
      this.isActive = false
      unsubscribe()
      this.wanted = undefined
      this.opened = undefined
      this.useStaged.setState(undefined, true)
      endSlides()
    }
  }

  /** Resolves when the slide is in the app state. It also does if another slide comes first, or if its run fails. */
  async show(slide: RunSlide): Promise<void> {
    this.wanted = slide
    if (this.continuesStory(slide)) {
      this.opened = slide
      if (slide.kind === 'step') showMoment(slide)
      return this.draw()
    }
    const page = await loadPage(slide.scenario.lab)
    if (this.wanted !== slide || !this.isActive || !showsSlides(appState())) return

    const edited = this.edits.get(slide.scenario)
    const scenario = edited ?? slide.scenario
    const openings = appState().openings + 1
    const stored = readStoredView(setView(scenario, edited ? withoutMoment(slide.view) : slide.view), openings)
    // A stored step without a range shows the whole run.
    const picksRange = slide.kind !== 'step' && stored.fitted.picksRange
    const view = changedView(stored, edited ? { baselineScenario: slide.scenario, picksRange: true } : { picksRange })
    this.opened = slide
    this.useStaged.setState(undefined, true)
    setStateBeforeSlides(withoutSlides(appState()), openings)
    setAppState({ draft: { scenario, page, invalidInputs: {} }, view, openings, playing: false, gesture: undefined })
    requestRun('opened')
    await stateWhere(
      (state) => state.openings !== openings || state.run?.openings === openings || endsRun(state.notice),
    )
  }

  /** The steps of one run follow each other without running it again. */
  private continuesStory({ kind, scenario, view }: RunSlide): boolean {
    const last = this.useStaged.getState()?.slide
    if (!last) return false
    const areAutomatic = isAutomaticKind(last.kind) && isAutomaticKind(kind)
    const areStoredSteps = last.kind === 'step' && kind === 'step' && !this.edits.has(scenario)
    if (!areAutomatic && !areStoredSteps) return false
    const listRunKeys = ({ question, compared, drawnRun, situation }: View = {}): unknown[] => [
      question,
      compared,
      drawnRun,
      situation,
    ]
    return last.scenario === scenario && isEqual(listRunKeys(last.view), listRunKeys(view))
  }

  private follow(state: AppState, before: AppState): void {
    const { run, openings, draft } = state
    if (!this.opened || !showsSlides(state) || run?.openings !== openings) return
    const isEdit = draft.scenario !== before.draft.scenario && before.run?.openings === openings
    if (isEdit) this.edits.set(this.opened.scenario, draft.scenario)
    const isEndOfDrag = isDrag(before.gesture) && !isDrag(state.gesture)
    // A running system plays on when it gets a fault.
    const playsOn = this.opened.kind === 'live' && before.run?.openings === openings
    if ((run !== before.run || isEndOfDrag) && !playsOn) this.draw()
  }

  private draw(): void {
    const { run, view, gesture } = appState()
    const slide = this.opened
    if (!run || !slide) return
    const isEdited = this.edits.has(slide.scenario)
    const step = findStep(slide, run, isEdited)
    if (step) {
      changeView({ showsAllFaults: true, realRun: false })
      showAutomaticStep(step, { holdsAxis: isDrag(gesture) })
    } else if (slide.kind === 'lesson') {
      const at = isEdited ? undefined : slide.view?.playhead
      changeView({
        showsAllFaults: true,
        realRun: false,
        shownUntil: at === undefined ? undefined : run.traces.map(() => at),
      })
    }
    const claim = isEdited ? undefined : leadingClaimOf(slide.claim, slide.scenario, view.chosen.compared)
    this.useStaged.setState({ slide, isEdited, step, claim }, true)
  }
}

/** Gives the run that is shown the view of a slide, and keeps what the page has chosen for that run. */
function showMoment({ scenario, view }: RunSlide): void {
  const { chosen, fitted } = appState().view
  const { question, baselineScenario } = chosen
  applyView(setView(scenario, view), { question, baselineScenario, extraTimers: fitted.extraTimers, picksRange: false })
}

function findStep(slide: RunSlide, run: StoredRun, isEdited: boolean): AutomaticStep | undefined {
  const compared = comparedIn(run, appState().view.chosen.compared)
  const step = stepOfSlide(slide, run, compared)
  if (!step) return undefined
  if (!isEdited || step.kind === 'live') return withSentMessages(run, [step])[0]
  return findCounterpart(step, listAutomaticSteps(run, compared, step.kind === 'situation' ? undefined : step.tab))
}

/** Returns a view without the keys that are about one run. */
function withoutMoment(view: View = {}): View {
  const {
    from: _from,
    to: _to,
    range: _range,
    playhead: _playhead,
    selected: _selected,
    drawnRun: _run,
    was: _was,
    ...rest
  } = view
  return rest
}
