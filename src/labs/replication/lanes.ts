// The only lane of the replication lab, for the strip below its cluster: the latest change to any record or write. The
// time axis counts steps, and only the state at the end of each step is shown. The Timeline tab has a table (table/).

import { finishTracks, Labels, TrackColumns } from '../../base/core/lanes/columns.ts'
import { detailed, type LabelSource, labelText } from '../../base/core/lanes/label.ts'
import type { LaneGroup, Tone } from '../../base/core/lanes/lane.ts'
import { createLaneBuilder, type EventPass, type LaneBuilder } from '../../base/core/lanes/laneBuilder.ts'
import { FOREVER } from '../../base/core/time.ts'
import { type EventIndex, fieldOf, restFieldsOf, ruleOf, type Trace } from '../../base/core/trace/trace.ts'
import { STEP_MS } from '../../simulation/replication/input/world.ts'
import * as kind from '../../simulation/replication/trace/events.ts'
import { recordLabel } from '../../simulation/replication/trace/names.ts'

export const partitionLanes = (trace: Trace): LaneBuilder => createLaneBuilder(new ProducerLanePass(trace), trace)

type RecordStatus = 'waiting' | 'sent' | 'acknowledged' | 'failed' | 'unknown'

/**
 * The producer's view of a record. `taken` means that the producer considers it written. With acks=0 that needs no
 * response.
 */
type ProducerRecord = { status: RecordStatus; taken: boolean; lost: boolean; event: EventIndex }

const tones: { readonly [status in RecordStatus]: Tone } = {
  sent: 'pending',
  acknowledged: 'healthy',
  failed: 'failed',
  unknown: 'pending',
  waiting: 'pending',
}

class ProducerLanePass implements EventPass {
  private readonly records: ProducerRecord[] = []
  private readonly labels = new Labels()
  private readonly track = new TrackColumns('span', this.labels)
  private lastLabel = ''
  /** The first event of the current step. */
  private stepEvent = 0
  private now = 0

  constructor(private readonly trace: Trace) {}

  readEvent(event: EventIndex, at: number, _subject: number, what: number): void {
    const { trace } = this
    if (at > this.now) {
      this.showChanges()
      this.stepEvent = event
    }
    this.now = at
    switch (what) {
      case kind.SENT_TO_NOBODY:
      case kind.RECORD_APPENDED:
        this.records[fieldOf(trace, event, 'record')] = { status: 'waiting', taken: false, lost: false, event }
        break
      case kind.ACKNOWLEDGED:
        this.change(event, {
          status: ruleOf(trace, event).id === 'sent-blindly' ? 'sent' : 'acknowledged',
          taken: true,
        })
        break
      case kind.FAILED_AFTER_APPEND:
        this.change(event, { status: 'failed', taken: false })
        break
      case kind.UNANSWERED:
        this.change(event, { status: 'unknown', taken: false })
        break
      case kind.ACKED_LOST:
      case kind.VISIBLE_LOST:
        this.change(event, { lost: true })
        break
      case kind.LOST_NO_MORE:
        this.change(event, { lost: false })
        break
      case kind.SKIPPED:
        if (ruleOf(trace, event).id === 'no-leader-found') this.begin('collateral', 'no leader', event, at + STEP_MS)
        break
      case kind.WRITE_REFUSED:
        this.begin('collateral', 'rejected', event, at + STEP_MS)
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
  private change(event: EventIndex, change: Partial<ProducerRecord>): void {
    for (const id of restFieldsOf(this.trace, event))
      if (this.records[id]) Object.assign(this.records[id], change, { event })
  }

  /** Shows the most important change of the current step. */
  private showChanges(): void {
    const changed = this.records.filter(({ event }) => event >= this.stepEvent)
    const main = changed.find(({ lost, taken }) => lost && taken) ?? changed.find(({ lost }) => lost) ?? changed.at(-1)
    if (!main) return
    const ids = this.records.flatMap(({ event }, id) => (event === main.event ? [id] : []))
    const [tone, label] = lookOf(main, ids)
    if (labelText(label) !== this.lastLabel) this.begin(tone, label, main.event)
  }

  /** Starts a span at the current step, and ends the one before it. */
  private begin(tone: Tone, label: LabelSource, event: EventIndex, until: number = FOREVER): void {
    const { track, now } = this
    if (track.length > 0) track.shortenTo(track.length - 1, now)
    track.push(now, until, tone, label, event)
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
