// The lane of the brokers' logs. A batch that is appended again has a second bar below the first.

import { finishTracks, Labels, TrackColumns } from '../../../../base/core/lanes/columns.ts'
import { detailed } from '../../../../base/core/lanes/label.ts'
import type { Lane } from '../../../../base/core/lanes/lane.ts'

/** Further copies of a batch share the last row. */
const MAX_ROWS = 3

export class LogLane {
  private readonly labels = new Labels()
  /** By copy. Each bar lasts until the next one in its row. */
  private readonly rows: TrackColumns[] = []
  private readonly dots = new TrackColumns('dot', this.labels)

  /** Handles an APPENDED row. `times` is the number of copies of the batch now in the log. */
  onAppended(at: number, row: number, batch: number, offset: number, times: number): void {
    const copy = Math.min(times, MAX_ROWS) - 1
    this.rows[copy] ??= new TrackColumns('span', this.labels, undefined, { within: true })
    const bars = this.rows[copy]
    if (bars.length > 0) bars.setEnd(bars.length - 1, at)
    const [name, position] = [`batch ${batch}`, `offset ${offset}`]
    const label = times > 1 ? detailed('duplicate', name, position) : detailed(name, position)
    bars.push(at, Number.POSITIVE_INFINITY, times > 1 ? 'failed' : 'healthy', label, row)
  }

  /** Handles a KNOWN_AGAIN row: the broker recognized a duplicate batch and did not append it. */
  onDeduplicated(at: number, row: number): void {
    this.dots.push(at, at, 'healthy', 'duplicate ignored', row)
  }

  finish(until: number): Lane {
    const { labels, rows, dots } = this
    return {
      id: 'log',
      name: 'Log',
      about: '',
      measures: ['duplicated', 'unwritten'],
      ...(rows.length < 2 && dots.length === 0 && { role: 'detail' }),
      ...(rows.length === 0 && { placeholder: 'empty' }),
      labels: labels.all,
      tracks: finishTracks([...rows, dots], until),
    }
  }
}
