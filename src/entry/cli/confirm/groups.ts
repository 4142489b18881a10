// Consumer groups on real Kafka. The measures are those of labs/groups/results.

import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
import { GapFinder } from '../../../labs/groups/results/gaps.ts'
import { groupWorldOf } from '../../../labs/groups/scenario/compile.ts'
import { settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import { endsProcess, type GroupFault, type GroupWorld } from '../../../simulation/group/input/world.ts'
import { eventsOfKind, numbersIn, type RealEvent } from './events.ts'
import {
  CLIENTS,
  endsEffect,
  givenSettings,
  type JavaProperties,
  type PlanStep,
  type RealLab,
  type RealPlan,
} from './plan.ts'
import { longestGap, type RealGap, spansOfGaps } from './spans.ts'

const isServerKey = (key: string): boolean =>
  /^(group|offsets)\./.test(key) && key !== keys.protocol && key !== keys.instanceId

/** The simulation applies only the limits that a scenario sets. */
const NO_LIMITS = Object.fromEntries(
  [
    'group.%.session.timeout.ms',
    'group.consumer.%.session.timeout.ms',
    'group.consumer.%.heartbeat.interval.ms',
  ].flatMap((key) => [
    [key.replace('%', 'min'), 1],
    [key.replace('%', 'max'), INT_MAX],
  ]),
)

/** A consumer from a start to the fault that ends it. `faults` are those in between, and the last. */
type Member = { readonly consumer: number; readonly from: number; readonly faults: readonly GroupFault[] }

function membersOf({ faults }: GroupWorld, consumer: number): Member[] {
  const own = faults.filter((fault) => fault.consumer === consumer)
  const endings = own.filter(({ kind }) => endsProcess(kind))
  const down = [{ at: -1, until: own.find(({ kind }) => kind === 'start')?.at ?? -1 }, ...endings]
  return down
    .filter((each) => endsEffect(each, down))
    .map(({ until: from }) => {
      const ending = endings.find(({ at }) => at > from)
      const between = own.filter(
        ({ kind, at }) => (kind === 'pause' || kind === 'slow batch') && at >= from && at < (ending?.at ?? Infinity),
      )
      return { consumer, from, faults: ending ? [...between, ending] : between }
    })
}

function stepsOf({ consumer, from, faults }: Member, id: number, end: number): PlanStep[] {
  const process = faults.every(({ kind }) => kind === 'slow batch' || kind === 'close') ? CLIENTS : `member-${id}`
  const command = (at: number, line: string): PlanStep => ({ at, process, does: 'command', line })
  const pauses = faults.filter(({ kind }) => kind === 'pause')
  const steps = faults.flatMap((fault): PlanStep[] => {
    const { kind, at, until } = fault
    if (kind === 'crash') return [{ at, process, does: 'SIGKILL' }]
    if (kind === 'slow batch') return [command(at, `slow ${id} ${Math.min(until - at, end)}`)]
    if (kind !== 'pause') return [command(at, `${kind === 'close' ? 'close' : 'vanish'} ${id}`)]
    return [
      { at, process, does: 'SIGSTOP' },
      { at: endsEffect(fault, pauses) ? until : Infinity, process, does: 'SIGCONT' },
    ]
  })
  return [command(from, `join ${id} consumer-${String(consumer + 1).padStart(3, '0')}`), ...steps]
}

function gapsOf(events: readonly RealEvent[], { workload, until }: RealPlan): RealGap[] {
  const finder = new GapFinder(workload.partitions, until)
  // A process that gets signals has 1 member.
  const latest = new Map<string, readonly number[]>()
  for (const [eventIndex, event] of events.entries()) {
    const { kind, process } = event
    const at = Math.max(event.at, 0)
    if (kind === 'command' && event.text.startsWith('join')) finder.begin(at, eventIndex)
    if (kind === 'reads') latest.set(process, numbersIn(event))
    const [member, ...partitions] = latest.get(process) ?? []
    if (member === undefined) continue
    if (kind === 'reads' || kind === 'SIGCONT') finder.read(at, eventIndex, member, partitions, true)
    if (kind === 'SIGSTOP' || kind === 'SIGKILL') finder.read(at, eventIndex, member, [], true)
    if (kind === 'SIGKILL') latest.delete(process)
  }
  return finder.finish()
}

/** Each batch as its partition, first offset and count, without the records that a crash kept from being processed. */
function processedBatches(events: readonly RealEvent[], timePerRecord: number): number[][] {
  const killedAt = new Map(eventsOfKind(events, 'SIGKILL').map(({ process, at }) => [process, at]))
  // A poll prints all its partitions at once. A process that gets signals has 1 member.
  const busyUntil = new Map<string, number>()
  return eventsOfKind(events, 'batch').map((event) => {
    const [partition, first, count] = numbersIn(event)
    const end = killedAt.get(event.process)
    if (end === undefined || timePerRecord === 0) return [partition, first, count]
    const from = Math.max(event.at, busyUntil.get(event.process) ?? 0)
    busyUntil.set(event.process, from + count * timePerRecord)
    return [partition, first, Math.min(count, Math.floor((end - from) / timePerRecord))]
  })
}

export function processedTwice(events: readonly RealEvent[], { workload }: RealPlan): number {
  const [once, twice] = [new Set<number>(), new Set<number>()]
  for (const [partition, first, count] of processedBatches(events, Number(workload.timePerRecord)))
    for (let offset = first; offset < first + count; offset++) {
      const record = offset * workload.partitions + partition
      if (once.has(record)) twice.add(record)
      else once.add(record)
    }
  return twice.size
}

/** The coordinator names each member that it removes. After a poll timeout, a dynamic member leaves by itself. */
function removalsOf(events: readonly RealEvent[], { consumer = {} }: RealPlan): number {
  const removed = eventsOfKind(events, 'removed').flatMap(({ text }) =>
    text.includes("who haven't") ? text.split(',') : text,
  )
  return removed.length + (keys.instanceId in consumer ? 0 : eventsOfKind(events, 'poll-timeout').length)
}

/** The part of a plan that runs a group. `settings` are those of its consumers and its coordinator. */
export function groupPlanOf(
  world: GroupWorld,
  settings: JavaProperties,
  until: number,
): Required<Pick<RealPlan, 'server' | 'consumer' | 'steps'>> & { readonly workload: JavaProperties } {
  const { timePerRecord, config, consumers } = world
  const members = consumers.flatMap((_, consumer) => membersOf(world, consumer)).filter(({ from }) => from < until)
  const only = (isWanted: (key: string) => boolean): JavaProperties =>
    Object.fromEntries(Object.entries(settings).filter(([key]) => isWanted(key)))
  return {
    server: { ...NO_LIMITS, ...only(isServerKey) },
    consumer: {
      ...only((key) => !isServerKey(key) && key !== keys.assignor && key !== keys.instanceId),
      ...(config.protocol === 'cooperative' && {
        [keys.assignor]: 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
      }),
      ...(consumers[0].instance !== undefined && { [keys.instanceId]: 'per-consumer' }),
      'group.id': 'group',
      'auto.offset.reset': 'earliest',
    },
    workload: { timePerRecord, maxPollInterval: config.maxPollInterval, hasListener: Number(world.hasListener) },
    steps: members
      .flatMap((member, id) => stepsOf(member, id, until))
      .filter(({ at }) => at < until)
      .sort((a, b) => a.at - b.at),
  }
}

export const realGroups: RealLab = {
  faults: ['crash', 'close', 'close without leaving', 'start', 'pause', 'slow batch', 'rolling restart'],
  recordCounts: ['duplicates'],

  planOf(scenario, variant, until) {
    const world = groupWorldOf(scenario, variant)
    const { partitions, recordEvery, backlog, config } = world
    const group = groupPlanOf(
      world,
      givenSettings(scenario, variant, () => true),
      until,
    )
    return {
      ...group,
      until,
      controllers: { count: 1, active: 0, areCombined: true },
      features: {},
      topic: {},
      producer: {},
      workload: {
        brokers: 1,
        assignments: Array(partitions).fill(0).join(' '),
        partitions,
        recordEvery,
        producers: 1,
        oneThread: 1,
        recordSize: 0,
        backlog,
        reportsRecords: 0,
        ...group.workload,
      },
      period: config.heartbeatInterval,
      startupTime: 0,
    }
  },

  resultOf(events, plan) {
    const gaps = gapsOf(events, plan)
    return {
      measures: {
        unread: longestGap(gaps),
        removals: removalsOf(events, plan),
        duplicates: processedTwice(events, plan),
        rebalances: eventsOfKind(events, 'rebalance').length,
      },
      lane: { measure: 'unread', spans: spansOfGaps(gaps, plan.until, 'all read', 'unread') },
    }
  },
}
