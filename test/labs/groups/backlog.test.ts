// The results of groups that start with a backlog.

import { expect, test } from 'vitest'
import { writtenExplanationOf } from '../../../src/analysis/results/explanations/written.ts'
import * as library from '../../../src/entry/library/index.ts'
import { runOf } from '../../support/run.ts'

const groupWith = (workload: object, variant: object, faults: object[] = []) =>
  library.parse({
    lab: 'groups',
    until: '1 h',
    world: { nodes: 3, workload: { partitions: 6, ...workload }, faults },
    variants: [variant],
  })

test('a backlog and the listener are kept in a link, and left out at their defaults', () => {
  const scenario = groupWith({ backlog: 400, rebalanceListener: false }, { kafka: '4.4' })
  expect(library.fromLink(library.toLink(scenario)).world.workload).toMatchObject({
    backlog: 400,
    rebalanceListener: false,
  })
  const { workload } = groupWith({ backlog: 0, rebalanceListener: true }, { kafka: '4.4' }).world
  expect(Object.keys(workload)).toEqual(['kind', 'partitions', 'recordEvery', 'timePerRecord'])
})

test('the result says when the backlog is gone', () => {
  // A consumer has 100,000 records, and gains 180 per second on them.
  const scenario = groupWith({ backlog: 50_000, timePerRecord: 5 }, { kafka: '3.9' })
  expect(writtenExplanationOf(runOf(scenario), 0, 'lag').text).toMatch(/clears its backlog within 5[567]\d s/)
})

test('a group whose ordinary batches remove its consumers again and again falls behind', () => {
  const workload = { recordEvery: '2 s', timePerRecord: '400 ms', backlog: 3000 }
  const scenario = groupWith(workload, { kafka: '4.4', config: { 'group.protocol': 'consumer' } }, [
    { kind: 'start', node: 2, at: '5 min' },
  ])
  expect(library.run({ ...scenario, until: 14_400_000 }).headline).toMatch(/^The group rebalances again and again/)
})
