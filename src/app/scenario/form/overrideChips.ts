// Describes a variant's world and behavior overrides, for chips and suggested names.

import { DNS_TTL_KEY } from '../../../base/kafka/dnsCache.ts'
import { changedSysctls } from '../../../base/kafka/kernel/edit.ts'
import { kernelSummary } from '../../../base/kafka/kernel/summary.ts'
import { formatSysctl, sysctlNames, sysctlsOf } from '../../../base/kafka/kernel/sysctls.ts'
import type { Kernel } from '../../../base/kafka/kernel/types.ts'
import { releaseById, releaseName } from '../../../base/kafka/releases.ts'
import { setVariantFault } from '../../../base/scenario/edit/edit.ts'
import { setWorldOverrides } from '../../../base/scenario/edit/variantOverrides.ts'
import { describeFault } from '../../../base/scenario/faultTexts.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'
import {
  changedSwitches,
  releaseSwitchValue,
  setSwitch,
  switchNamed,
  switchValue,
} from '../../../base/scenario/switches.ts'
import { formatSwitchValue, shortSwitchText } from '../../../base/scenario/switchLabels.ts'
import type { ScenarioEdit } from '../../state/edits.ts'

type OverrideChip = {
  readonly key: string
  /** The text of the chip. */
  readonly text: string
  /** The short form for a variant's name. */
  readonly short: string
  readonly drop: ScenarioEdit
}

/** A variant's overrides of the world, faults and behavior switches. Settings are not included. */
export const overrideChipsOf = (scenario: Scenario, variant: Variant, index: number): readonly OverrideChip[] => [
  ...worldChips(scenario, variant, index),
  ...faultChips(scenario, variant, index),
  ...switchChips(variant, index),
]

function worldChips({ world: common }: Scenario, { world = {} }: Variant, index: number): OverrideChip[] {
  const { seed, latency, jitter, dnsCacheTtl, kernel } = world
  const said = {
    seed: seed !== undefined && `seed ${seed}`,
    latency: latency !== undefined && `latency ${latency} ms`,
    jitter: jitter !== undefined && (jitter ? 'with jitter' : 'without jitter'),
    dnsCacheTtl: dnsCacheTtl !== undefined && `${DNS_TTL_KEY}=${dnsCacheTtl}`,
    kernel: kernel !== undefined && describeKernelOverride(kernel, common.kernel),
  }
  return Object.entries(said).flatMap(([key, text]) =>
    text === false
      ? []
      : [{ key, text, short: text, drop: (scenario) => setWorldOverrides(scenario, index, { [key]: undefined }) }],
  )
}

/**
 * Describes how a kernel differs from the shared one: `tcp_syn_retries=2`, or `Linux 3.7 to 6.4` for another release.
 */
function describeKernelOverride(kernel: Kernel, common: Kernel): string {
  if (!('release' in kernel)) return `kernel ${kernelSummary(kernel)}`
  if (!('release' in common) || common.release !== kernel.release) return kernelSummary(kernel)
  const numbers = sysctlsOf(kernel)
  const texts = changedSysctls(kernel, common).map(
    (sysctl) => `${sysctlNames[sysctl]}=${formatSysctl(sysctl, numbers[sysctl])}`,
  )
  const late = kernel.wheel?.hz !== common.wheel?.hz || kernel.wheel?.phase !== common.wheel?.phase
  return [...texts, ...(late ? [kernel.wheel ? `timers late, HZ=${kernel.wheel.hz}` : 'timers on time'] : [])].join(
    ', ',
  )
}

function faultChips({ world, lab }: Scenario, variant: Variant, index: number): OverrideChip[] {
  return (variant.world?.faults ?? []).flatMap(([number, on]) => {
    const fault = world.faults[number]
    if (fault === undefined) return []
    const text = `Fault ${on ? 'on' : 'off'}: ${describeFault(fault, world.nodes, lab)}`
    const short = `${on ? 'with' : 'without'} fault ${number + 1}`
    const drop: ScenarioEdit = (scenario) => setVariantFault(scenario, index, number, undefined)
    return [{ key: `fault ${number}`, text, short, drop }]
  })
}

function switchChips(variant: Variant, index: number): OverrideChip[] {
  const { kafka } = variant
  const release = releaseById(kafka)?.label ?? kafka
  return changedSwitches(variant).map((name) => {
    const value = switchValue(variant, name)
    return {
      key: name,
      text: `${switchNamed(name).label}: ${formatSwitchValue(value)} (${release}: ${formatSwitchValue(releaseSwitchValue(kafka, name))})`,
      short: shortSwitchText(name, value),
      drop: (scenario) => setSwitch(scenario, index, name, undefined),
    }
  })
}

/**
 * A name that describes the overrides, such as `Kafka 2.7, last visited`. Undefined if there are none, the current name
 * already mentions the first one or is a custom name, or the suggestion is too long.
 */
export function suggestedName(scenario: Scenario, variant: Variant, index: number): string | undefined {
  const [first, ...more] = overrideChipsOf(scenario, variant, index)
  const release = releaseName(variant.kafka)
  const shared = scenario.variants.some((other, i) => i !== index && other.name === variant.name)
  if (first === undefined || !(shared || variant.name === release) || variant.name.includes(first.short))
    return undefined
  const name = `${release}, ${first.short}${more.length > 0 ? ' and more' : ''}`
  return name.length <= limits.nameLength ? name : undefined
}
