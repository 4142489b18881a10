// The state of a cluster at an instant, as the picture and its description show it.

import type { Machine } from '../../analysis/results/machine.ts'
import type { MachineChoice } from '../../analysis/results/shownMachine.ts'
import { countUpTo } from '../../base/core/binarySearch.ts'
import type {
  ClusterHistory,
  ClusterLink,
  ClusterMessage,
  ClusterNode,
  ClusterTimer,
  LinkState,
  NodeItem,
  NodeState,
} from './cluster.ts'
import { timersThatMatter } from './timers.ts'

export type ClusterChoice = {
  /** Selects a state machine to draw. By default, there is none. */
  readonly machine?: MachineChoice | undefined
  /** Selects the timers by their ids. By default, those that matter are shown. */
  readonly timers?: readonly string[]
  readonly hideRoutine?: boolean | undefined
  /** The ids of the measures that get a counter. */
  readonly measures?: readonly string[]
}

export type ShownNode = NodeState & { readonly node: ClusterNode }

/** `progress` is the fraction of its way. It is 1 for a lost message that no other has followed. */
export type ShownMessage = { readonly message: ClusterMessage; readonly progress: number }

export type ShownLink = LinkState & { readonly link: ClusterLink; readonly messages: readonly ShownMessage[] }

export type ShownZone = { readonly name: string; readonly fault: string | undefined }

export type ClusterState = {
  readonly at: number
  readonly nodes: readonly ShownNode[]
  readonly links: readonly ShownLink[]
  readonly counters: readonly NodeItem[]
  readonly zones: readonly ShownZone[]
  readonly machine: Machine | undefined
  /** Each node also has its first fact, which a lesson refers to. */
  readonly hasFacts?: true
  readonly timers: readonly ClusterTimer[]
}

/** With more nodes than this next to a hub, the minor ones are summarized. */
const MAX_NODES = 5
/** Of the messages that travel on a link at once, the latest are shown. */
const MAX_MESSAGES = 4
/** A lost message stays this long. While a connection is being set up, it stays until the next one. */
const LOSS_SHOWN_MS = 500

const keyOf = (ends: readonly string[]): string => ends.toSorted().join('\n')

/** Prepares a cluster for queries at any instant in ms. A fraction of a ms only moves the messages. */
export function stateReader(cluster: ClusterHistory): (at: number, choice: ClusterChoice) => ClusterState {
  // How many nodes a zone has room for depends on the picture.
  const nodes = cluster.zones ? cluster.nodes : summarized(cluster.nodes)
  const links = cluster.links.filter(({ ends }) => ends.every((end) => nodes.some(({ name }) => name === end)))
  const traffic = new Map(links.map(({ ends }) => [keyOf(ends), [] as ClusterMessage[]]))
  for (const message of cluster.messages.toSorted((a, b) => a.sentAt - b.sentAt))
    traffic.get(keyOf([message.from, message.to]))?.push(message)

  return (exact, { machine, timers, hideRoutine = false, measures = [] }) => {
    const at = Math.floor(exact)
    const all = cluster.timersAt(at)
    return {
      at,
      nodes: nodes.map((each) => ({ ...each.stateAt(at), node: each })),
      links: links.flatMap((link) => {
        const state = link.stateAt(at)
        const messages = messagesAt(
          traffic.get(keyOf(link.ends)) ?? [],
          exact,
          state?.isDashed && state.tone !== 'failed' ? Infinity : LOSS_SHOWN_MS,
        ).filter(({ message }) => !(hideRoutine && message.isRoutine))
        return state ? { ...state, link, messages } : []
      }),
      counters: cluster.countersAt(at, measures),
      zones: (cluster.zones ?? []).map(({ name, faultAt }) => ({ name, fault: faultAt(at) })),
      machine: machine && cluster.machineAt(at, machine),
      timers: timers ? all.filter(({ id, isPast }) => !isPast && timers.includes(id)) : timersThatMatter(all, nodes),
    }
  }
}

function messagesAt(messages: readonly ClusterMessage[], at: number, lossShownFor: number): ShownMessage[] {
  const end = countUpTo(messages, at, ({ sentAt }) => sentAt)
  const recent = messages.slice(Math.max(end - MAX_MESSAGES, 0), end)
  return recent.flatMap((message) => {
    const { sentAt, endsAt, isLost } = message
    if (at < endsAt) return { message, progress: (at - sentAt) / (endsAt - sentAt) }
    return isLost && message === recent.at(-1) && at < endsAt + lossShownFor ? { message, progress: 1 } : []
  })
}

/** The first `count` nodes that are not minor, or else the first minor ones, in their order. */
export function mainNodes(nodes: readonly ClusterNode[], count: number): ClusterNode[] {
  const main = nodes.toSorted((a, b) => Number(a.isMinor ?? false) - Number(b.isMinor ?? false)).slice(0, count)
  return nodes.filter((node) => main.includes(node))
}

function summarized(nodes: readonly ClusterNode[]): readonly ClusterNode[] {
  const others = nodes.filter(({ isHub }) => !isHub)
  if (others.length === nodes.length || others.length <= MAX_NODES) return nodes
  const main = mainNodes(others, MAX_NODES - 1)
  const rest = others.filter((node) => !main.includes(node))
  const stateAt = (at: number): NodeState => {
    const states = rest.map((node) => node.stateAt(at))
    const failed = states.filter(({ tone }) => tone === 'failed' || tone === 'fault').length
    const [first, other] = new Set(states.map(({ state }) => state))
    const state = other === undefined ? `each: ${first}` : failed > 0 ? `${failed} failed` : 'running'
    return { state, tone: 'plain', row: -1, grid: states.map(({ tone }) => tone) }
  }
  return [...nodes.filter((node) => !rest.includes(node)), { name: `${rest.length} more`, stateAt }]
}
