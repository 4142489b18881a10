// Builds the lane that names the working leader, and the lanes of "Each node", which show each node's role over time,
// such as "leader", "frozen" or "waits for n1".
//
// They show what works, which a node may not know yet. A leader that is cut off is drawn as "no majority", and its
// followers wait until they have a response again.
//
// Three different times of trouble occur below. A leader is unavailable while it cannot commit, for example because it
// is frozen or cut off. A cut is a time in which a link drops messages. A response gap is a follower's time after
// either of those, or after a lost message, until its next Fetch succeeds. For example, if a cut ends at 5 s and n2
// gets a response at 5.4 s, n2 "waits for n1" until 5.4 s.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { type LabelSource, toLabel } from '../../../base/core/lanes/label.ts'
import type { Lane, NodeLane, Tone, Track } from '../../../base/core/lanes/lane.ts'
import type { Range } from '../../../base/core/range.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  NO_EVENT,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { LinkCut, QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { FETCH_TIMER, LOG, MISSED } from '../../../simulation/quorum/trace/events.ts'
import { FETCH_TIMER_RESET, RECORDS_APPENDED } from '../../../simulation/quorum/trace/rules.ts'
import { keepsLeader } from '../results/elections.ts'
import { leadershipsOf, outageAt, type QuorumHistory, quorumHistory, type StateInterval } from '../results/history.ts'
import { findFaultEventAt, unavailableLeaders, withEffectiveCuts } from '../results/workingLeader.ts'
import { nodeOf, raftNodeName } from '../trace/queries.ts'
import { labelGap, labelLeader, listWins, type Win } from './wins.ts'

export const roleTones = new Map<string, Tone>([
  ['Leader', 'leads'],
  ['Follower', 'healthy'],
  ['Prospective', 'changing'],
  ['Candidate', 'changing'],
])

/** How a node or a whole quorum is drawn at an instant. `tone` selects the color, and `state` is its Raft state. */
type Look = { readonly tone: Tone; readonly label: LabelSource; readonly state: StateInterval | undefined }

/** What all tracks need to know about a run. Its `world` has only the cuts that have dropped a message. */
type RunFacts = {
  readonly trace: Trace
  readonly world: QuorumWorld
  readonly history: QuorumHistory
  /** By the id of a leader: the times in which it could not commit. */
  readonly unavailableTimes: ReadonlyMap<number, readonly Range[]>
  /** The instants at which a leadership, an outage, a cut or such a time begins or ends. */
  readonly changeTimes: readonly number[]
}

export function stateLaneOf(trace: Trace, world: QuorumWorld): Lane {
  const run = readRunFacts(trace, world)
  const labels = new Labels()
  const gapLabel = keepsLeader(trace, world) ? 'leader unavailable' : 'no leader'
  const wins = listWins(trace, world)
  const track = buildTrack(trace, labels, run.changeTimes, (at) => findLookOfQuorum(run, wins, at, gapLabel))
  return {
    id: 'state',
    name: 'Leader',
    about: '',
    labels: labels.all,
    tracks: [track, buildRecordTrack(trace, labels)],
  }
}

/** Returns a mark for each time that the leader appends records, because that ends the Fetches which it holds. */
function buildRecordTrack(trace: Trace, labels: Labels): Track {
  const marks = new TrackColumns('dot', labels)
  for (const event of eventsOfKind(trace, LOG)) {
    if (hasRule(trace, event, RECORDS_APPENDED))
      marks.push(timeOf(trace, event), timeOf(trace, event), 'plain', 'new record', event)
  }
  return marks.finish(trace.until)
}

/** Returns the roles of each voter and observer. */
export function nodeStatesOf(trace: Trace, world: QuorumWorld): NodeLane[] {
  const run = readRunFacts(trace, world)
  const fetches = readFetchResults(trace)
  return [...world.voters, ...world.observers].map((node) => {
    const labels = new Labels()
    const track = buildNodeTrack(run, fetches, labels, node)
    const about = world.observers.includes(node) ? 'observer' : ''
    const host = trace.subjects.find((subject) => subject.node === node)?.host ?? 0
    return { id: `node ${host + 1}`, node: raftNodeName(trace, node), about, labels: labels.all, tracks: [track] }
  })
}

