// What real clusters did in the scenarios of presets. test/golden/failover.test.ts compares it with the recordings.
// A real gap starts at the previous acknowledgment, so it includes up to 200 ms in which no record waited.

import type { RealRun, RealRuns } from '../../analysis/results/picture/realRun.ts'
import { FAULT_AT } from './presets.ts'

/** `recording` ends with the number of the case. The times are in ms since the fault. */
function real(variant: number, recording: string, [from, to]: readonly [number, number], until: number): RealRun {
  return {
    variant,
    recording: `failover/${recording}`,
    release: `Kafka ${recording.split('/')[0]}`,
    measure: 'outage',
    value: to - from,
    spans: [
      [0, FAULT_AT + from, 'healthy', 'acknowledged'],
      [FAULT_AT + from, FAULT_AT + to, 'failed', 'blocked'],
      [FAULT_AT + to, FAULT_AT + until, 'healthy', 'acknowledged'],
    ],
  }
}

const killedLeader = (variant: number): RealRun => real(variant, '4.4.0/default/crash/1 case 1', [-164, 8949], 16_127)

export const realRuns: RealRuns = {
  'killed-or-frozen': [killedLeader(0), real(1, '4.4.0/default/silent/1 case 1', [-177, 31_415], 40_001)],
  'killed-or-shut-down': [killedLeader(0)],
  'follower-fails': [
    real(0, '4.4.0/default/crash/1 case 8', [-85, 8325], 16_127),
    real(1, '4.4.0/gate/cut/1 case 1', [-171, 38_120], 56_008),
  ],
  'quick-restart': [killedLeader(0), real(1, '4.4.0/default/bounce/1 case 1', [-11, 10_069], 17_243)],
  'zookeeper-or-kraft': [real(0, '2.8.2/default/crash/1 case 1', [-189, 15_117], 26_007), killedLeader(1)],
  'paused-leader-truncates': [
    real(0, '4.4.0/default/pause-long/1 case 2', [-144, 16_157], 25_166),
    real(1, '4.4.0/default/pause-long/1 case 1', [-125, 16_674], 25_166),
  ],
  'failover-duplicates': [real(0, '4.4.0/default/crash/1 case 10', [-164, 8317], 16_127)],
}
