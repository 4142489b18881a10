// The failures that a review runs. Each is an entry of the lab's catalog, on each kind of broker or zone, and with a length
// of the review's own. Times are in ms.
//
// A crash and a loss of packets have no end, so no setting can pass by waiting for the repair. A pause is longer than
// the default sessions of KRaft and ZooKeeper, a stall than replica.lag.time.max.ms, and a hang than max.poll.interval.ms.

import { type Catalog, type SituationParameters, worldOfEntry } from '../../../../analysis/results/catalog.ts'
import { formatPreciseDuration } from '../../../../base/core/text/duration.ts'
import { recordIntervalOf } from '../../../../base/scenario/declared/recordRate.ts'
import { normalizeFault } from '../../../../base/scenario/faultFields.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { labOf } from '../../../../base/scenario/labs.ts'
import { type Scenario, withWorld } from '../../../../base/scenario/scenario.ts'
import { modeOf } from '../../../../labs/failover/behavior/releases.ts'
import { catalog, FOLLOWER_RETURNS_AFTER_MS } from '../../../../labs/failover/catalog.ts'
import { FOLLOWER_LAG_MS } from '../../../../labs/failover/results/hiddenRisks.ts'
import { offsetsReplicasIn } from '../../../../labs/failover/scenario/offsetsTopic.ts'
import { assignmentsIn } from '../../../../labs/failover/scenario/placement.ts'
import { type CompleteFailover, failoverOf, hasConsumers } from '../../../../labs/failover/scenario/types.ts'
import { controllersOf } from '../../../../labs/failover/scenario/zones.ts'
import { keys } from '../../../../simulation/cluster/input/settingKeys.ts'
import type { Failure, FailureTarget } from '../../types.ts'
import type { BrokerKind } from './kinds.ts'
import { listBrokerKinds, listZoneKinds } from './kinds.ts'
import { waitsForIsrIn } from './risks.ts'

/** The clients have connected by then. */
const START_AT = 10_000

/** A failure on one broker or in one zone. */
type Declared = {
  readonly title: string
  readonly detail: string
  /** The broker or the zone, if the failure can have several: `broker 3` or `zone B`. */
  readonly place?: string
  readonly faults: readonly Fault[]
  /** Absent if the faults are momentary. */
  readonly length?: number
  /** A broker that fails without warning. */
  readonly abrupt?: number
  readonly measures?: readonly string[]
}

/** What the failures depend on. Brokers are indexes. */
type Roles = {
  readonly scenario: Scenario
  readonly workload: CompleteFailover
  readonly situations: Catalog
  /** A broker of each kind, in two orders. The first is a leader with as few other roles as possible, or with as many. */
  readonly plainFirst: readonly BrokerKind[]
  readonly centralFirst: readonly BrokerKind[]
}

function rolesOf(system: Scenario): Roles {
  // A zone fault of the user can move replicas, and the usual failures do not have that fault.
  const scenario = withWorld(system, { faults: [] })
  const kinds = listBrokerKinds(scenario)
  const byRoles = (sign: number): BrokerKind[] =>
    kinds.toSorted((a, b) => Number(b.isLeader) - Number(a.isLeader) || sign * (a.roleCount - b.roleCount))
  return {
    scenario,
    workload: failoverOf(scenario),
    situations: catalog(scenario),
    plainFirst: byRoles(1),
    centralFirst: byRoles(-1),
  }
}

/** Returns the faults of an entry of the catalog. They get their end from the failure's length, which the user can change. */
const faultsOf = ({ situations }: Roles, id: string, own: Partial<SituationParameters> = {}): readonly Fault[] =>
  worldOfEntry(situations, id, { at: START_AT, node: 0, lengthMs: undefined, ...own }).faults

const lagTimeOf = ({ variants }: Scenario): number => Number(variants[0].config.cluster?.[keys.lagTime] ?? 0)

const USUAL_HANG_MS = 360_000
/** A hang that outlasts a longer poll interval takes too many events. */
const MAX_POLL_INTERVAL_MS = 2 * 3_600_000

