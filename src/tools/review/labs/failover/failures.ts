// The failures that a review runs. Times are in ms.
//
// A crash and a loss of packets have no end, so no setting can pass by waiting for the repair. A pause is longer than
// the default sessions of KRaft and ZooKeeper, a stall than replica.lag.time.max.ms, and a hang than max.poll.interval.ms.

import { formatPreciseDuration } from '../../../../base/core/text/duration.ts'
import { formatList } from '../../../../base/core/text/grammar.ts'
import { recordIntervalOf } from '../../../../base/scenario/declared/recordRate.ts'
import { normalizeFault } from '../../../../base/scenario/faultFields.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { labOf } from '../../../../base/scenario/labs.ts'
import { type Scenario, withWorld } from '../../../../base/scenario/scenario.ts'
import { modeOf } from '../../../../labs/failover/behavior/releases.ts'
import { FOLLOWER_LAG_MS } from '../../../../labs/failover/results/hiddenRisks.ts'
import { assignmentsIn } from '../../../../labs/failover/scenario/placement.ts'
import { type CompleteFailover, failoverOf, hasConsumers } from '../../../../labs/failover/scenario/types.ts'
import { controllersOf } from '../../../../labs/failover/scenario/zones.ts'
import { keys } from '../../../../simulation/cluster/input/settingKeys.ts'
import type { Failure } from '../../types.ts'
import { waitsForIsrIn } from './risks.ts'

/** The clients have connected by then. */
const START_AT = 10_000

type Declared = {
  readonly title: string
  readonly detail: string
  readonly faults: readonly Partial<Fault>[]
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
  /** A leader with as few other roles as possible, and one with as many. */
  readonly plain: number
  readonly central: number
  readonly follower: number | undefined
  /** `leader and coordinator`. */
  nameRoles(broker: number): string
}

function rolesOf(system: Scenario): Roles {
  // A zone fault of the user can move replicas, and the usual failures do not have that fault.
  const scenario = withWorld(system, { faults: [] })
  const workload = failoverOf(scenario)
  const brokers = scenario.world.nodes.length
  const assignments = assignmentsIn(scenario, 0)
  const leaders = [...new Set(assignments.map(([leader]) => leader))]
  const controllers =
    modeOf(scenario.variants[0]) === 'KRaft' && workload.combinedNodes && controllersOf(workload, [], brokers)
  const rolesOfBroker = (broker: number): string[] =>
    [
      leaders.includes(broker) && 'leader',
      hasConsumers(scenario) && broker === workload.coordinator - 1 && 'coordinator',
      controllers && broker === controllers.active && 'active controller',
    ].filter((role) => typeof role === 'string')
  const byRoles = (sign: number): number =>
    leaders.toSorted((a, b) => sign * (rolesOfBroker(a).length - rolesOfBroker(b).length))[0]
  return {
    ...{ scenario, workload, plain: byRoles(1), central: byRoles(-1), follower: assignments[0].at(1) },
    nameRoles: (broker) => formatList(rolesOfBroker(broker)),
  }
}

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
  (title: string, detail: string, kind: string) =>
  ({ workload }: Roles): Declared | false =>
    workload.zones > 1 && { title, detail, faults: [{ kind }], length: Infinity, abrupt: 0 }

export const TWO_BROKERS = 'two-brokers-fail'
export const LEADER_ISOLATED = 'leader-isolated'

/**
 * The followers of a partition fail, so that its leader is alone in the ISR, and then the leader does too. A follower
 * returns first. With 3 replicas, 1 follower only falls behind, so no more than 2 brokers are down (KAFKA-1555).
 */
function twoBrokersFail({ scenario, workload }: Roles): Declared | false {
  const [[leader, first, ...others]] = assignmentsIn(scenario, 0)
  const secondAt = START_AT + Math.min(2 * (lagTimeOf(scenario) || 30_000), 600_000)
  const backAt = secondAt + 20_000
  return (
    first !== undefined && {
      title: 'Two brokers fail in turn',
      detail: `first a follower, then its leader${others.length > 0 ? ', while no other replica is in sync' : ''}; only lost records count`,
      measures: ['lost'],
      faults: [
        { kind: 'kill', node: first, until: backAt },
        ...others.map((node) => ({ kind: 'cut replication', node, until: secondAt })),
        { kind: 'kill', node: leader, at: secondAt, until: backAt + workload.startupTime + 10_000 },
      ],
    }
  )
}

/** A larger cluster restarts only this many brokers. They include each zone, each controller and the coordinator. */
const RESTARTED_BROKERS = 9

/**
 * If each restart waits for the ISRs, the cluster is whole again before the next one, so further brokers only repeat the
 * first. All 30 would take 40 simulated minutes in each run. Restarts that wait only for the port overlap, so all are run.
 */
