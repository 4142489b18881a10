// The things to try of the presets about consumer groups.

import { all, breakFirst, changeFault, set, type ThingsToTry, untilKnown } from '../../analysis/learn/thingToTry.ts'
import { settingKeys as keys } from '../../simulation/group/input/settingKeys.ts'

export const thingsToTry: ThingsToTry = {
  'slow-batch': [
    {
      action: 'Set max.poll.interval.ms=360000',
      apply: set(keys.maxPollInterval, 360_000),
      outcome:
        'The consumer stays in the group and no record is repeated, but its partitions stay unread for {v1.unread}.',
      expected: ['v1.removals = 0', 'v1.duplicates = 0', 'v2.removals = 0', 'v1.unread ~ 330 s'],
    },
  ],
  'consumer-crash': [
    {
      action: 'Restart the consumer at 15 s',
      apply: set('fault.1.end', 15_000),
      outcome:
        'The rebalance waits for the crashed member. With the long session timeout, the other consumers stop for {v2.stopped}.',
      expected: ['v2.stopped > 30 s'],
    },
  ],
  'recorded-crash': [
    {
      action: 'Set session.timeout.ms=3000',
      apply: set(keys.sessionTimeout, 3000),
      outcome:
        'The partitions stay unread for {v1.unread}. The real runs used another timeout, so you can no longer compare with them.',
      expected: ['v1.unread > 2500 ms', 'v2.unread > 2500 ms'],
    },
  ],
  'slow-member': [
    {
      action: 'Set max.poll.interval.ms=20000',
      apply: set(keys.maxPollInterval, 20_000),
      outcome: 'The slow consumer leaves the group, so with eager rebalancing the others stop for only {v1.stopped}.',
      expected: ['v1.removals = 1', 'v1.stopped < 20 s'],
    },
  ],
  'consumer-rolling-restart': [
    {
      action: 'Set session.timeout.ms=6000',
      apply: set(keys.sessionTimeout, 6000),
      outcome: 'The static members return too late. Their group now has {v2.rebalances} rebalances.',
      expected: ['v2.removals > 0', 'v2.rebalances > 1'],
    },
  ],
  'close-without-leaving': [
    {
      action: 'Use static members in the first variant',
      apply: set(keys.instanceId, 'per-consumer', [1]),
      outcome: 'The consumer gets its partitions back when it restarts, after {v1.unread}. The others never stop.',
      expected: ['v1.unread ~ 10 s', 'v1.rebalances = 0', 'v1.stopped = 0'],
    },
  ],
  'consumer-gc-pause': [
    {
      action: 'Raise the short session timeout to 19 s',
      apply: set(keys.sessionTimeout, 19_000, [1]),
      outcome: 'The timeout now covers the pause plus one heartbeat interval. The consumer stays in the group.',
      expected: ['v1.removals = 0', 'v1.rebalances = 0'],
    },
  ],
  'kip-62': [
    {
      action: 'Set max.poll.interval.ms=30000',
      apply: set(keys.maxPollInterval, 30_000, [2]),
      outcome: 'The batch takes longer than this limit too, so the consumer loses its partitions in both releases.',
      expected: ['v1.removals = 1', 'v2.removals = 1'],
    },
  ],
  'heartbeat-interval': [
    {
      action: 'Set auto.commit.interval.ms=5000',
      apply: set(keys.autoCommitInterval, 5000),
      outcome: 'A commit also restarts the session timer, so frequent commits hide the problem.',
      expected: ['v1.removals = 0'],
    },
  ],
  'endless-rebalances': [
    {
      action: 'Lower max.poll.records from 500 to 428',
      apply: all(set(keys.maxPollRecords, 428, [1]), untilKnown),
      outcome: 'This is the largest batch that fits into {v1.max.poll.interval.ms}. No consumer is removed.',
      expected: ['v1.removals = 0'],
    },
  ],
  'consumer-deployment': [
    {
      action: 'Use the consumer protocol in the first variant',
      apply: set(keys.protocol, 'consumer', [1]),
      outcome: 'Each new consumer still changes the assignment, but the others never stop.',
      expected: ['v1.rebalances > 8', 'v1.stopped = 0'],
    },
  ],
  'processed-twice': [
    {
      action: 'Close the consumer instead of crashing it',
      apply: all(changeFault(1, { kind: 'close' }), untilKnown),
      outcome: 'The consumer commits before it leaves, so no record is processed twice.',
      expected: ['v1.duplicates = 0', 'v2.duplicates = 0', 'v3.duplicates = 0'],
    },
  ],
  'sweep-max-poll-records': [
    {
      action: 'Double max.poll.interval.ms',
      apply: set(keys.maxPollInterval, 60_000),
      outcome: 'A full batch now fits into the interval, so the consumer stays in the group.',
      expected: ['v1.removals = 0'],
    },
  ],
  'my-deploy': [
    {
      action: 'Use static members',
      apply: set(keys.instanceId, 'per-consumer'),
      outcome:
        'The group does not rebalance, but a consumer’s partitions stay unread for {v1.unread} while it restarts.',
      expected: ['v1.rebalances = 0', 'v1.unread ~ 10 s'],
    },
  ],
  'slow-poll': [
    {
      action: 'Set max.poll.records=100',
      apply: set(keys.maxPollRecords, 100),
      outcome: 'Each batch now fits into the poll interval. No consumer is removed.',
      expected: ['v1.removals = 0'],
    },
  ],
  'my-crash': [
    {
      action: 'Set session.timeout.ms=10000',
      apply: set(keys.sessionTimeout, 10_000),
      outcome: 'The partitions are read again after {v1.unread}.',
      expected: ['v1.unread < 14 s'],
    },
  ],
  'break-group': [
    {
      action: 'Kill consumer 1',
      apply: breakFirst('crash'),
      outcome: 'Its partitions are read again after {v1.unread}.',
      expected: ['v1.unread > 40 s'],
    },
  ],
}
