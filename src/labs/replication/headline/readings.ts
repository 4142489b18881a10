// Reads the measures of a partition's run. Each counts records or writes: `lost` is 1 if one acknowledged record is lost.
//
// A count of 0 looks like good news, so it gets other words if there was nothing to count.
//
// Writes are `blocked` if they stay impossible until the run ends, and `paused` if they become possible again. A write
// is `rejected` if too few replicas are in sync, is `leaderless` if it finds no leader, and has `failed` if it gets an
// error after the leader has appended it.

import { countReading, type Reading, type Readings } from '../../../base/core/measure.ts'
import type { EventIndex, Trace } from '../../../base/core/trace/trace.ts'
import type { PartitionMeasure, partitionMeasures } from '../measures.ts'
import { partitionOutcomes, successWord } from '../results/recordOutcomes.ts'
import type { PartitionWordingId } from '../wordings.ts'

/** Returns, for each measure, one event for each record or write that counts. */
function listCountedEvents(trace: Trace): { readonly [id in PartitionMeasure]: readonly EventIndex[] } {
  const { records, blockedIntervals, refused, leaderless } = partitionOutcomes(trace)
  // Each of these fields of a record is the event at which that has happened to it, or undefined if it never did.
  const listRecordEvents = (outcome: 'lost' | 'unseen' | 'failed' | 'acked'): EventIndex[] =>
    records.map((record) => record[outcome]).filter((event) => event !== undefined)
  // A block runs from the event `from` to the event `to`, which is undefined if it never ends.
  const lastingBlocks = blockedIntervals.filter(({ to }) => to === undefined)
  const firstTemporaryBlock = blockedIntervals.find(({ to }) => to !== undefined)
  return {
    lost: listRecordEvents('lost'),
    blocked: lastingBlocks.map(({ from }) => from),
    // These records are lost without an acknowledgment, although a consumer could already read them.
    visible: listRecordEvents('unseen'),
    rejected: refused,
    failed: listRecordEvents('failed'),
    paused: firstTemporaryBlock ? [firstTemporaryBlock.from] : [],
    leaderless,
    acked: listRecordEvents('acked'),
  }
}

export function readingsOf(trace: Trace): Readings<typeof partitionMeasures, PartitionWordingId> {
  const events = listCountedEvents(trace)
  // The noun is `acknowledged record`, or `sent record` with acks=0.
  const recordNoun = `${successWord(trace)} record`
  const hasSuccess = events.acked.length > 0
  const staysBlocked = events.blocked.length > 0
  const wordingIfWritable = events.paused.length > 0 ? 'writes resume' : 'writes not blocked'
  return {
    lost: {
      ...countReading(events.lost, 'failure', hasSuccess ? 'records lost' : 'nothing to lose', recordNoun),
      hasNothingToCount: !hasSuccess,
    },
    blocked: countReading(events.blocked, 'failure', staysBlocked ? 'writes stay blocked' : wordingIfWritable, ''),
    visible: countReading(events.visible, 'problem', 'records lost', 'unacknowledged record'),
    rejected: readRejectedWrites(events.rejected, hasSuccess),
    failed: countReading(events.failed, 'problem', 'writes fail', 'write'),
    paused: readTemporaryBlock(events.paused, staysBlocked),
    leaderless: countReading(events.leaderless, 'problem', 'writes find no leader', 'write'),
    acked: readAcknowledgedRecords(events.acked, events.lost.length > 0, recordNoun),
  }
}

type PartitionReading = Reading<PartitionWordingId>

function readRejectedWrites(rejections: readonly EventIndex[], hasSuccess: boolean): PartitionReading {
  if (hasSuccess || rejections.length > 0) return countReading(rejections, 'problem', 'writes rejected', 'write')
  return { ...countReading(rejections, 'problem', 'neither rejected nor written', 'write'), tone: 'plain' }
}

function readTemporaryBlock(blocks: readonly EventIndex[], staysBlocked: boolean): PartitionReading {
  // Next to writes that stay blocked, an earlier pause would seem to contradict them.
  const severity = staysBlocked ? 'none' : 'problem'
  const wording = blocks.length > 0 ? 'writes blocked temporarily' : 'writes not blocked'
  return countReading(blocks, severity, wording, '')
}

function readAcknowledgedRecords(acks: readonly EventIndex[], hasLoss: boolean, noun: string): PartitionReading {
  const keepsRecords = acks.length > 0 && !hasLoss
  if (keepsRecords) return countReading(acks, 'ordinary', 'records kept', noun)
  // `countReading` gives a count of 0 the severity `none`, so the severity is set again here.
  return { ...countReading(acks, 'ordinary', 'records acknowledged', noun), severity: 'ordinary', tone: 'plain' }
}
