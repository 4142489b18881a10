// Reads from a log which nodes a client has reached, and at which of them it fails afterwards.
//
// "Connection to node 1 could not be established" fits a wrong advertised address and a stopped broker alike. If an
// earlier line has a Fetch in flight to node 1, the address was right. That holds only for the same client, node and
// address, as far as both lines name them. Times decide what is earlier, since some tools put the newest line first.
// A few lines are kept for each node, and the result has no host names or client IDs.

import type { Hit } from '../log/hits.ts'
import type { Found } from '../log/keywords.ts'
import { widenTimeSpan } from '../log/times.ts'
import { type ConnectFailure, logEventOf } from '../logEvents.ts'
import { type NodeLine, parseNodeLine } from './nodeLines.ts'

/** A node at which a connection attempt has failed. */
export type FailingNode = Pick<NodeLine, 'node' | 'listener'> & {
  readonly failure: ConnectFailure
  /** The line of the first failure after a working connection, or else of the first failure. */
  readonly failed: number
  /** The line of a working connection before that. */
  readonly reached: number | undefined
  /** The line of a working connection after the last failure. */
  readonly reachedAgain: number | undefined
  /** The lines of an attempt that got an IP address, and of a later lookup that failed. */
  readonly lostName: readonly [resolved: number, unresolved: number] | undefined
}

export type NodeHistory = {
  readonly failing: readonly FailingNode[]
  /** A client has had a working connection to some node from the metadata. */
  readonly hasReachedAny: boolean
}

/** Lines that were joined because they look like one wrapped line. */
type JoinedLine = {
  readonly text: string
  /** The known phrases in `text`, and the known messages that they belong to. */
  readonly keywords: readonly Found[]
  readonly hits: readonly Hit[]
  /** Returns the number of the line that has a character of `text`. */
  lineAt(index: number): number
}

/** What one line reports about a connection. */
type Sighting = { readonly line: number; readonly time: string | undefined; readonly event: NodeLine['event'] }
type FirstAndLast = { first: Sighting; last: Sighting }

/** All that the log says about one client's connections to one node. */
type Connection = Pick<NodeLine, 'clientId' | 'listener'> & {
  node: NodeLine['node']
  address: NodeLine['address']
  readonly sightings: { [event in NodeLine['event']]?: FirstAndLast }
  /** The first failure after the earliest working connection. */
  failureAfterSuccess?: Sighting
}

/** Further connections are ignored, which bounds the time for a line. */
const MAX_CONNECTIONS = 64
/** A node and its address are within this many characters of a line. */
const SEARCHED_LENGTH = 600
/** If the timestamp starts within this many characters, only the text after it is searched. */
const MAX_TIMESTAMP_INDEX = 16
const FAILURE_KINDS = ['refused', 'timed out', 'unresolved'] as const

export class NodeHistoryReader {
  private readonly connections: Connection[] = []
  /** A client that retries logs the same words again and again, so recent lines are cached by their text after the time. */
  private readonly parsedLines = new Map<string, NodeLine>()
  /** The line that names the latest coordinator of each client ID. */
  private readonly coordinators = new Map<string | undefined, NodeLine>()

  /** Takes each line in turn. Lines without timestamps may have been joined wrongly, so each with a known phrase is split off again. */
  readLine({ text, keywords, hits, lineAt }: JoinedLine, time: string | undefined): void {
    let start = 0
    for (const [position, keyword] of keywords.entries()) {
      const line = lineAt(keyword.index)
      const nextKeyword = keywords[position + 1]
      const isLastOfItsLine = !nextKeyword || lineAt(nextKeyword.index) !== line
      if (!isLastOfItsLine) continue

      const end = nextKeyword ? findStartOfLine(nextKeyword.index, lineAt) : text.length
      const firstHit = hits.find((hit) => hit.index >= start && hit.index < end)
      const failure = firstHit && logEventOf(firstHit.message).connectFailure
      this.readSingleLine(text.slice(start, end), failure, line, time)
      start = end
    }
  }

  end(): NodeHistory {
    return {
      failing: this.connections.map(toFailingNode).filter((node) => node !== undefined),
      hasReachedAny: this.connections.some(({ sightings, listener }) => sightings.reached && listener === 'client'),
    }
  }

  private readSingleLine(
    text: string,
    failure: ConnectFailure | undefined,
    line: number,
    time: string | undefined,
  ): void {
    const start = findEndOfLeadingTime(text, time)
    const nodeLine = this.parseWithCache(text.slice(start, start + SEARCHED_LENGTH), failure)
    if (!nodeLine) return
    const { event, clientId } = nodeLine
    if (event === 'discovered') {
      if (this.coordinators.size < MAX_CONNECTIONS) this.coordinators.set(clientId, nodeLine)
      return
    }
    if (event === 'joined') {
      // "Successfully joined group" names no node, but shows that the latest coordinator has responded.
      const coordinator = this.coordinators.get(clientId)
      if (coordinator) this.addSighting(coordinator, { line, time, event: 'reached' })
      return
    }
    this.addSighting(nodeLine, { line, time, event })
  }

