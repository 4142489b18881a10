// The parts of a cluster's state in words, for screen readers and for the details of a selected part.

import { textOfMessage } from '../../analysis/results/sequence.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../base/core/text/grammar.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import { declarationOf, fieldOf, wordAt } from '../../base/core/trace/trace.ts'
import type { ClusterMessage, ClusterTimer, NodeLog } from './cluster.ts'
import type { ShownLink, ShownNode } from './state.ts'

function describeLog({ cells, highWatermark, isExcerpt }: NodeLog): string[] {
  if (isExcerpt)
    return highWatermark === undefined
      ? []
      : [`${formatCount(cells.length - highWatermark, 'batch', 'batches')} above the high watermark`]
  const records = cells.map(({ label }) => label).join(' ')
  return [
    records ? `log ${records}` : 'empty log',
    ...(highWatermark === undefined ? [] : [`high watermark ${highWatermark}`]),
  ]
}

export function describeNode({ node, state, facts = [], items = [], log }: ShownNode): string {
  const list = items.map(({ label }) => label).join(' ')
  const parts = [state, node.zone && `zone ${node.zone}`, ...facts, ...(log ? describeLog(log) : []), list]
  return `${capitalize(node.name)}: ${parts.filter(Boolean).join(', ')}`
}

export const describeLink = ({ link, state }: ShownLink): string => `Link between ${link.ends.join(' and ')}: ${state}`

export const describeMessage = (message: ClusterMessage): string =>
  `${textOfMessage(message)} from ${message.from} to ${message.to}${message.isLost ? ', lost' : ''}`

export const describeTimeLeft = ({ deadline }: ClusterTimer, at: number): string =>
  deadline <= at ? `expired at ${formatDuration(deadline)}` : `${formatDuration(deadline - at)} left`

/** Fields that only number a message, or that its text and its ends already say. */
const UNLISTED_FIELDS = ['message', 'api', 'to', 'nth', 'fate', 'half', 'request', 'lost']

/** The fields of a message's event that have a value: `epoch 5`. */
export function messageFields(trace: Trace, { row, detail }: ClusterMessage): string[] {
  const fields = declarationOf(trace, row).fields.flatMap(([name, type]) => {
    const value = fieldOf(trace, row, name)
    if (UNLISTED_FIELDS.includes(name) || !Number.isFinite(value)) return []
    return type === 'count' ? `${name} ${value}` : type === 'word' ? `${name} ${wordAt(trace, row, name)}` : []
  })
  return fields.filter((field) => field !== detail && field !== 'error NONE')
}
