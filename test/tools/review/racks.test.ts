// Brokers without broker.rack do not survive the loss of a zone by luck, and the review proposes racks.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { appliedOf } from '../../../src/analysis/results/applied.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { assignmentsIn } from '../../../src/labs/failover/scenario/placement.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { failureIds } from '../../../src/tools/review/labs/failover/failures.ts'
import '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import { review } from '../../support/smallBudgetEntries.ts'

const WITHOUT_RACKS = 'kafka without racks'

const sizes = (mostBrokers: number) =>
  fc
    .record({
      nodes: fc.integer({ min: 3, max: mostBrokers }),
      replicas: fc.integer({ min: 2, max: 4 }),
      partitions: fc.integer({ min: 1, max: 6 }),
      minIsr: fc.integer({ min: 1, max: 2 }),
      kafka: fc.constantFrom('2.8', '4.4'),
      seed: fc.integer({ min: 1, max: 1000 }),
    })
    .filter(({ nodes, replicas }) => replicas <= nodes)

function systemOf({ nodes = 6, minIsr = 2, kafka = '3.9', seed = 1, faults = [], config = {}, ...workload }) {
  return {
    lab: 'failover',
    seed,
    world: { nodes, faults, workload: { zones: 3, partitions: 1, rate: 1, placement: WITHOUT_RACKS, ...workload } },
    variants: [{ kafka, config: { 'min.insync.replicas': minIsr, acks: 'all', ...config } }],
    review: { without: failureIds.filter((id) => id !== 'zone-killed') },
  }
}

const subsetsOf = (items: readonly number[], size: number): number[][] =>
  size === 0
    ? [[]]
    : items.flatMap((first, n) => subsetsOf(items.slice(n + 1), size - 1).map((rest) => [first, ...rest]))

const fewestOutside = (assignments, zone: readonly number[]): number =>
  Math.min(...assignments.map((replicas) => replicas.filter((broker) => !zone.includes(broker)).length))

const brokersInZone = (zone: number, { nodes = 6, zones = 3 }): number[] =>
  [...Array(nodes).keys()].filter((broker) => broker % zones === zone)

/** Of all ways to choose the brokers of the largest zone, the fewest replicas that a partition has outside it. */
function fewestSurvivorsOf(size): number {
  const assignments = assignmentsIn(parse(systemOf(size)), 0)
  const zones = subsetsOf([...Array(size.nodes).keys()], brokersInZone(0, size).length)
  return Math.min(...zones.map((zone) => fewestOutside(assignments, zone)))
}

const withLostZone = (size, zone = 'A') => parse(systemOf({ ...size, faults: [{ kind: 'stop zone', at: 5000, zone }] }))

describe('the placement', () => {
  test('a zone that fails has as many replicas of a partition as with any other choice of its brokers', () => {
    const property = fc.property(sizes(10), fc.integer({ min: 2, max: 3 }), (given, zones) => {
      const size = { ...given, zones }
      const assignments = assignmentsIn(withLostZone(size), 0)
      expect(fewestOutside(assignments, brokersInZone(0, size))).toBe(fewestSurvivorsOf(size))

      // It is Kafka's placement, with other names for the brokers.
      const [placed, drawn] = [assignments.flat(), assignmentsIn(parse(systemOf(size)), 0).flat()]
      expect(placed.map((broker) => placed.indexOf(broker))).toEqual(drawn.map((broker) => drawn.indexOf(broker)))
      expect(placed[0]).toBe(0)
    })
    fc.assert(property, { numRuns: sampledRuns(300) })
  })

  test('that is also true of zone B, and of the offsets topic', () => {
    const size = { nodes: 9, partitions: 2 }
    expect(fewestOutside(assignmentsIn(withLostZone(size, 'B'), 0), brokersInZone(1, size))).toBe(0)
    const offsets = assignmentsIn(withLostZone(size), 0, { name: 'offsets', partitions: 1, replicas: 3, leader: 0 })
    expect(offsets).toEqual([[0, 3, 6]])
  })
})

const zoneFailureOf = (failures) => failures.find(({ id }) => id === 'zone-killed')
const linesOf = ({ changes }) => changes.flatMap(({ applied }) => applied.flatMap(({ lines }) => lines))
const RACK_LINE = `broker.rack=\${ZONE}`

