// Finds the maps with Kafka's settings in the resources of Strimzi, an operator for Kubernetes (io.strimzi.api.kafka.model).
//
// Each kind of resource has them in its own place. For example, a resource with `kind: Kafka` has the settings of its
// brokers below `spec.kafka.config`. Their number is in `spec.kafka.replicas`, or in the resources of the kind
// `KafkaNodePool`. Each resource is one document of the YAML file.

import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { compareVersions } from '../../../base/kafka/versions.ts'
import { type Fact, shown } from '../context.ts'
import type { Deployment } from '../pair.ts'
import type { Default } from '../types.ts'
import { createBrokerCountFact, type Document, type DocumentPart, parseLeafCount } from './document.ts'
import { findReleaseByVersion } from './image.ts'

/** Where the other kinds, such as KafkaBridge, have the settings of their clients. */
const CLIENT_MAPS: readonly { readonly path: string; readonly component: ConfigComponent }[] = [
  { path: 'spec.producer.config', component: 'producer' },
  { path: 'spec.consumer.config', component: 'consumer' },
  { path: 'spec.adminClient.config', component: 'admin' },
]

/** Returns whether a document is a resource of Strimzi. Other operators have the same kinds, but another `apiVersion`. */
export function isStrimzi(document: Document): boolean {
  if (!readKind(document).startsWith('Kafka')) return false
  const apiVersion = document.at('apiVersion')?.value
  return apiVersion === undefined || apiVersion.includes('strimzi')
}

/** Returns a part for each map of a resource that holds settings for Kafka. */
export function strimziParts(resource: Document, allDocuments: readonly Document[]): DocumentPart[] {
  switch (readKind(resource)) {
    case 'Kafka':
      return [createPart(resource, 'spec.kafka.config', describeCluster(resource, allDocuments))]
    case 'KafkaTopic':
      return [createPart(resource, 'spec', { runs: citeResource(resource, 'topic') })]
    case 'KafkaConnect':
      // Only a worker has plugin.path. Implying that key makes the reader of Connect take the map for a worker's.
      return [createConnectPart(resource, { key: 'plugin.path', value: '' })]
    case 'KafkaConnector':
      return [createConnectPart(resource, { key: 'connector.class', value: resource.at('spec.class')?.value })]
    case 'KafkaMirrorMaker2':
      return findMirrorMakerParts(resource)
    default:
      return findClientParts(resource)
  }
}

/** Returns the kind of a resource, or ''. A pasted fragment has none, but is a cluster if it starts with `spec.kafka`. */
function readKind(document: Document): string {
  const kind = document.at('kind')?.value
  if (kind !== undefined) return kind
  const startsWithCluster = document.leaves[0]?.path.slice(0, 2).join() === 'spec,kafka'
  return startsWithCluster ? 'Kafka' : ''
}

function createPart(resource: Document, dottedPath: string, deployment: Deployment): DocumentPart {
  return {
    document: resource,
    path: dottedPath.split('.'),
    line: findKindLine(resource),
    deployment: { framework: citeResource(resource, 'strimzi'), kafka: findRelease(resource), ...deployment },
  }
}

/** Returns the part for a worker or a connector. `implies` is a setting that is read as if it were in the map. */
function createConnectPart(resource: Document, implies: NonNullable<DocumentPart['implies']>): DocumentPart {
  return { ...createPart(resource, 'spec.config', { framework: citeResource(resource, 'connect') }), implies }
}

/**
 * Returns a part for each map called `config`. The connector of the first mirror always gets one, because its clients
 * exist even without a setting.
 */
function findMirrorMakerParts(resource: Document): DocumentPart[] {
  const paths = new Set<string>()
  for (const { path } of resource.leaves) {
    const configPath = /^spec\..*?\bconfig\b/.exec(path.join('.'))?.[0]
    if (configPath) paths.add(configPath)
  }
  paths.add('spec.mirrors.0.sourceConnector.config')
  return [...paths].map((path) => ({
    ...createPart(resource, path, { framework: citeResource(resource, 'mirror-maker') }),
    implies: { key: 'connector.class', value: 'MirrorSourceConnector' },
  }))
}

