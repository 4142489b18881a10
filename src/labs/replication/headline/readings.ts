// Reads the measures of a partition's run.

import { countReading, type Readings } from '../../../base/core/measure.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { PartitionMeasure, partitionMeasures } from '../measures.ts'
import { partitionOutcomes, successWord } from '../results/recordOutcomes.ts'
import type { PartitionWordingId } from '../wordings.ts'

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

export function readingsOf(trace: Trace): Readings<typeof partitionMeasures, PartitionWordingId> {
  const { lost, blocked, visible, rejected, failed, paused, leaderless, acked } = rowsOf(trace)
  const noun = `${successWord(trace)} record`
  const hasNoSuccess = acked.length === 0
  const isSafe = lost.length === 0 && !hasNoSuccess
  const isBlocked = blocked.length > 0
  const hasNoOutcome = hasNoSuccess && rejected.length === 0
  return {
    lost: {
      ...countReading(lost, 'failure', hasNoSuccess ? 'nothing to lose' : 'records lost', noun),
      hasNothingToCount: hasNoSuccess,
    },
    blocked: countReading(blocked, 'failure', isBlocked ? 'writes stay blocked' : 'writes not blocked', ''),
    visible: countReading(visible, 'problem', 'records lost', 'unacknowledged record'),
    rejected: {
      ...countReading(rejected, 'problem', hasNoOutcome ? 'neither rejected nor written' : 'writes rejected', 'write'),
      ...(hasNoOutcome && { tone: 'plain' }),
    },
    failed: countReading(failed, 'problem', 'writes fail', 'write'),
    // Next to writes that stay blocked, an earlier pause would seem to contradict them.
    paused: countReading(
      paused,
      isBlocked ? 'none' : 'problem',
      paused.length > 0 ? 'writes blocked temporarily' : 'writes not blocked',
      '',
    ),
    leaderless: countReading(leaderless, 'problem', 'writes find no leader', 'write'),
    acked: {
      ...countReading(acked, 'ordinary', isSafe ? 'records kept' : 'records acknowledged', noun),
      severity: 'ordinary',
      ...(!isSafe && { tone: 'plain' }),
    },
  }
}
