// What a cause says, and the commands and faults that several causes share.

import type { ClientFact } from '../facts.ts'

/** The times of a run, in ms. */
export type Times = {
  /** When a fault starts. It is 0 if the client has only just started. */
  readonly at: number
  /** An instant at which a timer that started at `at` has expired. By default, the timer is the message's. */
  after(key?: string): number
  /** The value of the message's timer. */
  readonly timeout: number
}

/** A part of a scenario file. */
export type CauseSetup = {
  readonly faults?: readonly {
    readonly kind: string
    readonly at?: number
    readonly until?: number
    readonly [field: string]: unknown
  }[]
  readonly world?: object
  readonly workload?: object
  /** Settings that the cause needs. */
  readonly config?: object
  readonly knobs?: object
  /** It is only for a message that shows that min.insync.replicas matters. */
  readonly needsAcksAll?: true
  /** The producer's last record is sent at this time. */
  readonly sendAt?: number
  /** The producer sends this many full batches at once. */
  readonly burst?: number
}

export type UsualCause = {
  /** It is also the title of the cause's run, so it must fit `limits.titleLength`. */
  readonly text: string
  /** How to check it, in sentences. Commands and metrics are in backticks. */
  readonly confirm: string
  /** The lines of a log that would show it, to follow "look for". It holds for every client. */
  readonly shownBy?: string
  /** A client that has come this far has usually not had it. */
  readonly excludedBy?: ClientFact
  /** The first release of the Java client that can have it. */
  readonly since?: string
  /** A finding of the configuration check on this logged setting speaks for it, unless the message is about another request. */
  readonly findingOn?: { readonly key: string; readonly request?: string }
  /** The sentence that says so, if the numbers of a message speak for it. */
  supportIn?(values: { readonly [key: string]: { max: number; likely: number } }): string | undefined
  /** Whether a longer timeout helps, as a sentence. If absent, it does not. */
  readonly longer?: string
  /** The names of the timer that `longer` is about, if it names one. A message with other timers does not get it. */
  readonly longerTimer?: RegExp
  /** Replaces the texts that name a setting or a metric of the Java client. */
  readonly inOtherClients?: Partial<Pick<UsualCause, 'text' | 'confirm' | 'longer'>>
  /** The ways to simulate it, by lab, in the order in which they are tried. Absent if no lab does. */
  setups?(times: Times): { readonly [lab: string]: readonly CauseSetup[] | undefined }
}

export const tool = (name: string, options = ''): string =>
  `\`kafka-${name}.sh --bootstrap-server HOST:PORT --command-config CLIENT.properties${options && ` ${options}`}\``
export const topics = (option: string): string => tool('topics', `--describe ${option}`)
export const group = (option: string): string => tool('consumer-groups', `--describe --group GROUP ${option}`)
export const IF_LONGER = 'A longer timeout helps if it lasts longer than'

/** A fault of the first node. */
export const fault = (kind: string, fields: object = {}): CauseSetup => ({ faults: [{ kind, node: 0, ...fields }] })
export const ofAll = (kind: string, fields: object = {}): CauseSetup => ({ faults: [{ kind, ...fields }] })
