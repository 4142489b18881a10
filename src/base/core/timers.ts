// A lab's timers, and their periods in a run. Each picture and each grip reads these, and finds no timers of its own.
//
// A timer is a limit, such as the request timeout. A period is one use of it. For example, a producer sends a request to
// a frozen broker at 5 s. That period is armed at 5 s, has its deadline at 35 s, and expires. The retry has a period too,
// which its response stops after 2 ms. A healthy system has thousands of those, so a lab may list a stretch of them as
// 1 entry: its last period, with `routine` for those before it. All times are in ms.

import type { Range } from './range.ts'
import type { Rule } from './trace/rules.ts'

/** A timer in one variant. All variants of a scenario have the same ids, whatever their releases and their runs. */
export type Timer = {
  /** Links store it: `request`, `broker-session`. */
  readonly id: string
  /** `Request timeout`. */
  readonly name: string
  /** Its name within a sentence, if that is not `name` with a small first letter: `broker session timeout`. */
  readonly term?: string | undefined
  /** Who runs it: `producer`, `Linux kernel`, `ZooKeeper`. */
  readonly runBy: string
  /** Its heading and its position in an outline (timerOutline.ts): `Application`, `Kafka client`, `Linux kernel`. */
  readonly group: string
  readonly place: number
  /** The id of the timer that bounds it in this variant: the wait ends at that deadline, whatever this timer has left. */
  readonly within?: string | undefined
  /** Its name above its key, if `name` would only repeat the key: `Call of send()`. */
  readonly title?: string | undefined
  /** Its name on a bar in Messages, if `name` would not read as a timer there: `Linger timer`. */
  readonly barName?: string
  /** What happens if a record does not have to wait for it: `send() returns at once`. */
  readonly withoutWait?: string | undefined
  /** What happens to it when its node is killed: `heartbeats stop`. A figure draws such a timer on the node that fails. */
  readonly whenKilled?: string
  /** Why it does not run, if it has no period. This clause follows `because`: `no packet is lost`. */
  readonly withoutPeriod?: string | undefined
  /** The setting that limits its periods with a purpose, and its value in words: `retries`, `unlimited retries`. */
  readonly count?: { readonly key: string; readonly text: string } | undefined
  /** Several nodes run it, so a sentence names the node: `n2’s fetch timeout`. */
  readonly isPerNode?: boolean
  /** It replaces `term` after the name of a node, if `term` also says who runs it. */
  readonly termOnNode?: string
  /** Whether a setting or the kernel decides its length. */
  readonly owner: 'setting' | 'kernel'
  /** The id of the input that decides its length. Absent if none does. */
  readonly input?: string | undefined
  /** Other keys by which the rules of events and the parts of waits name it, such as that of its maximum. */
  readonly otherKeys?: readonly string[] | undefined
  /** The ids of the rules with which it expires, if they have no key or share it with an earlier timer. */
  readonly rules?: readonly string[] | undefined
  /** The fraction by which its length varies in this variant, such as 0.2. */
  readonly jitter?: number | undefined
  /** The setting that decides a growing backoff or timeout once it is about `length` ms long. */
  readonly maximum?: { readonly key: string; readonly length: number }
  /** How its length follows from its input, if the two differ: `1.5 × 2 s`. */
  readonly formula?: string | undefined
  /** Why the variant lacks it, if it does. */
  readonly absence?: TimerAbsence | undefined
  /** The ids of the measures that it limits: if such a wait outlasts it, the application gets an error. */
  readonly limits?: readonly string[]
  /** It spaces out attempts or messages, like a backoff or a heartbeat interval. Its expiry is no failure. */
  readonly isInterval?: true
  /** A response resets it, and this peer sends that response: `the leader`. Its lane always draws the request. */
  readonly racesWith?: { readonly peer: string; readonly request: string }
  /** The message that an interval sends each time: `heartbeat`. */
  readonly sends?: string
  /** The name of the lane with the events that it checks at each expiry (timerChecks.ts). A lab has at most one such timer. */
  readonly checks?: string
  /** The API of the request that it sends to a peer that fails such a check. */
  readonly sendsApi?: string
}

/** Why a variant lacks a timer. A list of values shows these words in place of the value, and a lane has a sentence for each. */
export type TimerAbsence =
  | 'not in this release'
  | 'not in this client'
  | 'not in librdkafka'
  | 'not in this variant'
  | 'not in the consumer protocol'
  | 'not with ZooKeeper'
  | 'not with 1 voter'
  | 'not with auto-commit'
  | 'not before send() returns'
  | 'not set'
  | 'never blocks'
  | 'no delay'
  | 'turned off'
  | 'socket.timeout.ms expires first'

/** `running`: the run ends first. */
export type PeriodEnd = 'expired' | 'reset' | 'stopped' | 'running'

/**
 * What ends a period before its deadline. `TCP connection`: TCP connects, although the TLS or SASL handshake stalls.
 * `other timeout`: another timer has expired first.
 */
export type PeriodStop =
  | 'response'
  | 'connection'
  | 'TCP connection'
  | 'refusal'
  | 'connection reset'
  | 'unreachable'
  | 'other timeout'

/** The request that a period waits for, and its response. Each step that never happens is undefined. */
export type TimerExchange = {
  /** Kafka's or TCP's name of the request: `Fetch`, `SYN`. */
  readonly request: string
  readonly sentAt: number
  /** When the request arrives at the peer. */
  readonly arrivedAt: number | undefined
  readonly respondedAt: number | undefined
  /** When the response is back, which can be after the deadline. */
  readonly receivedAt: number | undefined
}

