// What the picture of a step shows.

import type { Step } from '../../analysis/learn/lesson.ts'
import type { ClusterState } from '../../drawing/cluster/state.ts'

/** The state of the cluster, without the parts that the step has not introduced or that give its answer away. */
export const shownState = (
  state: ClusterState,
  { machine, timers }: Pick<Step, 'machine' | 'timers'>,
): ClusterState => ({
  ...state,
  nodes: state.nodes.map(({ facts: _, highWatermark: __, ...node }) => node),
  machine: machine !== undefined && state.machine ? { ...state.machine, triggerRow: -1 } : undefined,
  timers: timers && state.timers?.filter(({ name }) => timers.some((part) => name.includes(part))),
})
