// What each open setting can change, and the sentences for it. A risk is 1 row, and the first row that matches counts.
//
// An open setting keeps a requirement from holding in the failures that it can affect. A few have a bound, which decides
// in one direction. For example, compression only makes batches smaller. So what holds without it holds with it, but a
// buffer that fills without it proves nothing.

import { formatCount, formatList } from '../core/text/grammar.ts'
import { usesLibrdkafka } from '../kafka/clients.ts'
import { CLUSTER_MIN_ISR_KEY, withoutPrefix } from '../kafka/settings/consumerKeys.ts'
import {
  ageLimitOf,
  CONTROLLER_ADDRESSES,
  effectOfSetting,
  LONG_AGE_MS,
  PROTOCOL_VERSION_KEY,
  type SettingEffect,
  ZOOKEEPER_ADDRESSES,
} from '../kafka/settings/effects.ts'
import { declaredSetting, settingKeys } from '../kafka/settings/form.ts'
import { settingIdOf } from '../kafka/settings/librdkafkaKeys.ts'
import { INSTANCE_KEY } from '../kafka/settings/settings.ts'
import { type Usage, upperLimitOf } from '../kafka/settings/upperLimits.ts'
import { recordRateOf } from './declared/recordRate.ts'
import { type Open, type OpenReason, openLimitOf, openOf, ZOOKEEPER_SERVERS } from './edit/openSettings.ts'
import { componentOf } from './labs.ts'
import type { Scenario } from './scenario.ts'
import { isRealSetting, isTransactional } from './unsimulated.ts'

/** What a bound is compared with: one requirement in one run. Times are in ms. */
export type RunFacts = {
  readonly scenario: Scenario
  /** The id of the requirement's measure. */
  readonly measure: string
  /** How long writes stop. */
  readonly outage: number
  /** The records that one producer is given in that time. */
  readonly waitingRecords: number
  readonly fillsBuffer: boolean
  readonly isKRaft: boolean
  /** The bytes that one partition gets in 1 ms. */
  readonly bytesPerMs: number
  usage(): Usage
  setting(key: string): number
  /** Whether a record may wait for longer than this to be written or read. */
  mayWait(on: 'writes' | 'reads', ms: number): boolean
  /** Whether the requirement holds even if each wait is this much longer. */
  hasRoomFor(ms: number): boolean
}

/** `text` replaces the sentences of the row. With `isCertain`, no assumption removes the doubt. */
export type OpenVerdict = {
  readonly effect: 'no pass' | 'no failure' | 'fails'
  readonly text?: string
  readonly isCertain?: true
}

/** Without `on` and `when`, a row has those of the key. */
type OpenRule = Partial<SettingEffect> & {
  readonly reason: OpenReason | readonly OpenReason[]
  readonly key?: string | ((key: string, value?: number) => boolean)
  /** `names` lists the key of `open`, and any others that share the sentences. */
  says(names: string, open: Open, scenario: Scenario): string
  /** A sentence on how to settle the setting. A user who has accepted the assumption does not get it. */
  readonly remedy?: string
  /** Decides in the failures that the row can affect. Undefined if the run stays within the bound. */
  bound?(run: RunFacts, open: Open): OpenVerdict | undefined
}

const TRANSACTION_KEY = 'transaction.timeout.ms'
const DEFAULT_TRANSACTION_MS = 60_000
const IDLE_TOPIC_KEY = 'metadata.max.idle.ms'
const IDLE_PRODUCER_KEY = 'producer.id.expiration.ms'
const NO_PASS: OpenVerdict = { effect: 'no pass' }
const always: SettingEffect = { on: 'writes', when: 'any' }

/** A bound takes this size for records without one. */
export const USUAL_RECORD_BYTES = 1000
/** An upper limit has no effect if it is this many times what the system uses. */
const FAR_ABOVE = 4
/** A limit on the age of a record whose value is not known is taken to be this short. */
const SHORTEST_AGE_MS = 1000

const isAgeLimit = (key: string): boolean => effectOfSetting(key)?.on === 'age'

/** Whether the value of a setting is a number that a run is compared with. */
export const isBound = (key: string): boolean =>
  [TRANSACTION_KEY, 'queue.buffering.max.messages', IDLE_TOPIC_KEY, IDLE_PRODUCER_KEY].includes(key) ||
  isAgeLimit(key) ||
  Boolean(upperLimitOf(key))

