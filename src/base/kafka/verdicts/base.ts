// A configuration is often a fragment. This file decides what is known about the settings that it leaves out.

import { VOTERS } from './addresses.ts'
import type { GivenConfig, Settings } from './types.ts'

const ROLES = 'process.roles'
const ZOOKEEPER = 'zookeeper.connect'

const kraft = (roles: string, voter: number): Settings => ({
  [ROLES]: roles,
  'node.id': '1',
  [VOTERS]: `${voter}@host:9093`,
  listeners: roles.replace('broker', 'PLAINTEXT://host:9092').replace('controller', 'CONTROLLER://host:9093'),
  'controller.listener.names': 'CONTROLLER',
})

/** The values that rules read. Without a base, no value is assumed, so none can conflict with a given one. */
const bases: { readonly [base in NonNullable<GivenConfig['base']>]: Settings } = {
  plain: { 'bootstrap.servers': 'host:9092' },
  zk: { 'broker.id': '1', [ZOOKEEPER]: 'host:2181' },
  kraft: kraft('broker,controller', 1),
  'kraft-broker': kraft('broker', 2),
  'kraft-controller': kraft('controller', 1),
}

/** The given settings over those of the base, and the keys that are known to be missing. */
export function withBase(config: GivenConfig): { readonly given: Settings; readonly unset: readonly string[] } {
  const { base, component } = config
  const removed = config.unset ?? []
  const assumed = Object.entries(base && component !== 'topic' ? bases[base] : {}).filter(
    ([key]) => !removed.includes(key),
  )
  const given = { ...Object.fromEntries(assumed), ...config.given }
  const implied = findImpliedMissingKeys(base, given)
  const isGiven = (key: string): boolean => key in given || (key === 'node.id' && 'broker.id' in given)
  return { given, unset: [...removed, ...implied].filter((key) => !isGiven(key)) }
}

/** A server with ZooKeeper has no roles unless it names them, and a server with KRaft has no ZooKeeper. */
function findImpliedMissingKeys(base: GivenConfig['base'], given: Settings): readonly string[] {
  if (base === 'zk' || ZOOKEEPER in given) return [ROLES]
  return base?.startsWith('kraft') ? [ZOOKEEPER] : []
}
