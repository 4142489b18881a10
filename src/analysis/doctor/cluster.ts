// What a file tells about the cluster.

import type { GivenConfig, Settings } from '../../base/kafka/verdicts/types.ts'
import { numberIn } from '../../base/kafka/verdicts/verdict.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { Configuration } from './check.ts'
import { isSetByFile } from './frameworkDefaults.ts'

/** The broker in the same file, or else one of the same release with default settings. */
export const brokerFor = ({ kafka, others }: Configuration): GivenConfig =>
  others.find(({ component }) => component === 'broker') ?? { component: 'broker', kafka, given: {} }

/** A file without process.roles may be a fragment of any server's configuration. */
export const mayHaveRole = ({ given }: GivenConfig, role: 'broker' | 'controller'): boolean =>
  (given['process.roles'] || role).includes(role)

export const KRAFT_KEY = /^(controller\.quorum|broker\.(heartbeat|session))\./

/** Whether the release or a setting shows KRaft. */
export const showsKRaft = ({ kafka, given }: GivenConfig): boolean =>
  compareVersions(kafka, '4.0') >= 0 ||
  Boolean(given['process.roles']) ||
  Object.keys(given).some((key) => KRAFT_KEY.test(key))

/** A file that shows neither mode counts as KRaft from 3.3, when that became ready for production. */
export function usesZooKeeper(config: GivenConfig): boolean {
  if (config.given['process.roles']) return false
  return 'zookeeper.connect' in config.given || (compareVersions(config.kafka, '3.3') < 0 && !showsKRaft(config))
}

/** The time until a partition has a new leader, in ms. Without a run, it is the session of the failed broker. */
export function failoverTime(config: Configuration): number {
  const broker = brokerFor(config)
  const key = usesZooKeeper(broker) ? 'zookeeper.session.timeout.ms' : 'broker.session.timeout.ms'
  return config.failover ?? (numberIn(broker, key) || numberIn({ ...broker, given: {} }, key))
}

/** Undefined if the file does not tell. */
export const voterCountOf = (config: Configuration): number | undefined =>
  config.given['controller.quorum.voters']?.match(/@/g)?.length ?? config.controllers

/** Whether the quorum has 1 voter. If the file does not tell, a single broker is taken to be its own controller. */
export function hasOneVoter(config: Configuration): boolean {
  const voters = voterCountOf(config)
  return voters === undefined ? config.brokers?.value === 1 && mayHaveRole(config, 'broker') : voters === 1
}

export const MIN_ISR = 'min.insync.replicas'
export const OFFSETS_FACTOR = 'offsets.topic.replication.factor'
export const TRANSACTION_FACTOR = 'transaction.state.log.replication.factor'
export const DEFAULT_FACTOR = 'default.replication.factor'

export const factorKeys = ['replication.factor', DEFAULT_FACTOR, OFFSETS_FACTOR, TRANSACTION_FACTOR]

/** A topic inherits the settings of the broker. */
export const topicSettings = (config: Configuration): Settings => ({
  ...(config.component === 'topic' && brokerFor(config).given),
  ...config.given,
})

export const minIsrOf = (config: Configuration): number => Number(topicSettings(config)[MIN_ISR] ?? 1)

export const factorKey = ({ component }: Configuration): string =>
  component === 'topic' ? 'replication.factor' : DEFAULT_FACTOR

/** The replication factor, if the file has one. -1 stands for the broker's default. */
export function givenFactor(config: Configuration): number | undefined {
  const settings = topicSettings(config)
  return [settings[factorKey(config)], settings[DEFAULT_FACTOR]].map(Number).find((factor) => factor > 0)
}

/** The number of brokers, unless it is unknown or a guess. */
export const certainBrokers = ({ brokers }: Configuration): number | undefined =>
  brokers?.basis === 'guess' ? undefined : brokers?.value

/** The number of brokers that the file is judged with. A guess does not count if the file's replication factor contradicts it. */
export function judgedBrokers(config: Configuration): number | undefined {
  const guess = config.brokers?.value
  const isContradicted = guess !== undefined && (givenFactor(config) ?? 1) > guess
  return isContradicted ? certainBrokers(config) : guess
}

/** A run has this many brokers, voters or bootstrap servers, unless the file states fewer. */
export const USUAL_NODES = 3

export const brokersInRun = (config: Configuration): number =>
  Math.min(judgedBrokers(config) ?? USUAL_NODES, USUAL_NODES)

export const hasOneBroker = (config: Configuration): boolean => judgedBrokers(config) === 1

/** The number of bootstrap servers. Undefined for a single name or a placeholder, which can stand for any number of servers. */
export function listedServers({ given, hasOneBootstrapServer }: Configuration): number | undefined {
  if (hasOneBootstrapServer) return 1
  const count = given['bootstrap.servers']?.split(',').filter(Boolean).length ?? 0
  return count > 1 ? count : undefined
}

export const serversInRun = (config: Configuration): number =>
  Math.min(listedServers(config) ?? USUAL_NODES, brokersInRun(config))

/** If the only server is unreachable, no timeout helps. */
export const hasSecondServer = (config: Configuration): boolean => serversInRun(config) > 1

export const votersInRun = (config: Configuration): number =>
  hasOneVoter(config) ? 1 : Math.min(voterCountOf(config) ?? USUAL_NODES, USUAL_NODES)

/** Whether the other voters are a majority while the active controller is down. */
export const canReplaceController = (config: Configuration): boolean => votersInRun(config) === USUAL_NODES

/** The number of brokers that a fix may count on. If it is not certain, the file's replication factors limit it. */
export function shownBrokers(config: Configuration): number {
  const factors = [config, ...config.others]
    .filter(({ component }) => component === 'broker' || component === 'topic')
    .flatMap((each) => factorKeys.map((key) => (isSetByFile(each, key) && Number(each.given[key])) || 1))
  return certainBrokers(config) ?? Math.min(Math.max(1, ...factors), config.brokers?.value ?? Number.POSITIVE_INFINITY)
}

/** Sentences to append to a finding that rests on the number of brokers. Empty unless that is a guess. */
export const describeGuess = ({ brokers }: Configuration): string =>
  brokers?.basis === 'guess' ? ` The number of brokers is a guess. ${brokers.evidence}` : ''
