// The events of a partition that a story can tell.

import type { LabMilestone } from '../../../analysis/results/result.ts'
import { kindOf, restFieldsOf, type Trace } from '../../../base/core/trace/trace.ts'
import * as kind from './events.ts'
import { recordsAre } from './names.ts'

const kindsByRole: readonly (readonly [LabMilestone['role'], readonly number[]])[] = [
  ['fault', [kind.CRASHED, kind.LOG_LOST]],
  ['expiry', [kind.TOO_SLOW, kind.TOO_FAR_BEHIND]],
  ['election', [kind.ELECTED]],
  ['harm', [kind.ACKED_LOST, kind.VISIBLE_LOST, kind.WRITE_REFUSED, kind.FAILED_AFTER_APPEND, kind.OFFLINE]],
  ['change', [kind.ACKNOWLEDGED, kind.RESTARTED, kind.LOG_CUT, kind.IN_SYNC, kind.WRITES_BLOCKED, kind.WRITES_GO_ON]],
]

export function milestoneOf(trace: Trace, row: number): LabMilestone | undefined {
  if (kindOf(trace, row) === kind.UNANSWERED)
    return {
      role: 'change',
      text: `${recordsAre(restFieldsOf(trace, row))} not acknowledged, so the producer can retry.`,
    }
  const role = kindsByRole.find(([, kinds]) => kinds.includes(kindOf(trace, row)))?.[0]
  return role && { role }
}
