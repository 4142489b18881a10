// Keeps the picture's question in the view and in its link. The question says what the picture is about: one measure,
// such as `outage`, and the timers that have a lane. analysis/results/picture/pictureQuestion.ts chooses it.
//
// A timer that is not in the question can still decide the result. It is then an extra timer, and gets a further lane.

import { isOwnScenario } from '../../../analysis/results/comparison/ownComparison.ts'
import { questionOnOpening } from '../../../analysis/results/picture/comparisonQuestion.ts'
import { extraTimersOf } from '../../../analysis/results/picture/extraTimers.ts'
import {
  chooseQuestionOfRow,
  questionOf,
  viewOfQuestion,
  withAddedTimers,
} from '../../../analysis/results/picture/pictureQuestion.ts'
import type { Compared } from '../../../analysis/results/result.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { View } from '../../../base/scenario/declared/view.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import { comparedIn } from '../results.ts'
import type { StoredRun } from '../state.ts'

/** Returns the lanes of each variant. */
export const listLaneGroups = ({ variants }: StoredRun): LaneGroup[] => variants.map(({ group }) => group)

/** Returns the ids of the extra timers of the compared variants, or undefined if there is none. */
export function extraTimersIn(
  run: StoredRun | undefined,
  compared: Compared | undefined,
): readonly string[] | undefined {
  if (!run) return undefined
  const timerIds = extraTimersOf(run, comparedIn(run, compared))
  return timerIds.length > 0 ? timerIds : undefined
}

/** Returns the keys that store a run's question in a link. There are none if its recipient gets that question anyway. */
export function writeQuestion(run: StoredRun, compared?: Compared): View {
  if (!run.question) return {}
  const { isOpen, guess: _, ...question } = run.question
  // A slider can leave a measure that the recipient's table would not choose. A stored one counts as kept.
  const isKept = !isOpen && !question.isProvisional && isOwnScenario(run.scenario, comparedIn(run, compared))
  return !isKept && isEqual(question, chooseDefaultQuestion(run)) ? {} : viewOfQuestion(question)
}

/** Returns the question that the page chooses for a run whose link names none. */
const chooseDefaultQuestion = memoize(
  (run: StoredRun): PictureQuestion => questionOf({ ...run, question: undefined }, listLaneGroups(run)),
)

/** Returns the question about a measure that the user has chosen. */
export function pinMeasure(run: StoredRun, measure: string, compared: Compared): PictureQuestion {
  const { question } = run
  const variants = compared.filter((variant) => variant !== undefined)
  const pinned: PictureQuestion =
    question?.measure === measure
      ? { measure, timers: question.timers, isPinned: true }
      : chooseQuestionOfRow(run, listLaneGroups(run), variants, measure)
  return withAddedTimers(pinned, question?.added)
}

/** Returns the question with which a run would open, whatever it has now. */
export function chooseOpeningQuestion(run: StoredRun, compared: Compared | undefined): PictureQuestion {
  const asked = { ...run, question: chooseDefaultQuestion(run) }
  return questionOnOpening(asked, listLaneGroups(run), comparedIn(run, compared), undefined)
}
