import type { Node } from '../../../base/scenario/declared/nodes.ts'
import type { Workload } from '../../../base/scenario/scenario.ts'

/** Updates a workload after brokers were removed. `moved` returns a broker's new index. */
export const withNodesMoved = (
  workload: Workload,
  moved: (node: number) => number,
  nodes: readonly Node[],
): Workload =>
  'node' in workload ? { ...workload, node: replacementNode(workload, moved(workload.node), nodes) } : workload

/**
 * The broker that the workload refers to after a removal. Falls back to the last broker, or to the last bootstrap
 * server if the workload needs one.
 */
function replacementNode({ kind }: Workload, node: number, rest: readonly Node[]): number {
  const last = Math.min(node, rest.length - 1)
  if (kind === 'leader' || rest[last]?.bootstrap) return last
  return rest.findLastIndex(({ bootstrap }) => bootstrap)
}
