// The label and the allowed values of each behavior switch.

import type { BehaviorSwitch } from '../../../base/scenario/lab.ts'
import { type ClusterBehavior, modes } from '../../../simulation/cluster/input/behavior.ts'

const flag = (label: string): BehaviorSwitch<boolean> => ({ label, values: [false, true], group: 'Cluster' })

export const switches: { readonly [name in keyof ClusterBehavior]: BehaviorSwitch<ClusterBehavior[name]> } = {
  mode: { label: 'Cluster mode', values: modes, group: 'Cluster' },
  shrinkReleasesWrites: flag('Removing a lagging follower releases writes'),
  minIsrHoldsHighWatermark: flag('A small ISR holds the high watermark'),
  joinNeedsSession: flag('A follower needs a session to join the ISR'),
  namesNewLeader: flag('A former leader names the new one'),
  heartbeatsWaitForCommits: flag('Group heartbeats wait for commits'),
  shrinkBlocksAppends: flag('ZooKeeper: an ISR shrink blocks the partition'),
  shrinkBumpsEpoch: flag('KRaft: an ISR shrink raises the leader epoch'),
  uncleanWithKRaft: flag('KRaft: unclean elections'),
  periodicFencing: flag('KRaft: sessions are checked periodically'),
  sessionOutlivesFencing: flag('KRaft: a fenced broker keeps its session'),
  electionRenewsFenced: flag('KRaft: a new controller renews fenced sessions'),
  registrationRetry: {
    label: 'KRaft: backoff of a registration',
    values: ['up to the session', 'up to half the session', 'heartbeat interval'],
    group: 'Cluster',
  },
  heartbeatTimeout: {
    label: 'KRaft: timeout of a heartbeat',
    values: ['socket timeout', 'half the session', 'heartbeat interval'],
    group: 'Cluster',
  },
}
