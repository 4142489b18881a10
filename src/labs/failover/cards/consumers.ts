// The one card of all consumers, its links and the activity Reads.

import { sum } from '../../../base/core/sum.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { hasRule } from '../../../base/core/trace/trace.ts'
import { termsOf } from '../../../base/kafka/vocabulary.ts'
import { listFaultSubjects } from '../../../base/scenario/faultSubjects.ts'
import type { Card, RunningTimer, TextRow } from '../../../drawing/cluster/card.ts'
import type { Activity, ClusterLink, ClusterNode } from '../../../drawing/cluster/cluster.ts'
import { longest } from '../../../drawing/cluster/words.ts'
import type { ReadState } from '../../../simulation/cluster/trace/consumerEvents.ts'
import { OLD_MEMBER } from '../../../simulation/cluster/trace/consumerRules.ts'
import { NO_LEADER } from '../../../simulation/cluster/trace/events.ts'
import { requestTimerIds } from '../consumers/librdkafkaTimers.ts'
import { consumerWeightOf } from '../consumers/results/readings.ts'
import { usualGapOf } from '../consumers/results/readRun.ts'
import { because, clientCause, clusterCause, clusterTimers } from './causes.ts'
import { type Backlog, type Contact, contactReader, NO_RESPONSE, sectionOf, timerRowOf, troubleOf } from './clients.ts'
import { quorumTimerAt, sessionAt } from './controller.ts'
import type { Members } from './members.ts'
import type { ProducerView } from './producer.ts'
import type { Servers } from './servers.ts'
import { type Cause, type Stall, Stalls } from './stalls.ts'
import type { StoredRecords } from './storedRecords.ts'

const connectionTimers = ['consumer-request', ...requestTimerIds, 'consumer-setup']
const withoutReader: readonly ReadState[] = ['session', 'rebalance', 'no consumer', 'no coordinator']

export class ConsumersView {
  readonly reads: Activity
  readonly name: string
  private readonly stalls: Stalls
  private readonly contactsAt: (at: number) => readonly Contact[]
  /** The longest time in ms that a request takes in a healthy cluster. */
  private readonly usual: number

  constructor(
    private readonly servers: Servers,
    private readonly members: Members,
    private readonly stored: StoredRecords,
    private readonly producer: ProducerView,
  ) {
    const { input, gaps, usualDelay, usualWait } = members.run
    const { realConsumers, partitions } = input.scale
    this.name = realConsumers > 1 ? `${realConsumers} consumers` : members.all[0].name
    this.usual = input.group.fetchMaxWait + usualWait
    this.contactsAt = contactReader(
      servers,
      (at) => this.backlogsAt(at),
      (at) => this.lateAt(at, connectionTimers),
    )
    const stalls = gaps.map((gap) => ({
      ...gap,
      queue: gap.partition,
      weight: partitions[gap.partition],
      to: gap.event < 0 ? Infinity : gap.to,
    }))
    this.stalls = new Stalls(servers, stalls, usualGapOf(input) + usualDelay)
    this.reads = this.stalls.activity({
      name: 'Reads',
      preposition: 'of',
      causeOf: (stall, at) => this.causeOf(stall, at),
      timers: [...clusterTimers, ...connectionTimers, 'session', 'rebalance', 'initial-delay', 'commit', 'poll'],
      usual: this.usual,
      times: () => [
        ...producer.writes.changes(),
        ...[...members.reads, ...members.all.flatMap(({ leaders }) => leaders)].flatMap(({ times }) => times),
      ],
    })
  }

  node(): ClusterNode {
    const each = listFaultSubjects(this.servers.source.scenario).filter(({ fields }) => 'consumer' in fields)
    return {
      name: this.name,
      place: 'right',
      withTimersOf: this.servers.run.trace.subjects.flatMap(({ kind, name }) => (kind === 'node' ? name : [])),
      ...(each.length > 1 && { members: each.map(({ id, name }) => ({ name, site: { subjects: [id] } })) }),
      site: { subjects: each.length > 1 ? ['group'] : [each[0].id, 'group'] },
      cardAt: (at) => this.cardAt(at),
      eventAt: (at) => Math.max(...this.members.reads.map((reads) => reads.at(at).event)),
    }
  }

