// The state of a cluster at an instant, as the picture and its description show it.

import type { ArmedTimer } from '../../analysis/results/result.ts'
import { countUpTo } from '../../base/core/binarySearch.ts'
import type {
  ClusterHistory,
  ClusterLink,
  ClusterMessage,
  ClusterNode,
  LinkState,
  MachineState,
  NodeItem,
  NodeState,
} from './cluster.ts'

export type ClusterChoice = {
  /** The name of the node whose state machine is shown. By default, it is the one that changed last. */
  readonly node?: string | undefined
  readonly hideRoutine?: boolean | undefined
  /** The ids of the measures that get a counter. */
  readonly measures?: readonly string[]
}

export type ShownNode = NodeState & { readonly node: ClusterNode }

/** `progress` is the fraction of its way. It is 1 for a lost message that no other has followed. */
export type ShownMessage = { readonly message: ClusterMessage; readonly progress: number }

export type ShownLink = LinkState & { readonly link: ClusterLink; readonly messages: readonly ShownMessage[] }

export type ClusterState = {
  readonly at: number
  readonly nodes: readonly ShownNode[]
  readonly links: readonly ShownLink[]
  readonly counters: readonly NodeItem[]
  /** The diagram of a chosen one is drawn even if the picture must grow for it. */
  readonly machine: (MachineState & { readonly isChosen?: true }) | undefined
  /** Undefined in a lab without timers. */
  readonly timers: readonly ArmedTimer[] | undefined
  /** No room is kept for further timers. */
  readonly hasChosenTimers?: true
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
  const nodes = summarized(cluster.nodes)
  const links = cluster.links.filter(({ ends }) => ends.every((end) => nodes.some(({ name }) => name === end)))
  const traffic = new Map(links.map(({ ends }) => [keyOf(ends), [] as ClusterMessage[]]))
  for (const message of cluster.messages.toSorted((a, b) => a.sentAt - b.sentAt))
    traffic.get(keyOf([message.from, message.to]))?.push(message)

  return (exact, { node, hideRoutine = false, measures = [] }) => {
    const at = Math.floor(exact)
    const isShown = ({ isRoutine }: { readonly isRoutine?: boolean | undefined }): boolean =>
      !(hideRoutine && isRoutine)
    const chosen = nodes.find(({ name }) => name === node)?.machineAt?.(at)
    const latest = (): MachineState | undefined =>
      nodes.flatMap((each) => each.machineAt?.(at) ?? []).sort((a, b) => b.row - a.row)[0]
    return {
      at,
      nodes: nodes.map((each) => ({ ...each.stateAt(at), node: each })),
      links: links.flatMap((link) => {
        const state = link.stateAt(at)
        const messages = messagesAt(
          traffic.get(keyOf(link.ends)) ?? [],
          exact,
          state?.isDashed && state.tone !== 'failed' ? Infinity : LOSS_SHOWN_MS,
        ).filter(({ message }) => isShown(message))
        return state ? { ...state, link, messages } : []
      }),
      counters: cluster.countersAt?.(at, measures) ?? [],
      machine: chosen ? { ...chosen, isChosen: true } : latest(),
      timers: cluster.timersAt?.(at).filter(isShown).filter(isLatest),
    }
  }
}

/** A timer that is restarted when it expires is listed twice at that instant. */
const isLatest = ({ name, row }: ArmedTimer, _: number, all: readonly ArmedTimer[]): boolean =>
  all.every((other) => other.name !== name || other.row <= row)

function messagesAt(messages: readonly ClusterMessage[], at: number, lossShownFor: number): ShownMessage[] {
  const end = countUpTo(messages, at, ({ sentAt }) => sentAt)
  const recent = messages.slice(Math.max(end - MAX_MESSAGES, 0), end)
  return recent.flatMap((message) => {
    const { sentAt, endsAt, isLost } = message
    if (at < endsAt) return { message, progress: (at - sentAt) / (endsAt - sentAt) }
    return isLost && message === recent.at(-1) && at < endsAt + lossShownFor ? { message, progress: 1 } : []
  })
}

function summarized(nodes: readonly ClusterNode[]): readonly ClusterNode[] {
  const others = nodes.filter(({ isHub }) => !isHub)
  if (others.length === nodes.length || others.length <= MAX_NODES) return nodes
  const rest = others.toSorted((a, b) => Number(a.isMinor ?? false) - Number(b.isMinor ?? false)).slice(MAX_NODES - 1)
  const stateAt = (at: number): NodeState => {
    const counts = new Map<string, number>()
    for (const { state } of rest.map((node) => node.stateAt(at))) counts.set(state, (counts.get(state) ?? 0) + 1)
    const parts = [...counts].sort((a, b) => b[1] - a[1]).map(([state, count]) => `${count} ${state}`)
    return { state: parts.join(', '), tone: 'plain', row: -1 }
  }
  return [...nodes.filter((node) => !rest.includes(node)), { name: `${rest.length} others`, stateAt }]
}
