// The parts of a sequence diagram before they have places: arrows, bars and notes. Times are in ms.

import type { Tone } from '../../../base/core/lanes/lane.ts'
import type { Range } from '../../../base/core/range.ts'
import type { PeriodEnd } from '../../../base/core/timers.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { ClusterMessage } from '../../cluster/cluster.ts'
import type { Palette } from '../../svg/palette.ts'

/** A text that starts on a new line. */
export type Phrase = { readonly text: string; readonly color: keyof Palette; readonly isBold?: boolean }

export type Arrow = {
  /** The first message, if the arrow stands for repeats. */
  readonly message: ClusterMessage
  readonly label: string
  /** The message is lost, has an error, or comes too late. */
  readonly isFailure: boolean
  /** The time from which all that the label says is known. */
  readonly knownAt: number
  /** It is drawn only because the user asks for all messages. */
  readonly isExtra: boolean
  /** It stands for the lost repeats of an earlier arrow. */
  readonly isFolded?: true
}

/** Something that happens at a participant. `event` is -1 if the trace has none for it. */
export type DiagramNote = {
  readonly node: string
  readonly at: number
  readonly event: EventIndex
  readonly phrases: readonly Phrase[]
}

/** A period of a timer, or the time for which a node holds a request. */
export type LifelineBar = Range & {
  readonly node: string
  /** The node that it waits for. */
  readonly peer: string | undefined
  /** The id of its timer. Undefined for a request that is held. */
  readonly timer: string | undefined
  readonly name: readonly Phrase[]
  readonly tone: Tone
  readonly end: PeriodEnd
  /** What stands at its end. */
  readonly ending: readonly Phrase[]
  readonly startEvent: EventIndex
  readonly endEvent: EventIndex
}

/** What explains a result, or what a claim is about. */
export type DiagramParts = {
  readonly messages: readonly ClusterMessage[]
  readonly bars: readonly LifelineBar[]
  readonly notes: readonly DiagramNote[]
  /** The sentence below the last row. */
  readonly remark: string | undefined
}
