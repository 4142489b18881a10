// KIP-1236 proposes a minimum for the fetch timeout of a KRaft quorum, and argues with an example.

import type { KafkaDocument } from './document.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'
const EXAMPLE = 'kip-1236-readings'

export const kip1236: KafkaDocument = {
  number: 'KIP-1236',
  title: 'A minimum for the quorum’s fetch timeout',
  example: EXAMPLE,
  lesson: 'quorum',
  reading:
    'The example can be read in several ways, because it names no release and no fetch timeout. We take its 500 ms fetch timer as the fetch timeout, with 2 voters, a new leader and no lost message. The release is Kafka 4.0, the first with the state Prospective.',
  claims: [
    {
      text: 'With 100 ms latency, the leader sends BeginQuorumEpoch at 0 ms, and the follower fetches at 100 ms.',
      preset: EXAMPLE,
      findings: [
        {
          verdict: 'holds',
          when: ['announced = 0 ms', 'fetched = 100 ms'],
          moments: {
            announced: 'SENT, n1, BeginQuorumEpoch',
            follows: 'ROLE, n2, Follower',
            fetched: 'SENT, n2, Fetch, after follows',
            first: 'SENT, n2, Fetch',
          },
          text: 'n2 becomes a follower at {follows}, fetches, and starts its fetch timer. Unlike in the KIP, it also sends a Fetch at {first} to find the leader.',
        },
      ],
    },
    {
      text: 'The leader has seen no Fetch by 600 ms, so it repeats BeginQuorumEpoch then.',
      preset: EXAMPLE,
      findings: [
        {
          verdict: 'does not hold',
          when: ['seen < 600 ms', `2 × repeated = v1.${FETCH}`],
          moments: { seen: 'ARRIVED, n1, Fetch', repeated: 'SENT, n1, BeginQuorumEpoch, #2' },
          text: 'The first Fetch reaches the leader at {seen}. The leader repeats BeginQuorumEpoch anyway, at {repeated}, which is half the fetch timeout.',
        },
      ],
      shipped: 'Since Kafka 4.2, the leader repeats it only to voters that have not fetched recently (KAFKA-16926).',
    },
    {
      text: 'The fetch timer expires at 800 ms, and the follower becomes Prospective although the leader is healthy.',
      preset: EXAMPLE,
      findings: [
        {
          verdict: 'holds',
          when: ['expires = 800 ms', 'responds > expires', 'v1.elections = 0', 'v1.leaderless = 0'],
          moments: {
            reset: 'FETCH_TIMER, n2, #2',
            expires: 'ROLE, n2, Prospective',
            responds: 'UNPARKED, n1',
          },
          text: 'n2 becomes Prospective at {expires}, but the order differs from the KIP’s. A response resets the timer at {reset}. The leader has no more records, so it holds the next Fetch until {responds}.',
        },
        {
          verdict: 'does not hold',
          when: ['v1.timeouts = 0'],
          text: 'Each response arrives at least {v1.margin} before the fetch timer expires.',
        },
      ],
      shipped: 'Since Kafka 4.0, the leader rejects the pre-vote, so there is no election (KIP-996).',
    },
    {
      text: 'A fetch timeout of at least 1000 ms, twice the longest wait of a Fetch, prevents that.',
      preset: 'bound-249-250',
      findings: [
        {
          verdict: 'holds only if',
          when: [`v1.${FETCH} = 1000 ms`, `v2.${FETCH} = 1000 ms`, 'v1.timeouts = 0', 'v2.timeouts > 0'],
          text: 'The latency must be below {v2.latency}, because a round trip comes on top of the wait. At {v1.latency}, a margin of {v1.margin} is left. At {v2.latency}, the follower times out.',
        },
        {
          verdict: 'holds',
          when: ['v1.timeouts = 0', 'v2.timeouts = 0'],
          text: 'With a fetch timeout of {v2.controller.quorum.fetch.timeout.ms}, no follower times out at a latency of {v2.latency}.',
        },
      ],
      shipped: 'No release up to Kafka 4.4 has this minimum. The default is 2000 ms.',
    },
  ],
}
