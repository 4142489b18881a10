// Parses a client's brokers from untrusted input.

import { defaultBrokerNode, limits, memberships, type Node } from '../scenario.ts'
import { fieldBounds } from './fields.ts'
import { enumReader, optionalField } from './optional.ts'
import { childPath, type Reader } from './reader.ts'

/** Reads the brokers. At least one must be a bootstrap server, and names must be unique. */
export const readNodes = (input: unknown, path: string, reader: Reader, most: number = limits.nodes): readonly Node[] =>
  checkedNodes(
    reader.list(input, path, 1, most, 'brokers').map((node, i) => readNode(node, i, childPath(path, i), reader)),
    path,
    reader,
  )

function readNode(input: unknown, index: number, path: string, reader: Reader): Node {
  const fields = reader.fields(input, path, ['name', 'bootstrap', 'addresses', 'membership'])
  const fresh = defaultBrokerNode(index + 1)
  if (!fields) return fresh
  return {
    name: reader.text(fields.get('name'), childPath(path, 'name'), limits.nameLength, fresh.name),
    bootstrap: reader.flag(fields.get('bootstrap'), childPath(path, 'bootstrap'), true),
    addresses: reader.integer(fields.get('addresses'), childPath(path, 'addresses'), fieldBounds.addresses, 1),
    ...optionalField(fields, path, 'membership', enumReader(reader, memberships)),
  }
}

/** Reports and repairs duplicate names and the lack of a bootstrap server. */
function checkedNodes(nodes: readonly Node[], path: string, reader: Reader): readonly Node[] {
  const unknown = nodes.length > 0 && !nodes.some(({ bootstrap }) => bootstrap)
  if (unknown) {
    const hint = 'Make at least 1 broker a bootstrap server.'
    reader.add(path, 'No broker is in bootstrap.servers, so the client cannot connect.', hint)
  }
  return nodes.map((node, i) => {
    const again = nodes.findIndex(({ name }) => name === node.name) < i
    if (again)
      reader.add(
        childPath(childPath(path, i), 'name'),
        `Another broker is already named "${node.name}".`,
        'Give each broker a unique name.',
      )
    return { ...node, ...(again && { name: defaultBrokerNode(i + 1).name }), ...(unknown && { bootstrap: true }) }
  })
}

/** Reads a broker index and reports a problem if the broker does not exist. */
export function readNodeIndex(input: unknown, path: string, nodes: number, reader: Reader): number {
  const node = reader.integer(input, path, { ...fieldBounds.faultNode, name: 'The broker' }, 0)
  if (node >= nodes) {
    const there = nodes === 0 ? 'There are no brokers.' : `Use an index from 0 to ${nodes - 1}.`
    reader.add(path, `Broker ${node + 1} (index ${node}) does not exist.`, there)
  }
  return node
}
