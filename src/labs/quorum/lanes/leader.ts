// The leader lane. The top track shows the working leader of the highest epoch, or that there is none. The lower tracks
// show concurrent leaders and unavailable leaders.

import { groupBy } from '../../../base/core/groupBy.ts'
import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed, type LabelSource } from '../../../base/core/lanes/label.ts'
import type { Lane, Tone } from '../../../base/core/lanes/lane.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { FOREVER } from '../../../base/core/time.ts'
import type { QuorumAnalysis } from '../results/analysis.ts'
import type { UnavailableLeader } from '../results/workingLeader.ts'

const NO_NODE = -1

const UNAVAILABLE_LABELS = {
  stopped: 'down',
  paused: 'frozen',
  'cut off': 'cut off',
  'followers paused': 'followers frozen',
  idle: 'too few voters fetch',
}

/** A limit stopped the run before its planned end, `to`. */
export type LimitStop = { readonly to: number; readonly limit: string; readonly row: number }

type Leadership = {
  readonly node: number
  readonly name: string
  readonly epoch: number
  readonly row: number
  readonly from: number
  /** Why the leader is unavailable, or undefined if it is working. */
  readonly why?: UnavailableLeader['why']
}
type LeadershipInterval = Leadership & { readonly to: number; readonly endRow: number }
type OpenSpan = Pick<Leadership, 'node' | 'epoch' | 'why'> & { readonly mark: number }

const noLeader: Leadership = { node: NO_NODE, name: '', epoch: NO_NODE, row: 0, from: 0 }

export class LeaderLane {
  private readonly labels = new Labels()
  private readonly ranks: { readonly track: TrackColumns; now: OpenSpan | undefined }[] = []
  private readonly leading = new Map<number, Leadership>()
  private readonly leaderships: LeadershipInterval[] = []
  /** Whether the current interval without a working leader has had an unavailable leader. */
  private hadUnavailableLeader = false

  startLeadership(at: number, row: number, node: number, name: string, epoch: number): void {
    this.endLeadership(at, row, node)
    this.leading.set(node, { node, name, epoch, row, from: at })
  }

  endLeadership(at: number, row: number, node: number): void {
    const leadership = this.leading.get(node)
    if (leadership) this.leaderships.push({ ...leadership, to: at, endRow: row })
    this.leading.delete(node)
  }

  /** `stop` is set if a limit ended the run early. */
  finish(until: number, { unnecessary, unavailable }: QuorumAnalysis, stop?: LimitStop): Lane {
    for (const node of [...this.leading.keys()]) this.endLeadership(until, -1, node)
    this.showAll(splitLeaderships(this.leaderships, unavailable))
    for (const { track, now } of this.ranks) if (now) this.close(track, now, until)
    const wrong = new TrackColumns('span', this.labels, undefined, { within: true, detail: true })
    for (const { from, to, row } of unnecessary) wrong.push(from, to, 'failed', 'unnecessary election', row)
    const tracks = [...this.ranks.map(({ track }) => track), wrong]
    if (stop)
      this.ranks[0]?.track.push(
        until,
        stop.to,
        'plain',
        detailed('simulation stopped', `limit of ${stop.limit}`),
        stop.row,
      )
    return {
      id: 'leader',
      name: 'Leader',
      about: '',
      role: 'summary',
      measures: ['leaderless'],
      labels: this.labels.all,
      tracks: finishTracks(tracks, stop?.to ?? until),
    }
  }

  /** Adds spans for all non-empty intervals, in time order. */
  private showAll(all: readonly LeadershipInterval[]): void {
    const turns = all.filter(({ from, to }) => from < to)
    const events = [
      ...turns.map((turn) => ({ turn, at: turn.to, row: turn.endRow, begins: false })),
      ...turns.map((turn) => ({ turn, at: turn.from, row: turn.row, begins: true })),
    ].sort((a, b) => a.at - b.at || Number(a.begins) - Number(b.begins))
    const now = new Set<LeadershipInterval>()
    this.show(0, 0, now)
    for (const { turn, at, row, begins } of events) {
      if (begins) now.add(turn)
      else now.delete(turn)
      this.show(at, row, now)
    }
  }

