// The events of a quorum that a story can tell.

import type { LabMilestone } from '../../../analysis/results/result.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import {
  causeOf,
  fieldOf,
  hasRule,
  kindOf,
  rowsOfKind,
  ruleOf,
  subjectAt,
  type Trace,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { MISSED, PARKED, REQUEST_TIMEOUT, ROLE } from '../../../simulation/quorum/trace/events.ts'
import { AT_START, BACKOFF_TIMED_OUT, FETCH_TIMED_OUT, ROLE_AT_START } from '../../../simulation/quorum/trace/rules.ts'
import { losingCandidatesOf } from '../results/elections.ts'
import { quorumHistory, type StateInterval, stateBefore } from '../results/history.ts'
import { nodeOf, raftNodeName } from '../trace/rows.ts'
import { isSingleLoss } from './faultEffect.ts'
import { resetBlockerOf } from './missingReset.ts'

/** What a node does when a timeout takes it to a state. */
const effects: { readonly [role: string]: string | undefined } = {
  Prospective: 'it asks for pre-votes',
  Candidate: 'it starts an election',
  Resigned: 'it resigns',
}

/** Returns what follows from the timeout that causes a transition. */
function effectOf(from: string, to: string): string {
  const effect = effects[to]
  if (effect) return effect
  return from === 'Prospective' ? 'it gives up its pre-vote' : 'it looks for a leader in the next epoch'
}

/** The rows that have kept a fetch timer from its reset. Any other Fetch that waits is routine. */
const resetBlockersIn = memoize(
  (trace: Trace) =>
    new Set(
      rowsOfKind(trace, ROLE)
        .filter((row) => hasRule(trace, row, FETCH_TIMED_OUT))
        .map((row) => resetBlockerOf(trace, row)),
    ),
)

/** Whether a node learns of the first leader before any fault. That is the routine start of a quorum. */
const isFirstJoin = (trace: Trace, row: number): boolean =>
  wordAt(trace, row, 'from') === 'Unattached' &&
  wordAt(trace, row, 'to') === 'Follower' &&
  fieldOf(trace, row, 'epoch') === 1 &&
  rowsOfKind(trace, FAULT).every((fault) => fault > row)

export function milestoneOf(trace: Trace, row: number): LabMilestone | undefined {
  const kind = kindOf(trace, row)
  if (kind === MISSED)
    return wordAt(trace, row, 'message') === 'Vote' && isVoteSplit(trace, causeOf(trace, row))
      ? undefined
      : { role: 'change', isMinor: !isSingleLoss(trace, row) }
  if (kind === PARKED && resetBlockersIn(trace).has(row))
    return {
      role: 'change',
      text: `${raftNodeName(trace, fieldOf(trace, row, 'from'))}’s Fetch waits at the leader for new records.`,
    }
  if (kind === REQUEST_TIMEOUT) return { role: 'expiry', isMinor: true }
  if (hasRule(trace, row, BACKOFF_TIMED_OUT)) return { role: 'expiry', effect: 'it tries again after a backoff' }
  if (kind !== ROLE || hasRule(trace, row, ROLE_AT_START) || hasRule(trace, row, AT_START)) return undefined
  const [{ name }, to] = [subjectAt(trace, row), wordAt(trace, row, 'to')]
  if (to === 'Leader') return { role: 'election', text: `${name} becomes the leader.` }
  if (ruleOf(trace, row).owner === 'setting')
    return { role: 'expiry', effect: effectOf(wordAt(trace, row, 'from'), to), companion: splitVoteBefore(trace, row) }
  return to === wordAt(trace, row, 'from') || to === 'Unattached' || isFirstJoin(trace, row)
    ? undefined
    : { role: 'change' }
}

/** The steps of an election that no timer causes. A story tells repeated ones together, so they name no epoch. */
export function symptomOf(trace: Trace, row: number): string | undefined {
  if (kindOf(trace, row) !== ROLE) return undefined
  const [{ name }, from, to] = [subjectAt(trace, row), wordAt(trace, row, 'from'), wordAt(trace, row, 'to')]
  if (from === 'Prospective' && to === 'Candidate') return `${name} wins the pre-vote, and becomes a candidate.`
  if (from === 'Prospective' && to === 'Follower') return `${name} ends its pre-vote, and is a follower again.`
  return from === 'Leader' && (to === 'Follower' || to === 'Unattached')
    ? `${name} learns of a higher epoch, and is no longer the leader.`
    : undefined
}

/** If the node of an event is a candidate in an epoch that nobody wins: all candidates of that epoch. */
function losingCandidatesAt(trace: Trace, row: number): StateInterval[] {
  const own = stateBefore(quorumHistory(trace), nodeOf(trace, row), row)
  return own?.role === 'Candidate' ? losingCandidatesOf(trace, own.epoch) : []
}

const isVoteSplit = (trace: Trace, row: number): boolean => row >= 0 && losingCandidatesAt(trace, row).length > 1

function splitVoteBefore(trace: Trace, row: number): LabMilestone['companion'] {
  const candidates = losingCandidatesAt(trace, row).filter((each) => each.row < row)
  return describeSplitVote(trace, candidates)
}

/** Returns the step at which the second candidate of an epoch appears, or undefined if there is only one. */
export function describeSplitVote(trace: Trace, candidates: readonly StateInterval[]): LabMilestone['companion'] {
  if (candidates.length < 2) return undefined
  const names = formatList(candidates.map(({ node }) => raftNodeName(trace, node)).sort())
  return { row: candidates[1].row, text: `${names} each vote for themselves, so the vote is split.` }
}
