// The label and the allowed values of each behavior switch.

import type { BehaviorSwitch } from '../../lab.ts'
import type { GroupBehavior } from './behavior.ts'

const values = [false, true]

/** In the order in which the form shows them. */
export const switches: { readonly [name in keyof GroupBehavior]: BehaviorSwitch<boolean> } = {
  heartbeatThread: { label: 'Heartbeat thread', values },
  lateHeartbeats: { label: 'Heartbeats can be late', values },
  missedRebalance: { label: 'A heartbeat can miss a rebalance', values },
  memberIdRequired: { label: 'A new member gets its ID first', values },
  lostCallback: { label: 'onPartitionsLost callback', values },
  batchedAssignment: { label: 'At most 1 target assignment per second', values },
  sessionLimits: { label: 'The broker limits session timeouts', values },
}
