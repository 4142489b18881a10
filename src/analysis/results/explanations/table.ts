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
//
// Each measure has its own entries: for when it occurs, and for when it does not. If none fits, the page says nothing.
//
// An entry does not choose what to explain. It gets the largest portion of the result (makeup.ts), and takes its numbers and
// its fault from that. It also names the inputs to suspect, which the search for a cause then tests.

import type { Readings } from '../../../base/core/measure.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import type { EventIndex, Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Episode, Portion } from './makeup.ts'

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
  /** The id of the measure to explain. */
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
  /** The mechanisms of further portions that the text describes, which then need no sentence of their own. */
  readonly alsoCovers?: readonly string[] | 'all'
  /**
   * The ids of the inputs and the names of the switches that act in what it describes, in the order to test. By default,
   * they are the settings of `timers`. A setting that only limits another one, such as group.min.session.timeout.ms, is no
   * suspect. Neither is one that would only help by accident.
   */
  readonly suspects?: readonly string[]
  /** What else it describes: the faults, or a wait without a timeout. */
  readonly about?: readonly ('faults' | 'unbounded')[] | undefined
  /** If it describes a race between 2 timers: the value of its first suspect with which the other timer wins. */
  readonly reversedAt?: number
  /** What the cluster lacks, whichever fault takes it away: `the controllers’ majority`. */
  readonly lacking?: string
  /** If it suspects a switch: a clause of a few words that says what the newer behavior does. */
  readonly gist?: string
  /** It starts with the fault, so that needs no sentence of its own. */
  readonly namesFault?: boolean
  /** Events that the text describes, and that Why would otherwise leave out. */
  readonly steps?: readonly OutlineStep[]
  /** The step with which Why ends, if the event of the reading does not say what the harm is. */
  readonly ending?: OutlineStep
}

/** An event that a story tells. Without a text, it has the sentence of its milestone. A minor step needs spare room. */
export type OutlineStep = { readonly event: EventIndex; readonly text?: string | undefined; readonly isMinor?: boolean }

/** A time that the user has changed in this variant, by the id of its input. */
export type ChangedTime = { readonly id: string; readonly isShorter: boolean }

/** How a lab explains its results. `Facts` is what it has read from a `DrawnRun`, and `Own` is its kind of episode. */
export type ExplanationTable<Facts = unknown, Own extends Episode = Episode> = {
  factsOf(drawn: DrawnRun): Facts
  readonly byMeasure: { readonly [measure: string]: MeasureExplanations<Facts, Own> | undefined }
  /** A sentence on how a changed time acts in this variant. It is asked for only if the explanation does not name that time. */
  explainChange?(facts: Facts, change: ChangedTime): WrittenExplanation | undefined
  /** What else can take part in the result. Such a text is shown only if trials confirm one of its suspects. */
  listSideReasons(facts: Facts): readonly (WrittenExplanation | undefined)[]
}

/** The entries of one measure. Each function returns undefined if no entry fits. */
export type MeasureExplanations<Facts, Own extends Episode = Episode> = {
  readonly portions?: PortionExplanations<Facts, Own>
  /** Says why the measure occurs, if it has no episodes. */
  present?(facts: Facts): WrittenExplanation | undefined
  /** Says why the measure does not occur. */
  absent(facts: Facts): WrittenExplanation | undefined
}

/** Explains a result that can have several causes in one run. */
export type PortionExplanations<Facts, Own extends Episode = Episode> = {
  /** The episodes of the measure, which together cover its value. Empty if that is 0, or cannot be divided. */
  episodesOf(facts: Facts): readonly Own[]
  /** Puts one portion of the result into words. */
  explain(facts: Facts, portion: Portion<Own>): WrittenExplanation | undefined
  /** A short sentence about a portion that is not the first. It follows the explanation of the first. */
  mention(facts: Facts, portion: Portion<Own>): WrittenExplanation | undefined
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

/** Returns one entry that tries these in order. */
export function firstOf<Facts>(...entries: readonly ExplanationEntry<Facts>[]): ExplanationEntry<Facts> {
  return (facts) => findExplanation(entries, facts)
}

/** Returns an explanation with one more sentence, which says what follows from it for the explained measure. */
export function withConclusion(
  explanation: WrittenExplanation | undefined,
  conclusion: string,
): WrittenExplanation | undefined {
  return explanation && { ...explanation, text: `${explanation.text} ${conclusion}` }
}
