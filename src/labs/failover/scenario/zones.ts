// Places brokers, replicas and controllers in zones, and turns the fault of a zone into those of its members.

import { arrayOf } from '../../../base/core/arrays.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isConsumerFault } from '../consumerFaults.ts'
import { CONTROLLERS, type CompleteFailover, failoverOf, zoneNames } from './types.ts'
import type { Controllers } from './world.ts'

/** What the fault of a zone does to each of its brokers. */
const brokerKinds = new Map([
  ['stop zone', 'kill'],
  ['cut zone', 'black hole'],
])

export const isZoneFault = ({ kind }: Pick<Fault, 'kind'>): boolean => brokerKinds.has(kind)

/** Of a broker, a controller or a consumer, by its index. */
export const zoneOf = (index: number, zones: number): string => zoneNames[index % zones]

export const membersOf = ({ zone = 'A' }: Fault, count: number, zones: number): number[] =>
  [...Array(count).keys()].filter((index) => zoneOf(index, zones) === zone)

/** The next brokers follow the leader. As in StripedReplicaPlacer, each zone gets a replica before one gets another. */
export function assignmentsOf({ partitions, replicas, zones }: CompleteFailover, brokers: number): number[][] {
  const byLeader = arrayOf(Math.min(partitions, brokers), (leader) => {
    const next = arrayOf(brokers, (n) => (leader + n) % brokers)
    const taken = arrayOf(zones, () => 0)
    const turns: number[] = []
    for (const broker of next) turns[broker] = taken[broker % zones]++
    return next.sort((a, b) => turns[a] - turns[b]).slice(0, replicas)
  })
  return arrayOf(partitions, (partition) => byLeader[partition % brokers])
}

/** Each fault keeps its index. The further brokers of a zone get faults at the end of the list. */
export function faultsByBroker(faults: readonly Fault[], brokers: number, zones: number): readonly Fault[] {
  const parts = faults.map((fault): Fault[] => {
    const kind = brokerKinds.get(fault.kind)
    // The fault of a missing broker has no effect, even if a variant turns it on.
    if (!kind) return [isConsumerFault(fault.kind) ? { ...fault, node: brokers, on: false } : fault]
    const [first = brokers, ...others] = membersOf(fault, brokers, zones)
    return [first, ...others].map((node) => ({ ...fault, kind, node }))
  })
  return [...parts.map(([first]) => first), ...parts.flatMap((all) => all.slice(1))]
}

/** Undefined if no fault can reach a controller. */
export function controllersOf(
  workload: CompleteFailover,
  faults: readonly Fault[],
  brokers: number,
): Controllers | undefined {
  const { combinedNodes, activeController, zones } = workload
  const count = combinedNodes && brokers < CONTROLLERS ? 1 : CONTROLLERS
  const outages = faults.flatMap((fault, index) => {
    const { on, at, until = Infinity, kind } = fault
    const members = on && isZoneFault(fault) && !combinedNodes ? membersOf(fault, count, zones) : []
    return members.map((controller) => ({ controller, index, at, until, endsProcess: kind === 'stop zone' }))
  })
  return combinedNodes || outages.length > 0
    ? { count, active: Math.min(activeController, count) - 1, outages }
    : undefined
}

/** The faults that are on for a broker, with those of its zone. */
export const faultsOfBroker = (scenario: Scenario, broker: number): Fault[] =>
  faultsByBroker(scenario.world.faults, scenario.world.nodes.length, failoverOf(scenario).zones).filter(
    ({ on, node }) => on && node === broker,
  )
