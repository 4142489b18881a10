// Turns the run of one client into what the Cluster view draws: a card for the client on the left, cards for the brokers in
// the middle, a link to each of them, and the messages that travel on those links.
//
// For example, a producer with 3 brokers gets 4 cards and 3 links. With 9 brokers, three of them have a card of their
// own, and the others share one. The files in `cards` decide what a card says at an instant. A host is a broker's
// index.

import { isReply, type MessageType, type SequenceMessage } from '../../analysis/results/sequence.ts'
import { type EventIndex, kindOf, restFieldsOf, type Trace, wordAt } from '../../base/core/trace/trace.ts'
import { worldOf } from '../../base/scenario/variantWorld.ts'
import type { Action, ClusterBuilder, ClusterMessage, ClusterNode } from '../../drawing/cluster/cluster.ts'
import { lossAction } from '../../drawing/cluster/faults.ts'
import { ownCards } from '../../drawing/cluster/ownCards.ts'
import * as kind from '../../simulation/client/trace/events.ts'
import { activityOf } from './cards/activity.ts'
import { sequencesOf } from './cards/brokerLogs.ts'
import { Brokers } from './cards/brokers.ts'
import { CLIENT, Client } from './cards/client.ts'
import { clientCard } from './cards/clientCard.ts'
import { connectionMachineAt } from './cards/connectionSection.ts'

/** For each kind of message that the user can lose, its name in the fault "lose message". A trace has a lost SYN-ACK as a lost SYN. */
const lossTypeByKind: { readonly [kind in MessageType['kind']]?: string } = {
  request: 'request',
  response: 'answer',
  tcp: 'SYN',
}

export const clusterOf: ClusterBuilder = (source) => {
  const client = new Client(source)
  const brokerCards = createBrokerCards(client)
  return {
    nodes: [createClientNode(client), ...brokerCards.map(({ node }) => node)],
    links: brokerCards.map(({ link }) => link),
    messages: listMessages(client, brokerCards),
    // An activity is what the system does for its users. The headline of a running system says whether it works or waits.
    activities: [activityOf(client)],
  }
}

/** Returns one entry for each card. In a large cluster, the brokers with a fault are the first to get a card of their own. */
function createBrokerCards(client: Client): Brokers[] {
  const { faults } = worldOf(client.source.scenario, client.source.variant)
  const hasFault = (host: number): boolean => faults.some(({ on, node }) => on && node === host)
  const { own: hostsWithOwnCard, rest: otherHosts } = ownCards([...client.world.hosts.keys()], hasFault)
  const cards = hostsWithOwnCard.map((host) => new Brokers(client, [host]))
  if (otherHosts.length > 0) cards.push(new Brokers(client, otherHosts))
  return cards
}

function createClientNode(client: Client): ClusterNode {
  return {
    name: CLIENT,
    // The Requests lab uses this file too, and calls its client a producer, a consumer or an admin client.
    title: client.source.scenario.lab === 'requests' ? client.role : undefined,
    place: 'left',
    cardAt: (at) => clientCard(client, at),
    machineAt: (id, at) => connectionMachineAt(client, id, at),
    eventAt: (at) => findEventBehindState(client, at),
  }
}

/** Returns the event that began the client's state: its oldest request in flight, or the last change of its connection or calls. */
function findEventBehindState(client: Client, at: number): EventIndex {
  const { connection } = client.waitAt(at)
  if (connection) return connection.requestEvent ?? connection.event
  return client.calls.at(at).event
}

function listMessages(client: Client, brokerCards: readonly Brokers[]): ClusterMessage[] {
  const { trace, messages } = client.source
  const sequences = sequencesOf(client)
  // A message goes from one subject of the trace to another. A subject with a host is at that broker, and any other at the client.
  const cardNameBySubject = trace.subjects.map(({ host }) => {
    const card = brokerCards.find(({ hosts }) => host !== undefined && hosts.includes(host))
    return card?.node.name ?? CLIENT
  })
  return messages.map((message) => {
    const { at: sentAt, endsAt = sentAt } = message
    return {
      ...labelWithSequence(trace, message.event, sequences),
      ...message,
      from: cardNameBySubject[message.from],
      to: cardNameBySubject[message.to],
      sentAt,
      // In the picture, each message travels for at least 1 ms.
      endsAt: Math.max(endsAt, sentAt + 1),
      lose: offerToLose(client, message),
    }
  })
}

/** Returns a label such as "Produce, seq 2" for a request of an idempotent producer. Any other message has its usual label. */
function labelWithSequence(
  trace: Trace,
  event: EventIndex,
  sequences: ReturnType<typeof sequencesOf>,
): Pick<ClusterMessage, 'label' | 'name'> {
  const isProduce = kindOf(trace, event) === kind.SEND && wordAt(trace, event, 'api') === 'PRODUCE'
  // A failed record restarts the sequence numbers, so they are known only up to that event.
  if (!isProduce || event >= sequences.lastEvent) return {}
  // The remaining fields of the event list the batches in the request. `numbers` has the sequence number of each batch.
  const firstBatch = restFieldsOf(trace, event)[0]
  const sequence = sequences.numbers.at(firstBatch)
  if (sequence === undefined) return {}
  const name = `Produce, seq ${sequence}`
  return { name, label: [name, `seq ${sequence}`] }
}

/** Returns a function that makes the edit "Lose this message", or undefined if the message is lost already or cannot be. */
function offerToLose(client: Client, message: SequenceMessage): (() => Action) | undefined {
  const { trace, messages } = client.source
  const lossType = findLossType(trace, message)
  if (!lossType || message.isLost) return undefined

  return () => {
    const { at, from, to, event } = message
    // The fault belongs to the broker, which is the sender of a response and the receiver of a request.
    const { host = 0 } = trace.subjects[isReply(message) ? from : to]
    // The fault loses the nth message of its type from this instant on, so count those that leave just before this one.
    const messagesAhead = messages.filter((other) => {
      const leavesTogether = other.at === at && other.from === from && other.to === to
      return leavesTogether && other.event < event && findLossType(trace, other) === lossType
    })
    return lossAction({ node: host, message: lossType }, at, messagesAhead.length + 1)
  }
}

/** Returns the type by which a fault counts a message, or undefined if no fault can lose it. */
function findLossType(trace: Trace, message: SequenceMessage): string | undefined {
  const isRetransmission = kindOf(trace, message.event) === kind.RETRANSMIT
  return isRetransmission ? undefined : lossTypeByKind[message.kind]
}
