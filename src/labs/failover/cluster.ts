// Puts together the picture of the cluster in a failover. Each node has a card, which is a box that shows its state. Links
// join the cards, and messages move along the links. For example, 3 brokers without consumers give 5 cards: the producer,
// the controller and each broker. In a large cluster, several brokers share a card. The folder `cards` builds each card.

import { isReply } from '../../analysis/results/sequence.ts'
import { hasKind, type Subject } from '../../base/core/trace/trace.ts'
import type { ClusterBuilder, ClusterLink, ClusterMessage } from '../../drawing/cluster/cluster.ts'
import { WAIT_EXPIRED } from '../../simulation/cluster/trace/consumerEvents.ts'
import { latencyFromProducer, type ZoneNetwork } from '../../simulation/network/zones.ts'
import type { BrokerGroup } from './cards/brokerGroups.ts'
import { brokerNode } from './cards/brokers.ts'
import { ConsumersView } from './cards/consumers.ts'
import { CONTROLLER, controllerNode } from './cards/controller.ts'
import { Members } from './cards/members.ts'
import { PRODUCER, ProducerView } from './cards/producer.ts'
import { Servers } from './cards/servers.ts'
import { StoredRecords } from './cards/storedRecords.ts'
import { readRunOf } from './consumers/results/variantRun.ts'
import { runOf } from './results/variantRun.ts'
import { hasConsumers } from './scenario/types.ts'

/** Returns the nodes, links and messages of a variant's run, and its activities: the writes, and any reads. */
export const clusterOf: ClusterBuilder = (source) => {
  const { scenario, variant, trace } = source
  const runWithConsumers = hasConsumers(scenario) ? readRunOf(trace, scenario, variant) : undefined
  const servers = new Servers(source, runWithConsumers ?? runOf(trace, scenario, variant))
  const storedRecords = new StoredRecords(servers.run)
  const producer = new ProducerView(servers, storedRecords)
  const members = runWithConsumers && new Members(servers, runWithConsumers)
  // All consumers share one card.
  const consumers = members && new ConsumersView(servers, members, storedRecords, producer)

  const nodes = [producer.node(), controllerNode(servers)]
  for (const group of servers.groups) nodes.push(brokerNode(servers, members, group))
  if (consumers) nodes.push(consumers.node())

  const consumerLinks = consumers?.links() ?? []
  return {
    nodes,
    links: [...producer.links(), ...consumerLinks, ...servers.groups.map(linkToController)],
    messages: listMessages(servers, consumers?.name ?? ''),
    activities: consumers ? [producer.writes, consumers.reads] : [producer.writes],
  }
}

/** This link only carries messages, and has no state. The controller's card has the state of each session. */
function linkToController({ name }: BrokerGroup): ClusterLink {
  return { ends: [CONTROLLER, name], stateAt: () => undefined }
}

/** The card at one end of a message. `brokerCount` is 0 for the producer and the controller. */
type MessageEnd = { readonly cardName: string; readonly brokerCount: number }

/** Returns the messages that the producer and the controller exchange with brokers, and the consumers' requests that time out. */
function listMessages({ source, run, groups }: Servers, consumersCardName: string): ClusterMessage[] {
  // A message names its sender and its receiver by their indexes among the subjects of the trace.
  const { subjects } = run.trace
  const endBySubject = subjects.map((subject) => findMessageEnd(subject, groups))
  const messages: ClusterMessage[] = []
  for (const message of source.messages) {
    const sender = endBySubject[message.from]
    const receiver = endBySubject[message.to]
    if (!receiver) continue
    // A message needs at least 1 ms to be seen.
    const latencyMs = Math.max(findLatencyMs(run.input.network, subjects[message.from], subjects[message.to]), 1)
    // WAIT_EXPIRED is a consumer’s timeout. `findMessageEnd` has no card for a consumer, so this comes before the check
    // of the sender.
    if (hasKind(run.trace, message.event, WAIT_EXPIRED)) {
      const endsAt = message.at + latencyMs
      messages.push({ ...message, from: consumersCardName, to: receiver.cardName, sentAt: message.at, endsAt })
      continue
    }
    if (!sender) continue
    const isBetweenBrokers = sender.brokerCount > 0 && receiver.brokerCount > 0
    const hasSharedCard = sender.brokerCount > 1 || receiver.brokerCount > 1
    // No link joins two brokers. The routine messages of a card with several brokers are left out too.
    if (isBetweenBrokers || (hasSharedCard && message.isRoutine)) continue

    // The time of a reply is that of its arrival, so it was sent one latency earlier.
    const sentAt = isReply(message) ? message.at - latencyMs : message.at
    const endsAt = Math.max(message.endsAt ?? 0, sentAt + latencyMs)
    messages.push({ ...message, from: sender.cardName, to: receiver.cardName, sentAt, endsAt })
  }
  return messages
}

/** Returns how long a message is drawn on its way. Only one between the producer and a broker depends on their zones. */
function findLatencyMs(network: ZoneNetwork, sender: Subject | undefined, receiver: Subject): number {
  const ends = [sender, receiver]
  const broker = ends.find((end) => end?.kind === 'broker')?.host
  const isOfProducer = ends.some((end) => end?.kind === 'client')
  return isOfProducer && broker !== undefined ? latencyFromProducer(network, broker) : network.latency
}

/**
 * Returns the card of a subject, or undefined for any other than the producer (`client`), the controller or a broker.
 */
function findMessageEnd({ kind, host }: Subject, groups: readonly BrokerGroup[]): MessageEnd | undefined {
  if (kind === 'client') return { cardName: PRODUCER, brokerCount: 0 }
  if (kind === 'controller') return { cardName: CONTROLLER, brokerCount: 0 }
  if (kind !== 'broker' || host === undefined) return undefined
  const group = groups.find(({ brokers }) => brokers.includes(host))
  return group && { cardName: group.name, brokerCount: group.brokers.length }
}
