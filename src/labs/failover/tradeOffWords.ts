// The sentences for choosing the timeouts that decide how long writes stop.

import type { TradeOffWords } from '../../analysis/sweep/sides/tradeOffWords.ts'
import { requestDelayWords } from '../shared/client/tradeOffWords.ts'

const stoppedWrites = {
  askLimit: (failure) => [`If ${failure}, writes must resume within `, '.'],
  waitTitle: 'Time until writes resume',
  exceedsLimit: (limit) => `writes take more than ${limit} to resume`,
  waitsUpTo: (failure, wait) => `if ${failure}, writes resume within ${wait}`,
  waitChanges: (failure, now, before) => `if ${failure}, writes now stop for ${now} instead of ${before}`,
  neverRecovers: (failure) => `If ${failure}, writes do not resume in this system, whatever the timeout is.`,
  rareRace: (wait) =>
    `In rare cases, the producer reconnects to the failed leader just before it learns that there is a new leader. Writes then stop for ${wait}. That can happen with any value of this timeout, so the safe range does not take it into account.`,
} satisfies Partial<TradeOffWords>

export const brokerSessionWords: TradeOffWords = {
  ...stoppedWrites,
  purpose: 'A broker that has been silent for this long counts as dead, and other brokers take over its partitions.',
  delay: {
    ask: ['A healthy broker can freeze for ', ', as in a garbage collection.'],
    condition: (length) => `a broker can freeze for ${length}`,
    harms: (length) => `a broker that freezes for ${length} counts as dead`,
    isSurvived: (length) => `a broker can freeze for ${length} and keep its partitions`,
  },
  harm: 'the broker counts as dead',
  noHarm: 'the broker keeps its partitions',
  harmWhenHealthy: 'even a healthy broker counts as dead',
  noHarmWhenHealthy: 'a healthy broker keeps its partitions',
  whyAboveDelay:
    'A freeze can start just before a heartbeat is due. That is why the range starts up to one heartbeat interval above the length of the freeze.',
  failure: 'a broker’s process crashes',
  relatedFailure: (wait, key) =>
    `If the broker’s host loses power, its connections are not reset, and the producer keeps waiting for a response. Writes then stop for up to ${wait}. To shorten that, lower the producer’s ${key} too.`,
}

export const frozenLeaderWords: TradeOffWords = {
  ...stoppedWrites,
  ...requestDelayWords,
  failure: 'the leader freezes and does not come back',
  whyWaitExceedsValue:
    'Sometimes the producer notices the timeout several seconds late, or tries the old leader again before it switches to the new one. That is why writes can stop for much longer than this timeout.',
}

export const replicaLagWords: TradeOffWords = {
  ...stoppedWrites,
  purpose:
    'The leader drops a follower from the in-sync replicas (ISR) if it lags for this long. Until then, writes with acks=all wait for it.',
  delay: {
    ask: ['A healthy follower can stall for ', ', as on a busy disk.'],
    condition: (length) => `a follower can stall for ${length}`,
    harms: (length) => `a stall of ${length} gets the follower dropped from the ISR`,
    isSurvived: (length) => `a follower can stall for ${length} and stay in the ISR`,
  },
  harm: 'the follower gets dropped from the ISR',
  noHarm: 'the follower stays in the ISR',
  harmWhenHealthy: 'even a healthy follower gets dropped from the ISR',
  noHarmWhenHealthy: 'a healthy follower stays in the ISR',
  failure: 'a follower stops fetching',
  whyWaitExceedsValue:
    'The leader checks its followers each time that half of this timeout has passed. So it can take 1.5 times as long to drop a follower that has stopped.',
}
