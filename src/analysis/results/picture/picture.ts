// The lanes of a timed lab's picture: for each variant its result, its timers and its state. Which lanes there are
// follows from the question alone (the measure and the timers to draw), so an edit changes only lengths and figures.
// The exception is a timer that does not run at all, which has no lane.

import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { inOutlineOrder } from '../../../base/core/timerOutline.ts'
import type { Timer } from '../../../base/core/timers.ts'
import { type TimerPeriod, termOf } from '../../../base/core/timers.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Run } from '../run.ts'
import { checkedLanesOf, checkLaneOf, checksIn } from './checkLanes.ts'
import { involvementOf } from './involvement.ts'
import { nestedLanesOf } from './nestedLanes.ts'
import { withOutlineMarks } from './outlineLanes.ts'
import { resultLaneOf } from './resultLane.ts'
import { resultMarksOf } from './resultMarks.ts'
import { resultSoFar } from './resultSoFar.ts'
import { chooseShownTimers, type ShownTimer } from './shownPeriods.ts'
import { shownUntilOf } from './shownUntil.ts'
import { strongPeriodsOf } from './strongPeriods.ts'
import { timerLaneOf } from './timerLane.ts'

export type PictureChoice = {
  /** The indexes of the variants to draw. */
  readonly variants: readonly (number | undefined)[]
  readonly question: PictureQuestion
  /** The ids of timers that determine the result, but are not in `question.timers`. */
  readonly extraTimers?: readonly string[] | undefined
  /** Adds all other timers of the lab, below the state. */
  readonly allTimers?: boolean | undefined
  /** The ids of the only timers to draw, as an outline without the result and the state. */
  readonly nested?: readonly string[] | undefined
  /** The result is drawn above that outline. */
  readonly hasResult?: boolean | undefined
  /** The run before the user's edits. */
  readonly was?: Run | undefined
  /** For each variant, the time in ms up to which its result and its timers are drawn. */
  readonly shownUntil?: readonly number[] | undefined
}

/** One group for each variant. One that is not drawn has no lanes. `groups` are those of the lab's lane builder. */
export function pictureOf(run: Run, groups: readonly LaneGroup[], choice: PictureChoice): LaneGroup[] {
  return groups.map((group, variant) => ({
    ...group,
    lanes: choice.variants.includes(variant) ? lanesOf(run, variant, groups, choice) : [],
  }))
}

function lanesOf(run: Run, variant: number, groups: readonly LaneGroup[], choice: PictureChoice): Lane[] {
  const { question, extraTimers, was } = choice
  const { periods = [], state } = groups[variant]
  const at = shownUntilOf(run, choice.shownUntil, variant)
  const result = resultMarksOf(run, variant, question.measure)
  const whole = resultLaneOf(run, variant, question.measure, result, was)
  if (choice.nested)
    return [
      ...(choice.hasResult ? [whole] : []),
      ...nestedLanesOf(run, variant, periods, { ...question, timers: choice.nested }, at),
    ]
  const timers = [...new Set(question.timers.concat(extraTimers ?? []))]
  const shown = chooseShownTimers(run, variant, periods, { ...question, timers })
  const [own, ...others] = [...new Set([variant, ...choice.variants])].flatMap((each) =>
    each === undefined || !groups[each] ? [] : involvementOf(run, each, groups[each].periods ?? [], question.measure),
  )
  const declared = choice.allTimers ? (run.model.timers?.(run.scenario, variant) ?? []) : []
  const restIds = inOutlineOrder(declared).flatMap(({ id }) => (timers.includes(id) ? [] : id))
  const rest = restIds.length > 0 ? chooseShownTimers(run, variant, periods, { ...question, timers: restIds }) : []
  // The main timers get their highlights separately, so that showing all timers does not change them.
  const strongAmong = (some: readonly ShownTimer[]) => new Set(strongPeriodsOf(some, { ...result, ...own }, others))
  const strong = strongAmong(shown)
  const strongOfAll = rest.length > 0 ? strongAmong([...shown, ...rest]) : strong
  const resultError = whole.result?.error
  const laneOfTimer = (each: ShownTimer, highlighted: ReadonlySet<TimerPeriod>): Lane =>
    checkLaneOf(each.timer, checksIn(run, variant, each.timer)?.periods ?? [], at) ??
    timerLaneOf(run, variant, each, highlighted, at)
  const checkedLanes = ({ timer }: ShownTimer): Lane[] => checkedLanesOf(timer, { run, variant, at })
  const isClaim = question.moments !== undefined
  // A claim names each of its timers, also to show that it does not run.
  const drawn = isClaim ? shown : shown.filter(hasSomethingToShow)
  const asked = drawn.flatMap((each) => [
    ...(isClaim ? checkedLanes(each) : []),
    laneOfTimer({ ...each, resultError }, strong),
  ])
  const unfoldedChecks = choice.allTimers && !isClaim ? shown.flatMap(checkedLanes) : []
  // A picture that stops at `at` must not reveal which timers will run later.
  const idle = at === Infinity ? rest.filter(({ all }) => all.length === 0) : []
  const hidden = choice.allTimers ? shown.filter((timer) => !drawn.includes(timer)) : []
  const idleTimers = inOutlineOrder([...hidden, ...idle].map(({ timer }) => timer))
  const added = rest
    .filter((timer) => !idle.includes(timer))
    .map((timer): Lane => ({ ...laneOfTimer(timer, strongOfAll), isUnfolded: true }))
  return [
    resultSoFar(whole, result, { run, variant, id: question.measure, at }),
    ...asked,
    ...(state ? [{ ...state, kind: 'state' } as const] : []),
    ...unfoldedChecks.map((lane): Lane => ({ ...lane, isUnfolded: true })),
    ...withOutlineMarks(added, asked),
    ...(idleTimers.length > 0 ? [idleLaneOf(idleTimers)] : []),
  ]
}

/** Returns whether a timer runs in the variant, or the lab can say why it does not. */
function hasSomethingToShow({ timer, all }: ShownTimer): boolean {
  return all.length > 0 || timer.checks !== undefined || Boolean(timer.absence ?? timer.withoutPeriod)
}

/** One shared line for all timers that never run. Its shorter captions name fewer of them. */
function idleLaneOf(idle: readonly Timer[]): Lane {
  const names = idle.map((timer) => termOf(timer))
  const captions = names.map((_, omitted) =>
    formatList(omitted === 0 ? names : [...names.slice(0, -omitted), `${omitted} more`]),
  )
  return {
    id: 'idle timers',
    name: 'Not running',
    about: '',
    labels: [],
    tracks: [],
    isUnfolded: true,
    placeholder: captions[0],
    captions,
  }
}
