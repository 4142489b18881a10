// What a lab that counts steps provides for its picture: a table with a column per step. Steps count from 1, and step 0
// is the start. A cell has the state after its step.
//
//                1. m0 is sent   2. C fetches   3. A crashes
//   Record m0    waits for 2 replicas           never acknowledged      a `SpanRow`
//   Log of A     m0  leader      m0             m0  down                a `LogRow`
//   Log of C         in sync     m0             m0
//
// All variants take the same steps, and each skips those that are not possible in it.

import type { Tone } from '../../../base/core/lanes/lane.ts'
import type { EventIndex, Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

/** The ways to say one thing, the longest first. */
export type TextForms = readonly string[]

export type StepHeading = {
  /** A few words, without the number: `A crashes`. */
  readonly text: string
  /** What stands for a long text where that has no room. */
  readonly short?: string | undefined
  /** A sentence without its period. */
  readonly description: string
  readonly isFailure: boolean
}

/** A state that lasts from step `first` to step `last`. */
export type StepSpan = {
  readonly first: number
  readonly last: number
  readonly tone: Tone
  readonly texts: TextForms
  /** The event that begins it. */
  readonly event: EventIndex
}

export type SpanRow = {
  readonly names: TextForms
  readonly spans: readonly StepSpan[]
  /** A result is strong. A detail is pale, and only drawn on demand. */
  readonly kind: 'result' | 'note' | 'detail'
}

export type LogCell = {
  readonly role: string
  readonly tone: Tone
  /** The ids of the records, by offset. */
  readonly records: readonly number[]
  readonly highWatermark: number
  /** The records that this step takes from the log, and the verb for that: `truncates`. */
  readonly removed?: { readonly records: readonly number[]; readonly verb: string }
  /** The whole state in words. */
  readonly description: string
  /** The replica's main event in this step, or else the last one that changed it. */
  readonly event: EventIndex
}

/** `cells` is indexed by step. */
export type LogRow = { readonly names: TextForms; readonly cells: readonly LogCell[] }

export type StepTable = { readonly spanRows: readonly SpanRow[]; readonly logs: readonly LogRow[] }

/** A step that the user can put into the schedule. */
export type StepOption = {
  /** The step as `applyValueChanges` takes it. */
  readonly id: string
  readonly text: string
  readonly description: string
  /** Who takes the step. */
  readonly actor: string
  /** The heading of a group of rare steps, which is closed at first. */
  readonly group?: string
  /** For each variant, why it would skip the step. Undefined if it takes the step. */
  readonly refusals: readonly (string | undefined)[]
}

export type StepsModel = {
  /** Step n is at n times this many ms. */
  readonly stepMs: number
  /** The path of the schedule in a scenario. */
  readonly path: string
  /** The first entry is step 1. */
  headingsOf(run: { readonly scenario: Scenario; readonly traces: readonly Trace[] }): readonly StepHeading[]
  tableOf(trace: Trace, scenario: Scenario, variant: number): StepTable
  /** The steps from the first to the last that differ from an earlier schedule. With none, `last` is below `first`. */
  editedSteps(scenario: Scenario, earlier: Scenario): Pick<StepSpan, 'first' | 'last'>
  /** Names records in a few characters: `m0`, or `m0 to m5` for consecutive ids. */
  nameRecords(ids: readonly number[]): string
  /** The candidates for the step that follows the first `kept` ones. */
  optionsAfter(scenario: Scenario, kept: number): readonly StepOption[]
  /** Replaces `removed` steps after the first `kept` ones. */
  withSteps(scenario: Scenario, kept: number, removed: number, ...added: string[]): Scenario
}
