// Summarizes the result of each preset. The text is derived from the runs, so it changes with the settings.

import { formatMillis } from '../../../core/text/duration.ts'
import { formatList } from '../../../core/text/grammar.ts'
import { joinRichText, linkedNumber, type RichTextParts, strong } from '../../../core/text/richText.ts'
import { groupVariantsByText, formatVariantLetters as variantLetters } from '../../../results/groupVariants.ts'
import { messageLabel } from '../../../scenario/faults.ts'
import type { QuorumFaultKind, QuorumWorld } from '../scenario/world.ts'
import * as clause from './clauses.ts'
import { electionsOf, failedPreVotes, fetchTimeouts } from './elections.ts'
import * as leader from './leaderClauses.ts'
import { quorumMetric } from './metric.ts'
import { type QuorumVariantRun, quorumResult, stopRow } from './result.ts'

/** The preset's summary, then each variant's main metric, cause and consequences. */
export const summarizeQuorumPreset = (preset: string, runs: readonly QuorumVariantRun[]): RichTextParts[] => [
  ...shortSummary(preset, runs),
  ...runs.map(({ name, trace, world }): RichTextParts => {
    const { headline, of = '', sentence, caller, row } = quorumResult(trace, world)
    const counts = headline === undefined ? [] : [linkedNumber(formatMillis(headline), row), ` ${of}. `]
    return [strong(name), ': ', ...counts, ...sentence, '. ', ...caller, '.']
  }),
]

type VariantRuns = readonly QuorumVariantRun[]

type VariantDescriber = (variant: QuorumVariantRun) => RichTextParts

/**
 * `lead` gives a short conclusion across all variants. `tells` describes one variant. Without `tells`, only the
 * conclusion is shown.
 */
type Summarizer = { readonly lead?: (runs: VariantRuns) => string; readonly tells?: VariantDescriber }

const summarizers: { readonly [preset: string]: Summarizer } = {
  'thousand-at-200': { lead: summarizeMargins },
  'kip-1236-readings': { lead: summarizeTimeouts, tells: clause.describeOutcome },
  'kip-1236-pre-vote': { lead: summarizePreVotes, tells: clause.describeFailedPreVotes },
  'one-lost-answer': { lead: summarizeElections, tells: clause.describePreventedElection },
  'begin-quorum-epoch': { lead: summarizeBeginEpoch, tells: clause.describeBeginEpoch },
  'begin-quorum-epoch-lost-first': { tells: clause.describeLeaderDiscovery },
  'return-of-a-node': { tells: leader.describeFirstLeader },
  'leader-cut-off': { tells: leader.describeLeaderOutage },
  'bound-249-250': { tells: clause.describeRoundTrip },
  'below-the-bound': { lead: summarizeProposedBound, tells: clause.describeProposedBound },
  'asymmetric-latency': { lead: summarizeRoundTrips, tells: clause.describeRoundTrip },
  'leader-pause': { lead: summarizePauses, tells: leader.describePause },
  'clean-resign': { tells: leader.describeSuccessor },
  'one-way-cuts': { tells: leader.describeFinalLeader },
  'five-voters': { tells: leader.describeCheckQuorum },
  'churn-with-pre-vote': { lead: summarizeLeaderStability, tells: leader.describeLeaderChanges },
  'one-slow-follower': { tells: leader.describeSlowFollower },
  observer: { tells: clause.describeObservers },
  'update-raft-voter': { tells: clause.describeUpdateVoter },
  'spinning-follower': { tells: clause.describeBusyLoop },
}

/** The conclusion, then a text for each group of equal variants. Empty if a limit stopped any run. */
function shortSummary(preset: string, runs: VariantRuns): RichTextParts[] {
  const summarizer = summarizers[preset]
  if (!summarizer || runs.length === 0 || runs.some(({ trace }) => stopRow(trace) >= 0)) return []
  const lead = summarizer.lead?.(runs) ?? ''
  if (lead !== '' && !summarizer.tells) return [[strong(lead)]]
  const texts = groupVariantsByText(runs.map(summarizer.tells ?? clause.describeOutcome))
  return [[...(lead === '' ? [] : [strong(lead), ' ']), ...joinRichText(texts, '. '), '.']]
}

/** The letters that label the variants in `some`. */
const lettersOf = (runs: VariantRuns, some: VariantRuns): string =>
  variantLetters(some.map((variant) => runs.indexOf(variant)))

const isStable = ({ trace, world }: QuorumVariantRun): boolean =>
  fetchTimeouts(trace).length === 0 && electionsOf(trace, world).length === 0

function summarizeTimeouts(runs: VariantRuns): string {
  const out = runs.filter(({ trace }) => fetchTimeouts(trace).length > 0)
  return out.length === 0 ? 'No follower times out.' : `A follower times out in ${lettersOf(runs, out)}.`
}

/** Says whether elections still occur with pre-vote. */
function summarizePreVotes(runs: VariantRuns): string {
  const elected = runs.filter(({ trace, world }) => electionsOf(trace, world).length > 0)
  if (elected.length > 0) return `There is still an election in ${lettersOf(runs, elected)}.`
  return runs.some(({ trace }) => failedPreVotes(trace).length > 0)
    ? 'The pre-votes fail, so there is no election.'
    : 'There is no election.'
}

function summarizeElections(runs: VariantRuns): string {
  const elected = runs.filter(({ trace, world }) => electionsOf(trace, world).length > 0)
  if (elected.length === 0) return 'There is no election.'
  return elected.length === runs.length
    ? 'There is an election in every variant.'
    : `There is an election in ${lettersOf(runs, elected)}.`
}

