// The result of a variant in detail: how long the workload took to reach its goal, and what the caller saw.

import { formatDuration } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { code, joinRichText, linkedNumber, type RichTextPart, type RichTextParts } from '../../../core/text/richText.ts'
import { fieldOf, type Trace, timeOfRow, wordAt } from '../../../core/trace/trace.ts'
import {
  type AttemptEnd,
  attemptsToLeader,
  type ConnectionAttempt,
  connectionAttemptsIn,
  firstEndedAttempt,
  setupDeadlineOf,
} from '../../../models/client/results/connectionAttempts.ts'
import { firstMetadataRow, firstRowOfKind, leaderHeadlineRow } from '../../../models/client/results/headlineEvent.ts'
import { producerIdRowsOf } from '../../../models/client/results/producerId.ts'
import * as kind from '../../../models/client/trace/events.ts'
import type { VariantResult } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'

/** The result of one variant's run in the client lab. */
export function connectionResult(trace: Trace, scenario: Scenario): VariantResult {
  const { workload, nodes } = scenario.world
  return workload.kind === 'leader' ? leaderResult(trace, nodes[workload.node]?.name ?? '') : metadataResult(trace)
}

/** A sentence without its period. An empty one is left out. */
type Sentence = RichTextPart[]

const paragraph = (...sentences: Sentence[]): RichTextParts =>
  joinRichText(
    sentences.filter((parts) => parts.length > 0),
    '. ',
  )

/** A sentence about a count, such as `2 SYNs are lost`. Empty if the count is 0. */
const counted = (count: number, noun: string, verbs: readonly [one: string, many: string], row = -1): Sentence =>
  count === 0 ? [] : [linkedNumber(formatCount(count, noun), row), ` ${verbs[count === 1 ? 0 : 1]}`]

const passive = (what: string): [string, string] => [`is ${what}`, `are ${what}`]
const TIMES_OUT = ['times out', 'time out'] as const

const isOpen = ({ end }: ConnectionAttempt): boolean => end === 'open'

function metadataResult(trace: Trace): VariantResult {
  const row = firstMetadataRow(trace)
  const attempts = connectionAttemptsIn(trace, row < 0 ? trace.rows : row + 1)
  const headline = row < 0 ? undefined : timeOfRow(trace, row)
  const send = sendOutcomeOf(trace)
  const sentences =
    row < 0
      ? [
          [`No metadata arrives within ${formatDuration(trace.until)}`],
          ...summarizeAttempts(attempts.filter(isUnsuccessful)),
        ]
      : describeArrival(attempts)
  const id = producerIdOutcomeOf(trace, headline)
  const tone = send?.state === 'failed' || row < 0 || (id && id.at === undefined) ? 'bad' : 'good'
  return {
    headline,
    row,
    sentence: paragraph(...sentences, describeProducerId(id)),
    caller: describeSend(trace, send, headline),
    tone,
  }
}

/**
 * When a new producer got its ID, in ms. If it never did, `at` is undefined and `row` is its last step. `isLate`: it
 * has metadata, but the ID is missing or came clearly later.
 */
export type ProducerIdOutcome = { readonly at: number | undefined; readonly row: number; readonly isLate: boolean }

/** Undefined if the producer does not request an ID. */
export function producerIdOutcomeOf(trace: Trace, metadataAt: number | undefined): ProducerIdOutcome | undefined {
  const { steps, received } = producerIdRowsOf(trace)
  if (steps.length === 0) return undefined
  const at = received < 0 ? undefined : timeOfRow(trace, received)
  const isLate = metadataAt !== undefined && (at === undefined || at - metadataAt >= NOTABLE_DELAY_MS)
  return { at, row: received < 0 ? steps[steps.length - 1] : received, isLate }
}

