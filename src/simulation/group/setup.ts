// What each lab does to set up a group.

import { scaleToInt, uniform } from '../../base/core/random.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { Coordinator, CoordinatorContext, GroupContext, Offsets } from './context.ts'
import { ClassicCoordinator } from './coordinator/classic.ts'
import { ConsumerProtocolCoordinator } from './coordinator/consumerProtocol.ts'
import { type FaultTargets, GroupFaults } from './faults.ts'
import type { GroupWorld } from './input/world.ts'

export function emptyOffsets({ partitions }: GroupWorld): Offsets {
  const byPartition = (): Float64Array => new Float64Array(partitions)
  return {
    committed: byPartition(),
    committedAt: byPartition(),
    delivered: byPartition(),
    repeated: byPartition(),
    processed: byPartition(),
    unfinished: new Set(),
  }
}

export function seededDraws({ seed, consumers }: GroupWorld): GroupContext['draw'] {
  const counts = consumers.map(() => new Map<string, number>())
  return (consumer, name, bound) => {
    const nth = counts[consumer].get(name) ?? 0
    counts[consumer].set(name, nth + 1)
    return scaleToInt(uniform(seed, `consumer ${consumer}`, name, nth), bound)
  }
}

export const createCoordinator = (context: CoordinatorContext): Coordinator =>
  context.world.config.protocol === 'consumer'
    ? new ConsumerProtocolCoordinator(context)
    : new ClassicCoordinator(context)

/** Schedules the faults, and forms a stable group of the consumers that run at the start. */
export function startGroup(group: FaultTargets, runEvent: EventIndex): void {
  const faults = new GroupFaults(group, runEvent)
  const running = [...group.consumers.keys()].filter((index) => faults.hasStarted(index))
  const { rejectsSession, lacksOffsetsTopic } = group.world
  const memberships = group.coordinator.start(rejectsSession || lacksOffsetsTopic ? [] : running, runEvent)
  for (const [n, index] of running.entries()) group.consumers[index].start(runEvent, memberships[n])
}
