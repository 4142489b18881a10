import { formatDuration } from '../text/duration.ts'
import type { TimerPeriod } from '../timers.ts'
import type { TrackColumns } from './columns.ts'

/** Adds a period to a track of brackets. `key` is its setting, and its label is `name` and its length. */
export function pushBracket(track: TrackColumns, period: TimerPeriod, key: string, name = key): void {
  const { armedAt, deadline, endedAt, armedRow, endRow } = period
  const label = `${name} ${formatDuration(deadline - armedAt)}`
  track.shortenTo(track.pushTimer(armedAt, deadline, key, label, endRow < 0 ? armedRow : endRow), endedAt)
}