  links(): ClusterLink[] {
    const { servers, members } = this
    return servers.groups.map(({ name, brokers }, n) => ({
      ends: [this.name, name],
      stateAt: (at) => {
        const [contact, shown] = [this.contactsAt(at)[n], members.shownAt(at)]
        const fetches = contact.backlogs.some(({ lacks }) => !lacks)
        const coordinator = this.coordinatorAmong(brokers, at)
        if (shown.length === 0 || (!fetches && !contact.late && coordinator === undefined)) return undefined
        const isSilent =
          members.faultOf(shown[0], at) || (coordinator !== undefined && !servers.serves(coordinator, at))
        return (
          troubleOf(servers, contact, at) ??
          (isSilent ? NO_RESPONSE : { state: fetches ? 'fetching' : 'heartbeats', tone: 'healthy' })
        )
      },
    }))
  }

  /** The one of these brokers that a consumer takes to be its coordinator. */
  private coordinatorAmong(brokers: readonly number[], at: number): number | undefined {
    return this.members
      .shownAt(at)
      .map(({ coordinator }) => coordinator.at(at))
      .find((broker) => brokers.includes(broker))
  }

  private lateAt(
    at: number,
    ids: readonly string[],
    nodes = this.members.shownAt(at).map(({ name }) => name),
  ): RunningTimer[] {
    return this.servers.lateAt(at, this.usual, { ids, nodes })
  }

  /** A partition without a reader stands at its leader. */
  private backlogsAt(at: number): Backlog[] {
    const { servers, members, stored } = this
    const { scale, assignments } = members.run.input
    return scale.partitions.map((weight, partition): Backlog => {
      const { state, consumer } = members.reads[partition].at(at)
      const records = Math.max(0, stored.committed[partition].at(at) - members.positions[partition].at(at))
      if (!withoutReader.includes(state))
        return { partition, weight, records, ...members.all[consumer].leaders[partition].at(at) }
      const { leader } = servers.partitions[partition].at(at)
      return {
        partition,
        weight,
        records,
        broker: leader === NO_LEADER ? assignments[partition][0] : leader,
        lacks: 'reader',
      }
    })
  }

  private cardAt(at: number): Card {
    const { servers, members } = this
    const faults = members.all.map((member) => members.faultOf(member, at))
    const sectionFor = (contact: Contact) => {
      const broker = this.coordinatorAmong(contact.group.brokers, at)
      const outdated = broker === servers.coordinator.at(at) ? undefined : ['replaced', 'old']
      const idle: TextRow =
        broker === undefined
          ? { kind: 'text', text: ['No reads here', 'No reads'] }
          : { kind: 'text', text: 'Coordinator', outdated }
      return sectionOf(servers, contact, { verb: 'Reads', records: 'unread', idle }, at)
    }
    const status = this.stalls.statusAt(at)
    const haveAllFailed = !faults.includes(undefined)
    const commonFault = new Set(faults).size > 1 ? 'failed' : faults[0]
    return {
      status,
      summary: status ? undefined : 'reading',
      fault: haveAllFailed ? commonFault : undefined,
      sections: [
        { rows: [this.groupRow(at), timerRowOf(this.workTimerAt(at))] },
        ...this.contactsAt(at).map(sectionFor),
      ],
      facts: members.all.flatMap(({ name }, n) => (faults[n] ? `${capitalize(name)}: ${longest(faults[n])}` : [])),
    }
  }

  /** The poll timer matters only in a long batch. */
  private workTimerAt(at: number): RunningTimer | undefined {
    const { all, reads } = this.members
    const busy = all.filter(({ activity }) => activity.at(at) === 'processing')
    for (const { state, consumer } of reads.map((each) => each.at(at)))
      if (state === 'processing') busy.push(all[consumer])
    return this.lateAt(at, ['commit', 'poll']).find(
      ({ id, node }) => id === 'commit' || busy.some(({ name }) => name === node),
    )
  }

