// What can be measured in a run, and what a run yields. Labs declare and read measures. Shared code compares them.

import type { EventIndex } from './trace/trace.ts'

export type Measure = {
  readonly label: string
  /** Its name in the answer's table. */
  readonly column: string
  /** A sentence for a beginner that explains the measure's term. Why opens with it. */
  readonly primer?: string
  /** From 1, if the table always has it. */
  readonly place?: number | undefined
  /** The id of a measure that takes that place in the runs that have it. */
  readonly yieldsTo?: string
  /** The id of a measure whose wait includes this one. */
  readonly partOf?: string
  /** It adds up all its waits. Other times are those of the longest. */
  readonly isTotal?: true
  /** The event of its reading is the start of this time. That of other times is their end. */
  readonly startsAtEvent?: true
  /** Its milliseconds matter. */
  readonly isExact?: true
  /** It counts records that fail or are lost. */
  readonly isLoss?: true
  /** It counts removals, elections or rebalances. Avoiding one can be worth a longer wait. */
  readonly isDisruption?: true
  /** It counts expiries that do no harm by themselves. A few of them during a fault need no advice. */
  readonly isHarmless?: true
  /**
   * It counts something that is no problem by itself, such as a shrink of the ISR, so its severity is at most `ordinary`. Each
   * run has its reading. But a headline, a note or an advice is about it only if a question or a requirement names it.
   */
  readonly isOnRequest?: true
  /** It is 1 or 0, for yes or no. */
  readonly isFlag?: true
  /** It is read at the last instant, so a run for it cannot end early. */
  readonly needsWholeRun?: true
  /** A clause, if it is harm that this count is above 0, or that this wait fails: `records fail`. */
  readonly harm?: string
  /** For a loss, the words after a count of 1: `record fails`. Any other count is followed by `harm`. */
  readonly harmOfOne?: string
  /** A clause for the requirement that it is 0: `no records fail`. */
  readonly absence?: string
  /** Clauses for the requirement that this wait ends, and for a miss of that: `writes resume`, `writes do not resume`. */
  readonly ending?: { readonly met: string; readonly missed: string }
  /** The id of a wait that must end before this one can. Reads cannot resume while writes do not. */
  readonly follows?: string
  /** Its column is a clause that a time can follow: `Writes stop` for 10 s. */
  readonly isClause?: true
  readonly unit: 'ms' | 'count'
  readonly better: 'less' | 'more'
}

/** By id. */
export type Measures = { readonly [id: string]: Measure }

/** Returns the ids of the measures without those that are `isOnRequest`, unless they are among `requestedIds`. */
export function listUsualMeasures(measures: Measures, requestedIds: readonly (string | undefined)[] = []): string[] {
  return Object.keys(measures).filter((id) => !measures[id].isOnRequest || requestedIds.includes(id))
}

/**
 * An outcome is a measure that the users of a cluster would notice, such as lost records or stopped writes. The number of
 * expired broker sessions is none. A headline is about an outcome.
 */
export type OutcomeMeasure<Id extends string = string> = {
  /** The id of its measure. */
  readonly id: Id
  /** The name of its row: `Records lost`. */
  readonly name: string
  /** It occurs only from this severity on. By default, that is `ordinary`. */
  readonly leastSeverity?: Severity
  /** The keys of the settings that can decide it. If their defaults differ between two variants, the differences list them. */
  readonly settings?: readonly string[]
  /** The id of a wait that this outcome ends, as an election ends the time without a leader. To lack it is no gain if that wait never ends. */
  readonly ends?: Id
  /** It is a means of recovery, such as a rebalance. Users notice what it causes, so a headline leads with that first. */
  readonly isMeans?: true
  /** The headline is about this outcome while nothing occurs. */
  readonly isDefault?: true
}

/** The outcomes of a lab, the most serious first. */
export type OutcomeMeasures<Declared = Measures> = readonly OutcomeMeasure<keyof Declared & string>[]

/**
 * The classes of the measures in a table, the most serious first: work that is lost, work that fails, waits, repeats and
 * risks, and means of recovery, such as a rebalance.
 */
