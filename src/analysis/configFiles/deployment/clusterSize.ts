// Counts the brokers that a file of Compose or Kubernetes starts, so that a replication factor can be checked against
// that number. For example, three services with the same KAFKA_CONTROLLER_QUORUM_VOTERS are one cluster of 3 brokers,
// and so is one StatefulSet with `replicas: 3`.
//
// A server is a container that runs Kafka as a broker, a controller or both. A count is NaN if the file does not tell
// it. The names of a container's `variables` lack the prefix `KAFKA_`.

import { groupBy } from '../../../base/core/groupBy.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { Container } from './containers.ts'
import { createBrokerCountFact, type DocumentPart, parseLeafCount } from './document.ts'

/** Returns the containers, the servers first. Each server gets the number of brokers in its cluster, if that is known. */
export function withClusterSizes(containers: readonly Container[]): DocumentPart[] {
  const allServers = containers.filter(isServer)
  const clusters = [...groupBy(allServers, identifyCluster).values()]
  const hasSeveralClusters = clusters.length > 1
  const isGroupingUnclear = hasSeveralClusters && mayBeOneCluster(allServers)

  // There are three outcomes: a certain count, a count with a doubt, which makes it a guess, and no count at all.
  const countedServers = clusters.flatMap((servers) => {
    const isCountable = !isGroupingUnclear && !hasOtherHosts(servers, containers)
    const count = isCountable ? countWithRole(servers, 'broker') : Number.NaN
    const doubt = hasSeveralClusters ? 'The servers seem to form several clusters.' : findDoubtAboutCount(servers)
    const brokers = createBrokerCountFact(count, `The file starts ${formatCount(count, 'broker')}.`, doubt)
    return servers.map((server) => ({ ...server, deployment: { ...server.deployment, brokers } }))
  })
  return [...countedServers, ...containers.filter((container) => !isServer(container))]
}

function isServer({ deployment }: Container): boolean {
  return deployment.runs !== undefined && deployment.runs !== 'application'
}

/** Returns a text that is the same for the servers of one cluster: their controllers or ZooKeeper servers, sorted. */
function identifyCluster({ variables }: Container): string {
  const addresses = variables.get('CONTROLLER_QUORUM_VOTERS') ?? variables.get('ZOOKEEPER_CONNECT') ?? ''
  return addresses.split(',').map(withoutLocalHost).sort().join()
}

/**
 * Turns the voter `1@localhost:9093` into `1`, so that its local host and port are not compared. Any other address is
 * only trimmed.
 */
function withoutLocalHost(address: string): string {
  return address.trim().replace(/@.*/, (host) => (/localhost|127\.0\.0\.1/.test(host) ? '' : host))
}

/** Returns whether all servers use ZooKeeper and have different IDs. They may then name different servers of one ensemble. */
function mayBeOneCluster(servers: readonly Container[]): boolean {
  const allUseZooKeeper = servers.every(({ variables }) => variables.has('ZOOKEEPER_CONNECT'))
  const brokerIds = new Set(servers.map(({ variables }) => variables.get('BROKER_ID')))
  return allUseZooKeeper && brokerIds.size === servers.length
}

/** Returns whether the servers name voters or a ZooKeeper ensemble that the file does not start, as in a file for one host. */
function hasOtherHosts(servers: readonly Container[], allContainers: readonly Container[]): boolean {
  const [server] = servers
  if (servers.length === 1 && isTemplateForEachNode(server)) return true

  // With KRaft, a voter that is not among the file's controllers must run somewhere else.
  const addressCount = identifyCluster(server).split(',').length
  if (server.variables.has('CONTROLLER_QUORUM_VOTERS')) return addressCount > countWithRole(servers, 'controller')

  // The rest is about ZooKeeper. In Kubernetes, that is usually a resource of its own, so its absence shows nothing. In
  // Compose, an outside ensemble of several servers or the host's network suggests brokers on other hosts.
  if (kubernetesKind(server)) return false
  const startsZooKeeper = allContainers.some(({ image }) => image.includes('zookeeper'))
  if (startsZooKeeper) return false
  const isOnHostNetwork = server.fields.has('network_mode') && server.variables.has('ZOOKEEPER_CONNECT')
  return addressCount > 1 || isOnHostNetwork
}

/** Returns whether a single server has a placeholder such as `KAFKA_NODE_ID: ${ID}`, which is filled in once for each node. */
function isTemplateForEachNode(server: Container): boolean {
  const { variables } = server
  const isPlaceholder = (name: string): boolean => variables.has(name) && variables.get(name) === undefined
  return countReplicas(server) === 1 && ['NODE_ID', 'BROKER_ID', 'CONTROLLER_QUORUM_VOTERS'].some(isPlaceholder)
}

/** Adds up the replicas of the servers that have this role. A server whose roles are not stated counts for each role. */
function countWithRole(servers: readonly Container[], role: 'broker' | 'controller'): number {
  let count = 0
  for (const server of servers) {
    const roles = server.variables.get('PROCESS_ROLES')
    if (!roles || roles.includes(role)) count += countReplicas(server)
  }
  return count
}

/** Returns how many copies of a container run. A DaemonSet has one on each machine, so its number is not known. */
function countReplicas(container: Container): number {
  const { document, path } = container
  const kind = kubernetesKind(container)
  if (kind === 'DaemonSet') return Number.NaN
  const replicas = kind
    ? document.at('spec.replicas')
    : (document.at('deploy.replicas', path) ?? document.at('scale', path))
  return replicas ? parseLeafCount(replicas) : 1
}

/** Returns a sentence that says why the cluster may have other brokers than these, or undefined if nothing suggests that. */
function findDoubtAboutCount(servers: readonly Container[]): string | undefined {
  const hasField = (name: string): boolean => servers.some(({ fields }) => fields.has(name))
  if (servers.some(isPartOfOtherFile)) return 'The file is only a part of a deployment.'
  if (hasField('env_file') || hasField('envFrom')) return 'A server takes variables from another file.'
  if (hasField('profiles')) return 'Profiles decide which servers start.'
  if (servers.some(isOnlyGuessedServer)) return 'A script decides whether a container starts a broker.'
  if (servers.some(hasUnknownRoles)) return 'The roles of a server are not in the file.'
  if (servers.some(isResourceOtherThanStatefulSet)) return 'Other files may add brokers.'
  if (servers.some(isServiceWithoutBrokerId)) return 'A service has no broker ID, so you may run several copies of it.'
  return undefined
}

function isPartOfOtherFile({ image, fields, document }: Container): boolean {
  const lacksImage = !image && !fields.has('build')
  return lacksImage || fields.has('extends') || document.at('include') !== undefined
}

function isOnlyGuessedServer({ deployment: { runs } }: Container): boolean {
  return runs !== 'application' && runs?.basis === 'guess'
}

function hasUnknownRoles({ variables }: Container): boolean {
  return variables.has('PROCESS_ROLES') && !variables.get('PROCESS_ROLES')
}

function isResourceOtherThanStatefulSet(server: Container): boolean {
  const kind = kubernetesKind(server)
  return Boolean(kind) && kind !== 'StatefulSet'
}

function isServiceWithoutBrokerId(server: Container): boolean {
  const isComposeService = !kubernetesKind(server)
  return isComposeService && server.variables.has('ZOOKEEPER_CONNECT') && !server.variables.has('BROKER_ID')
}

/** Returns the kind of the container's resource, such as `StatefulSet`. A service of Compose has none. */
function kubernetesKind({ document }: Container): string | undefined {
  return document.at('kind')?.value
}
