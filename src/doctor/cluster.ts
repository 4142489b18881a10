// What a file tells about the cluster.

import type { GivenConfig } from '../kafka/verdicts/types.ts'
import type { Configuration } from './check.ts'

/** The broker in the same file, or else one of the same release with default settings. */
export const brokerFor = ({ kafka, others }: Configuration): GivenConfig =>
  others.find(({ component }) => component === 'broker') ?? { component: 'broker', kafka, given: {} }

/** A file without process.roles may be a fragment of any server's configuration. */
export const mayHaveRole = ({ given }: GivenConfig, role: 'broker' | 'controller'): boolean =>
  (given['process.roles'] || role).includes(role)

export const usesZooKeeper = ({ given }: GivenConfig): boolean =>
  'zookeeper.connect' in given && !given['process.roles']
