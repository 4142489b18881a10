// Reads the addresses of a talk's slides, and loads the labs that they need.

import { listClosingSlides, slideOfClaim, type VerdictSlide } from '../../analysis/documents/verdictSlide.ts'
import { parseFigureAddress } from '../../analysis/learn/figures/address.ts'
import type { FigureState } from '../../analysis/learn/figures/state.ts'
import { type RunSlide, slideOfStoredStep } from '../../analysis/talk/runSlide.ts'
import { draftProblemsOf } from '../../base/scenario/draftProblems.ts'
import { loadAll } from '../../base/scenario/labs.ts'
import { encode } from '../../base/scenario/link/link.ts'
import { decodeStepValues } from '../../base/scenario/link/stepValues.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { describeDamage, LIST_KINDS, type TalkSlide, type TextSlide } from '../../base/talk/talk.ts'
import { findLeadingClaim, leadingClaimOf } from '../documents/useOpenClaim.ts'
import { loadPage, readWithLab } from '../state/loadPage.ts'
import { readAddress } from '../state/route.ts'
import { readScenarioAt } from '../state/scenarioLink.ts'
import { labRoute } from '../state/shownRoute.ts'
import type { AppState } from '../state/state.ts'
import { findRunKeys, slideOfState, valuesOf } from './shownSlide.ts'

export type FigureSlide = { readonly figure: FigureState; readonly caption: string | undefined }

/** A slide that cannot be read is a text that says so. */
export type OpenedSlide = RunSlide | FigureSlide | (TextSlide & { readonly isDamaged?: true })

/** Rejects if a script cannot be fetched. */
export async function openSlides(slides: readonly TalkSlide[]): Promise<OpenedSlide[]> {
  return shareScenarios(await Promise.all(slides.map(openSlide)))
}

async function openSlide(slide: TalkSlide, index: number): Promise<OpenedSlide> {
  const asDamaged = (text: string): OpenedSlide => ({ heading: describeDamage(index), text, isDamaged: true })
  if ('damaged' in slide) return asDamaged('Copy the whole link again, or ask the sender for the HTML file.')
  if ('heading' in slide) return slide

  const { address: text, ...details } = slide
  const address = readAddress(text)
  const { route, link } = address
  if (route.screen === 'learn') {
    await loadAll('lab')
    const { state, problems } = parseFigureAddress(route.place)
    return problems.length > 0 ? asDamaged(problems.join('\n')) : { figure: state, caption: details.caption }
  }
  const isOfLab = route.screen === 'lab' && link !== '' && link !== 'review'
  if (!isOfLab) return asDamaged(NO_SLIDE)
  const decoded = await readScenarioAt(address)
  if ('problem' in decoded) return asDamaged('Its link is incomplete, or comes from a newer version of Timeout Lab.')
  const { scenario } = decoded
  await loadPage(scenario.lab)
  if (scenario.view?.tab === 'review' || draftProblemsOf(scenario).length > 0) return asDamaged(NO_SLIDE)
  return { ...details, scenario: valuesOf(scenario), view: scenario.view, claim: route.claim }
}

const NO_SLIDE = 'Its address has neither a scenario that can run nor a figure.'

/** Gives the slides with equal values the same object, by which an edit of one finds the others. */
function shareScenarios(slides: readonly OpenedSlide[]): OpenedSlide[] {
  const byLink = new Map<string, Scenario>()
  return slides.map((slide) => {
    if (!('scenario' in slide)) return slide
    const link = encode(slide.scenario)
    if (!byLink.has(link)) byLink.set(link, slide.scenario)
    return { ...slide, scenario: byLink.get(link) ?? slide.scenario }
  })
}

/** Returns the `steps` of the user's scenario as slides. A step whose own values cannot be read has the scenario's. */
export async function openStoredSteps(state: AppState): Promise<OpenedSlide[]> {
  const { steps = [] } = state.draft.scenario
  const own = slideOfState(state)
  const slides: RunSlide[] = findLeadingClaim() ? [{ ...own, kind: 'claim', claim: labRoute().claim }] : []
  for (const [index, { values }] of steps.entries()) {
    const decoded = await readWithLab(() => decodeStepValues(values))
    const scenario = 'scenario' in decoded ? valuesOf(decoded.scenario) : own.scenario
    const hasOwnValues = encode(scenario) === encode(own.scenario)
    slides.push(slideOfStoredStep(steps, index, scenario, hasOwnValues ? findRunKeys(state) : {}))
  }
  return shareScenarios(slides)
}

/** Returns the list that a slide draws in place of its run, if it has one. */
export function findList({ kind, scenario, view, claim, sentence }: RunSlide): VerdictSlide | undefined {
  if (!LIST_KINDS.some((each) => each === kind)) return undefined
  const leading = kind === 'claim' ? leadingClaimOf(claim, scenario, view?.compared) : undefined
  const list = leading ? slideOfClaim(leading) : listClosingSlides(scenario).find((each) => each.kind === kind)
  return list && { ...list, text: sentence ?? list.text }
}
