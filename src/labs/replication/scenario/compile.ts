// Turns a variant of a replication scenario into the input of a run: its behavior, its settings and its steps.
//
// The simulation knows no releases, only switches (`knobs`) and a few settings. For example, a release without
// min.insync.replicas is run with a minimum of 1. The schedule, such as `p; f B; c A`, becomes a list of steps.

import { assert } from '../../../base/core/assert.ts'
import { instant } from '../../../base/core/time.ts'
import { type EffectiveSettings, effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { endOf, type Scenario, type Variant } from '../../../base/scenario/scenario.ts'
import { variantOf } from '../../../base/scenario/variantWorld.ts'
import type { ReplicationBehavior } from '../../../simulation/replication/input/behavior.ts'
import {
  type PartitionConfig,
  type PartitionInput,
  type PartitionSpec,
  unbounded,
} from '../../../simulation/replication/input/world.ts'
import { behaviorIdOf, replicationBehaviorOf } from '../behavior/ofRelease.ts'
import { switchNames } from '../behavior/switches.ts'
import { replicationOf } from './edit.ts'
import { validateSchedule } from './scheduleField.ts'
import type { Replication } from './types.ts'

/** The 0.8 default of replica.lag.max.messages. Used when the switch is turned on for a release without the setting. */
const DEFAULT_LAG_MAX_MESSAGES = 4000
const ACKS_ALL = -1

/** Returns the input of a variant's run. The scenario must be a validated replication scenario. */
export function partitionInputOf(
  scenario: Scenario,
  variant: number,
  eventLimit: number = limits.events,
): PartitionInput {
  const workload = replicationOf(scenario)
  assert(workload !== undefined, 'the scenario is about no partition')
  const parsedSchedule = validateSchedule(workload.schedule)
  const steps = 'steps' in parsedSchedule ? parsedSchedule.steps : []
  const spec = partitionSpecOf(variantOf(scenario, variant), workload)
  // `question` is the partition to simulate, and `eventLimit` the most events that its trace may have.
  return { partition: { question: spec, steps, until: instant(endOf(scenario)), eventLimit } }
}

/** Returns the partition that a variant describes. `order` is the order of the brokers in its assignment. */
export function partitionSpecOf(variant: Variant, { order }: Pick<Replication, 'order'>): PartitionSpec {
  const readSetting = effectiveSettings(variant, 'topic')
  const behavior = resolveBehavior(variant)
  // If the release has the feature flag for eligible leader replicas, the flag must also be enabled.
  const featureVersion = readSetting('eligible.leader.replicas.version')
  const isFeatureEnabled = featureVersion === undefined || String(featureVersion) === '1'
  return {
    // This is the id of the era, the range of releases that replicate by the same rules.
    variant: behaviorIdOf(variant.kafka),
    knobs: { ...behavior, eligibleLeaders: behavior.eligibleLeaders && isFeatureEnabled },
    config: resolveConfig(readSetting, behavior),
    order,
    // Bounds limit the records and faults in a search through all schedules. A given schedule needs none.
    bounds: unbounded,
  }
}

/** Returns the switches of the variant's release, with the variant's overrides. */
function resolveBehavior({ kafka, knobs = {} }: Variant): ReplicationBehavior {
  const overriddenNames = switchNames.filter((name) => knobs[name] !== undefined)
  const overrides = Object.fromEntries(overriddenNames.map((name) => [name, knobs[name]]))
  return { ...replicationBehaviorOf(kafka), ...overrides }
}

/** Returns the settings in force. A setting that does not exist in this behavior gets the value with the same effect. */
function resolveConfig(readSetting: EffectiveSettings, behavior: ReplicationBehavior): PartitionConfig {
  const acks = readSetting('acks') ?? readSetting('request.required.acks') ?? ACKS_ALL
  const minIsr = behavior.minInsyncReplicas ? readSetting('min.insync.replicas') : undefined
  const allowsUncleanElection = behavior.uncleanSetting ? readSetting('unclean.leader.election.enable') : undefined
  const config: PartitionConfig = {
    acks: parseAcks(acks),
    'min.insync.replicas': Number(minIsr ?? 1),
    'unclean.leader.election.enable': String(allowsUncleanElection ?? true) === 'true',
  }
  if (!behavior.lagMaxMessages) return config
  const lagLimit = readSetting('replica.lag.max.messages') ?? DEFAULT_LAG_MAX_MESSAGES
  return { ...config, 'replica.lag.max.messages': Number(lagLimit) }
}

const parseAcks = (acks: Value): number => (String(acks).trim() === 'all' ? ACKS_ALL : Number(acks))
