// The rows above the logs: what becomes of each record, the writes that give no record, the skipped steps, and the
// decisions of the controller.

import type { SpanRow, StepSpan } from '../../../analysis/results/steps/stepTable.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import {
  fieldOf,
  firstRowFrom,
  restFieldsOf,
  rowsOfKind,
  subjectAt,
  type Trace,
} from '../../../base/core/trace/trace.ts'
import { BROKERS } from '../../../simulation/replication/brokerSet.ts'
import { type PartitionConfig, STEP_MS } from '../../../simulation/replication/input/world.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { formatBrokers, recordRange } from '../../../simulation/replication/trace/names.ts'
import { outcomesAt, type PartitionOutcomes, type RecordOutcome, stepAt } from '../results/recordOutcomes.ts'
import { isrBefore } from '../trace/isr.ts'
import { fetchesOf } from './fetches.ts'

type State = Omit<StepSpan, 'first' | 'last'>

/** The state of a row after each step, from step 0 on. Undefined where the row has nothing to show. */
type States = readonly (State | undefined)[]

/** At least this many consecutive records with the same states share a row. */
const MIN_RANGE = 3

export function spanRowsOf(trace: Trace, lastStep: number, config: PartitionConfig): SpanRow[] {
  const outcomes = Array.from({ length: lastStep + 1 }, (_, step) => outcomesAt(trace, step))
  const records = rowsOfKind(trace, kind.RECORD_APPENDED, kind.SENT_TO_NOBODY).map((written, id) =>
    outcomes.map(
      ({ records }, step) =>
        records[id] && (recordState(records[id], config.acks) ?? waitingState(trace, written, step, config)),
    ),
  )
  const skipped = outcomes.map(({ skipped }, step): State | undefined => {
    const row = rowOfStep(trace, skipped, step)
    return row === undefined ? undefined : { tone: 'plain', texts: ['skipped'], row }
  })
  const writes = outcomes.map((each, step) => writeState(trace, each, step) ?? catchUpState(trace, each, step, config))
  const decisions = outcomes.map((_, step) => controllerState(trace, step))
  const rows: SpanRow[] = [
    ...rangesOf(records).map((ids) => recordRow(ids, records)),
    { names: ['Writes'], kind: 'result', spans: spansOf(writes) },
    { names: ['Impossible steps', 'Steps'], kind: 'note', spans: spansOf(skipped, (a, b) => a.row === b.row) },
    { names: ['Controller', 'ISR'], kind: 'detail', spans: spansOf(decisions) },
  ]
  return rows.filter(({ spans }) => spans.length > 0)
}

const rowOfStep = (trace: Trace, rows: readonly number[], step: number): number | undefined =>
  rows.find((row) => stepAt(trace, row) === step)

/** Undefined while the record waits. Only a silent loss has the strong color, because the producer can act on an error. */
function recordState({ acked, failed, unknown, lost, unseen }: RecordOutcome, acks: number): State | undefined {
  if (lost !== undefined) return { tone: 'failed', texts: ['lost'], row: lost }
  if (acked !== undefined && acks === 0)
    return { tone: 'plain', texts: ['sent, without a response', 'sent'], row: acked }
  if (acked !== undefined) return { tone: 'healthy', texts: ['acknowledged', 'acked'], row: acked }
  if (unseen !== undefined) {
    const texts = failed === undefined ? ['lost, but never acknowledged', 'lost, not acked'] : ['failed, and lost']
    return { tone: 'collateral', texts, row: unseen }
  }
  if (failed !== undefined) return { tone: 'collateral', texts: ['failed after the append', 'failed'], row: failed }
  return unknown === undefined ? undefined : { tone: 'plain', texts: ['never acknowledged', 'not acked'], row: unknown }
}

/** `written` is the row in which the leader appends the record. */
function waitingState(trace: Trace, written: number, step: number, config: PartitionConfig): State {
  const waitsFor = (...forms: string[]): State => ({
    tone: 'pending',
    texts: [...forms.map((whom) => `waits for ${whom}`), 'waits'],
    row: written,
  })
  if (config.acks >= 0) return waitsFor(`${config.acks} replicas`)
  const id = fieldOf(trace, written, 'record')
  const isr = isrAfter(trace, step)
  const followersWithout = (stage: 'received' | 'confirmed'): number[] =>
    isr.filter(
      (broker) =>
        broker !== subjectAt(trace, written).host &&
        !fetchesOf(trace).some((fetch) => fetch.broker === broker && fetch.step <= step && fetch[stage].includes(id)),
    )
  const unconfirmed = formatList(followersWithout('confirmed').map(letterOf))
  if (!unconfirmed && isr.length < config['min.insync.replicas']) return waitsFor('min.insync.replicas', 'min ISR')
  return unconfirmed && followersWithout('received').length === 0
    ? waitsFor(`${unconfirmed} to confirm`, unconfirmed)
    : waitsFor('all in-sync replicas', 'the ISR')
}

