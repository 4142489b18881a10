// The only lane of the replication lab, for the strip below its cluster: the latest change to any record or write. The
// time axis counts steps, and only the state at the end of each step is shown. The Timeline tab has a table (table/).

import { finishTracks, Labels, TrackColumns } from '../../base/core/lanes/columns.ts'
import { detailed, type LabelSource, labelText } from '../../base/core/lanes/label.ts'
import type { LaneGroup, Tone } from '../../base/core/lanes/lane.ts'
import { createLaneBuilder, type LaneBuilder, type RowPass } from '../../base/core/lanes/laneBuilder.ts'
import { FOREVER } from '../../base/core/time.ts'
import { fieldOf, restFieldsOf, ruleOf, type Trace } from '../../base/core/trace/trace.ts'
import { STEP_MS } from '../../simulation/replication/input/world.ts'
import * as kind from '../../simulation/replication/trace/events.ts'
import { recordLabel } from '../../simulation/replication/trace/names.ts'

export const partitionLanes = (trace: Trace): LaneBuilder => createLaneBuilder(new ProducerLanePass(trace), trace)

type RecordStatus = 'waiting' | 'sent' | 'acknowledged' | 'failed' | 'unknown'

/**
 * The producer's view of a record. `taken` means that the producer considers it written. With acks=0 that needs no
 * response.
 */
type ProducerRecord = { status: RecordStatus; taken: boolean; lost: boolean; row: number }

const tones: { readonly [status in RecordStatus]: Tone } = {
  sent: 'pending',
  acknowledged: 'healthy',
  failed: 'failed',
  unknown: 'pending',
  waiting: 'pending',
}

class ProducerLanePass implements RowPass {
  private readonly records: ProducerRecord[] = []
  private readonly labels = new Labels()
  private readonly track = new TrackColumns('span', this.labels)
  private lastLabel = ''
  /** The first row of the current step. */
  private stepRow = 0
  private now = 0

  constructor(private readonly trace: Trace) {}

  row(row: number, at: number, _subject: number, what: number): void {
    const { trace } = this
    if (at > this.now) {
      this.showChanges()
      this.stepRow = row
    }
    this.now = at
    switch (what) {
      case kind.SENT_TO_NOBODY:
      case kind.RECORD_APPENDED:
        this.records[fieldOf(trace, row, 'record')] = { status: 'waiting', taken: false, lost: false, row }
        break
      case kind.ACKNOWLEDGED:
        this.change(row, { status: ruleOf(trace, row).id === 'sent-blindly' ? 'sent' : 'acknowledged', taken: true })
        break
      case kind.FAILED_AFTER_APPEND:
        this.change(row, { status: 'failed', taken: false })
        break
      case kind.UNANSWERED:
        this.change(row, { status: 'unknown', taken: false })
        break
      case kind.ACKED_LOST:
      case kind.VISIBLE_LOST:
        this.change(row, { lost: true })
        break
      case kind.LOST_NO_MORE:
        this.change(row, { lost: false })
        break
      case kind.SKIPPED:
        if (ruleOf(trace, row).id === 'no-leader-found') this.begin('collateral', 'no leader', row, at + STEP_MS)
        break
      case kind.WRITE_REFUSED:
        this.begin('collateral', 'rejected', row, at + STEP_MS)
        break
    }
  }

  finish(): LaneGroup {
    this.showChanges()
    const tracks = finishTracks([this.track], this.trace.until)
    return {
      step: STEP_MS,
      lanes: [{ id: 'producer', name: 'Producer', about: '', labels: this.labels.all, tracks }],
    }
  }

  /** Changes the records that an event lists. */
  private change(row: number, change: Partial<ProducerRecord>): void {
    for (const id of restFieldsOf(this.trace, row))
      if (this.records[id]) Object.assign(this.records[id], change, { row })
  }

  /** Shows the most important change of the current step. */
  private showChanges(): void {
    const changed = this.records.filter(({ row }) => row >= this.stepRow)
    const main = changed.find(({ lost, taken }) => lost && taken) ?? changed.find(({ lost }) => lost) ?? changed.at(-1)
    if (!main) return
    const ids = this.records.flatMap(({ row }, id) => (row === main.row ? [id] : []))
    const [tone, label] = lookOf(main, ids)
    if (labelText(label) !== this.lastLabel) this.begin(tone, label, main.row)
  }

  /** Starts a span at the current step, and ends the one before it. */
  private begin(tone: Tone, label: LabelSource, row: number, until: number = FOREVER): void {
    const { track, now } = this
    if (track.length > 0) track.shortenTo(track.length - 1, now)
    track.push(now, until, tone, label, row)
    this.lastLabel = labelText(label)
  }
}

/** The tone and the label of records that have the same status. */
function lookOf({ status, taken, lost }: ProducerRecord, ids: readonly number[]): readonly [Tone, LabelSource] {
  const names = recordLabel(ids)
  if (!lost) return [tones[status], detailed(names, status)]
  if (taken) return ['failed', ids.length === 1 ? `${names} lost` : detailed(`${ids.length} lost`, names)]
  return ['plain', detailed('dropped', names, 'never acknowledged')]
}
