// Summarizes the result of each replication preset in one sentence. The text is computed from the runs, so it follows
// changes to the settings.

import { letterOf } from '../../../core/text/letter.ts'
import { joinRichText, type RichTextPart, type RichTextParts, strong } from '../../../core/text/richText.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import { fieldOf, kindOf, restFieldsOf, ruleOf, type Trace } from '../../../core/trace/trace.ts'
import { formatVariantLetters, groupVariantsByText } from '../../../results/groupVariants.ts'
import { subjectAt } from '../../../results/names.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { describeRealDifferences } from '../realBrokers/differences.ts'
import * as kind from '../trace/events.ts'
import { formatRecordIds as named } from '../trace/sentences.ts'
import { partitionOutcomes } from './recordOutcomes.ts'
import * as verdict from './result.ts'

/** The preset's one-sentence summary, followed by the result of each variant. */
export const describePartitionPreset = (
  preset: string,
  scenario: Scenario,
  traces: readonly Trace[],
): RichTextParts[] => [summarySentence(preset, scenario, traces), ...verdict.describeVariantResults(scenario, traces)]

/** Produces one variant's part of the summary. */
type VariantDescriber = (trace: Trace, scenario: Scenario, variant: number) => RichTextPart[]

/** `lead` produces a short opening such as `Yes.` from all variants together. */
type Summarizer = { readonly lead?: (traces: readonly Trace[]) => string; readonly tells: VariantDescriber }

const summarizers: { readonly [preset: string]: Summarizer } = {
  'kafka-1555-case-1': { tells: describeOutcomeWithUnacked },
  'kafka-1555-case-2': { tells: describeLeader },
  'kafka-1555-case-3-1': { lead: whetherJoined, tells: describeIsrJoin },
  'kafka-1555-case-3-2': { tells: describeOutcome },
  'one-message-behind': { lead: whetherSurvived, tells: describeOutcome },
  'kafka-1555-two-failures': { tells: describeOutcome },
  'acks-three-two-crashes': { lead: whetherLost, tells: describeOutcomeWithCause },
  'min-isr-rejects': { tells: describeOutcome },
  'min-isr-is-not-enough': { lead: whetherLost, tells: describeOutcomeWithCause },
  'not-enough-after-append': { tells: describeResponses },
  'unclean-election': { tells: describeOutcome },
  'kip-101-two-crashes': { tells: describeOutcomeWithCause },
  'preferred-leader-move': { tells: describeOutcomeWithCause },
  'rejoins-below-commit': { tells: describeOutcomeWithCause },
  'kip-279-fast-failover': { tells: describeOutcomeWithCause },
  'stale-watermark-join': { tells: describeIsrJoin },
  'last-replica-standing': { tells: describeLeader },
  'eligible-leader-replicas': { tells: describeLeaderAndWrites },
  'rolling-crashes': { tells: describeOfflineCause },
  'elr-tolerance': { tells: describeLeader },
  'unclean-two-failures': { tells: describeOutcome },
  'zombie-leader': { tells: describeOutcomeWithUnacked },
}

/** For example, `No. A and C: …; B: ….` */
function summarySentence(preset: string, scenario: Scenario, traces: readonly Trace[]): RichTextParts {
  const answerer = summarizers[preset]
  if (!answerer) return verdict.describeHeadlines(scenario, traces)
  const lead = answerer.lead?.(traces) ?? ''
  const texts = groupVariantsByText(traces.map((trace, variant) => answerer.tells(trace, scenario, variant)))
  return [...(lead === '' ? [] : [strong(lead), ' ']), ...joinRichText(texts, '; '), '.']
}

/**
 * `Yes.` if the condition holds in all variants and `No.` if in none. Otherwise lists the variants in which it holds.
 */
function whether(traces: readonly Trace[], isSo: (trace: Trace) => boolean): string {
  const so = traces.flatMap((trace, variant) => (isSo(trace) ? [variant] : []))
  if (so.length === 0) return 'No.'
  return so.length === traces.length ? 'Yes.' : `In ${formatVariantLetters(so)}.`
}

const hasLost = (trace: Trace): boolean => verdict.lostRecords(trace).length > 0

