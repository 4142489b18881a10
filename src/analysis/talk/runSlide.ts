// A slide of a scenario, and the part of its run that it draws.
//
// For example, the slide "Kafka 2.6 · at 127 s" has the kind `event`, and its view has the playhead at 127 s. So it draws
// Kafka 2.6 up to then, and hides Kafka 4.4. With a shorter timeout, nothing happens at 127 s. The slide then becomes the
// automatic step that has its place in the new run.

import type { PresentedStep, View } from '../../base/scenario/declared/view.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { SlideDetails, SlideKind } from '../../base/talk/talk.ts'
import type { DocumentAddress } from '../documents/address.ts'
import { type AutomaticStep, indexOfPlace } from '../present/automaticSteps.ts'
import type { Compared } from '../results/result.ts'
import type { ShownRun } from '../results/view.ts'

export type RunSlide = SlideDetails & {
  /** It has neither a view nor steps. */
  readonly scenario: Scenario
  readonly view: View | undefined
  readonly claim?: DocumentAddress | undefined
}

const AUTOMATIC_KINDS: readonly (SlideKind | undefined)[] = [
  'situation',
  'live',
  'event',
  'result',
  'machine',
  'answer',
]

export const isAutomaticKind = (kind: SlideKind | undefined): kind is AutomaticStep['kind'] =>
  AUTOMATIC_KINDS.includes(kind)

/** Returns the slide that shows an automatic step. `base` has the keys that choose the run and its lanes. */
export function slideOfStep(step: AutomaticStep, scenario: Scenario, base: View): RunSlide {
  const { kind, caption, text, position, range, tab, playhead, variant, event = 0, shownUntil } = step
  const view: { -readonly [Key in keyof View]: View[Key] } = {
    ...base,
    range: [Math.floor(range.from), Math.ceil(range.to)],
  }
  if (tab) view.tab = tab
  // A system that is never healthy is shown before its run starts.
  const isBeforeRun = kind === 'situation' && shownUntil?.every((at) => at < 0)
  if (playhead !== undefined && !isBeforeRun) view.playhead = playhead
  if (variant !== undefined) view.selected = [variant, event]
  // The answer has the headline.
  return kind === 'answer'
    ? { scenario, view, kind }
    : { scenario, view, kind, label: caption, sentence: text, position }
}

/** Returns the automatic step that a slide was made from, with its own values. Undefined for any other slide. */
export function stepOfSlide(slide: RunSlide, run: ShownRun, [firstVariant]: Compared): AutomaticStep | undefined {
  const { kind, label = '', sentence = '', position = 0, view = {} } = slide
  if (!isAutomaticKind(kind)) return undefined
  const { playhead, selected } = view
  const [from, to] = view.range ?? [view.from ?? 0, view.to ?? run.until]
  const [variant, event] = selected ?? []
  const drawnUntil = kind === 'result' ? Infinity : (playhead ?? -1)
  const hidesRest = kind === 'situation' || kind === 'event' || kind === 'result'
  const shownUntil = run.traces.map((_, index) => (index === (variant ?? firstVariant) ? drawnUntil : -1))
  return {
    ...{ kind, caption: label, text: sentence, event, position, range: { from, to } },
    ...(variant !== undefined && { variant }),
    tab: view.tab === 'review' ? undefined : view.tab,
    playhead: kind === 'situation' ? (playhead ?? 0) : playhead,
    shownUntil: hidesRest ? shownUntil : undefined,
  }
}

/** Returns the one among the automatic steps of a run with other values that takes the place of a step. */
export function findCounterpart(step: AutomaticStep, steps: readonly AutomaticStep[]): AutomaticStep {
  const counterpart = steps[indexOfPlace(steps, step)]
  return counterpart.kind === step.kind ? { ...counterpart, tab: step.tab } : counterpart
}

/**
 * Returns the slide of one of the `steps` that a link or a file of a scenario can have. `scenario` has the values of that
 * step, and `base` the keys that choose its run and its lanes.
 */
export function slideOfStoredStep(
  steps: readonly PresentedStep[],
  index: number,
  scenario: Scenario,
  base: View,
): RunSlide {
  const { kind, caption, text, view: own = {}, sharesAxis } = steps[index]
  const view = { ...base, ...(sharesAxis ? withSharedAxis(own, steps) : own) }
  if (!kind) return { scenario, view, kind: 'step', caption: text }
  if (kind === 'answer' || kind === 'verdicts')
    return { scenario, view, kind, label: caption, sentence: text || undefined }
  const isOfSameStory = (other: PresentedStep): boolean =>
    other.kind === 'event' && other.view?.selected?.[0] === own.selected?.[0]
  return {
    scenario,
    view,
    kind,
    label: caption,
    sentence: text,
    position: steps.slice(0, index).filter(isOfSameStory).length,
  }
}

/** With one range for all steps, a wait that one of them shortens also looks shorter. */
function withSharedAxis(own: View, steps: readonly PresentedStep[]): View {
  const views = steps.filter(({ sharesAxis }) => sharesAxis).map(({ view }) => view)
  const from = Math.min(...views.map((view) => view?.from ?? 0))
  const to = Math.max(...views.map((view) => view?.to ?? 0))
  const { from: _from, to: _to, ...rest } = own
  return from < to ? { ...rest, range: [from, to] } : own
}
