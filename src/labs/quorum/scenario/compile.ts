// Compiles a variant into the input of a run. Faults become cuts, losses, latencies and node events. Settings get their
// effective values. The node at index i has id i + 1.

import { assert } from '../../../base/core/assert.ts'
import { type Instant, instant, type Ms, ms, NEVER, START } from '../../../base/core/time.ts'
import { IDLE_INTERVAL_KEY } from '../../../base/kafka/fetchBound.ts'
import { compileKernel } from '../../../base/kafka/kernel/timers.ts'
import { effectiveSettings, settingDuration } from '../../../base/kafka/settings/effective.ts'
import { DEFAULT_EXTRA_LATENCY, type Fault } from '../../../base/scenario/faults.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { endOf, type Scenario, type Variant, type World } from '../../../base/scenario/scenario.ts'
import { seedOf, variantOf, worldOf } from '../../../base/scenario/variantWorld.ts'
import type { QuorumBehavior } from '../../../simulation/quorum/input/behavior.ts'
import type {
  CompiledFaultTarget,
  Latency,
  LinkCut,
  MessageKind,
  NodeEvent,
  QuorumConfig,
  QuorumFaultEvent,
  QuorumInput,
  QuorumWorld,
  RaftMessageLoss,
} from '../../../simulation/quorum/input/world.ts'
import { behaviorOf } from '../behavior/releases.ts'
import { nodeFaults, type QuorumFaultKind } from '../faults.ts'
import { quorumOf } from './edit.ts'
import { listSpecialLinks } from './latencies.ts'
import type { Quorum } from './types.ts'
import { faultsByNode } from './zones.ts'

/**
 * KafkaRaftClient.MAX_FETCH_WAIT_MS: how long a Fetch may wait at the leader. It is not configurable in any release.
 */
export const MAX_FETCH_WAIT: Ms = ms(500)

/** The id of a node in controller.quorum.voters, by its index in the scenario. */
const nodeId = (index: number): number => index + 1

const isQuorumFault = (kind: string): kind is QuorumFaultKind => Object.hasOwn(nodeFaults, kind)

/** An enabled fault with its index in `faultsByNode` and its end time. */
type ActiveFault = Fault & { readonly kind: QuorumFaultKind; readonly index: number; readonly end: Instant }

/** The scenario must have passed `parse`. */
export function quorumInputOf(scenario: Scenario, variant: number, eventLimit?: number): QuorumInput {
  const quorum = quorumOf(scenario)
  assert(quorum !== undefined, 'the scenario has no quorum')
  // The variants share one limit, which bounds the memory.
  const ownEvents = Math.min(eventLimit ?? limits.events, Math.floor(limits.eventsHeadless / scenario.variants.length))
  return { quorum: compileQuorum(scenario, variant, quorum, ownEvents), seed: seedOf(scenario, variant) }
}

function compileQuorum(scenario: Scenario, variant: number, quorum: Quorum, eventLimit: number): QuorumWorld {
  const spec = variantOf(scenario, variant)
  const world = worldOf(scenario, variant)
  const happenings = activeFaultsIn(world)
  const ids = world.nodes.map((_, index) => nodeId(index))
  const isObserver = (id: number) => world.nodes[id - 1]?.observer === true
  return {
    lab: 'quorum',
    until: instant(endOf(scenario)),
    behavior: quorumBehaviorOf(spec),
    config: quorumConfigOf(spec),
    hasNetworkClients: true,
    kernel: compileKernel(world.kernel),
    voters: ids.filter((id) => !isObserver(id)),
    observers: ids.filter(isObserver),
    latency: ms(world.latency),
    latencies: latenciesOf(world, happenings),
    cuts: happenings.flatMap((fault) => cutsOf(fault, world)),
    losses: happenings.flatMap((fault) => lossesOf(fault, world)),
    events: eventsOf(happenings),
    faults: happenings.map(faultEvent).sort((a, b) => a.at - b.at || a.index - b.index),
    start: quorum.start,
    ...(quorum.followerOffset && { followerOffset: ms(quorum.followerOffset) }),
    eventLimit,
  }
}

/** The behavior of the variant's release, with the variant's overrides. */
export function quorumBehaviorOf({ kafka, knobs }: Pick<Variant, 'kafka' | 'knobs'>): QuorumBehavior {
  return { ...behaviorOf(kafka), ...knobs }
}

