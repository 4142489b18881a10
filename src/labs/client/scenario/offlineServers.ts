// The input for the number of bootstrap servers that are offline, which is M in KIP-601.

import { addFault, removeFault, setNodeCount } from '../../../base/scenario/edit/edit.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'

const OFFLINE = 'black hole'

/** The user can give the offline brokers another fault. The slider then counts the brokers with that fault. */
const LABELS_BY_KIND: { readonly [kind: string]: string | undefined } = {
  [OFFLINE]: 'Offline brokers',
  stop: 'Killed brokers',
  pause: 'Frozen brokers',
  mute: 'Silent brokers',
  'cut link': 'Cut links',
  'slow link': 'Slow links',
}

/** Returns the kind of fault that the slider counts. It follows the user's change only in an example that is about this number. */
function countedKindOf({ faults, inOrder }: World): string {
  const ofWholeBrokers = faults.filter(({ kind, address, on }) => on && address === undefined && LABELS_BY_KIND[kind])
  if (!inOrder || ofWholeBrokers.some(({ kind }) => kind === OFFLINE)) return OFFLINE
  return ofWholeBrokers.at(0)?.kind ?? OFFLINE
}

const isCountedIn = (world: World, { kind, address, on }: Fault): boolean =>
  on && address === undefined && kind === countedKindOf(world)

/** The indexes of the bootstrap servers that have the counted fault, at any time. So the count stays when their bar is dragged. */
const offlineServersOf = (world: World): number[] =>
  world.nodes.flatMap(({ bootstrap }, index) =>
    bootstrap && world.faults.some((fault) => fault.node === index && isCountedIn(world, fault)) ? index : [],
  )

/** Adds a broker at the end, and takes the first healthy server offline. So the healthy servers stay last. */
function withOneMore(scenario: Scenario): Scenario {
  const larger = setNodeCount(scenario, scenario.world.nodes.length + 1)
  const offline = offlineServersOf(larger.world)
  // A removed broker keeps its faults, so the new one can be offline already.
  if (offline.length > offlineServersOf(scenario.world).length) return larger
  const node = larger.world.nodes.findIndex(({ bootstrap }, index) => bootstrap && !offline.includes(index))
  // It is offline at the same time as the others.
  const counted = larger.world.faults.find((fault) => isCountedIn(larger.world, fault))
  const like = counted ?? { at: 0, kind: OFFLINE, on: true }
  return addFault(larger, { ...like, node })
}

/** Makes the last offline server healthy, and removes the last broker. */
function withOneLess(scenario: Scenario): Scenario {
  const { nodes, faults } = scenario.world
  const last = offlineServersOf(scenario.world).at(-1)
  const healed = faults.reduceRight(
    (edited, fault, index) =>
      fault.node === last && isCountedIn(scenario.world, fault) ? removeFault(edited, index) : edited,
    scenario,
  )
  return setNodeCount(healed, nodes.length - 1)
}

/** Empty if no bootstrap server is offline for the whole run, unless the client tries them in order: that slider stays when a fault is edited. */
export function offlineServerInputs({ world }: Scenario): Input[] {
  const offline = offlineServersOf(world).length
  const isOfflineThroughout = world.faults.some((each) => isCountedIn(world, each) && each.at === 0 && !each.until)
  if (!world.inOrder && (offline === 0 || !isOfflineThroughout)) return []
  const max = limits.brokers - (world.nodes.length - offline)
  return [
    {
      id: 'offlineServers',
      label: LABELS_BY_KIND[countedKindOf(world)] ?? 'Offline brokers',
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
