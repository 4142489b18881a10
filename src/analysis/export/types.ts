// The report of a run. The library ships these types, so this file imports only others of them, and later releases only add fields.

import type { Answer } from '../answer/types.ts'

export type RunReport<Scenario = unknown> = {
  /** The version of Timeout Lab that ran the scenario. */
  readonly version: string
  /** A short digest of the results. When the report is opened again, the new results are compared with it. */
  readonly check: string
  readonly scenario: Scenario
  /** The answer in one sentence. With an analysis of a comparison, it has the gain and the cost of each option. */
  readonly headline: string
  /** Sentences about a second result, and about differences between the variants that the headline does not name. */
  readonly headlineNotes?: readonly string[]
  /** The answer to the question of a preset, if the run supports one. */
  readonly answer?: string
  /** What decides each problem of the compared variants, in at most 50 words. Without an analysis, it only names the faults. */
  readonly reason: string
  /** Sentences that change the meaning of the result. Absent if there are none. */
  readonly caveats?: readonly string[]
  /** With an analysis: what other seeds show and, for a large scenario, how much was tested. May be empty. */
  readonly chance?: string
  /** With an analysis: whether the seed decides the outcome of a compared variant, or which of them does better. */
  readonly chanceDecides?: boolean
  /** Present if a run ends before its outcome is known: what is still going on, and what a longer run shows. */
  readonly note?: string
  /** The id of the measure that the headline is about. */
  readonly measure: string
  /** The index of the run that the sentences are about, if that is not the first one. Above 100, it only adds the rest to the seed. `variants` is always about the first. */
  readonly drawnRun?: number
  /** The table of results in the scenario's own faults. Without an analysis, it has only this one run. */
  readonly outcomes?: OutcomesReport
  /** With an analysis of a proposal or an edited example: how the change does in other situations, the worst first. */
  readonly situations?: readonly SituationReport[]
  /** With an analysis: the whole table, with the gain and the cost of each option. */
  readonly table?: Answer
  /** The unit of `at` and `until` in the variants. */
  readonly timeUnit: 'ms' | 'step'
  readonly variants: readonly VariantReport[]
}

export type OutcomesReport = {
  /** The number of runs of each variant. All variants have the same seeds and fault times. */
  readonly runs: number
  /** Whether the runs have Kafka's random order of brokers, in place of one that the scenario forces. */
  readonly randomOrder: boolean
  /** The index of the variant that `effect` compares with. */
  readonly comparedWith: number
  /** The outcomes that occur, the most serious first, and the report's `measure`. `cells` has one entry per variant. */
  readonly rows: readonly {
    readonly measure: string
    readonly name: string
    readonly cells: readonly OutcomeCellReport[]
  }[]
  /** It is empty. An outcome that never occurs has no row. */
  readonly absent: string
}

export type SituationReport = {
  /** For example, `If the leader is killed`. */
  readonly name: string
  /** The number of paired runs. It is 0 if they are too long to test. */
  readonly runs: number
  /** Both are absent if there is no clear difference. */
  readonly effect?: 'better' | 'worse'
  readonly text?: string
  /** Whether the change makes records fail, loses them, or stops something for good. */
  readonly serious: boolean
  /** It opens the comparison in this situation. */
  readonly link: string
}

/** The numbers are counts, or times in ms. They are 0 where the outcome does not occur, and absent if it does not apply. */
export type OutcomeCellReport = {
  /** The whole cell: `100, worse (56 to 101)`. Only this says whether a wait fails, or outlasts its run. */
  readonly text: string
  readonly min?: number
  /** The value of the middle run. Absent if the odds of the runs are not known. */
  readonly median?: number
  readonly max?: number
  /** Present if the difference is more than chance. */
  readonly effect?: 'better' | 'worse'
}

