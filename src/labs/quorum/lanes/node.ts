// The lane of one node: its roles, its timeouts, the Fetches waiting at it, and the messages it sends.

import { finishTracks, Labels, NumberedLabel, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed, type Label, toLabel } from '../../../base/core/lanes/label.ts'
import type { Lane, Tone } from '../../../base/core/lanes/lane.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { FOREVER } from '../../../base/core/time.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { type QuorumFaultKind, quorumFaults } from '../faults.ts'
import { type Arrow, ArrowColumns } from './arrows.ts'
import { fetchKey } from './periods.ts'
import { TimerDots } from './timerDots.ts'

export const roleTones = new Map<string, Tone>([
  ['Leader', 'leads'],
  ['Follower', 'healthy'],
  ['Prospective', 'changing'],
  ['Candidate', 'changing'],
])

const actionLabels: { readonly [what: string]: string } = {
  resign: 'asked to resign',
  append: quorumFaults.append.label,
  shutdown: 'asked to shut down',
}

const linkFaultLabels = new Map([
  ['cut link', 'link is cut'],
  ['slow link', 'slow link'],
])

/** Why a waiting Fetch completed. */
export type FetchCompletion = 'time' | 'append' | 'mark' | 'failed'

const earlyCompletionLabels: { readonly [why in Exclude<FetchCompletion, 'time'>]: string } = {
  append: 'ended by new records',
  mark: 'ended by a new high watermark',
  failed: 'failed',
}

type WaitingFetch = { readonly track: TrackColumns; readonly mark: number; readonly name: string }

/** The track for the waiting Fetches of one follower. */
type WaitingFetchTrack = { readonly track: TrackColumns; readonly label: NumberedLabel }

/** A received BeginQuorumEpoch and the row at which it was received. */
type ReceivedBeginEpoch = {
  readonly row: number
  readonly arrow: Arrow
  readonly epoch: number
  readonly sender: NodeLane | undefined
}

const formatRole = (role: string, epoch: number): Label =>
  epoch === NONE ? toLabel(role) : detailed(role, `epoch ${epoch}`)

export class NodeLane {
  readonly labels = new Labels()
  readonly arrows = new ArrowColumns(this.labels)
  readonly dots = new TrackColumns('dot', this.labels)
  readonly timers: TimerDots
  /** The instants at which the leader's BeginQuorumEpoch timer expired. */
  readonly ticks = new TrackColumns('dot', this.labels, undefined, { detail: true })
  /** The last BeginQuorumEpoch that this node received. */
  begun: ReceivedBeginEpoch | undefined
  private readonly spans = new TrackColumns('span', this.labels)
  private readonly spins = new TrackColumns('span', this.labels, undefined, { within: true })
  private readonly bands = new TrackColumns('band', this.labels)
  private readonly peerBands = new TrackColumns('band', this.labels, undefined, { refers: true })
  /** The bands of `lose message` faults that have not dropped their message yet, by FAULT row. */
  private readonly pendingLosses = new Map<number, { readonly bands: TrackColumns; readonly mark: number }>()
  /** The open role span, or -1. */
  private span = -1
  private role = ''
  /** NONE if the process is not running. */
  private epoch = NONE
  private roleRow = -1
  private roleTone: Tone = 'plain'
  private spin = -1
  private spinRow = -1
  /** Cached labels, by role and leader. */
  private readonly roles = new Map<string, NumberedLabel>()
  private readonly fetchTracks = new Map<number, WaitingFetchTrack>()
  /** Keyed by `fetchKey`. */
  private readonly waitingFetches = new Map<number, WaitingFetch>()
  /** A lost message already has its cross, so only faults of the link are drawn at both ends. */
  private showsPeerBands = false

  /**
   * @param index the index of the lane in its group
   * @param host the index of the node in the world
   */
  constructor(
    readonly index: number,
    private readonly host: number,
    readonly name: string,
    private readonly isObserver: boolean,
  ) {
    this.timers = new TimerDots(this.labels, this.dots)
  }

  /** Handles a ROLE row. */
  changeRole(at: number, row: number, role: string, epoch: number, leader: string): void {
    this.enter(
      at,
      row,
      roleTones.get(role) ?? 'plain',
      role === 'Follower' && leader ? `follower of ${leader}` : role.toLowerCase(),
      epoch,
    )
  }

  /** Handles a SPIN row. Incoming messages do not end the loop. The next wait does. */
  startBusyLoop(at: number, row: number): void {
    this.spinRow = row
    this.spin = this.spins.push(at, FOREVER, 'failed', detailed('busy loop', 'polls with a timeout of 0'), row)
  }

  endBusyLoop(at: number): void {
    this.endBusyLoopSpan(at)
    this.spinRow = -1
  }

  private endBusyLoopSpan(at: number): void {
    if (this.spin >= 0) this.spins.setEnd(this.spin, at)
    this.spin = -1
  }

