// Finds the faults that turn out to do nothing in a run of a quorum, and tells the user what to change.
//
// For example, if n2 is asked to resign while n1 leads, the remark says: "This fault has no effect, because n2 is not the
// leader at 5 s. Choose the leader."

import { findFaultStartEvent } from '../../../analysis/results/notes/faultEffect.ts'
import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { type FaultRemark, noEffect, type RemarkText, remarksOn } from '../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { faultHadEffect } from '../explain/faultEffect.ts'

/** Returns a remark for each fault that starts during the run, but has no effect. */
export function unmetFaults(trace: Trace, scenario: Scenario): FaultRemark[] {
  const { faults } = scenario.world
  const effects = faults.map((_, index) => judgeEffect(trace, index))
  const hasEffectiveFault = effects.includes('has an effect')
  return remarksOn(faults, (fault, index) => {
    if (effects[index] !== 'has no effect') return undefined
    // A link between 2 followers can be idle next to other faults. So it is reported only if no fault has an effect.
    if (isLinkFault(fault) && hasEffectiveFault) return undefined
    return explainMissingEffect(fault, faults)
  })
}

function judgeEffect(trace: Trace, faultIndex: number): 'never starts' | 'has an effect' | 'has no effect' {
  const startEvent = findFaultStartEvent(trace, faultIndex)
  if (startEvent === undefined) return 'never starts'
  return faultHadEffect(trace, startEvent) ? 'has an effect' : 'has no effect'
}

const isLinkFault = ({ kind }: Fault): boolean => kind === 'cut link' || kind === 'slow link'

function explainMissingEffect(fault: Fault, faults: readonly Fault[]): RemarkText | undefined {
  const name = `n${fault.node + 1}`
  const time = formatPreciseDuration(fault.at)
  if (fault.kind === 'resign' || fault.kind === 'append')
    return noEffect(`${name} is not the leader at ${time}`, 'Choose the leader.')
  if (fault.kind === 'lose message' || isLinkFault(fault))
    return noEffect('no such message is sent while it lasts', 'Make it longer, or choose other nodes.')

  // Faults of one kind that overlap act as one, whose events belong to the first. The second still has an effect.
  if (faults.some((other) => prolongs(fault, other))) return undefined
  return noEffect(`${name} is already stopped or frozen at ${time}`, 'Move or remove one of the faults.')
}

/** Returns whether a fault starts during another one of the same kind on the same node, and ends after it. */
function prolongs(fault: Fault, other: Fault): boolean {
  if (!other.on || other.kind !== fault.kind || other.node !== fault.node) return false
  const otherEndsAt = other.until ?? Infinity
  const startsDuringOther = other.at <= fault.at && fault.at <= otherEndsAt
  return startsDuringOther && otherEndsAt < (fault.until ?? Infinity)
}
