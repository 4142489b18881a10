// Parses the quorum parts of a scenario from untrusted input: nodes, links and initial state.

import { fieldBounds } from '../../../scenario/parse/fields.ts'
import { enumReader, optionalField, readIfValid } from '../../../scenario/parse/optional.ts'
import { childPath, type Reader } from '../../../scenario/parse/reader.ts'
import { limits, type Node } from '../../../scenario/scenario.ts'
import { defaultQuorumNode, type Link, type Quorum, quorumStarts } from './types.ts'

/** Requires 1 to 9 voters. Invalid values are reported and replaced by defaults. */
export function readQuorumNodes(input: unknown, path: string, reader: Reader): readonly Node[] {
  const nodes = reader
    .list(input, path, 1, limits.nodes, 'nodes')
    .map((node, i) => readNode(node, i + 1, childPath(path, i), reader))
  const voters = nodes.filter(({ observer }) => !observer).length
  if (nodes.length > 0 && voters === 0)
    reader.add(path, 'The quorum has no voters, so it cannot elect a leader.', 'Make at least 1 node a voter.')
  if (voters > limits.voters)
    reader.add(
      path,
      `The quorum has ${voters} voters. The maximum is ${limits.voters}.`,
      'Make the other nodes observers.',
    )
  return voters === 0 || voters > limits.voters ? nodes.map((_, i) => fallbackNode(i, nodes)) : nodes
}

/** The first nodes become voters, up to the limit. */
const fallbackNode = (index: number, nodes: readonly Node[]): Node => ({
  ...defaultQuorumNode(index + 1),
  ...(index >= Math.min(nodes.length, limits.voters) && { observer: true }),
})

function readNode(input: unknown, id: number, path: string, reader: Reader): Node {
  const fresh = defaultQuorumNode(id)
  const fields = reader.fields(input, path, ['name', 'bootstrap', 'addresses', 'observer'])
  if (!fields) return fresh
  optionalField(fields, path, 'name', enumReader(reader, [fresh.name]))
  optionalField(fields, path, 'bootstrap', enumReader(reader, [true]))
  optionalField(fields, path, 'addresses', enumReader(reader, [1]))
  const { observer } = optionalField(fields, path, 'observer', (value, where) => reader.flag(value, where, false))
  return { ...fresh, ...(observer && { observer }) }
}

/** Returns undefined if the input is not an object. Invalid fields are omitted or get their defaults. */
export function readQuorum(input: unknown, path: string, nodes: number, reader: Reader): Quorum | undefined {
  const fields = reader.fields(input, path, ['kind', 'start', 'links', 'proposedBound'])
  if (!fields) return undefined
  const start = reader.oneOf(fields.get('start'), childPath(path, 'start'), quorumStarts) ?? 'steady'
  const { links = [] } = optionalField(fields, path, 'links', (value, where) => readLinks(value, where, nodes, reader))
  const { proposedBound } = optionalField(fields, path, 'proposedBound', (value, where) =>
    reader.flag(value, where, false),
  )
  return {
    kind: 'quorum',
    start,
    ...(links.length > 0 && { links }),
    ...(proposedBound && { proposedBound }),
  }
}

/** Rejects duplicates and sorts by node, so that equal sets of links serialize identically. */
function readLinks(input: unknown, path: string, nodes: number, reader: Reader): readonly Link[] {
  const seen = new Set<string>()
  const links = reader.list(input, path, 0, limits.nodes * (limits.nodes - 1), 'links').flatMap((each, i) => {
    const where = childPath(path, i)
    const link = readIfValid(reader, () => readLink(each, where, nodes, reader))
    if (!link) return []
    const way = `${link.from}-${link.to}`
    if (seen.has(way)) {
      reader.add(
        where,
        `The link from n${link.from + 1} to n${link.to + 1} is listed twice.`,
        'List each direction once.',
      )
      return []
    }
    seen.add(way)
    return [link]
  })
  return links.sort((a, b) => a.from - b.from || a.to - b.to)
}

function readLink(input: unknown, path: string, nodes: number, reader: Reader): Link | undefined {
  const fields = reader.fields(input, path, ['from', 'to', 'latency'])
  if (!fields) return undefined
  const node = (key: 'from' | 'to'): number => {
    const index = reader.integer(fields.get(key), childPath(path, key), fieldBounds.linkNode, 0)
    if (index >= nodes && nodes > 0)
      reader.add(childPath(path, key), `There is no node n${index + 1}.`, `Use a node index from 0 to ${nodes - 1}.`)
    return index
  }
  const from = node('from')
  const to = node('to')
  if (from === to) reader.add(path, 'The link connects a node to itself.', 'Use 2 different nodes.')
  return {
    from,
    to,
    latency: reader.integer(fields.get('latency'), childPath(path, 'latency'), fieldBounds.latency, 1),
  }
}
