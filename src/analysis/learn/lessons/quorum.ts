import type { Lesson, LessonScene } from '../lesson.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'
const world = { latency: 100 }
const short = (kafka: string): object => ({ kafka, name: `Kafka ${kafka}, 600 ms`, config: { [FETCH]: 600 } })
const moments = {
  fetch: 'SENT, n2, Fetch',
  waits: 'PARKED',
  response: 'SENT, Fetch answer',
  reset: 'FETCH_TIMER, n2, #2',
  timeout: 'ROLE, Follower, Prospective',
  vote: 'SENT, Vote',
  won: 'ROLE, Candidate, Leader',
  announced: 'SENT, BeginQuorumEpoch, after won',
}

const healthy: LessonScene = { scenario: { lab: 'quorum', until: 1500, world, variants: [{ kafka: '4.4' }] }, moments }
const crash: LessonScene = {
  scenario: {
    lab: 'quorum',
    until: 6000,
    world: { ...world, faults: [{ kind: 'stop', node: 0, at: 1000 }] },
    variants: [{ kafka: '4.4' }],
  },
  moments: { ...moments, crash: 'FAULT' },
  picture: { measure: 'leaderless' },
}
const tooShort: LessonScene = { scenario: { lab: 'quorum', until: 4000, world, variants: [short('4.4')] }, moments }
const both: LessonScene = {
  scenario: { lab: 'quorum', until: 10_000, world, variants: [short('3.9'), short('4.4')] },
  moments: { asks: 'v2, SENT, PreVote' },
}
const task: LessonScene = {
  scenario: {
    lab: 'quorum',
    until: 6000,
    world: {
      ...world,
      faults: [
        { kind: 'pause', node: 0, at: 2000, until: 2800 },
        { kind: 'stop', node: 0, at: 2000, on: false },
      ],
    },
    variants: [{ kafka: '4.4', config: { [FETCH]: 1000 } }],
  },
}

export const quorum: Lesson = {
  id: 'quorum',
  title: 'KRaft and its fetch timeout',
  settings: [FETCH, 'controller.quorum.election.timeout.ms', 'controller.quorum.request.timeout.ms'],
  picture: { measure: 'elections', timers: ['fetch'] },
  steps: [
    {
      scene: healthy,
      at: 'fetch',
      text: 'In KRaft, a quorum of 3 controllers keeps the metadata. One is the [leader|leads], and 2 are followers.',
    },
    {
      scene: healthy,
      at: 'fetch + 50 ms',
      messages: ['Fetch'],
      text: 'Each follower sends a Fetch request to the leader, which asks for new metadata.',
      shows: ['Fetch'],
    },
    {
      scene: healthy,
      at: 'waits + 250 ms',
      timers: ['fetch-wait'],
      messages: ['Fetch'],
      text: 'Nothing is new, so the leader holds each Fetch for {response - waits}.',
    },
    {
      scene: healthy,
      at: 'response + 50 ms',
      timers: ['fetch'],
      messages: ['Fetch'],
      text: 'Then it responds. Meanwhile, each follower’s [fetch timer|setting] has been running down.',
      shows: ['response'],
    },
    {
      scene: healthy,
      at: 'reset',
      timers: ['fetch'],
      messages: ['Fetch'],
      text: 'The response resets that timer to the fetch timeout of {v1.controller.quorum.fetch.timeout.ms}. The leader is alive.',
    },
    {
      scene: crash,
      at: 'crash + 800 ms',
      lanes: ['fetch'],
      timers: ['fetch'],
      messages: ['Fetch'],
      text: 'Now n1 [stops|fault]. No response arrives, so nothing resets the [fetch timers|setting].',
    },
    {
      scene: crash,
      at: 'vote + 50 ms',
      messages: ['Vote'],
      text: 'The timers expire. Both followers become candidates and ask for votes. That is an election.',
      shows: ['Vote'],
    },
    {
      scene: crash,
      at: 'announced + 50 ms',
      messages: ['BeginQuorumEpoch'],
      text: 'After a tie, one wins and announces itself with BeginQuorumEpoch. There was no leader for {v1.leaderless}.',
      shows: ['BeginQuorumEpoch'],
    },
    {
      scene: tooShort,
      at: 'waits + 250 ms',
      messages: ['Fetch', 'Vote'],
      text: 'For a faster failover, someone sets the fetch timeout to {v1.controller.quorum.fetch.timeout.ms}.',
      prediction: {
        prompt: 'The round trip is 200 ms, and nothing fails. What happens?',
        showsAt: 'vote + 10 ms',
        choices: [
          {
            label: 'Nothing, that is 3 round trips',
            when: 'v1.elections = 0',
            why: 'The leader also holds an idle Fetch for 500 ms. With the round trip, a response takes 700 ms, and the timer expires first.',
          },
          {
            label: 'Nothing, the leader sends heartbeats',
            when: 'v1.timeouts = 0',
            why: 'The leader does repeat BeginQuorumEpoch, but that does not reset a follower’s fetch timer. That takes a response from the leader, such as one to Fetch.',
          },
          {
            label: 'The followers start an election',
            when: 'v1.elections > 0',
            why: 'An idle Fetch takes 500 ms plus the round trip. The timer expires first, although the leader is healthy.',
          },
        ],
      },
    },
    {
      scene: both,
      at: 'asks + 25 ms',
      messages: ['Vote'],
      text: 'Since Kafka 4.0, a follower first asks whether the others still see the leader. Here, neither follower does.',
      shows: ['PreVote'],
    },
    {
      scene: both,
      messages: ['Vote'],
      text: 'This repeats without end. In 10 s, Kafka 3.9 holds {v1.elections} elections, and Kafka 4.4 holds {v2.elections}.',
      expected: ['v1.elections > 3', 'v2.elections > 3'],
    },
    {
      scene: both,
      text: 'So KIP-1236 proposes to reject fetch timeouts below 1000 ms. No release up to 4.4 does that.',
    },
    {
      scene: task,
      text: 'Your turn. 1000 ms is too short for this garbage collection pause. Find a better timeout.',
      task: {
        inputs: [FETCH],
        checks: [
          ['A leader pause of 800 ms causes no election', 'elections = 0 with fault 1'],
          ['After a crash, there is a new leader within 12 s', 'leaderless <= 12 s with fault 2', 12_000],
        ],
        solution: { [FETCH]: '2 s' },
      },
    },
    {
      scene: task,
      text: '',
      sides: { timeout: FETCH, limit: 12_000, delay: 800 },
      summary: [
        'The leader’s responses reset the fetch timer.',
        'Allow 500 ms, a round trip and pauses.',
        'A longer timeout delays each failover.',
      ],
    },
  ],
}
