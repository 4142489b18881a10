// The lane of state. It shows what works, which a node may not know yet: a leader that is cut off is not drawn as a leader,
// and its followers wait until they have a response again. The 2 voters that matter most have their own rows. The others
// share one, and so do the observers. While they differ, that row names those that are furthest from following. The
// number of rows does not depend on the run, so the lanes below stay in place while a user drags a timer.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane, Tone, Track } from '../../../base/core/lanes/lane.ts'
import type { Range } from '../../../base/core/range.ts'
import { fieldOf, hasKind, hasRule, rowsOfKind, type Trace, timeOfRow, wordAt } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { FETCH_TIMER, MISSED } from '../../../simulation/quorum/trace/events.ts'
import { FETCH_TIMER_RESET } from '../../../simulation/quorum/trace/rules.ts'
import { leadershipsOf, outageAt, quorumHistory, type StateInterval } from '../results/history.ts'
import { faultRowAt, unavailableLeaders, withEffectiveCuts } from '../results/workingLeader.ts'
import { nodeNames, nodeOf, raftNodeName } from '../trace/rows.ts'
import { roleTones } from './node.ts'

/** Observers have a row only up to this many nodes. More voters share one row, which names the working leader. */
const MAX_NODES = 5

type Look = readonly [tone: Tone, label: string, state?: StateInterval | undefined]

export function stateLaneOf(trace: Trace, world: QuorumWorld): Lane {
  const history = quorumHistory(trace)
  const { voters, observers, cuts } = withEffectiveCuts(trace, world)
  const unavailable = groupBy(unavailableLeaders(trace, world), ({ node }) => node)
  const stateAt = (node: number, at: number): StateInterval | undefined => {
    const { states } = history.of(node)
    const state = states[countUpTo(states, at, (each) => each.at) - 1]
    return state && at < state.to ? state : undefined
  }
  const leads = (node: number, at: number): boolean => {
    const own = unavailable.get(node) ?? []
    return stateAt(node, at)?.role === 'Leader' && (own[countUpTo(own, at, ({ from }) => from) - 1]?.to ?? 0) <= at
  }
  const isCut = (ends: readonly number[], at: number): boolean =>
    cuts.some((cut) => cut.at <= at && at < cut.until && joins(cut, ends))

  const nodes = [[...voters, ...observers], voters].find(({ length }) => length <= MAX_NODES)
  const { responses, losses } = fetchResultsOf(trace)
  /** From each loss and each repair between a follower and a leader until the follower's next response. */
  const gapsOf = (node: number, leader: number): Range[] => {
    const heard = responses.get(node) ?? []
    const starts = [
      ...losses.filter((each) => each.node === node && each.leader === leader).map(({ at }) => at),
      ...(unavailable.get(leader) ?? []).map(({ to }) => to),
      ...cuts.filter((cut) => joins(cut, [node, leader])).map(({ until }) => until),
    ]
    return starts
      .sort((a, b) => a - b)
      .map((from) => ({ from, to: heard[countUpTo(heard, from - 1, ({ at }) => at)]?.at ?? Infinity }))
  }
  const gaps = new Map(nodes?.map((node) => [node, voters.map((leader) => gapsOf(node, leader))]))
  const lacksResponse = (node: number, leader: number, at: number): boolean => {
    const own = gaps.get(node)?.[voters.indexOf(leader)] ?? []
    return at < (own[countUpTo(own, at, ({ from }) => from) - 1]?.to ?? 0)
  }

  const lookOfNode = (node: number, at: number): Look => {
    const [state, outage] = [stateAt(node, at), outageAt(history, node, at)]
    if (outage || !state) return ['fault', outage === 'paused' ? 'frozen' : 'down', state]
    const { role, leader } = state
    if (role === 'Leader' && !leads(node, at)) return ['fault', 'no majority', state]
    if (role !== 'Follower')
      return [roleTones.get(role) ?? 'plain', role === 'Prospective' ? 'pre-vote' : role.toLowerCase(), state]
    if (!leads(leader, at) || isCut([node, leader], at) || lacksResponse(node, leader, at))
      return ['plain', `waits for ${raftNodeName(trace, leader)}`, state]
    return ['healthy', observers.includes(node) ? 'observer' : 'follower', state]
  }
  const lookOfQuorum = (at: number): Look => {
    const [state] = voters
      .flatMap((node) => (leads(node, at) && stateAt(node, at)) || [])
      .sort((a, b) => b.epoch - a.epoch)
    return state ? ['leads', `${raftNodeName(trace, state.node)} leads`, state] : ['plain', 'no leader']
  }

  const labels = new Labels()
  const changes = [
    0,
    ...[...leadershipsOf(history), ...history.outages].flatMap(({ at, to }) => [at, to]),
    ...unavailableLeaders(trace, world).flatMap(({ from, to }) => [from, to]),
    ...cuts.flatMap(({ at, until }) => [at, until]),
  ]
  const rowOf = (group: readonly number[]): Track => {
    const instants = group.flatMap((node) => [
      ...history.of(node).states.map(({ at }) => at),
      ...(gaps.get(node) ?? []).flat().flatMap(({ from, to }) => [from, to]),
    ])
    const lookAt = (at: number): Look =>
      sharedLook(
        trace,
        group,
        group.map((node) => lookOfNode(node, at)),
      )
    return { ...trackOf(trace, labels, [...changes, ...instants], lookAt), name: nodeNames(trace, group) }
  }
  const leaders = leadershipsOf(history).toSorted((a, b) => a.at - b.at)
  const notable = [...leaders.slice(0, 1), ...history.outages, ...leaders, ...losses].map(({ node }) => node)
  const apart = [...new Set([...notable, ...voters])].filter((node) => voters.includes(node)).slice(0, 2)
  const groups = groupBy(nodes ?? [], (node) =>
    apart.includes(node) ? node : voters.includes(node) ? 'voters' : 'observers',
  )
  const tracks = nodes ? [...groups.values()].map(rowOf) : [trackOf(trace, labels, changes, lookOfQuorum)]
  return { id: 'state', name: nodes ? 'Roles' : 'Leader', about: '', labels: labels.all, tracks }
}

