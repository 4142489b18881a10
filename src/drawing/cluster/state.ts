// The cluster view plays a run like a film. This file computes one frame of it: what each node believes at an instant,
// which links exist, and how far each message has come. For example, a request that is sent at 1000 ms and arrives at
// 1040 ms has a progress of 0.25 at 1010 ms. The picture and its description for screen readers both use the result.
// Times are in ms.

import type { Machine } from '../../analysis/results/machine.ts'
import type { MachineChoice } from '../../analysis/results/shownMachine.ts'
import { countUpTo } from '../../base/core/binarySearch.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { memoize } from '../../base/core/memoize.ts'
import type { Card, CardMachine, RunningTimer } from './card.ts'
import type { ClusterHistory, ClusterLink, ClusterMessage, ClusterNode, LinkState } from './cluster.ts'
import { chooseEmphasizedTimer, findChosenTimers } from './emphasis.ts'
import { withExpiry } from './withExpiry.ts'

/** What the user or a lesson has chosen to see. */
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
  /** As the only server, it does not grow to the height of its client. */
  readonly isCompact?: true
}

export type ShownMessage = {
  readonly message: ClusterMessage
  /** How much of its way it has traveled, from 0 to 1. */
  readonly progress: number
  /** A message is shown as lost only once it has failed to arrive. */
  readonly isLost: boolean
  /** It is drawn with a label if there is room. Otherwise it is a dot. */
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

/** The messages of a run, indexed for the frames. */
type Traffic = {
  /** By `linkKey`, in the order in which they are sent. */
  readonly messagesByLink: ReadonlyMap<string, readonly ClusterMessage[]>
  /** The APIs that have at least one routine message. */
  readonly routineApis: ReadonlySet<string>
}

/** Returns a function that gives the state of a cluster at any instant. A fraction of a ms only moves the messages. */
export function createClusterStateReader(cluster: ClusterHistory): (at: number, choice: ClusterChoice) => ClusterState {
  const traffic = indexTraffic(cluster)
  // A node's `place` is where its card stands. Servers are in the `middle`, a controller is on `top`, and clients are at
  // the sides.
  const innerNodes = cluster.nodes.filter(({ place }) => place === 'middle' || place === 'top')
  const innerNames = innerNodes.map((node) => node.name)
  const hasInnerLinks = cluster.links.some(({ ends }) => ends.every((end) => innerNames.includes(end)))

  return (exactAt, choice) => {
    const at = Math.floor(exactAt)
    const links: ShownLink[] = []
    for (const link of cluster.links) {
      // A link has no state while there is no connection. It is then not drawn.
      const state = link.stateAt(at)
      if (state) links.push({ ...state, link, messages: chooseMessages(traffic, link, state, exactAt, choice) })
    }
    const nodes = readNodes(cluster, at, links, choice.timers)
    const isMachineOnCard = nodes.some((node) => node.machine)
    const machine = choice.machine && !isMachineOnCard ? cluster.machineAt(at, choice.machine) : undefined
    return { at, nodes, links, hasInnerLinks, machine }
  }
}

/** Returns the same key for both directions between two nodes. */
const linkKey = (ends: readonly string[]): string => ends.toSorted().join('\n')

function indexTraffic({ links, messages }: ClusterHistory): Traffic {
  const messagesByLink = new Map<string, ClusterMessage[]>(links.map(({ ends }) => [linkKey(ends), []]))
  for (const message of messages.toSorted((a, b) => a.sentAt - b.sentAt))
    messagesByLink.get(linkKey([message.from, message.to]))?.push(message)
  const routineMessages = messages.filter((message) => message.isRoutine)
  return { messagesByLink, routineApis: new Set(routineMessages.map((message) => message.api)) }
}

/** Returns the messages to draw on a link. */
function chooseMessages(
  { messagesByLink, routineApis }: Traffic,
  link: ClusterLink,
  linkState: LinkState,
  at: number,
  choice: ClusterChoice,
): ShownMessage[] {
  const allMessages = messagesByLink.get(linkKey(link.ends)) ?? []
  const chosen: ShownMessage[] = []
  for (const { message, progress, isLost } of findMessagesOnLink(allMessages, linkState, at)) {
    // `message.isLost` says that the message gets lost at some time, and `isLost` that this has happened by now. A lab never
    // marks a lost message as routine. But until it is lost, a heartbeat must look like the others, or it would give that
    // away.
    const willBeLost = message.isLost && !isLost
    const looksRoutine = message.isRoutine || (willBeLost && routineApis.has(message.api))
    if (looksRoutine && choice.hideRoutine) continue
    if (choice.messages?.(message) === false) continue
    chosen.push({ message, progress, isLost, isNamed: !looksRoutine || choice.messages !== undefined })
  }
  return chosen
}

/** Returns the messages that are on their way at an instant, and the last one if it has just been lost. */
function findMessagesOnLink(
  allMessages: readonly ClusterMessage[],
  linkState: LinkState,
  at: number,
): Omit<ShownMessage, 'isNamed'>[] {
  const sentCount = countUpTo(allMessages, at, (message) => message.sentAt)
  const latestMessages = allMessages.slice(Math.max(sentCount - MAX_MESSAGES, 0), sentCount)
  const found: Omit<ShownMessage, 'isNamed'>[] = []
  for (const message of latestMessages) {
    const { sentAt, endsAt } = message
    if (at < endsAt) {
      found.push({ message, progress: (at - sentAt) / (endsAt - sentAt), isLost: false })
      continue
    }
    const isLastAndLost = message.isLost && message === latestMessages.at(-1)
    const isStillShown = linkState.isDashed || at < endsAt + LOSS_SHOWN_MS
    if (isLastAndLost && isStillShown) found.push({ message, progress: 1, isLost: true })
  }
  return found
}

/** Returns each node with its card and its emphasized timers. `chosenTimerIds` are those that a lesson is about. */
function readNodes(
  cluster: ClusterHistory,
  at: number,
  links: readonly ShownLink[],
  chosenTimerIds: readonly string[] | undefined,
): ShownNode[] {
  // A card shows the state after all events of an instant, when a timeout that has just expired is already gone. The user
  // should see that timeout, so `withExpiry` copies it from the card of 1 ms earlier. A lesson does without that, because
  // the expired timeout could take the row of a timer that the lesson is about.
  const showsExpiries = !chosenTimerIds && at !== 0
  const expiredPeriods = showsExpiries ? indexExpiriesByTime(cluster).get(at) : undefined
  const cards = cluster.nodes.map((node) => {
    const card = node.cardAt(at, chosenTimerIds)
    return { node, card: expiredPeriods ? withExpiry(card, node.cardAt(at - 1), expiredPeriods) : card }
  })

  // An activity is what the system does for its users, such as writes. If one has to wait, a timer can end that wait.
  const awaited = cluster.activities
    .map((activity) => activity.stateAt(at).wait?.timer)
    .filter((timer) => timer !== undefined)
  // A node `isReachable` if it responds despite its fault.
  const failedNames = cards.filter(({ card }) => card.fault && !card.isReachable).map(({ node }) => node.name)
  const tonesByLink = new Map(links.map(({ link, tone }) => [linkKey(link.ends), tone]))

  function isUnreachableFrom(node: ClusterNode, peer: string): boolean {
    const linkTone = tonesByLink.get(linkKey([node.name, peer]))
    if (linkTone === 'failed') return true
    // A healthy link takes precedence over a fault of the peer. For example, a consumer in a slow batch still sends
    // heartbeats.
    if (linkTone === 'healthy') return false
    return failedNames.includes(peer)
  }

  function chooseStrongTimers(node: ClusterNode, card: Card): RunningTimer[] {
    if (chosenTimerIds) return findChosenTimers(card, chosenTimerIds)
    // Nodes of equal rank, such as voters, have the place `around`. At the instant at which a timeout of one of them expires,
    // the others emphasize nothing, so that the expiry stands out.
    const isBystander = node.place === 'around' && expiredPeriods?.every((period) => period.node !== node.name)
    if (isBystander) return []
    return chooseEmphasizedTimer(card, at, { awaited, isUnreachable: (peer) => isUnreachableFrom(node, peer) })
  }

  return cards.map(({ node, card }) => ({
    node,
    card,
    strong: chooseStrongTimers(node, card),
    machine: readCardMachine(node, card, at),
  }))
}

/** Returns the periods of all timeouts that expire, by the instant at which they do. */
const indexExpiriesByTime = memoize(({ timers }: ClusterHistory) => {
  const timeoutPeriods = timers.filter((timer) => !timer.isInterval).flatMap((timer) => timer.periods)
  const expiredPeriods = timeoutPeriods.filter((period) => period.end === 'expired')
  return groupBy(expiredPeriods, (period) => period.endedAt)
})

/** Returns the state machine that a section of the card draws, if one does. */
function readCardMachine(node: ClusterNode, card: Card, at: number): CardMachine | undefined {
  const machineId = card.sections.find((section) => section.machineId !== undefined)?.machineId
  return machineId === undefined ? undefined : node.machineAt?.(machineId, at)
}
