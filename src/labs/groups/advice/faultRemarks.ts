// Remarks on faults that have no effect, or not the one that their label suggests.

import { lateFaultRemark } from '../../../scenario/faultRemarks.ts'
import type { Fault } from '../../../scenario/faults.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import type { LabFaults } from '../../lab.ts'

export const faultRemarks: LabFaults['remarks'] = (scenario) =>
  scenario.world.faults.flatMap((fault, index) => {
    const says = remarkOn(fault, scenario)
    return says === undefined ? [] : [{ fault: index, says }]
  })

function remarkOn({ kind, node, at }: Fault, { world, until }: Scenario): string | undefined {
  if (!world.nodes[node]) return `There is no consumer ${node + 1}. The fault applies when you add that consumer.`
  if (kind !== 'start') return lateFaultRemark(at, until)
  if (world.faults.some((other) => other.on && other.kind === 'start' && other.node === node && other.at < at))
    return 'Only the first start of a consumer counts. To restart it, give a crash or a close an end.'
  return at > until ? 'This consumer never runs, because it starts after the end of the run.' : undefined
}
