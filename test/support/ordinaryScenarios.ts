// Scenario files as a user would write them: 1 variant of a timed lab, a common fault, and mostly default settings.

import { createHash } from 'node:crypto'

type Choose = <Options extends unknown[]>(...options: Options) => Options[number]
type Setup = { world: object; config: Record<string, unknown> }

function client(choose: Choose): Setup {
  const kind = choose('black hole', 'stall', 'refuse', 'pause', 'backlog full')
  const length = choose(15_000, 25_000, 35_000, 48_000)
  const faults = Array.from({ length: choose(1, 2, 3, 3) }, (_, node) => ({ kind, length, node }))
  return {
    world: { latency: choose(1, 5, 30), firstBroker: 0, workload: { kind: choose('send', 'refresh') }, faults },
    config: choose({}, {}, { 'max.block.ms': 10_000 }, { 'request.timeout.ms': 10_000 }),
  }
}

function requests(choose: Choose): Setup {
  const last = choose([], [], [{ what: 'flush', at: 6000 }], [{ what: 'close', at: 6000, timeout: 10_000 }])
  const kind = choose('pause', 'stop', 'black hole', 'no leader', 'answer error', 'mute')
  return {
    world: {
      faults: [{ kind, node: 0, at: 1000, length: choose(8000, 20_000, 45_000, 70_000) }],
      workload: { calls: [{ what: 'send', count: 12, every: 500 }, ...last] },
    },
    config: choose({}, { acks: 1 }, { 'request.timeout.ms': 5000, 'delivery.timeout.ms': 15_000 }, { retries: 3 }),
  }
}

function quorum(choose: Choose): Setup {
  const kind = choose('pause', 'stop', 'cut link', 'slow link')
  const fault = { kind, node: choose(0, 0, 1), at: 3000, length: choose(4000, 8000, 20_000) }
  const faults = [kind === 'slow link' ? { ...fault, slower: choose(500, 850, 1200) } : fault]
  return { world: { nodes: choose(3, 5), latency: choose(1, 10, 40), faults }, config: {} }
}

function groups(choose: Choose): Setup {
  const kind = choose('crash', 'close', 'pause', 'slow batch', 'cut link')
  const first = { kind, node: 0, at: 20_000, length: choose(10_000, 30_000, 60_000, 90_000) }
  const second = { kind: choose('start', 'close'), node: 2, at: 26_000 }
  const faults = choose([first], [first], [first, second])
  const config = choose(
    {},
    { 'session.timeout.ms': 15_000 },
    { 'group.instance.id': 'per-consumer' },
    { 'partition.assignment.strategy': 'CooperativeStickyAssignor' },
  )
  const nodes = choose(3, 4)
  return {
    world: { nodes, workload: { partitions: 6, recordEvery: 500, timePerRecord: choose(1, 20) }, faults },
    config,
  }
}

function failover(choose: Choose): Setup {
  const workload = {
    partitions: choose(1, 2),
    recordEvery: 500,
    consumers: choose(0, 0, 2),
    combinedNodes: choose(true, false),
  }
  const kind = choose('kill', 'pause', 'black hole')
  return {
    world: { workload, faults: [{ kind, node: choose(0, 0, 1), at: 5000, length: choose(15_000, 25_000, 50_000) }] },
    config: choose({}, {}, { 'request.timeout.ms': 15_000 }, { 'enable.idempotence': false }),
  }
}

const setups = Object.entries({ client, requests, quorum, groups, failover })

/** The contents of a file, which depend only on the arguments. Consecutive numbers take the labs in turn. */
export function ordinaryScenario(seed: number, number: number) {
  let draws = 0
  const choose: Choose = (...options) =>
    options[createHash('sha256').update(`${seed} ${number} ${draws++}`).digest().readUInt32BE() % options.length]
  const [lab, setupOf] = setups[number % setups.length]
  const { world, config } = setupOf(choose)
  const kafka = choose(lab === 'quorum' ? '3.8' : '3.5', '3.7', '3.9', '4.0', '4.1')
  return { lab, until: lab === 'quorum' ? 40_000 : 'auto', world, variants: [{ kafka, config }] }
}
