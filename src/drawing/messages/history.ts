// All that the Messages view could draw of one variant. Times are in ms.
//
// The participants, the messages and the timers are those of the cluster view.

import type { Run } from '../../analysis/results/run.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import type { Range } from '../../base/core/range.ts'
import { type EventIndex, subjectAt, type Trace } from '../../base/core/trace/trace.ts'
import { buildCluster } from '../cluster/build.ts'
import type { ClusterMessage, ClusterNode } from '../cluster/cluster.ts'
import type { TimerInRun } from '../cluster/periods.ts'

/** The time for which a node holds a request before it responds. `label` says how long it may: `waits up to 500 ms`. */
export type Hold = Range & { readonly node: string; readonly label: string; readonly event: EventIndex }

export type MessageHistory = {
  readonly variant: number
  readonly trace: Trace
  readonly nodes: readonly ClusterNode[]
  /** In the order in which they are sent. */
  readonly messages: readonly ClusterMessage[]
  readonly messagesByEvent: ReadonlyMap<EventIndex, readonly ClusterMessage[]>
  readonly timers: readonly TimerInRun[]
  readonly holds: readonly Hold[]
}

export const bySendTime = (a: ClusterMessage, b: ClusterMessage): number => a.sentAt - b.sentAt || a.event - b.event

/** Returns the history of a variant. `group` has the periods of its timers. */
export function historyOf(run: Run, variant: number, group: LaneGroup): MessageHistory {
  const { nodes, timers, holds, ...cluster } = buildCluster(run, variant, group)
  const messages = cluster.messages.filter(({ from, to }) => from !== to).sort(bySendTime)
  const trace = run.traces[variant]
  return {
    variant,
    trace,
    nodes,
    messages,
    messagesByEvent: groupBy(messages, ({ event }) => event),
    timers,
    holds: holds.flatMap(({ over, ...hold }) => {
      const node = participantOf(nodes, trace.subjects[over].name)
      return node === undefined ? [] : { ...hold, node }
    }),
  }
}

/** Returns the names of the processes that a participant stands for, besides itself. */
export const processesOf = ({ withTimersOf, members = [] }: ClusterNode): readonly string[] =>
  withTimersOf ?? members.map(({ name }) => name)

/** Returns the name of the participant that is a process, or stands for it. */
export function participantOf(nodes: readonly ClusterNode[], process: string | undefined): string | undefined {
  if (process === undefined) return undefined
  const own = nodes.find(({ name }) => name.toLowerCase() === process.toLowerCase())
  return (own ?? nodes.find((node) => processesOf(node).includes(process)))?.name
}

/** Returns the participant of an event. The parts of a client, such as its connections, belong to the first one. */
export function participantAt({ trace, nodes }: MessageHistory, event: EventIndex): string {
  const subject = event < 0 ? undefined : subjectAt(trace, event)
  const process = subject?.kind === 'connection' ? undefined : subject?.name
  return participantOf(nodes, process) ?? nodes[0].name
}
