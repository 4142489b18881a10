// What Terraform's resources for Amazon MSK tell about the brokers.

import { expressValues } from '../../../../base/kafka/platforms.ts'
import { compareVersions } from '../../../../base/kafka/versions.ts'
import { shown } from '../context.ts'
import { type Deployment, lineNumberAt, type Pair, type Source } from '../pair.ts'
import { brokersFact } from './document.ts'

const SOURCE = 'Amazon MSK'
const NODES = /^[ \t]*number_of_broker_nodes[ \t]*=[ \t]*(\d{1,4}[ \t]*(?=$|#|\/\/))?/gm
/** A version with KRaft is 4.0 or later, or ends in `.kraft`. */
const WITH_ZOOKEEPER = /^[ \t]*kafka_versions?[ \t]*=[ \t]*\[?\s{0,40}"[1-3]\.[\d.x]+(tiered)?"/m
/** An instance type, such as `express.m7g.large`. It can be the default of a variable. */
const EXPRESS = /"express\.\w{1,20}\.\w{1,20}"/

/** Undefined if the text configures no cluster. The number of brokers is known only if there is one cluster. */
export function mskDeployment({ text, options }: Source): Deployment | undefined {
  const clusters = [...text.matchAll(NODES)]
  if (clusters.length === 0 && !text.includes('aws_msk_')) return undefined
  const line = lineNumberAt(text, clusters.at(0)?.index ?? 0)
  // MSK sets the mode, so it follows the release that the user chooses.
  const hasZooKeeper = WITH_ZOOKEEPER.test(text) && compareVersions(options.kafka ?? '3', '4') < 0
  const isExpress = EXPRESS.test(text)
  return {
    brokers: clusters.length === 1 ? brokersFact(Number(clusters[0][1]), `Line ${line} sets the number.`) : undefined,
    defaults: [
      ...(hasZooKeeper
        ? [{ key: 'zookeeper.connect', value: 'host:2181', source: SOURCE, hidden: true } as const]
        : []),
      ...Object.entries(isExpress ? expressValues : {}).map(([key, value]) => ({ key, value, source: SOURCE })),
    ],
    isPartial: true,
    msk: isExpress ? 'express' : 'standard',
    ownDefaults: ['default.replication.factor', 'min.insync.replicas', 'unclean.leader.election.enable'],
  }
}

/** A cluster without a configuration still has brokers, with the values of the service. */
export function withImpliedBroker(pairs: Pair[], msk: Deployment): Pair[] {
  if (!msk.brokers || pairs.some(({ component }) => component === 'broker')) return pairs
  const deployment = { ...msk, runs: shown('broker', 'The file has a cluster of Amazon MSK.') }
  return [...pairs, { key: '', written: '', value: '', line: 1, format: 'properties', scope: SOURCE, deployment }]
}