function describeProducerId(id: ProducerIdOutcome | undefined): Sentence {
  if (!id) return []
  return [
    'The first record also needs the producer ID, which ',
    ...(id.at === undefined ? ['does not arrive'] : ['arrives after ', linkedNumber(formatDuration(id.at), id.row)]),
  ]
}

function describeArrival(attempts: readonly ConnectionAttempt[]): Sentence[] {
  const lead = 'The first metadata arrives'
  const failed = attempts.filter((attempt) => !isOpen(attempt))
  if (failed.length > 0) return [[lead], ...summarizeAttempts(failed, 'Before that, the client')]
  if (attempts.length === 1) return [[`${lead} from the first broker tried`], describeLostSyns(attempts)]
  // 0.9 connects to several nodes at once.
  const others = attempts.filter(({ readyAt }) => readyAt === undefined)
  return [[lead], counted(others.length, 'other attempt', passive('in progress'))]
}

/** The result of connecting to the leader: the first attempt failed, became ready and was lost, or stayed ready. */
function leaderResult(trace: Trace, leader: string): VariantResult {
  const attempts = connectionAttemptsIn(trace, trace.rows)
  const row = leaderHeadlineRow(trace, leader)
  const own = attemptsToLeader(trace, attempts, leader).filter((attempt) => row < 0 || attempt.row < row)
  const ended = firstEndedAttempt(own)
  const within = `within ${formatDuration(trace.until)}`
  const result = (...sentences: Sentence[]): VariantResult => ({
    headline: row < 0 ? undefined : timeOfRow(trace, row),
    row,
    sentence: paragraph(...sentences),
    caller: [],
    tone: row < 0 ? 'bad' : 'good',
  })
  if (ended?.readyAt !== undefined) {
    const later = own.filter((attempt) => attempt.row > ended.endRow)
    return result(
      [row < 0 ? `The client does not reconnect to ${leader} ${within}` : `The client reconnects to ${leader}`],
      ['It lost the connection at ', linkedNumber(formatDuration(ended.endAt), ended.endRow)],
      ...describeAttemptEnds(later.filter(({ readyAt }) => readyAt === undefined)),
      describeLostSyns(later),
    )
  }
  if (ended)
    return result([`The connection to ${leader} fails`], ...describeAttemptEnds([ended]), describeLostSyns([ended]))
  if (row >= 0) return result([`The client connects to ${leader}`], ...describeAttemptEnds(own), describeLostSyns(own))
  return result(
    [`The client does not connect to ${leader} ${within}`],
    ...summarizeAttempts(attempts.filter(isUnsuccessful)),
  )
}

/** Whether an attempt has ended, is still connecting, or lacks a response. */
const isUnsuccessful = ({ end, readyAt, asking, expired }: ConnectionAttempt): boolean =>
  end !== 'open' || readyAt === undefined || asking || expired > 0

/** Summarizes unsuccessful attempts: the brokers tried, what ended the attempts, and the SYNs lost. */
function summarizeAttempts(attempts: readonly ConnectionAttempt[], subject = 'The client'): Sentence[] {
  if (attempts.length === 0) return []
  const hosts = new Set(attempts.map(({ host }) => host)).size
  const connecting = attempts.filter(isOpen).filter(({ readyAt }) => readyAt === undefined)
  const waiting = attempts.filter(isOpen).filter(({ readyAt, asking }) => readyAt !== undefined && asking)
  // These requests timed out while their connection stayed open.
  const expired = attempts.reduce((sum, attempt) => sum + attempt.expired, 0)
  const times = attempts.length > hosts ? `, in ${formatCount(attempts.length, 'attempt')}` : ''
  return [
    [`${subject} tries ${formatCount(hosts, 'broker')} without success${times}`],
    ...describeAttemptEnds(attempts),
    counted(connecting.length, 'attempt', passive('in progress')),
    counted(expired, 'request', TIMES_OUT, attempts.find((attempt) => attempt.expired > 0)?.expiredRow),
    counted(waiting.length, 'request', passive('in flight'), waiting[0]?.askedRow),
    describeLostSyns(attempts),
  ]
}

