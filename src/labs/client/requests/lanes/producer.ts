// The lanes that only a producer's run has: the application and the batches. Each batch gets its own lane. If there are
// too many, they share one lane per partition.

import { groupBy } from '../../../../base/core/groupBy.ts'
import { innerLanesOf, MAX_INNER_LANES } from '../../../../base/core/lanes/innerLanes.ts'
import { detailed, type Label, labelText } from '../../../../base/core/lanes/label.ts'
import type { Lane } from '../../../../base/core/lanes/lane.ts'
import type { LaneBuilder } from '../../../../base/core/lanes/laneBuilder.ts'
import { rules } from '../../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  hasKind,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { type Word, words } from '../../../../base/core/trace/words.ts'
import { keyFor, termsOf } from '../../../../base/kafka/vocabulary.ts'
import type { ClientInput } from '../../../../simulation/client/input/world.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { isRequestTimeout } from '../../../../simulation/client/trace/timeoutRules.ts'
import { apiLabel } from '../../../shared/client/events/messageType.ts'
import { clientLanes, type ProducerLanes } from '../../lanes/client.ts'
import { overdueAfterIn } from '../../lanes/connectionPhases.ts'
import { producerIdLanes } from '../../lanes/producerId.ts'
import { ApplicationLane, type CallGroup } from './application.ts'
import { type AttemptEndStyle, BatchTimeline, type SendWait } from './batch.ts'
import { LogLane } from './log.ts'
import { batchLaneId, partitionLane } from './partition.ts'

const FOREVER = Number.POSITIVE_INFINITY
/** How far to follow causes back, for example from the end of an attempt to the event that closed its connection. */
const MAX_CAUSE_STEPS = 6
/** The maximum number of batches listed in the label of a request's arrow. */
const MAX_NAMED_BATCHES = 3

/** The lanes of further batches are details. */
const MAX_MAIN_BATCHES = 4

type SentRecord = {
  readonly at: number
  readonly row: number
  readonly partition: number
  /** The waits inside its send(), in order. */
  waits: readonly StartedWait[]
  appendedAt: number
  batch: number
  endedAt: number
  outcome: Word | undefined
  endRow: number
}

type StartedWait = Pick<SendWait, 'what' | 'limitedBy' | 'from' | 'deadline' | 'began'>

const noWaits: readonly StartedWait[] = []

/** The lanes of a client, with those of its producer if it has one. */
export const requestLanes = (trace: Trace, input: ClientInput): LaneBuilder =>
  clientLanes(trace, input, input.world.producer && new ProducerLanePass(trace, overdueAfterIn(input.world)))

/** An attempt that takes more than `overdueAfter` ms is drawn as a wait. */
class ProducerLanePass implements ProducerLanes {
  private readonly records: SentRecord[] = []
  /** Indexed by batch number. */
  private readonly batches: BatchTimeline[] = []
  private readonly application: ApplicationLane
  private readonly log = new LogLane()
  /** Calls other than send(), keyed by row. */
  private readonly calls = new Map<
    number,
    { what: CallGroup['what']; at: number; to: number; endRow: number; outcome: Word | undefined }
  >()

  constructor(
    private readonly trace: Trace,
    private readonly overdueAfter: number,
  ) {
    this.application = new ApplicationLane(termsOf(trace).send)
  }

  row(row: number, at: number, what: number, why: number): void {
    switch (what) {
      case producerKind.ASKED:
        this.onCall(at, row)
        break
      case producerKind.AWAITS:
        this.onSendWait('metadata', at, row)
        break
      case producerKind.AWAITS_MEMORY:
        this.onSendWait('memory', at, row)
        break
      case producerKind.APPEND:
        this.onAppend(at, row)
        break
      case producerKind.BATCH:
        this.onBatchChange(at, row)
        break
      case producerKind.HELD:
        this.batches[this.field(row, 'batch')]?.onHeld(at, row, why)
        break
      case kind.SEND:
        this.onSend(row)
        break
      case producerKind.CALLBACK:
      case producerKind.THREW:
        this.onRecordCompleted(at, row)
        break
      case producerKind.APPENDED:
        this.log.onAppended(at, row, this.field(row, 'batch'), this.field(row, 'offset'), this.field(row, 'times'))
        break
      case producerKind.KNOWN_AGAIN:
        this.log.onDeduplicated(at, row)
        break
      case producerKind.FORCE:
        this.application.addForcedClose(at, row)
        break
      case producerKind.FLUSHED:
      case producerKind.CLOSED:
        this.onCallReturned(at, row, 'ok')
        break
      case producerKind.PARTITIONS:
        this.onCallReturned(at, row, this.word(row, 'outcome'))
        break
    }
  }