export const MEASURE_CLASSES = ['lost', 'failed', 'wait', 'risk', 'means'] as const
export type MeasureClass = (typeof MEASURE_CLASSES)[number]

/** A measure that can have a line in the table of results. */
export type LineMeasure<Id extends string = string> = {
  readonly id: Id
  readonly class: MeasureClass
  /** It replaces the name of its outcome, or its column. */
  readonly name?: string
  /** A time can follow its name: `Writes stop` for 10 s. */
  readonly isClause?: true
  /** It is the time until an error, which matters only where the main wait cannot succeed. */
  readonly isErrorTime?: true
  /** The id of the harm that it is the risk of. If that has a mark, this needs no line. */
  readonly riskOf?: Id
  /** The id of the wait by which it does harm. It has no mark if that wait moves the other way, and else is shown with it. */
  readonly harmsThrough?: Id
  /** The id of an input. It has a line only in a comparison that changes that input. */
  readonly onlyFor?: string
}

/** How a lab's measures are compared. */
export type LineRules<Id extends string = string> = {
  /** In the order of their classes. The first wait that a run has is its main wait. */
  readonly measures: readonly LineMeasure<Id>[]
  /** During a fault, nobody would choose a design for a wait that moves by less than this. */
  readonly leastWaitMs: number
}

/**
 * From least to most serious. `none`: it does not occur. `ordinary`: every run has it, like a response time.
 * `problem`: the system recovers from it. `failure`: work is lost, or it does not end.
 */
export const severities = ['none', 'ordinary', 'problem', 'failure'] as const
export type Severity = (typeof severities)[number]

/** A measure in one run. It is plain data, and names its sentences by their id in the lab's `wordings` (wording.ts). */
export type Reading<WordingId extends string = string> = {
  readonly value: number
  /** The run ended first, so the value is a lower bound. */
  readonly atLeast?: boolean
  /** A count that can be off by `ROUGH_FACTOR`, unless it is 0. */
  readonly isRough?: boolean
  /** Random timers decide this time, so it is rounded even if the milliseconds of its measure matter. */
  readonly dependsOnChance?: true
  /** The run lacks what would make it occur, so its absence says nothing. */
  readonly isUntested?: boolean
  /** It covers only the start of a wait that another measure has in full. So it gets no column and no advice by itself. */
  readonly isPartial?: boolean
  /** The wait ends in an error. */
  readonly fails?: boolean
  /** The caller gives up during this wait. Another measure has that failure, but this wait is its reason, and ranks as high. */
  readonly outlastsCaller?: boolean
  /** If a run has several waits of this kind, as a rolling restart has: the time in ms at which the measured one starts. */
  readonly startsAt?: number | undefined
  /** A race between timers has made the wait longer. Only a trial with the lab's extra measures finds that out. */
  readonly isRaced?: true
  /** The call returns normally, and only its future has that error. */
  readonly isInFuture?: true
  /** Tells apart other ways to end, such as the name of an exception. */
  readonly outcome?: string | undefined
  /** A value above 0 that a healthy run has too, such as the lag of a group that keeps up. */
  readonly isHealthy?: true | undefined

  /** It is 0 only because there is nothing to count, as when no write succeeds that could be lost. */
  readonly hasNothingToCount?: boolean
  /** It would be a failure, but only the end of the run keeps it from completing. */
  readonly isCutOff?: boolean
  /** For a count: the state that it counts still holds when the run ends, so the next record would add to it. */
  readonly isStillCounting?: boolean
  /** It still goes on after all timers of the lab have had their time. */
  readonly isEndless?: true
  /**
   * For a count that was still growing when its trial ended: the length of that trial in ms. The trial has chosen that
   * length itself, so the value says little without it.
   */
  readonly countedUntil?: number
  /** Replaces `wording` in that case. A wait without it is never called endless. */
  readonly endlessWording?: WordingId | undefined
  /** The event that shows it, or -1. */
  readonly event: EventIndex
  /** For a count: its events. One event can stand for several records. */
  readonly events?: readonly EventIndex[]
  /** For a count: the events that Kafka keeps from counting, and the words for one: `retry ignored`. */
  readonly prevented?: { readonly events: readonly EventIndex[]; readonly label: string }
  readonly severity: Severity
  readonly wording: WordingId
  /** Who acts in its sentences, if that depends on the run: `close()`. */
  readonly name?: string
  /** Another name that its sentences have a slot for, such as that of an exception. */
  readonly detail?: string | undefined
  /** The value is the largest of all runs that were made, so its clause says "up to". A single run cannot know that. */
  readonly isUpperBound?: boolean
  /** It is 0 and another measure says the same, so it has no figure. */
  readonly hasNoFigure?: boolean
  /** The name of its lane, if the measure's `column` does not fit this run: `Record`, if only one record matters. */
  readonly column?: string | undefined
  /** The partitions that have this wait, if there are several. */
  readonly scope?: Scope | undefined
  /** What a count counts, in the singular: `election`. It is part of the amount. */
  readonly noun?: string
  /** The color of a count, in place of that of its severity, or of a time that has no parts. */
  readonly tone?: 'kernel' | 'setting' | 'plain'
}