/** A scenario keeps a value only if it is a number that a bound reads, so it keeps no secret. */
export function ignoredSetting(key: string, written?: unknown): Open {
  return { key, reason: 'ignored', ...(isBound(key) && Number(written) > 0 ? { value: Number(written) } : {}) }
}

const placeByOwner: { readonly [owner: string]: string | undefined } = {
  topic: 'topic',
  broker: 'brokers',
  controller: 'controllers',
}

/** Returns `topic`, `brokers` or `controllers`. Returns undefined for a client's setting, and for one that is not simulated. */
export function placeOfSetting(key: string): string | undefined {
  return settingKeys.includes(key) ? placeByOwner[declaredSetting(key).owners?.[0] ?? ''] : undefined
}

const mayDiffer: OpenRule['says'] = (names) => `We do not know which value of ${names} your system really uses.`

const misplacedRule: OpenRule = {
  reason: 'ignored',
  says: (_, { key, misplaced }) =>
    `Your files have ${withoutPrefix(key)}=${misplaced?.value} among the settings of a ${misplaced?.owner}, which ignores it. Is it the value of your ${placeOfSetting(key)}?`,
}

const aboutTransactions: OpenRule['says'] = (_names, _open, { world }) =>
  `Transactions are not simulated. So a real producer can fail or wait because of a transaction timeout or the transaction coordinator, even if it works here.${
    componentOf(world.workload) === 'cluster' && world.nodes.length < 3
      ? ' The transaction log has three replicas by default, so Kafka cannot create it on fewer than three brokers.'
      : ''
  }`

const ageRule = (on: 'writes' | 'reads', verb: string, keys: RegExp): OpenRule => ({
  reason: 'ignored',
  key: (key) => keys.test(key) && isAgeLimit(key),
  says: (names) => `A real broker ${verb} records that wait for longer than ${names} allows. That is not simulated.`,
  bound(run, { key, value }) {
    const ms = value === undefined ? SHORTEST_AGE_MS : ageLimitOf(key, value, run.bytesPerMs)
    return ms < LONG_AGE_MS && run.mayWait(on, ms) ? NO_PASS : undefined
  },
})

/** The time between 2 records of one producer, in ms. */
function sendIntervalOf({ world: { workload } }: Scenario): number {
  const producers = ('producers' in workload && workload.producers) || 1
  return 'partitions' in workload && 'recordEvery' in workload ? (1000 * producers) / recordRateOf(workload) : Infinity
}

/** Whether the partitioner has no choice that this setting could change. */
function isWithoutChoice({ world: { workload } }: Scenario, key: string): boolean {
  const unused =
    'keys' in workload && workload.keys ? 'partitioner.adaptive.partitioning.enable' : 'partitioner.ignore.keys'
  return ('partitions' in workload && workload.partitions === 1) || key === unused
}

