// The number of recordings that the simulations are tested against. Written by test/base/scenario/evidence.test.ts. Do not edit.

/** Recorded cases of Kafka's NetworkClient by the release that they were recorded from. */
export const recordedCases: { readonly [release: string]: number } = {
  '0.8.2.2': 60,
  '0.9.0.1': 53,
  '2.3.1': 60,
  '2.4.0': 42,
  '2.6.0': 427,
  '2.7.0': 436,
  '2.8.2': 39,
  '3.0.2': 60,
  '3.1.2': 39,
  '3.3.2': 60,
  '3.5.2': 60,
  '3.6.2': 39,
  '3.7.2': 39,
  '3.9.1': 439,
  '4.4.0': 440,
}

/** Recorded cases of Kafka's KafkaRaftClient by the release that they were recorded from. */
export const quorumCases: { readonly [release: string]: number } = {
  '3.7.2': 264,
  '3.8.1': 65,
  '3.9.0': 62,
  '3.9.1': 262,
  '4.0.1': 62,
  '4.1.1': 263,
  '4.2.1': 262,
  '4.4.0': 265,
}

/** Recorded cases of Kafka's Sender by the release that they were recorded from, and of what a caller of KafkaProducer sees. */
export const senderCases: { readonly [release: string]: number } = {
  '0.8.2.2': 337,
  '0.9.0.1': 350,
  '0.10.0.1': 60,
  '0.10.1.1': 60,
  '0.10.2.2': 60,
  '0.11.0.3': 60,
  '1.0.2': 60,
  '1.1.1': 105,
  '2.0.1': 105,
  '2.1.1': 108,
  '2.2.2': 60,
  '2.3.1': 60,
  '2.7.0': 112,
  '3.0.2': 140,
  '3.3.2': 60,
  '3.4.1': 111,
  '3.5.2': 140,
  '3.9.1': 591,
  '4.4.0': 396,
}
export const callerCases = 130

/** Calls of real consumers and admin clients in real time, by release. */
export const realCallCases: { readonly [release: string]: number } = {
  '0.9.0.1': 3,
  '0.10.1.1': 3,
  '2.3.1': 12,
  '2.8.2': 9,
  '3.9.1': 9,
  '4.4.0': 9,
}

/** Incidents with a real broker that are simulated, by the client's release. */
export const incidentCases: { readonly [release: string]: number } = {
  '2.8.2': 41,
  '3.9.1': 42,
  '4.4.0': 49,
}

/** Runs of real consumer groups, by the consumers' release. */
export const groupCases: { readonly [release: string]: number } = {
  '0.9.0.1': 6,
  '0.10.0.1': 7,
  '0.10.1.1': 7,
  '2.3.1': 9,
  '2.4.1': 2,
  '3.1.2': 1,
  '3.9.1': 18,
  '4.1.2': 7,
  '4.4.0': 41,
}

/** Runs of real clusters in which a broker fails, by the brokers' release. */
export const failoverRuns: { readonly [release: string]: number } = {
  '2.8.2': 23,
  '3.9.1': 24,
  '4.4.0': 28,
}

/** Runs of the real librdkafka while a broker or a bootstrap server fails. */
export const librdkafkaRuns = 68

/** Fetch responses that a proxy withheld from a real controller. */
export const lostFetches = 162
export const steadyQuorums = 24

/** Replication schedules whose every state was recorded from two independent models. */
export const playedSchedules = 334

/** Schedules that were run on real brokers, by release. */
export const brokerCases: { readonly [release: string]: number } = {
  '0.8.1.1': 16,
  '0.8.2.2': 12,
  '0.9.0.1': 12,
  '0.11.0.3': 8,
  '1.1.1': 8,
  '2.1.1': 8,
  '3.9.1': 12,
  '4.3.1': 13,
}

/** Exhaustive searches whose state counts were recorded from two independent models. */
export const countedSearches = 318

/** For each setting: the recorded NetworkClient cases that have it, and its number of distinct values. */
export const settingCases: { readonly [key: string]: { readonly cases: number; readonly values: number } } = {
  'socket.connection.setup.timeout.ms': { cases: 1651, values: 8 },
  'socket.connection.setup.timeout.max.ms': { cases: 1651, values: 24 },
  'reconnect.backoff.ms': { cases: 2293, values: 8 },
  'reconnect.backoff.max.ms': { cases: 2180, values: 21 },
  'request.timeout.ms': { cases: 2233, values: 7 },
  'max.in.flight.requests.per.connection': { cases: 2293, values: 4 },
  'retry.backoff.ms': { cases: 2293, values: 6 },
  'retry.backoff.max.ms': { cases: 918, values: 10 },
  'metadata.max.age.ms': { cases: 2293, values: 4 },
  'metadata.recovery.strategy': { cases: 879, values: 2 },
  'metadata.recovery.rebootstrap.trigger.ms': { cases: 440, values: 5 },
}

/** Recorded cases in which a name has several addresses. */
export const severalAddresses = 753

/** For each setting: the recorded validations by Kafka's configuration classes. */
export const validationCases: { readonly [key: string]: number } = {
  'socket.connection.setup.timeout.ms': 17,
  'socket.connection.setup.timeout.max.ms': 12,
  'reconnect.backoff.ms': 17,
  'reconnect.backoff.max.ms': 10,
  'request.timeout.ms': 34,
  'max.in.flight.requests.per.connection': 20,
  'max.block.ms': 6,
  'metadata.fetch.timeout.ms': 6,
  'timeout.ms': 3,
  'retry.backoff.ms': 17,
  'retry.backoff.max.ms': 10,
  'metadata.max.age.ms': 1,
  'metadata.recovery.strategy': 3,
  'metadata.recovery.rebootstrap.trigger.ms': 4,
  'client.dns.lookup': 2,
  'delivery.timeout.ms': 35,
  retries: 18,
  'linger.ms': 21,
  acks: 33,
  'enable.idempotence': 20,
  'batch.size': 1,
  'block.on.buffer.full': 4,
  'controller.quorum.fetch.timeout.ms': 44,
  'controller.quorum.election.timeout.ms': 25,
  'controller.quorum.election.backoff.max.ms': 17,
  'controller.quorum.request.timeout.ms': 13,
  'controller.quorum.retry.backoff.ms': 9,
  'controller.quorum.append.linger.ms': 8,
  'metadata.max.idle.interval.ms': 9,
}

/** Releases whose defaults, ranges and allowed values were read from their configuration classes. */
export const settingsReleases = 69

/** Connection attempts that were measured on a Linux kernel, and under how many pairs of sysctls. */
export const measuredAttempts = 264
export const measuredKernels = 22

/** Runs of real Java producers against servers that drop all packets, and their releases. */
export const producerRuns = 24
export const producerReleases: readonly string[] = ['2.6.3', '2.7.2']

/** Recorded intervals that the recording itself contradicts; the test that leaves them out says why. */
export const excludedIntervals = 2
