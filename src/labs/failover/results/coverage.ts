// Tells the user where a scenario goes beyond what we have checked. The simulation is tested against recordings of real
// clusters, but those cover only some releases, loads and faults. For example, a scenario with 6 partitions and acks=0 gets
// a note that we checked the simulation against real failovers, but not with "several partitions" or "acks=0".

import { COVERAGE, type LabNote } from '../../../analysis/results/notes/note.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { releaseTable } from '../../../base/kafka/releaseTable.ts'
import { lastPatchOf, minorOf } from '../../../base/kafka/versions.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import type { Mode } from '../../../simulation/cluster/input/behavior.ts'
import { isClusterFault } from '../../../simulation/cluster/input/faultEffects.ts'
import type { FailoverInput } from '../../../simulation/cluster/input/world.ts'
import { longestLatencyOf } from '../../../simulation/network/zones.ts'
import { isConsumerFault } from '../consumerFaults.ts'
import { compile } from '../scenario/compile.ts'
import { isControllerFault, isZoneFault } from '../scenario/zones.ts'

/** The recordings were made on one machine, with a record every 200 or 500 ms. */
const MAX_RECORDED_DELAY_MS = 10
const RECORDED_INTERVALS_MS = [200, 500]

/** Returns one note, or none if the recordings cover the variant. */
export function coverageNotes(scenario: Scenario, variant: number): LabNote[] {
  const input = compile(scenario, variant)
  const world = worldOf(scenario, variant)
  const items = [
    ...listUnrecordedRelease(scenario.variants[variant].kafka, input.behavior.mode),
    ...listUnrecordedLoad(input, world),
    ...listUnrecordedConsumers(input, world),
    ...listUnrecordedFaults(input, world),
  ]
  if (items.length === 0) return []
  // The `items` complete the sentence, as in "A, B or C". The level `method` marks a note that is not a warning.
  return [
    { id: COVERAGE, level: 'method', text: ['We checked the simulation against real failovers, but not with'], items },
  ]
}

/** A minor release is recorded with either KRaft or ZooKeeper, or not at all. */
function listUnrecordedRelease(release: string, mode: Mode): string[] {
  const minorRelease = minorOf(lastPatchOf(release))
  // The `failover` of a release in the table is the mode in which its failovers were recorded.
  const recordedMode = releaseTable.find(({ id }) => id === minorRelease)?.failover
  if (recordedMode === mode) return []
  return recordedMode ? [`${releaseName(release)} in ${mode} mode`] : [releaseName(release)]
}

function listUnrecordedLoad({ workload, producer, network }: FailoverInput, { service }: World): string[] {
  const items: string[] = []
  if (workload.partitions > 1) items.push('several partitions')
  if (workload.replicas > 3) items.push('more than 3 replicas')
  if (!RECORDED_INTERVALS_MS.includes(workload.recordEvery)) items.push('this record rate')
  // Only records with a size can fill the producer's buffer.
  if (workload.recordSize > 0) items.push('a full buffer')
  if (!producer.config.acknowledged) items.push('acks=0')
  if (Math.max(longestLatencyOf(network), service) > MAX_RECORDED_DELAY_MS) items.push('a slow network or broker')
  return items
}

function listUnrecordedConsumers({ workload, behavior }: FailoverInput, world: World): string[] {
  const items: string[] = []
  const hasConsumers = workload.consumers > 0
  if (listFaultKinds(world).some(isConsumerFault)) items.push('a consumer that fails')
  if (hasConsumers && workload.timePerRecord > 0) items.push('slow processing')
  if (hasConsumers && behavior.mode === 'ZooKeeper') items.push('consumers in a ZooKeeper cluster')
  return items
}

function listUnrecordedFaults({ controllers }: FailoverInput, world: World): string[] {
  const items: string[] = []
  const faultKinds = listFaultKinds(world)
  if (faultKinds.includes('isolate')) items.push('an isolated broker')
  if (faultKinds.includes('rolling restart')) items.push('a whole rolling restart')
  if (faultKinds.some((kind) => isZoneFault({ kind }))) items.push('a zone that fails')
  // A controller can also fail as part of a zone. `index` is the fault that causes its outage.
  const hasControllerFault = controllers?.outages.some(({ index }) => isControllerFault(world.faults[index]))
  if (hasControllerFault) items.push('a separate controller that fails')
  if (faultKinds.some(affectsOnlyProducer)) items.push('a fault that only the producer sees')
  return items
}

/** Returns the kinds of the faults that happen: they are enabled, and their broker exists. */
function listFaultKinds({ faults, nodes }: World): string[] {
  return faults.filter(({ on, node }) => on && node < nodes.length).map(({ kind }) => kind)
}

function affectsOnlyProducer(kind: string): boolean {
  return !isClusterFault(kind) && !isZoneFault({ kind }) && !isControllerFault({ kind }) && !isConsumerFault(kind)
}
