// Inputs for the cluster, the network and the kernel.

import { hasSysctl } from '../../../kafka/kernel/edit.ts'
import { type Sysctl, setSysctl, sysctlNames, sysctls, sysctlsOf } from '../../../kafka/kernel/sysctls.ts'
import { labOf } from '../../../labs/lab.ts'
import { setNodeCount, setSeed, setUntil, setWorld } from '../../../scenario/edit/edit.ts'
import { type OverrideField, setWorldOverrides } from '../../../scenario/edit/variantOverrides.ts'
import { type FieldName, fieldBounds, parseField } from '../../../scenario/parse/fields.ts'
import type { Scenario, World } from '../../../scenario/scenario.ts'
import { seedOf, worldOf } from '../../../scenario/variantWorld.ts'
import type { Change } from '../../state/edits.ts'
import { kernelOf, kernelOptions, optionOf, sysctlPaths } from '../kernelOptions.ts'
import type { Input, InputValue, Option } from './input.ts'

type Overridable = Pick<World, 'kernel' | 'latency' | 'jitter'> & { readonly seed: number }

const valuesIn = (scenario: Scenario, variant: number): Overridable => ({
  ...worldOf(scenario, variant),
  seed: seedOf(scenario, variant),
})

const jitterOptions: readonly Option[] = [
  ['true', '±20%'],
  ['false', 'off'],
]

const sysctlLabels: { readonly [sysctl in Sysctl]: string } = {
  synRetries: 'SYN retries',
  linearTimeouts: 'Linear SYN timeouts',
  rtoMax: 'Max retransmission timeout',
  dataRetries: 'Data retries',
  userTimeout: 'TCP user timeout',
  keepaliveIdle: 'Keepalive time',
  keepaliveInterval: 'Keepalive interval',
  keepaliveProbes: 'Keepalive probes',
}

/** The input of that name, or undefined if there is none or the scenario's lab does not use it. */
export function worldInput(scenario: Scenario, name: string): Input | undefined {
  const { world } = labOf(scenario).form
  if (world === 'none') return undefined
  if (name === 'until') return sharedInput(scenario, 'Run length', 'until', scenario.until, setUntil)
  if (name === 'latency') return { ...numberInput(scenario, 'Latency', name), note: 'one way' }
  if (name === 'seed') return numberInput(scenario, 'Random seed', name)
  return world === 'all' ? clientInput(scenario, name) : undefined
}

function clientInput(scenario: Scenario, name: string): Input | undefined {
  const { nodes, service } = scenario.world
  if (name === 'nodes') return sharedInput(scenario, 'Brokers', name, nodes.length, setNodeCount)
  if (name === 'service')
    return sharedInput(scenario, 'Response time', name, service, (before, ms) => setWorld(before, { service: ms }))
  if (name === 'jitter')
    return {
      label: 'Jitter',
      isDuration: false,
      values: mapVariants(scenario, name, (on, path) => ({ path, value: String(on), options: jitterOptions })),
      change: (variants, value) => update(name, variants, () => value === 'true'),
    }
  if (name === 'kernel')
    return {
      label: 'Kernel',
      isDuration: false,
      values: mapVariants(scenario, name, (kernel, path) => ({
        path,
        value: optionOf(kernel),
        options: kernelOptions(kernel),
      })),
      change: (variants, value) => update(name, variants, (kernel) => kernelOf(String(value), kernel)),
    }
  const sysctl = sysctls.find((each) => sysctlNames[each] === name)
  return sysctl && sysctlInput(scenario, sysctl)
}

const numberValue = (field: FieldName, value: number, path: string): InputValue => ({
  value,
  path,
  parse: (text, at) => parseField(field, text, at),
})

/** A number that no variant can override. */
function sharedInput(
  scenario: Scenario,
  label: string,
  field: FieldName,
  value: number,
  set: (scenario: Scenario, value: number) => Scenario,
): Input {
  return {
    label,
    isDuration: fieldBounds[field].unit === 'ms',
    values: scenario.variants.map(() => numberValue(field, value, sharedPath(field))),
    change: (_, next) => (before) => set(before, Number(next)),
  }
}

const numberInput = (scenario: Scenario, label: string, field: 'latency' | 'seed'): Input => ({
  label,
  isDuration: fieldBounds[field].unit === 'ms',
  values: mapVariants(scenario, field, (value, path) => numberValue(field, value, path)),
  change: (variants, value) => update(field, variants, () => Number(value)),
})

const sysctlInput = (scenario: Scenario, sysctl: Sysctl): Input => ({
  label: sysctlLabels[sysctl],
  note: 'Linux',
  isDuration: fieldBounds[sysctl].unit === 'ms',
  values: mapVariants(scenario, 'kernel', (kernel, path) =>
    'release' in kernel && hasSysctl(kernel.release, sysctl)
      ? {
          ...numberValue(sysctl, sysctlsOf(kernel)[sysctl], `${path}.${sysctlPaths[sysctl] ?? sysctl}`),
          key: sysctlNames[sysctl],
        }
      : undefined,
  ),
  change: (variants, value) => update('kernel', variants, (kernel) => setSysctl(kernel, sysctl, Number(value))),
})

const sharedPath = (field: string): string => (field === 'seed' || field === 'until' ? field : `world.${field}`)

/** The first variant uses the shared path and the others their own, so a field's path does not change with its value. */
function mapVariants<Field extends OverrideField>(
  scenario: Scenario,
  field: Field,
  map: (value: Overridable[Field], path: string) => InputValue | undefined,
): Input['values'] {
  return scenario.variants.map((_, index) =>
    map(valuesIn(scenario, index)[field], index === 0 ? sharedPath(field) : `variants.${index}.world.${field}`),
  )
}

/** Updates a field in some variants. The shared value changes only if they use it and no other variant does. */
function update<Field extends OverrideField>(
  field: Field,
  variants: readonly number[],
  next: (value: Overridable[Field]) => Overridable[Field],
): Change {
  return (before) => {
    const changeOf = (variant: number): Partial<Overridable> => ({ [field]: next(valuesIn(before, variant)[field]) })
    const sharing = before.variants.flatMap(({ world }, index) => (world?.[field] === undefined ? [index] : []))
    const editsShared = sharing.length > 0 && sharing.every((index) => variants.includes(index))
    const { seed = before.seed, ...world } = editsShared ? changeOf(sharing[0]) : {}
    return variants.reduce(
      (after, index) => setWorldOverrides(after, index, changeOf(index)),
      setSeed(setWorld(before, world), seed),
    )
  }
}
