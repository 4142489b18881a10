// Finds the faults that do nothing in a run of a quorum.

import { faultRow } from '../../../analysis/results/notes/faultEffect.ts'
import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { type FaultRemark, noEffect, remarksOn } from '../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { faultHadEffect } from '../explain/faultEffect.ts'

const isOfLink = ({ kind }: Fault): boolean => kind === 'cut link' || kind === 'slow link'

/** A cut link between 2 followers can be idle next to other faults. So it is reported only if no fault has an effect. */
export function unmetFaults(trace: Trace, { world: { faults } }: Scenario): FaultRemark[] {
  const effects = faults.map((_, index) => {
    const began = faultRow(trace, index)
    return began === undefined ? undefined : faultHadEffect(trace, began)
  })
  return remarksOn(faults, (fault, index) => {
    if (effects[index] !== false || (isOfLink(fault) && effects.includes(true))) return undefined
    const { kind, node, at } = fault
    const [name, time] = [`n${node + 1}`, formatPreciseDuration(at)]
    if (kind === 'resign' || kind === 'append')
      return noEffect(`${name} is not the leader at ${time}`, 'Choose the leader.')
    if (kind === 'lose message' || isOfLink(fault))
      return noEffect('no such message is sent while it lasts', 'Make it longer, or choose other nodes.')
    return extendsAnother(fault, faults)
      ? undefined
      : noEffect(`${name} is already stopped or frozen at ${time}`, 'Move or remove one of the faults.')
  })
}

/** Faults of one kind that overlap act as one, whose events belong to the first. */
const extendsAnother = (fault: Fault, faults: readonly Fault[]): boolean =>
  faults.some(
    ({ on, kind, node, at, until = Infinity }) =>
      on &&
      kind === fault.kind &&
      node === fault.node &&
      at <= fault.at &&
      fault.at <= until &&
      until < (fault.until ?? Infinity),
  )
