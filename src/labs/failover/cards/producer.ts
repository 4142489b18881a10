// The producer's card, its links and the activity Writes.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { sum } from '../../../base/core/sum.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { timeOf } from '../../../base/core/trace/trace.ts'
import { stateNameFor } from '../../../base/kafka/vocabulary.ts'
import { hostIdOf } from '../../../base/scenario/faultSubjects.ts'
import { isLinkFault } from '../../../base/scenario/faults.ts'
import type { Card, RunningTimer, Words } from '../../../drawing/cluster/card.ts'
import type { Activity, ClusterLink, ClusterNode } from '../../../drawing/cluster/cluster.ts'
import { FaultTarget } from '../../../drawing/cluster/faults.ts'
import { type ConnectionSnapshot, connectionsOf } from '../../shared/client/results/connectionHistory.ts'
import { stateSince } from '../../shared/client/results/tlsHandshake.ts'
import { roundedCount } from '../trace/queries.ts'
import { because, clientCause, clusterCause, clusterTimers } from './causes.ts'
import { type Contact, contactReader, NO_RESPONSE, sectionOf, timerRowOf, troubleOf } from './clients.ts'
import { SentRecords } from './sentRecords.ts'
import type { Servers } from './servers.ts'
import { type Cause, type Stall, Stalls } from './stalls.ts'
import type { StoredRecords } from './storedRecords.ts'

export const PRODUCER = 'producer'

const connectionTimers = ['request', 'setup', 'syn-retries', 'tcp-retries', 'arp']

export class ProducerView {
  readonly writes: Activity
  readonly stalls: Stalls
  private readonly sent: SentRecords
  private readonly contactsAt: (at: number) => readonly Contact[]
  /** The states of the connection to each broker. */
  private readonly connections: readonly ConnectionSnapshot[][]

  constructor(
    private readonly servers: Servers,
    private readonly stored: StoredRecords,
  ) {
    const { trace, input, outages, usualWait } = servers.run
    this.sent = new SentRecords(servers)
    const { queues } = this.sent
    this.contactsAt = contactReader(
      servers,
      (at) => this.sent.backlogsAt(at),
      (at) => this.lateAt(at),
    )
    this.connections = servers.names.map((_, broker) =>
      connectionsOf(trace, input)
        .flatMap((each) => (each?.subject.host === broker ? each.states : []))
        .sort((a, b) => a.event - b.event),
    )
    const stalls = outages.map((each) => ({
      ...each,
      weight: queues[each.queue].weight,
      to: each.next ? each.to : Infinity,
    }))
    this.stalls = new Stalls(servers, stalls, usualWait)
    this.writes = this.stalls.activity({
      name: 'Writes',
      preposition: 'to',
      causeOf: (stall, at) => this.causeOf(stall, at),
      timers: [...clusterTimers, ...connectionTimers],
      usual: usualWait,
      times: () => queues.flatMap(({ belief }) => belief.times),
    })
  }

  node(): ClusterNode {
    const {
      trace,
      records,
      input: { workload },
    } = this.servers.run
    return {
      name: PRODUCER,
      note: workload.producers > 1 ? `× ${formatNumber(workload.producers)}` : undefined,
      place: 'left',
      cardAt: (at) => this.cardAt(at),
      eventAt: (at) => records[countUpTo(records, at, ({ sent }) => timeOf(trace, sent)) - 1]?.sent ?? -1,
    }
  }

