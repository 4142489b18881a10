// What a node sends: arrows to the lanes of the others, those of one receiver and sort a track. The traffic of fetching is by far the most, and
// the rest must not drown in it, least of all what was lost.

import { type Labels, NumberedLabel, TrackColumns } from '../../../core/lanes/columns.ts'
import type { Tone } from '../../../core/lanes/lane.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'

/** A message as its SENT row tells it. */
export type SentMessage = {
  readonly message: string
  readonly epoch: number
  readonly error: string
  /** What an answer says: how many records a Fetch is answered with, 1 for a vote that is granted. NONE of others. */
  readonly says: number
}

/** An arrow that was drawn, to be changed by what becomes of it. */
export type Arrow = { readonly track: TrackColumns; readonly mark: number }

/** What keeps apart in tracks what drowns the rest, and what must not drown. */
const FETCHING = 0
const OTHER = 1
const LOST = 2
const CATEGORY_COUNT = 3

const tones = new Map<string, Tone>([
  ['Fetch', 'setting'],
  ['Fetch answer', 'healthy'],
  ['Vote', 'seeks'],
  ['Vote answer', 'seeks'],
  ['PreVote', 'seeks'],
  ['PreVote answer', 'seeks'],
  ['EndQuorumEpoch', 'leads'],
  ['UpdateRaftVoter', 'setting'],
])

const isFetching = (message: string): boolean => message === 'Fetch' || message === 'Fetch answer'

const isVoteResponse = (message: string): boolean => message === 'Vote answer' || message === 'PreVote answer'

/** Whether a message says something of its own in the second value after the declared ones. */
export const hasResultField = (message: string): boolean => message === 'Fetch answer' || isVoteResponse(message)

const messagesWithEpoch = ['Vote', 'PreVote', 'BeginQuorumEpoch', 'EndQuorumEpoch']

export const isBeginQuorumEpoch = (message: string): boolean => message === 'BeginQuorumEpoch'

const joinedLabels = new Map<string, Map<string, string>>()

/** `Vote answer · granted`: two texts as one, which is made once. */
function joinLabels(first: string, second: string): string {
  const known = joinedLabels.get(first) ?? new Map<string, string>()
  joinedLabels.set(first, known)
  const text = known.get(second) ?? `${first} · ${second}`
  known.set(second, text)
  return text
}

/** An arrow's words: of a request its epoch where that is its point, of an answer what it says. */
class ArrowLabels {
  private readonly epochs: ReadonlyMap<string, NumberedLabel>
  private readonly records: NumberedLabel

  constructor(labels: Labels) {
    this.epochs = new Map(
      messagesWithEpoch.map((message) => [
        message,
        new NumberedLabel(labels, (epoch) => `${message} · epoch ${epoch}`),
      ]),
    )
    this.records = new NumberedLabel(
      labels,
      (records) => `Fetch answer · ${formatNumber(records)} record${records === 1 ? '' : 's'}`,
    )
  }

  of({ message, epoch, error, says }: SentMessage): string | number {
    if (error !== 'NONE') return joinLabels(message, error)
    if (message === 'Fetch answer') return says > 0 ? this.records.of(says) : message
    if (isVoteResponse(message)) return joinLabels(message, says === 1 ? 'granted' : 'rejected')
    return epoch === NONE ? message : (this.epochs.get(message)?.of(epoch) ?? message)
  }

  /** Of a BeginQuorumEpoch that changes what its receiver knows. */
  beginQuorumEpoch(epoch: number): string | number {
    return this.epochs.get('BeginQuorumEpoch')?.of(epoch) ?? ''
  }
}

/** The arrows of one node. An arrow has a number among those to one lane, as no object is made for each. */
export class ArrowColumns {
  /** In the order in which they were begun. */
  readonly all: TrackColumns[] = []
  /** By the lane of the receiver, and by sort. */
  private readonly tracks: (TrackColumns | undefined)[] = []

  private readonly arrowLabels: ArrowLabels

  constructor(private readonly labels: Labels) {
    this.arrowLabels = new ArrowLabels(labels)
  }

  /**
   * A SENT row; gives the arrow's number.
   * @param other the lane of its receiver
   * @param to when it arrives, or would have
   */
  add(at: number, row: number, other: number, sent: SentMessage, to: number, isLost: boolean): number {
    const sort = isLost ? LOST : isFetching(sent.message) ? FETCHING : OTHER
    const track = this.track(other, sort)
    const refused = sent.error !== 'NONE'
    const tone = refused ? 'failed' : (tones.get(sent.message) ?? 'plain')
    const mark = track.push(at, to, tone, isLost ? joinLabels('lost', sent.message) : this.arrowLabels.of(sent), row)
    if (isLost) track.markLost(mark)
    return mark * CATEGORY_COUNT + sort
  }

  /** An arrow to a lane, by its number. */
  arrow(other: number, number: number): Arrow {
    return { track: this.track(other, number % CATEGORY_COUNT), mark: Math.floor(number / CATEGORY_COUNT) }
  }

  /** A BeginQuorumEpoch told its receiver of the epoch after all. */
  markEpochAccepted({ track, mark }: Arrow, epoch: number): void {
    track.setToneAndLabel(mark, 'plain', this.arrowLabels.beginQuorumEpoch(epoch))
  }

  private track(other: number, sort: number): TrackColumns {
    const known = this.tracks[other * CATEGORY_COUNT + sort]
    if (known) return known
    const made = new TrackColumns('arrow', this.labels, undefined, { other })
    this.tracks[other * CATEGORY_COUNT + sort] = made
    this.all.push(made)
    return made
  }
}

/** Nobody took it: nobody ran where it arrived, or its asker has begun anew. */
export function markUndelivered({ track, mark }: Arrow, message: string): void {
  track.markLost(mark, 'there')
  track.setToneAndLabel(mark, 'plain', joinLabels(message, 'missed'))
}

/** Its answer was dropped: nothing waited for it any more. */
export function markIgnored({ track, mark }: Arrow, message: string): void {
  track.setToneAndLabel(mark, 'plain', joinLabels(message, 'ignored'))
}

/** A BeginQuorumEpoch that came to nothing: a follower that follows already takes it so. */
export function markNoEffect({ track, mark }: Arrow): void {
  track.setToneAndLabel(mark, 'plain', 'BeginQuorumEpoch · resets nothing')
}
