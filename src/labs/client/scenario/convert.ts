// From a question about connections to the same one about requests, and back.

import type { Component } from '../../../kafka/settings/types.ts'
import { setView, setWorld } from '../../../scenario/edit/edit.ts'
import { limits, type Node, type Scenario, type Workload, type World } from '../../../scenario/scenario.ts'
import { componentOf } from '../../lab.ts'
import { isClientWorkload, isRequestWorkload } from './types.ts'

const clientLabNames: readonly string[] = ['client', 'requests']

/**
 * Asks the same of the other lab of a client: brokers, faults and variants stay, and the application does what that lab is about. The
 * records of the client lab's question go one to each broker, or to the leader that it asks for. Of a quorum or a partition nothing is the same.
 */
export function convertToLab(scenario: Scenario, lab: string): Scenario {
  if (scenario.lab === lab || !clientLabNames.includes(lab) || !isClientWorkload(scenario.world.workload))
    return scenario
  const { world } = scenario
  const workload = lab === 'requests' ? toRequestWorkload(world) : toConnectionWorkload(world)
  return setView(setWorld({ ...scenario, lab }, { workload }), undefined)
}

/** Lets the application of the requests lab be that of another client. Its call is a fresh one, and so are the records of a producer. */
export function setClient(scenario: Scenario, client: Exclude<Component, 'controller' | 'topic'>): Scenario {
  if (componentOf(scenario.world.workload) === client) return scenario
  const { world } = scenario
  const known = 'known' in world.workload && world.workload.known
  const workload: Workload =
    client === 'producer' ? toRequestWorkload({ ...world, workload: { kind: 'send' } }) : { kind: client, known }
  return setView(setWorld(scenario, { workload }), undefined)
}

function toRequestWorkload({ nodes, workload }: World): Workload {
  if (isRequestWorkload(workload)) return workload
  const partitions = Math.min(nodes.length, limits.partitions)
  const topicKnown = workload.kind === 'leader'
  const to = workload.kind === 'leader' ? { partition: workload.node % partitions } : { count: partitions }
  return { kind: 'produce', partitions, topicKnown, calls: [{ at: 0, what: 'send', ...(partitions > 1 && to) }] }
}

function toConnectionWorkload({ nodes, workload }: World): Workload {
  if (!isRequestWorkload(workload)) return workload
  if (workload.kind !== 'produce') return { kind: 'known' in workload && workload.known ? 'refresh' : 'send' }
  const first = workload.calls.find((call) => call.what === 'send')
  return workload.topicKnown ? { kind: 'leader', node: (first?.partition ?? 0) % nodes.length } : { kind: 'send' }
}

/** A workload once brokers were removed. `moved`: where a broker is now. */
export const withNodesMoved = (
  workload: Workload,
  moved: (node: number) => number,
  nodes: readonly Node[],
): Workload =>
  'node' in workload ? { ...workload, node: replacementNode(workload, moved(workload.node), nodes) } : workload

/** The broker that a workload is about once `node` may be gone: the last one, of bootstrap servers where it must be one. */
function replacementNode({ kind }: Workload, node: number, rest: readonly Node[]): number {
  const last = Math.min(node, rest.length - 1)
  if (kind === 'leader' || rest[last]?.bootstrap) return last
  return rest.findLastIndex(({ bootstrap }) => bootstrap)
}
