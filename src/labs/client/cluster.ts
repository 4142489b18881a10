// The cluster of a client: its card, its brokers, and its link to each.

import { isReply, type MessageType, type SequenceMessage } from '../../analysis/results/sequence.ts'
import { kindOf, restFieldsOf, type Trace, wordAt } from '../../base/core/trace/trace.ts'
import { worldOf } from '../../base/scenario/variantWorld.ts'
import type { ClusterBuilder, ClusterMessage, ClusterNode } from '../../drawing/cluster/cluster.ts'
import { lossAction } from '../../drawing/cluster/faults.ts'
import { ownCards } from '../../drawing/cluster/ownCards.ts'
import * as kind from '../../simulation/client/trace/events.ts'
import { activityOf } from './cards/activity.ts'
import { sequencesOf } from './cards/brokerLogs.ts'
import { Brokers } from './cards/brokers.ts'
import { CLIENT, Client } from './cards/client.ts'
import { clientCard } from './cards/clientCard.ts'
import { connectionMachineAt } from './cards/connectionSection.ts'

export const clusterOf: ClusterBuilder = (source) => {
  const client = new Client(source)
  const { faults } = worldOf(source.scenario, source.variant)
  const { own, rest } = ownCards([...client.world.hosts.keys()], (host) =>
    faults.some(({ on, node }) => on && node === host),
  )
  const brokers = [...own.map((host) => [host]), rest].flatMap((hosts) =>
    hosts.length > 0 ? new Brokers(client, hosts) : [],
  )
  const clientNode: ClusterNode = {
    name: CLIENT,
    title: source.scenario.lab === 'requests' ? client.role : undefined,
    place: 'left',
    cardAt: (at) => clientCard(client, at),
    machineAt: (id, at) => connectionMachineAt(client, id, at),
    rowAt(at) {
      const { connection } = client.waitAt(at)
      return connection?.requestRow ?? connection?.row ?? client.calls.at(at).row
    },
  }
  return {
    nodes: [clientNode, ...brokers.map(({ node }) => node)],
    links: brokers.map(({ link }) => link),
    messages: messagesOf(client, brokers),
    activities: [activityOf(client)],
  }
}

/** The type by which a fault counts a message. Undefined if none can lose it. A trace has a lost SYN-ACK as a lost SYN. */
const lossTypeOf = (trace: Trace, message: SequenceMessage): string | undefined =>
  kindOf(trace, message.row) === kind.RETRANSMIT ? undefined : lossTypes[message.kind]

const lossTypes: { readonly [kind in MessageType['kind']]?: string } = {
  request: 'request',
  response: 'answer',
  tcp: 'SYN',
}

function messagesOf(client: Client, brokers: readonly Brokers[]): ClusterMessage[] {
  const { trace, messages } = client.source
  const { numbers, lastRow } = sequencesOf(client)
  const cards = trace.subjects.map(
    ({ host = -1 }) => brokers.find(({ hosts }) => hosts.includes(host))?.node.name ?? CLIENT,
  )
  return messages.map((each) => {
    const { at, endsAt = at, from, to, isLost, row } = each
    const message = lossTypeOf(trace, each)
    const { host: node = 0 } = trace.subjects[isReply(each) ? from : to]
    const isAhead = (other: SequenceMessage): boolean =>
      other.at === at &&
      other.row < row &&
      other.from === from &&
      other.to === to &&
      lossTypeOf(trace, other) === message
    const isProduce = kindOf(trace, row) === kind.SEND && wordAt(trace, row, 'api') === 'PRODUCE'
    const sequence = isProduce && row < lastRow ? numbers.at(restFieldsOf(trace, row)[0]) : undefined
    return {
      label: sequence === undefined ? undefined : [`Produce, seq ${sequence}`, `seq ${sequence}`],
      ...each,
      from: cards[from],
      to: cards[to],
      sentAt: at,
      endsAt: Math.max(endsAt, at + 1),
      lose:
        message && !isLost ? () => lossAction({ node, message }, at, messages.filter(isAhead).length + 1) : undefined,
    }
  })
}
