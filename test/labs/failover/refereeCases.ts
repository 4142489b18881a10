// The scenarios in which a reduced run must agree with the exact one. Times are in ms.

const isr = { 'min.insync.replicas': 2 }
const hurried = { ...isr, 'request.timeout.ms': 3000, 'delivery.timeout.ms': 6000 }
const plain = { ...isr, 'enable.idempotence': false }
const smallBuffer = { ...isr, 'buffer.memory': 1_048_576, 'max.block.ms': 500 }
const shortSession = { ...isr, 'session.timeout.ms': 6000, 'heartbeat.interval.ms': 2000 }

const scenario = (until, workload, fault, config = isr, world = {}) => ({
  until,
  world: { nodes: 3, workload: { partitions: 3, rate: 600, ...workload }, faults: [{ at: 2000, ...fault }], ...world },
  variants: [{ kafka: '4.4', config }],
})

function withKilledLeader({ world, ...file }) {
  return { ...file, world: { ...world, faults: [...world.faults, { kind: 'kill', node: 0, at: 2000 }] } }
}

const group = { partitions: 4, rate: 400, consumers: 2, timePerRecord: 0.5 }
const busyGroup = { ...group, timePerRecord: 4.5 }
const zones = { partitions: 6, zones: 3 }

const producerOnly = [
  ...['unreachable', 'refuse', 'backlog full', 'mute', 'stall'].map((kind) => ({ kind })),
  { kind: 'lose message', until: undefined, message: 'request' },
  { kind: 'forget connections', until: undefined },
]

/** By name. Each kind of fault is in at least one. */
export const refereeCases = {
  'kill, and records expire': scenario(18_000, {}, { kind: 'kill', node: 0 }, hurried),
  'kill of a follower without idempotence': scenario(
    18_000,
    { partitions: 1, rate: 500 },
    { kind: 'kill', node: 1 },
    { ...plain, 'request.timeout.ms': 3000 },
  ),
  'kill with a full buffer': scenario(18_000, { recordSize: 4000 }, { kind: 'kill', node: 0 }, smallBuffer),
  'kill with a full buffer and one thread': scenario(
    20_000,
    { recordSize: 4000, oneThread: true },
    { kind: 'kill', node: 0 },
    smallBuffer,
  ),
  'pause with a buffer that only blocks': scenario(
    14_000,
    { recordSize: 4000 },
    { kind: 'pause', node: 0, until: 8000 },
    { ...isr, 'buffer.memory': 4_194_304 },
  ),
  'pause with acks=1': scenario(20_000, {}, { kind: 'pause', node: 0, until: 15_000 }, { acks: 1 }),
  'shut down with acks=1': scenario(7000, { rate: 1500 }, { kind: 'shut down', node: 0 }, { acks: 1 }),
  'shut down with acks=0': scenario(9000, {}, { kind: 'shut down', node: 0 }, { acks: 0 }),
  'restart below the minimum ISR': scenario(22_000, { replicas: 2 }, { kind: 'restart', node: 0 }, hurried),
  'rolling restart': scenario(20_000, { rate: 300 }, { kind: 'rolling restart' }, { acks: 1 }),
  'black hole': scenario(25_000, {}, { kind: 'black hole', node: 0 }, hurried),
  isolate: scenario(20_000, {}, { kind: 'isolate', node: 0, until: 15_000 }, { ...isr, acks: 1 }),
  'cut replication': scenario(
    22_000,
    {},
    { kind: 'cut replication', node: 2 },
    { ...hurried, 'replica.lag.time.max.ms': 8000 },
  ),
  'cut link': scenario(18_000, {}, { kind: 'cut link', node: 0, until: 10_000 }, hurried),
  'slow link': scenario(
    14_000,
    { recordSize: 4000 },
    { kind: 'slow link', node: 0, until: 8000, slower: 200 },
    smallBuffer,
  ),
  ...Object.fromEntries(
    producerOnly.map((fault) => [fault.kind, scenario(18_000, {}, { node: 0, until: 10_000, ...fault }, hurried)]),
  ),
  'stop zone with consumers': scenario(
    25_000,
    { ...group, ...zones, consumers: 3 },
    { kind: 'stop zone', zone: 'A' },
    shortSession,
  ),
  'silent zone': {
    ...scenario(
      40_000,
      { ...zones, rate: 3000 },
      { kind: 'cut zone', zone: 'A', at: 5411 },
      { ...isr, 'request.timeout.ms': 10_000, 'delivery.timeout.ms': 15_000 },
      { nodes: 6 },
    ),
  },
  'kill of a separate controller and a broker': withKilledLeader(scenario(20_000, {}, { kind: 'kill controller' })),
  'silent combined node': scenario(25_000, { combinedNodes: true }, { kind: 'cut controller' }, hurried),
  'kill with consumers that barely keep up': scenario(25_000, busyGroup, { kind: 'kill', node: 0 }),
  crash: scenario(16_000, group, { kind: 'crash', at: 4000 }, shortSession),
  'crash with consumers that barely keep up': scenario(20_000, busyGroup, { kind: 'crash', at: 4000 }, shortSession),
  'crash with commitSync': scenario(16_000, group, { kind: 'crash' }, { ...shortSession, 'enable.auto.commit': false }),
  close: scenario(9000, group, { kind: 'close' }),
  'close without leaving': scenario(14_000, group, { kind: 'close without leaving' }, shortSession),
  start: scenario(9000, group, { kind: 'start', consumer: 2 }),
  'slow batch': scenario(
    18_000,
    group,
    { kind: 'slow batch', until: 10_000 },
    { ...isr, 'max.poll.interval.ms': 5000 },
  ),
  'pause consumer': scenario(18_000, group, { kind: 'pause consumer', until: 11_000 }, shortSession),
  'cut consumer': scenario(18_000, group, { kind: 'cut consumer', until: 11_000 }, shortSession),
  'slow consumer': scenario(10_000, group, { kind: 'slow consumer', until: 6000, slower: 700 }),
  'restart consumers': scenario(22_000, group, { kind: 'restart consumers', downtime: 2000, gap: 4000 }),
  'a producer that cannot keep up': scenario(
    12_000,
    { rate: 2900, recordSize: 16_000 },
    { kind: 'shut down', node: 0 },
    smallBuffer,
  ),
}
