// Names a second cause of a quorum's result in one sentence, which follows the explanation of the main one.

import type { Portion } from '../../../analysis/results/explanations/makeup.ts'
import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { isSingleLoss } from '../events/faultEffect.ts'
import { findResetBlocker } from '../events/missingReset.ts'
import { isConnectedToMajority } from '../results/workingLeader.ts'
import type { QuorumEpisode } from './episodes.ts'
import type { Facts } from './facts.ts'
import type { LossStart } from './leaderLoss.ts'

/** `facts` are about that portion. Returns undefined if its cause is not known. */
export function mentionPortion(facts: Facts, { main, amount }: Portion<QuorumEpisode>): WrittenExplanation | undefined {
  const cause = main.loss ? describeLoss(facts, main.loss) : describeDisruption(facts)
  if (!cause) return undefined
  if (main.count === undefined)
    return { text: `The quorum also has no leader for ${formatResultDuration(amount)} because ${cause}.` }
  if (facts.measure === 'elections')
    return { text: `The quorum also holds ${formatCount(amount, 'election')} because ${cause}.` }
  return { text: `The followers also time out ${formatCount(amount, 'time')} because ${cause}.` }
}

/** Returns a clause that can follow "because". */
export function describeLoss({ nameOf }: Facts, { leader, how }: LossStart): string {
  const name = nameOf(leader)
  if (how === 'resigned') return `the leader (${name}) resigns`
  if (how === 'stopped') return `the leader (${name}) is killed`
  if (how === 'paused') return `the leader (${name}) is frozen`
  return `the leader (${name}) cannot reach a majority`
}

/** Returns such a clause about what challenges a leader that has no fault. */
function describeDisruption(facts: Facts): string | undefined {
  const { trace, world, history, elections, timeouts, slowFetch, nameOf } = facts
  const isolated = elections.find(({ node, at }) => !isConnectedToMajority(history, world, node, at))
  if (isolated) return `${nameOf(isolated.node)} is cut off and does not ask the others first (no pre-vote)`
  if (slowFetch) return 'a Fetch takes longer than a follower waits'
  const timeout = timeouts.at(0)
  if (!timeout) return undefined
  const blockingEvent = findResetBlocker(trace, timeout.event)
  const name = nameOf(timeout.node)
  if (blockingEvent >= 0 && isSingleLoss(trace, blockingEvent)) return `${name} times out after a lost message`
  return `${name} does not hear from a healthy leader in time`
}