function findClientParts(resource: Document): DocumentPart[] {
  const usedMaps = CLIENT_MAPS.filter(({ path }) => resource.leaves.some((leaf) => leaf.path.join('.') === path))
  return usedMaps.map(({ path, component }) => createPart(resource, path, { runs: citeResource(resource, component) }))
}

/** Returns the size and the layout of a cluster, and the settings that the operator writes for it. */
function describeCluster(cluster: Document, allDocuments: readonly Document[]): Deployment {
  const pools = findNodePools(cluster, allDocuments)
  const controllers = countReplicas('controller', pools)
  const combinedNodes = pools.some(
    (pool) => countReplicas('broker', [pool]) > 0 && countReplicas('controller', [pool]) > 0,
  )
  // A pasted fragment has no `kind`, and may just leave out the rack. Only a whole resource shows that there is none.
  const isWholeResource = cluster.at('kind') !== undefined
  return {
    runs: citeResource(cluster, 'broker'),
    brokers: countBrokers(cluster, pools),
    defaults: listOperatorSettings(cluster, controllers),
    layout: controllers > 0 ? { controllers, combinedNodes } : undefined,
    lacksRack: isWholeResource && !cluster.at('spec.kafka.rack.topologyKey'),
  }
}

/** Returns the node pools whose label names this cluster, and those without that label. */
function findNodePools(cluster: Document, allDocuments: readonly Document[]): Document[] {
  const clusterName = cluster.at('metadata.name')?.value
  return allDocuments.filter((document) => {
    if (readKind(document) !== 'KafkaNodePool') return false
    const label = document.at('metadata.labels.strimzi.io/cluster')?.value
    return label === undefined || label === clusterName
  })
}

/** Adds up the replicas of the pools that have this role. The sum is NaN if one of those numbers is not known. */
function countReplicas(role: 'broker' | 'controller', pools: readonly Document[]): number {
  const poolsWithRole = pools.filter((pool) => pool.at('spec.roles')?.value?.includes(role))
  return poolsWithRole.reduce((sum, pool) => sum + parseLeafCount(pool.at('spec.replicas')), 0)
}

function countBrokers(cluster: Document, pools: readonly Document[]): Fact<number> | undefined {
  const usesPools = pools.length > 0 || cluster.at('metadata.annotations.strimzi.io/node-pools')?.value === 'enabled'
  if (usesPools)
    return createBrokerCountFact(
      countReplicas('broker', pools),
      'The node pools with the broker role have this many replicas.',
    )
  const replicas = cluster.at('spec.kafka.replicas')
  return createBrokerCountFact(parseLeafCount(replicas), `Line ${replicas?.line} sets the replicas.`)
}

/** Returns stand-ins for the settings with which the operator selects ZooKeeper or KRaft. */
function listOperatorSettings(cluster: Document, controllers: number): Default[] {
  const standIn = (key: string, value: string): Default => ({ key, value, source: 'Strimzi', hidden: true })
  if (usesZooKeeper(cluster)) return [standIn('zookeeper.connect', 'host:2181')]
  const settings = [standIn('process.roles', 'broker,controller')]
  if (controllers === 1) settings.push(standIn('controller.quorum.voters', '1@host:9093'))
  return settings
}

function usesZooKeeper(cluster: Document): boolean {
  const hasZooKeeperSpec = cluster.leaves.some(({ path }) => path[0] === 'spec' && path[1] === 'zookeeper')
  const isKraftEnabled = cluster.at('metadata.annotations.strimzi.io/kraft')?.value === 'enabled'
  const isBeforeKafka4 = compareVersions(findRelease(cluster)?.value ?? '3', '4') < 0
  return hasZooKeeperSpec && !isKraftEnabled && isBeforeKafka4
}

function findRelease(resource: Document): Fact<string> | undefined {
  const version = resource.at('spec.kafka.version') ?? resource.at('spec.version')
  const release = findReleaseByVersion(version?.value ?? '')
  return release ? shown(release, `Line ${version?.line} names the release.`) : undefined
}

/** Returns a value together with the sentence that gives the resource as its evidence. */
function citeResource<const Value>(resource: Document, value: Value): Fact<Value> {
  return shown(value, `Line ${findKindLine(resource)} names a resource of Strimzi.`)
}

function findKindLine(resource: Document): number {
  return resource.at('kind')?.line ?? 1
}