  private parseWithCache(text: string, failure: ConnectFailure | undefined): NodeLine | undefined {
    const cached = this.parsedLines.get(text)
    if (cached) return cached
    const nodeLine = parseNodeLine(text, failure)
    if (this.parsedLines.size >= MAX_CONNECTIONS) this.parsedLines.clear()
    if (nodeLine) this.parsedLines.set(text, nodeLine)
    return nodeLine
  }

  private addSighting(nodeLine: NodeLine, sighting: Sighting): void {
    const connection =
      this.connections.find((known) => isSameConnection(known, nodeLine)) ?? this.addConnection(nodeLine)
    if (!connection) return
    connection.node ??= nodeLine.node
    connection.address ??= nodeLine.address

    const { sightings } = connection
    const ofSameEvent = sightings[sighting.event]
    if (!ofSameEvent) sightings[sighting.event] = { first: sighting, last: sighting }
    else if (isBefore(ofSameEvent.last, sighting)) ofSameEvent.last = sighting
    else if (isBefore(sighting, ofSameEvent.first)) ofSameEvent.first = sighting

    if (sighting.event === 'reached' || connection.failureAfterSuccess) return
    if (sightings.reached && isBefore(sightings.reached.first, sighting)) connection.failureAfterSuccess = sighting
  }

  private addConnection({ node, address, clientId, listener }: NodeLine): Connection | undefined {
    if (node === undefined && address === undefined) return undefined
    if (this.connections.length >= MAX_CONNECTIONS) return undefined
    const connection: Connection = { node, address, clientId, listener, sightings: {} }
    this.connections.push(connection)
    return connection
  }
}

/** Returns the index in the joined text at which the line with the character `index` starts. */
function findStartOfLine(index: number, lineAt: JoinedLine['lineAt']): number {
  const line = lineAt(index)
  let start = index
  while (lineAt(start - 1) === line) start--
  return start
}

/** Returns the index after the timestamp, or 0 if the line does not start with one. */
function findEndOfLeadingTime(text: string, time: string | undefined): number {
  if (!time) return 0
  const index = text.indexOf(time)
  return index >= 0 && index < MAX_TIMESTAMP_INDEX ? index + time.length : 0
}

function isSameConnection(connection: Connection, { node, address, clientId, listener }: NodeLine): boolean {
  const hasSameNode = node !== undefined && connection.node === node
  const hasSameAddress = address !== undefined && connection.address === address
  if (!hasSameNode && !hasSameAddress) return false
  return (
    connection.listener === listener &&
    isEqualOrUnknown(connection.node, node) &&
    isEqualOrUnknown(connection.address, address) &&
    isEqualOrUnknown(connection.clientId, clientId)
  )
}

const isEqualOrUnknown = <T>(a: T | undefined, b: T | undefined): boolean =>
  a === undefined || b === undefined || a === b

/** Returns whether `a` happened before `b`. If their times do not tell, the order of their lines decides. */
function isBefore(a: Sighting, b: Sighting): boolean {
  if (!a.time || !b.time || a.time === b.time) return a.line < b.line
  const laterTime = widenTimeSpan({ first: a.time, last: a.time }, b.time).last
  return laterTime === b.time
}

/** Returns undefined if the connection has never failed. */
function toFailingNode({ node, listener, sightings, failureAfterSuccess }: Connection): FailingNode | undefined {
  const failures = listFailuresInOrder(sightings)
  if (failures.length === 0) return undefined
  const { reached, refused, unresolved } = sightings
  // If the newest line is first, a failure is read before the success that it follows.
  const failureAfterReach =
    failureAfterSuccess ?? failures.find((failure) => reached && isBefore(reached.first, failure))
  // An address without a node ID can be that of a bootstrap server.
  if (node === undefined && !failureAfterReach) return undefined

  const mainFailure = failureAfterReach ?? failures[0]
  const hasRecovered = reached !== undefined && failures.every((failure) => isBefore(failure, reached.last))
  const hasLostName = refused !== undefined && unresolved !== undefined && isBefore(refused.first, unresolved.first)
  return {
    node,
    listener,
    failure: mainFailure.event as ConnectFailure,
    failed: mainFailure.line,
    reached: failureAfterReach && reached && findSuccessBefore(failureAfterReach, reached).line,
    reachedAgain: hasRecovered ? reached.last.line : undefined,
    lostName: hasLostName ? [refused.first.line, unresolved.first.line] : undefined,
  }
}

/** Returns the first and the last failure of each kind, the earliest first. */
function listFailuresInOrder(sightings: Connection['sightings']): Sighting[] {
  const failures: Sighting[] = []
  for (const kind of FAILURE_KINDS) {
    const ofKind = sightings[kind]
    if (ofKind) failures.push(ofKind.first, ofKind.last)
  }
  return failures.sort((a, b) => (isBefore(a, b) ? -1 : 1))
}

const findSuccessBefore = (failure: Sighting, successes: FirstAndLast): Sighting =>
  isBefore(successes.last, failure) ? successes.last : successes.first
