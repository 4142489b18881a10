// The steps that present a run: the situation, the story of each compared variant, and the answer.
//
// The situation is the cluster while it is still healthy. A step says how much of each variant is drawn, so a class can predict the next one. For 2 offline servers, Kafka 2.6 is
// drawn up to 0 s, 127 s and 254 s, and then whole, without Kafka 4.4. That follows on an axis of its own, and the last
// steps have both. Events whose captions would have the same time are one step.

import { groupBy } from '../../base/core/groupBy.ts'
import { lengthOf, type Range } from '../../base/core/range.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { View } from '../../base/scenario/declared/view.ts'
import { invitationAt, isLive } from '../../base/scenario/findPreset.ts'
import { headlineText } from '../answer/headline.ts'
import { headlineOf } from '../answer/lead.ts'
import { asHeading, variantName } from '../results/headline/variantNames.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { isExactIn } from '../results/measures.ts'
import type { Compared } from '../results/result.ts'
import { formatInstantColumn, isStepBased } from '../results/text/instantText.ts'
import { initialRange, type ShownRun } from '../results/view.ts'
import { extentOf } from '../results/waits/extent.ts'
import { machineStepOf } from './machineStep.ts'
import { lastHealthyInstantOf, openingQuestionOf, writeOpeningCaption } from './situation.ts'
import { type ToldEvent, toldEventsOf } from './toldEvents.ts'

type Tab = Exclude<View['tab'], 'review'>

/** Times are in ms. */
export type AutomaticStep = {
  /** `live` is the situation of a system to break, which can be played. `result` shows the whole run of a variant, and `machine` the state machines of both. */
  readonly kind: 'situation' | 'live' | 'event' | 'result' | 'machine' | 'answer'
  /** The line above the text: the situation, or the variant and the time. */
  readonly caption: string
  readonly text: string
  /** The variant that is told, the step's index among those of that variant, and its last event. */
  readonly variant?: number
  readonly position?: number
  readonly event?: EventIndex | undefined
  /** The milestones that the step tells, alone or folded. */
  readonly milestones?: ToldEvent['milestones']
  readonly tab: Tab
  readonly range: Range
  readonly playhead: number | undefined
  /** For each variant, the time up to which it is drawn. Undefined if the step hides nothing. */
  readonly shownUntil: readonly number[] | undefined
}

/** The picture that is presented. `range` is an axis that edits have kept. */
type Picture = { readonly compared: Compared; readonly tab?: Tab; readonly range?: Range | undefined }

/** A sweep is the answer, so the story before it is on the timeline. Cluster shows one instant, so its answer is there too. */
export function automaticStepsOf(run: ShownRun, { compared, tab: opened, range: kept }: Picture): AutomaticStep[] {
  const variants = compared.filter((variant) => variant !== undefined)
  const measure = chooseMainMeasure(run)
  const tab = opened === 'sweep' ? undefined : opened
  const usual = kept ?? initialRange(run, compared) ?? { from: 0, to: run.until }
  const events = variants.map((variant) => toldEventsOf(run, variant, measure, usual.to))
  const times = events.flat().map(({ at }) => at)
  const range = times.reduce((wide, at) => widenedTo(wide, at, run.until), usual)
  const healthyAt = lastHealthyInstantOf(run, variants[0], measure, times)
  const situation: AutomaticStep = {
    kind: 'situation',
    caption: writeOpeningCaption(run, variants),
    text: openingQuestionOf(run.scenario, measure),
    tab: 'cluster',
    range: movedTo(range, Math.max(healthyAt, 0), run.until),
    playhead: Math.max(healthyAt, 0),
    shownUntil: run.traces.map(() => -1).with(variants[0], healthyAt),
  }
  const live: AutomaticStep = {
    ...situation,
    kind: 'live',
    range: { from: 0, to: run.until },
    playhead: 0,
    shownUntil: undefined,
  }
  const first = tab === 'cluster' && isLive(run.scenario) ? live : situation
  const invitation = first === live && invitationAt(run.scenario, run.until)
  if (invitation) return [{ ...live, text: `${live.text} ${invitation}.` }]
  const told = variants.flatMap((variant, n) => {
    const instants = events[n].map(({ at }) => at)
    const resultEndAt = extentOf(run, variant, measure)?.to ?? range.to
    const eventRange = zoomToStory(run, range, instants, kept !== undefined)
    const resultRange = zoomToStory(run, range, [...instants, resultEndAt], kept !== undefined)
    return momentsOf(run, variant, events[n], resultRange).map((moment, position) => ({
      ...moment,
      variant,
      position,
      tab,
      range: movedTo(moment.kind === 'result' ? resultRange : eventRange, moment.playhead, run.until),
      shownUntil: run.traces.map(() => -1).with(variant, moment.kind === 'result' ? Infinity : moment.playhead),
    }))
  })

  const whole = { tab: opened === 'cluster' ? undefined : opened, range, playhead: undefined, shownUntil: undefined }
  const machine = machineStepOf(run, compared)
  const comparison: AutomaticStep[] = machine ? [{ ...whole, ...machine, kind: 'machine', tab: 'cluster' }] : []
  return [first, ...told, ...comparison, { ...situation, ...whole, kind: 'answer' }]
}