  request(row: number): Label | undefined {
    const batches = restFieldsOf(this.trace, row)
    if (batches.length === 0) return undefined
    if (batches.length === 1) return detailed('Produce', `batch ${batches[0]}`)
    const named = batches.slice(0, MAX_NAMED_BATCHES).join(', ')
    const more = batches.length - MAX_NAMED_BATCHES
    return detailed('Produce', more > 0 ? `batches ${named} and ${more} more` : `batches ${named}`)
  }

  finish(until: number): Lane[] {
    this.finishCalls()
    const timelines = [...this.batches, ...this.unbatchedTimelines(until)]
    for (const timeline of timelines) if (!timeline.isOver) timeline.finish(FOREVER)
    const order = timelines.filter(({ phases, ends }) => phases.length + ends.length > 0)
    order.sort((a, b) => a.from - b.from || a.number - b.number)
    const partitions = groupBy(order, ({ partition }) => partition)
    const lanes = [...partitions]
      .sort(([a], [b]) => a - b)
      .map(([partition, own]) => partitionLane(partition, own, until, partitions.size > 1))
    const all = order.length > MAX_INNER_LANES ? lanes : lanesPerBatch(lanes, order)
    return [this.application.finish(until), ...producerIdLanes(this.trace), ...all, this.log.finish(until)]
  }

  private onSend(row: number): void {
    for (const batch of restFieldsOf(this.trace, row)) this.batches[batch]?.onSend(row, this.field(row, 'expiresAt'))
  }

  private onCall(at: number, row: number): void {
    const what = this.word(row, 'what')
    if (what !== 'send') {
      this.calls.set(row, { what: what as CallGroup['what'], at, to: FOREVER, endRow: row, outcome: undefined })
      return
    }
    this.records[this.field(row, 'record')] = {
      at,
      row,
      partition: this.field(row, 'partition'),
      waits: noWaits,
      appendedAt: FOREVER,
      batch: -1,
      endedAt: FOREVER,
      outcome: undefined,
      endRow: row,
    }
  }

  private onSendWait(what: StartedWait['what'], at: number, row: number): void {
    const record = this.records[this.field(row, 'record')]
    if (!record) return
    const limitedBy = this.rule(row) === rule.SEND_BLOCKS_FETCH ? 'metadata.fetch.timeout.ms' : 'max.block.ms'
    record.waits = [...record.waits, { what, limitedBy, from: at, deadline: this.field(row, 'deadline'), began: row }]
  }

  private onAppend(at: number, row: number): void {
    const record = this.records[this.field(row, 'record')]
    const batch = this.field(row, 'batch')
    const timeline = this.batches[batch]
    if (!record || !timeline) return
    record.appendedAt = at
    record.batch = batch
    timeline.records++
    // Only the wait of the batch's first record is shown, since it waited longest.
    if (timeline.records === 1) this.addSendWaits(timeline, record, at, row)
  }

  /** Adds the waits of a record up to when it was appended to a batch or failed. */
  private addSendWaits(timeline: BatchTimeline, { waits }: SentRecord, at: number, row: number): void {
    for (let i = waits.length - 1; i >= 0; i--) {
      const wait = waits[i]
      const next = waits[i + 1]
      const to = next?.from ?? at
      if (wait.from < to) timeline.prependSendWait({ ...wait, to, ended: next?.began ?? row })
    }
  }

