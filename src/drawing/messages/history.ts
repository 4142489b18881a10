// What the Messages view can draw of one variant. Times are in ms.
//
// The participants and the messages are those of the cluster view, which has them from the same sequence as the Mermaid
// export. The timers are those of the cluster view too.

import type { Run } from '../../analysis/results/run.ts'
import { isReply, nameOfMessage } from '../../analysis/results/sequence.ts'
import { resultChainOf } from '../../analysis/results/story/resultChain.ts'
import { askedRowsOf } from '../../analysis/results/values.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { labelText } from '../../base/core/lanes/label.ts'
import { type Lane, type LaneGroup, type Tone, type Track, tones } from '../../base/core/lanes/lane.ts'
import type { Range } from '../../base/core/range.ts'
import { causeOf, subjectAt, type Trace, timeOfRow } from '../../base/core/trace/trace.ts'
import { buildCluster } from '../cluster/build.ts'
import type { ClusterMessage, ClusterNode } from '../cluster/cluster.ts'
import { routineWithin, type TimerInRun } from '../cluster/periods.ts'

/** A time at a participant, such as a state or a request that it holds. */
export type Period = Range & {
  readonly node: string
  /** The whole text of its label, and the details in that. */
  readonly label: string
  readonly details?: readonly string[]
  readonly tone: Tone
  readonly row: number
}

export type MessageHistory = {
  readonly trace: Trace
  readonly nodes: readonly ClusterNode[]
  /** In the order in which they are sent. */
  readonly messages: readonly ClusterMessage[]
  /** The messages that lead to the variant's result. */
  readonly chain: ReadonlySet<ClusterMessage>
  /** The rows of the events that lead to it. */
  readonly chainRows: ReadonlySet<number>
  /** The times of the events that the question names. */
  readonly moments: readonly number[]
  readonly timers: readonly TimerInRun[]
  readonly holds: readonly Period[]
}

/** `group` has all lanes of the variant. */
export function historyOf(run: Run, variant: number, group: LaneGroup): MessageHistory {
  const trace = run.traces[variant]
  const { nodes, messages, timers } = buildCluster(run, variant, group)
  const asked = askedRowsOf(run, variant)
  // A question that names messages is only about those.
  const namesMessages = messages.some(({ row }) => asked.includes(row))
  const chainRows = namesMessages ? new Set(asked) : resultChainOf(run, variant)
  const moments = [...new Set(asked.map((row) => timeOfRow(trace, row)))]
  // An interval of the question that decides nothing is still drawn once, with the first message that has its name.
  const firstMessageOf = ({ isAsked, isInterval, deciding, label }: TimerInRun): ClusterMessage | undefined =>
    isAsked && isInterval && deciding.size === 0 && !namesMessages
      ? messages.find((message) => nameOfMessage(message).startsWith(label))
      : undefined
  const withDeciding = (timer: TimerInRun): TimerInRun => {
    const first = firstMessageOf(timer)
    // The grip stays on the timeout that has the same setting.
    if (first) return { ...decidingAt([first.sentAt], timer), isInterval: true, input: undefined }
    return namesMessages ? decidingAt(moments, timer) : timer
  }
  return {
    trace,
    nodes,
    messages: messages.toSorted((a, b) => a.sentAt - b.sentAt || a.row - b.row),
    chain: new Set([
      ...messagesInChain(trace, messages, chainRows, { withRequests: !namesMessages }),
      ...timers.flatMap((timer) => firstMessageOf(timer) ?? []),
    ]),
    chainRows,
    moments,
    timers: timers.map((timer) => onSharedCards(withDeciding(timer), nodes)),
    holds: group.lanes.flatMap((lane) => holdsIn(lane, nodeNamed(nodes, lane.name))),
  }
}

/** Only a timer of the question decides, with its periods that expire at these times, or else start at them. */
function decidingAt(moments: readonly number[], timer: TimerInRun): TimerInRun {
  const range = { from: Math.min(...moments), to: Math.max(...moments) }
  const periods = timer.isAsked
    ? timer.periods.flatMap((entry) => [...routineWithin(entry, timer, range), { ...entry, routine: undefined }])
    : []
  const expired = periods.filter(({ end, endedAt }) => end === 'expired' && moments.includes(endedAt))
  const started = periods.filter(({ armedAt }) => moments.includes(armedAt))
  const deciding = new Set(expired.length > 0 ? expired : started)
  // An interval is then the subject, so it is drawn like a timeout. It has the name of the message that it sends.
  const { isInterval, ...timeout } = timer
  return isInterval
    ? { ...timeout, label: `${timer.label} timer`, periods: [...deciding], deciding }
    : { ...timer, periods, deciding }
}

export const processesOf = ({ withTimersOf, members = [] }: ClusterNode): readonly string[] =>
  withTimersOf ?? members.map(({ name }) => name)

/** Moves the periods of each process to the participant that stands for it. */
function onSharedCards(timer: TimerInRun, nodes: readonly ClusterNode[]): TimerInRun {
  const names = new Map(nodes.flatMap((node) => processesOf(node).map((name) => [name, node.name])))
  if (names.size === 0) return timer
  const periods = timer.periods.map((period) => ({ ...period, node: names.get(period.node) ?? period.node }))
  return { ...timer, periods, deciding: new Set(periods.filter((_, n) => timer.deciding.has(timer.periods[n]))) }
}

/** The message that causes an event is at most this many events before it. */
const MAX_STEPS = 4

/** Those of these events or right before them, the requests that these respond to, and all that are lost. */
function messagesInChain(
  trace: Trace,
  messages: readonly ClusterMessage[],
  rows: ReadonlySet<number>,
  { withRequests }: { readonly withRequests: boolean },
): Set<ClusterMessage> {
  const byRow = groupBy(messages, ({ row }) => row)
  const behind = (row: number, steps = MAX_STEPS): readonly ClusterMessage[] =>
    row < 0 || steps < 0 ? [] : (byRow.get(row) ?? behind(causeOf(trace, row), steps - 1))
  const own = [...rows].flatMap((row) => behind(row))
  const requests = own.flatMap((message) =>
    withRequests && isReply(message) ? behind(causeOf(trace, message.row)) : [],
  )
  return new Set([...own, ...requests, ...messages.filter(({ isLost }) => isLost)])
}

/** A client, a controller or a coordinator talks to several servers or members. */
export const isHub = ({ place }: ClusterNode): boolean => place !== 'middle' && place !== 'around'

const nodeNamed = (nodes: readonly ClusterNode[], name: string): ClusterNode | undefined =>
  nodes.find((node) => node.name.toLowerCase() === name.toLowerCase())

/** The participant of an event. The parts of a client, such as its connections, belong to the first one. */
export function nodeOfRow({ trace, nodes }: Pick<MessageHistory, 'trace' | 'nodes'>, row: number): string {
  const subject = row < 0 ? undefined : subjectAt(trace, row)
  return ((subject && subject.kind !== 'connection' && nodeNamed(nodes, subject.name)) || nodes[0]).name
}

const periodOf = ({ labels }: Lane, track: Track, i: number, node: string): Period => ({
  node,
  from: track.from[i],
  to: track.to[i],
  label: labelText(labels[track.label[i]]),
  details: labels[track.label[i]].details,
  tone: tones[track.tone[i]],
  row: track.row[i],
})

const holdsIn = (lane: Lane, node: ClusterNode | undefined): Period[] =>
  lane.tracks.flatMap((track) =>
    node && track.within ? Array.from(track.from, (_, i) => periodOf(lane, track, i, node.name)) : [],
  )
