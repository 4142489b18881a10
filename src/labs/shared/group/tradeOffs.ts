// The 2 sides of a consumer's timeouts, for each lab that has a group.

import { faultOfEntry, type TradeOff, temporaryFaults, usualFailure } from '../../../analysis/sweep/sides/tradeOff.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { pollWords, sessionWords } from './tradeOffWords.ts'

/** In ms. The heartbeats of about 6 h fill a run, and the timeout must be longer than the delay. */
const LONGEST_DELAY = 4 * 60 * 60_000

/** What differs by lab: the kind of fault that cuts off a consumer, and the measure that counts a removed one. */
type Names = { readonly cut: string; readonly removals: string }

/** `joins` are the kinds of fault in which a consumer joins. Pass them only if `removals` does not count a join. */
export function consumerTradeOffs(
  system: Scenario,
  { cut, removals }: Names,
  joins: readonly string[] = [],
): TradeOff[] {
  const crash = faultOfEntry(system, 'consumer-killed')
  const hang = faultOfEntry(system, 'consumer-hangs')
  const freeze = faultOfEntry(system, 'consumer-freezes', { at: crash.at })
  const pause = freeze.kind
  return [
    {
      timer: 'session',
      failure: usualFailure(crash, 'unread', ['crash', 'close without leaving', pause, cut]),
      delay: {
        measure: removals,
        length: 10_000,
        kinds: [pause, cut, ...joins],
        worldFor: temporaryFaults([freeze]),
      },
      related: { timer: 'poll', world: { faults: [hang] } },
      longestDelay: LONGEST_DELAY,
      exampleLimit: 60_000,
      words: sessionWords,
    },
    {
      timer: 'poll',
      failure: usualFailure(hang, 'unread', [hang.kind]),
      delay: {
        measure: removals,
        length: 60_000,
        kinds: [hang.kind, ...joins],
        worldFor: temporaryFaults([hang]),
      },
      longestDelay: LONGEST_DELAY,
      exampleLimit: 360_000,
      words: pollWords,
    },
  ]
}