const pollIntervalOf = ({ variants }: Scenario): number =>
  Number(variants[0].config.cluster?.['max.poll.interval.ms'] ?? 0)

/** The group has a minute to replace the consumer. */
const hangLengthOf = (system: Scenario): number =>
  Math.max(USUAL_HANG_MS, pollIntervalOf(system) <= MAX_POLL_INTERVAL_MS ? pollIntervalOf(system) + 60_000 : 0)

/** Whether a failure is the hang, and should outlast the poll interval but does not. */
export const endsBeforePollTimeout = (system: Scenario, { id, hasOwnLength }: Failure): boolean =>
  id === 'consumer-hangs' && !hasOwnLength && pollIntervalOf(system) > MAX_POLL_INTERVAL_MS

const ofZone =
  (title: string, detail: string, entryId: string) =>
  (roles: Roles): Declared[] => {
    const { scenario, workload } = roles
    if (workload.zones === 1) return []
    return listZoneKinds(scenario).map(({ zone, firstBroker }) => ({
      title,
      detail: `zone ${zone}, ${detail}`,
      place: `zone ${zone}`,
      faults: faultsOf(roles, entryId, { fields: { zone } }),
      length: Infinity,
      abrupt: firstBroker,
    }))
  }

const placeOf = (broker: number): string => `broker ${broker + 1}`
const listLeaders = (kinds: readonly BrokerKind[]): BrokerKind[] => kinds.filter(({ isLeader }) => isLeader)

export const TWO_BROKERS = 'two-brokers-fail'
export const LEADER_ISOLATED = 'leader-isolated'

/**
 * The followers of a partition fail, so that its leader is alone in the ISR, and then the leader does too. A follower
 * returns first. With 3 replicas, 1 follower only falls behind, so no more than 2 brokers are down (KAFKA-1555).
 */
function twoBrokersFail(roles: Roles): Declared[] {
  const { scenario, workload, plainFirst } = roles
  if (workload.replicas === 1) return []
  const firstStepMs = Math.min(2 * (lagTimeOf(scenario) || 30_000), 600_000)
  const lengthMs = FOLLOWER_RETURNS_AFTER_MS + workload.startupTime + 10_000
  const leaders = listLeaders(plainFirst)
    .map(({ broker }) => broker)
    .sort((a, b) => a - b)
  return leaders.map((leader) => ({
    title: 'Two brokers fail in turn',
    detail: `first a follower, then its leader, ${placeOf(leader)}${workload.replicas > 2 ? ', while no other replica is in sync' : ''}; only lost records count`,
    place: placeOf(leader),
    measures: ['lost'],
    faults: faultsOf(roles, 'followers-then-leader', { node: leader, firstStepMs, lengthMs }),
  }))
}

/** Clients notice a separate controller only while it has to move leaders. */
function controllerCrashes(roles: Roles): Declared[] {
  const { scenario, workload, plainFirst } = roles
  if (modeOf(scenario.variants[0]) !== 'KRaft') return []
  const { active = 0, combined = 0 } = controllersOf(workload, [], scenario.world.nodes.length) ?? {}
  if (active < combined) {
    const [ofController] = faultsOf(roles, 'controller-killed')
    const title = 'The active controller crashes'
    return [{ title, detail: 'it is also a broker', faults: [ofController], abrupt: active, length: Infinity }]
  }
  return plainFirst.map(({ broker, name }) => ({
    title: 'The active controller and a broker crash',
    detail: `at the same time as ${name}`,
    place: placeOf(broker),
    faults: faultsOf(roles, 'controller-killed', { node: broker }),
    abrupt: broker,
    length: Infinity,
  }))
}

