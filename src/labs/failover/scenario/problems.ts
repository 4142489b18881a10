// The combinations of valid values with which a failover cannot run.

import type { Problem } from '../../../base/core/problem.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { modeOf, modesOf } from '../behavior/releases.ts'
import { failoverOf } from './types.ts'

/** More replicas than brokers, or a mode that a release lacks. */
export function problems(scenario: Scenario): Problem[] {
  const { replicas } = failoverOf(scenario)
  const brokers = scenario.world.nodes.length
  const tooMany = {
    path: 'world.workload.replicas',
    what: `A topic cannot have ${replicas} replicas on ${formatCount(brokers, 'broker')}.`,
    hint: `Use at most ${formatCount(brokers, 'replica')}, or add brokers.`,
  }
  const modes = scenario.variants.flatMap((variant, index) => {
    const mode = modeOf(variant)
    if (modesOf(variant.kafka).includes(mode)) return []
    const what = mode === 'KRaft' ? 'has no KRaft mode for production' : 'cannot run with ZooKeeper'
    const hint = mode === 'KRaft' ? 'Use ZooKeeper, or Kafka 3.3 or later.' : 'Use KRaft, or Kafka 3.9 or earlier.'
    return { path: `variants.${index}.knobs.mode`, what: `${releaseName(variant.kafka)} ${what}.`, hint }
  })
  return [...(replicas > brokers ? [tooMany] : []), ...modes]
}
