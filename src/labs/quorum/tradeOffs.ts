// The 2 sides of the fetch timeout (KIP-1236).

import {
  faultOfEntry,
  type LeastTimeout,
  type TradeOff,
  temporaryFaults,
  usualFailure,
} from '../../analysis/sweep/sides/tradeOff.ts'
import { formatMillis } from '../../base/core/text/duration.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { findFetchBoundMs } from './scenario/advice.ts'
import { fetchWords } from './tradeOffWords.ts'

/** In ms. A run simulates each Fetch for twice the timeout, and a sweep takes thousands of runs. */
const LONGEST_DELAY = 10 * 60_000

/** The runs of a delay start with a steady quorum, so they cannot show the longer wait after an election. */
function findBoundAfterElection(system: Scenario): LeastTimeout {
  const boundMs = findFetchBoundMs(system, 0)
  const reason = `After an election, a follower can wait ${formatMillis(boundMs)} for a Fetch response. The timeout must be longer than that.`
  return { boundMs, reason }
}

export function tradeOffs(system: Scenario): TradeOff[] {
  return [
    {
      timer: 'fetch',
      failure: usualFailure(faultOfEntry(system, 'leader-killed'), 'leaderless', [
        'stop',
        'pause',
        'cut link',
        'stop zone',
        'cut zone',
      ]),
      delay: {
        length: 500,
        kinds: ['pause', 'cut link', 'cut zone', 'slow link', 'lose message'],
        worldFor: temporaryFaults([faultOfEntry(system, 'leader-freezes')]),
        measure: 'elections',
        sideEffect: 'repeats',
        leastIn: findBoundAfterElection,
      },
      longestDelay: LONGEST_DELAY,
      exampleLimit: 10_000,
      words: fetchWords,
    },
  ]
}
