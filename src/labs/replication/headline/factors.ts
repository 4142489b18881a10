// The settings and behavior switches in which two variants differ.

import { code, type RichTextPart, type RichTextParts } from '../../../core/text/richText.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import type { ComparedVariant } from '../../../results/result.ts'
import { settingValue } from '../../../results/settingValue.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { switchNamed } from '../../../scenario/switches.ts'
import type { ReplicationBehavior } from '../behavior/behavior.ts'
import { switchNames } from '../behavior/switches.ts'
import { partitionSpecOf } from '../scenario/compile.ts'
import { replicationOf } from '../scenario/edit.ts'
import { effectiveBehavior, type PartitionConfig } from '../scenario/world.ts'

const settingFactors = [
  'acks',
  'min.insync.replicas',
  'unclean.leader.election.enable',
  'replica.lag.max.messages',
] as const

type Factors = PartitionConfig & ReplicationBehavior
export type Factor = keyof Factors

export type ComparedRun = {
  readonly name: string
  readonly trace: Trace
  /** The values that the simulation used. */
  readonly factors: Factors
  /** `key=value` under the release's name for it. Undefined if the release or a behavior switch rules the setting out. */
  setting(key: string): RichTextPart | undefined
}

export function comparedRun(scenario: Scenario, { index, name }: ComparedVariant, trace: Trace): ComparedRun {
  const spec = partitionSpecOf(scenario.variants[index], replicationOf(scenario) ?? { order: 'ABC' })
  const factors = { ...spec.config, ...effectiveBehavior(spec) }
  const supported: { readonly [key: string]: boolean } = {
    'min.insync.replicas': factors.minInsyncReplicas,
    'unclean.leader.election.enable': factors.uncleanSetting,
  }
  const setting = (key: string): RichTextPart | undefined => {
    const found = supported[key] === false ? undefined : settingValue(scenario, index, key)
    return found && code(`${found.key}=${found.value}`)
  }
  return { name, trace, factors, setting }
}

/** Names what differs, for results that no single rule explains. */
export function describeFactors(a: ComparedRun, b: ComparedRun): RichTextParts {
  const differs = (factor: Factor): boolean => a.factors[factor] !== b.factors[factor]
  const switches = switchNames.filter(differs)
  const parts = settingFactors.filter(differs).map(code)
  if (switches.length === 1) parts.push(`the behavior "${switchNamed(switches[0]).label}"`)
  if (switches.length > 1) parts.push(`${switches.length} behavior switches`)
  return [
    'The variants differ in ',
    ...parts.flatMap((part, i) => (i === 0 ? [part] : [i === parts.length - 1 ? ' and ' : ', ', part])),
    '.',
  ]
}