/** Numbers of partitions. `longest` have about the wait of the reading, and `shorter` have a shorter one that is still notable. */
export type Scope = {
  readonly longest: number
  readonly shorter: number
  readonly total: number
  /** Records for further partitions wait about as long, because the producer's buffer or a connection is full. */
  readonly holdsUpOthers?: true
}

/** By the id of the measure. A measure that does not apply to a run is undefined. */
export type Readings<Declared = Measures, WordingId extends string = string> = {
  readonly [id in keyof Declared]?: Reading<WordingId> | undefined
}

/** Whether the outcome of a run is known when it ends. Times are in ms. */
export type Progress = {
  /**
   * The earliest time of the next periodic work that can interrupt a recovered system, such as a change of its leaders.
   * An automatic run tries to end before that.
   */
  readonly routineAt?: number
} & (
  | {
      /** A run of this length is enough. */
      readonly settledAt: number
    }
  | {
      /** What is still going on, as a clause. Undefined if nothing is, but a timer could still expire. */
      readonly ongoing: string | undefined
      /** That is only the usual work, which any end of a run cuts off. */
      readonly isRoutine?: boolean
      /** Sentences, if the run heads for a problem that can come after any length: what it is, and what to change. */
      readonly outlook?: string
      /** If the run has not settled by then, a longer one is not worth trying. */
      readonly tryUntil: number
      /** The longest timer that could still end a wait after that. "Never" needs a run that outlasts it. */
      readonly longestTimer?: number
    }
)

/** Returns whether a trial has shown that a count grows for as long as a run lasts. */
export const keepsGrowing = (reading: Pick<Reading, 'isEndless' | 'countedUntil'> | undefined): boolean =>
  reading?.isEndless === true && reading.countedUntil !== undefined

/** The reading of events that should not occur. */
export const countReading = <const WordingId extends string>(
  events: readonly EventIndex[],
  severity: Severity,
  wording: WordingId,
  noun: string,
): Reading<WordingId> => ({
  value: events.length,
  event: events[0] ?? -1,
  events,
  severity: events.length > 0 ? severity : 'none',
  wording,
  noun,
})

/** How a wait that ends in an error is said to end: `fails`, or `future fails`. */
export const failureWords = ({ isInFuture }: Pick<Reading, 'isInFuture'>): string =>
  isInFuture ? 'future fails' : 'fails'

/** Returns the value of such a wait, which can follow the name of its measure: `fails after 60 s`. */
export const describeFailedWait = (
  { isInFuture }: Pick<Reading, 'isInFuture'>,
  amount: string,
  verb = 'fails',
): string => (isInFuture ? `${amount}, then the Future ${verb}` : `${verb} after ${amount}`)

/** The true value of a rough count can be this many times smaller or larger. */
export const ROUGH_FACTOR = 10

/** Returns whether what a reading measures occurs in its run. A count also occurs if another measure has its severity. */
export function occurs(reading: Reading | undefined): boolean {
  if (!reading) return false
  // Only a count has a noun.
  return reading.noun === undefined ? reading.severity !== 'none' : reading.value > 0
}
