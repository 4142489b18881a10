// What Why says about the BeginQuorumEpoch timer.

import type { OutlineStep } from '../../../analysis/results/explanations/table.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { type EventIndex, eventsOfKind, subjectAt, type Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { TICK } from '../../../simulation/quorum/trace/events.ts'
import { quorumHistory, stateBefore } from '../results/history.ts'
import { healthyTicksOf, isRepeat } from '../results/repeats.ts'
import { nodeNames } from '../trace/queries.ts'
import { dueVotersOf, recipientsOf } from './ticks.ts'

/** Returns the length of the timer in ms. */
export const checkIntervalOf = ({ config }: Pick<QuorumWorld, 'config'>): number => Math.trunc(config.fetchTimeout / 2)

/** Returns the sentence about an expiry at which the leader sends the request again. */
export function describeRepeat(trace: Trace, world: QuorumWorld, tick: number): string {
  const leader = subjectAt(trace, tick).name
  const interval = formatDuration(checkIntervalOf(world))
  if (world.behavior.beginQuorumEpoch === 'every voter')
    return `${capitalize(leader)} sends BeginQuorumEpoch again, as it does every ${interval} in this release.`
  const voters = nodeNames(trace, recipientsOf(trace, tick))
  return `${capitalize(leader)} has had no Fetch from ${voters} for ${interval}, so it announces again that it is the leader (BeginQuorumEpoch).`
}

/** Returns the story of the measure `repeats`, or undefined if the run lacks that measure. */
export function tellRepeats(trace: Trace, world: QuorumWorld): OutlineStep[] | undefined {
  const ticks = healthyTicksOf(trace)
  if (ticks.length === 0) return undefined
  const start = tellStart(trace, world)
  const repeat = ticks.find((tick) => isRepeat(trace, tick))
  if (repeat === undefined) return [...start, ...tellIdleCheck(trace, world, ticks)]
  return [...start, tellRepeat(trace, world, repeat)]
}

function tellStart(trace: Trace, { start }: QuorumWorld): OutlineStep[] {
  if (start !== 'elected') return []
  const [event] = eventsOfKind(trace, TICK)
  return [
    {
      event,
      text: `${capitalize(subjectAt(trace, event).name)} is the new leader, and announces that with BeginQuorumEpoch.`,
    },
  ]
}

function tellIdleCheck(trace: Trace, world: QuorumWorld, ticks: readonly number[]): OutlineStep[] {
  const event = ticks.find((tick) => dueVotersOf(trace, tick).length === 0)
  if (event === undefined) return []
  const interval = formatDuration(checkIntervalOf(world))
  const leader = subjectAt(trace, event).name
  const text = `The BeginQuorumEpoch timer expires. Each controller has fetched in the last ${interval}, so ${leader} does not send anything.`
  return [{ event, text }]
}

/** Returns the step of a repeat, which says so if all of its receivers are already followers. */
function tellRepeat(trace: Trace, world: QuorumWorld, event: EventIndex): OutlineStep {
  const text = describeRepeat(trace, world, event)
  const follows = (voter: number): boolean => stateBefore(quorumHistory(trace), voter, event)?.role === 'Follower'
  if (!recipientsOf(trace, event).every(follows)) return { event, text }
  return { event, text: `${text} A follower already knows its leader, so this does not change anything.` }
}
