// A lab explains its results with a table of written sentences. Nothing in them is assembled, so somebody has read each.
//
// An entry is a function: a condition on the drawn run, and the sentences for that case. For example:
//
//   function killedBrokerRefuses({ attempts }: Facts): WrittenExplanation | undefined {
//     if (!attempts.some(isRefused)) return undefined
//     return { text: 'A killed broker refuses the connection at once, so no timeout is needed.' }
//   }
//
// The conditions read the trace, and need no trials. So the page draws the explanation together with the picture.

import type { Readings } from '../../../base/core/measure.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

/**
 * The keys of the times in which two compared variants differ. An entry then names these settings without their values, so
 * that one text can be true of both variants.
 */
export type ComparedKeys = { readonly comparedKeys?: readonly string[] | undefined }

/** Returns `fetch timeout of 2 s`, or only `fetch timeout` if that setting is compared. */
export function nameTimeout({ comparedKeys }: ComparedKeys, key: string, term: string, ms: number): string {
  return comparedKeys?.includes(key) ? term : `${term} of ${formatDuration(ms)}`
}

/** The run of one variant, as the picture draws it. */
export type DrawnRun = ComparedKeys & {
  readonly trace: Trace
  /** It has only this variant, whose index is therefore 0. */
  readonly scenario: Scenario
  /** The id of the measure that the headline starts with. */
  readonly measure: string
  readonly readings: Readings
}

export type WrittenExplanation = {
  /** One or two whole sentences that say why the run went this way. They have slots only for numbers and names. */
  readonly text: string
  /** The ids of the timers that the text names. The picture gives each of them a lane. */
  readonly timers?: readonly string[]
  /** The id of an input, if the text says that this setting ended the measured wait. A test changes it and expects another wait. */
  readonly endedBy?: string | undefined
}

/** Returns undefined if the entry does not fit the run. `Facts` is what the lab has read from a `DrawnRun`. */
export type ExplanationEntry<Facts> = (facts: Facts) => WrittenExplanation | undefined

/** Returns the explanation of the first entry that fits. So a table lists special cases before general ones. */
export function findExplanation<Facts>(
  table: readonly ExplanationEntry<Facts>[],
  facts: Facts,
): WrittenExplanation | undefined {
  for (const entry of table) {
    const explanation = entry(facts)
    if (explanation) return explanation
  }
  return undefined
}