type Moment = Pick<AutomaticStep, 'kind' | 'caption' | 'text' | 'event' | 'milestones'> & { readonly playhead: number }

function momentsOf(run: ShownRun, variant: number, steps: readonly ToldEvent[], range: Range): Moment[] {
  const name = asHeading(variantName(run.scenario, variant))
  const instants = steps.map(({ at }) => at)
  const times = formatInstantColumn(run.scenario, instants, isExactIn(run.scenario))
  const moments = [...groupBy(steps, (step) => times[steps.indexOf(step)])].map(
    ([time, events]): Moment => ({
      kind: 'event',
      caption: `${name} · at ${time}`,
      text: [...new Set(events.map(({ text }) => text))].join(' '),
      event: events.findLast(({ event }) => event >= 0)?.event,
      playhead: events[events.length - 1].at,
      milestones: events.flatMap(({ milestones }) => milestones),
    }),
  )
  // The result of the only variant is the answer.
  if (run.traces.length === 1) return moments
  const text = `${headlineText(headlineOf(run, [variant]))}.`
  const playhead = Math.max(Math.min(Math.floor(range.to), run.until), ...instants)
  return [...moments, { kind: 'result', caption: `${name} · the result`, text, playhead }]
}

/** A zoomed axis is this many times as long as the story, which leaves room for the labels after it. */
const ZOOM_ROOM_FACTOR = 1.5
/** An axis that edits have kept shows what they change, but only while the story fills this much of it. */
const LEAST_SHARE_OF_KEPT_AXIS = 0.1

/** Returns the start of the range that has a variant's story. All its events share it, so that the axis stays still. */
function zoomToStory(run: ShownRun, range: Range, instants: readonly number[], isKept: boolean): Range {
  const lastAt = Math.max(range.from, ...instants)
  if (isKept && lastAt - range.from >= LEAST_SHARE_OF_KEPT_AXIS * lengthOf(range)) return range
  if (lastAt === range.from || isStepBased(run.scenario)) return range
  const to = Math.ceil(range.from + ZOOM_ROOM_FACTOR * (lastAt - range.from))
  return { from: range.from, to: Math.min(to, range.to) }
}

/** The room after an event that widens the axis, as a fraction of the axis. */
const MARGIN = 0.05

const widenedTo = ({ from, to }: Range, at: number, until: number): Range => ({
  from: Math.min(from, at),
  to: at > to ? Math.min(Math.ceil(at + MARGIN * (at - from)), until) : to,
})

/** Returns a range of the same length that has the instant `at`. */
function movedTo(range: Range, at: number, until: number): Range {
  if (range.from <= at && at <= range.to) return range
  const length = Math.ceil(lengthOf(range))
  const from = Math.max(Math.min(Math.round(at - length / 2), until - length), 0)
  return { from, to: from + length }
}

/**
 * The index of the step that takes the place of one from an earlier run: that with the same sentence, or else the nearest
 * of its variant. An event stays an event if it can, so that an edit does not show the result early.
 */
export function indexOfPlace(steps: readonly AutomaticStep[], place: AutomaticStep): number {
  const ofVariant = steps.filter(({ variant }) => variant === place.variant)
  const ofKind = ofVariant.filter(({ kind }) => kind === place.kind)
  const same = ofKind.filter(({ text }) => text === place.text)
  const distanceOf = ({ position = 0 }: AutomaticStep): number => Math.abs(position - (place.position ?? 0))
  const candidates = [same, ofKind, ofVariant].find(({ length }) => length > 0)
  return candidates ? steps.indexOf(candidates.reduce((a, b) => (distanceOf(b) < distanceOf(a) ? b : a))) : 0
}
