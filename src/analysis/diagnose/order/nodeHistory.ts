// Which nodes a client has reached, and at which it fails afterwards.
//
// "Connection to node 1 could not be established" fits a wrong advertised address and a stopped broker alike. If an
// earlier line has a Fetch in flight to node 1, the address was right. That holds only for the same client, node and
// address, as far as both lines name them. Times decide what is earlier, since some tools put the newest line first.
// A few lines are kept for each node, and the result has no host names or client IDs.

import type { Hit } from '../log/hits.ts'
import type { Found } from '../log/keywords.ts'
import { widened } from '../log/times.ts'
import { type ConnectFailure, logEventOf } from '../logEvents.ts'
import { type NodeLine, nodeLineOf } from './nodeLines.ts'

/** A node at which a connection attempt has failed. The numbers other than `node` are lines. */
export type FailingNode = Pick<NodeLine, 'node' | 'listener'> & {
  readonly failure: ConnectFailure
  readonly failed: number
  /** A working connection before `failed`. */
  readonly reached: number | undefined
  /** A working connection after the last failure. */
  readonly reachedAgain: number | undefined
  /** An attempt that got an IP address, and a later lookup that failed. */
  readonly lostName: readonly [resolved: number, unresolved: number] | undefined
}

export type NodeHistory = {
  readonly failing: readonly FailingNode[]
  /** A client has had a working connection to some node from the metadata. */
  readonly hasReachedAny: boolean
}

/** `lineAt` gives the number of the line that has a character of `text`. */
type JoinedLine = {
  readonly text: string
  readonly keywords: readonly Found[]
  readonly hits: readonly Hit[]
  lineAt(index: number): number
}

type Point = { readonly line: number; readonly time: string | undefined; readonly event: NodeLine['event'] }
type Span = { first: Point; last: Point }
type Connection = Pick<NodeLine, 'clientId' | 'listener'> & {
  node: NodeLine['node']
  address: NodeLine['address']
  readonly spans: { [event in NodeLine['event']]?: Span }
  /** The first failure after the earliest working connection. */
  lost?: Point
}

/** Further connections are ignored, which bounds the time for a line. */
const MAX_CONNECTIONS = 64
/** A node and its address are within this many characters of a line. */
const SEARCHED = 600
/** If the timestamp starts within this many characters, only the text after it is searched. */
const START_OF_LINE = 16
const FAILURES = ['refused', 'timed out', 'unresolved'] as const

function isBefore(a: Point, b: Point): boolean {
  if (!a.time || !b.time || a.time === b.time) return a.line < b.line
  return widened({ first: a.time, last: a.time }, b.time).last === b.time
}

const inOrder = (points: readonly Point[]): Point[] => points.toSorted((a, b) => (isBefore(a, b) ? -1 : 1))
const agree = <T>(a: T | undefined, b: T | undefined): boolean => a === undefined || b === undefined || a === b

const isSame = (known: Connection, { node, address, clientId, listener }: NodeLine): boolean =>
  ((node !== undefined && known.node === node) || (address !== undefined && known.address === address)) &&
  known.listener === listener &&
  agree(known.node, node) &&
  agree(known.address, address) &&
  agree(known.clientId, clientId)

export class NodeHistoryReader {
  private readonly connections: Connection[] = []
  /** By the text after the time. */
  private readonly recent = new Map<string, NodeLine>()
  /** The latest coordinator of each client ID. */
  private readonly coordinators = new Map<string | undefined, NodeLine>()

  /** Lines without timestamps may have been joined wrongly, so this splits them again at each known phrase. */
  readLine({ text, keywords, hits, lineAt }: JoinedLine, time: string | undefined): void {
    let start = 0
    for (const [n, { index }] of keywords.entries()) {
      const [line, next] = [lineAt(index), keywords[n + 1]]
      if (next && lineAt(next.index) === line) continue
      let end = next?.index ?? text.length
      while (next && lineAt(end - 1) === lineAt(next.index)) end--
      const hit = hits.find((each) => each.index >= start && each.index < end)
      this.read(text.slice(start, end), hit && logEventOf(hit.message).connectFailure, line, time)
      start = end
    }
  }

  private read(text: string, failure: ConnectFailure | undefined, line: number, time: string | undefined): void {
    const timeAt = time ? text.indexOf(time) : -1
    const start = time && timeAt >= 0 && timeAt < START_OF_LINE ? timeAt + time.length : 0
    const found = this.cachedLineOf(text.slice(start, start + SEARCHED), failure)
    if (!found) return
    if (found.event === 'discovered') {
      if (this.coordinators.size < MAX_CONNECTIONS) this.coordinators.set(found.clientId, found)
    } else if (found.event === 'joined') {
      const coordinator = this.coordinators.get(found.clientId)
      if (coordinator) this.add(coordinator, { line, time, event: 'reached' })
    } else this.add(found, { line, time, event: found.event })
  }

  end(): NodeHistory {
    return {
      failing: this.connections.flatMap((each) => failingNodeOf(each) ?? []),
      hasReachedAny: this.connections.some(({ spans, listener }) => spans.reached && listener === 'client'),
    }
  }

  /** A client that retries logs the same words again and again. */
  private cachedLineOf(text: string, failure: ConnectFailure | undefined): NodeLine | undefined {
    const known = this.recent.get(text)
    if (known) return known
    const found = nodeLineOf(text, failure)
    if (this.recent.size >= MAX_CONNECTIONS) this.recent.clear()
    if (found) this.recent.set(text, found)
    return found
  }

  private add(found: NodeLine, point: Point): void {
    const { node, address, clientId, listener } = found
    let connection = this.connections.find((known) => isSame(known, found))
    if (!connection) {
      if ((node ?? address) === undefined || this.connections.length >= MAX_CONNECTIONS) return
      connection = { node, address, clientId, listener, spans: {} }
      this.connections.push(connection)
    }
    connection.node ??= node
    connection.address ??= address
    const { spans } = connection
    const span = spans[point.event]
    if (!span) spans[point.event] = { first: point, last: point }
    else if (isBefore(span.last, point)) span.last = point
    else if (isBefore(point, span.first)) span.first = point
    if (!connection.lost && point.event !== 'reached' && spans.reached && isBefore(spans.reached.first, point))
      connection.lost = point
  }
}

function failingNodeOf({ node, listener, spans, lost }: Connection): FailingNode | undefined {
  const { reached, refused, unresolved } = spans
  const failures = inOrder(FAILURES.flatMap((kind) => (spans[kind] ? [spans[kind].first, spans[kind].last] : [])))
  const after = lost ?? failures.find((each) => reached && isBefore(reached.first, each))
  // An address without a node ID can be that of a bootstrap server.
  if (failures.length === 0 || (node === undefined && !after)) return undefined
  const { line, event } = after ?? failures[0]
  return {
    node,
    listener,
    failure: event as ConnectFailure,
    failed: line,
    reached: after && reached && (isBefore(reached.last, after) ? reached.last : reached.first).line,
    reachedAgain: reached && failures.every((each) => isBefore(each, reached.last)) ? reached.last.line : undefined,
    lostName:
      refused && unresolved && isBefore(refused.first, unresolved.first)
        ? [refused.first.line, unresolved.first.line]
        : undefined,
  }
}
