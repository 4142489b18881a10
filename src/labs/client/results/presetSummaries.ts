// Summarizes the result of each preset. The text is computed from the run, so it changes when a setting changes.

import { formatDuration, formatSecondsOrMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import {
  code,
  joinRichText,
  linkedNumber,
  type RichTextPart,
  type RichTextParts,
  strong,
} from '../../../core/text/richText.ts'
import { ruleOf, type Trace } from '../../../core/trace/trace.ts'
import { synScheduleOf } from '../../../kafka/kernel/timers.ts'
import { effectiveSettings } from '../../../kafka/settings/effective.ts'
import { variantName } from '../../../results/names.ts'
import { relatedPresets } from '../../../scenario/findPreset.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { worldOf } from '../../../scenario/variantWorld.ts'
import type { Headlines } from '../../lab.ts'
import { labOf } from '../../lab.ts'
import { peerOf } from '../explain/peers.ts'
import { previousPoll } from '../explain/previousPoll.ts'
import { isIdempotent } from '../scenario/settings.ts'
import { type ConnectionAttempt, connectionAttemptsIn, setupDeadlineOf } from './connectionAttempts.ts'

export type Summarizer = (
  scenario: Scenario,
  traces: readonly Trace[],
  headlines: Headlines | undefined,
) => RichTextParts[]

/**
 * The summary of a preset's run, as paragraphs. Empty for an unknown preset. `headlines` has the results over many
 * seeds.
 */
export const summarizeClientPreset = (
  preset: string,
  scenario: Scenario,
  traces: readonly Trace[],
  headlines?: Headlines,
): RichTextParts[] => {
  // A preset of the requests lab can be converted to this lab.
  const isPreset = relatedPresets(scenario).some(({ id }) => id === preset)
  if (!isPreset) return []
  return [...(summarizers[preset] ?? summarizeDurations)(scenario, traces, headlines), ...producerIdNote(scenario)]
}

/** Points to the wait that an idempotent producer has only when it is new. */
function producerIdNote({ world: { workload }, variants }: Scenario): RichTextParts[] {
  const isRunning = workload.kind === 'send' && !workload.newProducer
  if (!isRunning || !variants.some((variant) => isIdempotent(effectiveSettings(variant)))) return []
  return [
    [
      'This producer already has its producer ID. A new one may wait for another broker to get it. To see that, set Producer to “is new” in All settings.',
    ],
  ]
}

const summarizers: { readonly [preset: string]: Summarizer } = {
  'claim-127-times-m': summarizeClaim,
  'all-dead': summarizeAttemptOrder,
  'dead-leader': summarizeDetection,
  tick: summarizeLateDetection,
  'draft-against-shipped': summarizeDurationsAndAttempts,
  starved: summarizeDurationsAndAttempts,
  'fan-out': summarizeDurationsAndAttempts,
  'backoff-growth': summarizeBackoffs,
  'rolling-restart': summarizeOutages,
}

const nameOf = (scenario: Scenario, variant: number): RichTextPart => strong(variantName(scenario, variant))

/** `131.1 s`, or `not within 150 s`. */
function formatHeadline(trace: Trace, scenario: Scenario, variant: number): RichTextPart {
  const { headline, row, word } = labOf(scenario).results.resultOf(trace, scenario, variant)
  if (word !== undefined) return row < 0 ? word : linkedNumber(word, row)
  return headline === undefined
    ? `not within ${formatDuration(scenario.until)}`
    : linkedNumber(formatDuration(headline), row)
}

/** The result of every variant. */
export function describeHeadlines(scenario: Scenario, traces: readonly Trace[]): RichTextParts {
  const parts = traces.map((trace, i): RichTextPart[] => [
    nameOf(scenario, i),
    ': ',
    formatHeadline(trace, scenario, i),
  ])
  const measure = labOf(scenario).results.describeMeasure?.(scenario)
  return [...(measure ? [`${measure} `] : []), ...joinRichText(parts, '. '), '.']
}

function summarizeDurations(
  scenario: Scenario,
  traces: readonly Trace[],
  over: Headlines | undefined,
): RichTextParts[] {
  const owners = traces.slice(1).map((_, i) => labOf(scenario).results.difference(scenario, traces, i, i + 1).sentence)
  return [describeHeadlines(scenario, traces), ...owners, ...(over ? [describeSeedRanges(scenario, over)] : [])]
}

/** Describes the range of headline times over the seeds. */
export function describeSeedRanges(scenario: Scenario, over: Headlines): RichTextParts {
  const seeds = over[0]?.length ?? 0
  const parts = over.flatMap((column, i): RichTextPart[][] =>
    isRepeated(scenario, over, i) ? [] : [[nameOf(scenario, i), ': ', formatSeedRange(column, scenario.until)]],
  )
  return [`These are the results over ${formatCount(seeds, 'random seed')}. `, ...joinRichText(parts, '. '), '.']
}

/** Variants that differ only in their seed have the same range, which is shown once. */
const isRepeated = (scenario: Scenario, over: Headlines, variant: number): boolean =>
  over.some(
    (column, i) =>
      i < variant &&
      isSameRelease(scenario, i, variant) &&
      column.every((headline, n) => headline === over[variant]?.[n]),
  )

const isSameRelease = ({ variants }: Scenario, a: number, b: number): boolean =>
  variants[a]?.kafka === variants[b]?.kafka

/** `6 ms to 20.3 s`, or `6 ms to more than 150 s (19 of 50 runs have no result)`. */
function formatSeedRange(column: readonly (number | undefined)[], until: number): string {
  const reached = column.filter((headline) => headline !== undefined).sort((a, b) => a - b)
  const never = column.length - reached.length
  const [least, most] = [reached[0], reached.at(-1)]
  if (least === undefined || most === undefined) return `not within ${formatDuration(until)}`
  if (never > 0)
    return `${formatDuration(least)} to more than ${formatDuration(until)} (${never} of ${column.length} runs ${never === 1 ? 'has' : 'have'} no result)`
  return least === most ? `always ${formatDuration(least)}` : `${formatDuration(least)} to ${formatDuration(most)}`
}

/** Checks the claim that the wait is M times the kernel's timeout, where M is the number of unreachable nodes. */
function summarizeClaim(scenario: Scenario, traces: readonly Trace[], over: Headlines | undefined): RichTextParts[] {
  const { world } = scenario
  const unreachable = new Set(world.faults.filter(({ on, at }) => on && at === 0).map(({ node }) => node)).size
  const each = synScheduleOf(world.kernel).givesUpAfter
  const claimed = unreachable * each
  const says: RichTextParts = [
    Number.isFinite(each)
      ? `The rule of thumb predicts ${unreachable} × ${formatDuration(each)} = ${formatDuration(claimed)}. `
      : 'This kernel has no timeout, so the rule of thumb predicts no limit. ',
    ...describeHeadlines(scenario, traces),
  ]
  return [
    says,
    ...traces.map((trace, i) => compareWithClaim(scenario, i, trace, claimed)),
    ...(over ? [describeSeedRanges(scenario, over)] : []),
  ]
}

/** Compares one variant's run with the claim, and describes what happened. */
function compareWithClaim(scenario: Scenario, variant: number, trace: Trace, claimed: number): RichTextParts {
  const { headline, sentence } = labOf(scenario).results.resultOf(trace, scenario, variant)
  const took = headline ?? scenario.until
  const near = Math.abs(took - claimed) < claimed / 100
  const how = near ? 'as long as' : took > claimed ? 'longer than' : 'less than'
  return [
    nameOf(scenario, variant),
    headline === undefined && took < claimed
      ? ': The run is too short to check the prediction. '
      : `: The client waits ${how} predicted. `,
    ...sentence,
    '.',
  ]
}

/** The order of attempts, and how long each lasted. */
function summarizeAttemptOrder(scenario: Scenario, traces: readonly Trace[]): RichTextParts[] {
  return traces.map((trace, i) => {
    const attempts = connectionAttemptsIn(trace, trace.rows)
    if (attempts.length === 0) return [nameOf(scenario, i), ': The client makes no connection attempt.']
    const shownFirst = attempts.slice(0, 7)
    const more = attempts.length - shownFirst.length
    const tries = joinRichText(
      shownFirst.map((attempt): RichTextPart[] => [peerOf(trace, attempt.row), ...describeAttemptLength(attempt)]),
      ', ',
    )
    return [
      nameOf(scenario, i),
      ': The client tries ',
      ...tries,
      more > 0 ? `. It makes ${formatCount(more, 'more attempt')}.` : '.',
    ]
  })
}

/** The text after a broker's name, such as ` for 10 s` or ` (ready after 4 ms)`. */
function describeAttemptLength({ at, end, endAt, endRow, readyAt, readyRow, row }: ConnectionAttempt): RichTextPart[] {
  if (end !== 'open') return [' for ', linkedNumber(formatDuration(endAt - at), endRow)]
  return readyAt === undefined
    ? [' (', linkedNumber('in progress', row), ')']
    : [' (ready after ', linkedNumber(formatDuration(readyAt - at), readyRow), ')']
}

/** Every headline, then each variant's attempts. */
function summarizeDurationsAndAttempts(
  scenario: Scenario,
  traces: readonly Trace[],
  over: Headlines | undefined,
): RichTextParts[] {
  const range = over ? [describeSeedRanges(scenario, over)] : []
  return [describeHeadlines(scenario, traces), ...summarizeAttemptOrder(scenario, traces), ...range]
}

/** How long the client waited from the end of each attempt to the next one. */
function summarizeBackoffs(scenario: Scenario, traces: readonly Trace[]): RichTextParts[] {
  return traces.map((trace, i) => {
    const attempts = connectionAttemptsIn(trace, trace.rows)
    const waits = attempts.slice(1).map(({ at, row }, n) => ({ length: at - (attempts[n]?.endAt ?? at), row }))
    if (waits.length === 0) return [nameOf(scenario, i), ': The client makes no second attempt.']
    const shownFirst = waits
      .slice(0, 8)
      .map(({ length, row }): RichTextPart[] => [linkedNumber(formatSecondsOrMillis(length), row)])
    const longest = waits.reduce((most, { length }) => Math.max(most, length), 0)
    return [
      nameOf(scenario, i),
      ': The client waits ',
      ...joinRichText(shownFirst, ', '),
      waits.length > 1
        ? `. The longest of ${formatCount(waits.length, 'wait')} is ${formatSecondsOrMillis(longest)}.`
        : '.',
    ]
  })
}

/** Describes which ready connections were lost, and when each broker was ready again. */
function summarizeOutages(scenario: Scenario, traces: readonly Trace[]): RichTextParts[] {
  return traces.map((trace, i) => {
    const attempts = connectionAttemptsIn(trace, trace.rows)
    const lost = attempts.filter(({ readyAt, end }) => readyAt !== undefined && end !== 'open')
    if (lost.length === 0) return [nameOf(scenario, i), ': No connection is lost.']
    const shownFirst = lost.slice(0, 4).map((each) => describeOutage(each, attempts))
    return [nameOf(scenario, i), ': ', ...joinRichText(shownFirst, '. '), '.']
  })
}

function describeOutage(lost: ConnectionAttempt, attempts: readonly ConnectionAttempt[]): RichTextPart[] {
  const later = attempts.filter(({ name, at }) => name === lost.name && at >= lost.endAt)
  const back = later.findIndex(({ readyAt }) => readyAt !== undefined)
  const again = later[back]
  const failed = again ? back : later.length
  return [
    `The client loses its connection to ${lost.name} at `,
    linkedNumber(formatDuration(lost.endAt), lost.endRow),
    ...(again?.readyAt === undefined
      ? [' and does not reconnect']
      : [' and reconnects at ', linkedNumber(formatDuration(again.readyAt), again.readyRow)]),
    failed > 0 ? ` after ${formatCount(failed, 'failed attempt')}` : '',
  ]
}

/** Describes what ended the first attempt to connect to the leader. */
function summarizeDetection(scenario: Scenario, traces: readonly Trace[]): RichTextParts[] {
  return traces.map((trace, i) => [
    nameOf(scenario, i),
    ': ',
    ...describeDetection(trace, connectionAttemptsIn(trace, trace.rows)[0]),
  ])
}

function describeDetection(trace: Trace, first: ConnectionAttempt | undefined): RichTextPart[] {
  if (first?.readyAt !== undefined && first.end === 'open')
    return ['The connection is ready after ', linkedNumber(formatSecondsOrMillis(first.readyAt), first.readyRow), '.']
  if (!first || first.end === 'open') return ['No failure is detected within the run.']
  const after = linkedNumber(formatDuration(first.endAt - first.at), first.endRow)
  const bounded = Number.isFinite(first.setupTimeout) && first.endAt - first.at > first.setupTimeout
  if (first.end === 'kernel') {
    return [
      'The kernel times out the attempt after ',
      after,
      bounded ? `. The setup timeout of ${formatDuration(first.setupTimeout)} is never checked.` : '.',
    ]
  }
  if (first.end !== 'setup timeout') return ['The connection fails after ', after, ` (${first.end}).`]
  return [
    `The client detects the setup timeout of ${formatDuration(first.setupTimeout)} after `,
    after,
    ...describePollDelay(trace, first),
    '.',
  ]
}

/** Names the setting whose wait delayed the detection of a setup timeout. Empty if it was detected on time. */
function describePollDelay(trace: Trace, attempt: ConnectionAttempt): RichTextPart[] {
  const inTime = formatDuration(attempt.endAt - attempt.at) === formatDuration(attempt.setupTimeout)
  const setting = ruleOf(trace, previousPoll(trace, attempt.endRow)).setting
  return inTime || setting === undefined ? [] : ['. Until then, its poll waits for ', code(setting)]
}

/** Describes how late the first setup timeout was detected. */
function summarizeLateDetection(scenario: Scenario, traces: readonly Trace[]): RichTextParts[] {
  return traces.map((trace, i) => {
    const first = connectionAttemptsIn(trace, trace.rows).find((attempt) => attempt.end === 'setup timeout')
    if (!first) return [nameOf(scenario, i), ': No setup timeout expires.']
    const late = first.endAt - setupDeadlineOf(first)
    const after = linkedNumber(formatSecondsOrMillis(first.endAt - first.at), first.endRow)
    const { selectOvershootMs } = worldOf(scenario, i)
    const exactly = selectOvershootMs === 0 ? ' A poll exactly at the deadline does not detect it.' : ''
    return [
      nameOf(scenario, i),
      ': The client detects the timeout after ',
      after,
      `, which is ${formatSecondsOrMillis(late)} late.${exactly}`,
    ]
  })
}
