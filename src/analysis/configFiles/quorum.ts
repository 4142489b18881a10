// Tells which servers belong to one cluster, if the user's files have several. The servers of a cluster name the same
// controllers. For example, a broker with `controller.quorum.voters=1@meta:9093` belongs to the controller that has the same
// line, and not to one with `1@standby:9093`.

import { FNV_START, fnvText } from '../../base/core/fnv.ts'
import type { GivenConfig } from '../../base/kafka/verdicts/types.ts'
import type { Pair } from './pair.ts'
import { mayHaveRole } from './serverRoles.ts'

export type ConfigWithQuorum = GivenConfig & { readonly quorum?: readonly number[] | undefined }

const QUORUM_KEYS = ['controller.quorum.voters', 'controller.quorum.bootstrap.servers']
/** Brokers can name different servers of one ensemble, so all that use ZooKeeper count as one cluster. */
const ZOOKEEPER = 'ZooKeeper'

/** Returns a hash for each address of a controller that a server names, because host names are private. */
export function findQuorum(pairs: readonly Pair[]): number[] {
  const lists = pairs.filter(({ key }) => QUORUM_KEYS.includes(key)).map(({ value = '' }) => value)
  const items = lists.flatMap((list) => list.split(',')).filter((item) => item.trim() !== '')
  const addresses = items.map((item) => item.slice(item.indexOf('@') + 1).trim())
  if (pairs.some(({ key }) => key === 'zookeeper.connect')) addresses.push(ZOOKEEPER)
  return addresses.map((address) => fnvText(FNV_START, address))
}

/**
 * Returns `others` without the servers of another cluster than that of `config`. Different addresses alone do not show
 * that, because a controller can call itself `localhost`. So one of the two must also have a whole cluster under its own
 * addresses, and `config` must be left with a broker and a controller.
 */
export function withoutOtherClusters<Config extends ConfigWithQuorum>(
  config: ConfigWithQuorum,
  others: readonly Config[],
): readonly Config[] {
  if (!namesQuorum(config)) return others
  const all = [config, ...others]
  const hasWholeCluster = (server: ConfigWithQuorum): boolean =>
    hasBothRoles(all.filter((other) => shareController(server, other)))
  const isOwnClusterWhole = hasWholeCluster(config)
  const remaining = others.filter((other) => {
    if (!namesQuorum(other) || shareController(config, other)) return true
    return !isOwnClusterWhole && !hasWholeCluster(other)
  })
  return hasBothRoles([config, ...remaining]) ? remaining : others
}

const namesQuorum = ({ quorum = [] }: ConfigWithQuorum): boolean => quorum.length > 0

const shareController = ({ quorum = [] }: ConfigWithQuorum, other: ConfigWithQuorum): boolean =>
  quorum.some((address) => other.quorum?.includes(address))

function hasBothRoles(configs: readonly GivenConfig[]): boolean {
  const servers = configs.filter(({ component }) => component === 'broker')
  const hasRole = (role: 'broker' | 'controller'): boolean => servers.some((server) => mayHaveRole(server, role))
  return hasRole('broker') && hasRole('controller')
}