  private onRecordCompleted(at: number, row: number): void {
    const record = this.records[this.field(row, 'record')]
    if (!record) return
    record.endedAt = at
    record.outcome = this.word(row, 'outcome')
    record.endRow = row
    const timeline = this.batches[record.batch]
    if (timeline && timeline.ends.length === 0)
      timeline.addOutcome(this.trace, at, timeline.endedBy, record.outcome, this.rule(timeline.endedBy))
  }

  private onBatchChange(at: number, row: number): void {
    const number = this.field(row, 'batch')
    const [from, to] = [this.word(row, 'from'), this.word(row, 'to')]
    if (from === 'ABSENT') this.batches[number] = new BatchTimeline(number, this.partitionOf(row), true)
    const timeline = this.batches[number]
    if (!timeline) return
    if (from === 'IN_FLIGHT') timeline.endAttempt(at, row, this.attemptEnd(timeline, at, row, to))
    if (to === 'OPEN' || to === 'RETRYING') timeline.onQueued(at, row, to === 'RETRYING')
    else if (to === 'IN_FLIGHT') timeline.onDrained(at, row)
    else {
      timeline.endedBy = row
      timeline.finish(at)
    }
  }

  private attemptEnd(timeline: BatchTimeline, at: number, row: number, to: Word): AttemptEndStyle {
    if (to === 'SUCCEEDED')
      return [at - (timeline.phases.at(-1)?.from ?? at) > this.overdueAfter ? 'pending' : 'healthy']
    if (to === 'ABORTED') return ['failed', 'close() timed out']
    if (armedByOf(this.trace, row) >= 0) return ['setting', keyFor(this.trace, 'delivery.timeout.ms')]
    const completed = causeOf(this.trace, row)
    if (!hasKind(this.trace, completed, kind.COMPLETED)) return ['failed']
    if (this.word(completed, 'outcome') === 'response') return ['failed', this.errorOf(timeline, completed)]
    const expired = causeOf(this.trace, completed)
    if (hasKind(this.trace, expired, kind.EXPIRED)) {
      timeline.addRequestTimeout(this.trace, at, expired)
      return ['setting', keyFor(this.trace, 'request.timeout.ms')]
    }
    const loss = [expired, causeOf(this.trace, Math.max(expired, 0))].find((each) =>
      hasKind(this.trace, each, kind.DROPPED),
    )
    if (loss !== undefined && ruleOf(this.trace, loss) === rules[rule.DATA_GAVE_UP]) return ['kernel', 'kernel timeout']
    const close = this.closeBefore(completed)
    if (close === undefined) return ['failed', 'connection lost']
    if (at > timeline.expiresAt) {
      timeline.addRequestTimeout(this.trace, at, close)
      return ['setting', keyFor(this.trace, 'request.timeout.ms')]
    }
    const whose = `${this.requestOf(armedByOf(this.trace, close))} timed out`
    timeline.addRequestTimeout(this.trace, at, close, whose)
    return ['collateral', 'disconnected', whose]
  }

  /** The error that the broker returned for a batch's attempt. */
  private errorOf(timeline: BatchTimeline, completed: number): string {
    const batches = timeline.sentRow < 0 ? [] : restFieldsOf(this.trace, timeline.sentRow)
    const error = restFieldsOf(this.trace, completed)[batches.indexOf(timeline.number)]
    return words[error ?? -1] ?? 'error response'
  }

  /** The row in which a request timeout closed the connection, if that is what ended a request. */
  private closeBefore(completed: number): number | undefined {
    let row = completed
    for (let steps = 0; row >= 0 && steps < MAX_CAUSE_STEPS; steps++) {
      if (kindOf(this.trace, row) === kind.CLOSE) return isRequestTimeout(rules[this.rule(row)]) ? row : undefined
      row = causeOf(this.trace, row)
    }
    return undefined
  }

  private requestOf(send: number): string {
    if (!hasKind(this.trace, send, kind.SEND)) return 'another request'
    const [batch] = restFieldsOf(this.trace, send)
    return batch === undefined ? apiLabel(this.word(send, 'api')) : `batch ${batch}`
  }

  private onCallReturned(at: number, row: number, outcome: Word): void {
    let from = row
    for (let steps = 0; steps < MAX_CAUSE_STEPS && from >= 0; steps++) {
      const call = this.calls.get(from)
      if (call) {
        call.to = at
        call.endRow = row
        call.outcome = outcome
        return
      }
      from = causeOf(this.trace, from)
    }
  }