/** A follower of the topic stalls. One of the offsets partition also blocks commits, so it is tried too if it is another broker. */
function followerStalls(roles: Roles): Declared[] {
  const { scenario } = roles
  const ofTopic = assignmentsIn(scenario, 0)[0].slice(1, 2)
  if (ofTopic.length === 0) return []
  const ofOffsets = hasConsumers(scenario) ? offsetsReplicasIn(scenario, 0).slice(1) : []
  const followers = ofOffsets.includes(ofTopic[0]) ? ofTopic : [...ofTopic, ...ofOffsets.slice(0, 1)]
  return followers.map((broker) => ({
    title: 'A follower stalls',
    detail: ofTopic.includes(broker) ? 'it stops fetching' : 'it stops fetching the offsets topic too',
    ...(followers.length > 1 && { place: placeOf(broker) }),
    faults: faultsOf(roles, 'follower-stalls', { node: broker }),
    length: Math.min(Math.max(60_000, 2 * lagTimeOf(scenario)), 600_000),
  }))
}

/** A larger cluster restarts only this many brokers. They include each zone, each controller and the coordinator. */
const RESTARTED_BROKERS = 9

/**
 * If each restart waits for the ISRs, the cluster is whole again before the next one, so further brokers only repeat the
 * first. All 30 would take 40 simulated minutes in each run. Restarts that wait only for the port overlap, so all are run.
 */
function brokersRestart(roles: Roles): Declared {
  const { scenario, workload } = roles
  const [all, brokers] = [scenario.world.nodes.length, Math.max(RESTARTED_BROKERS, workload.coordinator)]
  const isPart = workload.restartWaitsFor === 'ISR' && brokers < all
  return {
    title: 'The brokers restart',
    detail: `one by one${isPart ? `, the first ${brokers} of ${all}` : ''}`,
    faults: faultsOf(roles, 'brokers-restart', { fields: isPart ? { brokers } : {} }),
  }
}

/** Returns a failure that only a system with consumers has. */
const ofConsumers =
  (declare: (roles: Roles) => Declared) =>
  (roles: Roles): Declared[] =>
    hasConsumers(roles.scenario) ? [declare(roles)] : []

function coordinatorCrashes(roles: Roles): Declared[] {
  const node = roles.workload.coordinator - 1
  if (!hasConsumers(roles.scenario) || node === roles.plainFirst[0].broker) return []
  const faults = faultsOf(roles, 'coordinator-killed', { node })
  return [{ title: 'The coordinator crashes', detail: 'kill -9', faults, abrupt: node, length: Infinity }]
}

/** By id, the failure on each kind of broker or zone. The list is empty if the system cannot have the failure. */
const declared: { readonly [id: string]: (roles: Roles) => Declared[] } = {
  'broker-crashes': (roles) =>
    roles.plainFirst.map(({ broker, name }) => ({
      title: 'A broker crashes',
      detail: `kill -9 of ${name}`,
      place: placeOf(broker),
      faults: faultsOf(roles, 'leader-killed', { node: broker }),
      abrupt: broker,
      length: Infinity,
    })),
  'broker-pauses': (roles) =>
    roles.centralFirst.map(({ broker, name }) => ({
      title: 'A broker freezes',
      detail: name,
      place: placeOf(broker),
      faults: faultsOf(roles, 'leader-freezes', { node: broker }),
      length: 25_000,
    })),
  'broker-drops-packets': (roles) =>
    roles.centralFirst.map(({ broker, name }) => ({
      title: 'A broker goes offline',
      detail: name,
      place: placeOf(broker),
      faults: faultsOf(roles, 'leader-offline', { node: broker }),
      abrupt: broker,
      length: Infinity,
    })),
  'follower-stalls': followerStalls,
  'controller-crashes': controllerCrashes,
  'coordinator-crashes': coordinatorCrashes,
  'brokers-restart': (roles) => [brokersRestart(roles)],
  'zone-killed': ofZone('A zone is killed', 'connections are reset', 'zone-killed'),
  'zone-drops-packets': ofZone('A zone goes offline', 'no packet gets an answer', 'zone-offline'),
  'consumer-crashes': ofConsumers((roles) => ({
    title: 'A consumer crashes',
    detail: 'without leaving the group',
    faults: faultsOf(roles, 'consumer-killed'),
    length: roles.workload.consumers > 1 ? Infinity : 30_000,
  })),
  'consumer-hangs': ofConsumers((roles) => ({
    title: 'A consumer hangs',
    detail: 'while it processes a batch',
    faults: faultsOf(roles, 'consumer-hangs'),
    length: hangLengthOf(roles.scenario),
  })),
  'consumers-deployed': ofConsumers((roles) => ({
    title: 'The consumers restart',
    detail: 'one by one',
    faults: faultsOf(roles, 'consumers-restart'),
  })),
  [TWO_BROKERS]: twoBrokersFail,
  [LEADER_ISOLATED]: (roles) => {
    const { scenario, plainFirst } = roles
    if (assignmentsIn(scenario, 0)[0].length === 1) return []
    return listLeaders(plainFirst).map(({ broker, name }) => ({
      title: 'A leader is isolated',
      detail: `${name}, which only the clients can reach`,
      place: placeOf(broker),
      faults: faultsOf(roles, 'leader-isolated', { node: broker }),
      length: 60_000,
    }))
  },
}

