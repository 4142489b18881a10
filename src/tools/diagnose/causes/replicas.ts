// Causes of truncated logs, and of partitions without an in-sync replica.

import { type CauseSetup, tool, topics, type UsualCause } from './parts.ts'

/** The follower stops, and the leader crashes while it is alone in the ISR. The follower is back first. */
const lastReplicaCrashes = (at: number, isUnclean: boolean): CauseSetup => ({
  workload: { replicas: 2 },
  config: { 'unclean.leader.election.enable': isUnclean, 'min.insync.replicas': 1 },
  faults: [
    { kind: 'shut down', node: 1, at, until: at + 12_000 },
    { kind: 'kill', node: 0, at: at + 10_000, until: at + 40_000 },
  ],
})

export const replicaCauses = {
  'unreplicated-records': {
    text: 'The leader changed before its last records were replicated',
    shownBy: 'the change of leader in the controller’s log',
    confirm:
      'Check whether the old leader crashed, paused or lost its network just before, and whether the metric `UncleanLeaderElectionsPerSec` stayed at 0. Check the `acks` setting of each producer too, because only `acks=all` waits for the followers.',
    setups: ({ at }) => ({
      failover: [
        {
          config: { acks: '1', 'enable.idempotence': false },
          faults: [
            ...[1, 2].map((node) => ({ kind: 'cut replication', node, at, until: at + 3000 })),
            { kind: 'kill', node: 0, at: at + 2000, until: at + 25_000 },
          ],
        },
      ],
    }),
  },
  'unclean-election': {
    text: 'An unclean election chose a leader that was not in sync',
    shownBy: '“UNCLEAN partition change” in the controller’s log',
    confirm: `Check whether the controller’s metric \`UncleanLeaderElectionsPerSec\` rose. ${tool('configs', '--describe --all --topic TOPIC')} shows whether \`unclean.leader.election.enable\` allows unclean elections. An operator can also force such an election.`,
    setups: ({ at }) => ({ failover: [lastReplicaCrashes(at, true)] }),
  },
  'unflushed-records': {
    text: 'The leader lost power or its disk, and came back without a part of its log',
    shownBy: 'the recovery of logs at the leader’s start',
    confirm:
      'Check whether the leader’s host restarted or got a new volume. Records can be lost this way if the leader was the last in-sync replica, or if it came back while it still counted as in sync.',
  },
  'isr-down': {
    text: 'All in-sync replicas of the partition are down',
    confirm: `Check whether ${topics('--unavailable-partitions')} lists the partition. If so, start the broker that was its last leader.`,
    setups: ({ at }) => ({ failover: [lastReplicaCrashes(at, false)] }),
  },
  'starts-to-follow': {
    text: 'A replica starts to follow a leader, after a restart, an election or the creation of its topic',
    confirm: 'Check that these messages stop within seconds. If they repeat, find out why the leaders keep changing.',
  },
} satisfies { readonly [id: string]: UsualCause }
