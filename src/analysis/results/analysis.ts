// What many runs show about a scenario: the cause of each result, and the role of chance.

import type { Reading, Readings } from '../../base/core/measure.ts'
import { code, type RichText } from '../../base/core/text/richText.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import type { Measurement } from '../../base/runs/trial.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

/**
 * `fault`: the result needs a fault, or follows its length. `setting`: a Kafka setting decides it.
 * `input`: another input does, such as a latency or a sysctl. `inputs` has ids, the most important first.
 */
export type Cause = { readonly kind: 'setting' | 'fault' | 'input' | 'none'; readonly inputs: readonly string[] }

/** The values of a measure over seeds and fault times. */
export type Spread = { readonly runs: number; readonly min: number; readonly median: number; readonly max: number }

/** What decides a result. With a `key`, it is a setting or a sysctl, and `text` is its value if that is a time. */
export type DecidingInput = {
  readonly text: string
  readonly key?: string
  readonly value?: Value
  readonly isKernel?: boolean
  /** `value` is in ms. */
  readonly isTime?: boolean
  /** A clause that can follow "because", if `text` cannot follow "depends on": `broker 1 stops responding`. */
  readonly because?: string
}

/** Returns `retries=0`, `the kernel (tcp_syn_retries=6)` or `the pause of broker 2 (75 s)`. */
export function nameOf({ key, value, text, isKernel }: DecidingInput): RichText {
  if (key === undefined) return [text]
  if (isKernel) return ['the kernel (', code(`${key}=${value}`), ')']
  return [code(`${withoutPrefix(key)}=${value}`)]
}

/** The cause of one measure in one variant. */
export type Explanation = {
  readonly cause: Cause
  /** If `cause` is about a problem that only other runs have: the cause of the shown run's value. */
  readonly inShownRun?: Cause
  /** The first is the cause. The others take part in it. */
  readonly decidingInputs: readonly DecidingInput[]
  /** The limit at which the wait fails, unless that is the cause itself. */
  readonly limit?: DecidingInput | undefined
  /** A sentence about the faults that the result needs, unless `sentence` is about them. */
  readonly fault: string | undefined
  readonly sentence: RichText
  /** The lab's written explanation that `sentence` starts with, if it does. */
  readonly writtenText?: string | undefined
  /** The indexes of the faults that `sentence` describes, with their times. */
  readonly describedFaults: readonly number[]
  /** `sentence` only says that the result does not occur, which a headline already does. */
  readonly isRestatement?: boolean
  /** A sentence about what the run without the faults shows. */
  readonly conclusion: string | undefined
}

/** What the runs add to a variant's row in the table. The keys are the ids of measures. */
export type VariantAnswer = {
  /** The main result comes first. Empty if the variant could not be tested. */
  readonly explanations: { readonly [id: string]: Explanation }
  /** `isWide`: chance matters. `isOpen`: the largest value is a lower bound. */
  readonly spreads: {
    readonly [id: string]: (Spread & { readonly isWide: boolean; readonly isOpen: boolean }) | undefined
  }
  /** Short clauses about the release, and about the setting in which the compared variants differ. */
  readonly notes: readonly RichText[]
  readonly sometimes?: Sometimes | undefined
  readonly nearMisses?: readonly NearMiss[]
}

/** A problem that only some seeds and fault times have: one that the shown run lacks, or one that it has and most others lack. */
export type Sometimes = {
  /** The id of the measure, and its reading in a typical run with the problem, which is `example`. */
  readonly id: string
  readonly reading: Reading
  readonly example: ShownCase & { readonly arrangement: number }
  /** It occurs in `count` of `runs` runs. */
  readonly count: number
  readonly runs: number
  /** The same in words. They have no figures if the odds are not known. */
  readonly share: string
  readonly isShown: boolean
  /** If the shown run has the problem: a typical run without it. */
  readonly usual?: ShownCase | undefined
}

/** A setting that is close to a value with which harm occurs. `margin` is in the setting's unit. */
export type NearMiss = {
  readonly key: string
  readonly margin: number
  readonly measure: string
  readonly text: string
}

/** Its faults start `delay` ms later, and its run is longer by as much. */
export type ShownCase = { readonly seed: number; readonly delay: number; arrange(scenario: Scenario): Scenario }

/** The scenario whose run is that case, in all variants. */
export function inCase(before: Scenario, { seed, delay, arrange }: ShownCase): Scenario {
  const { until, variants } = before
  const scenario = { ...before, until: until === 'auto' ? until : Math.min(until + delay, limits.untilMs) }
  return arrange(inputOf(scenario, 'seed')?.set(scenario, [...variants.keys()], seed) ?? scenario)
}

/** Returns a scenario whose own run stays in the picture. A link to one case needs that, or its table would choose another. */
export const withRunHeld = (scenario: Scenario): Scenario => ({ ...scenario, view: { ...scenario.view, drawnRun: 0 } })

/** One variant in one case. */
export type RepeatedRun = {
  readonly index: number
  readonly readings: Readings
  /** How its run ends. The shown run lacks this, because all of its variants end together. */
  readonly end?: Pick<Measurement, 'until' | 'isSettled' | 'routineAt'>
  /** Whether it differs from the scenario in a way whose odds we do not know, such as the timing of the hosts. */
  readonly hasHostTiming?: boolean
  /** Whether it is one of the runs that differ in the delay of `select()`, because two deadlines race (race.ts). */
  readonly isOfRace?: boolean
  /** Whether its seed decides a draw whose odds we do not know (`Verification.hasAssumedOdds`). */
  readonly hasAssumedOdds?: boolean
}

/** A serious harm that a variant has in only a few runs of the table. */
export type RareHarm = {
  /** The id of its measure. */
  readonly id: string
  readonly variant: number
  /** If a race that the lab knows causes it: the words for that race. */
  readonly race: string | undefined
  /** The variants that can have it, including this one. */
  readonly sharedBy: readonly number[]
}

/** The runs behind the table of results. */
export type TableRuns = {
  /** For each variant, its runs in the order of their indexes. A variant whose run has no result has none. */
  readonly variants: readonly (readonly (RepeatedRun & ShownCase)[])[]
  readonly rareHarms: readonly RareHarm[]
  /** The scenario forces an order, but these runs have Kafka's random one. So the drawn run is not among them. */
  readonly hasRandomOrder: boolean
}

/** Its parts arrive in this order. Lists have one entry per variant. */
export type Analysis = {
  readonly tableRuns: TableRuns
  readonly answers: readonly VariantAnswer[]
  /** A sentence if chance takes part in the difference between the compared variants. */
  readonly difference?: string | undefined
  readonly tested?: {
    /** Sentences about other seeds and, for a large scenario, about how much was tested. May be empty. */
    readonly chance: string
    /** The part of `chance` that says how much was tested. May be empty. */
    readonly scope?: string
    /** The part of `chance` that says that two deadlines race, if they do. */
    readonly race?: string | undefined
    /** Whether the seed decides the outcome of a compared variant, or which of them does better. */
    readonly chanceDecides: boolean
  }
}

/** Returns the first part of an analysis, which has no causes yet. */
export const withOnlyTable = (tableRuns: TableRuns): Analysis => ({
  tableRuns,
  answers: tableRuns.variants.map(() => ({ explanations: {}, spreads: {}, notes: [] })),
})
