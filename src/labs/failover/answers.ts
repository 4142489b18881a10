// The sentences that answer the questions of the presets.

import type { PresetAnswers } from '../../analysis/results/result.ts'

const PRODUCER_TIMEOUT = 'v1.request.timeout.ms'
const CONSUMER_TIMEOUT = 'v1.consumer.request.timeout.ms'
const producerMoment = { producer: 'v1, request-timed-out' }
const consumerMoment = { consumer: 'v1, WAIT_EXPIRED' }

/** The conditions under which reads resume soon after a timeout. A Fetch can have waited a little before the fault. */
const readsResumeAfter = (timeout: string): string[] => [
  `${timeout} > v1.leaderless`,
  `v1.readGap > ${timeout} - 1 s`,
  `v1.readGap < ${timeout} + 2 s`,
]

export const answers: PresetAnswers = {
  'broker-dies': [
    {
      when: ['producer > 0', 'consumer > 0', ...[PRODUCER_TIMEOUT, CONSUMER_TIMEOUT].flatMap(readsResumeAfter)],
      moments: { ...producerMoment, ...consumerMoment },
      text: 'Producer and consumer each wait for their request timeout.',
    },
    {
      when: ['consumer > 0', `v1.outage < ${CONSUMER_TIMEOUT}`, ...readsResumeAfter(CONSUMER_TIMEOUT)],
      moments: consumerMoment,
      text: 'Writes resume after {v1.outage}, but the consumer waits for its own request timeout.',
    },
    {
      when: ['producer > 0', ...readsResumeAfter(PRODUCER_TIMEOUT)],
      moments: producerMoment,
      text: 'There is nothing to read until the producer’s request times out.',
    },
    {
      when: ['v1.expired > 0', 'v1.leaderless > 0', 'v1.readGap > v1.leaderless', 'v1.readGap < v1.leaderless + 2 s'],
      text: 'Reads wait for the new leader.',
    },
  ],
  'broker-roll': [
    { when: ['v1.lost > 0'], text: 'Acknowledged records are lost.' },
    { when: ['v1.failed > 0'], text: 'Records fail in the producer.' },
    { when: ['v1.duplicates > 0'], text: 'No record fails or is lost, but some are written twice.' },
    { when: [], text: 'No record fails or is lost.' },
  ],
  'zone-fails': [
    { when: ['v1.lost > 0'], text: 'Acknowledged records are lost.' },
    { when: ['v1.failed > 0'], text: 'Records fail in the producer.' },
    { when: ['v1.duplicates > 0'], text: 'No record fails or is lost, but some are written twice.' },
    {
      when: ['v1.processedTwice > 0', 'v1.readGap > v1.session.timeout.ms'],
      needsUnchanged: true,
      text: 'The zone’s consumers fail too. When their sessions expire, others take over and process some records twice.',
    },
    { when: ['v1.processedTwice > 0'], text: 'No record fails or is lost, but consumers process some records twice.' },
    { when: [], text: 'No record fails or is lost.' },
  ],
  'isolated-leader': [
    {
      when: ['v1.lost > 0', 'v2.lost = 0', 'v1.expired > 0', 'truncates > 0'],
      moments: { truncates: 'v1, TRUNCATED' },
      text: 'The old leader keeps acknowledging records that no follower gets, and removes them when it returns.',
    },
  ],
  'killed-or-frozen': [
    {
      when: [
        'v2.expired > 0',
        'v2.outage > v1.outage + 1 s',
        'v2.outage > v2.request.timeout.ms',
        'v2.request.timeout.ms > v2.leaderless',
      ],
      text: 'A freeze resets no connection. The leader moves, but the producer waits for request.timeout.ms.',
    },
    {
      when: ['v2.expired > 0', 'v2.outage > v2.request.timeout.ms', 'v2.request.timeout.ms > v2.leaderless'],
      text: 'After a freeze, the producer needs both: its request must time out, and the cluster must elect another leader.',
    },
  ],
  'java-or-librdkafka': [
    {
      when: [
        'v1.outage > v1.request.timeout.ms',
        'v1.request.timeout.ms > v1.leaderless',
        'v2.outage > v2.request.timeout.ms',
        'v2.request.timeout.ms > v2.leaderless',
      ],
      text: 'The leader moves, but Java waits for request.timeout.ms, and librdkafka for socket.timeout.ms.',
    },
  ],
  'killed-or-shut-down': [
    {
      when: ['v1.expired > 0', 'v1.outage > v2.outage + 1 s', 'v2.expired = 0', 'v2.leaderless = 0'],
      text: 'A broker that shuts down hands over its partitions first. A killed one leads until its session expires.',
    },
  ],
  'consumers-frozen-leader': [
    {
      when: ['consumer > 0', 'v1.readGap > v1.outage + 1 s', ...readsResumeAfter(CONSUMER_TIMEOUT)],
      moments: consumerMoment,
      text: 'Writes resume after {v1.outage}, but the consumer waits for its own request timeout.',
    },
  ],
  'follower-fails': [
    {
      when: ['v1.outage > 1 s', 'v1.leaderless = 0', 'v2.outage > 1 s', 'v1.min.insync.replicas < v1.replicas'],
      text: 'With acks=all, the leader waits for every replica in the ISR, even if fewer would meet min.insync.replicas.',
    },
  ],
  'quick-restart': [
    {
      when: ['v2.outage ~ v1.outage', 'v2.expired > 0', 'v2.startupTime < v2.leaderless'],
      text: 'Writes resume no sooner. The controller refuses the new process until the session of the old one has ended.',
    },
  ],
  'broker-gc-pause': [
    {
      when: [
        'v2.broker.session.timeout.ms < v1.broker.session.timeout.ms',
        'v1.expired = 0',
        'v2.expired > 0',
        'v2.outage ~ v1.outage',
      ],
      text: 'A shorter session does not help. The leader moves, but the producer still waits for the paused broker.',
    },
    {
      when: [
        'v2.broker.session.timeout.ms < v1.broker.session.timeout.ms',
        'v2.request.timeout.ms = v1.request.timeout.ms',
        'v2.expired > 0',
        'v2.outage + 500 ms < v1.outage',
      ],
      text: 'The shorter session helps here: writes resume {v1.outage - v2.outage} sooner.',
    },
    {
      when: ['v1.expired = 0', 'v2.expired = 0', 'v2.outage ~ v1.outage'],
      text: 'The session timeout changes nothing here, because the pause ends before either session expires.',
    },
  ],
  'combined-node-killed': [
    {
      when: [
        'v1.broker.session.timeout.ms = v2.broker.session.timeout.ms',
        'v1.leaderless > v2.leaderless + 500 ms',
        'v1.outage > v2.outage + 500 ms',
      ],
      text: 'Losing the active controller costs {v1.outage - v2.outage} more, because its successor starts the broker’s session again.',
    },
  ],
  'zookeeper-or-kraft': [
    {
      when: ['v1.leaderless > v2.leaderless', 'v1.zookeeper.session.timeout.ms > v2.broker.session.timeout.ms'],
      text: 'KRaft replaces the leader {v1.leaderless - v2.leaderless} sooner, because its session timeout is shorter.',
    },
  ],
}
