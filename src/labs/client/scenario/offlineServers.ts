// Provides the slider for the number of bootstrap servers that are offline, which is M in KIP-601.
//
// The scenario does not store that number. The slider counts the brokers that have a fault, and it adds or removes both
// brokers and faults, so that the number of healthy ones stays the same. For example, moving it from 2 to 3 turns
// "brokers 1 and 2 are offline, 3 is healthy" into "brokers 1 to 3 are offline, 4 is healthy".
//
// `world.inOrder` means that the client tries its servers in order. The examples that are about this number set it.

import { addFault, removeFault, setNodeCount } from '../../../base/scenario/edit/edit.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'

/** The kind of fault that takes a broker offline: all its packets are dropped. */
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

/** The slider ends here, but the user can type a larger number. */
const SLIDER_MAX = 9

/** Returns the slider as the only entry of a list, or an empty list if the scenario does not need it. */
export function offlineServerInputs({ world }: Scenario): Input[] {
  const offlineCount = listOfflineServers(world).length
  const isOfflineThroughout = world.faults.some((fault) => isCounted(fault, world) && fault.at === 0 && !fault.until)
  // With `inOrder`, the scenario is about this number, so the slider stays even if the user shortens or moves the
  // faults.
  const needsSlider = world.inOrder || (offlineCount > 0 && isOfflineThroughout)
  if (!needsSlider) return []

  const otherBrokerCount = world.nodes.length - offlineCount
  const min = Math.min(offlineCount, 1)
  const max = limits.brokers - otherBrokerCount
  return [
    {
      id: 'offlineServers',
      label: LABELS_BY_KIND[findCountedKind(world)] ?? 'Offline brokers',
      help: 'How many of the brokers in bootstrap.servers are offline. If you change this number, brokers are added or removed, so that the number of healthy brokers stays the same.',
      // All variants share the value, a list of changed values leaves it out, and a change adds or removes nodes.
      isShared: true,
      isImplied: true,
      isSize: true,
      // `bounds` limits what the user can type, and `range` is the length of the slider.
      bounds: { name: 'The number of offline brokers', min, max, unit: '' },
      range: [min, Math.min(SLIDER_MAX, max)],
      path: () => 'world.faults',
      get: (scenario) => listOfflineServers(scenario.world).length,
      set: (scenario, _variant, count) => setOfflineCount(scenario, Number(count)),
    },
  ]
}

/** Returns the indexes of the bootstrap servers that have the counted fault at any time, so that dragging a fault keeps the count. */
function listOfflineServers(world: World): number[] {
  const isOffline = (node: number): boolean =>
    world.faults.some((fault) => fault.node === node && isCounted(fault, world))
  return [...world.nodes.keys()].filter((node) => world.nodes[node].bootstrap && isOffline(node))
}

/** Returns whether a fault makes its broker count as offline. */
function isCounted(fault: Fault, world: World): boolean {
  return affectsWholeBroker(fault) && fault.kind === findCountedKind(world)
}

/** Returns whether a fault is enabled (`on`), and not limited to one of the broker’s addresses. */
function affectsWholeBroker({ on, address }: Fault): boolean {
  return on && address === undefined
}

/** Returns the kind of fault that the slider counts. It follows the user's change only in an example that is about this number. */
function findCountedKind({ faults, inOrder }: World): string {
  if (!inOrder) return OFFLINE
  const candidates = faults.filter((fault) => affectsWholeBroker(fault) && LABELS_BY_KIND[fault.kind] !== undefined)
  if (candidates.some(({ kind }) => kind === OFFLINE)) return OFFLINE
  return candidates.at(0)?.kind ?? OFFLINE
}

function setOfflineCount(scenario: Scenario, count: number): Scenario {
  const countToAdd = count - listOfflineServers(scenario.world).length
  let edited = scenario
  for (let step = 0; step < Math.abs(countToAdd); step++) {
    edited = countToAdd > 0 ? addOfflineServer(edited) : removeOfflineServer(edited)
  }
  return edited
}

/** Adds a broker at the end, and takes the first healthy server offline. So the healthy servers stay last. */
function addOfflineServer(scenario: Scenario): Scenario {
  const larger = setNodeCount(scenario, scenario.world.nodes.length + 1)
  const { world } = larger
  const offlineServers = listOfflineServers(world)
  // A removed broker keeps its faults, so the new one can be offline already.
  if (offlineServers.length > listOfflineServers(scenario.world).length) return larger

  const firstHealthyServer = world.nodes.findIndex(({ bootstrap }, node) => bootstrap && !offlineServers.includes(node))
  // It gets a copy of another server's fault, so that both are offline at the same time.
  const faultToCopy = world.faults.find((fault) => isCounted(fault, world)) ?? { at: 0, kind: OFFLINE, on: true }
  return addFault(larger, { ...faultToCopy, node: firstHealthyServer })
}

/** Makes the last offline server healthy, and removes the last broker. */
function removeOfflineServer(scenario: Scenario): Scenario {
  const { world } = scenario
  const lastOfflineServer = listOfflineServers(world).at(-1)
  let edited = scenario
  // The loop runs backward, so that removing a fault does not change the indexes that are still to come.
  for (let index = world.faults.length - 1; index >= 0; index--) {
    const fault = world.faults[index]
    if (fault.node === lastOfflineServer && isCounted(fault, world)) edited = removeFault(edited, index)
  }
  return setNodeCount(edited, world.nodes.length - 1)
}
