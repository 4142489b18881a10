// The sentences that a lab writes for each timeout that a user can choose.
//
// Each is a whole sentence, or a whole clause where its comment says so. Times are formatted before they are passed in.
// A `failure` is a clause that follows "if": the lab's own, such as "a consumer crashes", or one that names the user's faults.

/** The parts of a sentence before and after a time that the user can type. */
export type AroundField = readonly [before: string, after: string]

/** The sentences about the passing delay that a timeout must outlast. */
export type DelayWords = {
  /** `A healthy consumer can freeze for ` and `, as in a garbage collection.` */
  readonly ask: AroundField
  /** A clause that follows "if" in a headline: `a consumer can freeze for 8 s`. */
  condition(length: string): string
  /** A clause: `a freeze of 8 s gets the consumer removed`. */
  harms(length: string): string
  /** A clause: `a consumer can freeze for 17 s and stay in the group`. */
  isSurvived(length: string): string
}

/** A lesser harm that a short timeout does even without any delay. */
type SideEffectWords = {
  /** The label of the value from which it no longer happens. */
  endsAt(value: string): string
  explain(value: string): string
}

export type TradeOffWords = {
  /** What the timeout does. It stands above all variants, so it must hold for each release, client and configuration. */
  readonly purpose: string

  readonly delay: DelayWords
  /** Clauses for a delay that is made of the user's own faults: `the consumer gets removed`, `the consumer stays in the group`. */
  readonly harm: string
  readonly noHarm: string
  /** Clauses for a system without any delay: `even a healthy consumer gets removed`, `a healthy consumer stays in the group`. */
  readonly harmWhenHealthy: string
  readonly noHarmWhenHealthy: string
  /** Why the safe range can start well above the delay. */
  readonly whyAboveDelay?: string
  readonly sideEffect?: SideEffectWords

  /** The clause for the lab's own failure: `a consumer crashes`. */
  readonly failure: string
  askLimit(failure: string): AroundField
  /** The title of the chart's vertical axis. */
  readonly waitTitle: string
  /** A clause: `reading takes more than 30 s to resume`. */
  exceedsLimit(limit: string): string
  /** A clause about the longest wait of all timings: `if a consumer crashes, reading resumes within 23 s`. */
  waitsUpTo(failure: string, wait: string): string
  /** A clause about an edit: `if a consumer crashes, reading now resumes after 62 s instead of 47 s`. */
  waitChanges(failure: string, now: string, before: string): string
  /** Why the wait can be much longer than the timeout. */
  readonly whyWaitExceedsValue?: string
  /** Why the wait does not end with any value of the timeout. */
  neverRecovers(failure: string): string

  /** A similar failure that takes `wait` to end, because the setting `key` decides it. */
  relatedFailure?(wait: string, key: string): string
  /** Why a delay of `length` does harm whatever this timeout is, and that the setting `key` must be longer too. */
  earlierLimit?(length: string, key: string): string
  /** Says that the range needs the setting `line` too, because of the user's delay of `length`. */
  needsLongerLimit?(length: string, line: string): string
  /** A rare timing that no value rules out. `wait` can start with "at least". */
  rareRace?(wait: string): string
}
