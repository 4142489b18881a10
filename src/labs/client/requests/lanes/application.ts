// The lane of a producer's application: each send(), partitionsFor(), flush() and close(), from the call to its
// outcome. Sends that share a batch are one mark. If too many calls overlap, they are stacked.

import { finishTracks, Labels, TrackColumns } from '../../../../base/core/lanes/columns.ts'
import { detailed } from '../../../../base/core/lanes/label.ts'
import type { Lane, Track } from '../../../../base/core/lanes/lane.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import type { Word } from '../../../../base/core/trace/words.ts'

/** The maximum number of overlapping calls drawn on separate tracks. */
const MAX_CALL_TRACKS = 4
/** Of the run. */
const PROMPT_FRACTION = 0.01

const toneLabelsOf = (send: string): NonNullable<Track['toneLabels']> => ({
  healthy: 'sent',
  setting: detailed(`${send} blocks`, 'times out'),
  pending: `${send} blocks`,
  failed: detailed('pending', 'fails later'),
  plain: 'pending',
})

/**
 * Calls with a shared outcome. `appendedAt` is when the first record was appended to a batch, or Infinity if it never
 * was.
 */
export type CallGroup = {
  readonly what: 'send' | 'partitionsFor' | 'flush' | 'close'
  readonly from: number
  readonly row: number
  count: number
  readonly appendedAt: number
  to: number
  outcome: Word | undefined
  endRow: number
}

export class ApplicationLane {
  private readonly calls: CallGroup[] = []
  /** Keyed by the `shared` argument of `addSend`. */
  private readonly sends = new Map<string | number, CallGroup>()
  private readonly labels = new Labels()
  private readonly dots = new TrackColumns('dot', this.labels)
  private records = 0
  private failed = 0
  private pending = 0
  /** In ms. Among many calls, a record that succeeds within this time is only drawn as delivered. */
  private promptWithin = 0

  /** `send` is the name of the call that hands over a record. */
  constructor(private readonly send: string) {}

  /**
   * Adds a record and its outcome. Records with the same `shared` key are drawn as one mark. `to` is Infinity if there
   * is no outcome yet.
   */
  addSend(
    shared: string | number,
    from: number,
    row: number,
    appendedAt: number,
    to: number,
    outcome: Word | undefined,
    endRow: number,
  ): void {
    this.records++
    if (outcome === undefined) this.pending++
    else if (outcome !== 'ok') this.failed++
    const known = this.sends.get(shared)
    if (known) {
      known.count++
      return
    }
    const calls: CallGroup = { what: 'send', from, row, count: 1, appendedAt, to, outcome, endRow }
    this.sends.set(shared, calls)
    this.calls.push(calls)
  }

  /** Adds a call other than send(). If it has not returned, `to` is Infinity and `outcome` is undefined. */
  addCall(
    what: CallGroup['what'],
    from: number,
    row: number,
    to: number,
    endRow: number,
    outcome: Word | undefined,
  ): void {
    this.calls.push({ what, from, row, count: 1, appendedAt: from, to, outcome, endRow })
  }

  /** Marks the instant at which the timeout of close() expires. */
  addForcedClose(at: number, row: number): void {
    this.dots.push(at, at, 'failed', 'close() timed out', row)
  }

  finish(until: number): Lane {
    if (this.calls.length > MAX_CALL_TRACKS) this.promptWithin = PROMPT_FRACTION * until
    for (const { what, to, outcome, endRow } of this.calls) {
      if (outcome !== undefined && outcome !== 'ok') this.dots.push(to, to, 'failed', outcome, endRow)
      else if (outcome === 'ok' && this.calls.length <= MAX_CALL_TRACKS)
        this.dots.push(to, to, 'healthy', what === 'send' ? 'succeeded' : 'returned', endRow)
    }
    const rows = assignToTracks(this.calls.sort((a, b) => a.from - b.from || a.row - b.row))
    const tracks = rows.length > MAX_CALL_TRACKS ? this.stackedTracks() : rows.map((row) => this.track('span', row))
    const { labels, dots } = this
    return {
      id: 'caller',
      name: 'Application',
      role: 'summary',
      ...(this.calls.length === 0 && { placeholder: 'no calls' }),
      about: this.about(),
      labels: labels.all,
      tracks: finishTracks([...tracks, dots], until),
    }
  }

  /** Stacks the sends. Other calls get their own tracks below, as long as there is room. */
  private stackedTracks(): TrackColumns[] {
    const sends = this.calls.filter(({ what }) => what === 'send')
    const others = assignToTracks(this.calls.filter(({ what }) => what !== 'send'))
    const beside = others.slice(0, MAX_CALL_TRACKS)
    const stacked = [...sends, ...others.slice(MAX_CALL_TRACKS).flat()]
    return [
      this.track('density', stacked, { toneLabels: toneLabelsOf(this.send) }),
      ...beside.map((row) => this.track('span', row)),
    ]
  }

  private track(
    mark: 'span' | 'density',
    calls: readonly CallGroup[],
    traits: Pick<Track, 'toneLabels'> = {},
  ): TrackColumns {
    const track = new TrackColumns(mark, this.labels, undefined, traits)
    for (const each of calls) pushCalls(track, each, this.promptWithin, this.send)
    return track
  }

  private about(): string {
    const { records, failed, pending } = this
    if (records <= 1) return ''
    if (failed > 0) return `${formatNumber(failed)} of ${formatNumber(records)} failed`
    return pending > 0 ? `${formatNumber(pending)} pending` : `${formatNumber(records)} records`
  }
}

/**
 * Draws the time that a call blocks its thread, then the time that its record is pending. A call that ends immediately
 * gets a mark of zero length. In a stack, the records that fail later have their own color.
 */
function pushCalls(track: TrackColumns, calls: CallGroup, promptWithin: number, send: string): void {
  const { what, from, count, appendedAt, to, outcome, row, endRow } = calls
  const lastRow = outcome === undefined ? row : endRow
  const blocksUntil = what === 'send' ? Math.min(appendedAt, to) : to
  const hasRecord = what === 'send' && appendedAt <= to
  const name = `${what === 'send' ? send : `${what}()`}${count > 1 ? ` ×${formatNumber(count)}` : ''}`
  const fails = outcome !== undefined && outcome !== 'ok'
  const timesOut = fails && !hasRecord
  if (blocksUntil > from)
    track.push(from, blocksUntil, timesOut ? 'setting' : 'pending', `${name} blocks`, hasRecord ? row : lastRow)
  else if (!hasRecord) track.push(from, from, 'plain', name, lastRow)
  if (!hasRecord) return
  const records = count > 1 ? `${formatNumber(count)} records` : 'record'
  const isPrompt = outcome === 'ok' && to - blocksUntil < promptWithin
  if (isPrompt) {
    track.push(blocksUntil, to, 'healthy', `${records} sent`, lastRow)
    return
  }
  const toneInStack = fails ? 'failed' : 'plain'
  track.push(blocksUntil, to, track.mark === 'density' ? toneInStack : 'pending', `${records} pending`, lastRow)
}

/** Assigns each call to the first free track. Calls that do not fit share one extra track at the end. */
function assignToTracks(calls: readonly CallGroup[]): CallGroup[][] {
  const rows: CallGroup[][] = []
  const freeAt: number[] = []
  for (const each of calls) {
    let row = freeAt.findIndex((at) => at <= each.from)
    if (row < 0) row = Math.min(rows.length, MAX_CALL_TRACKS)
    const beside = rows[row] ?? []
    rows[row] = beside
    beside.push(each)
    freeAt[row] = each.to
  }
  return rows
}
