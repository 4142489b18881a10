// The replication presets: the cases of KAFKA-1555 (G1, G2, ...) and the problems that remained after it (W1, W2, ...).
// These names refer to the runs in realBrokers/recorded.ts. The schedules were run on real brokers. Some have a few
// extra steps at the end to show more.

import type { Config } from '../../kafka/settings/types.ts'
import type { Preset } from '../../scenario/preset.ts'
import { preset } from '../../scenario/preset.ts'
import { noClientDefaults, type Variant } from '../../scenario/scenario.ts'
import { presetTexts } from './presetTexts.ts'
import { setReplication } from './scenario/edit.ts'
import { endOfSchedule, replicas } from './scenario/read.ts'
import type { Replication } from './scenario/types.ts'
import type { Assignment } from './scenario/world.ts'

type Settings = NonNullable<Config['topic']>

type PresetDefinition = Pick<Preset, 'link' | 'inputs' | 'compare'> & {
  readonly id: keyof typeof presetTexts
  /** Defaults to 1. */
  readonly revision?: number
  readonly schedule: string
  /** Defaults to ABC. */
  readonly order?: Assignment
  readonly variants: readonly Variant[]
}

function replicationPreset({ schedule, order = 'ABC', ...definition }: PresetDefinition): Preset {
  const { kernel, ...client } = noClientDefaults
  const workload: Replication = { kind: 'replication', order, schedule }
  return preset({
    ...definition,
    ...presetTexts[definition.id],
    lab: 'replication',
    seed: 1,
    until: endOfSchedule(workload),
    world: { nodes: replicas, kernel, latency: 0, ...client, faults: [], workload },
  })
}

const releaseVariant = (kafka: string, topic: Settings, detail?: string): Variant => ({
  name: detail ? `Kafka ${kafka}, ${detail}` : `Kafka ${kafka}`,
  kafka,
  config: { topic },
})

const OLD_ACKS = 'request.required.acks'
const MIN_ISR = 'min.insync.replicas'
const UNCLEAN = 'unclean.leader.election.enable'
const ELR = 'eligible.leader.replicas.version'
const LAG_MAX = 'replica.lag.max.messages'

/** acks=all, under the current and the old name of the setting. */
const ACKS_ALL: Settings = { acks: 'all' }
const OLD_ACKS_ALL: Settings = { [OLD_ACKS]: -1 }

/**
 * The settings that KAFKA-1555 recommends. Unclean election is off by default since 0.11, and acks=all is the default
 * since 3.0.
 */
const recommended: Settings = { acks: 'all', [MIN_ISR]: 2, [UNCLEAN]: 'false' }
const recommendedSince011: Settings = { acks: 'all', [MIN_ISR]: 2 }
const recommendedSince3: Settings = { [MIN_ISR]: 2 }

const replicateOneRecord = 'p; f B; f B; f C; f C'