  links(): ClusterLink[] {
    const { servers } = this
    return servers.groups.map(({ name, brokers }, n) => {
      const faults = new FaultTarget(servers.source, (fault) => isLinkFault(fault) && brokers.includes(fault.node))
      return {
        ends: [PRODUCER, name],
        stateAt: (at) => {
          const contact = this.contactsAt(at)[n]
          const trouble = faults.linkStateAt(at) ?? troubleOf(servers, contact, at)
          if (trouble) return trouble
          if (contact.backlogs.some(({ broker, lacks }) => !lacks && this.stateAt(broker, at).hasFailed))
            return { ...NO_RESPONSE, state: 'cannot connect' }
          const open = brokers.filter((broker) => this.stateAt(broker, at).name !== 'DISCONNECTED')
          if (open.length === 0) return undefined
          if (!open.some((broker) => servers.serves(broker, at))) return NO_RESPONSE
          const states = open.map((broker) => stateSince(servers.run.trace, this.stateAt(broker, at).event, at))
          return states.includes('READY')
            ? { state: stateNameFor(servers.run.trace, 'READY'), tone: 'healthy' }
            : { state: stateNameFor(servers.run.trace, states[0]), tone: 'plain', isDashed: true }
        },
        ...(brokers.length === 1 && { site: { subjects: [hostIdOf(servers.source.scenario, brokers[0])], link: {} } }),
      }
    })
  }

  causeOf({ partition, queue }: Stall, at: number): Cause {
    const { servers } = this
    const { state, broker } = servers.writesAt(partition, at)
    const belief = this.sent.queues[queue].belief.at(at)
    const isCurrent = !belief.lacks && belief.broker === servers.partitions[partition].at(at).leader
    const late = this.lateAt(at)
    const own = late.find(({ peer }) => peer === servers.names[belief.broker])
    // A request to the old leader outlasts the short steps that follow an election.
    const isPassing = own && !isCurrent && (state === 'election' || state === 'follower backs off')
    if (state !== 'writable' && !isPassing) return clusterCause(servers, partition, state, broker, at)
    const timer = own ?? late.at(0)
    if (timer) return clientCause('the producer', timer)
    if (!isCurrent) return because('The producer does not know the new leader yet.')
    const verb = this.stateAt(belief.broker, at).hasFailed ? 'tries again to connect' : 'sends its records'
    return because(`The producer ${verb} to ${servers.names[belief.broker]}.`)
  }

  private stateAt(broker: number, at: number): Pick<ConnectionSnapshot, 'name' | 'event' | 'hasFailed'> {
    const states = this.connections[broker]
    return states[countUpTo(states, at, (each) => each.at) - 1] ?? { name: 'DISCONNECTED', event: -1, hasFailed: false }
  }

  private lateAt(at: number): RunningTimer[] {
    return this.servers.lateAt(at, this.servers.run.usualWait, { ids: connectionTimers, peers: this.servers.names })
  }

  private cardAt(at: number): Card {
    const { servers } = this
    const limits = servers.lateAt(at, servers.run.usualWait, { ids: ['delivery', 'max-block'] })
    const status = limits.some(({ id }) => id === 'max-block') ? ['send() blocks', 'blocked'] : this.stalls.statusAt(at)
    return {
      status,
      summary: status ? undefined : 'sending',
      sections: [
        { rows: [{ kind: 'text', text: this.outcomesAt(at) }, timerRowOf(limits.at(0))] },
        ...this.contactsAt(at).map((contact) =>
          sectionOf(
            servers,
            contact,
            { verb: 'Writes to', records: 'waiting', idle: { kind: 'text', text: ['No writes here', 'No writes'] } },
            at,
          ),
        ),
      ],
    }
  }

  /** `120 succeeded, 3 failed`. The shorter forms keep what is worst. */
  private outcomesAt(at: number): Words {
    const { sent, stored } = this
    const totals = {
      succeeded: [sent.succeeded],
      duplicated: stored.duplicates,
      failed: [sent.failed],
      lost: stored.lost,
    }
    const parts = Object.entries(totals).flatMap(([word, histories], n) => {
      const count = roundedCount(this.servers.run.trace, sum(histories.map((each) => each.at(at))))
      return count > 0 || n === 0 ? `${formatNumber(count)} ${word}` : []
    })
    return parts.map((_, first) => parts.slice(first).join(', '))
  }
}
