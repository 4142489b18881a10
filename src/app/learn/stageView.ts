// What the picture of a step shows.

import type { LessonStep } from '../../analysis/learn/lesson.ts'
import type { ClusterMessage } from '../../drawing/cluster/cluster.ts'
import type { ClusterState } from '../../drawing/cluster/state.ts'

export const isAmong = ({ text }: ClusterMessage, names: LessonStep['messages'] = []): boolean =>
  names.some((name) => text.toLowerCase().includes(name.toLowerCase()))

/** The state of the cluster, without the parts that the step has not introduced or that give its answer away. */
export const shownState = (state: ClusterState, { machine, timers, messages }: LessonStep): ClusterState => ({
  ...state,
  nodes: state.nodes.map(({ facts: _, highWatermark: __, ...node }) => node),
  links: state.links.map((link) => ({
    ...link,
    messages: link.messages.filter(({ message }) => isAmong(message, messages)),
  })),
  machine: machine !== undefined && state.machine ? { ...state.machine, triggerRow: -1 } : undefined,
  hasChosenTimers: true,
  timers: timers && state.timers?.filter(({ name }) => timers.some((part) => name.includes(part))),
})