/** One time that a timer runs. It starts at `armedAt`, would expire at `deadline`, and is over at `endedAt`. */
export type TimerPeriod = {
  /** The id of its timer. */
  readonly timer: string
  /** The name of the node that runs it, as Cluster and Messages have it. */
  readonly node: string
  /** The name of the node that it waits for, if there is one. */
  readonly peer?: string | undefined
  /** It follows `waits for`: `a response`. */
  readonly waitsFor: string
  /** What its request or its backoff is for, if a timer has several kinds: `the record`, `metadata`. */
  readonly purpose?: string | undefined
  readonly armedAt: number
  readonly deadline: number
  /** A process can notice an expiry after the deadline. */
  readonly endedAt: number
  readonly end: PeriodEnd
  /** Absent if it expires, still runs, or ends for another reason. */
  readonly stoppedBy?: PeriodStop | undefined
  /** Whether the response that stops it reports an error. It has a meaning only if `stoppedBy` is `response`. */
  readonly getsErrorResponse?: boolean | undefined
  /**
   * How much later its end becomes known, if an event dates it back. For example, a follower's fetch
   * shows that it had caught up at its previous fetch. A card has the period until then.
   */
  readonly endDelay?: number | undefined
  /** The events that arm and end it, or -1. Each is an `EventIndex`, which this file cannot import without a cycle. */
  readonly armedEvent: number
  readonly endEvent: number
  /** The input that decides this period, if that can differ from its timer's, as when a timeout has reached its maximum. */
  readonly input?: string | undefined
  /** Why it is shorter than its timer's setting, if it is: `ends with its record`. */
  readonly shortenedBy?: string | undefined
  /** Its length before jitter, if it has jitter. */
  readonly nominal?: number | undefined
  /** What its expiry does, if that is not obvious: `the record fails with TimeoutException`. */
  readonly outcome?: string | undefined
  /** The exception that its expiry gives the application. It stands for `outcome` where room is short. */
  readonly error?: string | undefined
  /** From `from` until `armedAt`, the timer was armed about `every` ms, and never got closer to its limit than usual. */
  readonly routine?: { readonly from: number; readonly every: number; readonly times: RoutineTimes } | undefined
  /** The times at which packets were lost, such as the kernel's retransmissions. */
  readonly losses?: readonly number[] | undefined
  /**
   * The deadline that was known from each instant on, if later events show the period or change its deadline. For
   * example, data that is sent at 6000 ms and lost at 6050 ms has its first entry at 6050 ms. Empty if only its end shows it.
   */
  readonly knownDeadlines?: readonly { readonly at: number; readonly deadline: number }[] | undefined
}

/** The periods of a stretch before its last one. routineTimes.ts writes and reads them. */
export type RoutineTimes = {
  readonly numbers: readonly number[]
  readonly waitsFor: readonly string[]
  /** The times in which only their usual distance is known: skipped time, and the rest of a very long run. */
  readonly unlisted: readonly Range[]
  /** The most that a listed period takes. */
  readonly longest: number
}

/** The name of a timer within a sentence: `request timeout`. */
export const termOf = ({ term, name }: Timer): string => term ?? name[0].toLowerCase() + name.slice(1)

/** Returns `the request timeout`. A timer that is named after its key has no article: `max.block.ms`. */
export function termWithArticle(timer: Timer): string {
  const term = termOf(timer)
  return term === timer.input ? term : `the ${term}`
}

/** The timer that the key of a rule or of a wait's part stands for. */
export const timerWithKey = (timers: readonly Timer[], key: string | undefined): Timer | undefined =>
  key === undefined
    ? undefined
    : (timers.find(({ input }) => input === key) ?? timers.find(({ otherKeys }) => otherKeys?.includes(key)))

/** The timer that expires with the rule of an event or of a wait's part. Undefined if the variant has none. */
export function timerOfRule(timers: readonly Timer[], { id, setting }: Rule): Timer | undefined {
  const present = timers.filter(({ absence }) => !absence)
  return present.find(({ rules }) => rules?.includes(id)) ?? timerWithKey(present, setting)
}

/** Whether a key of Kafka or of the kernel limits a wait. Others, such as a backoff, only space out attempts. */
export function isTimeoutKey(timers: readonly Timer[], key: string | undefined): boolean {
  const timer = timerWithKey(timers, key)
  return timer !== undefined && !timer.isInterval
}

/** The deadline that a running period has at an instant. Undefined while none is known. */
export const deadlineKnownAt = ({ deadline, knownDeadlines }: TimerPeriod, at: number): number | undefined =>
  knownDeadlines ? knownDeadlines.findLast((knownDeadline) => knownDeadline.at <= at)?.deadline : deadline

/** A period as it is known at an instant. One that goes on is `running`, and ends there. Undefined if it is not known yet. */
export function periodKnownAt(period: TimerPeriod, at: number): TimerPeriod | undefined {
  const { armedAt, endedAt, endDelay = 0, losses } = period
  if (at < Math.max(armedAt, 0)) return undefined
  if (endedAt + endDelay <= at) return period
  const deadline = deadlineKnownAt(period, at)
  if (deadline === undefined) return undefined
  return {
    ...period,
    deadline,
    endedAt: at,
    end: 'running',
    endEvent: -1,
    stoppedBy: undefined,
    outcome: undefined,
    error: undefined,
    losses: losses?.filter((each) => each <= at),
  }
}
