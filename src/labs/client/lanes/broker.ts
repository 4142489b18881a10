// The lane of one broker as the client sees it: faults, connection states, packets and timeouts. The client has up to
// two ids for a host, a bootstrap id and a broker id. Each has its own connection and its own track of spans.

import { finishTracks, Labels, TrackColumns } from '../../../core/lanes/columns.ts'
import type { Lane } from '../../../core/lanes/lane.ts'
import { formatDuration } from '../../../core/text/duration.ts'
import { formatNumber } from '../../../core/text/number.ts'
import type { Word } from '../../../core/trace/words.ts'
import { ConnectionTrack } from './connection.ts'

export class BrokerLane {
  readonly labels = new Labels()
  readonly setups = new TrackColumns('fuse', this.labels)
  readonly requests = new TrackColumns('fuse', this.labels)
  readonly out = new TrackColumns('message', this.labels, 'out')
  readonly back = new TrackColumns('message', this.labels, 'back')
  readonly dots = new TrackColumns('dot', this.labels)
  private readonly bands = new TrackColumns('band', this.labels)
  private readonly faults: string[] = []
  private readonly connections: ConnectionTrack[] = []

  /** @param latency the one-way latency in ms, used for packets whose arrival time is not in the trace */
  constructor(
    readonly index: number,
    readonly name: string,
    readonly latency: number,
  ) {}

  /** Adds the track of the connection for one of the client's ids for this host. */
  addConnection(node: number): ConnectionTrack {
    const track = new ConnectionTrack(this, node)
    this.connections.push(track)
    return track
  }

  onFault(at: number, row: number, what: Word, until: number): void {
    this.bands.push(at, until, 'fault', what, row)
    // An instantaneous fault is too thin to be seen as a band.
    if (until === at) this.dots.push(at, at, 'failed', what, row)
    const from = at > 0 ? ` from ${formatDuration(at)}` : ''
    const to = Number.isFinite(until) ? ` until ${formatDuration(until)}` : ''
    this.faults.push(until > at ? `${what}${from}${to}` : `${what} at ${formatDuration(at)}`)
  }

  /** Handles an APPENDED row. `times` is the number of copies of the batch now in the log. */
  onAppended(at: number, row: number, offset: number, times: number): void {
    const again = times > 1
    this.dots.push(
      at,
      at,
      again ? 'failed' : 'healthy',
      `appended ${again ? 'again: duplicate ' : ''}at offset ${offset}`,
      row,
    )
  }

  /** Handles a KNOWN_AGAIN row: the broker recognized a duplicate batch and did not append it. */
  onDeduplicated(at: number, row: number, offset: number): void {
    this.dots.push(at, at, 'healthy', `known again: at offset ${offset} already`, row)
  }

  finish(until: number): Lane {
    const tried = this.connections.filter((connection) => connection.spans.length > 0)
    for (const connection of tried) connection.finish(until)
    if (tried.length > 1) for (const { node, spans } of tried) if (node < 0) spans.appendToLabels(' · bootstrap')
    const { bands, setups, requests, out, back, dots, labels } = this
    const spans = tried.map((connection) => connection.spans)
    return {
      id: `broker ${this.index + 1}`,
      name: this.name,
      about: this.about(tried.length > 0),
      labels: labels.texts,
      tracks: finishTracks([bands, ...spans, setups, requests, out, back, dots], until),
    }
  }

  private about(tried: boolean): string {
    const { faults } = this
    const health =
      faults.length === 0 ? 'healthy' : faults.length <= 2 ? faults.join(', ') : `${formatNumber(faults.length)} faults`
    return tried ? health : `${health} · never tried`
  }
}
