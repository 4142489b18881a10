import { type Lesson, type LessonScene, TAUGHT_KERNEL } from '../lesson.ts'

const SETUP = 'socket.connection.setup.timeout.ms'
const world = { latency: 50, firstBroker: 0, kernel: TAUGHT_KERNEL }
const unreachable = { ...world, faults: [{ kind: 'black hole', node: 0 }] }
const [old, current] = [{ kafka: '2.6' }, { kafka: '4.4' }]
const moments = { syn: 'SYN', repeated: 'SYN, #3', next: 'CONNECT, #2', metadata: 'METADATA, updated' }

const healthy: LessonScene = {
  scenario: { lab: 'client', until: 400, world, variants: [current] },
  moments: { ...moments, connected: 'CONNECTED', ready: 'STATE, READY' },
}
const fault: LessonScene = {
  scenario: { lab: 'client', until: '35 s', world: unreachable, variants: [current] },
  moments,
}
const before: LessonScene = {
  scenario: { lab: 'client', until: '140 s', world: unreachable, variants: [old] },
  moments: { ...moments, failed: 'UNBLOCKED, TimeoutException' },
}
const both: LessonScene = {
  scenario: { lab: 'client', until: '140 s', world: unreachable, variants: [old, current] },
  picture: { timers: ['max-block', 'setup', 'syn-retries'] },
}
const task: LessonScene = {
  scenario: {
    lab: 'client',
    until: '30 s',
    world: {
      ...world,
      jitter: true,
      inOrder: true,
      faults: [
        { kind: 'black hole', node: 0 },
        { kind: 'black hole', node: 1 },
        { kind: 'slow link', node: 0, slower: 400, on: false },
      ],
    },
    variants: [current],
  },
}

export const connecting: Lesson = {
  id: 'connecting',
  title: 'Connecting to a broker',
  settings: [SETUP, 'reconnect.backoff.ms'],
  picture: { measure: 'metadata', timers: ['setup', 'syn-retries'] },
  steps: [
    {
      scene: healthy,
      at: 'syn',
      text: 'Before a client can send a record, it needs metadata: which broker leads which partition.',
      shows: ['send() waits for metadata'],
    },
    {
      scene: healthy,
      at: 'syn + 25 ms',
      messages: ['SYN'],
      text: 'The client picks one broker and sends a SYN, the packet that opens a TCP connection.',
      shows: ['SYN'],
    },
    {
      scene: healthy,
      at: 'syn + 75 ms',
      messages: ['SYN'],
      text: 'The client keeps a state for each connection. Until the broker answers the SYN, the state is CONNECTING.',
      shows: ['CONNECTING'],
    },
    {
      scene: healthy,
      at: 'connected + 25 ms',
      messages: ['ApiVersions'],
      text: 'TCP is up. The client asks which versions of the protocol the broker supports.',
      shows: ['CHECKING_API_VERSIONS'],
    },
    {
      scene: healthy,
      at: 'ready + 25 ms',
      messages: ['Metadata'],
      text: 'The [connection|healthy] is READY, so the client requests the metadata.',
      shows: ['Metadata'],
    },
    {
      scene: healthy,
      at: 'metadata',
      messages: ['Metadata'],
      text: 'The metadata arrives after {metadata}, which is three round trips to the broker. That is the healthy case.',
      shows: ['send() returned'],
    },
    {
      scene: fault,
      at: 'syn + 50 ms',
      messages: ['SYN'],
      text: 'Now broker 1 [is offline|fault], or a firewall drops its packets. The client gets no answer, not even an error.',
      shows: ['Broker 1: offline'],
    },
    {
      scene: fault,
      at: 'repeated + 50 ms',
      messages: ['SYN'],
      text: 'The Linux kernel keeps repeating the SYN.',
      prediction: {
        prompt: 'When does the client try another broker?',
        timer: 'setup',
        showsAt: 'next + 25 ms',
        choices: [
          {
            label: 'After {v1.socket.connection.setup.timeout.ms}, a timeout for connecting',
            when: `next ~ v1.${SETUP}`,
            why: 'The client has its own limit for opening a connection, the setup timeout. A real client varies it at random by up to 20%, so that many clients do not retry together. This run leaves that out.',
          },
          {
            label: 'After {v1.request.timeout.ms}, the request timeout',
            when: 'next ~ v1.request.timeout.ms',
            why: 'A producer’s `request.timeout.ms` starts when a request is sent. Without a connection, no request has been sent. The admin client is different: there, `request.timeout.ms` also limits the wait for a connection.',
          },
          {
            label: 'Right now, because it knows two more brokers',
            when: 'next < 3 s',
            why: 'A client asks only one broker at a time for metadata. Without an error, it cannot tell an unreachable broker from a slow one, so it waits.',
          },
        ],
      },
    },
    {
      scene: fault,
      at: 'repeated + 5 s',
      timers: ['setup'],
      lanes: ['setup'],
      messages: ['SYN'],
      text: 'Here is that attempt again. The [setup timeout|setting] has been running since the first SYN.',
      shows: ['Setup timeout'],
    },
    {
      scene: before,
      at: 'repeated + 50 ms',
      messages: ['SYN'],
      text: 'Kafka 2.6 had no setup timeout. `send()` waits up to {v1.max.block.ms} for metadata.',
      prediction: {
        prompt: 'When does this client try another broker?',
        timer: 'syn-retries',
        showsAt: 'next + 25 ms',
        choices: [
          {
            label: 'After {failed}, when send() stops waiting',
            when: 'next ~ failed',
            why: 'At that time, `send()` returns without throwing. Only its future and its callback get the error. The connection attempt continues in the background.',
          },
          {
            label: 'After {next}, when the kernel gives up',
            when: 'next > 120 s',
            why: 'The client waits until the [kernel|kernel] gives up on the connection. The record has failed long before that. Linux 6.5 and later wait a few seconds longer.',
          },
          {
            label: 'Never',
            when: 'v1.attempts = 0',
            why: 'The kernel stops repeating the SYN after `tcp_syn_retries`, and reports an error to the client.',
          },
        ],
      },
    },
    {
      scene: both,
      messages: ['SYN'],
      text: 'One offline broker delays the client by {v1.metadata} in Kafka 2.6, and by {v2.metadata} today. Kafka 2.7 added the setup timeout (KIP-601).',
      expected: ['v1.metadata > 120 s', 'v2.metadata < 11 s'],
    },
    {
      scene: task,
      text: 'Your turn. Make the client skip offline brokers sooner, but still allow slow connections. Kafka varies this timeout at random by up to 20%.',
      task: {
        inputs: [SETUP],
        checks: [
          ['With two offline brokers, metadata arrives within 10 s', 'metadata <= 10 s with faults 1 and 2'],
          ['With a round trip of 900 ms, no attempt fails', 'attempts = 0 with fault 3'],
        ],
        solution: { [SETUP]: '2 s' },
      },
    },
    {
      scene: task,
      text: 'This chart tries many values of the setup timeout. A short one causes false alarms, and a long one delays recovery. Choose a value between.',
      sides: { timeout: SETUP, limit: 10_000, delay: 900 },
    },
    {
      scene: both,
      text: '',
      summary: [
        'An offline broker does not send an error.',
        'A producer’s request timeout does not cover connecting.',
        'Since Kafka 2.7, the setup timeout limits connecting.',
      ],
    },
  ],
}
