// The lane of one broker as the client sees it: faults, connection states and packets. The client has up to
// two ids for a host, a bootstrap id and a broker id. Each has its own connection and its own track of spans.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import type { ClientFaultKind } from '../../../simulation/network/faultKinds.ts'
import { brokerFaults } from '../../shared/client/faults.ts'
import type { ConnectionHistory } from '../../shared/client/results/connectionHistory.ts'
import { ConnectionTrack } from './connection.ts'

/** A healthy bootstrap connection is a detail if the connection with the broker's own id follows within this time. */
const BRIEF_BOOTSTRAP_MS = 1000

export class BrokerLane {
  readonly labels = new Labels()
  readonly out = new TrackColumns('message', this.labels, 'out')
  readonly back = new TrackColumns('message', this.labels, 'back')
  readonly dots = new TrackColumns('dot', this.labels)
  private readonly bands = new TrackColumns('band', this.labels)

  private readonly connections: ConnectionTrack[] = []

  /** @param latency the one-way latency in ms, used for packets whose arrival time is not in the trace */
  constructor(
    readonly index: number,
    readonly name: string,
    readonly latency: number,
    readonly namesAddress: boolean,
  ) {}

  /** Adds the track of the connection for one of the client's ids for this host. */
  addConnection(trace: Trace, history: ConnectionHistory): ConnectionTrack {
    const track = new ConnectionTrack(this, trace, history)
    this.connections.push(track)
    return track
  }

  onFault(at: number, row: number, what: Word, until: number): void {
    this.bands.push(
      at,
      what === 'lose message' && !Number.isFinite(until) ? at : until,
      'fault',
      brokerFaults[what as ClientFaultKind].label,
      row,
    )
  }

  finish(until: number): Lane {
    const tried = this.connections.filter((connection) => connection.states.isTried)
    for (const connection of tried) connection.states.finish()
    const bootstrap = tried.length > 1 ? tried.find(({ history }) => (history.subject.node ?? 0) < 0) : undefined
    bootstrap?.states.spans.addDetail('bootstrap')
    const starts = tried.map(({ states }) => states.spans.startOf(0))
    const isReplacedSoon = Math.max(...starts) - Math.min(...starts) < BRIEF_BOOTSTRAP_MS
    if (isReplacedSoon && !bootstrap?.hasFailed) bootstrap?.states.spans.markAsDetail()
    const { bands, out, back, dots, labels } = this
    const spans = tried.map((connection) => connection.states.spans)
    return {
      id: `broker ${this.index + 1}`,
      // A host name keeps its spelling.
      name: this.name.includes(' ') ? capitalize(this.name) : this.name,
      about: '',
      node: this.name,
      ...(tried.length === 0 && { placeholder: 'not tried' }),
      labels: labels.all,
      tracks: finishTracks([bands, ...spans, out, back, dots], until),
    }
  }
}
