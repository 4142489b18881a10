// What the cards of the producer and of the consumers have in common: a section and a link for each card of brokers.

import { arrayOf } from '../../../base/core/arrays.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { sum } from '../../../base/core/sum.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import type { CardSection, RunningTimer, TextRow, TimerRow, Words } from '../../../drawing/cluster/card.ts'
import type { LinkState } from '../../../drawing/cluster/cluster.ts'
import { History } from '../../../drawing/cluster/history.ts'
import { NO_LEADER } from '../../../simulation/cluster/trace/events.ts'
import { knownLeadersOf } from '../../../simulation/cluster/trace/knownLeaders.ts'
import { roundedCount } from '../trace/queries.ts'
import type { BrokerGroup } from './brokerGroups.ts'
import { namesOf, type Weighted } from './partitionNames.ts'
import type { Servers } from './servers.ts'

/** Where a client has a partition. One that lacks a leader stays at its last one. */
export type Belief = { readonly broker: number; readonly lacks?: 'leader' | 'reader' }

/** The records of a partition that wait for a broker. */
export type Backlog = Weighted & Belief & { readonly records: number }

/** What a client has to do with a card of brokers at an instant. */
export type Contact = {
  readonly group: BrokerGroup
  readonly backlogs: readonly Backlog[]
  /** The timer of the oldest request or connection attempt, if that takes longer than usual. */
  readonly late: RunningTimer | undefined
}

const changesOf = memoize(knownLeadersOf)

/** The leader in a client's metadata, for each of its `count` partitions. */
export function beliefsOf({ run: { trace, input } }: Servers, client: number, count: number): History<Belief>[] {
  const { assignments } = input
  const beliefs = arrayOf(
    count,
    (n) => new History<Belief>({ broker: assignments[n % assignments.length][0], lacks: 'leader' }),
  )
  for (const { at, partition, broker } of changesOf(trace).filter((each) => each.client === client))
    beliefs[partition].set(at, broker === NO_LEADER ? { ...beliefs[partition].latest, lacks: 'leader' } : { broker })
  return beliefs
}

/** Returns a function that gives the contacts in the order of the cards. A card and its links share its result. */
export function contactReader(
  { groups }: Servers,
  backlogsAt: (at: number) => readonly Backlog[],
  lateAt: (at: number) => readonly RunningTimer[],
): (at: number) => readonly Contact[] {
  let last: { at: number; contacts: Contact[] } | undefined
  return (at) => {
    if (last?.at === at) return last.contacts
    const [backlogs, late] = [backlogsAt(at), lateAt(at)]
    const contacts = groups.map((group) => ({
      group,
      backlogs: backlogs.filter(({ broker }) => group.brokers.includes(broker)),
      late: late.find(({ peer = '' }) => group.names.includes(peer)),
    }))
    last = { at, contacts }
    return contacts
  }
}

type Wording = {
  /** `Writes to`. */
  readonly verb: string
  /** `waiting`. */
  readonly records: string
  /** The first row if the client has no partition at these brokers. */
  readonly idle: TextRow
}

export function sectionOf(
  servers: Servers,
  contact: Contact,
  { verb, records, idle }: Wording,
  at: number,
): CardSection {
  const { group, backlogs, late } = contact
  const count = roundedCount(servers.run.trace, sum(backlogs.map((each) => each.records)))
  return {
    peer: group.name,
    rows: [
      backlogs.length > 0 ? partitionsRow(servers, backlogs, verb, at) : idle,
      { kind: 'records', count, tone: 'pending', label: records },
      { ...timerRowOf(late), instead: isRefused(servers, contact, at) ? ['Connection refused', 'Refused'] : undefined },
    ],
  }
}

const shortNames: { readonly [id: string]: string | undefined } = {
  request: 'Request',
  'consumer-request': 'Request',
  setup: 'Setup',
  'consumer-setup': 'Setup',
  delivery: 'Delivery',
  commit: 'Commit',
  poll: 'Poll',
}

export const timerRowOf = (running: RunningTimer | undefined): TimerRow => ({
  kind: 'timer',
  running,
  label: running && [running.name, shortNames[running.id] ?? running.name],
})

function partitionsRow(servers: Servers, backlogs: readonly Backlog[], verb: string, at: number): TextRow {
  const lacks = backlogs.find((each) => each.lacks)?.lacks
  const names = namesOf(
    servers,
    backlogs.filter((each) => each.lacks === lacks),
  )
  const isOld = backlogs.some(
    ({ partition, broker, lacks }) => !lacks && servers.partitions[partition].at(at).leader !== broker,
  )
  const text: Words = lacks
    ? [`No ${lacks} for ${names}`, `${names}: no ${lacks}`, `No ${lacks}`]
    : [`${verb} ${names}`, capitalize(names)]
  return { kind: 'text', text, outdated: isOld && !lacks ? ['old leader', 'old'] : undefined }
}

/** Whether the client needs a broker whose port is closed. */
const isRefused = (servers: Servers, { backlogs }: Contact, at: number): boolean =>
  backlogs.some(
    ({ broker, lacks }) =>
      !lacks &&
      ['down', 'starting'].includes(servers.brokers[broker].at(at).process) &&
      !servers.faultsOf(broker, at).some(({ kind }) => kind === 'black hole'),
  )

export const NO_RESPONSE: LinkState = { state: 'no response', tone: 'failed', isDashed: true }

/** Undefined if nothing is wrong with the link. */
export function troubleOf(servers: Servers, contact: Contact, at: number): LinkState | undefined {
  const { backlogs, late } = contact
  if (isRefused(servers, contact, at)) return { ...NO_RESPONSE, state: 'connection refused' }
  if (backlogs.some(({ broker, lacks }) => !lacks && !servers.serves(broker, at))) return NO_RESPONSE
  if (!late) return undefined
  const broker = servers.names.indexOf(late.peer ?? '')
  return servers.serves(broker, at) && servers.awaitsReplicas(broker, at)
    ? { state: 'the leader waits for a follower', tone: 'pending' }
    : NO_RESPONSE
}
