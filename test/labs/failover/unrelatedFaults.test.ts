// A fault must not change the measures or the explanation of something that it does not affect.

import { expect, test } from 'vitest'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { reasonsOfTrace } from '../../support/reasons.ts'
import { runOf } from '../../support/run.ts'
import { fault, run } from './run.ts'

const explained = (result, measure) =>
  JSON.stringify(reasonsOfTrace(result, measure).map(({ text, suspects }) => [text, suspects]))

test('with acks=0, a slow link loses no record', () =>
  expect(run({ config: { acks: 0 }, faults: [{ ...fault('slow link', 0, 5000), slower: 1000 }] }).values.lost).toBe(0))

test('a later loss of the majority does not explain an election', () => {
  const faults = [fault('kill', 0, 5000, 60_000), fault('pause', 1, 80_000, 80_100), fault('pause', 2, 80_000, 80_100)]
  const result = run({ until: 100_000, workload: { combinedNodes: true, electionTime: 20_000 }, faults })
  expect(explained(result, 'outage')).toContain('until the controllers have elected a new one')
})

test('a longer outage with a leader does not explain the time without one', () => {
  const result = run({ until: 100_000, faults: [fault('kill', 0, 5000), fault('cut replication', 2, 30_000)] })
  expect(explained(result, 'leaderless')).toContain('broker.session.timeout.ms')
})

test('a later fault of a consumer does not excuse a rebalance', () => {
  const { scenario } = presetOf('healthy-consumer-removed')
  const faults = [...scenario.world.faults, { ...fault('pause consumer', 0, 80_000, 80_010), consumer: 1, on: true }]
  expect(runOf(withWorld(scenario, { faults })).readings[0].rebalances.severity).toBe('problem')
})

test('a consumer fault has the same events if a variant turns it on', () => {
  const digestOf = (on, variant) => {
    const faults = [{ kind: 'pause consumer', consumer: 2, at: 5000, until: 9000, on }]
    return runOf(
      parse({ lab: 'failover', until: 12_000, world: { workload: { consumers: 2 }, faults }, variants: [variant] }),
    ).traces[0].digest
  }
  expect(digestOf(false, { world: { faults: [[0, true]] } })).toBe(digestOf(true, {}))
})
