// Gives the written explanation and the makeup of one variant of a run. The lanes, the page and its images all ask for them.

import { memoize } from '../../../base/core/memoize.ts'
import { variantAlone } from '../../../base/scenario/variantWorld.ts'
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
  const explanation = explainResult(run.model, { ...drawnRunOf(run, variant, measureId), comparedKeys })
  cache.set(cacheKey, explanation)
  return explanation
}
