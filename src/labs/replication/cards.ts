// The cards of the producer, the controller and the replicas after a step.

import { arrayOf } from '../../base/core/arrays.ts'
import type { Tone } from '../../base/core/lanes/lane.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import type { Card, CardRow, TextRow, Words } from '../../drawing/cluster/card.ts'
import { BROKER_NAMES } from '../../simulation/replication/brokerSet.ts'
import type { PlainState } from '../../simulation/replication/stateText.ts'
import { recordLabel } from '../../simulation/replication/trace/names.ts'
import { roleOf } from './results/machines.ts'
import { idsOf, type PartitionOutcomes, type RecordOutcome } from './results/recordOutcomes.ts'

const BLANK: TextRow = { kind: 'text', text: '' }

/** The producer's card has room for all of its lines, so that it keeps its size. */
const PRODUCER_ROWS = 6

function rejectionWords(count: number, isForSmallIsr: boolean): string[] {
  const rejected = `${formatCount(count, 'write')} rejected`
  return isForSmallIsr ? [`${rejected}: the ISR was too small`, `${rejected}, ISR too small`, rejected] : [rejected]
}

/** Returns the ids of the records that were acknowledged and are lost. */
const lostIdsOf = (records: readonly RecordOutcome[]): number[] =>
  idsOf(records.filter(({ acked, lost }) => acked !== undefined && lost !== undefined))

function recordsLine(label: string, records: readonly RecordOutcome[]): TextRow {
  return { kind: 'text', text: [`${label}: ${recordLabel(idsOf(records)) || 'none'}`, `${label}: ${records.length}`] }
}

/** `acks` is -1 for all. The producer does not learn of a loss, so that is the mark of an outdated belief. */
export function producerCard({ records, refused, leaderless }: PartitionOutcomes, acks: number): Card {
  const acked = records.filter((record) => record.acked !== undefined)
  const open = records.filter((record) => record.acked === undefined)
  const failed = open.filter((record) => record.failed !== undefined)
  const unknown = open.filter((record) => record.failed === undefined && record.unknown !== undefined)
  const lost = lostIdsOf(records)
  const waiting = open.filter((record) => (record.failed ?? record.unknown) === undefined)
  const rejected = refused.length + leaderless.length
  const lines: TextRow[] = [recordsLine(acks === 0 ? 'Sent' : 'Acknowledged', acked)]
  if (lost.length > 0) lines.push({ ...BLANK, outdated: [`${recordLabel(lost)} lost`, `${lost.length} lost`] })
  if (rejected > 0) lines.push({ kind: 'text', text: rejectionWords(rejected, leaderless.length === 0) })
  if (waiting.length > 0) lines.push(recordsLine('Waiting', waiting))
  if (failed.length > 0) lines.push(recordsLine('Failed', failed))
  if (unknown.length > 0) lines.push(recordsLine('Outcome unknown', unknown))
  const rows = arrayOf(PRODUCER_ROWS, (n) => lines.at(n) ?? BLANK)
  return { status: `acks=${acks < 0 ? 'all' : acks}`, sections: [{ rows }] }
}

/** The controller's view is outdated while it has not detected a crash. */
export function controllerCard({ leader, epoch, isr, elr, live, up }: PlainState): Card {
  const sets = (separator: string): string =>
    `ISR ${[...isr].join(separator) || 'empty'}${elr && ` · ELR ${[...elr].join(separator)}`}`
  const isOutdated = [...isr].some((broker) => live.includes(broker) && !up.includes(broker))
  return {
    status: leader ? [`Leader ${leader}, epoch ${epoch}`, `Leader ${leader}`] : 'No leader',
    sections: [
      { rows: [{ kind: 'text', text: [sets(', '), sets(' ')], outdated: isOutdated ? 'outdated' : undefined }] },
    ],
  }
}

/** A broker that is down keeps the role that the controller has for it. A lost record is red in a log that still has it. */
export function replicaCard(state: PlainState, outcomes: PartitionOutcomes, broker: number): Card {
  const name = BROKER_NAMES[broker]
  const highWatermark = state.highWatermarks[broker]
  const isUp = state.up.includes(name)
  const [role, tone] = roleOf({
    isUp: true,
    leads: state.leader === name,
    isInIsr: state.isr.includes(name),
    isInElr: state.elr.includes(name),
  })
  const isOutdated = !isUp && state.isr.includes(name)
  const log = state.logs[broker]
  const lost = lostIdsOf(outcomes.records)
  const isLeader = state.leader === name
  const lacked = lost.filter((id) => !log.some((record) => record.id === id))
  let text: Words = role
  if (isOutdated) text = [isLeader ? 'still the leader' : 'still in the ISR', role]
  else if (isLeader && lacked.length > 0) text = [`leader, but lacks ${recordLabel(lacked)}`, role]
  const toneOf = (id: number, offset: number): Tone => {
    if (lost.includes(id)) return 'failed'
    return offset < highWatermark ? 'healthy' : 'pending'
  }
  const rows: CardRow[] = [
    { kind: 'chips', chips: [{ name: '', text, tone, isOutdated }] },
    {
      kind: 'log',
      cells: log.map(({ id }, offset) => ({ label: `m${id}`, tone: toneOf(id, offset) })),
      highWatermark,
    },
  ]
  return {
    summary: role,
    tone,
    fault: isUp ? undefined : 'down',
    sections: [{ rows }],
    facts: [`log end offset ${log.length}`],
  }
}
