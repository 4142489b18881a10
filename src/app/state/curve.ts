// Runs the points of a curve in the pool. An edit of its input keeps the points, since they do not depend on that value.

import type { Run } from '../../analysis/results/run.ts'
import {
  type Curve,
  type CurveQuestion,
  curveQuestionOf,
  headlineMeasureOf,
  pointAt,
  pointsFor,
  positionsOf,
} from '../../analysis/sweep/curve.ts'
import { pool } from '../../analysis/workers/pagePool.ts'
import { arrayOf } from '../../base/core/arrays.ts'
import type { Problem } from '../../base/core/problem.ts'
import { compilePlan } from '../../base/runs/plan.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { parseCurveAxis } from '../sweep/curveAxis.ts'
import { lengthAfterEdit } from './longerRun.ts'
import { comparedIn } from './results.ts'
import { type AppState, isDrag, type StoredRun } from './state.ts'

/** The question of the curve for the draft. `run` gives it its measure. */
export function readCurveQuestion(
  { draft: { scenario }, view }: AppState,
  run: StoredRun,
  axisText: string,
): CurveQuestion | { readonly problem: Problem } {
  const axis = parseCurveAxis(axisText, scenario)
  if ('problem' in axis) return axis
  return curveQuestionOf(scenario, axis.value, headlineMeasureOf(run, comparedIn(run, view.chosen.compared)))
}

/** The curve with the points of `last`, if they answer the question. */
export function resumeCurve(last: Curve | undefined, question: CurveQuestion, state: AppState): Curve | undefined {
  const points = last && pointsFor(last, question, state.view.fitted.hasOwnLength)
  if (!points) return undefined
  const curve = { ...last, question, points }
  return isDrag(state.gesture) ? curve : { ...curve, isComplete: missingIn(curve).length === 0 }
}

const missingIn = ({ question, points }: Curve): number[] =>
  positionsOf(question).filter((at) => !points.some((point) => point.at === at))

/** Runs the missing points, and shows each. `shown` is the page's run. Rejects if a run fails or the signal is aborted. */
export async function completeCurve(
  start: Curve,
  shown: Run,
  { hasOwnLength, signal }: { readonly hasOwnLength: boolean; readonly signal: AbortSignal },
  show: (curve: Curve) => void,
): Promise<void> {
  const { model, question } = shown
  const runOnce = async (scenario: Scenario): Promise<Run> => ({
    ...(await pool.start('run', compilePlan(model, scenario), { signal }).result),
    ...{ model, scenario, question },
  })
  async function runAsEdit(scenario: Scenario): Promise<Run> {
    const run = await runOnce(scenario)
    const until = hasOwnLength ? undefined : lengthAfterEdit(run, shown)
    return until ? runOnce(setUntil(scenario, until)) : run
  }
  const waiting = missingIn(start)
  let curve = start
  async function work(): Promise<void> {
    for (let at = waiting.shift(); at !== undefined; at = waiting.shift()) {
      const point = await pointAt(start.question, at, runAsEdit)
      signal.throwIfAborted()
      const next = { ...curve, points: [...curve.points, point].sort((a, b) => a.at - b.at) }
      curve = { ...next, isComplete: missingIn(next).length === 0 }
      show(curve)
    }
  }
  await Promise.all(arrayOf(pool.size, work))
}
