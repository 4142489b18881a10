// Inputs of group runs, and queries on their traces.

import { runToEnd } from '../../../src/base/core/engine/simulation.ts'
import { type EventIndex, kindOf, type Trace } from '../../../src/base/core/trace/trace.ts'
import { limits } from '../../../src/base/scenario/limits.ts'
import { behaviorOf } from '../../../src/labs/shared/group/behavior/releases.ts'
import type { GroupConfig, GroupFault, GroupFaultKind, GroupWorld } from '../../../src/simulation/group/input/world.ts'
import { simulateGroup } from '../../../src/simulation/group/standalone/group.ts'

export type FaultEvent = readonly [kind: GroupFaultKind, consumer: number, at: number, until?: number, slower?: number]

export type Setup = Partial<Omit<GroupWorld, 'consumers' | 'faults' | 'config'>> & {
  readonly kafka?: string
  readonly consumers?: number
  readonly isStatic?: boolean
  readonly commitsSync?: boolean
  readonly faults?: readonly FaultEvent[]
  readonly config?: Partial<GroupConfig>
}

export const protocols = ['eager', 'cooperative', 'consumer'] as const

const faultOf = ([kind, consumer, at, until = Infinity, slower = 0]: FaultEvent, index: number): GroupFault => ({
  index,
  kind,
  consumer,
  at,
  until,
  slower: kind === 'slow link' ? slower : 0,
})

/** 3 consumers and 6 partitions with the defaults of Kafka 4.0, unless `setup` differs. */
export function groupWorld(setup: Setup): GroupWorld {
  const { kafka = '4.0', consumers = 3, isStatic, commitsSync = false, faults = [], config, ...rest } = setup
  return {
    seed: 1,
    until: 120_000,
    eventLimit: limits.events,
    latency: 1,
    partitions: 6,
    recordEvery: 100,
    timePerRecord: 1,
    backlog: 0,
    hasListener: true,
    consumers: Array.from({ length: consumers }, (_, instance) => ({ commitsSync, ...(isStatic && { instance }) })),
    faults: faults.map(faultOf).sort((a, b) => a.at - b.at),
    behavior: behaviorOf(kafka),
    config: {
      protocol: 'eager',
      sessionTimeout: 45_000,
      heartbeatInterval: 3000,
      maxPollInterval: 300_000,
      maxPollRecords: 500,
      autoCommitInterval: 5000,
      initialRebalanceDelay: 3000,
      retryBackoff: 100,
      commitTimeout: 60_000,
      ...config,
    },
    ...rest,
  }
}

export const traceOf = (setup: Setup): Trace => runToEnd(simulateGroup(groupWorld(setup))).trace

export const eventsOf = (trace: Trace, ...kinds: number[]): EventIndex[] =>
  [...Array(trace.eventCount).keys()].filter((event) => kinds.includes(kindOf(trace, event)))
