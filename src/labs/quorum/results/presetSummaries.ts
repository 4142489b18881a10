// Summarizes the result of each preset in one sentence. The text is derived from the runs, so it changes with the
// settings.

import { formatMillis } from '../../../core/text/duration.ts'
import { formatList } from '../../../core/text/grammar.ts'
import { joinRichText, linkedNumber, type RichTextParts, strong } from '../../../core/text/richText.ts'
import { groupVariantsByText, formatVariantLetters as variantLetters } from '../../../results/groupVariants.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import * as clause from './clauses.ts'
import { electionsOf, failedPreVotes, fetchTimeouts } from './elections.ts'
import { quorumHeadline } from './headline.ts'
import * as leader from './leaderClauses.ts'
import { type QuorumVariantRun, quorumResult, stopRow } from './result.ts'

/** The preset's one-sentence summary, then each variant's main metric, cause and consequences. */
export const summarizeQuorumPreset = (preset: string, answers: readonly QuorumVariantRun[]): RichTextParts[] => [
  ...shortSummary(preset, answers),
  ...answers.map(({ name, trace, world }): RichTextParts => {
    const { headline, of = '', sentence, caller, row } = quorumResult(trace, world)
    const counts = headline === undefined ? [] : [linkedNumber(formatMillis(headline), row), ` ${of}: `]
    return [strong(name), ': ', ...counts, ...sentence, '; ', ...caller, '.']
  }),
]

type VariantRuns = readonly QuorumVariantRun[]

type VariantDescriber = (answer: QuorumVariantRun) => RichTextParts

/**
 * `lead` gives a short conclusion across all variants. `tells` describes one variant. Without `tells`, only the
 * conclusion is shown.
 */
type Summarizer = { readonly lead?: (answers: VariantRuns) => string; readonly tells?: VariantDescriber }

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

/** Example: `No. A, C: …; B: ….` Empty if a limit stopped any run. */
function shortSummary(preset: string, answers: VariantRuns): RichTextParts[] {
  const answerer = summarizers[preset]
  if (!answerer || answers.length === 0 || answers.some(({ trace }) => stopRow(trace) >= 0)) return []
  const lead = answerer.lead?.(answers) ?? ''
  if (lead !== '' && !answerer.tells) return [[strong(lead)]]
  const texts = groupVariantsByText(answers.map(answerer.tells ?? clause.describeOutcome))
  return [[...(lead === '' ? [] : [strong(lead), ' ']), ...joinRichText(texts, '; '), '.']]
}

/** The letters that label the variants in `some`. */
const lettersOf = (answers: VariantRuns, some: VariantRuns): string =>
  variantLetters(some.map((answer) => answers.indexOf(answer)))

const isStable = ({ trace, world }: QuorumVariantRun): boolean =>
  fetchTimeouts(trace).length === 0 && electionsOf(trace, world).length === 0

function summarizeTimeouts(answers: VariantRuns): string {
  const out = answers.filter(({ trace }) => fetchTimeouts(trace).length > 0)
  if (out.length === 0) return 'None of them.'
  return out.length === answers.length ? 'All of them.' : `${lettersOf(answers, out)}.`
}

/** Says whether elections still occur with pre-vote. */
function summarizePreVotes(answers: VariantRuns): string {
  const elected = answers.filter(({ trace, world }) => electionsOf(trace, world).length > 0)
  if (elected.length > 0) return `Elections in ${lettersOf(answers, elected)} all the same.`
  return answers.some(({ trace }) => failedPreVotes(trace).length > 0)
    ? 'Pre-votes in vain, and no election.'
    : 'Nothing.'
}

function summarizeElections(answers: VariantRuns): string {
  const elected = answers.filter(({ trace, world }) => electionsOf(trace, world).length > 0)
  if (elected.length === 0) return 'There is no election.'
  return elected.length === answers.length
    ? 'There is an election in each.'
    : `There is an election in ${lettersOf(answers, elected)}.`
}

/** Says whether a fetch timer expired despite a BeginQuorumEpoch, and whether losing one had any effect. */
function summarizeBeginEpoch(answers: VariantRuns): string {
  const useless = answers.some(({ trace }) => clause.ineffectiveBeginEpoch(trace) !== undefined)
  const lost = answers.filter(({ trace, world }) => clause.firstLostBeginEpoch(trace) >= 0 && world.losses.length === 1)
  const lives = useless ? 'No follower lives on it' : 'No fetch timer ran out'
  if (lost.length === 0) return `${lives}.`
  return `${lives}, and a lost one ${lost.every(isStable) ? 'hurts nobody' : 'was followed by more'}.`
}

