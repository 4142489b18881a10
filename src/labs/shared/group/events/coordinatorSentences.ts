// Describes what the group coordinator does.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import {
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  type Trace,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import * as kind from '../../../../simulation/group/trace/events.ts'
import * as rule from '../../../../simulation/group/trace/rules.ts'
import { followsOwnEnd } from '../trace/oldMembers.ts'
import { type EventDescriber, type EventText, nameAt, subjectDoes } from './queries.ts'

const session: EventDescriber = (trace, event) => {
  const timer = `session timer of ${nameAt(trace, event)}`
  const [api, timeout] = [wordAt(trace, event, 'api'), fieldOf(trace, event, 'timeout')]
  if (!Number.isFinite(timeout)) return [`The ${timer} stops while its ${api} request waits for a response.`]
  return [
    hasRule(trace, event, rule.AT_START) ? `The ${timer} is running.` : `${api} restarts the ${timer}.`,
    `It expires in ${formatDuration(timeout)}.`,
  ]
}

const added: EventDescriber = (trace, event) => [
  hasRule(trace, event, rule.STATIC_RETURN)
    ? subjectDoes(trace, event, 'returns as the same static member')
    : `The coordinator adds ${nameAt(trace, event)} as a new member.`,
]

const removed: EventDescriber = (trace, event) => {
  if (hasRule(trace, event, rule.LEFT_GROUP)) return [subjectDoes(trace, event, 'leaves the group')]
  if (hasRule(trace, event, rule.NEW_MEMBER_TIMEOUT))
    return [
      `The coordinator removes ${nameAt(trace, event)}, because this new member has waited 5 min for its join to complete.`,
    ]
  const reason = hasRule(trace, event, rule.SESSION_TIMEOUT)
    ? `after ${formatDuration(fieldOf(trace, event, 'since'))} without a heartbeat`
    : 'because it did not do its part of the rebalance within the rebalance timeout'
  const member = `${followsOwnEnd(trace, event) ? 'the old member of ' : ''}${nameAt(trace, event)}`
  return [`The coordinator removes ${member} ${reason}.`]
}

function describeJoinEnd(trace: Trace, event: EventIndex): string {
  const cause = causeOf(trace, event)
  if (hasKind(trace, cause, kind.REMOVED)) return 'The rebalance no longer waits for the removed member.'
  if (hasRule(trace, event, rule.INITIAL_DELAY)) return 'The initial rebalance delay ends.'
  return hasRule(trace, event, rule.REBALANCE_TIMEOUT) ? 'The rebalance timeout expires.' : 'All members have joined.'
}

const state: EventDescriber = (trace, event) => {
  const members = formatCount(fieldOf(trace, event, 'members'), 'member')
  const texts: Record<kind.GroupState, EventText> = {
    Empty: ['The group has no members (state Empty).'],
    PreparingRebalance: [
      'A rebalance starts.',
      'The coordinator waits for all members to join (state PreparingRebalance).',
    ],
    CompletingRebalance: [
      describeJoinEnd(trace, event),
      `Generation ${fieldOf(trace, event, 'generation')} of the group has ${members}, and waits for the assignment (state CompletingRebalance).`,
    ],
    Reconciling: [
      'The group needs a new assignment of its partitions.',
      'Its state is Assigning until the coordinator has computed the assignment, and then Reconciling until each member has its partitions.',
    ],
    Stable: [`The group is stable with ${members}.`],
    Loading: ['Another broker starts to load the group.'],
  }
  return texts[wordAt(trace, event, 'state') as kind.GroupState]
}

const target: EventDescriber = (trace, event) => [
  `The coordinator computes a new assignment that moves ${formatCount(fieldOf(trace, event, 'moved'), 'partition')}.`,
  `The epoch (version number) of this assignment is ${fieldOf(trace, event, 'epoch')}.`,
]

const skipped: EventDescriber = (trace, event) => [
  `Nothing changes for ${formatDuration(fieldOf(trace, event, 'length'))}.`,
  'The simulation skips this time.',
]

/** By event kind. */
export const coordinatorDescribers: readonly (readonly [number, EventDescriber])[] = [
  [kind.SESSION, session],
  [kind.ADDED, added],
  [kind.REMOVED, removed],
  [kind.STATE, state],
  [kind.TARGET, target],
  [kind.SKIPPED, skipped],
]
