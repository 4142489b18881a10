// The sentences for choosing a client's timeouts.

import type { TradeOffWords } from '../../../analysis/sweep/sides/tradeOffWords.ts'

export const setupWords: TradeOffWords = {
  purpose:
    'If a connection does not open within this timeout, the client gives up on that attempt, and can start another.',
  delay: {
    ask: ['Connecting to a healthy broker can take ', ' on a slow network.'],
    condition: (length) => `connecting can take ${length}`,
    harms: (length) => `the client can give up on a healthy broker that needs ${length} to connect`,
    isSurvived: (length) => `a connection that takes ${length} to open still succeeds`,
  },
  harm: 'the client gives up on the connection',
  noHarm: 'the connection still succeeds',
  harmWhenHealthy: 'even a connection to a healthy broker times out',
  noHarmWhenHealthy: 'a connection to a healthy broker succeeds',
  failure: 'a bootstrap broker is offline',
  askLimit: (failure) => [`If ${failure}, the client must reach another broker within `, '.'],
  waitTitle: 'Time until the client reaches a broker',
  exceedsLimit: (limit) => `the client needs more than ${limit} to reach a broker`,
  waitsUpTo: (failure, wait) => `if ${failure}, the client reaches another broker within ${wait}`,
  waitChanges: (failure, now, before) => `if ${failure}, the client now waits ${now} instead of ${before}`,
  neverRecovers: (failure) =>
    `If ${failure}, the client does not reach another broker in this system, whatever the timeout is.`,
  relatedFailure: (wait, key) =>
    `A broker that accepts the connection and then never answers keeps the client waiting for up to ${wait}. To shorten that, lower ${key}.`,
}

/** A consumer or an admin client connects when the application calls it, so the wait is that of the call. */
export const callSetupWords: TradeOffWords = {
  ...setupWords,
  askLimit: (failure) => [`If ${failure}, a call must succeed within `, '.'],
  waitTitle: 'Time that a call takes',
  exceedsLimit: (limit) => `a call does not succeed within ${limit}`,
  waitsUpTo: (failure, wait) => `if ${failure}, a call succeeds within ${wait}`,
  waitChanges: (failure, now, before) => `if ${failure}, a call now takes ${now} instead of ${before}`,
  neverRecovers: (failure) => `If ${failure}, the call does not succeed in this system, whatever the timeout is.`,
}

/** KafkaAdminClient first fetches metadata from a bootstrap server, and then chooses a broker for the call. */
export const newAdminSetupWords: TradeOffWords = {
  ...callSetupWords,
  whyWaitExceedsValue:
    'A new admin client can try an offline broker twice: first to get metadata, and then for the call itself. That is why a call can take two setup timeouts.',
}

/** The request timeout must outlast the same delay in each lab, but it detects another failure. */
export const requestDelayWords = {
  purpose:
    'If a request gets no response within this timeout, the producer gives up on it. It sends the records again if it has a retry left.',
  delay: {
    ask: ['A healthy broker can freeze for ', ', as in a garbage collection.'],
    condition: (length) => `a broker can freeze for ${length}`,
    harms: (length) => `a request times out when a broker freezes for ${length}`,
    isSurvived: (length) => `requests survive a broker freeze of ${length}`,
  },
  harm: 'a request times out',
  noHarm: 'requests get their response in time',
  harmWhenHealthy: 'even a request to a healthy broker times out',
  noHarmWhenHealthy: 'a healthy broker answers in time',
} satisfies Partial<TradeOffWords>

export const droppedConnectionWords: TradeOffWords = {
  ...requestDelayWords,
  failure: 'a connection is dropped silently',
  askLimit: (failure) => [`If ${failure}, each record must have its result within `, '.'],
  waitTitle: 'Time until a record has its result',
  exceedsLimit: (limit) => `a record waits more than ${limit} for its result`,
  waitsUpTo: (failure, wait) => `if ${failure}, each record has its result within ${wait}`,
  waitChanges: (failure, now, before) => `if ${failure}, a record now waits ${now} instead of ${before}`,
  neverRecovers: (failure) =>
    `If ${failure}, the producer has no working broker to retry with in this system, so no value gets the record through.`,
}

const outage = {
  harm: 'records fail',
  noHarm: 'all records get through',
  harmWhenHealthy: 'records fail even with healthy brokers',
  noHarmWhenHealthy: 'all records get through to healthy brokers',
  failure: 'the brokers do not come back',
} satisfies Partial<TradeOffWords>

export const deliveryWords: TradeOffWords = {
  ...outage,
  purpose:
    'The producer has this long to deliver a record, including any retries. Then it gives up, and the application gets an error.',
  delay: {
    ask: ['Records must survive an outage of all brokers that lasts ', ', including any restart and election.'],
    condition: (length) => `an outage can last ${length}`,
    harms: (length) => `records fail in an outage of ${length}`,
    isSurvived: (length) => `all records survive an outage of ${length}`,
  },
  whyAboveDelay:
    'After an outage, the producer still has to reconnect and send its records again. That is why the range starts above the length of the outage.',
  earlierLimit: (length, key) =>
    `In an outage of ${length} or more, send() can block and give up before this timeout matters. To survive that, raise ${key} too.`,
  needsLongerLimit: (length, line) =>
    `This range also needs ${line}. Otherwise, send() can block and give up during an outage of ${length}.`,
  askLimit: (failure) => [`If ${failure}, the application must get an error within `, '.'],
  waitTitle: 'Time until the application gets an error',
  exceedsLimit: (limit) => `the application waits more than ${limit} for the error`,
  waitsUpTo: (failure, wait) => `if ${failure}, the application gets an error within ${wait}`,
  waitChanges: (failure, now, before) =>
    `if ${failure}, the application now gets an error after ${now} instead of ${before}`,
  neverRecovers: (failure) =>
    `If ${failure}, the application does not get an error in this system, whatever the timeout is.`,
}

export const maxBlockWords: TradeOffWords = {
  ...outage,
  purpose: 'send() blocks for at most this long while the producer has no metadata. Then the record fails.',
  delay: {
    ask: ['When the producer starts, all brokers can be unavailable for ', '.'],
    condition: (length) => `the brokers can be unavailable for ${length}`,
    harms: (length) => `the record fails if the brokers are unavailable for ${length}`,
    isSurvived: (length) => `send() succeeds even if the brokers are unavailable for the first ${length}`,
  },
  whyAboveDelay:
    'When the brokers are back, the producer still has to reconnect and ask for metadata. That is why the range starts above the length of the outage.',
  askLimit: (failure) => [`If ${failure}, send() must return within `, '.'],
  waitTitle: 'Time that send() blocks',
  exceedsLimit: (limit) => `send() blocks for more than ${limit}`,
  waitsUpTo: (failure, wait) => `if ${failure}, send() returns within ${wait}`,
  waitChanges: (failure, now, before) => `if ${failure}, send() now blocks for ${now} instead of ${before}`,
  neverRecovers: (failure) => `If ${failure}, send() does not return in this system, whatever the timeout is.`,
}