  /** Assigns the current leaders to tracks. A span continues if its leader is unchanged. */
  private show(at: number, row: number, turns: ReadonlySet<LeadershipInterval>): void {
    const order: Leadership[] = [...turns].sort(
      (a, b) => Number(a.why !== undefined) - Number(b.why !== undefined) || b.epoch - a.epoch,
    )
    if (order[0] === undefined || order[0].why !== undefined) order.unshift({ ...noLeader, row })
    for (let rank = 0; rank < Math.max(order.length, this.ranks.length); rank++) this.put(rank, order[rank], at)
    if (order.length > 1) this.hadUnavailableLeader = true
  }

  private put(rank: number, leading: Leadership | undefined, at: number): void {
    this.ranks[rank] ??= {
      track: new TrackColumns('span', this.labels, undefined, rank > 0 ? { within: true } : {}),
      now: undefined,
    }
    const place = this.ranks[rank]
    const { track, now } = place
    if (now && now.node === leading?.node && now.epoch === leading.epoch && now.why === leading.why) return
    if (now) this.close(track, now, at)
    if (rank === 0) this.hadUnavailableLeader = false
    place.now = leading && {
      node: leading.node,
      epoch: leading.epoch,
      ...(leading.why !== undefined && { why: leading.why }),
      mark: track.push(at, FOREVER, ...spanStyleOf(leading, rank)),
    }
  }

  private close(track: TrackColumns, { node, mark }: OpenSpan, at: number): void {
    const from = track.startOf(mark)
    if (from === at) return track.dropLast()
    track.setEnd(mark, at)
    if (node !== NO_NODE) return
    track.setToneAndLabel(
      mark,
      'pending',
      detailed(`no ${this.hadUnavailableLeader ? 'working leader' : 'leader'}`, formatDuration(at - from)),
    )
  }
}

/** Splits each leadership where the leader was unavailable. The leaderships of each node must be in time order. */
function splitLeaderships(
  leaderships: readonly LeadershipInterval[],
  unavailable: readonly UnavailableLeader[],
): LeadershipInterval[] {
  const periods = groupBy(
    unavailable.toSorted((a, b) => a.from - b.from),
    ({ node }) => node,
  )
  const passed = new Map<number, number>()
  return leaderships.flatMap((leadership) => {
    const own = periods.get(leadership.node) ?? []
    let next = passed.get(leadership.node) ?? 0
    while ((own[next]?.to ?? FOREVER) <= leadership.from) next++
    passed.set(leadership.node, next)
    return splitLeadership(leadership, own, next)
  })
}

/** Splits one leadership by the intervals from index `first` on. */
function splitLeadership(
  leadership: LeadershipInterval,
  periods: readonly UnavailableLeader[],
  first: number,
): LeadershipInterval[] {
  const turns: LeadershipInterval[] = []
  let rest = leadership
  for (let i = first; i < periods.length; i++) {
    const { from, to, row, why } = periods[i]
    if (from >= leadership.to) break
    if (to <= rest.from || from >= rest.to) continue
    const [begins, beganBy] = from > rest.from ? [from, row] : [rest.from, rest.row]
    if (begins > rest.from) turns.push({ ...rest, to: begins, endRow: row })
    turns.push({ ...rest, from: begins, row: beganBy, to: Math.min(to, leadership.to), why })
    rest = { ...rest, from: Math.min(to, leadership.to) }
  }
  if (rest.from < rest.to || turns.length === 0) turns.push(rest)
  return turns
}

function spanStyleOf({ node, name, epoch, row, why }: Leadership, rank: number): [Tone, LabelSource, number] {
  if (node === NO_NODE) return ['pending', 'no leader', row]
  if (why !== undefined)
    return ['fault', detailed(`${name} unavailable`, UNAVAILABLE_LABELS[why], `epoch ${epoch}`), row]
  return [
    'leads',
    rank === 0 ? detailed(name, `epoch ${epoch}`) : detailed(`${name} is still leader`, `epoch ${epoch}`),
    row,
  ]
}
