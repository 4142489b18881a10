// The lane of one broker as the client sees it: faults, connection states, packets and timeouts. The client has up to
// two ids for a host, a bootstrap id and a broker id. Each has its own connection and its own track of spans.

import { finishTracks, Labels, TrackColumns } from '../../../core/lanes/columns.ts'
import type { Lane } from '../../../core/lanes/lane.ts'
import { capitalize } from '../../../core/text/grammar.ts'
import type { Word } from '../../../core/trace/words.ts'
import type { ClientFaultKind } from '../faults.ts'
import { brokerFaults } from '../faults.ts'
import { ConnectionTrack } from './connection.ts'

/** A healthy bootstrap connection is a detail if the connection with the broker's own id follows within this time. */
const BRIEF_BOOTSTRAP_MS = 1000

export class BrokerLane {
  readonly labels = new Labels()
  readonly setups = new TrackColumns('fuse', this.labels, undefined, { detail: true })
  readonly requests = new TrackColumns('fuse', this.labels)
  readonly out = new TrackColumns('message', this.labels, 'out')
  readonly back = new TrackColumns('message', this.labels, 'back')
  readonly dots = new TrackColumns('dot', this.labels)
  private readonly bands = new TrackColumns('band', this.labels)
  private readonly appends = new TrackColumns('dot', this.labels, undefined, { detail: true })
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
    this.bands.push(at, until, 'fault', brokerFaults[what as ClientFaultKind].label, row)
    // An instantaneous fault is too thin to be seen as a band.
    if (until === at) this.dots.push(at, at, 'failed', brokerFaults[what as ClientFaultKind].label, row)
  }

  /** Handles an APPENDED row. `times` is the number of copies of the batch now in the log. */
  onAppended(at: number, row: number, offset: number, times: number): void {
    if (times > 1) this.dots.push(at, at, 'failed', `duplicate appended · offset ${offset}`, row)
    else this.appends.push(at, at, 'healthy', `appended · offset ${offset}`, row)
  }

  /** Handles a KNOWN_AGAIN row: the broker recognized a duplicate batch and did not append it. */
  onDeduplicated(at: number, row: number, offset: number): void {
    this.dots.push(at, at, 'healthy', `duplicate ignored · already at offset ${offset}`, row)
  }

  finish(until: number): Lane {
    const tried = this.connections.filter((connection) => connection.spans.length > 0)
    for (const connection of tried) connection.finish(until)
    const bootstrap = tried.length > 1 ? tried.find(({ node }) => node < 0) : undefined
    bootstrap?.spans.appendToLabels(' · bootstrap')
    const starts = tried.map(({ spans }) => spans.startOf(0))
    const isReplacedSoon = Math.max(...starts) - Math.min(...starts) < BRIEF_BOOTSTRAP_MS
    if (isReplacedSoon && !bootstrap?.hasFailed) bootstrap?.spans.markAsDetail()
    const { bands, setups, requests, out, back, appends, dots, labels } = this
    if (!tried.some((connection) => connection.hasRequestTimedOut)) requests.markAsDetail()
    const spans = tried.map((connection) => connection.spans)
    return {
      id: `broker ${this.index + 1}`,
      // A host name keeps its spelling.
      name: this.name.includes(' ') ? capitalize(this.name) : this.name,
      about: '',
      ...(tried.length === 0 && { placeholder: 'not tried' }),
      labels: labels.texts,
      tracks: finishTracks([bands, ...spans, setups, requests, out, back, appends, dots], until),
    }
  }
}
