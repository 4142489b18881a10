// The events of a consumer group that a story can tell.

import type { LabMilestone } from '../../../../analysis/results/result.ts'
import { capitalize } from '../../../../base/core/text/grammar.ts'
import { type EventIndex, hasRule, kindOf, ruleOf, subjectAt, type Trace } from '../../../../base/core/trace/trace.ts'
import * as kind from '../../../../simulation/group/trace/events.ts'
import { AT_START, HEARTBEAT_INTERVAL, STATIC_RETURN } from '../../../../simulation/group/trace/rules.ts'
import { followsOwnEnd } from '../trace/oldMembers.ts'

export function groupMilestoneOf(trace: Trace, event: EventIndex): LabMilestone | undefined {
  if (hasRule(trace, event, AT_START)) return undefined
  const { name } = subjectAt(trace, event)
  switch (kindOf(trace, event)) {
    case kind.SESSION_LOST:
      return { role: 'expiry', effect: `${name} gives up its partitions and its member ID` }
    case kind.POLL_TIMEOUT:
      return { role: 'expiry', effect: 'it gives up its partitions' }
    case kind.REMOVED:
      return {
        role: ruleOf(trace, event).owner === 'setting' ? 'expiry' : 'change',
        effect: `the coordinator removes ${followsOwnEnd(trace, event) ? 'the old member of ' : ''}${name}`,
      }
    case kind.STATE:
    case kind.TARGET:
      return kind.startsRebalance(trace, event) ? { role: 'change' } : undefined
    case kind.RESPONSE:
      return hasRule(trace, event, HEARTBEAT_INTERVAL) ? { role: 'change' } : undefined
    case kind.ADDED:
      return hasRule(trace, event, STATIC_RETURN)
        ? { role: 'change', text: `${capitalize(name)} returns. As a static member, it has not left the group.` }
        : { role: 'change' }
    case kind.LONG_BATCH:
    case kind.BATCH_DONE:
    case kind.ASSIGNED:
    case kind.FETCHES_AGAIN:
      return { role: 'change' }
    case kind.COMMIT_FAILED:
    case kind.REPEATED:
    case kind.RECORD_SKIPPED:
      return { role: 'harm' }
    default:
      return undefined
  }
}