function readRunFacts(trace: Trace, fullWorld: QuorumWorld): RunFacts {
  const history = quorumHistory(trace)
  const world = withEffectiveCuts(trace, fullWorld)
  const unavailable = unavailableLeaders(trace, fullWorld)
  const changeTimes = [
    0,
    ...[...leadershipsOf(history), ...history.outages].flatMap(({ at, to }) => [at, to]),
    ...unavailable.flatMap(({ from, to }) => [from, to]),
    ...world.cuts.flatMap(({ at, until }) => [at, until]),
  ]
  return { trace, world, history, unavailableTimes: groupBy(unavailable, ({ node }) => node), changeTimes }
}

/** Returns the track of one node. */
function buildNodeTrack(run: RunFacts, fetches: FetchResults, labels: Labels, node: number): Track {
  const gaps = findResponseGaps(run, fetches, node)
  const stateTimes = run.history.of(node).states.map(({ at }) => at)
  const gapTimes = [...gaps.gapsByLeader.values()].flat().flatMap(({ from, to }) => [from, to])
  const changeTimes = [...run.changeTimes, ...stateTimes, ...gapTimes]
  return buildTrack(run.trace, labels, changeTimes, (at) => findLookOfNode(run, gaps, at))
}

/** Returns a track with one span for as long as the label stays the same. The look can change only at `changeTimes`. */
function buildTrack(trace: Trace, labels: Labels, changeTimes: readonly number[], lookAt: (at: number) => Look): Track {
  const spans = new TrackColumns('span', labels)
  for (const at of Float64Array.from(new Set(changeTimes)).sort()) {
    if (at >= trace.until) break
    const { tone, label, state } = lookAt(at)
    if (spans.length > 0) {
      const lastSpan = spans.length - 1
      if (spans.labelOf(lastSpan).name === toLabel(label).name) continue
      spans.setEnd(lastSpan, at)
    }
    // A new span lasts to the end of the run, until the next one shortens it.
    spans.push(at, trace.until, tone, label, findEventOfSpan(trace, at, state))
  }
  return spans.finish(trace.until)
}

/** Returns the event that explains a span: a change of state at its start, or else a fault, or else the earlier change. */
function findEventOfSpan(trace: Trace, startAt: number, state: StateInterval | undefined): EventIndex {
  if (state?.at === startAt) return state.event
  const faultEvent = findFaultEventAt(trace, startAt)
  return faultEvent === NO_EVENT && state ? state.event : faultEvent
}

/** Returns the look of a whole quorum, which names the working leader with the highest epoch. Without one, it has `gapLabel`. */
function findLookOfQuorum(run: RunFacts, wins: readonly Win[], at: number, gapLabel: string): Look {
  let leader: StateInterval | undefined
  for (const voter of run.world.voters) {
    const state = findStateAt(run, voter, at)
    if (!state || !isWorkingLeader(run, voter, at)) continue
    if (!leader || state.epoch > leader.epoch) leader = state
  }
  if (!leader) return { tone: 'plain', label: labelGap(wins, at, gapLabel), state: undefined }
  return { tone: 'leads', label: labelLeader(wins, at, raftNodeName(run.trace, leader.node)), state: leader }
}

/** Returns the look of one node. An outage hides its role, and a follower is healthy only if its Fetches succeed. */
function findLookOfNode(run: RunFacts, { node, gapsByLeader }: ResponseGaps, at: number): Look {
  const state = findStateAt(run, node, at)
  const outage = outageAt(run.history, node, at)
  if (outage === 'paused') return { tone: 'fault', label: 'frozen', state }
  if (outage || !state) return { tone: 'fault', label: 'down', state }

  const { role, leader } = state
  if (role === 'Leader' && !isWorkingLeader(run, node, at)) return { tone: 'fault', label: 'no majority', state }
  if (role !== 'Follower') return { tone: roleTones.get(role) ?? 'plain', label: role.toLowerCase(), state }
  const isCutOff = run.world.cuts.some((cut) => cut.at <= at && at < cut.until && isBetween(cut, node, leader))
  const lacksResponse = isInAnyRange(gapsByLeader.get(leader) ?? [], at)
  if (!isWorkingLeader(run, leader, at) || isCutOff || lacksResponse)
    return { tone: 'plain', label: `waits for ${raftNodeName(run.trace, leader)}`, state }
  return { tone: 'healthy', label: run.world.observers.includes(node) ? 'observer' : 'follower', state }
}

