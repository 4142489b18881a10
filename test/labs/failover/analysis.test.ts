import { expect, test } from 'vitest'
import { run } from '../../../src/entry/library/index.ts'
import { command } from '../../support/command.ts'

test('if only 2 shorter timeouts together end an outage sooner, the later is the cause, and neither is advised alone', async () => {
  const scenario = {
    lab: 'failover',
    until: '20 s',
    world: { faults: [{ kind: 'black hole', node: 0, at: '5 s' }] },
    variants: [{ kafka: '3.9', config: { 'request.timeout.ms': '10 s' } }],
  }
  const { variants } = JSON.parse((await command('run - --format json', JSON.stringify(scenario))).stdout)
  expect(variants[0]).toMatchObject({ cause: { inputs: ['request.timeout.ms'] }, changes: [] })
})

test('a wait of the producer that outlasts the election is the cause, even if the election takes most of it', async () => {
  const scenario = {
    lab: 'failover',
    until: 'auto',
    world: { nodes: 5, firstBroker: 0, faults: [{ kind: 'black hole', node: 0, at: '20 s' }] },
    variants: [{ kafka: '4.4', config: { 'request.timeout.ms': '12 s' } }],
  }
  const { stdout } = await command('run -', JSON.stringify(scenario))
  expect(stdout).toContain('Cause (setting): request.timeout.ms')
  expect(stdout).not.toMatch(/TCP.user.timeout/i)
})

test.each([
  ['pause', '6 s', 0],
  ['pause', '16 s', 1],
  ['shut down', '16 s', 0],
])('a %s from 5 s to %s lets %i sessions expire', (kind, until, expired) => {
  const world = { faults: [{ kind, node: 0, at: '5 s', until }] }
  const { variants } = run({ lab: 'failover', until: '20 s', world, variants: [{ kafka: '4.4' }] })
  expect(variants[0].measures.expired.value).toBe(expired)
})

test('if a follower stalls in a large run, the cause is its timeout and not acks', async () => {
  const world = {
    workload: { partitions: 3 },
    faults: [{ kind: 'cut replication', node: 2, at: '5 s', until: '2 min' }],
  }
  const { stdout } = await command(
    'run -',
    JSON.stringify({ lab: 'failover', until: 'auto', world, variants: [{ kafka: '3.9' }] }),
  )
  expect(stdout).toContain('Cause (setting): replica.lag.time.max.ms')
  expect(stdout).toMatch(/Brokers: .* 30 s → 10 s\n +replica\.lag\.time\.max\.ms=10000/)
})