export const partitionPresets: readonly Preset[] = [
  // G2 and G3. G1 loses a record with the same steps.
  replicationPreset({
    id: 'kafka-1555-case-1',
    link: 'k1555-1',
    schedule: 'p; c A; d A; p; f C; f C',
    inputs: ['acks', 'nodes'],
    compare: [1, 3],
    variants: [
      releaseVariant('0.8.1', { [OLD_ACKS]: 0 }, 'acks=0'),
      releaseVariant('0.8.1', { [OLD_ACKS]: 1 }, 'acks=1'),
      releaseVariant('0.8.1', { [OLD_ACKS]: 3 }, 'acks=3'),
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
    ],
  }),
  // G4.
  replicationPreset({
    id: 'kafka-1555-case-2',
    link: 'k1555-2',
    schedule: 'p; f C; f C; c A; d A; f C',
    inputs: ['acks', 'nodes'],
    compare: [0, 2],
    variants: [
      releaseVariant('0.8.1', { [OLD_ACKS]: 2 }, 'acks=2'),
      releaseVariant('0.8.2', { acks: '2' }, 'acks=2'),
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
    ],
  }),
  // G5, the only case in which Kafka's code contradicts the analysis in KAFKA-1555.
  replicationPreset({
    id: 'kafka-1555-case-3-1',
    link: 'k1555-31',
    schedule: 'c C; d C; p; p; f B; f B; r C; fl C; c A; d A',
    inputs: ['acks', MIN_ISR],
    compare: [0, 2],
    variants: [
      releaseVariant('0.8.1', { ...OLD_ACKS_ALL, [LAG_MAX]: 2 }, 'max lag 2'),
      releaseVariant('0.8.2', { ...ACKS_ALL, [LAG_MAX]: 2 }, 'max lag 2'),
      releaseVariant('2.1', ACKS_ALL),
    ],
  }),
  // G6 with one more record. Without it, 0.8.1.1 does not recheck the waiting record and acknowledges nothing.
  replicationPreset({
    id: 'kafka-1555-case-3-2',
    link: 'k1555-32',
    revision: 2,
    schedule: 'p; m B; m C; p; c A; d A',
    inputs: [LAG_MAX, UNCLEAN, MIN_ISR],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.1', { ...OLD_ACKS_ALL, [LAG_MAX]: 0 }, 'unclean election'),
      releaseVariant('0.8.2', { ...ACKS_ALL, [LAG_MAX]: 0 }, 'unclean election'),
      releaseVariant('0.8.2', { ...ACKS_ALL, [UNCLEAN]: 'false', [LAG_MAX]: 0 }, 'clean election'),
      releaseVariant('0.8.2', { ...recommended, [LAG_MAX]: 0 }, 'min ISR 2'),
    ],
  }),
  // G8 with one more record.
  replicationPreset({
    id: 'one-message-behind',
    link: 'lag-one',
    revision: 2,
    schedule: 'p; p; m B; m C; p; c A; d A',
    inputs: [LAG_MAX, 'acks'],
    compare: [0, 2],
    variants: [
      releaseVariant('0.8.1', { ...OLD_ACKS_ALL, [LAG_MAX]: 1 }, 'max lag 1'),
      releaseVariant('0.8.2', { ...ACKS_ALL, [UNCLEAN]: 'false', [LAG_MAX]: 1 }, 'clean election'),
      releaseVariant('0.9', { ...ACKS_ALL, [UNCLEAN]: 'false' }, 'no max lag'),
    ],
  }),
  // G9 with a second record.
  replicationPreset({
    id: 'kafka-1555-two-failures',
    link: 'k1555-r2',
    revision: 2,
    schedule: 'p; c B; c C; d B; d C; p; r B; c A; d A',
    inputs: [MIN_ISR, UNCLEAN],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.8.2', ACKS_ALL, 'min ISR 1'),
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('4.1', recommendedSince3, 'min ISR 2'),
    ],
  }),
  // G10.
  replicationPreset({
    id: 'acks-three-two-crashes',
    link: 'acks3',
    schedule: 'p; f B; f B; f C; fl C; c A[h=0]; c B; d A; d B',
    inputs: ['acks', 'nodes'],
    compare: [0, 2],
    variants: [
      releaseVariant('0.8.1', { [OLD_ACKS]: 3 }, 'acks=3'),
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
    ],
  }),
  replicationPreset({
    id: 'min-isr-rejects',
    link: 'min-isr',
    schedule: 'c B; d B; c C; d C; p; r B; c A; d A',
    inputs: [MIN_ISR, 'acks', UNCLEAN],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.8.2', ACKS_ALL, 'min ISR 1'),
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('3.7', recommendedSince3, 'min ISR 2'),
    ],
  }),
  // W10.
  replicationPreset({
    id: 'min-isr-is-not-enough',
    link: 'min-only',
    schedule: 'p; f C; p; f C; s B; s C; c A; d A',
    inputs: [UNCLEAN, MIN_ISR, 'nodes'],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.2', { ...ACKS_ALL, [MIN_ISR]: 2 }, 'unclean election'),
      releaseVariant('2.1', { ...recommendedSince011, [UNCLEAN]: 'true' }, 'unclean election'),
      releaseVariant('2.1', recommendedSince011, 'clean election'),
      releaseVariant('4.1', { ...recommendedSince3, [UNCLEAN]: 'true' }, 'ELR, unclean election'),
    ],
  }),
  replicationPreset({
    id: 'not-enough-after-append',
    link: 'appended',
    schedule: 'p; s B; s C; f B; f B; p; f B; f B',
    inputs: [MIN_ISR, 'acks'],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('3.7', recommendedSince3, 'min ISR 2'),
    ],
  }),
  replicationPreset({
    id: 'unclean-election',
    link: 'unclean',
    schedule: 'p; s B; s C; c A; d A; p; f C; f C; r A; f A',
    inputs: [UNCLEAN, MIN_ISR],
    compare: [2, 3],
    variants: [
      releaseVariant('0.8.2', ACKS_ALL, 'unclean election'),
      releaseVariant('0.8.2', { ...ACKS_ALL, [UNCLEAN]: 'false' }, 'clean election'),
      releaseVariant('2.1', { ...ACKS_ALL, [UNCLEAN]: 'true' }, 'unclean election'),
      releaseVariant('2.1', ACKS_ALL, 'clean election'),
    ],
  }),
  // W1.
  replicationPreset({
    id: 'kip-101-two-crashes',
    link: 'kip101',
    schedule: `${replicateOneRecord}; c A; c B; d A; d B`,
    inputs: ['nodes', MIN_ISR],
    compare: [2, 3],
    variants: [
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('0.9', recommended, 'min ISR 2'),
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
    ],
  }),
  // W2.
  replicationPreset({
    id: 'preferred-leader-move',
    link: 'prefer',
    order: 'BCA',
    schedule: `${replicateOneRecord}; pl B; c B; d B`,
    inputs: ['nodes', MIN_ISR],
    compare: [2, 3],
    variants: [
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('0.9', recommended, 'min ISR 2'),
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
    ],
  }),
  // W3.
  replicationPreset({
    id: 'rejoins-below-commit',
    link: 'rejoin',
    schedule: `${replicateOneRecord}; c A[h=0]; d A; r A; fl A; pl A`,
    inputs: ['nodes', MIN_ISR],
    compare: [2, 3],
    variants: [
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('0.9', recommended, 'min ISR 2'),
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
    ],
  }),
  // W4.
  replicationPreset({
    id: 'kip-279-fast-failover',
    link: 'kip279',
    schedule: `${replicateOneRecord}; c A[h=0]; d A; p; r A; fl A; pl A; f B; c A; d A`,
    inputs: ['nodes', MIN_ISR],
    compare: [0, 1],
    variants: [
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('3.7', recommendedSince3, 'min ISR 2'),
      releaseVariant('4.1', recommendedSince3, 'min ISR 2'),
    ],
  }),
  // W5.
  replicationPreset({
    id: 'stale-watermark-join',
    link: 'k7128',
    order: 'BCA',
    schedule: 'p; f B; f B; c C; d C; pl B; r C; fl C; c B; d B',
    inputs: ['nodes', MIN_ISR],
    compare: [0, 1],
    variants: [
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('3.7', recommendedSince3, 'min ISR 2'),
      releaseVariant('4.1', recommendedSince3, 'min ISR 2'),
    ],
  }),
  // W6.
  replicationPreset({
    id: 'last-replica-standing',
    link: 'last-one',
    schedule: 'p; f B; p; f B; s C; s B; c A[k=0]; d A; r A',
    inputs: [ELR, MIN_ISR, UNCLEAN],
    compare: [2, 3],
    variants: [
      releaseVariant('2.1', ACKS_ALL, 'min ISR 1'),
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('4.0', recommendedSince3, 'no ELR'),
      releaseVariant('4.1', recommendedSince3, 'ELR'),
    ],
  }),
  // W7.
  replicationPreset({
    id: 'eligible-leader-replicas',
    link: 'elr',
    schedule: 'p; s B; s C; c A; d A; f B; p; f B; f B',
    inputs: [ELR, MIN_ISR, UNCLEAN],
    compare: [2, 3],
    variants: [
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('3.9', recommendedSince3, 'no ELR'),
      releaseVariant('4.1', recommendedSince3, 'ELR'),
    ],
  }),
  // W8.
  replicationPreset({
    id: 'rolling-crashes',
    link: 'crashes',
    schedule: 'c A; d A; r A; c B; d B; r B; c C; d C',
    inputs: [UNCLEAN, MIN_ISR],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('2.1', recommendedSince011, 'no ELR'),
      releaseVariant('4.1', recommendedSince3, 'ELR'),
    ],
  }),
  // W9.
  replicationPreset({
    id: 'elr-tolerance',
    link: 'elr-max',
    schedule: 'p; f B; f B; s C; c A[k=0]; d A; r A; c B[k=0]; d B; r B',
    inputs: [MIN_ISR, 'acks'],
    compare: [1, 2],
    variants: [
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('4.1', recommendedSince3, 'ELR, min ISR 2'),
      releaseVariant('4.1', { [MIN_ISR]: 3 }, 'ELR, min ISR 3'),
    ],
  }),
  // W11.
  replicationPreset({
    id: 'unclean-two-failures',
    link: 'unclean2',
    schedule: 'p; f B; f B; c B; c C; d C; d B; r C; c A; d A',
    inputs: [UNCLEAN, MIN_ISR],
    compare: [0, 1],
    variants: [
      releaseVariant('2.1', { ...recommendedSince011, [UNCLEAN]: 'true' }, 'unclean election'),
      releaseVariant('2.1', recommendedSince011, 'clean election'),
      releaseVariant('4.1', { ...recommendedSince3, [UNCLEAN]: 'true' }, 'ELR, unclean election'),
    ],
  }),
  replicationPreset({
    id: 'zombie-leader',
    link: 'zombie',
    schedule: `${replicateOneRecord}; f B; f C; p; c A; d A; r A; f A; f A`,
    inputs: ['acks', MIN_ISR],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.1', { [OLD_ACKS]: 1 }, 'acks=1'),
      releaseVariant('2.1', { acks: '1' }, 'acks=1'),
      releaseVariant('2.1', recommendedSince011, 'acks=all'),
      releaseVariant('4.1', recommendedSince3, 'acks=all'),
    ],
  }),
]

/** The schedules of revision 1. A real 0.8.1.1 loses nothing with them. */
const formerSchedules: { readonly [id: string]: string } = {
  'kafka-1555-case-3-2': 'p; m B; m C; c A; d A',
  'one-message-behind': 'p; p; m B; m C; c A; d A',
  'kafka-1555-two-failures': 'p; c B; c C; d B; r B; d C; c A; d A',
}

/** Earlier revisions of the presets, kept for links that refer to them. */
export const formerPartitionPresets: readonly Preset[] = partitionPresets.flatMap((now) => {
  const schedule = formerSchedules[now.id]
  return schedule === undefined ? [] : [{ ...now, revision: 1, scenario: setReplication(now.scenario, { schedule }) }]
})
