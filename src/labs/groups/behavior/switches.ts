// The label and the allowed values of each behavior switch.

import type { BehaviorSwitch } from '../../../base/scenario/lab.ts'
import type { GroupBehavior } from '../../../simulation/group/input/behavior.ts'

const values = [false, true]

/** In the order in which the form shows them. */
export const switches: { readonly [name in keyof GroupBehavior]: BehaviorSwitch<boolean> } = {
  heartbeatThread: { label: 'Heartbeat thread', values },
  lateHeartbeats: { label: 'All heartbeats can be late', values },
  missedRebalance: { label: 'A heartbeat can miss a rebalance', values },
  reconnectsToCoordinator: { label: 'An expired session closes the connection', values },
  memberIdRequired: { label: 'A new member gets its ID first', values },
  lostCallback: { label: 'onPartitionsLost callback', values },
  batchedAssignment: { label: 'At most one target assignment per second', values },
  sessionLimits: { label: 'The broker limits session timeouts', values },
  newMemberTimeout: { label: 'A new member waits for at most 5 min', values },
  nonBlockingPoll: { label: 'poll() does not wait for the group', values },
  syncTimeout: { label: 'SyncGroup has a timeout', values },
  asyncJoinCommit: { label: 'Asynchronous commit before a join', values },
  eagerReadsDuringCommit: { label: 'Eager consumers read during that commit', values },
  skipsPollEvent: { label: 'A poll can leave the poll timer running', values },
  revokesInPoll: { label: 'Only poll() starts a revocation', values },
  assignsInPoll: { label: 'Only poll() applies an assignment', values },
}
