// What the table of Kafka's log messages says about each. Times are in ms.

import type { CauseId } from './causes.ts'
import type { ClientFact } from './facts.ts'
import type { ReportedEvent } from './logEvents.ts'
import type { SituationId } from './situations.ts'

/** The kind of process that logs a message. */
export type LoggingProcess = 'producer' | 'consumer' | 'admin' | 'server'

/** What a message or a log implies about a setting. */
export type ValueRange = {
  readonly min: number
  readonly max: number
  /** The value for the runs. */
  readonly likely: number
  /** Why the value is not certain, as a sentence. */
  readonly note?: string
}

export type ImpliedValues = { readonly [key: string]: ValueRange }

/** What tells apart the messages that have the same pattern. */
export type DiagnosisContext = {
  /** The numbers that the pattern captures. */
  readonly numbers: readonly number[]
  /** The line around the match. */
  readonly text: string
  /** The line starts as those of a broker's or a controller's own client do. */
  readonly isOfServer: boolean
  /** Whether the log has named this release or a later one. */
  isSince(version: string): boolean
  /** Whether it has named an earlier one. */
  isBefore(version: string): boolean
  /** The line directly follows one about a request timeout. */
  readonly followsTimeout: boolean
  /** It follows one in which the client closes a connection itself. */
  readonly followsOwnClose: boolean
  /** It follows a line of a broker or a controller, or a part of its stack trace. */
  readonly followsServer: boolean
}

/** An event of a run, by the name of its kind, the id of its rule, a word that one of its fields has, and the state that it ends. */
export type Symptom = {
  readonly kind?: string
  readonly rule?: string
  readonly word?: string
  readonly leftState?: string
}

/** Each pattern captures a number. It is in ms, unless a second group captures a unit of seconds. `excess` is the time beyond the limit. */
type Durations = {
  readonly elapsed?: RegExp
  readonly limit?: RegExp
  readonly excess?: RegExp
  readonly isNoExpiry?: true
}

export type KnownMessage = ReportedEvent & {
  /** It is in the JSON output. Nothing follows from its spelling. */
  readonly id: string
  /** The patterns for the times that its line states. */
  readonly durations?: Durations
  /** The id of its client. Brokers and frameworks count as `java`. */
  readonly client: string
  /** A fixed part of the message. Lines without any keyword are skipped quickly. */
  readonly keyword: string
  /** It is tried on the text around the keyword, and captures the numbers. Without it, the keyword is enough. */
  readonly pattern?: RegExp
  /** Other software prints it too, so the line must name the client, or at least Kafka. */
  readonly isGeneric?: true
  applies?(context: DiagnosisContext): boolean
  /** The message, without names and numbers. */
  readonly title: string
  /** The class of Kafka or the client that has the text. */
  readonly source: string
  /** Absent if any client logs it. The line then says which. */
  readonly process?: LoggingProcess
  /** Other kinds of processes log it too, so `process` is only the one that the runs take. */
  readonly isOfAnyProcess?: true
  /** The settings whose timer can have expired, the most likely one first. */
  readonly settings: readonly string[]
  /** It is also logged if no timer has expired. */
  readonly isTimerOptional?: true
  /** It follows the names of the timers: what is added to them, or when another one applies. */
  readonly timerNote?: string
  values?(...numbers: number[]): ImpliedValues
  /** In a text with this, the number is not the value of the setting. */
  readonly hasOtherValue?: RegExp
  /** What happened, in sentences. */
  readonly meaning: string
  /** It follows the meaning, unless the text shows that the request was no Produce. */
  readonly noteOnWrite?: string
  /** The most common one first (model-labelled). */
  readonly causes: readonly CauseId[]
  /** It also occurs without a problem, so it is listed last and does not rank the causes of other messages. */
  readonly isMinor?: true
  /** The ids, without a client's name, of more general messages about the same event. They are not listed next to it. */
  readonly replaces?: readonly string[]
  /** It is a general reading. It yields to any other message in its line, and to one in the text that lists its first cause. */
  readonly isFallback?: true
  /** Its line can go on with the error behind it, which is then listed in its place. */
  readonly isWrapper?: true
  /** It reports a failure to the application, so it is listed first, and the runs end in it. */
  readonly isError?: true
  /** Only a client that has come this far logs it. */
  readonly shows?: ClientFact
  /** How to simulate it. A run reproduces it if it has one of the events. `kafka` is used if the log names no release. */
  readonly run?: {
    readonly situation: SituationId
    readonly endsIn: readonly Symptom[]
    readonly kafka?: string
    /** True if the situation does not depend on who logs the message. */
    readonly isOfAnyProcess?: boolean
  }
}

/** The part of a message that can be passed between threads. */
export type MessageFacts = Omit<KnownMessage, 'applies' | 'values'>

/** What can happen to any client. The table of a client says in which words it reports each, and with which timer. */
export type ClientEvent = Pick<
  KnownMessage,
  | 'event'
  | 'title'
  | 'meaning'
  | 'noteOnWrite'
  | 'timerNote'
  | 'isTimerOptional'
  | 'causes'
  | 'process'
  | 'isMinor'
  | 'isError'
  | 'isWrapper'
  | 'shows'
  | 'run'
>

export type JavaMessage = Omit<KnownMessage, 'client'>

export type LoggingClient = {
  readonly id: string
  readonly name: string
  /** Words that only its lines have, and words that it shares with related clients. */
  readonly marks: RegExp
  readonly sharedMarks?: RegExp | undefined
  /** It captures the version. */
  readonly version?: RegExp
  /** How to get the lines that tell causes apart, as a sentence. */
  readonly debug: string
  /** By their own names: the default, and the id of the simulated input that acts alike, if one does. The ids are Java's settings. */
  readonly timers: { readonly [name: string]: readonly [usual: number | undefined, java?: string] | undefined }
  /** By timer, the words after “but” for a default that depends on the version or on another setting. */
  readonly otherDefaults?: { readonly [name: string]: string }
  /** The defaults of a version that differ from those in `timers`. The runs take them. */
  defaultsOf?(version: string): { readonly [name: string]: string }
  /** Further settings that make the Java client act like it. */
  readonly javaConfig?: { readonly [key: string]: string | number }
  /** Those of the causes that depend on a client's design which it can have. */
  readonly specialCauses: readonly CauseId[]
  /** What holds for all rows of one event in its table. */
  readonly byEvent?: { readonly [event: string]: Pick<KnownMessage, 'durations' | 'proves'> }
  readonly messages: readonly KnownMessage[]
}
