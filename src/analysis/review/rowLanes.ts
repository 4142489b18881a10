// The lanes of a row's picture: the faults, and in each band the result and the same timers. Times are in ms, on the
// axis of the row's declaration (rowPicture.ts).

import type { Lane } from '../../base/core/lanes/lane.ts'
import { laneEarlier } from '../../base/core/lanes/shiftLane.ts'
import { lengthOf, totalLengthOf } from '../../base/core/range.ts'
import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import { lowerFirst } from '../../base/core/text/grammar.ts'
import { type Timer, timerWithKey } from '../../base/core/timers.ts'
import { faultsEndOf } from '../../base/runs/plan.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { amountOf } from '../results/measures.ts'
import { faultLaneOf } from '../results/picture/faultLane.ts'
import { pictureOf } from '../results/picture/picture.ts'
import { timersBehind } from '../results/picture/pictureQuestion.ts'
import type { TimelineLanes } from '../results/picture/timelineLanes.ts'
import { waitEndingOf } from '../results/picture/waitEnding.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import type { Run } from '../results/run.ts'
import { measuredWaitOf } from '../results/waits/measuredParts.ts'
import { NOTICED_MS } from '../trials/fix.ts'
import { type RanBand, waitBeside } from './rowPicture.ts'
import { failureScenarioOf } from './rowTest.ts'
import type { Failure, Proposal } from './types.ts'
import { limitAmong } from './words.ts'

/** A band adds the lanes of this many timers that lead to its result. More would push the other band out of view. */
const MAX_DECIDING = 2
/** If no timer ends a wait, those that limit a part with this share of it are drawn. */
const LONG_PART_SHARE = 0.25

const timersIn = ({ run }: RanBand): readonly Timer[] => run.model.timers?.(run.scenario, 0) ?? []

/** The timers that end parts of the band's result, the one that would end it without a repair, and those that give the application an error. */
function decidingIn(band: RanBand, measure: string): string[] {
  const { run } = band
  const { group } = run.variants[0]
  const behind = new Set(timersBehind(run, group, 0, measure).filter((id) => id !== undefined))
  const failing = (group.periods ?? []).flatMap(({ timer, end, error }) => (error && end === 'expired' ? timer : []))
  const ending = waitEndingOf(run, 0, group.periods ?? [], measure)?.timer
  const parts = measuredWaitOf(run, 0, measure)?.parts ?? []
  const long = parts.filter((part) => lengthOf(part) >= LONG_PART_SHARE * totalLengthOf(parts))
  const limiting =
    behind.size > 0 ? [] : long.flatMap(({ timer }) => timerWithKey(timersIn(band), timer?.key)?.id ?? [])
  return [...[...behind, ...limiting].slice(0, MAX_DECIDING), ...(ending ? [ending.id] : []), ...failing]
}

/** Whether a timer limits the measure, or another wait that the band has. */
const isLimitIn = ({ run }: RanBand, { limits = [], absence }: Timer, measure: string): boolean =>
  !absence && limits.some((id) => id === measure || (run.readings[0][id]?.value ?? 0) >= NOTICED_MS)

/** The first timer of each input that is in the proposal or differs between the bands, unless one of `shown` has that input. */
function changedIn(bands: readonly RanBand[], proposal: Proposal, shown: readonly Timer[]): Timer[] {
  const differs = (id: string): boolean =>
    proposal.some((each) => each.id === id) ||
    new Set(bands.map(({ scenario }) => inputOf(scenario, id)?.get(scenario, 0))).size > 1
  const all = timersIn(bands[0])
  return all.filter(
    (timer) =>
      timer.input && differs(timer.input) && [...shown, ...all].find(({ input }) => input === timer.input) === timer,
  )
}

/** The ids of the timers of all bands, in the order of their lanes. The limits come last. */
function timersOf(bands: readonly RanBand[], measure: string, proposal: Proposal): string[] {
  const all = timersIn(bands[0])
  const ids = bands.flatMap((band) => decidingIn(band, measure))
  const own = all.filter((timer) => ids.includes(timer.id) || bands.some((band) => isLimitIn(band, timer, measure)))
  const shown = [...own, ...changedIn(bands, proposal, own)]
  return all
    .filter((timer) => shown.includes(timer))
    .sort((a, b) => Number(Boolean(a.limits)) - Number(Boolean(b.limits)))
    .map(({ id }) => id)
}

function lanesOf({ run, delay }: RanBand, measure: string, timers: readonly string[]): Lane[] {
  const question = { measure, timers }
  const asked = { ...run, question, scenario: { ...run.scenario, measure } }
  const [{ lanes }] = pictureOf(asked, [run.variants[0].group], { variants: [0], question })
  const [result, ...ofTimers] = lanes.filter(({ kind }) => kind !== 'state')
  return [withOwnCaptions(result, run, measure), ...ofTimers].map((lane) => laneEarlier(lane, delay))
}

/**
 * A lane without marks says `no records failed`, which must not read as the verdict of the row. For a wait of a few
 * milliseconds it says `writes do not stop`, but the list has a figure.
 */
function withOwnCaptions(lane: Lane, run: Run, measure: string): Lane {
  const { tracks, captions = [] } = lane
  const reading = run.readings[0][measure]
  if (tracks[0].from.length > 0 || !reading) return lane
  if (reading.value === 0) return { ...lane, captions: [`${captions[0]} in this run`, 'None in this run'] }
  const amount = amountOf(run, measure, 0)
  return captions[0].includes(amount) ? lane : { ...lane, captions: [`${amount}: ${lowerFirst(captions[0])}`, amount] }
}

