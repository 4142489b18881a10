// The inputs of a failover's workload, and the cluster mode of each variant.

import { type Input, sharedInput } from '../../../scenario/inputs/input.ts'
import { type Scenario, type Variant, withWorld } from '../../../scenario/scenario.ts'
import type { Mode } from '../behavior/behavior.ts'
import { modeOf, modesOf } from '../behavior/releases.ts'
import { failoverOf } from './format.ts'
import { type FailoverField, failoverBounds, failoverFields, MAX_BROKERS } from './types.ts'

export const fieldTexts: {
  readonly [name in FailoverField]: Pick<Input, 'label' | 'note' | 'help' | 'range' | 'isFactor'>
} = {
  partitions: {
    label: 'Partitions',
    help: 'The first broker leads partition 0, the second partition 1, and so on. The next brokers are the followers.',
    range: [1, failoverBounds.partitions.max],
  },
  replicas: { label: 'Replicas', help: 'The replication factor of the topic.', range: [1, MAX_BROKERS] },
  recordEvery: {
    label: 'New record every',
    note: 'per partition',
    help: 'The time between 2 records for a partition. The producer sends until the end of the run.',
    range: [10, 5000],
    isFactor: true,
  },
  recordSize: {
    label: 'Record size',
    note: 'bytes',
    help: 'It counts against batch.size and buffer.memory. With 0, neither is a limit.',
  },
  startupTime: {
    label: 'Startup time',
    help: 'How long a new process takes to load its logs and to contact the controller. With large logs, this takes minutes.',
    range: [1000, 120_000],
    isFactor: true,
  },
  catchUpTime: {
    label: 'Catch-up time',
    help: 'How long a follower outside the ISR takes to fetch the records that it has missed.',
    range: [0, 120_000],
    isFactor: true,
  },
  metadataDelay: {
    label: 'Metadata delay',
    help: 'The least time that a broker takes to apply a change of the controller. After a pause, a replaced leader continues for this long.',
    range: [0, 2000],
    isFactor: true,
  },
  metadataSpread: {
    label: 'Metadata spread',
    help: 'Each broker takes up to this much longer than the metadata delay. The random seed decides how much. An old leader that is slower than the new one loses records with acks=1.',
    range: [0, 2000],
    isFactor: true,
  },
  tickTime: {
    label: 'ZooKeeper tickTime',
    help: 'ZooKeeper ends sessions at its ticks, and limits their timeout to between 2 and 20 ticks.',
    range: [500, 6000],
    isFactor: true,
  },
}

const fieldInput = (name: FailoverField): Input =>
  sharedInput({
    ...fieldTexts[name],
    id: name,
    path: `world.workload.${name}`,
    bounds: failoverBounds[name],
    get: (scenario) => failoverOf(scenario)[name],
    set: (scenario, value) => withWorld(scenario, { workload: { ...scenario.world.workload, [name]: value } }),
  })

/** The release's own mode needs no switch. */
function withMode({ knobs: { mode: _, ...others } = {}, ...variant }: Variant, mode: Mode): Variant {
  const knobs = { ...(mode !== modeOf(variant) && { mode }), ...others }
  return Object.keys(knobs).length > 0 ? { ...variant, knobs } : variant
}

const mode: Input = {
  id: 'mode',
  label: 'Cluster mode',
  help: 'KRaft is available from Kafka 3.3, and ZooKeeper up to 3.9.',
  choices: ({ variants }, variant) =>
    [...new Set([...modesOf(variants[variant].kafka), modeOf(variants[variant])])].map((each) => [each, each]),
  get: ({ variants }, variant) => modeOf(variants[variant]),
  set: (scenario, changed, value) => ({
    ...scenario,
    variants: scenario.variants.map((variant, n) => (changed.includes(n) ? withMode(variant, value as Mode) : variant)),
  }),
  path: (_, variant) => `variants.${variant}.knobs.mode`,
}

export function failoverInputs({ variants }: Scenario): Input[] {
  const hasZooKeeper = variants.some((variant) => modeOf(variant) === 'ZooKeeper')
  const fields = failoverFields.filter((name) => name !== 'tickTime' || hasZooKeeper)
  return [mode, ...fields.map(fieldInput)]
}