function writeState(
  trace: Trace,
  { refused, leaderless, blocked }: PartitionOutcomes,
  step: number,
): State | undefined {
  const [rejected, withoutLeader] = [rowOfStep(trace, refused, step), rowOfStep(trace, leaderless, step)]
  if (rejected !== undefined) return { tone: 'collateral', texts: ['rejected'], row: rejected }
  if (withoutLeader !== undefined) return { tone: 'collateral', texts: ['no leader'], row: withoutLeader }
  return blocked === undefined ? undefined : { tone: 'collateral', texts: ['blocked'], row: blocked }
}

/** A restart ends the block, because the follower can catch up. Until it has, a write would still be rejected. */
function catchUpState(
  trace: Trace,
  { blockedIntervals }: PartitionOutcomes,
  step: number,
  config: PartitionConfig,
): State | undefined {
  const row = blockedIntervals.at(-1)?.to
  const isTooSmall = config.acks < 0 && isrAfter(trace, step).length < config['min.insync.replicas']
  return row !== undefined && isTooSmall
    ? { tone: 'collateral', texts: ['ISR too small', 'small ISR'], row }
    : undefined
}

const isrAfter = (trace: Trace, step: number): readonly number[] =>
  isrBefore(trace, firstRowFrom(trace, step * STEP_MS + 1))

function controllerState(trace: Trace, step: number): State {
  const last = (what: number): number | undefined =>
    rowsOfKind(trace, what).findLast((row) => stepAt(trace, row) <= step)
  const [elected, isr, elr, offline] = [kind.ELECTED, kind.IN_SYNC, kind.ELIGIBLE, kind.OFFLINE].map(last)
  const isOffline = offline !== undefined && offline > (elected ?? -1)
  const term = isOffline ? 'no leader' : `epoch ${elected === undefined ? 0 : fieldOf(trace, elected, 'epoch')}`
  const eligible = elr === undefined ? [] : restFieldsOf(trace, elr)
  const sets = [
    `ISR ${formatBrokers(isr === undefined ? BROKERS : restFieldsOf(trace, isr))}`,
    ...(eligible.length > 0 ? [`ELR ${formatBrokers(eligible)}`] : []),
  ]
  const row = Math.max(...[elected, isr, elr, offline].map((each) => each ?? 0))
  return { tone: isOffline ? 'collateral' : 'plain', texts: [[term, ...sets].join(', ')], row }
}

const saysTheSame = (a: State, b: State): boolean => a.texts[0] === b.texts[0]

function spansOf(states: States, isSame = saysTheSame): StepSpan[] {
  const spans: StepSpan[] = []
  for (const [step, state] of states.entries()) {
    const open = spans.at(-1)
    if (state && open?.last === step - 1 && isSame(open, state)) spans[spans.length - 1] = { ...open, last: step }
    else if (state) spans.push({ ...state, first: step, last: step })
  }
  return spans
}

/** Divides the ids into rows. Consecutive records share one if each has the state of the first from its write on. */
function rangesOf(records: readonly States[]): number[][] {
  const ranges: number[][] = []
  for (const [id, states] of records.entries()) {
    const open = ranges.at(-1)
    const isEqual = (first: States): boolean =>
      states.every((state, step) => !state || state.texts[0] === first[step]?.texts[0])
    if (open && isEqual(records[open[0]])) open.push(id)
    else ranges.push([id])
  }
  return ranges.flatMap((ids) => (ids.length < MIN_RANGE ? ids.map((id) => [id]) : [ids]))
}

/** The row of 1 record or of a range. While only a part of a range is written, a state begins with that part: `m0 to m1: waits`. */
function recordRow(ids: readonly number[], records: readonly States[]): SpanRow {
  const states = records[ids[0]].map((state, step) => {
    const written = ids.filter((id) => records[id][step])
    if (!state || written.length === ids.length) return state
    const { row } = records[written[written.length - 1]][step] ?? state
    return { ...state, row, texts: state.texts.map((text) => `${recordRange(written)}: ${text}`) }
  })
  const name = recordRange(ids)
  return { names: [`${ids.length > 1 ? 'Records' : 'Record'} ${name}`, name], kind: 'result', spans: spansOf(states) }
}