/** Marks where the longest wait of a lane would reach its required limit. */
function withLimit(lane: Lane, limit: number): Lane {
  const from = lane.tracks[0].from.at(0)
  if (lane.result?.form !== 'wait' || from === undefined || limit === Infinity) return lane
  const amount = formatPreciseDuration(limit)
  return {
    ...lane,
    result: { ...lane.result, limit: { at: from + limit, labels: [`your limit: ${amount}`, 'limit'] } },
  }
}

/**
 * The ids of the measures that get a lane. A count, such as that of failed records, is followed by the wait behind it. Records
 * that fail or are lost always have a lane, and a count of 0 has none beside them.
 */
function measuresOf(bands: readonly RanBand[], measure: string): string[] {
  const [{ scenario }] = bands
  const { measures } = labOf(scenario)
  const largest = (id: string): number => Math.max(...bands.map(({ run }) => run.readings[0][id]?.value ?? 0))
  const wait = waitBeside(scenario, measure, largest)
  const counts = Object.keys(measures).filter((id) => (measures[id].isLoss && measures[id].place) || id === measure)
  const last = wait ?? measure
  return [...counts.filter((id) => id !== last && largest(id) > 0), last]
}

/** The timers are those of the last measure. */
function bandLanesOf(
  band: RanBand,
  measures: readonly string[],
  timers: readonly string[],
  required: readonly Requirement[],
): Lane[] {
  return measures.flatMap((id, n) => {
    const [result, ...ofTimers] = lanesOf(band, id, n === measures.length - 1 ? timers : [])
    return [withLimit(n > 0 ? { ...result, id } : result, limitAmong(required, id)), ...ofTimers]
  })
}

/** An axis is at least this long, so that there is room to drag the end of a short fault. */
const LEAST_AXIS_MS = 40_000
/** The axis goes on by this factor after its last mark, for the labels. */
const AXIS_MARGIN = 1.15
/** A limit that would make the axis longer by more than this factor is left out, or it would hide the result. */
const MAX_STRETCH = 4
/** The same for a limit that the proposal does not change, whose grip nobody is looking for. */
const MAX_STRETCH_UNCHANGED = 1.5

/** The end of an axis that has the faults, the results, and the limits that are near enough. */
function axisEndOf(declared: Scenario, lanes: readonly Lane[], proposal: Proposal): number {
  const resultEnds = lanes.flatMap(({ result, tracks }) => (result ? (tracks[0].to.at(-1) ?? []) : []))
  const needed = Math.max(LEAST_AXIS_MS / AXIS_MARGIN, faultsEndOf(declared), ...resultEnds)
  const limits = lanes.flatMap(({ timer, result }) => {
    const at = timer?.periods.at(0)?.deadline ?? result?.limit?.at ?? 0
    const stretch = result || proposal.some(({ id }) => id === timer?.input) ? MAX_STRETCH : MAX_STRETCH_UNCHANGED
    return at <= stretch * needed ? at : []
  })
  const end = AXIS_MARGIN * Math.max(needed, ...limits)
  const step = end <= 200_000 ? 10_000 : 50_000
  return step * Math.ceil(Math.floor(end) / step)
}

/** The axis before an edit stays, unless it is too short or far too long. */
const keptAxisEnd = (needed: number, before = 0): number =>
  needed <= before && before <= MAX_STRETCH * needed ? before : needed

export type RowLanes = TimelineLanes & {
  /** The scenario of the lane of faults: the failure as it is declared. */
  readonly declared: Scenario
  readonly timers: readonly string[]
  /** The ids of the measures that have a lane. */
  readonly measures: readonly string[]
  /** The end of the axis. */
  readonly until: number
}

/** What the picture had before an edit. Its axis stays if that still fits. `isHeld` keeps the axis and the lanes as they are, during a drag. */
export type KeptLanes = Pick<RowLanes, 'timers' | 'measures' | 'until'> & { readonly isHeld?: boolean }

/** `required` are the requirements of the row. */
type Options = {
  readonly kept?: KeptLanes | undefined
  readonly proposal?: Proposal | undefined
  readonly required?: readonly Requirement[]
}

/**
 * `groups` has one group for each band. Outside a drag, the lanes follow from the bands and the proposal alone, so the
 * recipient of a link has the same. A proposed value keeps its lane even if it is today's, and so its grip keeps the focus.
 */
export function rowLanesOf(
  failure: Failure,
  bands: readonly RanBand[],
  measure: string,
  { kept, proposal = [], required = [] }: Options = {},
): RowLanes {
  const declared = failureScenarioOf(bands[0].scenario, failure)
  const measures = kept?.isHeld ? kept.measures : measuresOf(bands, measure)
  const timers = kept?.isHeld ? kept.timers : timersOf(bands, measures[measures.length - 1], proposal)
  const groups = bands.map((band) => ({ toScale: true as const, lanes: bandLanesOf(band, measures, timers, required) }))
  const all = groups.flatMap(({ lanes }) => lanes)
  const until = kept?.isHeld ? kept.until : keptAxisEnd(axisEndOf(declared, all, proposal), kept?.until)
  return {
    declared,
    timers,
    measures,
    until,
    groups,
    faults: faultLaneOf({ scenario: declared, until }, groups.slice(0, 1)),
  }
}
