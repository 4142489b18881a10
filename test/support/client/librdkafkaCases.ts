// Generates scenarios in which the brokers of a librdkafka producer fail, with short timeouts.

import fc from 'fast-check'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { parse } from '../../../src/entry/library/index.ts'
import '../propertySeed.ts'

export const integer = (min: number, max: number) => fc.integer({ min, max })
export const seeds = integer(1, 1000)

export const scenarioWith = (
  lab: string,
  seed: number,
  until: Scenario['until'],
  world: object,
  config = {},
): Scenario =>
  parse(
    { lab, seed, until, world, variants: [{ kafka: '3.9', clients: { producer: 'librdkafka' }, config }] },
    { onWarning: () => {} },
  )

export const failover = (faults: object[], partitions = 1) => ({ faults, workload: { partitions, recordEvery: 500 } })

export const librdkafkaCases = fc
  .record({
    seed: seeds,
    lab: fc.constantFrom('client', 'failover'),
    workload: fc.constantFrom({ kind: 'send' }, { kind: 'refresh' }, { kind: 'leader', node: 0 }),
    faults: fc.uniqueArray(
      fc.record({ node: integer(0, 2), kind: integer(0, 2), at: integer(0, 3), length: integer(3000, 40_000) }),
      { selector: ({ node }) => node, minLength: 1, size: 'max', maxLength: 3 },
    ),
    partitions: integer(1, 3),
    socket: integer(1000, 20_000),
    setup: integer(1000, 15_000),
    versions: integer(500, 15_000),
    message: fc.constantFrom(8000, 300_000),
    refresh: fc.constantFrom(7000, 300_000),
  })
  .map(({ seed, lab, workload, faults, partitions, ...limits }) => {
    const kinds = lab === 'client' ? ['black hole', 'pause', 'refuse'] : ['black hole', 'pause', 'kill']
    const own = faults.map(({ node, kind, at, length }) => {
      const from = lab === 'client' ? 0 : 2000 * at
      return { node, kind: kinds[kind], at: from, until: from + length }
    })
    const config = {
      'socket.timeout.ms': limits.socket,
      'socket.connection.setup.timeout.ms': limits.setup,
      'api.version.request.timeout.ms': limits.versions,
      'message.timeout.ms': limits.message,
      'topic.metadata.refresh.interval.ms': limits.refresh,
    }
    const world = lab === 'client' ? { faults: own, workload } : failover(own, partitions)
    return { ...limits, scenarioUntil: (until: Scenario['until']) => scenarioWith(lab, seed, until, world, config) }
  })