const rules: readonly OpenRule[] = [
  {
    reason: 'rejected',
    ...always,
    says: (names) => `Kafka rejects the value of ${names} in the files. Correct it.`,
    bound: () => ({ ...NO_PASS, isCertain: true }),
  },
  {
    reason: 'unread',
    ...always,
    says: () => 'A part of a configuration file could not be used.',
    remedy: 'Correct the file, and load it again.',
  },
  {
    reason: 'controller',
    says: (names) =>
      `The broker’s file sets ${names}, but Kafka uses the controller’s value, and the controller’s file is missing.`,
    remedy: 'Add the controller’s file, or enter the controller’s value.',
  },
  {
    reason: 'keepsPolling',
    on: 'reads',
    when: 'consumer hangs',
    says: () =>
      'Quarkus and Pekko keep polling while the application hangs, so the group may never remove that consumer.',
  },
  {
    reason: 'staysInGroup',
    on: 'reads',
    when: 'consumer closes',
    says: () => 'Kafka Streams stays in the group when it closes, so reads can stop until its session expires.',
  },
  {
    reason: 'application',
    on: 'reads',
    when: 'any',
    says: (names) => `The application uses ${names}. The simulated consumers only subscribe, poll and process.`,
  },
  {
    reason: 'shared',
    on: 'reads',
    when: 'any',
    says: (names) =>
      `The files give all consumers the same ${names}, so each would push the other out of the group. In the simulation, each consumer has its own.`,
    remedy: 'Use a placeholder that has a different value in each process.',
    bound: ({ usage, scenario }) =>
      usage().consumers > 1 && scenario.variants[0].config.cluster?.[INSTANCE_KEY] === 'per-consumer'
        ? NO_PASS
        : undefined,
  },
  {
    reason: 'withoutKeys',
    ...always,
    says: () => 'A compacted topic rejects each record without a key. That is not simulated.',
  },
  {
    reason: 'deployment',
    key: 'quotas',
    ...always,
    says: () => 'The files have a quota, which can throttle a client. That is not simulated.',
  },
  {
    reason: 'deployment',
    key: 'isr',
    ...always,
    says: () => 'The files show an under-replicated partition, but each run starts with all replicas in sync.',
  },
  {
    reason: 'deployment',
    key: 'storage',
    on: 'writes',
    when: 'broker shuts down',
    says: () => 'With ephemeral storage, a restarted broker loses its data. That is not simulated.',
  },
  {
    reason: 'deployment',
    key: ZOOKEEPER_SERVERS,
    on: 'writes',
    when: 'zone fails',
    says: () => 'ZooKeeper has fewer than three servers, so the loss of a zone can stop it. That is not simulated.',
  },
  {
    reason: 'deployment',
    key: 'placeholders',
    ...always,
    says: () =>
      'A setting has a placeholder with a default. The files set that placeholder elsewhere, but the simulation uses the default.',
    remedy: 'Replace the placeholder with the real value.',
  },
  {
    reason: 'deployment',
    key: 'broker.rack',
    on: 'writes',
    when: 'zone fails',
    says: () => 'The files have fewer racks than the system has zones.',
    remedy: 'Correct the number of zones.',
  },
  {
    reason: ['ignored', 'differs'],
    key: 'compression.type',
    says: (names, _, { variants }) =>
      `${names} is not simulated. Real batches are no larger than the simulated ones${variants.every((each) => usesLibrdkafka(each, 'producer')) ? '' : ', so the real producer’s buffer fills later'}.`,
    bound: ({ fillsBuffer, measure, outage, setting }) =>
      fillsBuffer && (measure === 'failed' || measure === 'blocked') && !(outage > setting('delivery.timeout.ms'))
        ? {
            effect: 'no failure',
            text: 'The producer’s buffer fills up in the simulation, which does not compress records. Enter the size that a record has after compression.',
          }
        : undefined,
  },
  {
    reason: 'ignored',
    key: 'transactional.id',
    says: aboutTransactions,
    // TransactionCoordinator.abortTimedOutTransactions.
    bound({ scenario, outage, measure }) {
      const timeout = openLimitOf(scenario, TRANSACTION_KEY) ?? DEFAULT_TRANSACTION_MS
      const text = `Writes stop for longer than ${TRANSACTION_KEY}=${timeout}, so the coordinator can abort the open transaction.`
      return outage > timeout ? { effect: measure === 'failed' ? 'fails' : 'no pass', text, isCertain: true } : NO_PASS
    },
  },
  {
    reason: 'ignored',
    key: (key, value) => key === TRANSACTION_KEY && value === undefined,
    says: aboutTransactions,
    bound: ({ scenario }) =>
      openOf(scenario).some(({ key }) => key === 'transactional.id')
        ? { ...NO_PASS, text: `The value of ${TRANSACTION_KEY} is not known. Write it as a number.` }
        : undefined,
  },
  // The timeout matters only as the bound of transactional.id.
  { reason: ['ignored', 'differs'], key: TRANSACTION_KEY, on: 'nothing', says: aboutTransactions },
  { reason: 'ignored', key: isTransactional, says: aboutTransactions },
  {
    reason: 'ignored',
    key: 'queue.buffering.max.messages',
    says: (names) => `More records can wait in the producer than ${names} allows. That limit is not simulated.`,
    bound: ({ measure, waitingRecords }, { value = 0 }) =>
      measure === 'failed' && waitingRecords >= value ? NO_PASS : undefined,
  },
  {
    reason: 'ignored',
    key: (key, value) => value !== undefined && upperLimitOf(key)?.used !== undefined,
    says: (names) => `The simulation does not enforce ${names}, and does not count other clients of the cluster.`,
    bound(run, { key, value = 0 }) {
      const enough = Math.ceil(FAR_ABOVE * (upperLimitOf(key)?.used?.(run.usage()) ?? 0))
      const safe = Math.min(enough, upperLimitOf(key)?.usual ?? enough)
      const text = `The system can come close to the limit ${key}=${value}, which is not simulated. A value of ${safe} or more would not affect the results.`
      return value < safe ? { ...NO_PASS, text } : undefined
    },
  },
  {
    reason: 'ignored',
    key: IDLE_TOPIC_KEY,
    says: (names) =>
      `A producer forgets the metadata of a topic if it does not send to that topic for ${names}. That is not simulated.`,
    // ProducerMetadata.add restarts the time in each send(). While that blocks, the thread makes no further call.
    bound: ({ scenario, fillsBuffer, setting }, { value = 0 }) =>
      value > FAR_ABOVE * sendIntervalOf(scenario) + (fillsBuffer ? setting('max.block.ms') : 0) ? undefined : NO_PASS,
  },
  {
    reason: 'ignored',
    key: IDLE_PRODUCER_KEY,
    says: (names) => `A broker forgets a producer that does not write for ${names}. That is not simulated.`,
    bound: ({ scenario }, { value = 0 }) =>
      value >= Math.max(LONG_AGE_MS, FAR_ABOVE * sendIntervalOf(scenario)) ? undefined : NO_PASS,
  },
  {
    reason: 'ignored',
    key: (key) => key.startsWith('partitioner') && !settingKeys.includes(key),
    says: (names) => `The run does not simulate ${names}, which could change the outcome.`,
    bound: ({ scenario }, { key }) => (isWithoutChoice(scenario, key) ? undefined : NO_PASS),
  },
  {
    reason: 'ignored',
    key: PROTOCOL_VERSION_KEY,
    says: (names) => `The simulated brokers use the protocol version of their release, whatever ${names} says.`,
    remedy: 'With ZooKeeper, set it to the brokers’ release.',
    // KafkaConfig.interBrokerProtocolVersion ignores it with KRaft.
    bound: ({ isKRaft }) => (isKRaft ? undefined : NO_PASS),
  },
  {
    reason: 'ignored',
    key: ZOOKEEPER_ADDRESSES,
    on: 'writes',
    when: 'zone fails',
    says: (names) => `${names} lists fewer than three servers, so the loss of a zone may stop ZooKeeper.`,
    remedy: 'List all ZooKeeper servers in that setting.',
    bound: ({ isKRaft, scenario }) => (isKRaft || scenario.assume?.includes(ZOOKEEPER_SERVERS) ? undefined : NO_PASS),
  },
  {
    reason: 'ignored',
    key: CONTROLLER_ADDRESSES,
    on: 'writes',
    when: 'controller fails',
    says: (names) => `${names} lists fewer than three controllers.`,
    remedy: 'Enter the real number of controllers.',
    bound: ({ isKRaft, scenario }) => (isKRaft && !('controllers' in scenario.world.workload) ? NO_PASS : undefined),
  },
  ageRule('reads', 'deletes', /retention/),
  ageRule('writes', 'rejects', /timestamp/),
  {
    reason: ['ignored', 'differs'],
    key: 'fetch.min.bytes',
    says: (names) => `${names} is not simulated. It can delay each read by up to fetch.max.wait.ms.`,
    bound: (run) => (run.hasRoomFor(run.setting('fetch.max.wait.ms')) ? undefined : NO_PASS),
  },
  {
    reason: 'ignored',
    key: 'client.rack',
    says: () =>
      'With client.rack, a consumer can keep reading from a follower that has stalled. That is not simulated.',
  },
  {
    reason: 'ignored',
    key: 'controlled.shutdown.enable',
    says: () =>
      'The simulated brokers shut down in a controlled way. With controlled.shutdown.enable=false, each restart is like a crash.',
  },
  {
    reason: 'ignored',
    key: 'process.roles',
    on: 'writes',
    when: 'broker fails',
    says: (names) =>
      `The simulated nodes do not have the same ${names} as yours. So when a broker fails, your cluster may lose a controller that the simulation keeps.`,
  },
  {
    reason: 'differs',
    says: (names, { detail }) => `Another ${detail} in your files differs in ${names}, and is not simulated.`,
    remedy: 'Make a separate review for each.',
  },
  {
    reason: 'ignored',
    key: (key) => key === 'replication.factor' || key === 'default.replication.factor',
    says: () =>
      'Your topic may have a different number of replicas than the simulation. Unless it was created with its own number, it has the brokers’ default.replication.factor.',
    remedy: 'Enter the number of replicas of your topic.',
  },
  {
    reason: 'ignored',
    key: 'min.insync.replicas',
    says: mayDiffer,
    remedy: 'Enter the min.insync.replicas of your topic.',
  },
  {
    reason: 'ignored',
    key: (key) => settingKeys.includes(settingIdOf(key)),
    says: mayDiffer,
    remedy: 'Enter the value that your system really uses.',
  },
  {
    reason: 'ignored',
    key: (key) => !isRealSetting(key) && !effectOfSetting(key),
    says: (names) => `The run ignores ${names}, which could change the outcome.`,
    remedy: 'Check the spelling.',
  },
  { reason: 'ignored', says: (names) => `The run does not simulate ${names}, which could change the outcome.` },
]

