// The data that the timeline draws. A lane is a horizontal strip made of tracks. A track stores its marks in columns
// sorted by `from`, so that only the visible ones are drawn. Hit testing reads the same columns.

import type { Range } from '../range.ts'
import type { Timer, TimerPeriod } from '../timers.ts'
import type { Label } from './label.ts'

/** How a track is drawn. */
export type Mark =
  /** A filled bar with a label, for a state or a wait. */
  | 'span'
  /** A period in the lane of its timer. It includes the time left, if that is drawn. */
  | 'timer'
  /** A single instant, such as a timer firing. `from` equals `to`. */
  | 'dot'

/**
 * The color categories of marks. A color has one meaning in all labs (results/picture/legend.ts). The label always gives the
 * same information as text.
 */
export const tones = [
  'plain',
  'kernel',
  'setting',
  'backoff',
  'healthy',
  'failed',
  'fault',
  'collateral',
  'leads',
  'changing',
  'pending',
] as const
export type Tone = (typeof tones)[number]

/** Marks of one kind, as columns of equal length sorted by `from`. */
export type Track = {
  readonly mark: Mark
  /** span: the name of its row in a lane of state, such as `n2`. */
  readonly name?: string
  /** The marks link to events that belong to another lane. */
  readonly refers?: true
  readonly from: Float64Array
  readonly to: Float64Array
  /** Index in `tones`. */
  readonly tone: Uint8Array
  /** Index in the lane's `labels`. */
  readonly label: Uint16Array
  /** The event that a click selects, or -1 if the mark has none. */
  readonly event: Int32Array
}

/** What a node does when a timer expires that checks something (timerChecks.ts). */
export type CheckVerdict = {
  /** Its forms from long to short: `Sent again to n3`, `Sent again`. */
  readonly texts: readonly string[]
  /** The color of what the node does. Absent if it does nothing. */
  readonly tone?: Tone
  /** The check finds nothing to do, so the lane does not label it. A tooltip and a screen reader still get its text. */
  readonly isRoutine?: true
}

/** A period has a verdict if it expires. */
export type CheckPeriod = TimerPeriod & { readonly verdict?: CheckVerdict | undefined }

/** A time without any of the events that a timer checks, if it is worth a label. Its forms are from long to short. */
export type CheckedGap = Range & { readonly texts: readonly string[] }

/** What the lane of a timer draws. Times are in ms. */
export type TimerMarks = Timer & {
  /** One for each mark of the lane's track. A pale one has nothing to do with the result. */
  readonly periods: readonly (CheckPeriod & { readonly isPale?: true })[]
  /** The forms of a label for each period, which replace the lane's label if all have room. Empty for many periods. */
  readonly periodLabels: readonly (readonly string[])[]
  /** In a nested picture: the forms of each period's own label, if they differ. */
  readonly periodCaptions?: readonly (readonly string[])[] | undefined
  readonly race?: Race | undefined
  /** Its label has no arrow that points to later periods, because nobody can scroll to them. */
  readonly hidesLater?: true
  /** The stretches in which the timer is reset about `every` ms. A single reset is a stretch without length. */
  readonly resets: readonly (Range & { readonly every: number })[]
}

/** The request that a timer waits for, as far as it gets. The forms of each label are from long to short. */
export type Race = Range & {
  /** Its way out, its time at the peer, and its way back. */
  readonly steps: readonly (Range & { readonly isTrip: boolean; readonly labels: readonly string[] })[]
  /** What becomes of the response. `open`: that is not known yet. */
  readonly end: 'in time' | 'late' | 'none' | 'open'
  readonly captions: readonly string[]
  /** The other requests of the same kind, and the time in which they are complete. */
  readonly repeats?: (Range & { readonly requests: readonly Race[] }) | undefined
}