function describeAttemptEnds(attempts: readonly ConnectionAttempt[]): Sentence[] {
  const endedBy = (ends: readonly AttemptEnd[], noun: string, verbs: readonly [string, string]): Sentence => {
    const found = attempts.filter(({ end }) => ends.includes(end))
    return counted(found.length, noun, verbs, found[0]?.endRow)
  }
  return [
    endedBy(['kernel'], 'attempt', ['times out in the kernel', 'time out in the kernel']),
    ...describeSetupTimeouts(attempts.filter(({ end }) => end === 'setup timeout')),
    endedBy(['request timeout'], 'request', TIMES_OUT),
    endedBy(['refused'], 'connection', passive('refused')),
    endedBy(['unreachable'], 'attempt', [
      'fails because the host is unreachable',
      'fail because the host is unreachable',
    ]),
    endedBy(['idle timeout'], 'idle connection', passive('closed')),
    endedBy(['rebootstrap'], 'connection', passive('closed to rebootstrap')),
    endedBy(['reset', 'rejected', 'closed'], 'connection', passive('lost')),
  ]
}

/** A late producer ID or late detection of a timeout is mentioned from this delay on. */
const NOTABLE_DELAY_MS = 1000

function describeSetupTimeouts(attempts: readonly ConnectionAttempt[]): Sentence[] {
  if (attempts.length === 0) return []
  const values = attempts.map(({ setupTimeout }) => setupTimeout).sort((a, b) => a - b)
  const longest = values[values.length - 1]
  const range = [...new Set([values[0], longest].map(formatDuration))].join(' to ')
  const timeout = `the setup timeout of ${range}${longest <= 0 ? ' at the first poll' : ''}`
  const late = attempts.reduce((max, attempt) => Math.max(max, attempt.endAt - setupDeadlineOf(attempt)), 0)
  return [
    counted(attempts.length, 'attempt', [`exceeds ${timeout}`, `exceed ${timeout}`], attempts[0].endRow),
    late < NOTABLE_DELAY_MS
      ? []
      : [`The client detects this ${attempts.length > 1 ? 'up to ' : ''}${formatDuration(late)} late`],
  ]
}

function describeLostSyns(attempts: readonly ConnectionAttempt[]): Sentence {
  const lost = attempts.reduce((sum, { synsLost }) => sum + synsLost, 0)
  return counted(lost, 'SYN', passive('lost'))
}

/** How the wait of send() for metadata ended. `row` is its end, or its start if it is still blocked. */
export type SendOutcome = {
  readonly state: 'continued' | 'failed' | 'blocked'
  readonly waited: number
  readonly row: number
}

/** Undefined if no call blocked. */
export function sendOutcomeOf(trace: Trace): SendOutcome | undefined {
  const start = firstRowOfKind(trace, kind.BLOCKED)
  if (start < 0) return undefined
  const row = firstRowOfKind(trace, kind.UNBLOCKED)
  if (row < 0) return { state: 'blocked', waited: trace.until - timeOfRow(trace, start), row: start }
  return {
    state: wordAt(trace, row, 'outcome') === 'metadata' ? 'continued' : 'failed',
    waited: fieldOf(trace, row, 'waited'),
    row,
  }
}

function describeSend(trace: Trace, send: SendOutcome | undefined, metadataAt: number | undefined): RichTextParts {
  if (!send) return []
  if (send.state === 'blocked') return [code('send()'), ' is still blocked at the end of the run']
  const waited = linkedNumber(formatDuration(send.waited), send.row)
  if (send.state === 'continued') return [code('send()'), ' continues after ', waited]
  const late =
    metadataAt === undefined
      ? ''
      : `. The metadata arrives ${formatDuration(metadataAt - timeOfRow(trace, send.row))} later`
  return [code('send()'), ' fails with a TimeoutException after ', waited, late]
}
