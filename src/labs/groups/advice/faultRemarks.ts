// Remarks on faults that have no effect, or not the one that their label suggests.

import type { FaultRemark } from '../../../base/scenario/faultRemarks.ts'
import { lateFaultRemark } from '../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { endOf } from '../../../base/scenario/scenario.ts'

export const faultRemarks = (scenario: Scenario): FaultRemark[] =>
  scenario.world.faults.flatMap((fault, index) => {
    const text = remarkOn(fault, scenario)
    return text === undefined ? [] : [{ fault: index, text }]
  })

function remarkOn({ kind, node, at }: Fault, { world, ...scenario }: Scenario): string | undefined {
  const until = endOf(scenario)
  if (!world.nodes[node]) return `There is no consumer ${node + 1}. The fault applies when you add that consumer.`
  if (kind !== 'start') return lateFaultRemark(at, until)
  if (world.faults.some((other) => other.on && other.kind === 'start' && other.node === node && other.at < at))
    return 'Only the first start of a consumer counts. To restart it, give a crash or a close an end.'
  return at > until ? 'This consumer never runs, because it starts after the end of the run.' : undefined
}
