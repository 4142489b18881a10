// The events of a quorum that a story can tell.

import type { LabMilestone } from '../../../analysis/results/result.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import {
  fieldOf,
  hasRule,
  kindOf,
  rowsOfKind,
  ruleOf,
  subjectAt,
  type Trace,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { MISSED, PARKED, REQUEST_TIMEOUT, ROLE } from '../trace/events.ts'
import { raftNodeName } from '../trace/rows.ts'
import { AT_START, FETCH_TIMED_OUT, ROLE_AT_START } from '../trace/rules.ts'
import { resetBlockerOf } from './missingReset.ts'

const actions: { readonly [role: string]: string | undefined } = {
  Prospective: 'asks for pre-votes',
  Candidate: 'starts an election',
  Resigned: 'resigns',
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
  if (kind === MISSED) return { role: 'change' }
  if (kind === PARKED && resetBlockersIn(trace).has(row))
    return {
      role: 'change',
      text: `${raftNodeName(trace, fieldOf(trace, row, 'from'))}’s Fetch waits at the leader for new records.`,
    }
  if (kind === REQUEST_TIMEOUT) return { role: 'expiry', isMinor: true }
  if (kind !== ROLE || hasRule(trace, row, ROLE_AT_START) || hasRule(trace, row, AT_START)) return undefined
  const [{ name }, to] = [subjectAt(trace, row), wordAt(trace, row, 'to')]
  if (to === 'Leader') return { role: 'election', text: `${name} becomes the leader.` }
  if (ruleOf(trace, row).owner === 'setting') return { role: 'expiry', effect: `it ${actions[to] ?? `becomes ${to}`}` }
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
