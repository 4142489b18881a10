// The replication presets: the cases of KAFKA-1555 (G1, G2, ...) and the problems that remained after it (W1, W2, ...).
// These names refer to the runs in realBrokers/recorded.ts. The schedules were run on real brokers. Some have a few
// extra steps at the end to show more.

import type { Config } from '../../base/kafka/settings/types.ts'
import { type Preset, preset } from '../../base/scenario/preset.ts'
import { noClientDefaults, type Scenario, type Variant } from '../../base/scenario/scenario.ts'
import type { Assignment } from '../../simulation/replication/input/world.ts'
import { endOfSchedule } from './scenario/scheduleField.ts'
import { type Replication, replicas } from './scenario/types.ts'

type Settings = NonNullable<Config['topic']>

type PresetDefinition = Omit<Preset, 'scenario' | 'revision'> & {
  /** Defaults to 1. */
  readonly revision?: number
  readonly schedule: string
  /** Defaults to ABC. */
  readonly order?: Assignment
} & Pick<Scenario, 'variants' | 'vary' | 'requirements'>

/** The fields of a scenario that follow from its schedule. */
export function withSchedule(schedule: string, order: Assignment = 'ABC'): Pick<Scenario, 'lab' | 'until' | 'world'> {
  const { kernel, ...client } = noClientDefaults
  const workload: Replication = { kind: 'replication', order, schedule }
  return {
    lab: 'replication',
    until: endOfSchedule(workload),
    world: { nodes: replicas, kernel, latency: 0, ...client, faults: [], workload },
  }
}

const replicationPreset = ({ schedule, order, ...definition }: PresetDefinition): Preset =>
  preset({ ...definition, seed: 1, ...withSchedule(schedule, order) })

