// Says what a scenario has that no recording of a real cluster has.

import { COVERAGE, type LabNote } from '../../../analysis/results/notes/note.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { releaseTable } from '../../../base/kafka/releaseTable.ts'
import { lastPatchOf, minorOf } from '../../../base/kafka/versions.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { isConsumerFault } from '../consumerFaults.ts'
import { isClusterFault } from '../faults.ts'
import { compile } from '../scenario/compile.ts'
import { isControllerFault, isZoneFault } from '../scenario/zones.ts'

/** The recordings were made on one machine, with a record every 200 or 500 ms. */
const MAX_RECORDED_DELAY_MS = 10
const RECORDED_INTERVALS_MS = [200, 500]

function unrecorded(scenario: Scenario, variant: number): string[] {
  const { kafka } = scenario.variants[variant]
  const { workload, behavior, producer, controllers } = compile(scenario, variant)
  const { faults, latency, service, nodes } = worldOf(scenario, variant)
  const kinds = faults.flatMap(({ on, node, kind }) => (on && node < nodes.length ? kind : []))
  const recordedMode = releaseTable.find(({ id }) => id === minorOf(lastPatchOf(kafka)))?.failover
  const facts = [
    recordedMode !== behavior.mode && `${releaseName(kafka)}${recordedMode ? ` with ${behavior.mode}` : ''}`,
    workload.partitions > 1 && 'several partitions',
    workload.replicas > 3 && 'more than 3 replicas',
    !RECORDED_INTERVALS_MS.includes(workload.recordEvery) && 'this record rate',
    workload.recordSize > 0 && 'a full buffer',
    !producer.config.acknowledged && 'acks=0',
    Math.max(latency, service) > MAX_RECORDED_DELAY_MS && 'a slow network or broker',
    kinds.some(isConsumerFault) && 'the fault of a consumer',
    workload.consumers > 0 && workload.timePerRecord > 0 && 'slow processing',
    workload.consumers > 0 && behavior.mode === 'ZooKeeper' && 'consumers with ZooKeeper',
    kinds.includes('isolate') && 'an isolated broker',
    kinds.includes('rolling restart') && 'a whole rolling restart',
    kinds.some((kind) => isZoneFault({ kind })) && 'the failure of a zone',
    controllers?.outages.some(({ index }) => isControllerFault(faults[index])) === true &&
      'the failure of a separate controller',
    kinds.some(
      (kind) =>
        !isClusterFault(kind) && !isZoneFault({ kind }) && !isControllerFault({ kind }) && !isConsumerFault(kind),
    ) && 'a fault that only the producer sees',
  ]
  return facts.filter((fact) => fact !== false)
}

/** One note, or none if the recordings cover the variant. */
export function coverageNotes(scenario: Scenario, variant: number): LabNote[] {
  const items = unrecorded(scenario, variant)
  return items.length > 0
    ? [{ id: COVERAGE, level: 'method', text: ['No recording of a real failover covers'], items }]
    : []
}
