// The sentences for choosing a consumer's session timeout and its max poll interval.

import type { TradeOffWords } from '../../../analysis/sweep/sides/tradeOffWords.ts'

const removal = {
  harm: 'the consumer gets removed',
  noHarm: 'the consumer stays in the group',
  harmWhenHealthy: 'even a healthy consumer gets removed',
  noHarmWhenHealthy: 'a healthy consumer stays in the group',
}

const unreadPartitions = {
  askLimit: (failure) => [`If ${failure}, reading must resume within `, '.'],
  exceedsLimit: (limit) => `reading takes more than ${limit} to resume`,
  waitsUpTo: (failure, wait) => `if ${failure}, reading resumes within ${wait}`,
  waitChanges: (failure, now, before) => `if ${failure}, reading now resumes after ${now} instead of ${before}`,
  neverRecovers: (failure) =>
    `If ${failure}, no other consumer takes over its partitions in this system, so no value makes reading resume.`,
} satisfies Partial<TradeOffWords>

export const sessionWords: TradeOffWords = {
  ...removal,
  ...unreadPartitions,
  purpose:
    'The coordinator removes a consumer that has been silent for this long, and gives its partitions to the others.',
  delay: {
    ask: ['A healthy consumer can freeze for ', ', as in a garbage collection.'],
    condition: (length) => `a consumer can freeze for ${length}`,
    harms: (length) => `a freeze of ${length} gets the consumer removed`,
    isSurvived: (length) => `a consumer can freeze for ${length} and stay in the group`,
  },
  whyAboveDelay:
    'A freeze can start just before a heartbeat is due. That is why the range starts up to one heartbeat interval above the length of the freeze.',
  failure: 'a consumer crashes',
  waitTitle: 'Time until reading resumes',
  relatedFailure: (wait, key) =>
    `A consumer whose code hangs still sends heartbeats, so this timeout does not notice it. Its partitions then go unread for up to ${wait}. To shorten that, lower ${key}.`,
}

export const pollWords: TradeOffWords = {
  ...removal,
  ...unreadPartitions,
  purpose:
    'A consumer loses its partitions if its code does not call poll() for this long. For a static member, the group also waits for the session timeout.',
  delay: {
    ask: ['A healthy consumer can take ', ' to process one batch.'],
    condition: (length) => `a batch can take ${length}`,
    harms: (length) => `a batch of ${length} gets the consumer removed`,
    isSurvived: (length) => `a consumer can take ${length} for a batch and stay in the group`,
  },
  failure: 'a consumer hangs',
  waitTitle: 'Time until reading resumes',
}
