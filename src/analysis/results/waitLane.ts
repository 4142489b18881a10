// The lane that shows what a measured wait is for.

import { finishTracks, Labels, TrackColumns } from '../../base/core/lanes/columns.ts'
import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import { isBad, measureOf } from './measures.ts'
import { type Run, waitsIn } from './run.ts'

/** Adds the lane to those of a variant. It has the waits of the headline's measure, or else of the lab's first one. */
export function withWaitLane(run: Run, variant: number, group: LaneGroup): LaneGroup {
  if (!run.model.waits) return group
  const waits = waitsIn(run, variant)
  const main = measureOf(run)
  const id = waits.some(({ measure }) => measure === main) ? main : waits[0]?.measure
  const parts = waits.flatMap((wait) => (wait.measure === id ? wait.parts : [])).sort((a, b) => a.from - b.from)
  const labels = new Labels()
  const [timers, spans] = [new TrackColumns('bracket', labels), new TrackColumns('span', labels)]
  let end = 0
  for (const { from, to, label, row, rule, timer, tone } of parts) {
    // The waits of several partitions or records can overlap.
    if (to <= end) continue
    const byOwner = rule.owner === 'kernel' || rule.owner === 'setting' ? rule.owner : 'plain'
    spans.push(Math.max(from, end), to, tone ?? byOwner, label.replace(/^(an?|the) /, ''), row)
    end = to
    if (!timer) continue
    const { key, armedAt, deadline } = timer
    timers.setEnd(
      timers.pushTimer(armedAt, deadline, key, `${key} ${formatDuration(deadline - armedAt)}`, row),
      timer.to,
    )
  }
  const lane: Lane = {
    id: 'waits',
    name: 'Waits for',
    about: '',
    ...((id !== main || timers.length === 0) && { role: 'minor' }),
    ...((parts.length === 0 || !isBad(run.readings[variant][id])) && { role: 'detail' }),
    ...(parts.length === 0 && { placeholder: 'nothing' }),
    labels: labels.texts,
    tracks: finishTracks([timers, spans], run.until).map((track) => ({ ...track, refers: true })),
  }
  return { ...group, lanes: [...group.lanes, lane] }
}
