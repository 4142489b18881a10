// Remarks on the faults of consumers that have no effect, or not the one that their label suggests.

import { formatPreciseDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { lateFaultRemark, noEffect, noTarget, type RemarkText } from '../../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { endsProcess } from '../../../../simulation/group/input/world.ts'

/** A fault with the kind that Consumer groups has for it. `node` is the index of its consumer. */
type ConsumerFault = Pick<Fault, 'kind' | 'node' | 'at' | 'until' | 'on'>

/** `faults` are those of all consumers, with `fault` itself. The run ends at `end` ms. */
export function remarkOnConsumerFault(
  fault: ConsumerFault,
  faults: readonly ConsumerFault[],
  consumers: number,
  end: number,
): RemarkText | undefined {
  const { kind, node, at, until = Infinity } = fault
  const name = `consumer ${node + 1}`
  if (consumers === 0) return noEffect('the scenario has no consumers', 'Set their number in the workload.')
  if (node >= consumers) return noTarget(name, formatCount(consumers, 'consumer'))
  if (kind === 'move coordinator' || kind === 'rolling restart') return lateFaultRemark(at, end)
  const others = faults.filter((other) => other !== fault && other.on && other.node === node)
  const startsAt = Math.min(...others.flatMap((other) => (other.kind === 'start' ? other.at : [])))
  const restart = 'A "start" is a consumer’s first start. To restart one, give its crash or close an end instead.'
  if (kind === 'start') {
    if (startsAt < at) return noEffect(`${name} has already started`, restart)
    return at > end ? { text: 'This consumer never runs, because it starts after the end of the run.' } : undefined
  }
  const time = formatPreciseDuration(at)
  if (at < startsAt && startsAt < Infinity && (endsProcess(kind) || until <= startsAt))
    return noEffect(`${name} is not running at ${time}`, restart)
  const isBefore = (other: ConsumerFault): boolean =>
    other.at < at || (other.at === at && faults.indexOf(other) < faults.indexOf(fault))
  // A crash also ends a consumer that is still closing.
  const keepsDown = (other: ConsumerFault): boolean =>
    other.kind === 'crash' || (endsProcess(other.kind) && kind !== 'crash' && endsProcess(kind))
  if (others.some((other) => keepsDown(other) && isBefore(other) && until <= (other.until ?? Infinity)))
    return noEffect(`${name} is already down at ${time}`, 'Move or remove one of the faults.')
  const neverResumes = others.some((other) => other.kind === 'pause' && other.at <= at && other.until === undefined)
  if (neverResumes && kind.startsWith('close'))
    return noEffect(`${name} is already frozen at ${time}, and never resumes`, 'Give the freeze an end.')
  return lateFaultRemark(at, end)
}