/** The effective settings, which all nodes share. */
export function quorumConfigOf(variant: Variant): QuorumConfig {
  const value = effectiveSettings(variant, 'controller')
  const of = (name: string): Ms => settingDuration(value(`controller.quorum.${name}.ms`))
  return {
    fetchTimeout: of('fetch.timeout'),
    electionTimeout: of('election.timeout'),
    electionBackoffMax: of('election.backoff.max'),
    requestTimeout: of('request.timeout'),
    retryBackoff: of('retry.backoff'),
    appendLinger: of('append.linger'),
    idleInterval: settingDuration(value(IDLE_INTERVAL_KEY)),
    maxFetchWait: MAX_FETCH_WAIT,
  }
}

/** The enabled faults whose nodes exist. */
function activeFaultsIn(world: World): ActiveFault[] {
  const { nodes } = world
  return faultsByNode(world).flatMap((fault, index) => {
    const { kind, on, node, peer = 0, until } = fault
    if (!on || node >= nodes.length || peer >= nodes.length || !isQuorumFault(kind)) return []
    return { index, end: until === undefined ? NEVER : instant(until), ...fault, kind }
  })
}

type DirectedLink = { readonly from: number; readonly to: number }

/** The indexes of the nodes at the other end of a fault's links. */
const peersOf = ({ node, peer }: Fault, { nodes }: World): readonly number[] =>
  peer === undefined ? nodes.map((_, index) => index).filter((index) => index !== node) : [peer]

/** The directed links that a fault affects, by node id. */
const affectedLinks = (fault: Fault, world: World): DirectedLink[] =>
  peersOf(fault, world).flatMap((peer) => [
    ...(fault.way === 'from broker' ? [] : [{ from: nodeId(peer), to: nodeId(fault.node) }]),
    ...(fault.way === 'to broker' ? [] : [{ from: nodeId(fault.node), to: nodeId(peer) }]),
  ])

function cutsOf(fault: ActiveFault, world: World): LinkCut[] {
  if (fault.kind !== 'cut link') return []
  const { at, end, index } = fault
  return affectedLinks(fault, world).map(({ from, to }) => ({ from, to, at: instant(at), until: end, fault: index }))
}

function lossesOf(fault: ActiveFault, world: World): RaftMessageLoss[] {
  if (fault.kind !== 'lose message') return []
  const { at, end, index, nth = 1, toldAfter } = fault
  return peersOf(fault, world).map((peer) => ({
    from: nodeId(fault.node),
    to: nodeId(peer),
    message: lostMessage(fault),
    nth,
    since: instant(at),
    until: end,
    toldAfter: toldAfter === undefined ? undefined : ms(toldAfter),
    fault: index,
  }))
}

/** The cast is safe because `parse` accepts only quorum messages here. */
const lostMessage = ({ message = 'Fetch' }: Fault): MessageKind => message as MessageKind

/** One entry for each time that a directed link's latency changes, starting from the world's default. */
function latenciesOf(world: World, happenings: readonly ActiveFault[]): Latency[] {
  const links = listSpecialLinks(world)
  const slow = happenings
    .filter(({ kind }) => kind === 'slow link')
    .flatMap((fault) => affectedLinks(fault, world).map((way) => ({ ...way, fault })))
  if (slow.length + links.length === 0) return []
  const indices = world.nodes.map((_, index) => index)
  return indices.flatMap((from) =>
    indices.flatMap((to) => {
      const way = { from: nodeId(from), to: nodeId(to) }
      const base = links.find((link) => link.from === from && link.to === to)?.latency ?? world.latency
      const own = slow.filter((each) => each.from === way.from && each.to === way.to).map(({ fault }) => fault)
      return latenciesOfLink(way, base, world.latency, own)
    }),
  )
}

function latenciesOfLink(way: DirectedLink, base: number, usual: number, slow: readonly ActiveFault[]): Latency[] {
  const turns = [...new Set([START, ...slow.flatMap(({ at, end }) => [at, end])])].filter((at) => at !== NEVER)
  let last = usual
  return turns
    .sort((a, b) => a - b)
    .flatMap((at) => {
      const holding = slow.filter((fault) => fault.at <= at && at < fault.end)
      const latency = holding.reduce((sum, { slower = DEFAULT_EXTRA_LATENCY }) => sum + slower, base)
      if (latency === last) return []
      last = latency
      return [{ ...way, at: instant(at), latency: ms(latency) }]
    })
}

