// What a node believes, holds and waits for at an instant. Times are in ms.
//
// A card is plain data, and has nothing from a later event. It has the same sections and the same kinds of rows at each
// instant, so it keeps its size during playback. For example, a voter always has a row for its votes, which is empty
// while there is no election.

import type { Diagram } from '../../analysis/results/machine.ts'
import type { Tone } from '../../base/core/lanes/lane.ts'
import type { Timer, TimerPeriod } from '../../base/core/timers.ts'

/** One line. A list has several ways to say it, the longest first, and the picture takes the first that fits. */
export type Words = string | readonly string[]

/** What the box of a node says at an instant. */
export type Card = {
  /** Its role or state: `Candidate`. */
  readonly status?: Words | undefined
  /** The status only explains what the log on another card has. */
  readonly explainsLog?: boolean
  /** Its state in Messages, which has no rows. By default, that is its status, and plain. */
  readonly summary?: string | undefined
  readonly tone?: Tone | undefined
  /** Its fault, which replaces the status and makes the card red: `killed`. */
  readonly fault?: Words | undefined
  /** Despite its fault, it responds and sends heartbeats. */
  readonly isReachable?: boolean
  readonly sections: readonly CardSection[]
  /** Further facts, for its details. */
  readonly facts?: readonly string[] | undefined
}

export type CardSection = {
  /** `Linux kernel`. */
  readonly heading?: Words | undefined
  /** The name of the node that it is about. It stands level with that card where it can. */
  readonly peer?: string | undefined
  /** The id of a state machine of its node. The section then draws that machine, with its rows beside the arrows. */
  readonly machineId?: number
  readonly rows: readonly CardRow[]
}

/** A state machine at an instant. Its first state is the one to which a timeout leads. */
export type CardMachine = {
  readonly diagram: Diagram
  /** Undefined if the machine no longer runs. */
  readonly state: string | undefined
  /** The state from which it has returned to the first one, if it is still there or has returned at this instant. */
  readonly returnedFrom: string | undefined
}

export type CardRow = (TextRow | RecordsRow | TimerRow | ChipsRow | CardLogRow) & {
  /** A small picture leaves it out. This is the same at each instant. */
  readonly isDetail?: true
}

export type TextRow = {
  readonly kind: 'text'
  readonly text: Words
  /** The mark of a belief that is out of date: `old leader`. */
  readonly outdated?: Words | undefined
  /** Whether each voter has granted its vote. */
  readonly votes?: readonly boolean[] | undefined
}

/** A number of records, as small blocks and a figure. `label` follows the figure. */
export type RecordsRow = {
  readonly kind: 'records'
  readonly count: number
  readonly tone: Tone
  readonly label?: Words
}

/** A place for a timer. It shows its `running` timer, or else the text `instead`. */
export type TimerRow = {
  readonly kind: 'timer'
  readonly running: RunningTimer | undefined
  /** The period has ended with its expiry, and only stays on the card. */
  readonly hasEnded?: true
  /** The state to which the section's machine goes when the timer expires. */
  readonly leadsTo?: string | undefined
  /** By default, the name of the running timer. */
  readonly label?: Words | undefined
  /** The id of the timer that `label` and `instead` describe while none runs. */
  readonly about?: string
  /** What stands here while none runs: `No request timeout in this release`, `fenced at 18 s`. */
  readonly instead?: Words | undefined
}

/** `p0` and `leader`, or `12` and `in sync`. */
export type Chip = { readonly name: string; readonly text: Words; readonly tone: Tone; readonly isOutdated?: boolean }

export const MAX_CHIPS = 3

/** At most `MAX_CHIPS` chips, on one line. */
export type ChipsRow = { readonly kind: 'chips'; readonly chips: readonly Chip[] }

export type CardLogRow = {
  readonly kind: 'log'
  /** Oldest first. */
  readonly cells: readonly { readonly label: string; readonly shortLabel?: string; readonly tone: Tone }[]
  /** Its cells are as wide as the card, and stand below each other in this many lines. */
  readonly lines?: number
  /** The number of cells that are below the high watermark. */
  readonly highWatermark?: number | undefined
}

/** A period as its node knows it, without its end. */
export type RunningTimer = Pick<Timer, 'id' | 'name' | 'owner' | 'isInterval'> &
  Pick<TimerPeriod, 'node' | 'peer' | 'waitsFor' | 'armedAt' | 'deadline'>
