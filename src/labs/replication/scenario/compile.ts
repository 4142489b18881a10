// A variant of a question about a replicated partition as what its run takes: its row of knobs, its settings as they decide, its steps.

import { assert } from '../../../core/assert.ts'
import { instant } from '../../../core/time.ts'
import { effectiveSettings } from '../../../kafka/settings/effective.ts'
import type { Value } from '../../../kafka/settings/types.ts'
import { limits, type Scenario, type Variant } from '../../../scenario/scenario.ts'
import { variantOf } from '../../../scenario/variantWorld.ts'
import type { ReplicationBehavior } from '../behavior/behavior.ts'
import { behaviorIdOf, replicationBehaviorOf } from '../behavior/ofRelease.ts'
import { switchNames } from '../behavior/switches.ts'
import { replicationOf } from './edit.ts'
import { validateSchedule } from './read.ts'
import type { Replication } from './types.ts'
import { type PartitionConfig, type PartitionInput, type PartitionSpec, unbounded } from './world.ts'

/** What a run of a variant takes. The scenario has passed `parse`, and asks about a partition. */
export function partitionInputOf(scenario: Scenario, variant: number, rowLimit: number = limits.rows): PartitionInput {
  const asked = replicationOf(scenario)
  assert(asked !== undefined, 'the scenario is about no partition')
  const read = validateSchedule(asked.schedule)
  const question = partitionSpecOf(variantOf(scenario, variant), asked)
  return {
    partition: {
      lab: 'replication',
      question,
      steps: 'steps' in read ? read.steps : [],
      until: instant(scenario.until),
      rowLimit,
    },
  }
}

/** A variant as a question to the step machine, with nothing forbidden that fits. */
export function partitionSpecOf(variant: Variant, { order }: Pick<Replication, 'order'>): PartitionSpec {
  const value = effectiveSettings(variant, 'topic')
  const behaviour = partitionBehaviorOf(variant)
  // Only a feature that is on counts, where the release has it as one.
  const feature = value('eligible.leader.replicas.version')
  const eligibleLeaders = behaviour.eligibleLeaders && (feature === undefined || String(feature) === '1')
  return {
    variant: behaviorIdOf(variant.kafka),
    knobs: { ...behaviour, eligibleLeaders },
    config: configOf(value, behaviour),
    order,
    bounds: unbounded,
  }
}

/** The knobs of a variant: its release's row, with what it sets itself. */
function partitionBehaviorOf({ kafka, knobs = {} }: Variant): ReplicationBehavior {
  const own = switchNames.flatMap((knob) => (knobs[knob] === undefined ? [] : [[knob, knobs[knob]] as const]))
  return { ...replicationBehaviorOf(kafka), ...Object.fromEntries(own) }
}

/** The settings as they decide: what a rule does without stands at what that comes to. */
function configOf(value: (key: string) => Value | undefined, knobs: ReplicationBehavior): PartitionConfig {
  const minIsr = knobs.minInsyncReplicas ? Number(value('min.insync.replicas') ?? 1) : 1
  const unclean = !knobs.uncleanSetting || String(value('unclean.leader.election.enable') ?? true) === 'true'
  return {
    acks: parseAcks(value('acks') ?? value('request.required.acks') ?? -1),
    'min.insync.replicas': minIsr,
    'unclean.leader.election.enable': unclean,
    ...(knobs.lagMaxMessages && {
      'replica.lag.max.messages': Number(value('replica.lag.max.messages') ?? DEFAULT_LAG_MAX_MESSAGES),
    }),
  }
}

/** replica.lag.max.messages as 0.8 has it, for a release that gets the rule and has no such setting. */
const DEFAULT_LAG_MAX_MESSAGES = 4000

const parseAcks = (acks: Value): number => (String(acks).trim() === 'all' ? -1 : Number(acks))