  private finishCalls(): void {
    for (const record of this.records) {
      const { batch, at, endedAt, outcome } = record
      const shared = batch >= 0 ? batch : `${at} ${endedAt} ${outcome}`
      this.application.addSend(shared, at, record.row, record.appendedAt, endedAt, outcome, record.endRow)
    }
    for (const [row, { what, at, to, endRow, outcome }] of this.calls)
      this.application.addCall(what, at, row, to, endRow, outcome)
  }

  /**
   * Timelines for records that waited for metadata or memory and never got into a batch. Records with the same waits,
   * partition and outcome share one.
   */
  private unbatchedTimelines(until: number): BatchTimeline[] {
    const timelines = new Map<string, BatchTimeline>()
    for (const [number, record] of this.records.entries()) {
      const { waits, endedAt, partition, outcome } = record
      if (record.batch >= 0 || waits.length === 0) continue
      const shared = `${waits.map(({ what, from }) => `${what} ${from}`)} ${endedAt} ${partition} ${outcome}`
      const timeline = timelines.get(shared) ?? this.unbatchedTimeline(number, record, until)
      timelines.set(shared, timeline)
      timeline.records++
    }
    return [...timelines.values()]
  }

  private unbatchedTimeline(number: number, record: SentRecord, until: number): BatchTimeline {
    const { partition, waits, endedAt, outcome, endRow } = record
    const timeline = new BatchTimeline(number, partition, false)
    this.addSendWaits(timeline, record, endedAt, outcome ? endRow : (waits.at(-1)?.began ?? endRow))
    if (outcome === undefined) return timeline

    timeline.addOutcome(this.trace, Math.min(endedAt, until), endRow, outcome, this.rule(endRow))
    timeline.isOver = true
    return timeline
  }

  private partitionOf(row: number): number {
    return subjectAt(this.trace, row).partition ?? 0
  }

  private field(row: number, name: string): number {
    return fieldOf(this.trace, row, name)
  }

  private word(row: number, name: string): Word {
    return wordAt(this.trace, row, name)
  }

  private rule(row: number): number {
    return row < 0 ? rule.NO_RULE : rules.indexOf(ruleOf(this.trace, row))
  }
}

/** Expands the partition lanes into one lane per batch, ordered by start time. */
function lanesPerBatch(lanes: readonly Lane[], order: readonly BatchTimeline[]): Lane[] {
  const byId = new Map(lanes.flatMap((lane) => innerLanesOf(lane, 0)).map((lane) => [lane.id, lane]))
  const main = mainBatchesOf(order)
  return order.flatMap((timeline): Lane[] => {
    const lane = byId.get(batchLaneId(timeline))
    if (!lane) return []
    const isRoutine =
      !hasTrouble(timeline) && timeline.from < main[0].from && hasTrouble(main[0]) && order.length > MAX_MAIN_BATCHES
    return [main.includes(timeline) && !isRoutine ? lane : { ...lane, role: 'detail' }]
  })
}

const hasTrouble = ({ attempts, ends }: BatchTimeline): boolean => attempts > 1 || ends[0]?.tone !== 'healthy'

/** The batches that are shown at first. Those with trouble come first, then the slowest, and then the first batch with each outcome. */
function mainBatchesOf(order: readonly BatchTimeline[]): BatchTimeline[] {
  const outcomes = order.map(({ ends, attempts, collaterals }) =>
    [labelText(ends[0]?.label ?? ''), attempts > 1, collaterals.length > 0].join(),
  )
  const firsts = order.filter((_, i) => outcomes.indexOf(outcomes[i]) === i)
  const lengthOf = ({ from, phases }: BatchTimeline): number => (phases.at(-1)?.to ?? from) - from
  const slowest = order.toSorted((a, b) => lengthOf(b) - lengthOf(a) || 0).slice(0, 1)
  return [...new Set([...firsts.filter(hasTrouble), ...slowest, ...firsts, ...order])].slice(0, MAX_MAIN_BATCHES)
}
