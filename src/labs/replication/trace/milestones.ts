// The events of a partition that a story can tell.

import type { Milestone } from '../../../analysis/results/result.ts'
import { kindOf, type Trace } from '../../../base/core/trace/trace.ts'
import * as kind from './events.ts'

const kindsByRole: readonly (readonly [Milestone['role'], readonly number[]])[] = [
  ['fault', [kind.CRASHED, kind.LOG_LOST]],
  ['expiry', [kind.TOO_SLOW, kind.TOO_FAR_BEHIND]],
  ['election', [kind.ELECTED]],
  ['harm', [kind.ACKED_LOST, kind.VISIBLE_LOST, kind.WRITE_REFUSED, kind.FAILED_AFTER_APPEND, kind.OFFLINE]],
  ['change', [kind.ACKNOWLEDGED, kind.RESTARTED, kind.LOG_CUT, kind.IN_SYNC, kind.WRITES_BLOCKED, kind.WRITES_GO_ON]],
]

export function milestoneOf(trace: Trace, row: number): Milestone | undefined {
  const role = kindsByRole.find(([, kinds]) => kinds.includes(kindOf(trace, row)))?.[0]
  return role && { role }
}
