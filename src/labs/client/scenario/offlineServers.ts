// Provides the slider for the number of bootstrap servers that are offline, which is M in KIP-601.
//
// The scenario does not store that number. The slider counts the brokers that have a fault, and it adds or removes faults.
// So it goes from none to all of the brokers. Only a typed number above that adds brokers.
//
// In `--set` and in a sweep, the number of healthy brokers stays the same instead. For example, 3 in place of 2 turns
// "brokers 1 and 2 are offline, 3 is healthy" into "brokers 1 to 3 are offline, 4 is healthy".
//
// `world.inOrder` means that the client tries its servers in order. The examples that are about this number set it.

import { addFault, removeFault, setNodeCount } from '../../../base/scenario/edit/edit.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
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

const ID = 'offlineServers'
const BOUNDS = { name: 'The number of offline brokers', unit: '' } as const
/** The usual range of a sweep ends here, but the user can ask for a larger number. */
const USUAL_MAX = 9

/** Returns the slider as the only entry of a list, or an empty list if the scenario does not need it. */
export function offlineServerInputs(scenario: Scenario): Input[] {
  if (!needsSlider(scenario)) return []
  const { world } = scenario
  const variable = createVariable(world)
  const total = countServers(world)
  // One of the added brokers stays healthy.
  const max = Math.max(total, total + limits.brokers - world.nodes.length - 1)
  return [
    {
      ...variable,
      help: 'How many of the brokers in bootstrap.servers are offline. If you type a number above the size of the cluster, brokers are added, including a healthy one.',
      total,
      // `bounds` limits what the user can type, and `range` is the length of the slider.
      bounds: { ...BOUNDS, min: 0, max },
      range: [0, total],
      set: (before, _variants, count) => setOfflineCount(before, Number(count)),
      describeSideEffect: describeAddedBrokers,
      asVariable: variable,
    },
  ]
}

function needsSlider(scenario: Scenario): boolean {
  const { world } = scenario
  // If the scenario is about this number, the slider stays even if the user shortens, moves or removes the faults.
  if (world.inOrder || sourcePresetOf(scenario)?.inputs.includes(ID)) return true
  const isOfflineThroughout = world.faults.some((fault) => isCounted(fault, world) && fault.at === 0 && !fault.until)
  return isOfflineThroughout && listOfflineServers(world).length > 0
}

/** Returns the input as `--set` and a sweep have it. */
function createVariable(world: World): Input {
  const offlineCount = listOfflineServers(world).length
  const otherBrokerCount = world.nodes.length - offlineCount
  const min = Math.min(offlineCount, 1)
  const max = limits.brokers - otherBrokerCount
  return {
    id: ID,
    label: LABELS_BY_KIND[findCountedKind(world)] ?? 'Offline brokers',
    help: 'How many of the brokers in bootstrap.servers are offline. If you change this number, brokers are added or removed, so that the number of healthy brokers stays the same.',
    // All variants share the value, a list of changed values leaves it out, and a change adds or removes faults.
    isShared: true,
    isImplied: true,
    isSize: true,
    bounds: { ...BOUNDS, min, max },
    range: [min, Math.min(USUAL_MAX, max)],
    path: () => 'world.faults',
    get: (scenario) => listOfflineServers(scenario.world).length,
    set: (scenario, _variants, count) => resizeOfflinePart(scenario, Number(count)),
  }
}

const countServers = ({ nodes }: World): number => nodes.filter(({ bootstrap }) => bootstrap).length

function describeAddedBrokers({ world }: Scenario, original: Scenario): string | undefined {
  const offlineCount = listOfflineServers(world).length
  const hasOutgrownOriginal = offlineCount > countServers(original.world)
  if (!hasOutgrownOriginal || offlineCount !== countServers(world) - 1) return undefined
  return `The cluster has grown from ${original.world.nodes.length} to ${world.nodes.length} brokers, including a healthy one.`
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

/** Changes how many servers are offline. Only a count above their number adds brokers. */
function setOfflineCount(scenario: Scenario, count: number): Scenario {
  const missingCount = count - countServers(scenario.world)
  let edited = missingCount > 0 ? setNodeCount(scenario, scenario.world.nodes.length + missingCount + 1) : scenario
  // A removed broker keeps its faults, so an added one can be offline already.
  const countToAdd = count - listOfflineServers(edited.world).length
  for (let step = 0; step < Math.abs(countToAdd); step++) {
    edited = countToAdd > 0 ? takeServerOffline(edited) : repairServer(edited)
  }
  return edited
}

/** Adds or removes a broker together with each fault. The healthy servers stay last. */
function resizeOfflinePart(scenario: Scenario, count: number): Scenario {
  const offlineCount = listOfflineServers(scenario.world).length
  let edited = scenario
  for (let wanted = offlineCount + 1; wanted <= count; wanted++) {
    edited = setOfflineCount(setNodeCount(edited, edited.world.nodes.length + 1), wanted)
  }
  for (let remaining = offlineCount; remaining > count; remaining--) {
    edited = setNodeCount(repairServer(edited), edited.world.nodes.length - 1)
  }
  return edited
}

/** Takes the first healthy server offline. */
function takeServerOffline(scenario: Scenario): Scenario {
  const { world } = scenario
  const offlineServers = listOfflineServers(world)
  const firstHealthyServer = world.nodes.findIndex(({ bootstrap }, node) => bootstrap && !offlineServers.includes(node))
  // It gets a copy of another server's fault, so that both are offline at the same time.
  const faultToCopy = world.faults.find((fault) => isCounted(fault, world)) ?? { at: 0, kind: OFFLINE, on: true }
  return addFault(scenario, { ...faultToCopy, node: firstHealthyServer })
}

/** Makes the last offline server healthy. */
function repairServer(scenario: Scenario): Scenario {
  const { world } = scenario
  const lastOfflineServer = listOfflineServers(world).at(-1)
  let edited = scenario
  // The loop runs backward, so that removing a fault does not change the indexes that are still to come.
  for (let index = world.faults.length - 1; index >= 0; index--) {
    const fault = world.faults[index]
    if (fault.node === lastOfflineServer && isCounted(fault, world)) edited = removeFault(edited, index)
  }
  return edited
}
