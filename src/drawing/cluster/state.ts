// The state of a cluster at an instant, as the picture and its description show it.

import type { Machine } from '../../analysis/results/machine.ts'
import type { MachineChoice } from '../../analysis/results/shownMachine.ts'
import { countUpTo } from '../../base/core/binarySearch.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { memoize } from '../../base/core/memoize.ts'
import type { Card, CardMachine, RunningTimer } from './card.ts'
import type { ClusterHistory, ClusterLink, ClusterMessage, ClusterNode, LinkState } from './cluster.ts'
import { chosenTimers, nextTimeout } from './emphasis.ts'
import { withExpiry } from './withExpiry.ts'

export type ClusterChoice = {
  /** Selects a state machine to draw beside the cards, unless a card has its own. By default, there is none. */
  readonly machine?: MachineChoice | undefined
  /** The ids of the timers to emphasize. By default, it is the timeout that expires next on each card. */
  readonly timers?: readonly string[] | undefined
  /** Selects the messages, and gives each its name. By default, all are drawn, and the routine ones are dots. */
  readonly messages?: ((message: ClusterMessage) => boolean) | undefined
  readonly hideRoutine?: boolean | undefined
}

export type ShownNode = {
  readonly node: ClusterNode
  readonly card: Card
  /** The timers of its card that are emphasized. */
  readonly strong: readonly RunningTimer[]
  /** The state machine on its card. */
  readonly machine?: CardMachine | undefined
}

export type ShownMessage = {
  readonly message: ClusterMessage
  /** The fraction of its way. */
  readonly progress: number
  /** A message is shown as lost only once it has failed to arrive. */
  readonly isLost: boolean
  readonly isNamed: boolean
}

export type ShownLink = LinkState & { readonly link: ClusterLink; readonly messages: readonly ShownMessage[] }

export type ClusterState = {
  readonly at: number
  readonly nodes: readonly ShownNode[]
  readonly links: readonly ShownLink[]
  /** Whether a link can ever join 2 servers, or a server and the controller. The layout keeps room for that. */
  readonly hasInnerLinks: boolean
  readonly machine: Machine | undefined
}

/** Of the messages that travel on a link at once, the latest are shown. */
const MAX_MESSAGES = 4
/** A lost message stays this long. On a dashed link, it stays until the next one. */
const LOSS_SHOWN_MS = 500

const keyOf = (ends: readonly string[]): string => ends.toSorted().join('\n')

/** Prepares a cluster for queries at any instant in ms. A fraction of a ms only moves the messages. */
export function stateReader(cluster: ClusterHistory): (at: number, choice: ClusterChoice) => ClusterState {
  const traffic = new Map(cluster.links.map(({ ends }) => [keyOf(ends), [] as ClusterMessage[]]))
  for (const message of cluster.messages.toSorted((a, b) => a.sentAt - b.sentAt))
    traffic.get(keyOf([message.from, message.to]))?.push(message)
  // A lab counts no lost message as routine. On its way, it must still look like the others of its API.
  const routineApis = new Set(cluster.messages.filter(({ isRoutine }) => isRoutine).map(({ api }) => api))
  const inner = cluster.nodes.flatMap(({ name, place }) => (place === 'middle' || place === 'top' ? name : []))
  const hasInnerLinks = cluster.links.some(({ ends }) => ends.every((end) => inner.includes(end)))

  return (exact, choice) => {
    const at = Math.floor(exact)
    const links = cluster.links.flatMap((link) => {
      const state = link.stateAt(at)
      if (!state) return []
      const messages = messagesAt(traffic.get(keyOf(link.ends)) ?? [], exact, state).flatMap((shown) => {
        const { message, isLost } = shown
        const isRoutine = message.isRoutine || (message.isLost && !isLost && routineApis.has(message.api))
        if ((choice.hideRoutine && isRoutine) || choice.messages?.(message) === false) return []
        return { ...shown, isNamed: !isRoutine || choice.messages !== undefined }
      })
      return { ...state, link, messages }
    })
    const nodes = nodesAt(cluster, at, links, choice)
    const hasOwnMachine = nodes.some((shown) => shown.machine)
    const machine = choice.machine && !hasOwnMachine ? cluster.machineAt(at, choice.machine) : undefined
    return { at, nodes, links, hasInnerLinks, machine }
  }
}

/** The periods of timeouts, by the instant at which they expire. */
const expiriesOf = memoize(({ timers }: ClusterHistory) =>
  groupBy(
    timers.flatMap(({ isInterval, periods }) => (isInterval ? [] : periods.filter(({ end }) => end === 'expired'))),
    ({ endedAt }) => endedAt,
  ),
)

function nodesAt(cluster: ClusterHistory, at: number, links: readonly ShownLink[], { timers }: ClusterChoice) {
  // An expired timer could take the row of one that a lesson has chosen.
  const expired = timers || at === 0 ? undefined : expiriesOf(cluster).get(at)
  const cards = cluster.nodes.map((node) => {
    const card = node.cardAt(at, timers)
    return { node, card: expired ? withExpiry(card, node.cardAt(at - 1), expired) : card }
  })
  const awaited = cluster.activities.flatMap((activity) => activity.stateAt(at).wait?.timer ?? [])
  const failedNodes = cards.flatMap(({ node, card }) => (card.fault && !card.isReachable ? node.name : []))
  const linkTones = new Map(links.map(({ link, tone }) => [keyOf(link.ends), tone]))
  return cards.map(({ node, card }): ShownNode => {
    // A node with a fault can still send its heartbeats, as in a slow batch.
    const isUnreachable = (peer: string): boolean => {
      const tone = linkTones.get(keyOf([node.name, peer]))
      return tone === 'failed' || (tone !== 'healthy' && failedNodes.includes(peer))
    }
    // While the timeout of one of several equals expires, the timers of the others do not compete with it.
    const isBystander = node.place === 'around' && expired?.every((period) => period.node !== node.name) === true
    const next = isBystander ? [] : nextTimeout(card, at, { awaited, isUnreachable })
    const strong = timers ? chosenTimers(card, timers) : next
    const machineId = card.sections.find((section) => section.machineId !== undefined)?.machineId
    return { node, card, strong, machine: machineId === undefined ? undefined : node.machineAt?.(machineId, at) }
  })
}

function messagesAt(all: readonly ClusterMessage[], at: number, link: LinkState): Omit<ShownMessage, 'isNamed'>[] {
  const end = countUpTo(all, at, ({ sentAt }) => sentAt)
  const recent = all.slice(Math.max(end - MAX_MESSAGES, 0), end)
  return recent.flatMap((message) => {
    const { sentAt, endsAt, isLost } = message
    if (at < endsAt) return { message, progress: (at - sentAt) / (endsAt - sentAt), isLost: false }
    const stays = isLost && message === recent.at(-1) && (link.isDashed || at < endsAt + LOSS_SHOWN_MS)
    return stays ? { message, progress: 1, isLost: true } : []
  })
}
