// The inputs for the cluster, the network, the kernel and the run.

import { capitalize } from '../../core/text/grammar.ts'
import { hasSysctl } from '../../kafka/kernel/edit.ts'
import type { Sysctl } from '../../kafka/kernel/sysctls.ts'
import { setSysctl, sysctlNames, sysctls, sysctlsOf } from '../../kafka/kernel/sysctls.ts'
import type { Value } from '../../kafka/settings/types.ts'
import { labOf } from '../../labs/index.ts'
import { setNodeCount, setSeed, setUntil } from '../edit/edit.ts'
import type { OverrideField } from '../edit/variantOverrides.ts'
import { setWorldOverrides } from '../edit/variantOverrides.ts'
import { fieldBounds } from '../parse/fields.ts'
import type { Scenario, World } from '../scenario.ts'
import { limits, withWorld } from '../scenario.ts'
import { seedOf, worldOf } from '../variantWorld.ts'
import type { Input } from './input.ts'
import { sharedInput } from './input.ts'
import { kernelOf, kernelOptions, optionOf, sysctlPaths } from './kernelOptions.ts'

type Overridable = Pick<World, 'kernel' | 'latency' | 'jitter'> & { readonly seed: number }

/** Those that the scenario's lab uses. */
export function worldInputs(scenario: Scenario): Input[] {
  const { world, host, maxNodes = limits.nodes } = labOf(scenario)
  if (world === 'none') return []
  return [nodeCount(host, maxNodes), latency, ...(world === 'all' ? clientInputs : []), seed, runLength]
}

const nodeCount = (host: string, max: number): Input =>
  sharedInput({
    id: 'nodes',
    label: capitalize(`${host}s`),
    help: `New ${host}s are healthy. A lower number removes the last ${host}s, but keeps their faults.`,
    path: 'world.nodes',
    bounds: { ...fieldBounds.nodes, max, name: `The number of ${host}s` },
    range: [1, max],
    ...(host === 'consumer' && { isFactor: true }),
    get: ({ world }) => world.nodes.length,
    set: setNodeCount,
  })

const latency: Input = {
  id: 'latency',
  label: 'Latency',
  note: 'one way',
  help: 'The time that a message takes on a link, unless that link has its own latency or a fault makes it slower.',
  isFactor: true,
  bounds: fieldBounds.latency,
  range: [0, 1000],
  ...overridable('latency', (ms) => ms, Number),
}

const seed: Input = {
  id: 'seed',
  label: 'Random seed',
  help: 'Decides the random choices, such as the first node, the jitter and the phase of timers. The same seed gives the same run.',
  bounds: fieldBounds.seed,
  ...overridable('seed', (value) => value, Number),
}

const runLength = sharedInput({
  id: 'until',
  label: 'Run length',
  help: 'The simulation stops at this time. Without a value, it runs until the outcome is known.',
  path: 'until',
  bounds: fieldBounds.until,
  range: [1000, 1_800_000],
  whenEmpty: 'auto',
  get: ({ until }) => (until === 'auto' ? undefined : until),
  set: (scenario, until) => setUntil(scenario, until ?? 'auto'),
})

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

function sysctlInput(sysctl: Sysctl): Input {
  const { path, ...access } = overridable(
    'kernel',
    (kernel) => ('release' in kernel && hasSysctl(kernel.release, sysctl) ? sysctlsOf(kernel)[sysctl] : undefined),
    (value, kernel) => setSysctl(kernel, sysctl, Number(value)),
  )
  return {
    id: sysctlNames[sysctl],
    label: sysctlLabels[sysctl],
    note: 'Linux',
    isFactor: true,
    help: `${sysctlNames[sysctl]} on the client’s host.`,
    bounds: fieldBounds[sysctl],
    ...access,
    keyIn: () => sysctlNames[sysctl],
    path: (scenario, variant) => `${path(scenario, variant)}.${sysctlPaths[sysctl] ?? sysctl}`,
  }
}

const clientInputs: readonly Input[] = [
  sharedInput({
    id: 'service',
    label: 'Response time',
    help: 'The time that a broker takes to process a request. It serves 1 request per connection at a time.',
    path: 'world.service',
    isFactor: true,
    bounds: fieldBounds.service,
    range: [0, 60_000],
    get: ({ world }) => world.service,
    set: (scenario, service) => withWorld(scenario, { service }),
  }),
  {
    id: 'jitter',
    label: 'Jitter',
    help: 'Backoffs and setup timeouts vary by ±20%, as in Kafka.',
    choices: () => [
      ['on', '±20%'],
      ['off', 'off'],
    ],
    ...overridable(
      'jitter',
      (isOn) => (isOn ? 'on' : 'off'),
      (value) => value === 'on',
    ),
  },
  {
    id: 'kernel',
    label: 'Kernel',
    help: 'The Linux version of the client’s host.',
    choices: (scenario, variant) => kernelOptions(worldOf(scenario, variant).kernel),
    ...overridable('kernel', optionOf, (value, kernel) => kernelOf(String(value), kernel)),
  },
  ...sysctls.map(sysctlInput),
]

function valuesIn(scenario: Scenario, variant: number): Overridable {
  return { ...worldOf(scenario, variant), seed: seedOf(scenario, variant) }
}

/** Reads and writes a field that a variant can override. The shared value changes only if no other variant uses it. */
function overridable<Field extends OverrideField>(
  field: Field,
  read: (stored: Overridable[Field]) => Value | undefined,
  write: (value: Value | undefined, stored: Overridable[Field]) => Overridable[Field],
): Pick<Input, 'get' | 'set' | 'path'> {
  return {
    get: (scenario, variant) => read(valuesIn(scenario, variant)[field]),
    // The first variant uses the shared path, so that the path of a field does not change with its value.
    path: (_, variant) =>
      variant > 0 ? `variants.${variant}.world.${field}` : field === 'seed' ? field : `world.${field}`,
    set(before, variants, value) {
      const changeOf = (variant: number): Partial<Overridable> => ({
        [field]: write(value, valuesIn(before, variant)[field]),
      })
      const sharing = before.variants.flatMap(({ world }, index) => (world?.[field] === undefined ? [index] : []))
      const editsShared = sharing.length > 0 && sharing.every((index) => variants.includes(index))
      const { seed = before.seed, ...world } = editsShared ? changeOf(sharing[0]) : {}
      return variants.reduce(
        (after, index) => setWorldOverrides(after, index, changeOf(index)),
        setSeed(withWorld(before, world), seed),
      )
    },
  }
}