export type VariantReport = {
  readonly name: string
  readonly kafka: string
  readonly result: ResultReport
  readonly measures: MeasureReports
  /**
   * With an analysis. `fault`: the result follows a fault, and no setting changes it much. `setting`: a Kafka setting
   * decides it. `input`: another input does, such as a latency or a sysctl. `inputs` has ids, the most important first.
   */
  readonly cause?: { readonly kind: 'setting' | 'fault' | 'input' | 'none'; readonly inputs: readonly string[] }
  /** With an analysis: the values of the report's `measure` over seeds and fault times. */
  readonly spread?: { readonly runs: number; readonly min: number; readonly median: number; readonly max: number }
  /** With an analysis: what to set. One that has `advice` avoids a problem. `set` has the values by input id. */
  readonly changes?: readonly {
    readonly change: string
    readonly result: string
    readonly advice?: string
    readonly set: { readonly [id: string]: string | number | boolean }
    /** Who sets it, such as `consumers`, and the lines for that configuration. An upgrade or a change of the design has none. */
    readonly applied?: readonly { readonly by: string; readonly lines: readonly string[] }[]
    readonly note?: string
    /** The gain and the cost in the table that compares the change with today. In a review, the first change has those of all. */
    readonly gain?: string
    readonly cost?: string
    /** The fragment that opens that table, with its `#`. */
    readonly table?: string
  }[]
  /** Present if Kafka would not start a client of this variant, with the reason. The measures ignore that. */
  readonly rejection?: string
  /** Present if the run did not test the scenario: a fault has no effect, or the outcome is open. A sentence for each. */
  readonly untested?: readonly string[]
  /** With an analysis: a problem that `count` of `runs` runs have, if this one or most others lack it. `link` opens one. */
  readonly sometimes?: {
    readonly measure: string
    readonly count: number
    readonly runs: number
    readonly link: string
    /** If this run has the problem: a link to a typical run without it. */
    readonly usualLink?: string
  }
  /** With an analysis: the settings that are within 20% of a value at which `measure` shows harm. */
  readonly nearMisses?: readonly { readonly key: string; readonly margin: number; readonly measure: string }[]
  /** Present with `drawnRun`: the measures of the run that the texts are about. */
  readonly drawnMeasures?: MeasureReports
  /** Whether the outcome was known when the run ended. */
  readonly settled: boolean
  /** Present if the scenario has a fixed length that ends too early for a variant. `until` is in ms. */
  readonly longerRun?: { readonly until: number; readonly measures: MeasureReports }
  /** The last instant that the run covers. */
  readonly until: number
  /** `until` if the run is complete. Otherwise it reached a limit, or the simulated client threw an exception. */
  readonly ended: 'until' | 'rows' | 'steps' | 'events an instant' | 'thrown'
  /** An unsigned 32-bit hash of all events. Equal runs have equal digests. */
  readonly digest: number
  /** Present on request. Routine polls, waits and random draws are left out. */
  readonly events?: readonly EventReport[]
}

/** By id (docs/reference.md). A measure that does not apply to the run is absent. `atLeast`: the run ended first. */
export type MeasureReports = {
  readonly [id: string]:
    | {
        readonly value: number
        readonly unit: 'ms' | 'count'
        readonly atLeast?: true
        /** The parts of a wait, which add up to `value`. `label` follows the time. `input` is the id of the setting that ends a part. */
        readonly parts?: readonly { readonly ms: number; readonly label: string; readonly input?: string }[]
        /** With an analysis: the values over seeds and fault times, and the cause of a problem. */
        readonly range?: { readonly min: number; readonly median: number; readonly max: number }
        readonly cause?: VariantReport['cause']
      }
    | undefined
}

export type ResultReport = {
  /** The lab's main figure. Absent if the measured event did not occur. */
  readonly value?: number
  readonly unit: 'ms' | 'count'
  /** The main figure as text: `131,107 ms`, `100 ms margin`. May be empty. */
  readonly figure: string
  /** What happened, in a few words: `record failed after 60 s`. May be empty. */
  readonly outcome: string
  /** What happened, in sentences. */
  readonly details: string
}

export type EventReport = {
  /** The position among all events of the run, from 0. */
  readonly index: number
  readonly at: number
  readonly component: string
  readonly kind: string
  readonly text: string
}

export type ReportOptions = { readonly events?: boolean }
