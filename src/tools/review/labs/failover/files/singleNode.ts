// Recognizes the file of a cluster with a single node, such as the server.properties that comes with Kafka.
//
// Such a file names one controller or one ZooKeeper server, and gives the offsets topic one replica. A topic cannot have
// more replicas than there are brokers, so the usual 6 brokers and 3 replicas would describe another system.

import { CONTROLLER_ADDRESSES, ZOOKEEPER_ADDRESSES } from '../../../../../base/kafka/settings/effects.ts'
import { setNodeCount } from '../../../../../base/scenario/edit/edit.ts'
import type { Scenario } from '../../../../../base/scenario/scenario.ts'
import { keys } from '../../../../../simulation/cluster/input/settingKeys.ts'
import type { Remarks } from './remarks.ts'
import { isOnlyBroker, VOTERS, withWorkload } from './servers.ts'
import type { Source } from './sources.ts'

const QUORUM_KEYS = [VOTERS, CONTROLLER_ADDRESSES, ZOOKEEPER_ADDRESSES]
/** A value above 1 for any of these needs several brokers. */
const REPLICA_KEYS = ['replication.factor', 'default.replication.factor', keys.minIsr]
const CLUSTER_SIZES = ['nodes', 'zones', 'replicas']

/** Returns the file of the only node. Returns undefined if the user or another file has stated a size of the cluster. */
export function findSingleNode(sources: readonly Source[], omitted: readonly string[]): Source | undefined {
  if (!CLUSTER_SIZES.every((id) => omitted.includes(id))) return undefined
  const [server, ...others] = sources.filter(({ config }) => config.component === 'broker')
  if (!server || others.length > 0 || server.owner !== 'broker' || isOnlyBroker(server)) return undefined
  const { brokers } = server.section.context
  if (brokers && (brokers.basis !== 'guess' || brokers.value > 1)) return undefined
  if (sources.some(mayHaveSeveralReplicas)) return undefined

  const { given } = server.config
  const hasQuorumOfOne = QUORUM_KEYS.some((key) => given[key] && !given[key].includes(','))
  return hasQuorumOfOne && Number(given[keys.offsetsReplicas]) === 1 ? server : undefined
}

function mayHaveSeveralReplicas({ config, section }: Source): boolean {
  return REPLICA_KEYS.some((key) => Number(config.given[key]) > 1 || section.unresolved?.includes(key))
}

/** Returns the system with one broker, and tells the user how to describe a larger cluster. */
export function withSingleNode(system: Scenario, { file }: Source, remarks: Remarks): Scenario {
  remarks.note(
    file,
    'This file describes a single broker, so the review assumes default.replication.factor=1. If your cluster is larger, enter its brokers and replicas. The command takes them as --set nodes=3 --set replicas=3.',
  )
  return withWorkload(setNodeCount(system, 1), { replicas: 1, zones: 1, coordinator: 1 })
}