describe('the review', () => {
  test('a zone failure holds only if it does with any choice of the zone’s brokers, and racks make it hold', () => {
    const property = fc.property(sizes(9), (size) => {
      const withRacks = assignmentsIn(parse(systemOf({ ...size, placement: 'kafka' })), 0)
      fc.pre(fewestOutside(withRacks, brokersInZone(0, size)) >= size.minIsr)
      const isSafe = fewestSurvivorsOf(size) >= size.minIsr
      const report = review(systemOf(size))
      expect(zoneFailureOf(report.failures).status).toBe(isSafe ? 'holds' : 'fails')
      expect(linesOf(report).includes(RACK_LINE)).toBe(!isSafe)
      expect(report.holdsWithChanges).toBe(true)
    })
    fc.assert(property, { numRuns: sampledRuns(20), endOnFailure: true })
  })

  test('six brokers without racks fail, and the failure says where the replicas are', () => {
    const config = { 'delivery.timeout.ms': 8000, 'request.timeout.ms': 5000 }
    const report = review(systemOf({ partitions: 6, config }))
    expect(zoneFailureOf(report.failures).problems.join(' ')).toContain(
      'Without broker.rack, Kafka can put 2 of the 3 replicas of a partition into one zone. Here they are on broker',
    )
    expect(linesOf(report)).toEqual(
      expect.arrayContaining([RACK_LINE, expect.stringMatching(/^# Delete the setting delivery.timeout.ms/)]),
    )
    expect(report.holdsWithChanges).toBe(true)
  })

  test('racks are not proposed alone if two zones lose the majority anyway', () => {
    const report = review(systemOf({ zones: 2 }))
    expect(linesOf(report)).not.toContain(RACK_LINE)
    expect(report.unmet[0].text).toMatch(/racks and a reassignment/)
  })
})

describe('the files', () => {
  const strimzi = (...lines) => ['kind: Kafka', 'spec:', '  kafka:', '    replicas: 6', ...lines].join('\n')
  const compose = (line) =>
    `services:\n  kafka:\n    image: wurstmeister/kafka\n    environment:\n      KAFKA_BROKER_ID: 1\n      ${line}`
  const bitnami = (...lines) =>
    [
      'image: { repository: bitnami/kafka, tag: 3.7.1 }',
      ...lines,
      'extraConfig: |',
      '  min.insync.replicas=2',
      '  num.partitions=4',
    ].join('\n')
  const confluent = (...lines) =>
    [
      'apiVersion: platform.confluent.io/v1beta1',
      'kind: Kafka',
      'spec:',
      '  replicas: 6',
      '  configOverrides:',
      '    server:',
      '      - min.insync.replicas=2',
      ...lines,
    ].join('\n')
  const read = (text, workload) =>
    withConfigurations(parse(systemOf(workload)), [{ name: 'file', text }], { keepsRelease: true }).system

  test.each([
    ['node.id=1\nnum.partitions=4', 'kafka', WITHOUT_RACKS],
    ['min.insync.replicas=2\nnum.partitions=4', 'kafka', 'kafka'],
    ['min.insync.replicas=2\nnum.partitions=4', WITHOUT_RACKS, WITHOUT_RACKS],
    ['node.id=1\nbroker.rack=a', WITHOUT_RACKS, 'kafka'],
    [`node.id=1\n${RACK_LINE}`, 'kafka', 'kafka'],
    [`node.id=1\n${RACK_LINE}`, WITHOUT_RACKS, 'kafka'],
    [compose('KAFKA_NUM_PARTITIONS: 4'), 'kafka', WITHOUT_RACKS],
    [compose('RACK_COMMAND: cat /zone'), 'kafka', 'kafka'],
    [strimzi(), 'kafka', WITHOUT_RACKS],
    [strimzi('    rack:', '      topologyKey: zone'), WITHOUT_RACKS, 'kafka'],
    [strimzi('    rack:', '      type: environment-variable', '      envVarName: ZONE'), 'kafka', 'kafka'],
    [bitnami('broker: { replicaCount: 3 }'), 'kafka', WITHOUT_RACKS],
    [bitnami('broker: { replicaCount: 3 }', 'brokerRackAwareness: { enabled: false }'), 'kafka', WITHOUT_RACKS],
    [bitnami('broker: { replicaCount: 3 }', 'brokerRackAwareness: { enabled: true }'), WITHOUT_RACKS, 'kafka'],
    [bitnami('replicaCount: 6', 'zookeeper: { enabled: true }'), 'kafka', WITHOUT_RACKS],
    ['cp-kafka:\n  brokers: 6\n  configurationOverrides:\n    "min.insync.replicas": 2', 'kafka', WITHOUT_RACKS],
    [confluent(), 'kafka', WITHOUT_RACKS],
    [confluent('  rackAssignment:', '    nodeLabels: [zone]'), WITHOUT_RACKS, 'kafka'],
  ])('%j turns the placement %j into %j', (text, placement, expected) => {
    expect(read(text, { placement }).world.workload.placement).toBe(expected)
  })

  test('Bitnami’s values that count only the pure brokers keep the chart’s combined nodes', () =>
    expect(read(bitnami('broker: { replicaCount: 3 }'), {}).world.workload.combinedNodes).toBe(true))

  test('a system with one zone remembers that its brokers have no racks', () => {
    const system = read('node.id=1\nnum.partitions=4', { zones: 1, placement: 'kafka' })
    expect(system.world.workload.placement).toBe(WITHOUT_RACKS)
  })

  test('Strimzi gets its racks from a label', () => {
    const system = read(strimzi(), { placement: 'kafka' })
    const step = { input: inputOf(system, 'placement'), id: 'placement', from: WITHOUT_RACKS, to: 'kafka' }
    expect(appliedOf(system, [step])[0].lines.slice(-2)).toEqual([
      'rack:',
      '  topologyKey: topology.kubernetes.io/zone',
    ])
  })
})
