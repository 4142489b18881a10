// What is kept of a log. Of its text, that is only times and numbers.

import type { NodeHistory } from '../order/nodeHistory.ts'
import type { ImpliedValues, LoggingProcess, MessageFacts } from '../types.ts'
import type { StatedNumbers } from './stated.ts'

export type LoggedSettings = { readonly [key: string]: string }

/** All lines with one message and the same exact values. */
export type Occurrence = {
  readonly message: MessageFacts
  /** The kind of process, if the text shows it, and the one that the runs take. */
  readonly role: LoggingProcess | undefined
  readonly process: LoggingProcess
  /** False if only a word such as "Produce" suggests the role. */
  readonly isRoleShown: boolean
  /** If not, the message is read as that of its client, but another one can have written it. */
  readonly isWriterShown: boolean
  /** A number for each client ID in its lines. */
  readonly instances: readonly number[]
  /** The type of the request, such as `Produce`. */
  readonly request: string | undefined
  /** The same line as other clients would mean it, if the log does not show who wrote it. */
  readonly alternatives: readonly MessageFacts[]
  /** The indexes of the signs in or next to its lines. */
  readonly signs: readonly number[]
  readonly isError: boolean
  /** The id of the message that is the inner exception of its stack trace. */
  readonly innerId?: string | undefined
  /** Its list of settings ends early. */
  readonly lacksSettings: boolean
  readonly values: ImpliedValues
  /** What the same client logged when it was created. */
  readonly settings: LoggedSettings
  /** The list as Kafka prints it, for the configuration check. It has only numbers and Kafka's own words as values. */
  readonly printed: string | undefined
  readonly count: number
  /** The first line, counted from 1. */
  readonly line: number
  /** What that line states, and its time in ms on the log's clock. */
  readonly stated: StatedNumbers & { readonly at: number | undefined }
  /** The earliest and the latest time of its lines, as the log has them. */
  readonly first: string | undefined
  readonly last: string | undefined
  /** The same times in ms on the log's clock. */
  readonly firstAt: number | undefined
  readonly lastAt: number | undefined
  /** The line has an address that is also in the client's bootstrap.servers. */
  readonly namesBootstrapServer: boolean
  /** The time at which the client logged its settings, in ms on the log's clock. */
  readonly createdAt: number | undefined
}

/** Whether the same client can have written both. */
export const isSameWriter = (a: Occurrence, b: Occurrence): boolean =>
  a.process === b.process &&
  a.message.client === b.message.client &&
  (a.instances.length === 0 || b.instances.length === 0 || a.instances.some((n) => b.instances.includes(n)))

/** `zone` is the offset from UTC in ms, if the timestamps have one. Times since 1970 are shown in UTC. */
export type LogClock = { readonly hasDates: boolean; readonly zone: number | undefined }

/** A line with a message and a time, in ms on the log's clock. In a long log, it also stands for its neighbors in time. */
export type TimedEntry = StatedNumbers & {
  /** The id of the message. */
  readonly id: string
  /** A number for the client that wrote `line`. Lines that do not name their client or their container share a number. */
  readonly instance: number
  readonly line: number
  readonly at: number
  /** The number of lines that it stands for, and their ends in time and in the text. */
  readonly count: number
  readonly earliest: { readonly line: number; readonly at: number }
  readonly latestAt: number
  readonly firstLine: number
  readonly lastLine: number
}

export type Log = {
  /** Undefined if no message has a time. */
  readonly clock: LogClock | undefined
  /** In the order of the text. It has only the messages of `occurrences`. */
  readonly entries: readonly TimedEntry[]
  readonly kafka: string | undefined
  /** By the id of another client than Java's. */
  readonly versions: { readonly [client: string]: string | undefined }
  readonly occurrences: readonly Occurrence[]
  /** Each row of `causeLines` that the text has, with its first line, and whether a client or a server of Kafka logged that. */
  readonly causeLines: readonly (readonly [row: number, line: number, isOfKafka: boolean])[]
  readonly nodes: NodeHistory
  /** Those of `wantedPhrases` that the text has. */
  readonly phrases: readonly string[]
  readonly hasClientLog: boolean
  /** Any Go program can print its messages, and nothing shows that they are about Kafka. */
  readonly mayBeOtherSoftware: boolean
  /** Some lines are neither known, nor a setting, nor a frame of a stack trace. */
  readonly hasOtherLines: boolean
  /** The most and the fewest retries that a producer had left for a batch. Absent if no line says so. */
  readonly retriesLeft?: { readonly most: number; readonly fewest: number }
  /** The entries that report a timeout in unknown words: their number, and the first lines. */
  readonly unknown: { readonly count: number; readonly lines: readonly number[] }
}
