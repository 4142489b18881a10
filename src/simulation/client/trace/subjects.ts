// The trace writer and subject ids shared by all components of a run.

import type { EventIndex, Subject } from '../../../base/core/trace/trace.ts'
import { TraceWriter } from '../../../base/core/trace/writer.ts'
import type { ClientWorld } from '../input/world.ts'

/** The ids of the subjects that every client run has. */
export const CALLER_SUBJECT = 1
export const CLIENT_SUBJECT = 2

export type TraceContext = {
  readonly writer: TraceWriter
  readonly connection: (node: number) => number
  readonly broker: (host: number) => number
  readonly partition: (partition: number) => number
  /** By the event of each SYN that waits for ARP, when ARP fails, in ms. No event has that time. */
  readonly arpDeadlines?: Map<number, number>
  /** By the event of each loss or retransmission of data, the retransmission timeout before any doubling, in ms. */
  readonly dataTimeouts?: Map<number, number>
  /** The client's list of nodes before its first update. The event of its shuffle has only the first of them. */
  firstNodeList?: readonly number[]
}

/**
 * The subjects are, in order: run, caller, client, each host's connections and broker, then partitions and controller. `full` is
 * called when the event limit is reached.
 */
export function createTraceContext(world: ClientWorld, full: () => void): TraceContext {
  const subjects: Subject[] = [
    { kind: 'run', name: 'run' },
    { kind: 'caller', name: 'caller' },
    { kind: 'client', name: 'client' },
  ]
  const connections = new Map<number, number>()
  const brokers: number[] = []
  world.hosts.forEach((host, index) => {
    for (const node of [host.boot, host.broker]) {
      if (node === undefined) continue
      connections.set(node, subjects.length)
      subjects.push({ kind: 'connection', name: host.name, node, host: index })
    }
    brokers.push(subjects.length)
    subjects.push({ kind: 'broker', name: host.name, host: index })
  })
  const partitions = subjects.length
  for (let p = 0; p < (world.producer?.partitions ?? 0); p++)
    subjects.push({ kind: 'partition', name: `partition ${p}`, partition: p })
  for (const name of world.cluster?.nodes ?? []) subjects.push({ kind: 'node', name })
  if (world.cluster) subjects.push({ kind: 'controller', name: 'controller' })
  const lab = world.cluster?.lab ?? (world.producer || world.apiCall ? 'requests' : 'client')
  return {
    writer: new TraceWriter(lab, subjects, world.eventLimit, full),
    connection: (node) => connections.get(node) as number,
    broker: (host) => brokers[host],
    partition: (partition) => partitions + partition,
    arpDeadlines: new Map(),
    dataTimeouts: new Map(),
  }
}

class DiscardingWriter extends TraceWriter {
  override startEvent(): EventIndex {
    return 0
  }
  override field(): void {}
  override threeFields(): void {}
}

let discarding: TraceContext | undefined

/** For a client whose polls and packets are no part of the trace. */
export function withoutTrace(): TraceContext {
  discarding ??= { writer: new DiscardingWriter('', []), connection: () => 0, broker: () => 0, partition: () => 0 }
  return discarding
}