/** Sorted by time, then by fault index. */
function eventsOf(happenings: readonly ActiveFault[]): NodeEvent[] {
  const nodes = [...new Set(happenings.map(({ node }) => node))]
  const events = nodes.flatMap((node) => {
    const own = happenings.filter((fault) => fault.node === node)
    const pauses = pausesOf(own)
    return [...pauses, ...stopsOf(own), ...own.flatMap(instantEventsOf).flatMap((event) => afterPause(event, pauses))]
  })
  return events.sort((a, b) => a.at - b.at || a.fault - b.fault)
}

/** Merges faults of one kind that overlap or touch. For example, two overlapping pauses become one longer pause. */
function mergeOverlapping(
  faults: readonly ActiveFault[],
  kind: Fault['kind'],
): { first: ActiveFault; last: ActiveFault }[] {
  const periods: { first: ActiveFault; last: ActiveFault }[] = []
  const own = faults.filter((fault) => fault.kind === kind).sort((a, b) => a.at - b.at || a.index - b.index)
  for (const fault of own) {
    const open = periods.at(-1)
    if (open === undefined || fault.at > open.last.end) periods.push({ first: fault, last: fault })
    else if (fault.end > open.last.end) open.last = fault
  }
  return periods
}

const pausesOf = (faults: readonly ActiveFault[]): NodeEvent[] =>
  mergeOverlapping(faults, 'pause').map(({ first, last }) => ({
    at: instant(first.at),
    node: nodeId(first.node),
    fault: first.index,
    what: 'pause',
    until: last.end,
    resumes: last.resumes ?? 'timers',
  }))

const stopsOf = (faults: readonly ActiveFault[]): NodeEvent[] =>
  mergeOverlapping(faults, 'stop').flatMap(({ first, last }): NodeEvent[] => {
    const node = nodeId(first.node)
    const stop = { at: instant(first.at), node, fault: first.index, what: 'stop' } as const
    return last.end === NEVER ? [stop] : [stop, { at: last.end, node, fault: last.index, what: 'start' }]
  })

/** A paused process handles the signal to shut down when it resumes. */
function afterPause(event: NodeEvent, pauses: readonly NodeEvent[]): NodeEvent[] {
  const [end] = pauses.flatMap((pause) =>
    pause.what === 'pause' && pause.at <= event.at && event.at <= pause.until ? pause.until : [],
  )
  if (event.what !== 'shutdown' || end === undefined) return [event]
  return end === NEVER ? [] : [{ ...event, at: instant(end + 1) }]
}

const instantActions = { resign: 'resign', append: 'append', 'shut down': 'shutdown' } as const

const isInstantAction = (kind: Fault['kind']): kind is keyof typeof instantActions =>
  Object.hasOwn(instantActions, kind)

const instantEventsOf = ({ at, node, kind, index }: ActiveFault): NodeEvent[] =>
  isInstantAction(kind) ? [{ at: instant(at), node: nodeId(node), fault: index, what: instantActions[kind] }] : []

function faultEvent(fault: ActiveFault): QuorumFaultEvent {
  const { at, end, node, kind, index } = fault
  const hits = targetOf(fault)
  return {
    at: instant(at),
    until: nodeFaults[kind].isMomentary ? instant(at) : end,
    node: nodeId(node),
    what: kind,
    index,
    ...(hits && { hits }),
  }
}

function targetOf(fault: ActiveFault): CompiledFaultTarget | undefined {
  const peer = fault.peer === undefined ? undefined : nodeId(fault.peer)
  switch (fault.kind) {
    case 'lose message':
      return { peer, way: 'out', message: lostMessage(fault), nth: fault.nth ?? 1 }
    case 'cut link':
    case 'slow link':
      if (fault.way === 'from broker') return { peer, way: 'out' }
      if (fault.way === 'to broker') return { peer, way: 'in' }
      return { peer, way: 'both' }
    default:
      return undefined
  }
}