/** Says whether a fetch timer expired despite a BeginQuorumEpoch, and whether losing one had any effect. */
function summarizeBeginEpoch(runs: VariantRuns): string {
  const useless = runs.some(({ trace }) => clause.ineffectiveBeginEpoch(trace) !== undefined)
  const lost = runs.filter(({ trace, world }) => clause.firstLostBeginEpoch(trace) >= 0 && world.losses.length === 1)
  const timers = useless ? 'BeginQuorumEpoch does not prevent a fetch timeout.' : summarizeTimeouts(runs)
  if (lost.length === 0) return timers
  return `${timers} A lost BeginQuorumEpoch ${lost.every(isStable) ? 'does no harm' : 'is followed by a timeout or an election'}.`
}

/** Says whether the proposed bound rejects a working configuration or accepts a failing one. */
function summarizeProposedBound(runs: VariantRuns): string {
  const refused = runs.filter(clause.isBelowProposedBound)
  const [harsh, loose] = [
    refused.some(isStable),
    runs.some((variant) => !refused.includes(variant) && !isStable(variant)),
  ]
  if (!harsh && !loose) return 'The minimum is right for these variants.'
  return `The minimum ${formatList([...(harsh ? ['rejects a stable configuration'] : []), ...(loose ? ['accepts an unstable configuration'] : [])])}.`
}

/** Says whether the round-trip time predicts the margin or the timeout of every run. */
function summarizeRoundTrips(runs: VariantRuns): string {
  const fits = runs.every((variant) => {
    const left = clause.idleFetchMargin(variant)
    return isStable(variant) ? left === leastMargin([variant]) : left !== undefined && left <= 0
  })
  return fits ? 'The round trip decides, not one direction.' : ''
}

/** Gives the longest pause without a timeout or election, and the shortest pause with one. */
function summarizePauses(runs: VariantRuns): string {
  const lengths = (some: VariantRuns): number[] => some.flatMap((variant) => leader.firstPauseDuration(variant) ?? [])
  const kept = lengths(runs.filter(isStable))
  const lost = lengths(runs.filter((variant) => !isStable(variant)))
  const [most, least] = [Math.max(...kept), Math.min(...lost)]
  if (kept.length === 0 || !Number.isFinite(least) || most >= least) return ''
  return `The followers tolerate a pause of ${formatMillis(most)}, but not ${formatMillis(least)}.`
}

function summarizeLeaderStability(runs: VariantRuns): string {
  const asks = runs.filter(({ world }) => world.behavior.preVote === 'asked')
  if (asks.length === 0) return ''
  const kept = asks.filter(({ trace, world }) => electionsOf(trace, world).length === 0)
  if (kept.length === asks.length) return 'There is no election with pre-vote.'
  return kept.length === 0
    ? 'Pre-vote does not keep the leader.'
    : `Pre-vote keeps the leader in ${lettersOf(runs, kept)}.`
}

/** The smallest margin across runs, or undefined if any had a fetch timeout or an election. */
function leastMargin(runs: readonly QuorumVariantRun[]): number | undefined {
  const headlines = runs.map(({ trace, world }) => quorumMetric(trace, world))
  return headlines.every(({ of }) => of === 'margin') ? Math.min(...headlines.map(({ ms }) => ms)) : undefined
}

/** Says whether the fetch timeout is long enough. Each distinct fetch timeout gets its own sentence. */
function summarizeMargins(runs: VariantRuns): string {
  const timeouts = [...new Set(runs.map(({ world }) => world.config.fetchTimeout))]
  return timeouts
    .map((timeout) => {
      const some = runs.filter(({ world }) => world.config.fetchTimeout === timeout)
      const where = timeouts.length > 1 ? ` (${lettersOf(runs, some)})` : ''
      return `A fetch timeout of ${formatMillis(timeout)}${where} ${describeMargins(runs, some).join('. It ')}.`
    })
    .join(' ')
}

/** Says for each kind of fault in `some` whether the fetch timeout is long enough, and by how much. */
function describeMargins(runs: VariantRuns, some: VariantRuns): string[] {
  return [...new Set(some.map(({ world }) => describeFaults(world)))].map((faults) => {
    const group = some.filter(({ world }) => describeFaults(world) === faults)
    const least = leastMargin(group)
    if (least !== undefined) return `leaves a margin of ${formatMillis(least)} ${faults}`
    const expired = group.filter(({ trace }) => fetchTimeouts(trace).length > 0)
    if (expired.length === 0) return `does not expire ${faults}`
    return `is not enough ${faults}${expired.length < group.length ? ` in ${lettersOf(runs, expired)}` : ''}`
  })
}

/** A short text for a world's faults, such as `with a cut link`. */
function describeFaults({ faults, losses }: QuorumWorld): string {
  const [fault, ...others] = faults
  if (!fault) return 'without faults'
  if (others.length > 0) return 'with several faults'
  const [loss] = losses
  return `with ${loss ? `a lost ${messageLabel(loss.message)}` : faultNames[fault.what]}`
}

const faultNames: { readonly [kind in QuorumFaultKind]: string } = {
  'lose message': 'a lost message',
  'cut link': 'a cut link',
  'slow link': 'a slow link',
  pause: 'a paused node',
  stop: 'a stopped node',
  'shut down': 'a node that shuts down',
  resign: 'a resignation',
  append: 'an appended record',
}