export type Lane = {
  /** Absent in a plain lane of spans, such as that of the faults. Each kind has its own drawing, and a height that does not depend on the run. */
  readonly kind?: 'result' | 'timer' | 'events' | 'state'
  /** The forms of the lane's label or placeholder, from long to short. The first also serves a screen reader. */
  readonly captions?: readonly string[]
  readonly timer?: TimerMarks
  /** In the lane of the events that a timer checks: the gaps that have a label. */
  readonly gaps?: readonly CheckedGap[]
  readonly result?: {
    readonly form: 'wait' | 'margin' | 'count'
    /** The times at which a wait passes from one timer to another of the same color. */
    readonly dividers?: readonly number[]
    /** The labels of each shorter wait, from long to short. */
    readonly minorCaptions?: readonly (readonly string[])[]
    /** A count equals the number of its marks. Otherwise one mark can stand for several records. */
    readonly hasMarkForEach?: boolean
    /** When the wait would reach a required limit, in ms, and the forms of that line's label from long to short. */
    readonly limit?: { readonly at: number; readonly labels: readonly string[] }
    /** The wait ends in an error. */
    readonly fails: boolean
    /** The name of that exception, if it is known. */
    readonly error?: string | undefined
    /** The result before the user's edits, if it was another one. */
    readonly was: { readonly bars: readonly Range[]; readonly label: string } | undefined
  }
  /** Stable across edits: `state`, `timer request`, `broker 1`. */
  readonly id: string
  readonly name: string
  /** A short subtitle, such as `observer`. Usually empty. */
  readonly about: string
  /** The subtitle is the key of a setting. */
  readonly hasKey?: true
  /** The place of a timer among others that are listed by who runs them. */
  readonly outline?: {
    /** The first lane of a group has its heading, and can have a note beside that. */
    readonly heading: string | undefined
    readonly note: string | undefined
    /** The timer that bounds this one: its name within a sentence, and its bars in ms. */
    readonly within: { readonly term: string; readonly spans: readonly Range[] } | undefined
  }
  /** In the lane of one node’s state: the name of that node. The lanes of its timers follow. */
  readonly node?: string
  /** "All timers" or "Each node" has added it below the picture. */
  readonly isUnfolded?: true
  /** Explains why the lane has no spans, such as `not tried`. */
  readonly placeholder?: string
  /** A line of text below the marks. */
  readonly note?: string
  /** It is a low lane that stands for a whole variant. */
  readonly isBrief?: true
  readonly labels: readonly Label[]
  readonly tracks: readonly Track[]
  /** The bars of a lane of faults. */
  readonly bars?: readonly FaultBar[]
}

/** The bar of a fault, or of equal faults of several hosts. `faults` are indexes in the scenario, and `track` is its row. */
export type FaultBar = {
  readonly faults: readonly number[]
  readonly track: number
  readonly from: number
  readonly to: number
  readonly label: string
}

/**
 * The lane of state for one node alone. `node` is its name, as the periods of timers have it. By its `id`, such as `node 2`,
 * a click selects the node's state machine, and a double click adds a fault of that node.
 */
export type NodeLane = Pick<Lane, 'id' | 'about' | 'labels' | 'tracks'> & { readonly node: string }

/**
 * The lanes of one variant, from top to bottom. If `step` is set, the axis counts steps instead of time, and `step` is
 * the distance between two of them. `toScale` keeps the axis from folding idle time. A timed lab builds only
 * `periods` and `state`, from which results/picture makes the `lanes`.
 */
export type LaneGroup = {
  readonly lanes: readonly Lane[]
  readonly step?: number
  readonly toScale?: true
  /** In a timed lab: the periods of its timers, in the order in which they are armed. */
  readonly periods?: readonly TimerPeriod[]
  /** In a timed lab: the lane of state. It has 1 track of spans, or a thin one for each voter or member. */
  readonly state?: Lane
  /** In a cluster: the partition that its lanes of state are about. */
  readonly partition?: number
}

/** All buffers of a lane group, for a postMessage transfer list. */
export function laneBuffers(group: LaneGroup): ArrayBuffer[] {
  const buffers = new Set<ArrayBuffer>()
  for (const { tracks } of [...group.lanes, ...(group.state ? [group.state] : [])]) {
    for (const track of tracks) {
      for (const column of Object.values(track))
        if (ArrayBuffer.isView(column)) buffers.add(column.buffer as ArrayBuffer)
    }
  }
  return [...buffers]
}
