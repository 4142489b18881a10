// The sizes of a system, and the example that a review opens with.

import { assert } from '../../../../base/core/assert.ts'
import type { Value } from '../../../../base/kafka/settings/types.ts'
import type { ReviewDraft } from '../../../../base/scenario/declared/view.ts'
import { setTitle, setUntil } from '../../../../base/scenario/edit/edit.ts'
import { inputOf } from '../../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { counted, partitions, recordRate, zones } from '../../../../base/scenario/sentence.ts'
import { lab } from '../../../../labs/failover/lab.ts'
import { hasConsumers } from '../../../../labs/failover/scenario/types.ts'
import { brokers, consumers, replicas } from '../../../../labs/failover/sentence.ts'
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
  seed: 1,
  delay: 0,
}

const recordSize = counted('recordSize', 'bytes per record', 'bytes per record')

export const description: Omit<SystemDescription, 'exampleSystem'> = {
  sizes: [
    { ...brokers, keys: ['brokers'] },
    { ...zones, keys: ['zones'] },
    { ...recordRate, keys: [] },
    { ...recordSize, keys: [] },
    { ...partitions, keys: ['partitions', 'num.partitions'] },
    { ...replicas, keys: ['replication.factor', 'default.replication.factor'] },
    { ...consumers, keys: [] },
  ],
  waitLeads: { outage: 'Writes may stop for ', readGap: ', and reads for ' },
  describeUsualRequirements: (system: Scenario): string =>
    `no record fails or is lost, and ${hasConsumers(system) ? 'reads and writes' : 'writes'} resume`,
}