function whetherLost(traces: readonly Trace[]): string {
  return whether(traces, hasLost)
}

function whetherSurvived(traces: readonly Trace[]): string {
  return whether(traces, (trace) => !hasLost(trace) && partitionOutcomes(trace).blocked === undefined)
}

function whetherJoined(traces: readonly Trace[]): string {
  return whether(traces, (trace) => kindOf(trace, lastJoin(trace)) === kind.IN_SYNC)
}

/** The last matching row before `until`, or -1. */
function lastRow(trace: Trace, is: (row: number) => boolean, until = trace.rows): number {
  for (let row = until - 1; row >= 0; row--) if (is(row)) return row
  return -1
}

const lastOf = (trace: Trace, what: number, until?: number): number =>
  lastRow(trace, (row) => kindOf(trace, row) === what, until)

/** Describes what happened to acknowledged records, and whether writes were blocked. */
function describeOutcome(trace: Trace): RichTextPart[] {
  return [...describeRecords(trace, () => []), ...blockedWritesSuffix(trace)]
}

/** Like describeOutcome, with the cause of each loss. */
function describeOutcomeWithCause(trace: Trace): RichTextPart[] {
  return [
    ...describeRecords(trace, (row, of) => verdict.describeLossCause(trace, row, of)),
    ...blockedWritesSuffix(trace),
  ]
}

/** Like describeOutcomeWithCause, and also lists the records that were never acknowledged. */
function describeOutcomeWithUnacked(trace: Trace): RichTextPart[] {
  const never = partitionOutcomes(trace).records.filter(({ acked }) => acked === undefined)
  if (never.length === 0 || verdict.ackedRecords(trace).length === 0) return describeOutcomeWithCause(trace)
  return [
    ...describeOutcomeWithCause(trace),
    `, and ${verdict.recordNames(never)} ${never.length === 1 ? 'was' : 'were'} never acknowledged`,
  ]
}

function describeRecords(trace: Trace, by: (row: number, records: number) => RichTextPart[]): RichTextPart[] {
  const lost = verdict.lostRecords(trace)
  const steps = [...new Set(lost.map((record) => record.lost))].map((row) => {
    const of = lost.filter((record) => record.lost === row)
    const are = of.length === 1 ? 'is' : 'are'
    return [`${verdict.recordNames(of)} ${are} lost at `, verdict.stepLink(trace, row), ...by(row, of.length)]
  })
  if (lost.length > 0) return joinRichText(steps, ', ')
  const refused = verdict.describeFailedWrites(trace, partitionOutcomes(trace).refused, 'is refused', 'are refused')
  if (refused.length > 0) return refused.flatMap(({ says }) => [...says])
  const acked = verdict.ackedRecords(trace)
  if (acked.length === 0) return ['nothing is acknowledged']
  return [`${verdict.recordNames(acked)} ${acked.length === 1 ? 'is' : 'are'} kept`]
}

const blockedWritesSuffix = (trace: Trace): RichTextPart[] =>
  verdict.describeBlockedWrites(trace).flatMap(({ says }) => [', and ', ...says])

/** The last event in which a follower joined the ISR or failed to join it, or -1. */
const lastJoin = (trace: Trace): number =>
  lastRow(trace, (row) => {
    const what = kindOf(trace, row)
    return what === kind.STAYS_OUT || (what === kind.IN_SYNC && fieldOf(trace, row, 0) !== NONE)
  })

/** Describes whether a follower joined the ISR, and any loss that followed. */
function describeIsrJoin(trace: Trace): RichTextPart[] {
  const row = lastJoin(trace)
  if (row < 0) return ['nobody asks to join the ISR']
  if (kindOf(trace, row) === kind.IN_SYNC) {
    const lost = hasLost(trace)
      ? [', and ', ...describeRecords(trace, (row, of) => verdict.describeLossCause(trace, row, of))]
      : []
    return [`${letterOf(fieldOf(trace, row, 0))} joins the ISR at `, verdict.stepLink(trace, row), ...lost]
  }
  const least = fieldOf(trace, row, 1)
  const below = ruleOf(trace, row).id === 'stays-out' ? `the high watermark ${least}` : `the epoch’s start at ${least}`
  return [`${subjectAt(trace, row).name} fetches below ${below} at `, verdict.stepLink(trace, row), ' and stays out']
}