  /** Handles a PARKED row. */
  startFetchWait(at: number, row: number, from: number, name: string, nth: number, until: number): void {
    const parkRow = this.fetchTracks.get(from) ?? {
      track: new TrackColumns('span', this.labels, undefined, { within: true, detail: true }),
      label: new NumberedLabel(this.labels, (ms) =>
        detailed(`Fetch from ${name}`, `waits up to ${formatNumber(ms)} ms`),
      ),
    }
    this.fetchTracks.set(from, parkRow)
    const { track, label } = parkRow
    const mark = track.push(at, until, 'setting', label.of(until - at), row)
    this.waitingFetches.set(fetchKey(from, nth), { track, mark, name })
  }

  /** Handles an UNPARKED row. */
  endFetchWait(at: number, row: number, from: number, nth: number, why: FetchCompletion): void {
    const key = fetchKey(from, nth)
    const known = this.waitingFetches.get(key)
    this.waitingFetches.delete(key)
    if (!known) return
    const { track, mark, name } = known
    track.setEnd(mark, at)
    if (why === 'time') return
    track.setToneAndLabel(
      mark,
      why === 'failed' ? 'failed' : 'setting',
      detailed(`Fetch from ${name}`, earlyCompletionLabels[why]),
    )
    track.setRow(mark, row)
  }

  /** Handles a HAPPENED row. */
  addNodeEvent(at: number, row: number, what: string): void {
    switch (what) {
      case 'pause': {
        const role = formatRole(this.role, this.epoch)
        this.leave(at)
        this.endBusyLoopSpan(at)
        this.span = this.spans.push(at, FOREVER, 'fault', detailed('frozen', role.name, ...role.details), row)
        break
      }
      case 'resume':
        this.leave(at)
        this.span = this.spans.push(at, FOREVER, this.roleTone, this.roleLabel(), this.roleRow)
        if (this.spinRow >= 0) this.startBusyLoop(at, this.spinRow)
        break
      case 'stop':
      case 'left':
        this.markStopped(at, row, what === 'stop' ? 'killed' : 'shut down')
        break
      case 'start':
        break
      default:
        this.dots.push(at, at, 'plain', actionLabels[what] ?? what, row)
    }
  }

  /**
   * Handles a FAULT row of this node or its peer. `hits` names the affected links or message. It is empty if the fault
   * affects the node itself.
   */
  fault(at: number, row: number, what: string, hits: string, until: number, isPeers = false): void {
    const label = linkFaultLabels.get(what) ?? quorumFaults[what as QuorumFaultKind].label
    const bands = isPeers ? this.peerBands : this.bands
    const mark = bands.push(at, until, 'fault', hits === '' ? label : detailed(label, hits), row)
    if (what === 'lose message') this.pendingLosses.set(row, { bands, mark })
    else if (isPeers) this.showsPeerBands = true
  }

  /** Ends the band of a `lose message` fault once it has dropped its message. `fault` is its FAULT row. */
  endLossFault(fault: number, at: number): void {
    const waiting = this.pendingLosses.get(fault)
    waiting?.bands.shortenTo(waiting.mark, at)
    this.pendingLosses.delete(fault)
  }

  finish(until: number, showsFetchTimer: boolean, isUneventful: boolean): Lane {
    this.leave(until)
    this.endBusyLoop(until)
    const { labels, spans, dots, bands, peerBands, arrows } = this
    const parks = [...this.fetchTracks].sort(([a], [b]) => a - b).map(([, { track }]) => track)
    const fetchDots = this.timers.finish(showsFetchTimer)
    if (!this.showsPeerBands) peerBands.markAsDetail()
    return {
      id: `node ${this.host + 1}`,
      name: this.name,
      about: this.isObserver ? 'observer' : '',
      node: this.name,
      labels: labels.all,
      tracks: [
        ...finishTracks([bands, peerBands], until),
        ...finishTracks(arrows.all, until).map((track) => (track.isRare ? { ...track, isRare: isUneventful } : track)),
        ...finishTracks([spans, this.spins, ...parks, fetchDots, dots, this.ticks], until),
      ],
    }
  }

  /** The span continues if the role and epoch are unchanged. */
  private enter(at: number, row: number, tone: Tone, role: string, epoch: number): void {
    if (this.span >= 0 && this.role === role && this.epoch === epoch) return
    this.leave(at)
    this.role = role
    this.epoch = epoch
    this.roleTone = tone
    this.roleRow = row
    this.span = this.spans.push(at, FOREVER, tone, this.roleLabel(), row)
  }

  private roleLabel(): string | number {
    const { role, epoch, roles } = this
    if (epoch === NONE) return role
    const label = roles.get(role) ?? new NumberedLabel(this.labels, (each) => formatRole(role, each))
    roles.set(role, label)
    return label.of(epoch)
  }

  private leave(at: number): void {
    const { spans, span } = this
    if (span < 0) return
    if (spans.startOf(span) === at) spans.dropLast()
    else spans.setEnd(span, at)
    this.span = -1
  }

  private markStopped(at: number, row: number, how: string): void {
    this.leave(at)
    this.endBusyLoop(at)
    for (const { track, mark } of this.waitingFetches.values()) track.shortenTo(mark, at)
    this.waitingFetches.clear()
    this.enter(at, row, 'failed', how, NONE)
  }
}
