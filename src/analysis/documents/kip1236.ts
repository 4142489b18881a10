// KIP-1236 proposes a minimum for the fetch timeout of a KRaft quorum, and argues with an example.

import type { KafkaDocument } from './document.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'
/** The KIP's own example, which has an idle log. */
const EXAMPLE = 'short-fetch-timeout'

/** The first variant has twice the wait of a Fetch, but not twice the round trip on top. */
const repeatsWithinRoundTrip = [`v1.${FETCH} > 999 ms`, `v1.${FETCH} < 1001 ms + 4 × v1.latency`, 'v1.repeats > 0']
const roundTripCounts = {
  verdict: 'holds only if',
  conclusion: 'This holds only if the log is idle, and you add the round trip to the 500 ms.',
} as const
const REPEATS = `The leader repeats BeginQuorumEpoch to a follower that has not fetched for half of the fetch timeout. With an idle log and a latency of {v1.latency}, the number of repeats is {v1.repeats} if the timeout is {v1.${FETCH}}, and {v2.repeats} if it is {v2.${FETCH}}.`

export const kip1236: KafkaDocument = {
  number: 'KIP-1236',
  title: 'A minimum for the quorum’s fetch timeout',
  proposed:
    'controller.quorum.fetch.timeout.ms should have a minimum of 1000 ms. A leader can hold a Fetch for 500 ms, so a shorter timeout can make healthy followers start elections.',
  shipped: 'The minimum is unreleased: no release up to Kafka 4.4 has it. The default of the setting is 2000 ms.',
  lab: 'quorum',
  example: 'fetch-timeout-and-records',
  lesson: 'quorum',
  tradeOff: { question: 'Is 1000 ms the right minimum?', sides: { timeout: FETCH, delay: 0, proposed: 1000 } },
  reading:
    'The KIP describes Kafka 4.2, the first release with KAFKA-16926. Its example has a fetch timer of 500 ms, which we take to be the fetch timeout. The KIP assumes an idle log, so its claims run with metadata.max.idle.interval.ms=0, and with three voters (controllers). A controller with default settings is never idle, because it writes a record every 500 ms. The claim about lost messages uses the proposed timeout of 1000 ms, because with 500 ms the follower times out even if nothing is lost.',
  claims: [
    {
      title: 'A short timeout causes elections',
      text: 'With a short fetch timeout, a follower starts an election although the leader is healthy.',
      preset: EXAMPLE,
      inputs: [FETCH],
      picture: { compared: [0, 1], measure: 'elections', timers: ['fetch'], moment: 'v1, ROLE, Candidate' },
      findings: [
        {
          verdict: 'holds',
          when: ['v1.elections > 0', 'v1.timeouts > 1', 'v1.nodes > 2'],
          text: 'With an idle log and {v1.nodes} controllers, the number of elections is {v1.elections}. A follower first asks the others whether an election is needed (pre-vote). That does not help, because the followers time out together and agree with each other.',
        },
        {
          verdict: 'does not hold',
          when: ['v1.elections = 0'],
          text: 'There is no election with {v1.nodes} controllers.',
        },
      ],
    },
    {
      title: 'The timeout must be twice the wait of a Fetch',
      text: 'To avoid unnecessary retries, the fetch timeout must be at least twice the 500 ms that the leader can wait before it answers a Fetch.',
      preset: 'half-the-fetch-timeout',
      inputs: [FETCH, 'latency'],
      picture: {
        compared: [0, 1],
        measure: 'repeats',
        timers: ['begin-epoch', 'fetch'],
        moment: 'v1, SENT, BeginQuorumEpoch, #3',
      },
      findings: [
        {
          ...roundTripCounts,
          when: [...repeatsWithinRoundTrip, 'v2.repeats = 0'],
          text: `${REPEATS} The repeats are harmless.`,
        },
        {
          ...roundTripCounts,
          when: [
            ...repeatsWithinRoundTrip,
            `v2.${FETCH} > 1000 ms + 4 × v2.latency`,
            'repeated - updated < 3 × v2.latency + 1 ms',
          ],
          moments: { updated: 'v2, SENT, UpdateRaftVoter', repeated: 'v2, SENT, BeginQuorumEpoch, after updated' },
          text: `${REPEATS} The longer timeout allows for one round trip. But a follower also sends UpdateRaftVoter, which delays its next Fetch by a second round trip.`,
        },
        { ...roundTripCounts, when: repeatsWithinRoundTrip, text: REPEATS },
      ],
      shipped: {
        text: 'Since Kafka 4.2, the leader repeats BeginQuorumEpoch only to voters that have not fetched for half the fetch timeout.',
        source: 'LeaderState.needToSendBeginQuorumRequests; KAFKA-16926',
      },
    },
    {
      title: 'The follower fetches at 100 ms',
      text: 'With 100 ms latency, the leader sends BeginQuorumEpoch at 0 ms, and the follower fetches at 100 ms.',
      preset: EXAMPLE,
      inputs: ['latency'],
      picture: {
        compared: [0, 1],
        measure: 'elections',
        timers: ['begin-epoch', 'fetch'],
        moment: 'v1, SENT, n2, Fetch, #2',
        messages: ['SENT, n1, BeginQuorumEpoch', 'SENT, n2, Fetch', 'SENT, n2, Fetch, #2'],
        until: 350,
      },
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
          text: 'Controller 2 becomes a follower at {follows}, fetches, and starts its fetch timer. Unlike in the KIP, it also sends a Fetch at {first} to find the leader.',
        },
      ],
    },
    {
      title: 'The leader repeats BeginQuorumEpoch at 600 ms',
      text: 'The leader has not received a Fetch by 600 ms, so it sends BeginQuorumEpoch again at that time.',
      preset: EXAMPLE,
      inputs: [FETCH, 'latency'],
      picture: {
        compared: [0, 1],
        measure: 'elections',
        timers: ['begin-epoch'],
        moment: 'v1, SENT, n1, BeginQuorumEpoch, #3',
        messages: ['ARRIVED, n1, Fetch', 'PARKED, n1', 'SENT, n1, BeginQuorumEpoch, #3'],
        until: 1300,
      },
      findings: [
        {
          verdict: 'does not hold',
          when: ['seen < 600 ms', 'repeated > 600 ms', 'held < repeated'],
          moments: {
            seen: 'ARRIVED, n1, Fetch',
            held: 'PARKED, n1',
            repeated: 'SENT, n1, BeginQuorumEpoch, after seen',
          },
          text: 'The first Fetch reaches the leader at {seen}. If no message is lost, the leader repeats BeginQuorumEpoch only at {repeated}, after a Fetch has waited there for new records.',
        },
        {
          verdict: 'does not hold',
          when: ['seen < 600 ms', 'v1.repeats = 0'],
          moments: { seen: 'ARRIVED, n1, Fetch' },
          text: 'The first Fetch reaches the leader at {seen}, so the leader does not repeat BeginQuorumEpoch.',
        },
      ],
    },
    {
      title: 'The fetch timer expires at 800 ms',
      text: 'The fetch timer of the follower expires at 800 ms.',
      preset: EXAMPLE,
      inputs: [FETCH, 'latency'],
      picture: {
        compared: [0, 1],
        measure: 'timeouts',
        timers: ['fetch'],
        moment: 'v1, ROLE, n2, Prospective',
        messages: ['fetch-timer-reset, n2, #2', 'PARKED, n1', 'SENT, park-ended'],
        until: 1300,
      },
      findings: [
        {
          verdict: 'holds only if',
          conclusion: 'This holds only if the log is idle, and the timer is last reset at 300 ms.',
          when: [
            `v1.${FETCH} = 500 ms`,
            'v1.latency = 100 ms',
            'expires > 800 ms',
            'responds > expires',
            'expires - reset = 500 ms',
          ],
          moments: { reset: 'FETCH_TIMER, n2, #3', expires: 'ROLE, n2, Prospective', responds: 'UNPARKED, n1' },
          text: 'In Kafka 4.2, a response resets the timer at {reset}, so the timer expires at {expires}. The leader does not answer the next Fetch until {responds}.',
        },
        {
          verdict: 'does not hold',
          when: ['expires ≠ 800 ms'],
          moments: { expires: 'fetch-timed-out, n2' },
          text: 'The timer does expire, but at {expires}.',
        },
        {
          verdict: 'holds',
          when: ['expires = 800 ms'],
          moments: { expires: 'fetch-timed-out, n2' },
          text: `With a fetch timeout of {v1.${FETCH}}, the timer expires at {expires}.`,
        },
        {
          verdict: 'does not hold',
          when: ['v1.timeouts = 0'],
          text: 'Each response arrives at least {v1.margin} before the fetch timer expires.',
        },
      ],
    },
    {
      title: 'A minimum of 1000 ms is enough',
      text: 'A minimum of 1000 ms for the fetch timeout prevents premature timeouts.',
      preset: 'minimum-fetch-timeout',
      inputs: [FETCH, 'latency'],
      picture: { compared: [0, 1], measure: 'elections', timers: ['fetch'], moment: 'v2, ROLE, Prospective' },
      findings: [
        {
          verdict: 'holds only if',
          conclusion:
            'This holds only if no message is lost or delayed. On an idle log, the latency must also be below 250 ms.',
          when: [
            `v1.${FETCH} = 1000 ms`,
            `v2.${FETCH} = 1000 ms`,
            'v1.timeouts = 0',
            'v2.timeouts > 0',
            'v1.latency < 250 ms',
            'v2.latency > 249 ms',
          ],
          text: 'Without new records, the leader waits 500 ms before it answers a Fetch, and the network adds a round trip. With a latency of {v1.latency}, the response arrives {v1.margin} before the timeout. With a latency of {v2.latency}, the follower times out.',
        },
        {
          verdict: 'holds',
          when: ['v1.timeouts = 0', 'v2.timeouts = 0', `v2.${FETCH} < 1001 ms`],
          text: 'With a fetch timeout of {v2.controller.quorum.fetch.timeout.ms}, no follower times out at a latency of {v2.latency}.',
        },
      ],
      shipped: { text: 'No release up to Kafka 4.4 has this minimum. The default is 2000 ms.', source: 'QuorumConfig' },
    },
    {
      isOurs: true,
      title: 'Pre-vote protects a quorum of two',
      text: 'With only two voters and the KIP’s latency, pre-vote prevents the election.',
      preset: 'kip-1236-readings',
      inputs: [FETCH, 'latency'],
      picture: {
        compared: [0, 1],
        measure: 'timeouts',
        timers: ['fetch'],
        moment: 'v1, ROLE, n2, Prospective',
        messages: ['SENT, n2, PreVote', 'SENT, n1, PreVote answer'],
        until: 1100,
      },
      findings: [
        {
          verdict: 'holds',
          when: ['v1.timeouts > 0', 'v1.elections = 0'],
          moments: { expires: 'ROLE, n2, Prospective' },
          text: 'Before it starts an election, the follower needs the leader to agree (pre-vote), and the leader refuses. This run uses Kafka 4.0, in which the timer expires at {expires}.',
        },
      ],
    },
    {
      title: 'A lost message can stop a voter',
      text: 'A lost BeginQuorumEpoch may stop the leader from working, and a lost Fetch may stop the follower.',
      preset: 'kip-1236-lost-messages',
      inputs: [FETCH, 'latency'],
      picture: {
        compared: [0, 1],
        measure: 'timeouts',
        timers: ['fetch'],
        moment: 'v2, ROLE, n2, Prospective',
        messages: ['SENT, lost-alone', 'v2, SENT, n1, PreVote answer'],
        until: 2000,
      },
      findings: [
        {
          verdict: 'holds only if',
          conclusion: 'This holds only for the lost Fetch.',
          when: [
            'announcement > 0',
            'v1.timeouts = 0',
            'v1.elections = 0',
            'expires > fetch',
            'rejected > expires',
            'v2.elections = 0',
          ],
          moments: {
            announcement: 'v1, MISSED, BeginQuorumEpoch',
            fetch: 'v2, MISSED, Fetch',
            expires: 'v2, ROLE, n2, Prospective',
            rejected: 'v2, pre-votes-rejected',
          },
          text: 'After its Fetch is lost, controller 2 times out at {expires}. The other controllers do not agree to an election (pre-vote), so the leader does not change. A lost BeginQuorumEpoch does not cause a timeout or an election.',
        },
      ],
    },
    {
      isOurs: true,
      title: 'A default controller is never idle',
      text: 'The active controller writes a record every 500 ms, so the minimum of 1000 ms is enough for a higher latency than on an idle log.',
      preset: 'idle-log-or-records',
      inputs: [FETCH, 'latency'],
      picture: { compared: [0, 1], measure: 'elections', timers: ['fetch'], moment: 'v1, ROLE, Prospective' },
      findings: [
        {
          verdict: 'holds',
          when: ['v1.timeouts > 0', 'v2.timeouts = 0', `v2.${FETCH} = 1000 ms`],
          text: 'With a latency of {v1.latency}, the followers time out on an idle log, but have a margin of {v2.margin} with the record. So the minimum is enough up to a latency of almost 500 ms. Releases before 4.1 still hold the first Fetch after an election, so their limit stays 250 ms.',
        },
        {
          verdict: 'holds only if',
          conclusion: 'This holds only if a round trip takes less than the fetch timeout.',
          when: ['v2.timeouts > 0', `v2.${FETCH} < 2 × v2.latency + 1 ms`],
          text: 'With a latency of {v2.latency}, the followers time out although the leader has a new record for each Fetch.',
        },
      ],
    },
  ],
}
