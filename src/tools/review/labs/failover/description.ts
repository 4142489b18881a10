// A system as a sentence, and the example that a review opens with.

import { assert } from '../../../../base/core/assert.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import type { Value } from '../../../../base/kafka/settings/types.ts'
import type { ReviewDraft } from '../../../../base/scenario/declared/view.ts'
import { setTitle, setUntil } from '../../../../base/scenario/edit/edit.ts'
import { inputOf } from '../../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import type { SentencePart, SystemSize } from '../../../../base/scenario/sentence.ts'
import { lab } from '../../../../labs/failover/lab.ts'
import { keys } from '../../../../simulation/cluster/input/settingKeys.ts'
import type { SystemDescription } from '../../systemTypes.ts'

/** A common size. All settings have Kafka's defaults, so that none of ours can pass for one of the user's files. */
const usualValues = {
  nodes: 6,
  zones: 3,
  partitions: 12,
  rate: 2000,
  recordSize: 1000,
  consumers: 6,
  timePerRecord: 0.5,
  startupTime: 30_000,
  catchUpTime: 10_000,
  placement: 'kafka',
}

/** It is small, so that its review is fast. Its producer gives up before a stalled follower leaves the ISR. */
const exampleValues = {
  ...usualValues,
  nodes: 3,
  partitions: 2,
  rate: 2,
  consumers: 2,
  [keys.minIsr]: 2,
  'request.timeout.ms': 10_000,
  'delivery.timeout.ms': 25_000,
}

const systemWith = (title: string, values: { readonly [id: string]: Value }): Scenario =>
  Object.entries(values).reduce(
    (before, [id, value]) => {
      const input = inputOf(before, id)
      assert(input !== undefined, `there is no input ${id}`)
      return input.set(before, [0], value)
    },
    setUntil(setTitle(lab.blank, title), 'auto'),
  )

export const usualSystem = (): Scenario => systemWith('My system', usualValues)

export const exampleSystem = (): Scenario => systemWith('A small system', exampleValues)

export const draftOfExample: ReviewDraft = {
  set: ['delivery.timeout.ms=60000'],
  row: 'follower-stalls',
  seed: 5,
  delay: 9921,
}

const counted = (id: string, noun: string, keys: readonly string[] = []): SystemSize => ({
  id,
  keys,
  nounFor: (value) => (value === 1 ? noun : `${noun}s`),
})

const brokers = counted('nodes', 'broker', ['brokers'])
const zones = counted('zones', 'zone', ['zones'])
const rate: SystemSize = { id: 'rate', keys: [], nounFor: (value) => (value === 1 ? 'record/s' : 'records/s') }
const recordSize: SystemSize = { id: 'recordSize', keys: [], nounFor: () => 'bytes per record' }
const partitions = counted('partitions', 'partition', ['partitions', 'num.partitions'])
const replicas = counted('replicas', 'replica', ['replication.factor', 'default.replication.factor'])
const consumers = counted('consumers', 'consumer')

function sentenceOf({ variants }: Scenario): SentencePart[] {
  const libraries = new Set(
    (['producer', 'consumers'] as const).flatMap((role) =>
      variants.map((variant) => (usesLibrdkafka(variant, role) ? 'librdkafka' : 'Java')),
    ),
  )
  const parts: (SentencePart | SystemSize)[] = [
    ...[{ kind: 'release' } as const, ' on ', brokers, ' in ', zones, '. '],
    ...[{ kind: 'clients', name: [...libraries].join(' and ') } as const, ' clients write ', rate],
    ...[' to ', partitions, ' with ', replicas, ', for ', consumers, '.'],
  ]
  return parts.map((part) => (typeof part === 'string' || 'kind' in part ? part : { kind: 'size', size: part }))
}

export const description: Omit<SystemDescription, 'exampleSystem'> = {
  sizes: [brokers, zones, rate, recordSize, partitions, replicas, consumers],
  sentenceOf,
  waitLeads: { outage: 'Writes may stop for ', readGap: ', and reads for ' },
  usualRequirementsText: 'no record fails or is lost',
}