  /** The failed consumers, or else what the others do. */
  private groupRow(at: number): TextRow {
    const { members } = this
    const { input } = members.run
    const say = (...text: string[]): TextRow => ({ kind: 'text', text })
    const failed = members.all.filter((member) => members.faultOf(member, at))
    if (failed.length === members.all.length) return say('Gets no records', 'No records')
    const count = Math.round(sum(failed.map(({ index }) => consumerWeightOf(input, input.scale.consumers[index]))))
    if (count === 1)
      return say(`${capitalize(failed[0].name)}: ${longest(members.faultOf(failed[0], at))}`, '1 has failed')
    if (count > 1) return say(`${count} of them have failed`, `${count} have failed`)
    const { commit } = termsOf(this.servers.source.trace, 'consumers')
    if (members.reads.some((each) => each.at(at).state === 'committing')) return say(`Waits in ${commit}`, commit)
    const activities = members.all.map(({ activity }) => activity.at(at))
    if (activities.includes('processing')) return say('Processes a long batch', 'Long batch')
    return activities.includes('joining') || activities.includes('waiting')
      ? say('Joins the group', 'Joining')
      : say('Polling')
  }

  private causeOf({ partition }: Stall, at: number): Cause {
    const { servers, members, producer } = this
    const { state, consumer, broker, event } = members.reads[partition].at(at)
    const member = consumer < 0 ? undefined : members.all[consumer]
    const who = member?.name ?? 'the group'
    const lateFor = (awaited = NO_LEADER) =>
      this.lateAt(at, connectionTimers, [who]).find(({ peer }) => peer === servers.names[awaited])
    const ofCoordinator = (ids: string[], peers?: string[]) =>
      servers.source.runningAt(at, { ids, nodes: ['coordinator'], ...(peers && { peers }) }).at(0)
    const believed = member?.leaders[partition].at(at).broker
    const fetch = lateFor(believed)
    switch (state) {
      case 'reading': {
        if (fetch) return clientCause(who, fetch)
        const stall = producer.stalls.at(at).find((each) => each.partition === partition)
        return stall ? producer.causeOf(stall, at) : because(`${who} waits for the next records.`)
      }
      case 'response':
      case 'setup':
      case 'metadata': {
        const [timer] = servers.source.runningAt(at, {
          ids: connectionTimers,
          nodes: [who],
          peers: [servers.names[broker]],
        })
        return timer || fetch ? clientCause(who, timer ?? fetch) : because(`${who} does not know the new leader yet.`)
      }
      case 'session':
        if (hasRule(servers.source.trace, event, OLD_MEMBER))
          return because(`The coordinator waits until the old session of ${who} expires.`, ofCoordinator(['session']))
        return because(`The coordinator waits for a heartbeat from ${who}.`, ofCoordinator(['session'], [who]))
      case 'rebalance':
        return because('The consumers wait for the rebalance to end.', ofCoordinator(['initial-delay']))
      case 'no consumer':
        return because('None of the consumers is working.')
      case 'processing':
        return because(`${who} processes a batch.`, this.lateAt(at, ['poll'], [who]).at(0))
      case 'committing':
        return because(
          `${who} waits in ${termsOf(servers.source.trace, 'consumers').commit} for its coordinator.`,
          this.failedSession(broker, at) ?? lateFor(broker) ?? this.lateAt(at, ['commit'], [who]).at(0),
        )
      case 'no coordinator':
        return because('The group waits for a working coordinator.', this.failedSession(broker, at) ?? lateFor(broker))
      default:
        return fetch &&
          believed !== servers.partitions[partition].at(at).leader &&
          (state === 'election' || state === 'follower backs off')
          ? clientCause(who, fetch)
          : clusterCause(servers, partition, state, broker, at)
    }
  }

  private failedSession(broker: number, at: number): RunningTimer | undefined {
    return broker === NO_LEADER || this.servers.serves(broker, at)
      ? undefined
      : (sessionAt(this.servers, [broker], at) ?? quorumTimerAt(this.servers, at))
  }
}
