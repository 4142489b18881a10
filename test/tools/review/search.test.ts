// The search for values. Which changes are right is model-labelled.

import { expect, test } from 'vitest'
import { fromLink, review } from '../../../src/entry/library/index.ts'
import { analyzeWithoutTables } from '../../support/advice.ts'
import { command } from '../../support/command.ts'
import * as smallBudget from '../../support/smallBudgetEntries.ts'
import { SHORT_TIMEOUTS, smallSystem, systemFile } from '../../support/smallSystem.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'

const valuesOf = ({ changes }) => Object.assign({}, ...changes.map(({ set }) => set))

wholeRunTest('a hung consumer with short batches gets a short poll interval', () => {
  const report = review(systemFile('hung-consumer'))
  expect([report.holdsWithChanges, valuesOf(report)]).toEqual([true, { 'max.poll.interval.ms': 45_000 }])
})

wholeRunTest('a cluster in 2 zones gets a lower minimum, and no third zone', () => {
  const report = review({ ...systemFile('four-replicas'), assume: ['zookeeper.replicas'] })
  expect([report.holdsWithChanges, valuesOf(report)]).toEqual([true, { 'min.insync.replicas': 2 }])
})

wholeRunTest('without a third site for ZooKeeper, that cluster gets the same change, but does not hold', () => {
  const report = review(systemFile('four-replicas'))
  expect([report.holdsWithChanges, valuesOf(report)]).toEqual([false, { 'min.insync.replicas': 2 }])
})

wholeRunTest('the producer changes first, unless it is kept', async () => {
  const config = { ...SHORT_TIMEOUTS, 'delivery.timeout.ms': 10_000 }
  const file = JSON.stringify(smallSystem(['broker-crashes'], { variants: [{ config }] }))
  const keysWith = async (options) =>
    Object.keys(valuesOf(JSON.parse((await command(`review - --format json${options}`, file)).stdout)))
  expect(await keysWith('')).toEqual(['delivery.timeout.ms'])
  expect(await keysWith(' --keep producer')).toContain('broker.session.timeout.ms')
})

wholeRunTest('a setting that Strimzi forbids is not proposed', () => {
  const text =
    'apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nspec:\n  kafka:\n    version: 3.9.0\n    config:\n      min.insync.replicas: 2\n      default.replication.factor: 3\n'
  const options = { requirements: ['outage <= 9 s'], configs: [{ name: 'kafka.yaml', text }] }
  const report = review(smallSystem(['broker-crashes']), options)
  expect([report.changes, report.unmet.length]).toEqual([[], 1])
})

test('only a loss counts if 2 brokers fail in turn', () => {
  const statusWith = (config) => {
    const system = smallSystem([], {
      variants: [{ kafka: '3.9', config }],
      world: { workload: { recordEvery: 1000 } },
    })
    const without = system.review.without.filter((id) => id !== 'two-brokers-fail')
    return smallBudget.review({ ...system, review: { without, with: ['two-brokers-fail'] } }).failures[1].status
  }
  expect(statusWith({ 'min.insync.replicas': 2, ...SHORT_TIMEOUTS })).toBe('holds')
  expect(statusWith({ 'unclean.leader.election.enable': true })).toBe('fails')
})

// biome-ignore format: a case is one line.
wholeRunTest.each([
  ['group.instance.id', 3, { partitions: 6 }, {}, { kind: 'rolling restart', at: 10_000 }, { kind: 'restart consumers', at: 10_000 }, 'rebalances = 0'],
  ['max.poll.records', 2, { partitions: 4, timePerRecord: 200 }, { 'max.poll.interval.ms': 20_000 }, { kind: 'crash', node: 0, at: 10_000, until: 70_000 }, { kind: 'crash', consumer: 1, at: 10_000, until: 70_000 }, 'failedCommits = 0'],
])('both labs and the review propose %s', (key, consumers, sizes, config, ofGroup, ofCluster, required) => {
  const [workload, variants] = [{ recordEvery: 500, ...sizes }, [{ kafka: '3.9', config }]]
  // Static members lengthen the headline's wait, so only a requirement makes them the advice.
  const requirements = key === 'group.instance.id' ? [required] : []
  const group = { lab: 'groups', until: 'auto', variants, requirements, world: { nodes: consumers, workload, faults: [ofGroup] } }
  const cluster = { ...group, lab: 'failover', world: { workload: { ...workload, consumers }, faults: [ofCluster] } }
  const answers = [analyzeWithoutTables(group).variants[0], analyzeWithoutTables(cluster).variants[0], review(smallSystem([], { ...cluster, requirements: [required] }))]
  expect(answers.map((each) => Object.keys(valuesOf(each)))).toEqual(answers.map(() => expect.arrayContaining([key])))
})

wholeRunTest.each([
  ['overloaded-producer', /^(max\.in\.flight|batch\.size|linger\.ms)/],
  ['silent-broker', /request\.timeout\.ms/],
])('the first advice for %s is about its main problem', async (name, key) => {
  const { stdout } = await command(`run test/analysis/causes/cases/${name}.json --format json`)
  expect(Object.keys(JSON.parse(stdout).variants[0].changes[0].set)[0]).toMatch(key)
})

wholeRunTest('a minimum of the brokers is lowered for the offsets topic too', () => {
  const system = smallSystem(['broker-crashes'], { world: { workload: { consumers: 2, recordEvery: 1000 } } })
  const report = review(system, { configs: [{ name: 'server.properties', text: '# broker\nmin.insync.replicas=3' }] })
  expect([report.holdsWithChanges, valuesOf(report)]).toEqual([
    true,
    { 'min.insync.replicas': 2, 'broker.min.insync.replicas': 2 },
  ])
})

test('a failure names the cause of each requirement that it misses', () => {
  const world = { workload: { zones: 3, consumers: 3, partitions: 3, recordEvery: 1000 } }
  const requirements = ['outage <= 20 s', 'readGap <= 20 s']
  const keep = ['producer', 'consumers', 'brokers', 'controllers']
  const { failures } = smallBudget.review(smallSystem(['zone-drops-packets'], { world, requirements, keep }))
  expect(failures[1].problems.join(' ')).toMatch(/Writes stop.*request\.timeout\.ms.*Reads stop.*session\.timeout\.ms/)
})

test('the rolling restart of a large cluster has its first 9 brokers, and a verdict', () => {
  const world = { nodes: 30, workload: { zones: 3, partitions: 30, recordEvery: 10_000 } }
  const { status, link } = smallBudget.review(smallSystem(['brokers-restart'], { world })).failures[1]
  expect([status, fromLink(link).world.faults[0].brokers]).toEqual(['holds', 9])
})