export const failureIds = Object.keys(declared)

/**
 * Without acks=all, a leader that fails loses what its followers have not fetched. Simulated followers fetch within 1 ms,
 * so hardly any run would show that, and the failure would pass. Here they are a little behind, by at least 1 record.
 */
function lagBefore({ scenario, workload }: Roles, faults: readonly Fault[], broker: number | undefined): Fault[] {
  if (waitsForIsrIn(scenario)) return []
  const replicas = assignmentsIn(withWorld(scenario, { faults }), 0).find(([leader]) => leader === broker) ?? []
  const lag = Math.min(
    Math.max(FOLLOWER_LAG_MS, Math.ceil(recordIntervalOf(workload) * workload.producers)),
    START_AT / 2,
  )
  return replicas
    .slice(1)
    .map((node) => ({ kind: 'cut replication', node, on: true, at: START_AT - lag, until: START_AT + FOLLOWER_LAG_MS }))
}

export function failuresOf(scenario: Scenario, lengths: ReadonlyMap<string, number>): Failure[] {
  const roles = rolesOf(scenario)
  const failures: Failure[] = []
  for (const [id, declare] of Object.entries(declared)) {
    const versions = declare(roles)
    if (versions.length === 0) continue

    const [{ title, measures, length: usualLength }] = versions
    const length = usualLength && (lengths.get(id) ?? usualLength)
    const targets = listTargets(roles, versions, length)
    let failure: Failure = { id, title, length, measures, detail: targets[0].detail, faults: targets[0].faults }
    if (lengths.has(id)) failure = { ...failure, hasOwnLength: true }
    if (targets.length > 1) failure = { ...failure, targets }
    failures.push(failure)
  }
  return failures
}

/** Completes the faults of each version of a failure. All get the same number of faults. */
function listTargets(roles: Roles, versions: readonly Declared[], length: number | undefined): FailureTarget[] {
  const endingLength = length && length < Infinity ? length : undefined
  const end = endingLength ? { until: START_AT + endingLength } : {}
  const complete = (fault: Fault): Fault => normalizeFault(labOf(roles.scenario), { ...end, ...fault })
  const lags = versions.map(({ faults, abrupt }) => lagBefore(roles, faults.map(complete), abrupt))

  return versions.map((version, index) => {
    // A broker that leads no partition has no followers, so those of the first target fall behind.
    const lag = lags[index].length === lags[0].length ? lags[index] : lags[0]
    const details = [version.detail]
    if (endingLength) details.push(`for ${formatPreciseDuration(endingLength)}`)
    if (lag.length > 0) details.push(`with followers ${formatPreciseDuration(START_AT - lag[0].at)} behind`)
    return { place: version.place ?? '', detail: details.join(', '), faults: [...version.faults, ...lag].map(complete) }
  })
}
