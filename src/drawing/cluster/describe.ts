// The parts of a cluster's state in words, for screen readers and for the details of a selected part.

import { textOfMessage } from '../../analysis/results/sequence.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { declarationOf, fieldOf, type Trace, wordAt } from '../../base/core/trace/trace.ts'
import type { CardRow, RunningTimer, TimerRow, Words } from './card.ts'
import type { ClusterMessage } from './cluster.ts'
import type { ShownLink, ShownMessage, ShownNode } from './state.ts'
import { longest } from './words.ts'

const HOUR = 3_600_000

/** `12 s left`, rounded up. A calm timer has fewer digits, so that its text changes less often. */
export function timeLeft({ armedAt, deadline, isInterval }: RunningTimer, at: number, isStrong: boolean): Words {
  const left = deadline - at
  if (left <= 0) return isInterval ? 'due' : 'expired'
  if (left === Infinity) return 'no limit'
  const time = formatTimeLeft(left, isStrong, isStrong && (left < 100 || deadline - armedAt < 1000))
  return [`${time} left`, time]
}

/** Rounds up. By default, it has the digits of a strong timer. */
export function formatTimeLeft(ms: number, isStrong = true, isExact = false): string {
  if (ms > 2 * HOUR) return formatDuration(Math.ceil(ms / HOUR) * HOUR)
  if (ms > (isStrong ? 9900 : 3000)) return `${Math.ceil(ms / 1000)} s`
  return isExact ? `${Math.ceil(ms)} ms` : `${(Math.ceil(Math.max(ms, 0) / 100) / 10).toFixed(1)} s`
}

/** What a timeout says after its deadline, until its process checks it. Otherwise undefined. */
export const unnoticedExpiry = ({ running, hasEnded }: TimerRow, at: number): Words | undefined =>
  running && !running.isInterval && !hasEnded && running.deadline < at
    ? ['expired, not noticed yet', 'not noticed yet']
    : undefined

const joined = (parts: readonly (Words | undefined)[], separator: string): string =>
  parts.map(longest).filter(Boolean).join(separator)

function describeRow(row: CardRow, at: number): string {
  switch (row.kind) {
    case 'text':
      return joined([row.text, row.outdated && `(${longest(row.outdated)})`], ' ')
    case 'records':
      return joined([formatNumber(row.count), row.label ?? (row.count === 1 ? 'record' : 'records')], ' ')
    case 'timer':
      if (row.running)
        return joined(
          [row.label ?? row.running.name, unnoticedExpiry(row, at) ?? timeLeft(row.running, at, true)],
          ': ',
        )
      return longest(row.instead) && joined([row.label, row.instead], ': ')
    case 'chips':
      return row.chips
        .map(({ name, text, isOutdated }) => joined([name, text, isOutdated ? '(outdated)' : ''], ' '))
        .join(', ')
    case 'log': {
      const records = row.cells.map(({ label }) => label).join(' ')
      const mark = row.highWatermark === undefined ? '' : `high watermark ${row.highWatermark}`
      return joined([records ? `log ${records}` : 'empty log', mark], ', ')
    }
  }
}

/** The name of a node as a heading. An id such as `n1` stays as it is. */
export const titleOf = ({ node: { name, title = name } }: ShownNode): string =>
  /^n\d/.test(name) ? name : capitalize(title)

/** All that a card says at an instant in ms, with its further facts. */
export function describeNode(shown: ShownNode, at: number, separator = '; '): string {
  const { fault, status, sections, facts = [] } = shown.card
  const parts = sections.map(({ heading, machineId, rows }) => {
    const machineState = machineId === undefined ? undefined : shown.machine?.state
    const content = joined([machineState, ...rows.map((row) => describeRow(row, at))], ', ')
    return content && joined([heading, content], ': ')
  })
  const state = joined([fault ?? status, shown.node.note], ', ')
  return joined([titleOf(shown), joined([state, ...parts, ...facts], separator)], ': ')
}

export const describeLink = ({ link, state }: ShownLink): string => `Link between ${link.ends.join(' and ')}: ${state}`

export const describeMessage = ({ message, isLost }: Pick<ShownMessage, 'message' | 'isLost'>): string =>
  `${textOfMessage(message)} from ${message.from} to ${message.to}${isLost ? ', lost' : ''}`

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
