// A leader that stays down in the Requests lab, and the way from there to this lab.

import { expect, test } from 'vitest'
import { reasonOf } from '../../../src/analysis/export/reason.ts'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { actionIn } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { command } from '../../support/command.ts'
import { labs } from '../../support/labs.ts'
import { runOf } from '../../support/run.ts'

const stop = { kind: 'stop', node: 0, at: 5000 }
const sends = { what: 'send', count: 30, every: 1000 }

const fileWith = (world: object = {}, variants: object[] = [{ kafka: '3.9' }]) => ({
  lab: 'requests',
  until: 40_000,
  world: { faults: [stop], workload: { partitions: 1, calls: [sends] }, ...world },
  variants,
})

function read(file: object): Scenario {
  const result = fromValue(file)
  if ('problems' in result) throw new Error(JSON.stringify(result.problems))
  return result.scenario
}

const withFaults = (...faults: object[]) => fileWith({ faults })
const takeOver = { kind: 'take over', node: 1, at: 20_000 }

// biome-ignore format: one line a case
test.for<readonly [string, object, 'offered' | 'said' | 'nothing']>([
  ['a leader that stops', fileWith(), 'offered'],
  ['a black hole', withFaults({ ...stop, kind: 'black hole' }), 'offered'],
  ['a pause longer than the session', withFaults({ ...stop, kind: 'pause', until: 14_001 }), 'offered'],
  ['a pause as long as the session', withFaults({ ...stop, kind: 'pause', until: 14_000 }), 'nothing'],
  ['2 short faults in a row', withFaults({ ...stop, kind: 'pause', until: 10_000 }, { ...stop, at: 10_000, until: 15_000 }), 'offered'],
  ['a fault just before the run ends', withFaults({ ...stop, at: 35_000 }), 'nothing'],
  ['a slow link', withFaults({ ...stop, kind: 'slow link' }), 'nothing'],
  ['a broker that leads nothing', withFaults({ ...stop, node: 1 }), 'nothing'],
  ['a partition without records', fileWith({ workload: { partitions: 2, calls: [{ ...sends, partition: 1 }] } }), 'nothing'],
  ['another broker takes over', withFaults(stop, takeOver), 'nothing'],
  ['the new leader stops', withFaults({ ...takeOver, at: 0 }, { ...stop, node: 1 }), 'said'],
  ['a take over that is off', withFaults({ ...takeOver, on: false }, stop), 'offered'],
  ['all brokers are down', withFaults(...[0, 1, 2].map((node) => ({ ...stop, node }))), 'nothing'],
  ['1 broker', fileWith({ nodes: 1 }), 'nothing'],
  ['60 brokers', fileWith({ nodes: 60 }), 'offered'],
  ['a release before 2.5', fileWith({}, [{ kafka: '3.9' }, { kafka: '2.4' }]), 'said'],
  ['a consumer', fileWith({ workload: { kind: 'consumer' } }), 'nothing'],
])('%s', ([, file, expected]) => {
  const run = runOf(read(file))
  const lab = actionIn(notesOf(run, comparedOf(run)), 'lab')?.lab
  let offer = 'nothing'
  if (lab) offer = partOf(lab, 'convert')?.(run.scenario) ? 'offered' : 'said'
  expect(offer).toBe(expected)
  expect(reasonOf(run, comparedOf(run)).includes('no other broker takes over')).toBe(lab !== undefined)
})

test('the conversion keeps the brokers, faults, variants and the rate of records', () => {
  const world = {
    nodes: 2,
    latency: 7,
    faults: [{ ...takeOver, on: false }, stop, { ...stop, kind: 'pause', until: 30_000, on: false }],
    workload: { partitions: 2, recordSize: 100, calls: [{ what: 'send' }, sends] },
  }
  const variants = [
    { name: 'old', kafka: '2.5', config: { acks: 'all' } },
    { kafka: '4.4', config: { 'linger.ms': 20 }, world: { faults: [[2, true]] } },
  ]
  expect(partOf('failover', 'convert')?.(read(fileWith(world, variants)))).toMatchObject({
    lab: 'failover',
    until: 40_000,
    world: {
      nodes: { length: 2 },
      latency: 7,
      faults: [
        { kind: 'kill', node: 0, at: 5000, on: true },
        { kind: 'pause', until: 30_000, on: false },
      ],
      workload: { partitions: 2, replicas: 2, recordEvery: 2000, recordSize: 100 },
    },
    variants: [
      { name: 'old', kafka: '2.5', config: { cluster: { acks: 'all' } } },
      { kafka: '4.4', config: { cluster: { 'linger.ms': 20 } }, world: { faults: [[1, true]] } },
    ],
  })
})

test('the command prints a link to a run in which no record fails', async () => {
  const { stdout } = await command('run - --base https://lab.example/', JSON.stringify(fileWith()))
  const decoded = decode(/Broker failover lab:\n +https:\/\/lab\.example\/#(\S+)/.exec(stdout)?.[1] ?? '')
  expect('scenario' in decoded && runOf(decoded.scenario).readings).toMatchObject([
    { failed: { value: 0 }, outage: { atLeast: false } },
  ])
})

test.for([
  'broker.session.timeout.ms',
  'broker.heartbeat.interval.ms',
  'zookeeper.session.timeout.ms',
  'replica.fetch.backoff.ms',
])('%s is a warning in every other lab', (key) => {
  for (const { name } of labs.filter((lab) => lab.name !== 'failover'))
    expect(fromValue({ lab: name, variants: [{ config: { [key]: 9000 } }] })).toMatchObject({
      scenario: { lab: name },
      warnings: [{ hint: 'The Broker failover lab simulates it.' }],
    })
})
