// The inputs in which the variants of a scenario differ.

import { formatMillis } from '../../base/core/text/duration.ts'
import { capitalize, lowerFirstWord } from '../../base/core/text/grammar.ts'
import { clientNameOf, usesLibrdkafka } from '../../base/kafka/clients.ts'
import { DNS_TTL_KEY } from '../../base/kafka/dnsCache.ts'
import { changedSysctls, hasSysctl } from '../../base/kafka/kernel/edit.ts'
import { kernelSummary } from '../../base/kafka/kernel/summary.ts'
import { formatSysctl, sysctlNames, sysctlsOf } from '../../base/kafka/kernel/sysctls.ts'
import type { Kernel } from '../../base/kafka/kernel/types.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import { settingKeys, settingKeysIn } from '../../base/kafka/settings/form.ts'
import { PROTOCOL_KEY } from '../../base/kafka/settings/groupProtocol.ts'
import { documentedKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { formerNames } from '../../base/kafka/settings/settings.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { effectiveValueOf } from '../../base/kafka/settings/validation.ts'
import { describeFault } from '../../base/scenario/faultTexts.ts'
import { formatInputValue, type Input } from '../../base/scenario/inputs/input.ts'
import { changedInputsOf, inputsOf } from '../../base/scenario/inputs/inputs.ts'
import { componentOf, labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { changedSwitches, switchNamed, switchValue } from '../../base/scenario/switches.ts'
import { formatSwitchValue } from '../../base/scenario/switchLabels.ts'
import { clientRolesOf } from '../../base/scenario/variantClients.ts'
import { dnsTtlOf, seedOf, worldOf } from '../../base/scenario/variantWorld.ts'
import type { LabModel } from '../results/labModel.ts'
import type { Run } from '../results/run.ts'
import { settingValue } from '../results/settingValue.ts'

export type InputDifference = {
  readonly label: string
  /** The label is the key of a setting or a sysctl. */
  readonly isKey?: true
  /** One value per variant. */
  readonly values: readonly string[]
}

/** The value of a setting that a release lacks. */
export const MISSING = 'not available'

/**
 * Compares effective values, because defaults differ between releases. A single variant has its release, and the
 * settings and switches that it sets.
 */
export function differencesOf({ scenario, model }: Pick<Run, 'scenario' | 'model'>): InputDifference[] {
  const { variants } = scenario
  const release = { label: 'Release', values: variants.map(({ kafka }) => releaseName(kafka)) }
  const rows = [release, ...clientRows(scenario), ...settingRows(scenario, model), ...switchRows(scenario)]
  if (variants.length === 1) return rows
  return [...rows, ...worldRows(scenario)].filter(({ values }) => new Set(values).size > 1)
}

/** Empty if all clients are Java's. */
const clientRows = (scenario: Scenario): InputDifference[] =>
  clientRolesOf(scenario)
    .filter((role) => scenario.variants.some((variant) => usesLibrdkafka(variant, role)))
    .map((role) => ({ label: capitalize(role), values: scenario.variants.map((each) => clientNameOf(each, role)) }))

/** Without a choice of group protocol, a release uses the classic one. */
const impliedValue = (key: string): string => (key === PROTOCOL_KEY ? 'classic' : MISSING)

/** acks=-1 and acks=all mean the same. */
const canonicalValue = (key: string, value: string): string => (key === 'acks' && value === '-1' ? 'all' : value)

function settingRows(scenario: Scenario, model: LabModel): InputDifference[] {
  const { variants, world } = scenario

  const unused = variants.map((_, index) => model.settingMarks?.(scenario, index).filter(({ isUnused }) => isUnused))
  const keys = settingKeysIn(scenario).filter((key) => !Object.values(formerNames).includes(key))
  return keys.flatMap((key): InputDifference[] => {
    const settings = variants.map((_, index) => settingValue(scenario, index, key))
    const marks = unused.map((each) => each?.find((mark) => mark.key === key))
    const label = [...new Set(settings.flatMap((setting) => setting?.key ?? []))].join(' / ')
    const values = settings.map((setting, index) => marks[index]?.label ?? setting?.value ?? impliedValue(key))
    const isListed =
      variants.length === 1
        ? [key, label].map((id) => effectiveValueOf(variants[0], id, componentOf(world.workload))).find(Boolean)
            ?.changed
        : new Set(values.map((value) => canonicalValue(key, value))).size > 1
    if (!isListed || settings.every((setting, index) => !setting || marks[index])) return []
    return [{ label, isKey: true, values }]
  })
}

/** Only switches that a variant overrides. The others follow from the release. */
const switchRows = ({ variants }: Scenario): InputDifference[] =>
  [...new Set(variants.flatMap(changedSwitches))].map((name) => ({
    label: switchNamed(name).label,
    values: variants.map((variant) => formatSwitchValue(switchValue(variant, name))),
  }))

function worldRows(scenario: Scenario): InputDifference[] {
  const { variants, world, lab } = scenario
  const worlds = variants.map((_, index) => worldOf(scenario, index))
  const sizeRows = inputsOf(scenario)
    .filter(({ isCount }) => isCount)
    .map((input) => ({ label: input.label, values: variants.map((_, index) => String(input.get(scenario, index))) }))
  return [
    ...sizeRows,
    ...kernelRows(worlds.map(({ kernel }) => kernel)),
    { label: 'Latency', values: worlds.map(({ latency }) => formatMillis(latency)) },
    { label: 'Jitter', values: worlds.map(({ jitter }) => formatSwitchValue(jitter)) },
    { label: DNS_TTL_KEY, values: worlds.map((each) => String(dnsTtlOf(each))) },
    { label: 'Random seed', values: variants.map((_, index) => String(seedOf(scenario, index))) },
    ...world.faults.map((fault, index) => ({
      label: `Fault: ${describeFault(fault, world.nodes, lab)}`,
      values: worlds.map(({ faults }) => formatSwitchValue(faults[index].on)),
    })),
  ]
}

function kernelRows(kernels: readonly Kernel[]): InputDifference[] {
  const linux = kernels.map((kernel) => ('release' in kernel ? kernel : undefined))
  const changed = new Set(linux.flatMap((kernel) => (kernel ? changedSysctls(kernel) : [])))
  return [
    { label: 'Kernel', values: kernels.map(kernelSummary) },
    ...[...changed].map(
      (sysctl): InputDifference => ({
        label: sysctlNames[sysctl],
        isKey: true,
        values: linux.map((kernel) =>
          kernel && hasSysctl(kernel.release, sysctl) ? formatSysctl(sysctl, sysctlsOf(kernel)[sysctl]) : MISSING,
        ),
      }),
    ),
    {
      label: 'Kernel timers',
      values: linux.map((kernel) => (kernel?.wheel ? `late, HZ=${kernel.wheel.hz}` : 'on time')),
    },
  ]
}

/** These are part of the sentences that describe a scenario. */
const describedInputs = [
  'nodes',
  'latency',
  'seed',
  'until',
  'order',
  'start',
  'jitter',
  'kernel',
  'service',
  'firstBroker',
  'inOrder',
  'partitions',
  'recordEvery',
  'rate',
  'producers',
  'timePerRecord',
  'backlog',
]

/** A call sends one record unless it says otherwise. */
const USUAL_CALL = /^call\.\d+\.(count=1|every=0)$/

/** Returns an input that is no key of Kafka with its label, such as `second record at: 2 s`. */
function describeOwnInput(input: Input, value: Value): string[] {
  if (USUAL_CALL.test(`${input.id}=${value}`)) return []
  return [`${lowerFirstWord(input.label)}: ${formatInputValue(input, value)}`]
}

/** The changed values that no row of `differencesOf` has: those in which all variants agree. `toldIds` are inputs to leave out. */
export function sharedValuesOf(scenario: Scenario, toldIds: readonly string[] = []): string[] {
  const { variants } = scenario
  const isAlone = variants.length === 1
  const { workload } = scenario.world
  // Some inputs appear only with a fault, so the lab's blank scenario has no default to compare them with.
  const hasDefault = ({ id }: Input): boolean => id in labOf(scenario).workload.fieldsOf(workload) && !(id in workload)
  const inputs = changedInputsOf(scenario).flatMap((input) => {
    const values = new Set(variants.map((_, variant) => input.get(scenario, variant)))
    const isListed = [...describedInputs, ...toldIds].includes(input.id) || (isAlone && settingKeys.includes(input.id))
    const [value = ''] = values
    const isKey = input.keyIn !== undefined
    if (isListed || values.size > 1) return []
    if (!isKey) return hasDefault(input) ? [] : describeOwnInput(input, value)
    const written = variants.map((variant, n) => {
      const key = variant.clients && input.keyIn?.(scenario, n)
      return key ? `${documentedKeyOf(key)}=${input.writtenIn?.(scenario, n, value) ?? value}` : `${input.id}=${value}`
    })
    return [...new Set(written)]
  })
  const switches = (isAlone ? [] : changedSwitches(variants[0]))
    .filter((name) => variants.every((variant) => switchValue(variant, name) === switchValue(variants[0], name)))
    .map((name) => `${switchNamed(name).label}: ${formatSwitchValue(switchValue(variants[0], name))}`)
  return [...inputs, ...switches]
}
