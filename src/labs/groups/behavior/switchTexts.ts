// The help text and source of each behavior switch. Only dialogs show them.

import type { SwitchTexts } from '../../lab.ts'
import type { GroupBehavior } from './behavior.ts'

export const switchTexts: { readonly [name in keyof GroupBehavior]: SwitchTexts } = {
  heartbeatThread: {
    help: 'A background thread sends heartbeats and checks max.poll.interval.ms. Without it, only poll() sends them, so session.timeout.ms also limits a batch.',
    source: 'KIP-62',
  },
  lateHeartbeats: {
    help: 'The heartbeat thread sends each heartbeat up to retry.backoff.ms late.',
    source: 'Observed in recordings of 0.10.1, and assumed up to 1.1',
  },
  missedRebalance: {
    help: 'A heartbeat that coincides with an auto-commit is sometimes lost. The consumer then detects a rebalance 1 heartbeat later.',
    source: 'ConsumerNetworkClient.poll; observed in recordings of 0.9',
  },
  memberIdRequired: {
    help: 'A new dynamic member first gets its ID with MEMBER_ID_REQUIRED and joins again. That takes 1 more round trip.',
    source: 'KIP-394',
  },
  lostCallback: {
    help: 'A removed consumer calls onPartitionsLost, and close() calls onPartitionsRevoked. Older releases call onPartitionsRevoked before every join, even without partitions.',
    source: 'KIP-429',
  },
  batchedAssignment: {
    help: 'With the consumer protocol, the coordinator computes at most 1 target assignment per second. Older releases compute it after each change.',
    source: 'KIP-1263; observed in recordings of 4.4',
  },
  sessionLimits: {
    help: 'With the classic protocol, a JoinGroup fails if session.timeout.ms is outside the broker’s limits, and the consumer stops. Every real broker checks its limits. Without this switch, only a limit that you change applies.',
    source: 'group.min.session.timeout.ms, group.max.session.timeout.ms',
  },
}
