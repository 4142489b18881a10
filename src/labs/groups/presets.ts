// The preset scenarios of the consumer groups lab.

import type { Value } from '../../base/kafka/settings/types.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import { type Preset, preset } from '../../base/scenario/preset.ts'
import type { Variant } from '../../base/scenario/scenario.ts'
import { settingKeys as keys } from '../../simulation/group/input/settingKeys.ts'
import type { GroupFaultKind } from '../../simulation/group/input/world.ts'
import { worldWithGroup } from './scenario/presetParts.ts'

const consumerProtocol = { [keys.protocol]: 'consumer' }
const shortSession = { [keys.sessionTimeout]: 10_000 }
const commitSync = { [keys.autoCommit]: 'false' }
/** A commit also restarts the session timer, so frequent commits would hide the effect of the heartbeat interval. */
const rareCommits = { [keys.autoCommitInterval]: 60_000 }

/** The settings of test/golden/groups.real.jsonl.gz. The broker's minimum only has to allow the session timeout. */
const recorded = (assignor?: string) => ({
  [keys.sessionTimeout]: 1500,
  [keys.heartbeatInterval]: 500,
  [keys.maxPollInterval]: 3000,
  ...(assignor && { [keys.assignor]: assignor }),
  [keys.autoCommitInterval]: 1000,
  [keys.initialRebalanceDelay]: 500,
  [keys.minSessionTimeout]: 1500,
})

const groupPreset = (about: Omit<Parameters<typeof preset>[0], 'lab'>): Preset => preset({ ...about, lab: 'groups' })

const variant = (name: string, kafka: string, group?: { readonly [key: string]: Value }): Variant => ({
  name,
  kafka,
  config: group ? { group } : {},
})

const fault = (kind: GroupFaultKind, node: number, at: number, lasts?: number): Fault => ({
  at,
  ...(lasts !== undefined && { until: at + lasts }),
  kind,
  node,
  on: true,
})

