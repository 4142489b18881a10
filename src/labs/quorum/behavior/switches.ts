// The allowed values of each behavior switch.

import type { BehaviorSwitch, LabBehavior } from '../../lab.ts'
import type { QuorumBehavior } from './behavior.ts'
import { behaviorOf } from './releases.ts'

/** In the order in which the form shows them. */
const values: { readonly [name in keyof QuorumBehavior]: BehaviorSwitch<QuorumBehavior[name]> } = {
  beginQuorumEpoch: {
    label: 'BeginQuorumEpoch goes to',
    values: ['until acknowledged', 'every voter', 'stale voters'],
  },
  preVote: { label: 'Pre-vote', values: ['none', 'asked'] },
  voterFetches: { label: 'A voter fetches from', values: ['leader', 'best node'] },
  observerFetches: {
    label: 'An observer that timed out fetches from',
    values: ['bootstrap once timed out', 'best node'],
  },
  requestSlots: { label: 'A request that goes unanswered', values: ['by id', 'by node'] },
  earlyAnswer: { label: 'A Fetch is answered early for', values: ['records', 'records or mark'] },
  updateVoter: { label: 'UpdateRaftVoter', values: ['none', 'timer only', 'sent, bounds the wait', 'sent'] },
  candidateBackoff: {
    label: 'Backoff of a candidate that lost',
    values: ['hundreds', 'fifties', 'fifties less one', 'none'],
  },
  afterResigned: { label: 'Who resigned and hears of no leader', values: ['Candidate', 'Unattached'] },
  noSuccessor: { label: 'EndQuorumEpoch to one who is no successor', values: ['at once', 'longest backoff'] },
  votedState: { label: 'A voter that has granted its vote is', values: ['its own', 'Unattached'] },
}

export const switchNames = Object.keys(values) as readonly (keyof QuorumBehavior)[]

export const behavior: LabBehavior = {
  switches: values,
  example: '4.2’s BeginQuorumEpoch without its pre-vote',
  switchesOf: () => switchNames,
  valueIn: (kafka, name) => behaviorOf(kafka)[name as keyof QuorumBehavior],
}