/** Describes the final leader and the records that it lacks. */
function describeLeader(trace: Trace): RichTextPart[] {
  const elected = lastOf(trace, kind.ELECTED)
  const offline = lastOf(trace, kind.OFFLINE)
  if (offline > elected) return ['nobody leads from ', verdict.stepLink(trace, offline), ' on']
  const leader = elected < 0 ? letterOf(0) : subjectAt(trace, elected).name
  const crash = lastRow(trace, (row) => kindOf(trace, row) === kind.CRASHED && subjectAt(trace, row).name === leader)
  if (crash > elected || (elected >= 0 && fieldOf(trace, elected, 1) === 0))
    return [`${leader} is down, and nobody leads after it`]
  if (elected < 0) return [`${leader} leads throughout`]
  return [`${leader} leads from `, verdict.stepLink(trace, elected), ' on', ...describeMissingRecords(trace, elected)]
}

/** Describes which records sent before an election are missing from the new leader's log. */
function describeMissingRecords(trace: Trace, elected: number): RichTextPart[] {
  const log = restFieldsOf(trace, elected)
  const before = partitionOutcomes(trace).records.filter(({ sent }) => sent < elected)
  const lacks = before.filter(({ id }) => !log.includes(id))
  if (before.length === 0) return []
  if (lacks.length === 0) return [`, with ${verdict.recordNames(before)}`]
  const promised = lacks.filter(({ acked }) => acked !== undefined && acked < elected)
  const of = promised.length > 0 ? promised : lacks
  const was = of.length === 1 ? 'was' : 'were'
  return [` without ${verdict.recordNames(of)}, which ${was} ${promised.length > 0 ? '' : 'never '}acknowledged`]
}

/** Describes the final leader, whether writes are accepted, and whether real brokers elected a different leader. */
function describeLeaderAndWrites(trace: Trace, scenario: Scenario, variant: number): RichTextPart[] {
  const still = blockedWritesSuffix(trace)
  const others = describeRealDifferences(scenario, variant).flatMap((says) => [' (', ...says, ')'])
  return [...describeLeader(trace), ...others, ...(still.length > 0 ? still : [', and writes are taken'])]
}

/** Explains an offline partition by the crash of its only in-sync replica. */
function describeOfflineCause(trace: Trace): RichTextPart[] {
  const offline = lastOf(trace, kind.OFFLINE)
  if (offline < lastOf(trace, kind.ELECTED) || offline < 0) return describeLeader(trace)
  const [shrunk, crash] = [lastOf(trace, kind.IN_SYNC, offline), lastOf(trace, kind.CRASHED, offline)]
  const isr = shrunk < 0 ? [] : restFieldsOf(trace, shrunk)
  if (isr.length !== 1 || crash < shrunk || subjectAt(trace, crash).name !== letterOf(isr[0] as number))
    return describeLeader(trace)
  return [
    `${letterOf(isr[0] as number)} alone is in sync from `,
    verdict.stepLink(trace, shrunk),
    ' on, and crashes at ',
    verdict.stepLink(trace, crash),
  ]
}

/** Describes the producer's response for each record, and the leader's final log. */
function describeResponses(trace: Trace): RichTextPart[] {
  const says = partitionOutcomes(trace).records.map(({ id, acked, failed }): RichTextPart[] => {
    if (acked !== undefined) return [`m${id} is acknowledged at `, verdict.stepLink(trace, acked)]
    if (failed !== undefined) return [`m${id} fails after the append at `, verdict.stepLink(trace, failed)]
    return [`nothing is told of m${id}`]
  })
  const log: number[] = []
  for (let row = 0; row < trace.rows; row++) {
    if (kindOf(trace, row) === kind.ELECTED) log.splice(0, log.length, ...restFieldsOf(trace, row))
    if (kindOf(trace, row) === kind.RECORD_APPENDED) log.push(fieldOf(trace, row, 0))
  }
  return [...joinRichText(says, ', '), `, and the log has ${log.length === 0 ? 'nothing' : named(log)}`]
}
