// A lane for many partitions that shows only whether any of them is unread.

import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import type { EventIndex, Trace } from '../../../base/core/trace/trace.ts'
import type { Gap } from '../results/metrics.ts'

type Edge = { readonly at: number; readonly change: number; readonly event: EventIndex }

/**
 * One span for each number of unread partitions.
 * @param from when the first consumer starts, in ms
 */
export function summaryOf(trace: Trace, gaps: readonly Gap[], from: number): Pick<Lane, 'labels' | 'tracks'> {
  const labels = new Labels()
  const spans = new TrackColumns('span', labels, { refers: true })
  const edges = [{ at: from, change: 0, event: 0 }, ...gaps.flatMap(edgesOf)].sort(
    (a, b) => a.at - b.at || a.event - b.event,
  )
  let unread = 0
  for (const [i, { at, change, event }] of edges.entries()) {
    unread += change
    const to = edges[i + 1]?.at ?? trace.until
    if (to <= at) continue
    if (unread === 0) spans.push(at, to, 'healthy', 'all read', event)
    else spans.push(at, to, 'changing', `${unread} unread`, event)
  }
  return { labels: labels.all, tracks: [spans.finish(trace.until)] }
}

const edgesOf = ({ partitions, from, to, startEvent, endEvent }: Gap): Edge[] => [
  { at: from, change: partitions.length, event: startEvent },
  { at: to, change: -partitions.length, event: endEvent },
]
