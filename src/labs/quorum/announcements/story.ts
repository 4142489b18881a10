// What Why says about the BeginQuorumEpoch timer.

import type { OutlineStep } from '../../../analysis/results/labModel.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { causeOf, rowsOfKind, subjectAt, type Trace, timeOfRow, wordAt } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { ARRIVED, TICK } from '../../../simulation/quorum/trace/events.ts'
import { quorumHistory, stateBefore } from '../results/history.ts'
import { healthyTicksOf, isRepeat } from '../results/repeats.ts'
import { nodeNames, nodeOf } from '../trace/rows.ts'
import { dueVotersOf, recipientsOf } from './ticks.ts'

/** Returns the length of the timer in ms. */
export const checkIntervalOf = ({ config }: Pick<QuorumWorld, 'config'>): number => Math.trunc(config.fetchTimeout / 2)

/** Returns the sentence about an expiry at which the leader sends the request again. */
export function describeRepeat(trace: Trace, world: QuorumWorld, tick: number): string {
  const leader = subjectAt(trace, tick).name
  const interval = formatDuration(checkIntervalOf(world))
  if (world.behavior.beginQuorumEpoch === 'every voter')
    return `${leader} sends BeginQuorumEpoch again, as it does every ${interval} in this release.`
  const voters = nodeNames(trace, recipientsOf(trace, tick))
  return `${leader} has not had a Fetch from ${voters} in the last ${interval}, so it sends BeginQuorumEpoch again.`
}

/** Returns the story of the measure `repeats`, or undefined if the run lacks that measure. */
export function tellRepeats(trace: Trace, world: QuorumWorld): OutlineStep[] | undefined {
  const ticks = healthyTicksOf(trace)
  if (ticks.length === 0) return undefined
  const start = tellStart(trace, world)
  const repeat = ticks.find((tick) => isRepeat(trace, tick))
  if (repeat === undefined) return [...start, ...tellIdleCheck(trace, world, ticks)]
  return [...start, { row: repeat, text: describeRepeat(trace, world, repeat) }, ...tellArrival(trace, repeat)]
}

function tellStart(trace: Trace, { start }: QuorumWorld): OutlineStep[] {
  if (start !== 'elected') return []
  const [row] = rowsOfKind(trace, TICK)
  return [{ row, text: `${subjectAt(trace, row).name} is the new leader, and announces that with BeginQuorumEpoch.` }]
}

function tellIdleCheck(trace: Trace, world: QuorumWorld, ticks: readonly number[]): OutlineStep[] {
  const row = ticks.find((tick) => dueVotersOf(trace, tick).length === 0)
  if (row === undefined) return []
  const interval = formatDuration(checkIntervalOf(world))
  const leader = subjectAt(trace, row).name
  const text = `The BeginQuorumEpoch timer expires. Each voter has fetched in the last ${interval}, so ${leader} does not send anything.`
  return [{ row, text }]
}

/** Returns the arrival of a repeated request, if its receiver is already a follower. */
function tellArrival(trace: Trace, tick: number): OutlineStep[] {
  const isOfTick = (sent: number): boolean => timeOfRow(trace, sent) === timeOfRow(trace, tick)
  const row = rowsOfKind(trace, ARRIVED).find(
    (each) => wordAt(trace, each, 'message') === 'BeginQuorumEpoch' && isOfTick(causeOf(trace, each)),
  )
  if (row === undefined) return []
  if (stateBefore(quorumHistory(trace), nodeOf(trace, row), row)?.role !== 'Follower') return []
  return [{ row, text: `${subjectAt(trace, row).name} already knows its leader, so nothing changes.`, isMinor: true }]
}