export const groupPresets: readonly Preset[] = [
  groupPreset({
    id: 'slow-batch',
    link: 'slow-batch',
    revision: 2,
    title: 'A consumer needs 330 s for one batch',
    question: 'A consumer calls poll() too late. What happens to its partitions and its batch?',
    inputs: ['nodes', 'partitions', 'rate', 'timePerRecord', keys.maxPollInterval, keys.sessionTimeout],
    seed: 14,
    until: 360_000,
    world: worldWithGroup(3, { partitions: 4 }, [fault('slow batch', 1, 10_000, 330_000)]),
    variants: [
      variant('eager rebalancing', '4.4', commitSync),
      variant('consumer protocol', '4.4', { ...consumerProtocol, ...commitSync }),
    ],
    phrases: ['with eager rebalancing', 'with the consumer protocol'],
    namedInputs: ['partition.assignment.strategy'],
  }),
  groupPreset({
    id: 'consumer-crash',
    link: 'crash',
    revision: 2,
    title: 'A consumer crashes',
    question:
      'A consumer crashes without leaving the group. How long does it take until other consumers read its partitions?',
    inputs: ['nodes', 'partitions', keys.sessionTimeout, keys.heartbeatInterval],
    compare: [0, 1],
    seed: 3,
    until: 75_000,
    world: worldWithGroup(3, { partitions: 6 }, [fault('crash', 1, 10_000)]),
    variants: [
      variant('10 s session timeout', '4.4', shortSession),
      variant('45 s session timeout', '4.4'),
      variant('Kafka 4.4, consumer protocol', '4.4', consumerProtocol),
    ],
    phrases: ['with a 10 s session timeout', 'with a 45 s session timeout', 'with Kafka 4.4 (consumer protocol)'],
  }),
  groupPreset({
    id: 'recorded-crash',
    link: 'recorded',
    title: 'A consumer crashes, compared with a real run',
    question: 'How close is the simulation to a recording of real consumers?',
    showsRealRun: true,
    measure: 'unread',
    inputs: ['nodes', 'partitions', keys.sessionTimeout, keys.heartbeatInterval],
    seed: 1,
    until: 11_000,
    world: worldWithGroup(3, { partitions: 4, recordEvery: 50, timePerRecord: 0 }, [fault('crash', 1, 6000)]),
    variants: [
      variant('eager rebalancing', '4.4', recorded()),
      variant('cooperative rebalancing', '4.4', recorded('CooperativeStickyAssignor')),
    ],
    namedInputs: ['group.protocol'],
  }),
  groupPreset({
    id: 'slow-member',
    link: 'slow-member',
    title: 'A consumer joins while another has a slow batch',
    question: 'A consumer joins while another one processes a long batch. Do the others have to wait?',
    measure: 'stopped',
    picture: { measure: 'stopped', timers: ['rebalance'] },
    sliders: [keys.maxPollInterval, 'fault.1.length'],
    inputs: ['nodes', 'partitions', keys.maxPollInterval, keys.heartbeatInterval],
    compare: [0, 1],
    seed: 1,
    until: 90_000,
    world: worldWithGroup(4, { partitions: 4 }, [fault('slow batch', 1, 10_000, 60_000), fault('start', 3, 20_000)]),
    variants: [
      variant('eager rebalancing', '4.4'),
      variant('cooperative rebalancing', '4.4', { [keys.assignor]: 'CooperativeStickyAssignor' }),
      variant('consumer protocol', '4.4', consumerProtocol),
    ],
    phrases: ['with eager rebalancing', 'with cooperative rebalancing', 'with the consumer protocol'],
  }),
  groupPreset({
    id: 'consumer-rolling-restart',
    link: 'restart',
    revision: 2,
    title: 'The consumers restart one by one (static members)',
    question: 'Each consumer closes and returns. What changes with static members, which have a group.instance.id?',
    measure: 'rebalances',
    picture: { measure: 'rebalances', timers: ['session'] },
    inputs: ['nodes', 'partitions', 'fault.1.downtime', 'fault.1.gap', keys.sessionTimeout],
    seed: 1,
    until: 135_000,
    world: worldWithGroup(6, { partitions: 6 }, [fault('rolling restart', 0, 10_000)]),
    variants: [
      variant('dynamic members', '4.4'),
      variant('static members', '4.4', { [keys.instanceId]: 'per-consumer' }),
    ],
  }),
  groupPreset({
    id: 'close-without-leaving',
    link: 'not-leaving',
    title: 'A consumer closes without leaving the group',
    question: 'A consumer closes, but does not tell the group that it leaves. How long do its partitions stay unread?',
    measure: 'unread',
    picture: { measure: 'unread', timers: ['session', 'heartbeat'] },
    sliders: [keys.sessionTimeout, keys.heartbeatInterval],
    inputs: ['partitions', keys.sessionTimeout, keys.instanceId],
    seed: 2,
    until: 75_000,
    world: worldWithGroup(3, { partitions: 6 }, [
      fault('close without leaving', 1, 10_000, 10_000),
      fault('close', 1, 10_000, 10_000),
    ]),
    variants: [
      { ...variant('an unannounced close', '4.4'), world: { faults: [[1, false]] } },
      { ...variant('a normal close', '4.4'), world: { faults: [[0, false]] } },
    ],
  }),
  groupPreset({
    id: 'consumer-gc-pause',
    link: 'gc-pause',
    title: 'Garbage collection pauses a consumer',
    question: 'A consumer freezes twice for 15 s, and cannot send heartbeats in that time. Does it stay in the group?',
    measure: 'rebalances',
    inputs: ['nodes', 'partitions', keys.sessionTimeout, keys.heartbeatInterval],
    seed: 2,
    until: 80_000,
    world: worldWithGroup(3, { partitions: 3 }, [fault('pause', 1, 10_000, 15_000), fault('pause', 1, 50_000, 15_000)]),
    variants: [variant('10 s session timeout', '4.4', shortSession), variant('45 s session timeout', '4.4')],
    phrases: ['with a 10 s session timeout', 'with a 45 s session timeout'],
    namedInputs: ['group.protocol'],
  }),
  groupPreset({
    id: 'kip-62',
    link: 'kip62',
    title: 'A consumer needs 40 s for one batch (KIP-62)',
    question: 'A batch takes longer than the session timeout. What does the heartbeat thread change?',
    measure: 'removals',
    inputs: ['nodes', 'partitions', 'rate', 'timePerRecord', keys.sessionTimeout, keys.maxPollInterval],
    seed: 2,
    until: 65_000,
    world: worldWithGroup(3, { partitions: 6 }, [fault('slow batch', 1, 10_000, 40_000)]),
    variants: [variant('Kafka 0.9', '0.9', commitSync), variant('Kafka 0.10.1', '0.10.1', commitSync)],
  }),
  groupPreset({
    id: 'heartbeat-interval',
    link: 'heartbeat',
    title: 'A consumer pauses briefly (heartbeat interval)',
    question:
      'A consumer freezes shortly before its heartbeat is due. Can it be removed, although the freeze is much shorter than the session timeout?',
    measure: 'removals',
    inputs: ['nodes', keys.sessionTimeout, keys.heartbeatInterval, keys.autoCommitInterval],
    seed: 4,
    until: 45_000,
    world: worldWithGroup(3, { partitions: 3 }, [fault('pause', 1, 20_000, 4000)]),
    variants: [
      variant('heartbeats every 9 s', '4.4', { ...shortSession, [keys.heartbeatInterval]: 9000, ...rareCommits }),
      variant('heartbeats every 3 s', '4.4', { ...shortSession, ...rareCommits }),
    ],
    namedInputs: ['group.protocol'],
  }),
  // The consumers are fast enough for the topic. They start late, so a backlog fills their batches.
  groupPreset({
    id: 'endless-rebalances',
    link: 'endless',
    title: 'Two consumers start with a backlog (rebalances)',
    question: 'With a backlog, every batch is full and takes too long to process. Which setting stops the rebalances?',
    measure: 'rebalances',
    picture: { measure: 'rebalances', timers: ['poll'] },
    sliders: [keys.maxPollInterval, keys.maxPollRecords, 'timePerRecord'],
    inputs: ['nodes', 'rate', 'timePerRecord', 'timePerBatch', keys.maxPollRecords, keys.maxPollInterval],
    compare: [0, 1],
    seed: 1,
    until: 1_800_000,
    world: worldWithGroup(2, { partitions: 2, recordEvery: 800, timePerRecord: 700 }, [
      fault('start', 0, 400_000),
      fault('start', 1, 400_000),
    ]),
    variants: [
      variant('max.poll.records=500', '4.4', commitSync),
      variant('max.poll.records=100', '4.4', { [keys.maxPollRecords]: 100, ...commitSync }),
      variant('600 s poll interval', '4.4', { [keys.maxPollInterval]: 600_000, ...commitSync }),
    ],
    phrases: ['with max.poll.records=500', 'with max.poll.records=100', 'with a 600 s poll interval'],
  }),
  groupPreset({
    id: 'consumer-deployment',
    link: 'deploy',
    title: 'A deployment starts 10 consumers one after another',
    question: 'A new consumer starts every 5 s. How often does the group rebalance?',
    measure: 'rebalances',
    inputs: ['nodes', 'partitions', keys.initialRebalanceDelay, keys.heartbeatInterval],
    seed: 1,
    until: 70_000,
    world: worldWithGroup(
      10,
      { partitions: 10 },
      Array.from({ length: 10 }, (_, node) => fault('start', node, 1000 + node * 5000)),
    ),
    variants: [
      variant('3 s initial delay', '4.4'),
      variant('6 s initial delay', '4.4', { [keys.initialRebalanceDelay]: 6000 }),
    ],
    phrases: ['with a 3 s initial delay', 'with a 6 s initial delay'],
    namedInputs: ['group.protocol'],
  }),
  groupPreset({
    id: 'processed-twice',
    link: 'reread',
    title: 'A consumer crashes between two commits',
    question: 'The next owner of a partition starts at the last committed offset. How many records does it repeat?',
    measure: 'duplicates',
    expectsFailure: true,
    inputs: ['partitions', 'rate', 'timePerRecord', keys.autoCommitInterval],
    compare: [0, 2],
    seed: 4,
    until: 75_000,
    world: worldWithGroup(2, { partitions: 4, recordEvery: 40, timePerRecord: 10 }, [fault('crash', 1, 12_500)]),
    variants: [
      variant('auto-commit every 5 s', '4.4'),
      variant('auto-commit every 1 s', '4.4', { [keys.autoCommitInterval]: 1000 }),
      variant('commitSync()', '4.4', commitSync),
    ],
  }),
  groupPreset({
    id: 'sweep-max-poll-records',
    link: 'sweep-poll',
    title: 'The largest safe value of max.poll.records',
    question: 'How large can a batch be before the consumer times out and leaves the group?',
    inputs: [keys.maxPollRecords, 'timePerRecord', keys.maxPollInterval, 'backlog'],
    seed: 1,
    until: 120_000,
    world: worldWithGroup(1, { partitions: 1, recordEvery: 5000, timePerRecord: 100, backlog: 1000 }),
    variants: [variant('Kafka 4.4', '4.4', { [keys.maxPollInterval]: 30_000 })],
    vary: [`${keys.maxPollRecords}=50..1000`, 'timePerRecord=20..200'],
    requirements: ['removals = 0'],
  }),
]