/** A phrase that a person or a later version wrote can mean anything. */
const unknownRule: OpenRule = {
  reason: 'unknown',
  ...always,
  says: (names, { detail }) =>
    `The simulation does not include ${names}${detail ? ` ${detail}` : ''}, which could change the outcome.`,
}

function ruleOf(open: Open): OpenRule {
  if (open.misplaced && placeOfSetting(open.key)) return misplacedRule
  return (
    rules.find(
      ({ reason, key = open.key }) =>
        [reason].flat().includes(open.reason) &&
        (typeof key === 'string' ? key === open.key : key(open.key, open.value)),
    ) ?? unknownRule
  )
}

function effectOfKey(key: string): SettingEffect {
  if (key === 'max.partition.fetch.bytes' || key === 'fetch.max.bytes') return { on: 'reads', when: 'any' }
  if (!settingKeys.includes(settingIdOf(key))) {
    const effect = effectOfSetting(key)
    // A misspelled key can match a row of harmless ones.
    return effect && (effect.on !== 'nothing' || isRealSetting(key)) ? effect : always
  }
  const { isOfGroup, owners } = declaredSetting(key)
  const isOfOffsets = key === 'offsets.topic.replication.factor' || key === CLUSTER_MIN_ISR_KEY
  return { on: isOfGroup || isOfOffsets ? 'reads' : 'writes', when: owners && !isOfGroup ? 'broker fails' : 'any' }
}