const releaseVariant = (kafka: string, topic: Settings | undefined, detail?: string): Variant => ({
  name: detail ? `Kafka ${kafka}, ${detail}` : `Kafka ${kafka}`,
  kafka,
  config: topic ? { topic } : {},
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

/** The settings that are recommended today. */
const today = releaseVariant('4.4', recommendedSince3, 'min ISR 2')

const replicateOneRecord = 'p; f B; f B; f C; f C'

export const partitionPresets: readonly Preset[] = [
  // G2 and G3. G1 loses a record with the same steps.
  replicationPreset({
    id: 'kafka-1555-case-1',
    title: 'KAFKA-1555 case 1: the leader crashes right after a write',
    question: 'With which acks value does the partition survive a crash of its leader?',
    link: 'k1555-1',
    revision: 2,
    schedule: 'p; c A; d A; p; f C; f C',
    inputs: ['acks', 'order'],
    compare: [1, 3],
    variants: [
      releaseVariant('0.8.1', { [OLD_ACKS]: 0 }, 'acks=0'),
      releaseVariant('0.8.1', { [OLD_ACKS]: 1 }, 'acks=1'),
      releaseVariant('0.8.1', { [OLD_ACKS]: 3 }, 'acks=3'),
      today,
    ],
    phrases: [
      'with Kafka 0.8.1 (acks=0)',
      'with Kafka 0.8.1 (acks=1)',
      'with Kafka 0.8.1 (acks=3)',
      'with Kafka 4.4 (min ISR 2)',
    ],
    namedInputs: [MIN_ISR],
  }),
  replicationPreset({
    id: 'leader-crash',
    title: 'The leader crashes before its followers have fetched a record',
    question: 'With which acks value does the partition survive a crash of its leader?',
    link: 'acks1',
    schedule: 'p; c A; d A; p; f C; f C',
    picture: { measure: 'lost', timers: [] },
    sliders: ['acks'],
    inputs: ['acks', MIN_ISR],
    variants: [
      releaseVariant('4.4', { acks: '1' }, 'acks=1'),
      { name: 'Kafka 4.4, acks=all', kafka: '4.4', config: {} },
    ],
    phrases: ['with acks=1', 'with acks=all'],
  }),
  // G4.
  replicationPreset({
    id: 'kafka-1555-case-2',
    title: 'KAFKA-1555 case 2: the leader crashes when one follower has the record',
    question: 'A and C have the record, and A crashes. Which replica becomes the leader?',
    link: 'k1555-2',
    revision: 2,
    schedule: 'p; f C; f C; c A; d A; f C',
    inputs: ['acks', 'order'],
    compare: [0, 2],
    variants: [
      releaseVariant('0.8.1', { [OLD_ACKS]: 2 }, 'acks=2'),
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      today,
    ],
    phrases: ['with Kafka 0.8.1 (acks=2)', 'with Kafka 0.8.1 (acks=all)', 'with Kafka 4.4 (min ISR 2)'],
    namedInputs: [MIN_ISR],
  }),
  replicationPreset({
    id: 'follower-without-the-record',
    title: 'The leader crashes when only one follower has a record',
    link: 'acks2',
    question: 'This is case 2 of KAFKA-1555. Is a record safe once two of the three replicas have it?',
    schedule: 'p; f C; f C; c A; d A; f C',
    picture: { measure: 'lost', timers: [] },
    inputs: ['acks', 'order'],
    variants: [releaseVariant('0.8.1', { [OLD_ACKS]: 2 }, 'acks=2'), releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all')],
    phrases: ['with acks=2', 'with acks=all'],
  }),
  // As in case 3.2, only the leader gets the records. The second variant has the setting that the ticket led to.
  replicationPreset({
    id: 'before-and-after-min-isr',
    title: 'The followers fall behind, and the leader crashes',
    link: 'k1555-fix',
    question: 'KAFKA-1555 says that even acks=all loses records. What does min.insync.replicas change?',
    schedule: 's B; s C; p; p; c A; d A',
    picture: { measure: 'lost', timers: [] },
    sliders: [MIN_ISR],
    inputs: [MIN_ISR, 'acks'],
    variants: [
      releaseVariant('0.8.1', OLD_ACKS_ALL),
      releaseVariant('0.8.2', { ...ACKS_ALL, [MIN_ISR]: 2 }, 'min ISR 2'),
    ],
    phrases: ['with Kafka 0.8.1', 'with Kafka 0.8.2 (min ISR 2)'],
    namedInputs: [MIN_ISR],
  }),
  // G5, the only case in which Kafka's code contradicts the analysis in KAFKA-1555.
  replicationPreset({
    id: 'kafka-1555-case-3-1',
    title: 'KAFKA-1555 case 3.1: a follower restarts, and then the leader crashes',
    question:
      'C restarts and lags by no more than replica.lag.max.messages. Can it join the ISR without the missing records?',
    link: 'k1555-31',
    revision: 2,
    schedule: 'c C; d C; p; p; f B; f B; r C; fl C; c A; d A',
    inputs: [LAG_MAX, 'acks', MIN_ISR],
    variants: [releaseVariant('0.8.1', { ...OLD_ACKS_ALL, [LAG_MAX]: 2 }, 'max lag 2'), today],
    phrases: ['with Kafka 0.8.1 (max lag 2)', 'with Kafka 4.4 (min ISR 2)'],
    namedInputs: [LAG_MAX, MIN_ISR],
  }),
  // G6 with one more record. Without it, 0.8.1.1 does not recheck the waiting record and acknowledges nothing.
  replicationPreset({
    id: 'kafka-1555-case-3-2',
    title: 'KAFKA-1555 case 3.2: both followers lag, and then the leader crashes',
    question:
      'Both followers leave the ISR because they are one record behind. The leader crashes. Are records lost, or are writes blocked?',
    link: 'k1555-32',
    revision: 3,
    schedule: 'p; m B; m C; p; c A; d A',
    inputs: [LAG_MAX, UNCLEAN, MIN_ISR],
    compare: [0, 2],
    variants: [
      releaseVariant('0.8.1', { ...OLD_ACKS_ALL, [LAG_MAX]: 0 }, 'unclean election'),
      releaseVariant('0.8.2', { ...ACKS_ALL, [UNCLEAN]: 'false', [LAG_MAX]: 0 }, 'clean election'),
      today,
    ],
    phrases: ['with Kafka 0.8.1 (unclean election)', 'with Kafka 0.8.2 (clean election)', 'with Kafka 4.4 (min ISR 2)'],
  }),
  // One schedule for the conclusion of the ticket. acks=0 promises less than acks=1, and case 1 has it.
  replicationPreset({
    id: 'kafka-1555-requirements',
    title: 'KAFKA-1555: which acks value is safe?',
    question:
      'Both followers fall behind, and only the leader crashes. Does any acks value avoid both a loss and blocked writes?',
    link: 'k1555',
    schedule: 'p; f C; f C; s B; s C; p; c A; d A',
    inputs: ['acks', 'order'],
    compare: [2, 3],
    variants: [
      ...[1, 2, 3].map((acks) => releaseVariant('0.8.1', { [OLD_ACKS]: acks }, `acks=${acks}`)),
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
    ],
    phrases: ['with acks=1', 'with acks=2', 'with acks=3', 'with acks=all'],
  }),
  // G8 with one more record.
  replicationPreset({
    id: 'one-message-behind',
    title: 'The followers lag after a burst of records',
    question:
      'With replica.lag.max.messages=1, a burst of two records removes both followers from the ISR. Does the partition tolerate a leader crash?',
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
    phrases: ['with Kafka 0.8.1 (max lag 1)', 'with Kafka 0.8.2 (clean election)', 'with Kafka 0.9 (no max lag)'],
    namedInputs: [LAG_MAX, UNCLEAN],
  }),
  // G9 with a second record.
  replicationPreset({
    id: 'kafka-1555-two-failures',
    title: 'Two brokers are down during a write, and then the leader crashes',
    question:
      'Both followers are down. One restarts, and then the leader crashes. Are the records that the leader acknowledged safe?',
    link: 'k1555-r2',
    revision: 4,
    schedule: 'p; c B; c C; d B; d C; p; r B; c A; d A',
    inputs: [MIN_ISR, UNCLEAN],
    compare: [0, 3],
    variants: [
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.8.2', ACKS_ALL, 'min ISR 1'),
      releaseVariant('0.8.2', { ...ACKS_ALL, [MIN_ISR]: 2 }, 'min ISR 2'),
      today,
    ],
    phrases: [
      'with Kafka 0.8.1 (acks=all)',
      'with Kafka 0.8.2 (min ISR 1)',
      'with Kafka 0.8.2 (min ISR 2)',
      'with Kafka 4.4 (min ISR 2)',
    ],
  }),
  // G10.
  replicationPreset({
    id: 'acks-three-two-crashes',
    title: 'Two brokers crash after all three have a record',
    question: 'With acks=3 in Kafka 0.8, the producer waits for every replica. Can two crashes still lose the record?',
    link: 'acks3',
    schedule: 'p; f B; f B; f C; fl C; c A[h=0]; c B; d A; d B',
    inputs: ['acks', 'order'],
    compare: [0, 2],
    variants: [
      releaseVariant('0.8.1', { [OLD_ACKS]: 3 }, 'acks=3'),
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
    ],
    phrases: ['with Kafka 0.8.1 (acks=3)', 'with Kafka 0.8.1 (acks=all)', 'with Kafka 0.11 (min ISR 2)'],
    namedInputs: [MIN_ISR],
  }),
  replicationPreset({
    id: 'min-isr-rejects',
    title: 'Both followers crash before a write (min.insync.replicas)',
    question:
      'Only one replica is up when a record is sent. Does the leader accept a record that the next crash can lose?',
    link: 'min-isr',
    revision: 3,
    schedule: 'c B; d B; c C; d C; p; r B; c A; d A',
    picture: { measure: 'rejected', timers: [] },
    expectsFailure: true,
    inputs: [MIN_ISR, 'acks', UNCLEAN],
    compare: [0, 1],
    measure: 'rejected',
    variants: [1, 2].map((size) => releaseVariant('4.4', { [MIN_ISR]: size }, `min ISR ${size}`)),
    phrases: ['with min ISR 1', 'with min ISR 2'],
  }),
  // W10.
  replicationPreset({
    id: 'min-isr-is-not-enough',
    title: 'Both followers fall behind, and the leader crashes (unclean election)',
    question: 'The record is on two replicas when it is acknowledged. Can a single crash still lose it?',
    link: 'min-only',
    schedule: 'p; f C; p; f C; s B; s C; c A; d A',
    inputs: [UNCLEAN, MIN_ISR, 'order'],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.2', { ...ACKS_ALL, [MIN_ISR]: 2 }, 'unclean election'),
      releaseVariant('2.1', { ...recommendedSince011, [UNCLEAN]: 'true' }, 'unclean election'),
      releaseVariant('2.1', recommendedSince011, 'clean election'),
      releaseVariant('4.1', { ...recommendedSince3, [UNCLEAN]: 'true' }, 'ELR, unclean election'),
    ],
    phrases: [
      'with Kafka 0.8.2 (unclean election)',
      'with Kafka 2.1 (unclean election)',
      'with Kafka 2.1 (clean election)',
      'with Kafka 4.1 (ELR, unclean election)',
    ],
    namedInputs: [ELR],
  }),
  replicationPreset({
    id: 'not-enough-after-append',
    title: 'The followers fall behind during a write',
    question:
      'The ISR shrinks after the leader has appended the record m0. What response does the producer get, and what is in the log after its retry, m1?',
    link: 'appended',
    schedule: 'p; s B; s C; f B; f B; p; f B; f B',
    inputs: [MIN_ISR, 'acks'],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('3.7', recommendedSince3, 'min ISR 2'),
    ],
    phrases: ['with Kafka 0.8.2', 'with Kafka 2.1', 'with Kafka 3.7'],
    namedInputs: [MIN_ISR],
  }),
  replicationPreset({
    id: 'unclean-election',
    title: 'The last in-sync replica crashes',
    question: 'Only A has the record when it crashes. Does Kafka elect another leader, or wait for A to restart?',
    link: 'unclean',
    revision: 2,
    schedule: 'p; s B; s C; c A; d A; p; f C; f C; r A; f A',
    picture: { measure: 'lost', timers: [] },
    sliders: [UNCLEAN],
    inputs: [UNCLEAN, MIN_ISR],
    compare: [0, 1],
    variants: [
      releaseVariant('4.4', { [UNCLEAN]: 'true' }, 'unclean election'),
      releaseVariant('4.4', { [UNCLEAN]: 'false' }, 'clean election'),
    ],
    phrases: ['with unclean election', 'with clean election'],
  }),
  // W1.
  replicationPreset({
    id: 'kip-101-two-crashes',
    title: 'Two brokers crash in a row (KIP-101)',
    question:
      'All three replicas have an acknowledged record. How can two crashes lose it, although min.insync.replicas=2 and unclean election is off?',
    link: 'kip101',
    schedule: `${replicateOneRecord}; c A; c B; d A; d B`,
    inputs: ['order', MIN_ISR],
    compare: [2, 3],
    variants: [
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('0.9', recommended, 'min ISR 2'),
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
    ],
    phrases: [
      'with Kafka 0.8.1 (acks=all)',
      'with Kafka 0.8.2 (min ISR 2)',
      'with Kafka 0.9 (min ISR 2)',
      'with Kafka 0.11 (min ISR 2)',
    ],
    namedInputs: ['acks', MIN_ISR],
  }),
  // W2.
  replicationPreset({
    id: 'preferred-leader-move',
    title: 'A broker crashes after a preferred leader election',
    question: 'Leadership moves to the preferred leader, which then crashes. Why does this single crash lose a record?',
    link: 'prefer',
    order: 'BCA',
    schedule: `${replicateOneRecord}; pl B; c B; d B`,
    inputs: ['order', MIN_ISR],
    compare: [2, 3],
    variants: [
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('0.9', recommended, 'min ISR 2'),
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
    ],
    phrases: [
      'with Kafka 0.8.1 (acks=all)',
      'with Kafka 0.8.2 (min ISR 2)',
      'with Kafka 0.9 (min ISR 2)',
      'with Kafka 0.11 (min ISR 2)',
    ],
    namedInputs: ['acks', MIN_ISR],
  }),
  // W3.
  replicationPreset({
    id: 'rejoins-below-commit',
    title: 'The leader restarts, and is then the preferred leader',
    question:
      'A restarts, joins the ISR immediately and becomes the leader again. Does it still have the record that it acknowledged?',
    link: 'rejoin',
    schedule: `${replicateOneRecord}; c A[h=0]; d A; r A; fl A; pl A`,
    inputs: ['order', MIN_ISR],
    compare: [2, 3],
    variants: [
      releaseVariant('0.8.1', OLD_ACKS_ALL, 'acks=all'),
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('0.9', recommended, 'min ISR 2'),
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
    ],
    phrases: [
      'with Kafka 0.8.1 (acks=all)',
      'with Kafka 0.8.2 (min ISR 2)',
      'with Kafka 0.9 (min ISR 2)',
      'with Kafka 0.11 (min ISR 2)',
    ],
    namedInputs: ['acks', MIN_ISR],
  }),
  // W4.
  replicationPreset({
    id: 'kip-279-fast-failover',
    title: 'The leader changes several times in a row (KIP-279)',
    question:
      'With KIP-101, a follower asks the new leader where to truncate its log. What happens if the follower has records from a leader’s term (epoch) that the new leader does not know?',
    link: 'kip279',
    schedule: `${replicateOneRecord}; c A[h=0]; d A; p; r A; fl A; pl A; f B; c A; d A`,
    inputs: ['order', MIN_ISR],
    compare: [0, 1],
    variants: [
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('3.7', recommendedSince3, 'min ISR 2'),
      releaseVariant('4.1', recommendedSince3, 'min ISR 2'),
    ],
    phrases: ['with Kafka 0.11', 'with Kafka 2.1', 'with Kafka 3.7', 'with Kafka 4.1'],
    namedInputs: [MIN_ISR],
  }),
  // W5.
  replicationPreset({
    id: 'stale-watermark-join',
    title: 'A restarted follower fetches from a new leader (KAFKA-7128)',
    question:
      'The new leader does not yet know which records are committed. Can a follower join the ISR without an acknowledged record?',
    link: 'k7128',
    order: 'BCA',
    schedule: 'p; f B; f B; c C; d C; pl B; r C; fl C; c B; d B',
    inputs: ['order', MIN_ISR],
    compare: [0, 1],
    variants: [
      releaseVariant('0.11', recommendedSince011, 'min ISR 2'),
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('3.7', recommendedSince3, 'min ISR 2'),
      releaseVariant('4.1', recommendedSince3, 'min ISR 2'),
    ],
    phrases: ['with Kafka 0.11', 'with Kafka 2.1', 'with Kafka 3.7', 'with Kafka 4.1'],
    namedInputs: [MIN_ISR],
  }),
  // W6.
  replicationPreset({
    id: 'last-replica-standing',
    title: 'The last in-sync replica restarts without its log',
    question: 'B has the acknowledged record, but only A is in the ISR. Which replica is elected when A loses its log?',
    link: 'last-one',
    revision: 2,
    schedule: 'p; f B; p; f B; s C; s B; c A[k=0]; d A; r A',
    picture: { measure: 'lost', timers: [] },
    inputs: [ELR, MIN_ISR, UNCLEAN],
    compare: [2, 3],
    variants: [
      releaseVariant('2.1', ACKS_ALL, 'min ISR 1'),
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('4.0', recommendedSince3, 'no ELR'),
      releaseVariant('4.4', recommendedSince3, 'ELR'),
    ],
    phrases: [
      'with Kafka 2.1 (min ISR 1)',
      'with Kafka 2.1 (min ISR 2)',
      'with Kafka 4.0 (no ELR)',
      'with Kafka 4.4 (ELR)',
    ],
    namedInputs: [ELR],
  }),
  // W7.
  replicationPreset({
    id: 'eligible-leader-replicas',
    title: 'The last in-sync replica crashes (eligible leader replicas, KIP-966)',
    question:
      'Both followers are slow and leave the ISR. Then the leader crashes. Can a follower be elected and accept writes?',
    link: 'elr',
    revision: 2,
    schedule: 'p; s B; s C; c A; d A; f B; p; f B; f B',
    inputs: [ELR, MIN_ISR, UNCLEAN],
    compare: [2, 3],
    variants: [
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('3.9', recommendedSince3, 'no ELR'),
      releaseVariant('4.4', recommendedSince3, 'ELR'),
    ],
    phrases: [
      'with Kafka 0.8.2 (min ISR 2)',
      'with Kafka 2.1 (min ISR 2)',
      'with Kafka 3.9 (no ELR)',
      'with Kafka 4.4 (ELR)',
    ],
    namedInputs: [MIN_ISR, ELR],
  }),
  // W8.
  replicationPreset({
    id: 'rolling-crashes',
    title: 'All three brokers crash, one after another',
    question:
      'Only one broker is down at a time, because each restarts before the next one crashes. Why can the controller not elect a leader?',
    link: 'crashes',
    schedule: 'c A; d A; r A; c B; d B; r B; c C; d C',
    inputs: [UNCLEAN, MIN_ISR],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.2', recommended, 'min ISR 2'),
      releaseVariant('2.1', recommendedSince011, 'no ELR'),
      releaseVariant('4.1', recommendedSince3, 'ELR'),
    ],
    phrases: ['with Kafka 0.8.2 (min ISR 2)', 'with Kafka 2.1 (no ELR)', 'with Kafka 4.1 (ELR)'],
    namedInputs: [MIN_ISR, ELR],
  }),
  // W9.
  replicationPreset({
    id: 'elr-tolerance',
    title: 'Two brokers lose their logs (eligible leader replicas)',
    question: 'A and B crash and lose their logs, one after the other. Which replica is the leader at the end?',
    link: 'elr-max',
    revision: 2,
    schedule: 'p; f B; f B; s C; c A[k=0]; d A; r A; c B[k=0]; d B; r B',
    inputs: [MIN_ISR, 'acks'],
    compare: [1, 2],
    variants: [
      releaseVariant('2.1', recommendedSince011, 'min ISR 2'),
      releaseVariant('4.4', recommendedSince3, 'ELR, min ISR 2'),
      releaseVariant('4.4', { [MIN_ISR]: 3 }, 'ELR, min ISR 3'),
    ],
    phrases: ['with Kafka 2.1 (min ISR 2)', 'with Kafka 4.4 (ELR, min ISR 2)', 'with Kafka 4.4 (ELR, min ISR 3)'],
    namedInputs: [ELR],
  }),
  // W11.
  replicationPreset({
    id: 'unclean-two-failures',
    title: 'Both followers crash, and then the leader (unclean election)',
    question: 'With min.insync.replicas=2, A and B have the record. What happens when both are down and only C is up?',
    link: 'unclean2',
    schedule: 'p; f B; f B; c B; c C; d C; d B; r C; c A; d A',
    inputs: [UNCLEAN, MIN_ISR],
    compare: [0, 1],
    variants: [
      releaseVariant('2.1', { ...recommendedSince011, [UNCLEAN]: 'true' }, 'unclean election'),
      releaseVariant('2.1', recommendedSince011, 'clean election'),
      releaseVariant('4.1', { ...recommendedSince3, [UNCLEAN]: 'true' }, 'ELR, unclean election'),
    ],
    phrases: [
      'with Kafka 2.1 (unclean election)',
      'with Kafka 2.1 (clean election)',
      'with Kafka 4.1 (ELR, unclean election)',
    ],
    namedInputs: [ELR],
  }),
  replicationPreset({
    id: 'zombie-leader',
    title: 'The leader gets a record just before it is replaced',
    question:
      'The leader A is isolated, but accepts one more record. The simulator treats this as a crash after the write. Is the record safe?',
    link: 'zombie',
    revision: 2,
    schedule: `${replicateOneRecord}; f B; f C; p; c A; d A; r A; f A; f A`,
    inputs: ['acks', MIN_ISR],
    compare: [1, 2],
    variants: [
      releaseVariant('0.8.1', { [OLD_ACKS]: 1 }, 'acks=1'),
      releaseVariant('2.1', { acks: '1' }, 'acks=1'),
      releaseVariant('2.1', ACKS_ALL, 'acks=all'),
      releaseVariant('4.1', undefined, 'acks=all'),
    ],
    phrases: [
      'with Kafka 0.8.1 (acks=1)',
      'with Kafka 2.1 (acks=1)',
      'with Kafka 2.1 (acks=all)',
      'with Kafka 4.1 (acks=all)',
    ],
  }),
  replicationPreset({
    id: 'sweep-kafka-1555',
    title: 'acks against min.insync.replicas',
    question: 'Which values keep every acknowledged record and still accept writes while one broker is down?',
    link: 'sweep-acks',
    schedule: 'p; s B; s C; c A; d A; f B; f B; p; f B; f B',
    inputs: [MIN_ISR, 'acks'],
    variants: [releaseVariant('4.4', recommendedSince3)],
    vary: [`${MIN_ISR}=1..3`, 'acks=0,1,all'],
    requirements: ['lost = 0', 'blocked = 0'],
  }),
]
