// Describes a scenario for the header of a transcript.

import { formatDuration, formatMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { quorumOf } from '../scenario/edit.ts'

/** `Three voters and one observer, 10 ms from each other.` */
export function describe(scenario: Scenario): readonly string[] {
  const { seed, until, world } = scenario
  const observers = world.nodes.filter(({ observer }) => observer).length
  const others = observers > 0 ? ` and ${formatCount(observers, 'observer')}` : ''
  const voters = capital(formatCount(world.nodes.length - observers, 'voter'))
  const begins =
    quorumOf(scenario)?.start === 'elected' ? 'A leader has just been elected' : 'A quorum is led and quiet'
  return [
    `${voters}${others}, ${formatMillis(world.latency)} from each other.`,
    `${begins}; seed ${seed}, until ${formatDuration(until)}.`,
  ]
}

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
