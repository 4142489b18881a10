// The lanes of a timed lab's picture: for each variant its result, its timers and its state. Which lanes there are
// follows from the question alone, so an edit changes only lengths and figures.

import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Run } from '../run.ts'
import { resultLaneOf } from './resultLane.ts'
import { resultMarksOf } from './resultMarks.ts'
import { resultSoFar } from './resultSoFar.ts'
import { shownUntilOf } from './shownUntil.ts'
import { timerLaneOf } from './timerLane.ts'

export type PictureChoice = {
  /** The indexes of the variants to draw. */
  readonly variants: readonly (number | undefined)[]
  readonly question: PictureQuestion
  /** The id of a timer that decides, although the question lacks it. */
  readonly extraTimer?: string | undefined
  /** The run before the user's edits. */
  readonly was?: Run | undefined
  /** For each variant, the time in ms up to which its result and its timers are drawn. */
  readonly shownUntil?: readonly number[] | undefined
}

/** One group for each variant. One that is not drawn has no lanes. `groups` are those of the lab's lane builder. */
export function pictureOf(run: Run, groups: readonly LaneGroup[], choice: PictureChoice): LaneGroup[] {
  return groups.map((group, variant) => ({
    ...group,
    lanes: choice.variants.includes(variant) ? lanesOf(run, variant, group, choice) : [],
  }))
}

function lanesOf(run: Run, variant: number, { periods = [], state }: LaneGroup, choice: PictureChoice): Lane[] {
  const { question, extraTimer, was } = choice
  const declared = run.model.timers?.(run.scenario, variant) ?? []
  const timers = [...new Set([...question.timers, extraTimer])].flatMap(
    (id) => declared.find((timer) => timer.id === id) ?? [],
  )
  const result = resultMarksOf(run, variant, question.measure)
  const at = shownUntilOf(run, choice.shownUntil, variant)
  const whole = resultLaneOf(run, variant, question.measure, result, was)
  return [
    resultSoFar(whole, result, { run, variant, id: question.measure, at }),
    ...timers.map((timer) => timerLaneOf(run, variant, timer, periods, result, at)),
    ...(state ? [{ ...state, kind: 'state' } as const] : []),
  ]
}
