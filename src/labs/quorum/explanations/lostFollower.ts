// The entries about a voter that loses touch with a healthy leader.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { hasKind, wordAt } from '../../../base/core/trace/trace.ts'
import { MISSED, ROLE } from '../../../simulation/quorum/trace/events.ts'
import { isSingleLoss } from '../explain/faultEffect.ts'
import { heldSlot } from '../explain/heldRequestSlot.ts'
import { resetBlockerOf } from '../explain/missingReset.ts'
import type { StateInterval } from '../results/history.ts'
import { areLinked } from '../results/workingLeader.ts'
import { isLostOnCutLink } from '../trace/rows.ts'
import type { Entry, Facts } from './facts.ts'
import {
  describeIsolatedElections,
  describeLateRetry,
  describeMissingResponse,
  describeUnknownLeader,
  HIGHER_EPOCH,
} from './mechanisms.ts'
import { hasOutage } from './slowFetch.ts'

export const returningVoterHasHigherEpoch: Entry = (facts) => {
  const { world, elections, hasPreVote, nameOf } = facts
  const first = elections.at(0)
  if (hasPreVote || !first?.old || first.isHeard || first.need !== 'unnecessary') return undefined
  const { node, old, at } = first
  if (areLinked(world, node, old.node, at)) return undefined
  const start = describeIsolatedElections(nameOf(node))
  if (old.endRow < 0) return { text: `${start} The leader has not heard of them when the run ends.` }
  if (!stepsDown(facts, old)) return undefined
  if (!areLinked(world, node, old.node, old.to)) return { text: `${start} ${HIGHER_EPOCH}` }
  return { text: `${start} When ${nameOf(node)} returns, its higher epoch makes the healthy leader step down.` }
}

/** Returns whether a leadership ends because the leader learns of a higher epoch. */
const stepsDown = ({ trace }: Facts, { endRow }: StateInterval): boolean =>
  hasKind(trace, endRow, ROLE) && wordAt(trace, endRow, 'to') !== 'Resigned'

export const followerTimesOut: Entry = (facts) => {
  const { timeouts, elections } = facts
  const first = elections.at(0)
  const timeout = first ? timeouts.find(({ row }) => row === first.trigger.row) : timeouts.at(0)
  const cause = timeout && describeTimeout(facts, timeout)
  const effect = timeout && describeEffect(facts, timeout)
  if (!cause || !effect) return undefined
  return { ...cause, text: `${cause.text} ${effect}` }
}

/** Returns the sentence on why a follower gets no response in time. */
function describeTimeout(
  { trace, world, config, nameOf }: Facts,
  timeout: StateInterval,
): WrittenExplanation | undefined {
  const [name, limit] = [nameOf(timeout.node), formatDuration(config.fetchTimeout)]
  const timers = ['fetch']
  if (hasOutage(trace, timeout.node, timeout))
    return { text: `${name} cannot fetch while it is frozen, so its fetch timeout of ${limit} expires.`, timers }
  const blocker = resetBlockerOf(trace, timeout.row)
  const leader = timeout.before?.leader ?? timeout.node
  if (!areLinked(world, timeout.node, leader, timeout.at))
    return { text: `${name} cannot fetch over the cut link, so its fetch timeout of ${limit} expires.`, timers }
  if (hasKind(trace, blocker, MISSED) && isLostOnCutLink(trace, blocker))
    return {
      text: `${name}’s link works again, but no retry of its Fetch succeeds within the fetch timeout of ${limit}.`,
      timers,
    }
  const held = blocker >= 0 && isSingleLoss(trace, blocker) && heldSlot(trace, config, timeout.row, blocker)
  if (held && held.until >= timeout.at) return { text: describeLateRetry(name, config), timers: ['fetch', 'request'] }
  if (held && world.behavior.requestSlots === 'by id')
    return {
      text: `This release does not repeat a lost Fetch, so ${name}’s fetch timeout of ${limit} expires.`,
      timers,
    }
  return { text: describeMissingResponse(name, config), timers }
}

/** Returns the sentence on what the timeout of a follower does to the leader. */
function describeEffect(facts: Facts, { node }: StateInterval): string | undefined {
  const { elections, gaps, hasPreVote, nameOf } = facts
  const [name, first] = [nameOf(node), elections.at(0)]
  if (!first)
    return gaps.length === 0 ? `Its pre-vote does not succeed, so the epoch and the leader stay the same.` : undefined
  if (hasPreVote) return 'Enough voters grant its pre-vote, so an election follows.'
  if (first.old && stepsDown(facts, first.old))
    return `Without pre-vote, ${name} raises the epoch, and the leader steps down.`
  return `Without pre-vote, ${name} starts an election at once.`
}

export const voterMissesLeader: Entry = ({ elections, nameOf }) => {
  const first = elections.at(0)
  if (first?.trigger.by !== 'election timer' || first.need !== 'unnecessary') return undefined
  return {
    text: `${describeUnknownLeader(nameOf(first.node))} So it starts an election, although the leader is healthy.`,
    timers: ['election'],
  }
}