/** Says whether the proposed bound rejects a working configuration or accepts a failing one. */
function summarizeProposedBound(answers: VariantRuns): string {
  const refused = answers.filter(clause.isBelowProposedBound)
  const [harsh, loose] = [
    refused.some(isStable),
    answers.some((answer) => !refused.includes(answer) && !isStable(answer)),
  ]
  if (!harsh && !loose) return 'Here it would.'
  return `No, it ${formatList([...(harsh ? ['refuses what works'] : []), ...(loose ? ['takes what does not'] : [])])}.`
}

/** Says whether the round-trip time predicts the margin or the timeout of every run. */
function summarizeRoundTrips(answers: VariantRuns): string {
  const fits = answers.every((answer) => {
    const left = clause.idleFetchMargin(answer)
    return isStable(answer) ? left === leastMargin([answer]) : left !== undefined && left <= 0
  })
  return fits ? 'The sum of both counts.' : ''
}

/** Gives the longest pause without a timeout or election, and the shortest pause with one. */
function summarizePauses(answers: VariantRuns): string {
  const lengths = (some: VariantRuns): number[] => some.flatMap((answer) => leader.firstPauseDuration(answer) ?? [])
  const kept = lengths(answers.filter(isStable))
  const lost = lengths(answers.filter((answer) => !isStable(answer)))
  const [most, least] = [Math.max(...kept), Math.min(...lost)]
  if (kept.length === 0 || lost.length === 0 || most >= least) return ''
  return `${formatMillis(most)} here, and not ${formatMillis(least)}.`
}

function summarizeLeaderStability(answers: VariantRuns): string {
  const asks = answers.filter(({ world }) => world.behavior.preVote === 'asked')
  if (asks.length === 0) return ''
  const kept = asks.filter(({ trace, world }) => electionsOf(trace, world).length === 0)
  if (kept.length === asks.length) return 'It keeps the leader.'
  return kept.length === 0 ? 'It does not.' : `It keeps the leader in ${lettersOf(answers, kept)}.`
}

/** The smallest margin across runs, or undefined if any had a fetch timeout or an election. */
function leastMargin(answers: readonly QuorumVariantRun[]): number | undefined {
  const headlines = answers.map(({ trace, world }) => quorumHeadline(trace, world))
  return headlines.every(({ of }) => of === 'margin') ? Math.min(...headlines.map(({ ms }) => ms)) : undefined
}

/** Says whether the fetch timeout is long enough. Each distinct fetch timeout gets its own sentence. */
function summarizeMargins(answers: VariantRuns): string {
  const timeouts = [...new Set(answers.map(({ world }) => world.config.fetchTimeout))]
  if (timeouts.length < 2) return asSentence(describeMargin(answers, answers))
  return timeouts
    .map((timeout) => {
      const some = answers.filter(({ world }) => world.config.fetchTimeout === timeout)
      return `${lettersOf(answers, some)}, ${formatMillis(timeout)}: ${describeMargin(answers, some) || 'not told'}.`
    })
    .join(' ')
}

const asSentence = (says: string): string => (says === '' ? '' : `${says.charAt(0).toUpperCase()}${says.slice(1)}.`)

/**
 * Says whether the fetch timeout of `some` is long enough, and by how much. The smallest margin of the variants without
 * faults comes first.
 */
function describeMargin(answers: VariantRuns, some: VariantRuns): string {
  const quiet = some.filter(({ world }) => world.faults.length === 0)
  const fails = quiet.filter((answer) => leastMargin([answer]) === undefined)
  if (fails[0]) {
    const [{ world }] = fails as [QuorumVariantRun]
    const where = some === answers ? ` with ${formatMillis(world.config.fetchTimeout)}` : ''
    const who = fails.length < some.length && fails.length < quiet.length ? ` in ${lettersOf(answers, fails)}` : ''
    return `not enough${where}${who}, though nothing fails`
  }
  const margin = quiet.length > 0 ? leastMargin(quiet) : undefined
  const parts = [...new Set(some.flatMap(({ world }) => describeFaults(world)))].map((what) => {
    const least = leastMargin(some.filter(({ world }) => describeFaults(world).includes(what)))
    return least === undefined ? `not for ${what}` : `by ${formatMillis(least)} for ${what}`
  })
  if (margin === undefined) return parts.length > 0 ? `enough ${formatList(parts)}` : ''
  return `enough by ${formatMillis(margin)}${parts.length > 0 ? `, and ${formatList(parts)}` : ''}`
}

/** A short text for a world's faults, such as `a cut link`. */
function describeFaults({ faults, losses }: QuorumWorld): string[] {
  const [fault, ...others] = faults
  if (!fault) return []
  if (others.length > 0) return ['several faults']
  const [loss] = losses
  if (loss) return [loss.message.endsWith(' answer') ? 'one lost answer' : `one lost ${loss.message}`]
  return [faultNames[fault.what] ?? `a ${fault.what}`]
}

const faultNames: { readonly [what: string]: string } = {
  append: 'one record',
  resign: 'a resignation',
  shutdown: 'a leader that leaves',
  stop: 'a node that stops',
}
