// Finds the events that results are about: the first metadata, the leader's connection, failed sends and API calls.

import type { VariantResult } from '../../../analysis/results/result.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { fieldOf, kindOf, type Trace, timeOfRow, wordAt } from '../../../base/core/trace/trace.ts'
import * as kind from '../trace/events.ts'
import * as producerKind from '../trace/producerEvents.ts'
import { attemptsToLeader, connectionAttemptsIn, firstEndedAttempt } from './connectionAttempts.ts'

/** The first row of a kind at or after `from`, or -1. */
export function firstRowOfKind(trace: Trace, what: number, from = 0): number {
  for (let row = from; row < trace.rows; row++) if (kindOf(trace, row) === what) return row
  return -1
}

/** The row of the first successful metadata update, or -1. */
export function firstMetadataRow(trace: Trace): number {
  let row = firstRowOfKind(trace, kind.METADATA)
  while (row >= 0 && wordAt(trace, row, 'what') !== 'updated') row = firstRowOfKind(trace, kind.METADATA, row + 1)
  return row
}

/**
 * The row at which the first attempt to connect to the leader was abandoned. If that connection had been ready, the row
 * at which one is ready again. If none was abandoned or lost, the row at which one became ready. Refused and
 * unreachable attempts are skipped. Returns -1 if there is no such row.
 */
export function leaderHeadlineRow(trace: Trace, leader: string): number {
  const attempts = attemptsToLeader(trace, connectionAttemptsIn(trace, trace.rows), leader)
  const lost = firstEndedAttempt(attempts)
  if (!lost) return attempts.find(({ readyAt }) => readyAt !== undefined)?.readyRow ?? -1
  if (lost.readyAt === undefined) return lost.endRow
  return attempts.find(({ at, readyAt }) => at >= lost.endAt && readyAt !== undefined)?.readyRow ?? -1
}

/**
 * The row at which the last record succeeded or failed. Returns -1 if there are no records, or if one is unfinished at
 * the end of the run.
 */
export function lastRecordEndRow(trace: Trace): number {
  let open = 0
  let last = -1
  for (let row = 0; row < trace.rows; row++) {
    const what = kindOf(trace, row)
    if (what === producerKind.ASKED && wordAt(trace, row, 'what') === 'send') open++
    if (what !== producerKind.CALLBACK && what !== producerKind.THREW) continue
    open--
    last = row
  }
  return open > 0 ? -1 : last
}

/** A send() that failed or threw before its record was in a batch. `waited` is the time since the call, in ms. */
type FailedSend = { readonly row: number; readonly record: number; readonly waited: number }

/** The failed send() calls of a run, in order of failure. */
function failedSends(trace: Trace): FailedSend[] {
  const calledAt: number[] = []
  const taken = new Set<number>()
  const failed: FailedSend[] = []
  for (let row = 0; row < trace.rows; row++) {
    const what = kindOf(trace, row)
    if (what === producerKind.ASKED && wordAt(trace, row, 'what') === 'send') calledAt.push(timeOfRow(trace, row))
    if (what === producerKind.APPEND) taken.add(fieldOf(trace, row, 'record'))
    if (what !== producerKind.CALLBACK && what !== producerKind.THREW) continue
    const record = fieldOf(trace, row, 'record')
    if (!taken.has(record)) failed.push({ row, record, waited: timeOfRow(trace, row) - (calledAt[record] ?? 0) })
  }
  return failed
}

/** How long after its call the first send() failed, in ms. `word` is set if it failed immediately or none failed. */
export function sendHeadline(trace: Trace): Pick<VariantResult, 'headline' | 'row' | 'of' | 'word'> {
  const [first] = failedSends(trace)
  if (!first) return { headline: undefined, row: -1, of: 'send() fails', word: 'never' }
  const { waited: headline, row } = first
  return headline > 0
    ? { headline, row, of: 'until send() fails' }
    : { headline, row, of: 'send() fails', word: 'immediately' }
}

/** A call of a consumer or an admin client. `end` is -1 if it still blocks. */
type ApiCallRows = { readonly row: number; end: number }

export function apiCallsIn(trace: Trace): ApiCallRows[] {
  const calls: ApiCallRows[] = []
  for (let row = 0; row < trace.rows; row++) {
    const what = kindOf(trace, row)
    if ((what !== kind.BLOCKED && what !== kind.UNBLOCKED) || wordAt(trace, row, 'what') === 'send()') continue
    if (what === kind.BLOCKED) calls.push({ row, end: -1 })
    else calls[calls.length - 1].end = row
  }
  return calls
}

/** The call that the result is about: one that throws, or else blocks, or else returns nothing. The longest of those. */
const mainCallOf = memoize((trace: Trace): ApiCallRows => {
  const rank = ({ end }: ApiCallRows): number =>
    end < 0 ? 1 : ['empty result', 'response'].indexOf(wordAt(trace, end, 'outcome')) * 2 + 2
  const waited = ({ end }: ApiCallRows): number => (end < 0 ? 0 : fieldOf(trace, end, 'waited'))
  return apiCallsIn(trace).sort((a, b) => rank(a) - rank(b) || waited(b) - waited(a))[0] ?? { row: -1, end: -1 }
})

/** The row at which the main call of a consumer or admin client ended, or -1. */
export const callEndRow = (trace: Trace): number => mainCallOf(trace).end

/** The row at which that call started, or -1 if the run has no such call. */
export const callStartRow = (trace: Trace): number => mainCallOf(trace).row
