import type { Lesson, LessonScene } from '../lesson.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'
const world = { latency: 100 }
const fastNetwork = { latency: 10 }
const short = (kafka: string): object => ({ kafka, name: `Kafka ${kafka}, 400 ms`, config: { [FETCH]: 400 } })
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
const tooShort: LessonScene = {
  scenario: { lab: 'quorum', until: 4000, world: fastNetwork, variants: [short('4.4')] },
  moments,
}
const both: LessonScene = {
  scenario: { lab: 'quorum', until: 10_000, world: fastNetwork, variants: [short('3.9'), short('4.4')] },
  moments: { asks: 'v2, SENT, PreVote' },
}
const task: LessonScene = {
  scenario: {
    lab: 'quorum',
    until: 6000,
    world: {
      ...world,
      faults: [
        { kind: 'pause', node: 0, at: 2150, until: 2950 },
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
  omittedTimers: ['check-quorum', 'begin-epoch'],
  steps: [
    {
      scene: healthy,
      at: 'fetch',
      text: 'In KRaft, a quorum of controllers stores the cluster’s metadata. One is the [leader|leads], and two are followers. Each leader’s term is an epoch.',
    },
    {
      scene: healthy,
      at: 'fetch + 50 ms',
      messages: ['Fetch'],
      text: 'Each follower asks the leader for new metadata, with a Fetch request.',
      shows: ['Fetch'],
    },
    {
      scene: healthy,
      at: 'waits + 50 ms',
      timers: ['fetch-wait'],
      messages: ['Fetch'],
      text: 'There is no new metadata, so the leader holds each Fetch. But it writes an empty record every {v1.metadata.max.idle.interval.ms}.',
    },
    {
      scene: healthy,
      at: 'response + 50 ms',
      timers: ['fetch'],
      messages: ['Fetch'],
      text: 'The leader responds with that record. Meanwhile, each follower’s [fetch timer|setting] has been counting down.',
      shows: ['response'],
    },
    {
      scene: healthy,
      at: 'reset',
      timers: ['fetch'],
      messages: ['Fetch'],
      text: 'The response shows that the leader is alive. So the follower resets its fetch timer to the full fetch timeout of {v1.controller.quorum.fetch.timeout.ms}.',
    },
    {
      scene: crash,
      at: 'crash + 800 ms',
      lanes: ['fetch'],
      timers: ['fetch'],
      messages: ['Fetch'],
      text: 'Now the leader, controller 1, [is killed|fault]. No response arrives, so nothing resets the [fetch timers|setting].',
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
      text: 'After a tie, one candidate wins and tells the others with a BeginQuorumEpoch request. There was no leader for {v1.leaderless}.',
      shows: ['BeginQuorumEpoch'],
    },
    {
      scene: tooShort,
      at: 'waits + 250 ms',
      messages: ['Fetch', 'Vote'],
      text: 'For a faster failover, someone sets the fetch timeout to {v1.controller.quorum.fetch.timeout.ms}.',
      prediction: {
        prompt: 'The round trip is now only 20 ms, and nothing fails. What happens?',
        showsAt: 'vote + 5 ms',
        choices: [
          {
            label: 'Nothing, the timeout allows 20 round trips',
            when: 'v1.elections = 0',
            why: 'The leader also holds a Fetch until its next record, which it writes only every 500 ms. So the fetch timer expires first.',
          },
          {
            label: 'Nothing, the leader sends heartbeats',
            when: 'v1.timeouts = 0',
            why: 'The leader does repeat BeginQuorumEpoch, but that does not reset a follower’s fetch timer. Only a response from the leader resets it, such as the response to a Fetch.',
          },
          {
            label: 'The followers start an election',
            when: 'v1.elections > 0',
            why: 'The leader holds a Fetch until its next record, which it writes only every 500 ms. The fetch timer expires first, although the leader is healthy.',
          },
        ],
      },
    },
    {
      scene: both,
      at: 'asks + 5 ms',
      messages: ['Vote'],
      text: 'Since Kafka 4.0, a follower first asks the others whether they still hear from the leader. Here, both followers have timed out.',
      shows: ['PreVote'],
    },
    {
      scene: both,
      messages: ['Vote'],
      text: 'The elections never stop. In 10 s, Kafka 3.9 holds {v1.elections} elections, and Kafka 4.4 holds {v2.elections}.',
      expected: ['v1.elections > 3', 'v2.elections > 3'],
    },
    {
      scene: both,
      text: 'So KIP-1236 proposes to reject fetch timeouts below 1000 ms. No release up to 4.4 does that.',
    },
    {
      scene: task,
      text: 'Your turn. The leader pauses for garbage collection, and a fetch timeout of 1000 ms is too short for that. Find a better value.',
      task: {
        inputs: [FETCH],
        checks: [
          ['A leader pause of 800 ms does not cause an election', 'elections = 0 with fault 1'],
          ['After a crash, there is a new leader within 12 s', 'leaderless <= 12 s with fault 2', 12_000],
        ],
        solution: { [FETCH]: '2 s' },
      },
    },
    {
      scene: task,
      text: 'This chart tries many values of the fetch timeout. A short one causes false alarms, and a long one delays recovery. Choose a value between.',
      sides: { timeout: FETCH, limit: 12_000, delay: 800 },
    },
    {
      scene: both,
      text: '',
      summary: [
        'The leader’s responses reset the fetch timer.',
        'The timeout must cover a held Fetch and any pause.',
        'A longer timeout delays each failover.',
      ],
    },
  ],
}