function findStateAt({ history }: RunFacts, node: number, at: number): StateInterval | undefined {
  const { states } = history.of(node)
  const lastEntered = states[countUpTo(states, at, (state) => state.at) - 1]
  return lastEntered && at < lastEntered.to ? lastEntered : undefined
}

const isWorkingLeader = (run: RunFacts, node: number, at: number): boolean =>
  findStateAt(run, node, at)?.role === 'Leader' && !isInAnyRange(run.unavailableTimes.get(node) ?? [], at)

/**
 * Returns whether a range contains the instant. It is a binary search (`countUpTo`), so both the starts and the ends of
 * the ranges must be in ascending order.
 */
function isInAnyRange(ranges: readonly Range[], at: number): boolean {
  const lastStarted = ranges[countUpTo(ranges, at, ({ from }) => from) - 1]
  return lastStarted !== undefined && at < lastStarted.to
}

/** Returns whether a cut lies between two nodes, in either direction. */
const isBetween = ({ from, to }: LinkCut, a: number, b: number): boolean =>
  (from === a || from === b) && (to === a || to === b)

type FetchResults = {
  /** By the id of a follower: its successful Fetch responses. */
  readonly responses: ReadonlyMap<number, readonly FetchResponse[]>
  /** All lost Fetches and Fetch responses. */
  readonly losses: readonly FetchLoss[]
}
type FetchResponse = { readonly follower: number; readonly at: number }
type FetchLoss = FetchResponse & { readonly leader: number }

/** Returns the successful and the lost Fetches. A reset of the fetch timer shows a success, and MISSED is a loss. */
function readFetchResults(trace: Trace): FetchResults {
  const responses: FetchResponse[] = []
  const losses: FetchLoss[] = []
  for (const event of eventsOfKind(trace, FETCH_TIMER, MISSED)) {
    // The event of a lost message belongs to its sender.
    const node = nodeOf(trace, event)
    const at = timeOf(trace, event)
    const lostMessage = hasKind(trace, event, MISSED) ? wordAt(trace, event, 'message') : undefined
    if (lostMessage === 'Fetch') losses.push({ follower: node, at, leader: fieldOf(trace, event, 'to') })
    else if (lostMessage === 'Fetch answer') losses.push({ follower: fieldOf(trace, event, 'to'), at, leader: node })
    else if (hasRule(trace, event, FETCH_TIMER_RESET)) responses.push({ follower: node, at })
  }
  return { responses: groupBy(responses, ({ follower }) => follower), losses }
}

/** The response gaps of one node. They depend on whom it follows, so there is a list for each possible leader. */
type ResponseGaps = { readonly node: number; readonly gapsByLeader: ReadonlyMap<number, readonly Range[]> }

/** A gap starts when a message is lost, the leader is back or a cut ends. It lasts until the node's next response. */
function findResponseGaps(run: RunFacts, fetches: FetchResults, node: number): ResponseGaps {
  const responses = fetches.responses.get(node) ?? []
  const findNextResponseTime = (since: number): number => {
    const earlierCount = countUpTo(responses, since - 1, ({ at }) => at)
    return responses[earlierCount]?.at ?? Infinity
  }

  const gapsByLeader = new Map<number, Range[]>()
  for (const leader of run.world.voters) {
    const losses = fetches.losses.filter((loss) => loss.follower === node && loss.leader === leader)
    const leaderOutages = run.unavailableTimes.get(leader) ?? []
    const cuts = run.world.cuts.filter((cut) => isBetween(cut, node, leader))
    const startTimes = [
      ...losses.map(({ at }) => at),
      ...leaderOutages.map(({ to }) => to),
      ...cuts.map(({ until }) => until),
    ]
    const gaps = startTimes.sort((a, b) => a - b).map((from) => ({ from, to: findNextResponseTime(from) }))
    gapsByLeader.set(leader, gaps)
  }
  return { node, gapsByLeader }
}
