// Parses the workloads of the client lab from untrusted input.

import { type ClientWorkload, connectionWorkloads } from '../../../models/client/scenario/types.ts'
import { readNodeIndex } from '../../../scenario/parse/nodes.ts'
import { readIfValid } from '../../../scenario/parse/optional.ts'
import { childPath, type Reader } from '../../../scenario/parse/reader.ts'
import type { Node, Workload } from '../../../scenario/scenario.ts'

/** Parses a workload. Returns undefined if it cannot be read. */
export function readWorkload(
  input: unknown,
  path: string,
  nodes: readonly Node[],
  reader: Reader,
): ClientWorkload | undefined {
  const fields = reader.fields(input, path, ['kind', 'node', 'newProducer'])
  if (!fields) return undefined
  const { has } = fields
  const kind = reader.oneOf(fields.get('kind'), childPath(path, 'kind'), connectionWorkloads)
  const newPath = childPath(path, 'newProducer')
  const newProducer = has('newProducer') && reader.flag(fields.get('newProducer'), newPath, false)
  if (kind && kind !== 'send' && newProducer)
    reader.add(newPath, 'Only the workloads "send" and "produce" have a new producer.', 'Remove this field.')
  if (kind !== 'leader' && kind !== 'busy') {
    if (kind && has('node'))
      reader.add(childPath(path, 'node'), 'Only the workloads "leader" and "busy" have a node.', 'Remove this field.')
    return kind === 'send' && newProducer ? { kind, newProducer } : kind && { kind }
  }
  return readIfValid(reader, () => {
    const node = readNodeIndex(fields.get('node'), childPath(path, 'node'), nodes.length, reader)
    if (kind === 'busy' && nodes[node]?.bootstrap === false)
      reader.add(
        childPath(path, 'node'),
        `The client cannot connect to ${nodes[node].name} before it has metadata, because that is not a bootstrap server.`,
        'Choose a broker that is in bootstrap.servers.',
      )
    return { kind, node }
  })
}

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
