// What an operator can set for a consumer group. The formulas for batches give the first values.

import {
  atMost,
  lasting,
  longer,
  type Present,
  type Remedy,
  ROUND_COUNTS,
  shorter,
} from '../../../analysis/results/remedy.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { BLOCKING_CALL } from '../../../models/group/explain/suspects.ts'
import { settingKeys as keys } from '../../../models/group/scenario/settingKeys.ts'
import { workingConsumers } from '../results/lag.ts'
import { groupWorldOf } from '../scenario/compile.ts'
import { checkBatches, recordsThatFit } from './batches.ts'

/** A rebalance waits for the batches in progress, so long ones are tried shorter. */
const LONG_BATCH_MS = 5000
const SHORT_BATCH_MS = 2000

export function remedies(scenario: Scenario, now: Present): Remedy[] {
  const world = groupWorldOf(scenario, 0)
  const { faults, config, partitions, recordEvery, timePerRecord } = world
  const { needed, verdict, fullBatch } = checkBatches(world)
  const { sessionTimeout: session, heartbeatInterval: heartbeat, maxPollInterval: interval } = keys
  const has = (kinds: RegExp, ends: boolean): boolean =>
    faults.some(({ kind, until }) => kinds.test(kind) && Number.isFinite(until) === ends)
  const [avoids, reduces] = [['removals'], ['unread']]
  const isSlow = verdict !== 'enough'
  const records = ROUND_COUNTS.filter((count) => isSlow && count <= Math.max(1, recordsThatFit(world))).reverse()
  const restarts = has(/crash|close/, true)
  const isStatic = world.consumers[0].instance !== undefined
  const asStatic = { [keys.instanceId]: 'per-consumer' }
  const short = now(session) > 60_000 ? 45_000 : now(session) > 30_000 ? 20_000 : 10_000
  // The consumers that a fault stops for good are part of the group's size.
  const sizeFor = (time: number): number =>
    Math.ceil(partitions / Math.floor(recordEvery / time)) + now('nodes') - workingConsumers(world)
  const [least, roomy] = [1.01, 1.3].map((factor) => sizeFor(factor * timePerRecord))
  const sizes = [...new Set([roomy, least])].filter((size) => size > now('nodes') && size < Infinity)
  const shortBatch = ROUND_COUNTS.filter(
    (count) => fullBatch >= LONG_BATCH_MS && count * timePerRecord <= SHORT_BATCH_MS,
  )
  const outlasts = isSlow || has(/pause|cut|move|slow link/, true) || (restarts && isStatic) || faults.length === 0
  const isGone = restarts || has(/crash|close|pause|cut/, false)
  const isStuck = faults.some(({ kind, at, until }) => kind === 'slow batch' && until - at > config.maxPollInterval)
  const hangs = isStuck && 2 * fullBatch < 120_000
  const pause = lasting('if a consumer pauses for', 'pause', short, 'removals')
  const batch = lasting('if a batch takes', 'slow batch', 130_000, 'removals')
  const close = lasting('if a consumer closes for', 'close', 120_000, 'unread')
  const cooperative = { [keys.assignor]: 'CooperativeStickyAssignor' }
  return [
    { options: shorter(now, keys.maxPollRecords, records).slice(0, 2), avoids },
    {
      options: sizes.map((nodes) => ({ nodes })),
      avoids: ['lagGrowth'],
      reduces: ['lagGrowth'],
      noteFor: ({ world }) =>
        world.nodes.length > least && least > now('nodes')
          ? `${least} consumers keep up too, with little to spare.`
          : undefined,
    },
    { options: isSlow ? [...longer(now, interval, [needed, Infinity]).slice(0, 2), { kafka: '0.10.1' }] : [], avoids },
    { options: shorter(now, heartbeat, [3000]), avoids, reduces },
    { options: outlasts ? longer(now, session, [3 * now(heartbeat), 180_000]) : [], avoids },
    { options: restarts ? [asStatic] : [], avoids: ['rebalances'], reduces, exposes: close },
    { options: isGone ? shorter(now, session, [short], atMost(now, heartbeat, 3000)) : [], reduces, exposes: pause },
    {
      options: hangs ? shorter(now, interval, [120_000], atMost(now, keys.maxPollRecords, 200)) : [],
      reduces,
      exposes: batch,
      noteFor: () => BLOCKING_CALL,
    },
    { options: shorter(now, keys.maxPollRecords, shortBatch.slice(-1)), reduces },
    { options: config.protocol === 'eager' ? [cooperative] : [], reduces: ['stopped'] },
    { options: isGone ? shorter(now, keys.autoCommitInterval, [1000]) : [], reduces: ['duplicates'] },
  ]
}
