// Finds out what a Terraform file for Amazon MSK tells about the brokers, beside their settings.
//
// For example, a cluster with `number_of_broker_nodes = 3` and `kafka_version = "3.6.0"` has 3 brokers that use
// ZooKeeper. The service also sets some keys itself, so Kafka's defaults for them must not be assumed.

import { expressValues } from '../../../base/kafka/platforms.ts'
import { compareVersions } from '../../../base/kafka/versions.ts'
import { type Fact, shown } from '../context.ts'
import { type Deployment, lineNumberAt, type Pair, type Source } from '../pair.ts'
import type { Default } from '../types.ts'
import { createBrokerCountFact } from './document.ts'

const SERVICE_NAME = 'Amazon MSK'
/** Matches `number_of_broker_nodes = 3`. It captures the number, unless that is an expression such as `var.nodes`. */
const BROKER_COUNT = /^[ \t]*number_of_broker_nodes[ \t]*=[ \t]*(\d{1,4}[ \t]*(?=$|#|\/\/))?/gm
/** Matches `kafka_version = "3.6.0"`. A version with KRaft is 4.0 or later, or ends in `.kraft`, and does not match. */
const VERSION_WITH_ZOOKEEPER = /^[ \t]*kafka_versions?[ \t]*=[ \t]*\[?\s{0,40}"[1-3]\.[\d.x]+(tiered)?"/m
/** Matches the instance type of an Express broker, such as `"express.m7g.large"`. It can be the default of a variable. */
const EXPRESS_INSTANCE = /"express\.\w{1,20}\.\w{1,20}"/

/** Returns what the text says about its cluster of MSK, or undefined if it configures none. */
export function readMskDeployment(source: Source): Deployment | undefined {
  const { text } = source
  const countMatches = [...text.matchAll(BROKER_COUNT)]
  if (countMatches.length === 0 && !text.includes('aws_msk_')) return undefined
  const hasOneCluster = countMatches.length === 1
  const isExpress = EXPRESS_INSTANCE.test(text)
  return {
    brokers: hasOneCluster ? readBrokerCount(text, countMatches[0]) : undefined,
    defaults: listServiceDefaults(source, isExpress),
    isPartial: true,
    msk: isExpress ? 'express' : 'standard',
    ownDefaults: ['default.replication.factor', 'min.insync.replicas', 'unclean.leader.election.enable'],
  }
}

function readBrokerCount(text: string, match: RegExpExecArray): Fact<number> | undefined {
  const [, count] = match
  return createBrokerCountFact(Number(count), `Line ${lineNumberAt(text, match.index)} sets the number.`)
}

/** Returns the settings that the service gives its brokers, as far as their values are known. */
function listServiceDefaults({ text, options }: Source, isExpress: boolean): Default[] {
  const defaults: Default[] = []
  // MSK sets the mode itself. If the user checks the file against Kafka 4, which has no ZooKeeper, the cluster would
  // use KRaft. The address below is a stand-in, which only tells the checks the mode.
  const hasZooKeeper = VERSION_WITH_ZOOKEEPER.test(text) && compareVersions(options.kafka ?? '3', '4') < 0
  if (hasZooKeeper) defaults.push({ key: 'zookeeper.connect', value: 'host:2181', source: SERVICE_NAME, hidden: true })
  if (isExpress) {
    for (const [key, value] of Object.entries(expressValues)) defaults.push({ key, value, source: SERVICE_NAME })
  }
  return defaults
}

/**
 * Adds an empty setting that stands for the brokers, if the file has a cluster but no setting for it. Such a cluster
 * still has brokers, with the values of the service.
 */
export function withImpliedBroker(pairs: Pair[], msk: Deployment): Pair[] {
  const hasBrokerSetting = pairs.some(({ component }) => component === 'broker')
  if (!msk.brokers || hasBrokerSetting) return pairs
  const deployment = { ...msk, runs: shown('broker', 'The file has a cluster of Amazon MSK.') }
  return [...pairs, { key: '', written: '', value: '', line: 1, format: 'properties', scope: SERVICE_NAME, deployment }]
}
