// The input for the number of bootstrap servers that are offline, which is M in KIP-601.

import { addFault, removeFault, setNodeCount } from '../../../base/scenario/edit/edit.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'

const takesOffline = ({ kind, address, on }: Fault): boolean => kind === 'black hole' && on && address === undefined

/** The indexes of the bootstrap servers that drop all packets, at any time. So the count stays when their bar is dragged. */
const offlineServersOf = ({ nodes, faults }: World): number[] =>
  nodes.flatMap(({ bootstrap }, index) =>
    bootstrap && faults.some((fault) => fault.node === index && takesOffline(fault)) ? index : [],
  )

/** Adds a broker at the end, and takes the first healthy server offline. So the healthy servers stay last. */
function withOneMore(scenario: Scenario): Scenario {
  const larger = setNodeCount(scenario, scenario.world.nodes.length + 1)
  const offline = offlineServersOf(larger.world)
  // A removed broker keeps its faults, so the new one can be offline already.
  if (offline.length > offlineServersOf(scenario.world).length) return larger
  const node = larger.world.nodes.findIndex(({ bootstrap }, index) => bootstrap && !offline.includes(index))
  // It is offline at the same time as the others.
  const like = larger.world.faults.find(takesOffline) ?? { at: 0, kind: 'black hole', on: true }
  return addFault(larger, { ...like, node })
}

/** Makes the last offline server healthy, and removes the last broker. */
function withOneLess(scenario: Scenario): Scenario {
  const { nodes, faults } = scenario.world
  const last = offlineServersOf(scenario.world).at(-1)
  const healed = faults.reduceRight(
    (edited, fault, index) => (fault.node === last && takesOffline(fault) ? removeFault(edited, index) : edited),
    scenario,
  )
  return setNodeCount(healed, nodes.length - 1)
}

/** Empty if no bootstrap server is offline for the whole run, unless the client tries them in order: that slider stays when a fault is edited. */
export function offlineServerInputs({ world }: Scenario): Input[] {
  const offline = offlineServersOf(world).length
  const isOfflineThroughout = world.faults.some((each) => takesOffline(each) && each.at === 0 && !each.until)
  if (!world.inOrder && (offline === 0 || !isOfflineThroughout)) return []
  const max = limits.brokers - (world.nodes.length - offline)
  return [
    {
      id: 'offlineServers',
      label: 'Offline brokers',
      help: 'The brokers in bootstrap.servers that are offline. Changing it adds or removes brokers, so that the number of healthy ones stays the same.',
      isShared: true,
      isImplied: true,
      isSize: true,
      bounds: { name: 'The number of offline brokers', min: Math.min(offline, 1), max, unit: '' },
      range: [Math.min(offline, 1), Math.min(9, max)],
      path: () => 'world.faults',
      get: (scenario) => offlineServersOf(scenario.world).length,
      set(scenario, _, count) {
        const change = Number(count) - offlineServersOf(scenario.world).length
        let edited = scenario
        for (let step = 0; step < Math.abs(change); step++) edited = (change > 0 ? withOneMore : withOneLess)(edited)
        return edited
      },
    },
  ]
}
