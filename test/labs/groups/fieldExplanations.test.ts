// Scenarios from public reports whose explanation was wrong, or lacked the real fix. The expectations are model-labelled.

import { expect, test } from 'vitest'
import { storyOf } from '../../../src/analysis/results/story/story.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { command } from '../../support/command.ts'
import { testedReportOf } from '../../support/results.ts'
import { runOf, withLanes } from '../../support/run.ts'

const fileOf = (world, variants = [{}]) => ({ lab: 'groups', until: 'auto', world, variants })
const quickText = async (file) => (await command('run - --quick', JSON.stringify(file))).stdout.replace(/\s+/g, ' ')

test('the delay of a first join is not said to change nothing', () => {
  const world = { consumers: 1, workload: { partitions: 2 }, faults: [{ kind: 'start', node: 0, at: 2000 }] }
  const variants = [{ name: 'Defaults' }, { name: 'No delay', config: { 'group.initial.rebalance.delay.ms': 0 } }]
  const report = testedReportOf(parse(fileOf(world, variants)))
  expect(report.headline).toMatch(/3\ss in “Defaults”/)
  expect(JSON.stringify(report)).not.toMatch(/changes nothing|no clear effect/)
})

test('a slow batch also holds up the partitions of a consumer that closes', async () => {
  const faults = [
    { kind: 'slow batch', node: 2, at: 10_000, length: 200_000 },
    { kind: 'close', node: 0, at: 12_000 },
  ]
  const config = { 'partition.assignment.strategy': 'CooperativeStickyAssignor' }
  const text = await quickText(fileOf({ workload: { partitions: 3, recordEvery: 1000 }, faults }, [{ config }]))
  expect(text).toContain('their rebalance needs a poll() from consumer 3')
})

test('a consumer that exits without leaving is told to leave', async () => {
  const faults = [{ kind: 'close without leaving', node: 0, at: 10_000 }]
  expect(await quickText(fileOf({ consumers: 2, faults }))).toContain('close the consumer at shutdown')
})

test('each protocol’s default has its own key', async () => {
  const world = { workload: { partitions: 6 }, faults: [{ kind: 'start', node: 2, at: 12_000 }] }
  const text = await quickText(
    fileOf(world, [{ name: 'Classic' }, { name: 'New', config: { 'group.protocol': 'consumer' } }]),
  )
  expect(text).toContain('heartbeat.interval.ms / group.consumer.heartbeat.interval.ms 3000 5000')
})

test('a story that shows one of several repeated batches says which part of the result that is', () => {
  const world = { consumers: 3, workload: { partitions: 9 }, faults: [{ kind: 'crash', node: 1, at: 18_022 }] }
  const run = withLanes(runOf(parse({ ...fileOf(world), until: 90_000 })))
  const { value, events } = run.readings[0].duplicates
  expect(events.length).toBeGreaterThan(1)
  const texts = storyOf(run, 0, 'duplicates').steps.map(({ text }) => text)
  expect(texts[0]).toBe('Consumer 2 is killed.')
  expect(texts.at(-1)).toContain(`of the ${value} records that are processed twice`)
})
