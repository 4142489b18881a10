// The one-line result of a variant: how long the workload took to reach its goal, and what the caller saw.

import { formatDuration, formatSecondsOrMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { code, linkedNumber, type RichTextPart, type RichTextParts } from '../../../core/text/richText.ts'
import { fieldOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { wordAt } from '../../../results/names.ts'
import type { VariantResult } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import * as kind from '../trace/events.ts'
import { type ConnectionAttempt, connectionAttemptsIn, wasRefusedOrUnreachable } from './connectionAttempts.ts'
import { firstMetadataRow, firstRowOfKind, leaderHeadlineRow } from './headlineEvent.ts'

/** The result of one variant's run in the client lab. */
export function connectionResult(trace: Trace, scenario: Scenario): VariantResult {
  const { workload, nodes } = scenario.world
  return workload.kind === 'leader' ? leaderResult(trace, nodes[workload.node]?.name ?? '') : metadataResult(trace)
}

/** The number of rows up to and including the headline event, or all rows if there is no such event. */
export const rowCountToResult = (trace: Trace, result: VariantResult): number =>
  result.row < 0 ? trace.rows : result.row + 1

function metadataResult(trace: Trace): VariantResult {
  const row = firstMetadataRow(trace)
  const attempts = connectionAttemptsIn(trace, row < 0 ? trace.rows : row + 1)
  const headline = row < 0 ? undefined : timeOfRow(trace, row)
  const lead = headline === undefined ? `no metadata within ${formatDuration(trace.until)}` : 'first metadata'
  const { says, failed } = callerOutcome(trace, headline)
  const tone = failed || headline === undefined ? 'bad' : 'good'
  return { headline, row, sentence: [lead, ...summarizeAttempts(attempts, row >= 0)], caller: says, tone }
}

/**
 * The result of connecting to the leader: the first attempt was abandoned, became ready and was lost, or stayed ready.
 */
function leaderResult(trace: Trace, leader: string): VariantResult {
  const attempts = connectionAttemptsIn(trace, trace.rows)
  const row = leaderHeadlineRow(trace, leader)
  const own = attempts.filter(({ name }) => name === leader)
  const lost = own.find((attempt) => attempt.end !== 'open' && !wasRefusedOrUnreachable(attempt))
  if (lost?.readyAt !== undefined) return lostLeaderResult(trace, lost, own, row)
  const first = attempts.find(({ endRow }) => row >= 0 && endRow === row)
  if (first) {
    const parts = [...describeAttemptEnds([first]), describeLostSyns([first])].filter((part) => part !== '')
    const sentence = [`gave ${leader} up; `, ...joinWithCommas(parts)]
    return { headline: first.endAt, row: first.endRow, sentence, caller: [], tone: 'good' }
  }
  const ready = attempts.find(({ readyRow }) => row >= 0 && readyRow === row)
  if (ready)
    return readyLeaderResult(
      ready,
      own.filter(({ at }) => at < ready.at),
      row,
    )
  const what = own.some(wasRefusedOrUnreachable) && !own.some(isOpen) ? 'not ready' : 'not given up'
  const sentence = [`${leader} ${what} within ${formatDuration(trace.until)}`, ...summarizeAttempts(attempts, false)]
  return { headline: undefined, row: -1, sentence, caller: [], tone: 'bad' }
}

/** The result when a ready connection to the leader was lost: when it is ready again, and after which attempts. */
function lostLeaderResult(
  trace: Trace,
  lost: ConnectionAttempt,
  own: readonly ConnectionAttempt[],
  row: number,
): VariantResult {
  const later = own.filter(({ at }) => at >= lost.endAt)
  const back = later.find(({ readyRow }) => row >= 0 && readyRow === row)
  const vain = back ? later.slice(0, later.indexOf(back)) : later.filter(({ end }) => end !== 'open')
  const parts = [...describeAttemptEnds(vain), describeLostSyns(back ? [...vain, back] : later)].filter(
    (part) => part !== '',
  )
  const lead = back
    ? `${lost.name} ready again; lost at `
    : `${lost.name} not ready again within ${formatDuration(trace.until)}; lost at `
  const sentence = [
    lead,
    linkedNumber(formatDuration(lost.endAt), lost.endRow),
    ...parts.flatMap((part) => [', ', part]),
  ]
  return { headline: back?.readyAt, row, sentence, caller: [], tone: back ? 'good' : 'bad' }
}

const isOpen = ({ end }: ConnectionAttempt): boolean => end === 'open'

/**
 * The result when the leader became ready, either immediately or after it was unreachable or refused earlier attempts.
 */
function readyLeaderResult(ready: ConnectionAttempt, before: readonly ConnectionAttempt[], row: number): VariantResult {
  const headline = ready.readyAt ?? ready.at
  const lost = describeLostSyns([ready])
  const syns: RichTextPart[][] = lost === '' ? [] : [[lost, ' before one got through']]
  const texts = [...describeAttemptEnds(before).flatMap((part) => (part === '' ? [] : [[part]])), ...syns]
  const what = texts.flatMap((parts, i) => (i === 0 ? parts : [', ', ...parts]))
  const how = what.length === 0 ? ['; nothing to give up'] : ['; ', ...what]
  return {
    headline,
    row,
    sentence: [`${ready.name} ready after ${formatSecondsOrMillis(headline)}`, ...how],
    caller: [],
    tone: 'good',
  }
}

/** Summarizes the attempts: the nodes tried, what ended the attempts, and the SYNs lost. */
function summarizeAttempts(attempts: readonly ConnectionAttempt[], reached: boolean): RichTextPart[] {
  const vain = attempts.filter((attempt) => attempt.end !== 'open')
  const hanging = reached ? [] : attempts.filter((attempt) => attempt.end === 'open' && attempt.readyAt === undefined)
  const asked = reached
    ? []
    : attempts.filter(
        ({ end, readyAt, asking, expired }) => end === 'open' && readyAt !== undefined && (asking || expired > 0),
      )
  const all = [...vain, ...hanging, ...asked]
  if (all.length === 0)
    return attempts.length === 1 ? describeFirstNodeSuccess(attempts) : describeParallelAttempts(attempts)
  const still = hanging.length > 0 ? `${formatCount(hanging.length, 'attempt')} still open` : ''
  const parts = [
    describeFailedNodes(all),
    ...describeAttemptEnds(vain),
    still,
    ...describeExpiredRequests(all),
    ...describeInFlightRequests(asked),
    describeLostSyns(all),
  ].filter((part) => part !== '')
  return ['; ', ...joinWithCommas(parts)]
}

/** Describes established connections that are still waiting for a response. */
function describeInFlightRequests(asked: readonly ConnectionAttempt[]): RichTextPart[] {
  const waiting = asked.filter(({ asking }) => asking)
  const what = `${formatCount(waiting.length, 'request')} not answered yet`
  return waiting.length > 0 ? [linkedNumber(what, waiting[0]?.askedRow ?? -1)] : []
}

/** Requests that timed out while their connection stayed open. */
function describeExpiredRequests(attempts: readonly ConnectionAttempt[]): RichTextPart[] {
  const count = attempts.reduce((sum, { expired }) => sum + expired, 0)
  const first = attempts.find(({ expired }) => expired > 0)
  return first ? [linkedNumber(`${formatCount(count, 'request')} timed out`, first.expiredRow)] : []
}

const joinWithCommas = (parts: readonly RichTextPart[]): RichTextPart[] =>
  parts.flatMap((part, i) => (i === 0 ? [part] : [', ', part]))

/** Describes other attempts in progress when the metadata arrived. 0.9 connects to several nodes at once. */
function describeParallelAttempts(attempts: readonly ConnectionAttempt[]): RichTextPart[] {
  const others = attempts.filter(({ end, readyAt }) => end === 'open' && readyAt === undefined).length
  return others > 0 ? [`, while ${formatCount(others, 'attempt')} at other nodes went on`] : []
}

/** Describes success with the first node tried, possibly after lost SYNs. */
function describeFirstNodeSuccess(attempts: readonly ConnectionAttempt[]): RichTextPart[] {
  const lost = describeLostSyns(attempts)
  return lost === ''
    ? [', from the first node tried']
    : [', from the first node tried; ', lost, ' before one got through']
}

function describeFailedNodes(attempts: readonly ConnectionAttempt[]): RichTextPart {
  const hosts = new Set(attempts.map((attempt) => attempt.host)).size
  const times = attempts.length > hosts ? ` in ${formatCount(attempts.length, 'attempt')}` : ''
  return `${formatCount(hosts, 'node')} tried in vain${times}`
}

function describeAttemptEnds(vain: readonly ConnectionAttempt[]): RichTextPart[] {
  const by = (end: ConnectionAttempt['end']) => vain.filter((attempt) => attempt.end === end)
  const kernel = by('kernel')
  const setups = by('setup timeout')
  const requests = by('request timeout')
  const refused = by('refused')
  const unreachable = by('unreachable')
  const startedOver = by('rebootstrap')
  const others = vain.length - [kernel, setups, requests, refused, unreachable, startedOver].flat().length
  return [
    kernel.length > 0 ? linkedNumber(`the kernel gave up ${formatTimes(kernel.length)}`, kernel[0]?.endRow ?? -1) : '',
    setups.length > 0
      ? linkedNumber(
          `${formatCount(setups.length, 'setup')} timed out ${formatSetupTimeouts(setups)}`,
          setups[0]?.endRow ?? -1,
        )
      : '',
    requests.length > 0
      ? linkedNumber(`${formatCount(requests.length, 'request')} timed out`, requests[0]?.endRow ?? -1)
      : '',
    refused.length > 0
      ? linkedNumber(`${formatCount(refused.length, 'connection')} refused`, refused[0]?.endRow ?? -1)
      : '',
    unreachable.length > 0
      ? linkedNumber(`unreachable ${formatTimes(unreachable.length)}`, unreachable[0]?.endRow ?? -1)
      : '',
    startedOver.length > 0
      ? linkedNumber(`started over ${formatTimes(startedOver.length)}`, startedOver[0]?.endRow ?? -1)
      : '',
    others > 0 ? `${formatCount(others, 'connection')} lost` : '',
  ]
}

const formatTimes = (n: number): string => (n === 1 ? 'once' : n === 2 ? 'twice' : formatCount(n, 'time'))

/**
 * Formats the setup timeouts: `at 10 s each`, `at 8.05 s to 11.9 s`. A timeout of 0 or less expires at the first check.
 */
function formatSetupTimeouts(setups: readonly ConnectionAttempt[]): string {
  const values = setups.map((attempt) => attempt.setupTimeout).sort((a, b) => a - b)
  const least = formatDuration(values[0] ?? 0)
  const most = formatDuration(values.at(-1) ?? 0)
  const length = least !== most ? `at ${least} to ${most}` : setups.length > 1 ? `at ${least} each` : `at ${least}`
  if ((values.at(-1) ?? 0) <= 0) return `at the first look, as a setup timeout of ${least} is past at once`
  const late = setups.reduce((max, { at, endAt, setupTimeout }) => Math.max(max, endAt - at - setupTimeout), 0)
  return late < NOTABLE_DELAY_MS
    ? length
    : `${length}, seen ${setups.length > 1 ? 'up to ' : ''}${formatDuration(late)} late`
}

/** Late detection of a timeout is mentioned from this delay on. */
const NOTABLE_DELAY_MS = 1000

function describeLostSyns(attempts: readonly ConnectionAttempt[]): RichTextPart {
  const lost = attempts.reduce((sum, attempt) => sum + attempt.synsLost, 0)
  return lost > 0 ? `${formatCount(lost, 'SYN')} lost` : ''
}

/** What the caller of send() saw. Empty if no call blocked. */
function callerOutcome(trace: Trace, headline: number | undefined): { says: RichTextParts; failed: boolean } {
  const blocked = firstRowOfKind(trace, kind.BLOCKED)
  if (blocked < 0) return { says: [], failed: false }
  const row = firstRowOfKind(trace, kind.UNBLOCKED)
  if (row < 0) return { says: [code('send()'), ' is still blocked at the end of the run'], failed: false }
  const waited = formatSecondsOrMillis(fieldOf(trace, row, 2))
  if (wordAt(trace, row, 1) === 'metadata')
    return { says: [code('send()'), ' goes on after ', linkedNumber(waited, row)], failed: false }
  const late =
    headline === undefined ? '' : `, ${formatDuration(headline - timeOfRow(trace, row))} before the metadata came`
  return {
    says: [code('send()'), ' fails with a TimeoutException after ', linkedNumber(waited, row), late],
    failed: true,
  }
}
