// The world that presets and new scenarios start from.

import type { Fault } from '../../../base/scenario/faults.ts'
import { noClientDefaults, type World } from '../../../base/scenario/scenario.ts'
import { defaultConsumerNode, defaultGroup, type Group } from './types.ts'

/** A world with this many consumers and a one-way latency of 1 ms. */
export function worldWithGroup(consumers: number, group: Partial<Group> = {}, faults: readonly Fault[] = []): World {
  const { kernel, ...client } = noClientDefaults
  const nodes = Array.from({ length: consumers }, (_, i) => defaultConsumerNode(i + 1))
  return { nodes, kernel, latency: 1, ...client, faults, workload: { ...defaultGroup, ...group } }
}
