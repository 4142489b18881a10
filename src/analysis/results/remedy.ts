// How a lab says what an operator can set. Runs decide whether it is offered. Times are in ms.

import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

/** By the id of the input. The first is the point of the change. The others are left out if the release lacks them. */
export type RemedyValues = { readonly [id: string]: Value }

/** `label` starts a sentence: `if the leader stops`. `measure` is the id of the one that shows its effect best. */
export type UsualFault = { readonly label: string; readonly fault: Fault; readonly measure: string }

export type Remedy = {
  /** The smallest change first. None may give up a guarantee, or be risky by the configuration check. */
  readonly options: readonly RemedyValues[]
  /** The measures whose problem it can remove, and those that it can make smaller. */
  readonly avoids?: readonly string[]
  readonly reduces?: readonly string[]
  /** It adds a guarantee, so it may fail a write that would be lost. */
  readonly mayFail?: true
  /** It is tried only if nothing before it helps. */
  readonly isLastResort?: boolean
  /** It is tried only if the tests name its input as a cause. */
  readonly onlyIfCause?: true
  /** The fault that it makes worse. */
  readonly exposes?: UsualFault
  /** A sentence that a user of the changed scenario must know, such as what the change leaves open. */
  noteFor?(changed: Scenario): string | undefined
}

/** The present value of an input as a number. NaN if the variant does not have it. */
export type Present = (id: string) => number

/** An offered value still works if the fault or the batch is this many times as long. */
export const MARGIN = 1.25

const ROUND_SECONDS = [1, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60, 90, 120, 180, 300, 600, 900, 1200, 1800, 3600]
export const ROUND_COUNTS = [1, 2, 3, 5, 10, 20, 30, 50, 100, 150, 200, 300, 500]
export const ROUND_TIMES = [...ROUND_COUNTS, ...ROUND_SECONDS.map((seconds) => 1000 * seconds)]

/** The round times above the present one, within a range. `others` gives the settings that must follow. */
export const longer = (
  now: Present,
  id: string,
  [least, most]: readonly number[],
  others?: (ms: number) => RemedyValues,
): RemedyValues[] =>
  ROUND_TIMES.filter((ms) => ms > now(id) && ms >= least && ms <= most).map((ms) => ({ [id]: ms, ...others?.(ms) }))

/** Remedies that lower a setting, to each of `values` that is clearly below its present value. */
export const shorter = (now: Present, id: string, values: readonly number[], others?: RemedyValues): RemedyValues[] =>
  values.filter((value) => MARGIN * value < now(id)).map((value) => ({ [id]: value, ...others }))

export const atLeast = (now: Present, id: string, value: number): RemedyValues => ({ [id]: Math.max(now(id), value) })
export const atMost = (now: Present, id: string, value: number): RemedyValues => ({ [id]: Math.min(now(id), value) })

/** A fault of a given length. `label` ends before that length. */
export const lasting = (label: string, kind: string, ms: number, measure: string, node = 0): UsualFault => ({
  label: `${label} ${formatPreciseDuration(ms)}`,
  fault: { kind, node, at: 5000, until: 5000 + ms, on: true },
  measure,
})
