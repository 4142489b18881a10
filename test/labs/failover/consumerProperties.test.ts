// What holds for any scenario with consumers. CONSUMER_CASES=3000 tries more of them.

import { expect, test } from 'vitest'
import { groupBy } from '../../../src/base/core/groupBy.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { eventsOfKind, fieldOf, kindOf, subjectAt, timeOf } from '../../../src/base/core/trace/trace.ts'
import { readRun } from '../../../src/labs/failover/consumers/results/readRun.ts'
import { engine } from '../../../src/labs/failover/engine.ts'
import { model } from '../../../src/labs/failover/model.ts'
import { batchesOf, indexLogs } from '../../../src/labs/failover/results/logs.ts'
import { DELIVERED } from '../../../src/simulation/cluster/trace/consumerEvents.ts'
import { HIGH_WATERMARK } from '../../../src/simulation/cluster/trace/events.ts'
import { reasonsOfTrace } from '../../support/reasons.ts'
import { causesOf } from '../../support/results.ts'
import { sampledRuns } from '../../support/sample.ts'
import { randomSetupWithConsumers, seeds } from './random.ts'
import { run } from './run.ts'

function deliveriesAboveHighWatermark({ trace, records, input }) {
  const batches = groupBy(records, ({ batch }) => batch)
  const logs = input.assignments.map((_, partition) => indexLogs(trace, partition))
  const highest = logs.map(() => 0)
  return eventsOfKind(trace, HIGH_WATERMARK, DELIVERED).filter((event) => {
    const partition = fieldOf(trace, event, 'partition')
    if (kindOf(trace, event) === DELIVERED) return fieldOf(trace, event, 'to') > highest[partition]
    const log = batchesOf(logs[partition]?.(subjectAt(trace, event).host, timeOf(trace, event)))
    highest[partition] = Math.max(
      highest[partition],
      log.slice(0, fieldOf(trace, event, 'offset')).flatMap((batch) => batches.get(batch)).length,
    )
    return false
  })
}

test.each(seeds(Number(process.env.CONSUMER_CASES ?? sampledRuns(60))))('scenario %d with consumers', (seed) => {
  const { trace, input, scenario, readings } = run(randomSetupWithConsumers(seed))
  const read = readRun(trace, input)
  expect(trace.ended).toBe('until')
  expect(deliveriesAboveHighWatermark(read)).toEqual([])
  const unread = read.stored
    .flat()
    .filter(({ record, event }) => event < 0 && timeOf(trace, record.ended) < trace.until - 5000)
  expect(unread.length, JSON.stringify(scenario)).toBe(0)
  expect(trace.totals.isGroupChanging, JSON.stringify(scenario)).toBe(0)

  const wait = model.waits(trace, scenario, 0).find(({ measure }) => measure === 'readGap')
  if (wait) expect(wait.parts.reduce((sum, { from, to }) => sum + to - from, 0)).toBe(readings.readGap.value)
  const texts = [
    ...[...Array(trace.eventCount).keys()]
      .filter((event) => subjectAt(trace, event).kind === 'node')
      .map((event) => model.events.sentence(trace, event) || 'undefined'),
    ...Object.entries(readings).map(([id, { event }]) => [
      reasonsOfTrace({ trace, scenario, readings }, id).map(({ text }) => text),
      event > 0 && causesOf(trace, event),
    ]),
    [buildLanes(engine.lanes(trace, input).builder).state, ...model.nodeStates(trace, scenario, 0)].map(
      ({ labels }) => labels,
    ),
  ]
  expect(JSON.stringify(texts).match(/.{0,80}(undefined|NaN|consumer 0|Infinity)/)?.[0]).toBeUndefined()
})
