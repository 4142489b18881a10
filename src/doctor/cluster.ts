// What a file tells about the cluster.

import type { GivenConfig } from '../kafka/verdicts/types.ts'
import { compareVersions } from '../kafka/versions.ts'
import type { Configuration } from './check.ts'

/** The assumed time until a partition has a new leader, in ms. */
export const FAILOVER = 15_000

/** The broker in the same file, or else one of the same release with default settings. */
export const brokerFor = ({ kafka, others }: Configuration): GivenConfig =>
  others.find(({ component }) => component === 'broker') ?? { component: 'broker', kafka, given: {} }

/** A file without process.roles may be a fragment of any server's configuration. */
export const mayHaveRole = ({ given }: GivenConfig, role: 'broker' | 'controller'): boolean =>
  (given['process.roles'] || role).includes(role)

const KRAFT_KEY = /^(controller\.quorum|broker\.(heartbeat|session))\./

/** A file that shows neither mode counts as KRaft from 3.3, when that became ready for production. */
export function usesZooKeeper({ kafka, given }: GivenConfig): boolean {
  if (given['process.roles']) return false
  if ('zookeeper.connect' in given) return true
  return compareVersions(kafka, '3.3') < 0 && !Object.keys(given).some((key) => KRAFT_KEY.test(key))
}
