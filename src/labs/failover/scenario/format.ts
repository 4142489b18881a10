// Reads and writes the brokers and the workload of a failover, in files and links.

import { assert } from '../../../core/assert.ts'
import type { Problem } from '../../../core/problem.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { releaseName } from '../../../kafka/releases.ts'
import { numberOrText } from '../../../scenario/link/text.ts'
import { readNodes } from '../../../scenario/parse/nodes.ts'
import { childPath } from '../../../scenario/parse/reader.ts'
import { defaultBrokerNode, type Scenario } from '../../../scenario/scenario.ts'
import type { LabFormat } from '../../lab.ts'
import { modeOf, modesOf } from '../behavior/releases.ts'
import {
  DEFAULT_METADATA_SPREAD,
  defaultFailover,
  type Failover,
  failoverBounds,
  failoverFields,
  MAX_BROKERS,
} from './types.ts'

const defaults: Required<Failover> = { ...defaultFailover, metadataSpread: DEFAULT_METADATA_SPREAD }

/** The workload with all defaults. Throws if the scenario belongs to another lab. */
export function failoverOf({ world: { workload } }: Scenario): Required<Failover> {
  assert(workload.kind === 'failover', 'the scenario is not about a failover')
  return { ...defaults, ...workload }
}

export const format: LabFormat = {
  freshNode: defaultBrokerNode,
  readNodes: (input, path, reader) => readNodes(input, path, reader, MAX_BROKERS),
  readWorkload(input, path, nodes, reader) {
    const fields = reader.fields(input, path, ['kind', ...failoverFields])
    if (!fields) return undefined
    const numbers = failoverFields
      .filter((key) => fields.get(key) !== undefined)
      .map((key) => [key, reader.integer(fields.get(key), childPath(path, key), failoverBounds[key], defaults[key])])
    const workload: Failover = { ...defaultFailover, ...Object.fromEntries(numbers) }
    // A file without a workload gets the default object itself.
    return input !== defaultFailover && fields.has('replicas')
      ? workload
      : { ...workload, replicas: Math.min(workload.replicas, nodes.length) }
  },
  putWorkload(workload, put) {
    put('workload', workload.kind)
    for (const key of failoverFields) put(key, (workload as Failover)[key])
  },
  takeWorkload: (kind, _, take) => ({
    kind,
    ...Object.fromEntries(failoverFields.map((key) => [key, numberOrText(take(key))])),
  }),
}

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
