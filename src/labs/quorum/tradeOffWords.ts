// The sentences for choosing the controllers' fetch timeout.

import type { TradeOffWords } from '../../analysis/sweep/sides/tradeOffWords.ts'

export const fetchWords: TradeOffWords = {
  purpose:
    'A controller whose Fetch requests do not succeed for this long gives up on the leader, and tries to replace it.',
  delay: {
    ask: ['A healthy leader can freeze for ', ', as in a garbage collection.'],
    condition: (length) => `the leader can freeze for ${length}`,
    harms: (length) => `a freeze of ${length} causes an election`,
    isSurvived: (length) => `the leader can freeze for ${length} and remain the leader`,
  },
  harm: 'the quorum holds an election',
  noHarm: 'the quorum keeps its leader',
  harmWhenHealthy: 'the quorum holds elections although its leader is healthy',
  noHarmWhenHealthy: 'the quorum keeps a healthy leader',
  whyAboveDelay:
    'The leader holds a Fetch until its next record, which can take 500 ms. Such a wait can come just before a freeze, and the follower’s timer keeps running. That is why the timeout must be well above the length of the freeze.',
  sideEffect: {
    endsAt: (value) => `Repeats of BeginQuorumEpoch end at ${value}`,
    explain: (value) =>
      `Below ${value}, the leader keeps repeating its announcement (BeginQuorumEpoch) to healthy followers. That wastes requests, but it does not cause an election.`,
  },
  failure: 'the leader is killed',
  askLimit: (failure) => [`If ${failure}, the quorum must have a new leader within `, '.'],
  waitTitle: 'Time without a leader',
  exceedsLimit: (limit) => `the quorum has no leader for more than ${limit}`,
  waitsUpTo: (failure, wait) => `if ${failure}, the quorum has a new leader within ${wait}`,
  waitChanges: (failure, now, before) => `if ${failure}, the quorum now has no leader for ${now} instead of ${before}`,
  neverRecovers: (failure) =>
    `If ${failure}, the other controllers cannot elect a leader in this system, whatever the timeout is.`,
}
