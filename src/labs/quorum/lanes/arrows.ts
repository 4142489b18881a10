// Draws a node's messages as arrows, with one track per receiver and category. Fetch traffic has its own track so that
// it does not hide other messages, especially lost ones.

import { type Labels, NumberedLabel, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed, type Label } from '../../../base/core/lanes/label.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { messageLabel } from '../../../base/scenario/faults.ts'
import { isVoteResponse } from '../../../simulation/quorum/input/world.ts'

/** The fields of a SENT row. */
export type SentMessage = {
  readonly message: string
  readonly epoch: number
  readonly error: string
  /** The record count of a Fetch response, or 1 for a granted vote. NONE for other kinds of messages. */
  readonly result: number
}

/** A reference to an arrow, so that later events can update it. */
export type Arrow = { readonly track: TrackColumns; readonly mark: number }

/** The arrow categories. Each has its own track. */
const FETCHING = 0
const OTHER = 1
const LOST = 2
const RARE = 3
const CATEGORY_COUNT = 4

const tones = new Map<string, Tone>([
  ['Fetch', 'healthy'],
  ['Fetch answer', 'healthy'],
  ['Vote', 'changing'],
  ['Vote answer', 'changing'],
  ['PreVote', 'changing'],
  ['PreVote answer', 'changing'],
  ['EndQuorumEpoch', 'leads'],
  ['UpdateRaftVoter', 'changing'],
])

const isFetching = (message: string): boolean => message === 'Fetch' || message === 'Fetch answer'

/** Returns the category of a message that is not lost. */
function categorizeMessage(message: string): number {
  if (isFetching(message)) return FETCHING
  return message.startsWith('UpdateRaftVoter') ? RARE : OTHER
}

/** Whether the second extra field of the SENT row holds a record count or a vote result. */
export const hasResultField = (message: string): boolean => message === 'Fetch answer' || isVoteResponse(message)

const messagesWithEpoch = ['Vote', 'PreVote', 'BeginQuorumEpoch', 'EndQuorumEpoch']

const labelsByMessage = new Map<string, Map<string, Label>>()

/** Returns the name of a message with its result, if it has one: `Vote response, granted`. Each label is made once. */
function labelOfMessage(message: string, result = ''): Label {
  const known = labelsByMessage.get(message) ?? new Map<string, Label>()
  labelsByMessage.set(message, known)
  const label = known.get(result) ?? { name: messageLabel(message), details: result ? [result] : [] }
  known.set(result, label)
  return label
}

/** The label of a request includes its epoch if that matters. The label of a response includes its result. */
class ArrowLabels {
  private readonly epochs: ReadonlyMap<string, NumberedLabel>
  private readonly records: NumberedLabel

  constructor(labels: Labels) {
    this.epochs = new Map(
      messagesWithEpoch.map((message) => [
        message,
        new NumberedLabel(labels, (epoch) => detailed(message, `epoch ${epoch}`)),
      ]),
    )
    this.records = new NumberedLabel(labels, (records) => detailed('Fetch response', formatCount(records, 'record')))
  }

  of({ message, epoch, error, result }: SentMessage): Label | number {
    if (error !== 'NONE') return labelOfMessage(message, error)
    if (message === 'Fetch answer') return result > 0 ? this.records.of(result) : labelOfMessage(message)
    if (isVoteResponse(message)) return labelOfMessage(message, result === 1 ? 'granted' : 'rejected')
    return (epoch === NONE ? undefined : this.epochs.get(message)?.of(epoch)) ?? labelOfMessage(message)
  }

  /** The label of a BeginQuorumEpoch that changes its receiver's state. */
  beginQuorumEpoch(epoch: number): string | number {
    return this.epochs.get('BeginQuorumEpoch')?.of(epoch) ?? ''
  }
}

/** The arrows of one node. To avoid allocations, an arrow is identified by its receiver's lane and a number. */
export class ArrowColumns {
  /** In order of creation. */
  readonly all: TrackColumns[] = []
  /** Indexed by the receiver's lane and the category. */
  private readonly tracks: (TrackColumns | undefined)[] = []

  private readonly arrowLabels: ArrowLabels

  constructor(private readonly labels: Labels) {
    this.arrowLabels = new ArrowLabels(labels)
  }

  /**
   * Adds the arrow for a SENT row and returns its number.
   * @param other the receiver's lane
   * @param to when the message arrives, or would have arrived
   * @param lostAs the label of a message that is lost
   */
  add(at: number, row: number, other: number, sent: SentMessage, to: number, lostAs?: string): number {
    const isLost = lostAs !== undefined
    const category = isLost ? LOST : categorizeMessage(sent.message)
    const track = this.track(other, category)
    const refused = sent.error !== 'NONE'
    const tone = refused ? 'failed' : (tones.get(sent.message) ?? 'plain')
    const mark = track.push(at, to, tone, lostAs ?? this.arrowLabels.of(sent), row)
    if (isLost) track.markLost(mark)
    return mark * CATEGORY_COUNT + category
  }

  /** Looks up an arrow by its receiver's lane and its number. */
  arrow(other: number, number: number): Arrow {
    return { track: this.track(other, number % CATEGORY_COUNT), mark: Math.floor(number / CATEGORY_COUNT) }
  }

  /** Restores the label of a BeginQuorumEpoch that did change its receiver's state. */
  markEpochAccepted({ track, mark }: Arrow, epoch: number): void {
    track.setToneAndLabel(mark, 'plain', this.arrowLabels.beginQuorumEpoch(epoch))
  }

  private track(other: number, sort: number): TrackColumns {
    const known = this.tracks[other * CATEGORY_COUNT + sort]
    if (known) return known
    const made = new TrackColumns('arrow', this.labels, undefined, { other, ...(sort === RARE && { isRare: true }) })
    this.tracks[other * CATEGORY_COUNT + sort] = made
    this.all.push(made)
    return made
  }
}

/** The receiver was not running, or has restarted since it sent the request. */
export function markUndelivered({ track, mark }: Arrow, message: string): void {
  track.markLost(mark, 'there')
  track.setToneAndLabel(mark, 'plain', `${messageLabel(message)} not delivered`)
}

/** The receiver no longer expected this response. */
export function markIgnored({ track, mark }: Arrow, message: string): void {
  track.setToneAndLabel(mark, 'plain', labelOfMessage(message, 'ignored'))
}

/** BeginQuorumEpoch has no effect on a node that already follows the leader. */
export function markNoEffect({ track, mark }: Arrow): void {
  track.setToneAndLabel(mark, 'plain', detailed('BeginQuorumEpoch', 'no effect'))
}
