// Gives the written explanation and the makeup of one variant of a run. The lanes, the page and its images all ask for them.

import { memoize } from '../../../base/core/memoize.ts'
import { variantAlone } from '../../../base/scenario/variantWorld.ts'
import { changesBetween } from '../comparison/changes.ts'
import { findOwnComparison } from '../comparison/ownComparison.ts'
import { gradeDifference, NOT_DIFFERENT } from '../measures.ts'
import { rejectedClientOf } from '../notes/rejectedClient.ts'
import { isStopped, type Run } from '../run.ts'
import { explainResult, type ResultExplanation } from './reasons.ts'
import type { DrawnRun } from './table.ts'

/** A note below the lines has Kafka's own reason. */
const REJECTED_SETTINGS: ResultExplanation = {
  text: 'Kafka rejects these settings, so a real client would fail before anything in the picture could happen.',
  portions: [],
}

/** Returns the known explanations of one variant's run, by measure. */
const getCache = memoize((_: Run['readings'][number]) => new Map<string, ResultExplanation | undefined>())

/** Returns one variant of a run in the form that a lab's table takes. */
export function drawnRunOf(run: Run, variant: number, measure: string): DrawnRun {
  const scenario = variantAlone(run.scenario, variant)
  return { trace: run.traces[variant], scenario, measure, readings: run.readings[variant] }
}

/** Returns what the lab's table says about a measure in one variant, or undefined if that is too little. */
export function writtenExplanationOf(
  run: Run,
  variant: number,
  measureId: string,
  comparedKeys: readonly string[] = [],
): ResultExplanation | undefined {
  if (rejectedClientOf(run.scenario, variant)) return REJECTED_SETTINGS
  // A run that has stopped early has no result to explain.
  if (isStopped(run, variant)) return undefined

  const cache = getCache(run.readings[variant])
  const cacheKey = [measureId, ...comparedKeys].join()
  if (cache.has(cacheKey)) return cache.get(cacheKey)
  const drawn = { ...drawnRunOf(run, variant, measureId), comparedKeys }
  const ofResult = explainResult(run.model, drawn)
  const explanation = ofResult && withChangedTime(run, variant, drawn, ofResult)
  cache.set(cacheKey, explanation)
  return explanation
}

/**
 * If the user's proposal changes a time and gets another result, the line must say how that time acts. This puts such a
 * sentence in front of an explanation that is about something else, such as the wait that remains.
 */
function withChangedTime(
  run: Run,
  variant: number,
  drawn: DrawnRun,
  explanation: ResultExplanation,
): ResultExplanation {
  const { model, scenario, readings } = run
  const pair = variant === 0 ? undefined : findOwnComparison(scenario, [0, variant])
  if (!pair || !model.explanations.explainChange) return explanation
  if (gradeDifference(readings[0][drawn.measure], readings[variant][drawn.measure]) === NOT_DIFFERENT)
    return explanation

  const { timers = [], steps = [] } = explanation
  for (const change of changesBetween(scenario, [0, variant])) {
    if (change.kind !== 'input' || change.input.bounds?.unit !== 'ms') continue
    const isShorter = Number(change.input.get(scenario, variant)) < Number(change.input.get(scenario, 0))
    const ofChange = model.explanations.explainChange(model.explanations.factsOf(drawn), { id: change.id, isShorter })
    if (!ofChange || ofChange.timers?.some((id) => timers.includes(id))) continue
    return {
      ...explanation,
      text: `${ofChange.text} ${explanation.text}`,
      timers: [...(ofChange.timers ?? []), ...timers],
      steps: [...(ofChange.steps ?? []), ...steps],
    }
  }
  return explanation
}