const joins = ({ from, to }: QuorumWorld['cuts'][number], ends: readonly number[]): boolean =>
  ends.includes(from) && ends.includes(to)

/** `node` is the follower, and `at` is in ms. */
type FetchResult = { readonly node: number; readonly at: number; readonly leader?: number }

/** The successful Fetch responses of each node, and all lost Fetches and responses. */
function fetchResultsOf(trace: Trace): {
  responses: ReadonlyMap<number, readonly FetchResult[]>
  losses: FetchResult[]
} {
  const [responses, losses]: FetchResult[][] = [[], []]
  for (const row of rowsOfKind(trace, FETCH_TIMER, MISSED)) {
    const [node, at] = [nodeOf(trace, row), timeOfRow(trace, row)]
    const lost = hasKind(trace, row, MISSED) && wordAt(trace, row, 'message')
    if (lost === 'Fetch') losses.push({ node, at, leader: fieldOf(trace, row, 'to') })
    else if (lost === 'Fetch answer') losses.push({ node: fieldOf(trace, row, 'to'), at, leader: node })
    else if (hasRule(trace, row, FETCH_TIMER_RESET)) responses.push({ node, at })
  }
  return { responses: groupBy(responses, ({ node }) => node), losses }
}

/** How far a node is from following a leader. */
const distanceOf = ([tone, , state]: Look): number =>
  tone === 'healthy'
    ? 0
    : state?.role === 'Follower'
      ? 1
      : 3 + ['Prospective', 'Candidate', 'Leader'].indexOf(state?.role ?? '')

/** `looks` has the look of each of `nodes`. */
function sharedLook(trace: Trace, nodes: readonly number[], looks: readonly Look[]): Look {
  const [tone, label, state] = looks.reduce((a, b) => (distanceOf(b) > distanceOf(a) ? b : a))
  const alike = nodes.filter((_, n) => looks[n][1] === label)
  return [tone, alike.length < nodes.length ? `${nodeNames(trace, alike)}: ${label}` : label, state]
}

/** The look can change only at `instants`. A span goes on while its label stays the same. */
function trackOf(trace: Trace, labels: Labels, instants: readonly number[], lookAt: (at: number) => Look): Track {
  const spans = new TrackColumns('span', labels)
  for (const at of Float64Array.from(new Set(instants)).sort()) {
    if (at >= trace.until) break
    const [tone, label, state] = lookAt(at)
    const last = spans.length - 1
    if (last >= 0 && spans.labelOf(last).name === label) continue
    if (last >= 0) spans.setEnd(last, at)
    const fault = state?.at === at ? -1 : faultRowAt(trace, at)
    spans.push(at, trace.until, tone, label, fault < 0 && state ? state.row : fault)
  }
  return spans.finish(trace.until)
}