/** What an open setting can change, and in which failures. */
export function effectOfOpen(open: Open): SettingEffect {
  const { on, when } = { ...effectOfKey(open.key), ...ruleOf(open) }
  return { on, when }
}

/** What an open setting does to a requirement that it can affect. Undefined if its bound rules that out. */
export function verdictOfOpen(open: Open, run: RunFacts): (OpenVerdict & { readonly text: string }) | undefined {
  const { bound } = ruleOf(open)
  const verdict = bound ? bound(run, open) : NO_PASS
  return verdict && { text: describeOpenSetting(withoutPrefix(open.key), open, run.scenario), ...verdict }
}

const isAccepted = ({ assume = [] }: Scenario, { key }: Open): boolean => assume.includes(key)

/** Says what the run lacks, and how to settle that unless the user has accepted it. */
function describeOpenSetting(names: string, open: Open, scenario: Scenario): string {
  const { says, remedy } = ruleOf(open)
  const lack = says(names, open, scenario)
  return remedy === undefined || isAccepted(scenario, open) ? lack : `${lack} ${remedy}`
}

const MAX_NAMED = 4

/** The sentences for a result, once for all open settings that share a row. */
export function describeUnsimulated(scenario: Scenario): string[] {
  const all = openOf(scenario).map((open) => {
    const rule = ruleOf(open)
    return { open, rule, hasRemedy: rule.remedy !== undefined && !isAccepted(scenario, open) }
  })
  const texts = all.map(({ open, rule, hasRemedy }) => {
    const sharing = all.filter(
      (other) => other.rule === rule && other.open.detail === open.detail && other.hasRemedy === hasRemedy,
    )
    const names = [...new Set(sharing.map((other) => withoutPrefix(other.open.key)))]
    const more = names.length > MAX_NAMED ? [formatCount(names.length - MAX_NAMED, 'more setting')] : []
    return describeOpenSetting(formatList([...names.slice(0, MAX_NAMED), ...more]), open, scenario)
  })
  return [...new Set(texts)]
}