function brokersRestart({ scenario, workload }: Roles): Declared {
  const [all, brokers] = [scenario.world.nodes.length, Math.max(RESTARTED_BROKERS, workload.coordinator)]
  const isPart = workload.restartWaitsFor === 'ISR' && brokers < all
  return {
    title: 'The brokers restart',
    detail: `one by one${isPart ? `, the first ${brokers} of ${all}` : ''}`,
    faults: [{ kind: 'rolling restart', ...(isPart && { brokers }) }],
  }
}

/** By id. False if the system cannot have the failure. */
const declared: { readonly [id: string]: (roles: Roles) => Declared | false } = {
  'broker-crashes': ({ plain, nameRoles }) => ({
    title: 'A broker crashes',
    detail: `kill -9 of a ${nameRoles(plain)}`,
    faults: [{ kind: 'kill', node: plain }],
    abrupt: plain,
    length: Infinity,
  }),
  'broker-pauses': ({ central, nameRoles }) => ({
    title: 'A broker freezes',
    detail: `a ${nameRoles(central)}`,
    faults: [{ kind: 'pause', node: central }],
    length: 25_000,
  }),
  'broker-drops-packets': ({ central, nameRoles }) => ({
    title: 'A broker goes offline',
    detail: `a ${nameRoles(central)}`,
    faults: [{ kind: 'black hole', node: central }],
    abrupt: central,
    length: Infinity,
  }),
  'follower-stalls': ({ scenario, follower }) =>
    follower !== undefined && {
      title: 'A follower stalls',
      detail: 'it stops fetching',
      faults: [{ kind: 'cut replication', node: follower }],
      length: Math.min(Math.max(60_000, 2 * lagTimeOf(scenario)), 600_000),
    },
  // Clients notice a separate controller only while it has to move leaders.
  'controller-crashes': ({ scenario, workload, plain }) => {
    const { active = 0, combined = 0 } = controllersOf(workload, [], scenario.world.nodes.length) ?? {}
    const isCombined = active < combined
    return (
      modeOf(scenario.variants[0]) === 'KRaft' && {
        title: isCombined ? 'The active controller crashes' : 'The active controller and a broker crash',
        detail: isCombined ? 'it is also a broker' : 'at the same time',
        faults: [{ kind: 'kill controller' }, ...(isCombined ? [] : [{ kind: 'kill', node: plain }])],
        abrupt: isCombined ? active : plain,
        length: Infinity,
      }
    )
  },
  'coordinator-crashes': ({ scenario, workload, plain }) =>
    hasConsumers(scenario) &&
    workload.coordinator - 1 !== plain && {
      title: 'The coordinator crashes',
      detail: 'kill -9',
      faults: [{ kind: 'kill', node: workload.coordinator - 1 }],
      abrupt: workload.coordinator - 1,
      length: Infinity,
    },
  'brokers-restart': brokersRestart,
  'zone-killed': ofZone('A zone is killed', 'connections are reset', 'stop zone'),
  'zone-drops-packets': ofZone('A zone goes offline', 'no packet gets an answer', 'cut zone'),
  'consumer-crashes': ({ scenario, workload }) =>
    hasConsumers(scenario) && {
      title: 'A consumer crashes',
      detail: 'without leaving the group',
      faults: [{ kind: 'crash' }],
      length: workload.consumers > 1 ? Infinity : 30_000,
    },
  'consumer-hangs': ({ scenario }) =>
    hasConsumers(scenario) && {
      title: 'A consumer hangs',
      detail: 'while it processes a batch',
      faults: [{ kind: 'slow batch' }],
      length: hangLengthOf(scenario),
    },
  'consumers-deployed': ({ scenario }) =>
    hasConsumers(scenario) && {
      title: 'The consumers restart',
      detail: 'one by one',
      faults: [{ kind: 'restart consumers' }],
    },
  [TWO_BROKERS]: twoBrokersFail,
  [LEADER_ISOLATED]: ({ plain, follower }) =>
    follower !== undefined && {
      title: 'A leader is isolated',
      detail: 'only the clients can reach it',
      faults: [{ kind: 'isolate', node: plain }],
      length: 60_000,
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
  return Object.entries(declared).flatMap(([id, declare]) => {
    const failure = declare(roles)
    if (!failure) return []
    const length = failure.length && (lengths.get(id) ?? failure.length)
    const common = {
      kind: '',
      node: 0,
      on: true,
      at: START_AT,
      ...(length && length < Infinity && { until: START_AT + length }),
    }
    const complete = (fault: Partial<Fault>): Fault => normalizeFault(labOf(scenario), { ...common, ...fault })
    const mainFaults = failure.faults.map(complete)
    const lag = lagBefore(roles, mainFaults, failure.abrupt)
    const faults = [...mainFaults, ...lag.map(complete)]
    const detail = [
      failure.detail,
      length && length < Infinity && `for ${formatPreciseDuration(length)}`,
      lag.length > 0 && `with followers ${formatPreciseDuration(START_AT - lag[0].at)} behind`,
    ]
    return {
      id,
      title: failure.title,
      detail: detail.filter(Boolean).join(', '),
      length,
      ...(lengths.has(id) && { hasOwnLength: true }),
      faults,
      measures: failure.measures,
    }
  })
}
