// What a timer says about itself. The texts stand in a file beside the timer's declaration, and load on demand as the
// part `timerHelp` of a lab. `writeHelpOfTimer` in scenario/helpOfTimer.ts reads them.
//
// For example, the request timeout starts `when the client sends a request.` and stops `when the response arrives.`
// Its default comes from the settings' tables, so its texts have none.

/** The release in which the sources were read, unless a help names another. */
export const SOURCE_VERSION = '4.3'
export const SOURCE_RELEASE = `Kafka ${SOURCE_VERSION}`

/** A preset in which a timer has a bad length. Changing the timer's input in that variant improves the result. */
export type TimerExample = {
  /** The id of the preset, which can be in another lab. */
  readonly preset: string
  /** The name of the preset's lab, which must be loaded to open it. */
  readonly lab: string
  /** The text of the link: `A slow broker gets each record again`. */
  readonly text: string
  /** The variant that has the problem. The first if absent. */
  readonly variant?: number
  /** The id of the timer in that lab, if it has another one there. */
  readonly timer?: string
  /** The id of the measure that improves, if that is not the one in the preset's headline. */
  readonly measure?: string
}

/** The texts of a timer in one variant. They are true for its release and its kind of client. */
export type TimerHelp = {
  /** It follows `Starts`: `when the client sends a request.` */
  readonly starts: string
  /** It follows `Stops`: `when the response arrives.` */
  readonly stops: string
  /** What its expiry does, in whole sentences. */
  readonly expiry: string
  /** How it relates to the other timers, in whole sentences. */
  readonly relation?: string | undefined
  /** The message of its expiry in a log, with example values. Absent if the release has none. */
  readonly log?: string | undefined
  /** A sentence on the level of that message, if a usual log lacks it. */
  readonly logLevel?: string | undefined
  /** It follows `Default`: `15 retries, about 927 s`. Absent if the settings' tables have it, or if there is none. */
  readonly default?: string | undefined
  /** It follows `Added in`: `Kafka 0.9`, `Linux 2.2`. Absent for a timer that belongs to neither. */
  readonly since?: string | undefined
  /** The KIP or ticket that added it: `KIP-19`. */
  readonly kip?: string | undefined
  /** Kafka's class and method, or the kernel's function and document. */
  readonly source: string
  /** The release that has the source, if `SOURCE_RELEASE` does not. Null if it was read in no release of Kafka. */
  readonly sourceIn?: string | null | undefined
  readonly tooShort?: TimerExample | undefined
  readonly tooLong?: TimerExample | undefined
}

/** By the id of the timer. With a union of ids, a timer without its texts does not compile. */
export type TimerHelps<Id extends string = string> = { readonly [id in Id]: TimerHelp }
