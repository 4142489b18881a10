// Reads the measures of a partition's run.

import type { Reading, Readings, Severity } from '../../../base/core/measure.ts'
import { countReading } from '../../../base/core/measure.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { PartitionMeasure, partitionMeasures } from '../measures.ts'
import { partitionOutcomes, successWord } from '../results/recordOutcomes.ts'

const subject = 'the partition'

/** For each measure, one event for each record or write that counts. */
export function rowsOf(trace: Trace): { readonly [id in PartitionMeasure]: readonly number[] } {
  const { records, blockedIntervals, refused, leaderless } = partitionOutcomes(trace)
  const ofRecords = (event: 'lost' | 'unseen' | 'failed' | 'acked'): number[] =>
    records.flatMap((record) => record[event] ?? [])
  return {
    lost: ofRecords('lost'),
    blocked: blockedIntervals.flatMap(({ from, to }) => (to === undefined ? [from] : [])),
    visible: ofRecords('unseen'),
    rejected: refused,
    failed: ofRecords('failed'),
    paused: blockedIntervals.flatMap(({ from, to }) => (to === undefined ? [] : [from])).slice(0, 1),
    leaderless,
    acked: ofRecords('acked'),
  }
}

export function readingsOf(trace: Trace): Readings<typeof partitionMeasures> {
  const rows = rowsOf(trace)
  const success = successWord(trace)
  const counted = (
    id: PartitionMeasure,
    severity: Severity,
    predicate: string,
    noun: string,
    figure: string,
  ): Reading => countReading(rows[id], severity, { subject, predicate, noun, figure })
  const blocking = (id: PartitionMeasure, severity: Severity, predicate: string, figure: string): Reading =>
    rows[id].length > 0
      ? counted(id, severity, predicate, '', figure)
      : counted(id, severity, 'does not block writes', '', 'writes not blocked')
  const isSafe = rows.lost.length === 0 && rows.acked.length > 0
  return {
    lost: {
      ...counted('lost', 'failure', 'loses #', `${success} record`, '# lost'),
      hasNothingToCount: rows.acked.length === 0,
    },
    blocked: blocking('blocked', 'failure', 'blocks further writes', 'writes blocked'),
    visible: counted('visible', 'problem', 'loses #', 'unacknowledged record', '# lost'),
    rejected: counted('rejected', 'problem', 'rejects #', 'write', '# rejected'),
    failed: counted('failed', 'problem', 'fails # after the append', 'write', '# failed'),
    // Next to writes that stay blocked, an earlier pause would seem to contradict them.
    paused: blocking(
      'paused',
      rows.blocked.length > 0 ? 'none' : 'problem',
      'blocks writes temporarily',
      'writes blocked temporarily',
    ),
    leaderless: counted(
      'leaderless',
      'problem',
      rows.leaderless.length > 0 ? 'has no leader for #' : 'has a leader for every write',
      'write',
      '# without a leader',
    ),
    acked: {
      ...counted('acked', 'ordinary', isSafe ? 'keeps #' : 'has #', `${success} record`, isSafe ? '# kept' : '#'),
      severity: 'ordinary',
      ...(!isSafe && { tone: 'plain' }),
    },
  }
}
