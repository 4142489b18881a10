// Writes the name and the caption of a lane in the picture of a log. A lane has the lines of one known message. For
// example, three request timeouts give the name "Request timeout" and the caption "30 s, no response from node 1, 3 lines".

import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { TimedEntry } from '../log/log.ts'
import { logEventOf } from '../logEvents.ts'
import type { MessageFacts } from '../types.ts'

type LaneFacts = {
  readonly message: MessageFacts
  /** An entry is usually one line. In a long log, it also stands for its neighbors in time. */
  readonly entries: readonly TimedEntry[]
  /** The number of lines. */
  readonly count: number
  /** The node that all lines name. */
  readonly node: number | undefined
}

/** Returns a short name such as "No connection to node 1", or else the title of the message. */
export function laneNameOf({ message, node }: LaneFacts): string {
  const template = logEventOf(message).lane ?? message.title
  const nodeName = node === undefined ? 'a broker' : `node ${node}`
  return template.replace(/\bNODE\b/, nodeName)
}

/** Returns how long the expired timers were, and how often the message was logged. */
export function captionOf({ message, entries, count, node }: LaneFacts): string {
  const timerLengthsMs = entries.map((entry) => entry.length).filter((length) => length !== undefined)
  // The caption counts lines and not events, because a client can log one event in several lines.
  const hasSeveralLines = count > 1
  if (timerLengthsMs.length === 0) return hasSeveralLines ? formatCount(count, 'line') : 'once'

  // An entry for several lines has the length of only one.
  const isExact = entries.length === count
  const range = formatRange(timerLengthsMs)
  const parts = [isExact ? range : `about ${range}`]
  if (node !== undefined && logEventOf(message).isUnanswered) parts.push(`no response from node ${node}`)

  // Java reports a batch once for each of its records, so the records of several lines cannot be added.
  const failedRecords = entries[0].records
  if (hasSeveralLines) parts.push(formatCount(count, 'line'))
  else if (failedRecords) parts.push(formatCount(failedRecords, 'record fails', 'records fail'))
  return parts.join(', ')
}

/** Returns a text such as `30 s` or `30 s to 45 s`. */
function formatRange(lengthsMs: readonly number[]): string {
  const shortest = formatResultDuration(Math.min(...lengthsMs))
  const longest = formatResultDuration(Math.max(...lengthsMs))
  return shortest === longest ? shortest : `${shortest} to ${longest}`
}
