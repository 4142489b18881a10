// The numbers of a group, for the scenario panel and for "All settings".

import type { Change } from '../../../app/state/edits.ts'
import { setNodeCount } from '../../../scenario/edit/edit.ts'
import type { Bounds } from '../../../scenario/parse/fields.ts'
import { limits, type Scenario } from '../../../scenario/scenario.ts'
import { groupOf, setGroup } from '../scenario/edit.ts'
import { groupBounds } from '../scenario/read.ts'
import type { Group } from '../scenario/types.ts'

export type GroupControl = {
  readonly label: string
  readonly help: string
  readonly path: string
  readonly field: Bounds
  /** The range of its slider. */
  readonly range: readonly [from: number, to: number]
  readonly valueIn: (scenario: Scenario) => number
  readonly change: (value: number) => Change
}

const ofWorkload = (name: Exclude<keyof Group, 'kind'>): Omit<GroupControl, 'label' | 'help' | 'range'> => ({
  path: `world.workload.${name}`,
  field: groupBounds[name],
  valueIn: (scenario) => groupOf(scenario)[name],
  change: (value) => (before) => setGroup(before, { [name]: value }),
})

export const groupControls = {
  consumers: {
    label: 'Consumers',
    help: 'The number of consumers in the group. A lower number removes the last consumers, but keeps their faults.',
    path: 'world.nodes',
    field: groupBounds.consumers,
    range: [1, limits.nodes],
    valueIn: ({ world }) => world.nodes.length,
    change: (count) => (before) => setNodeCount(before, count),
  },
  partitions: {
    ...ofWorkload('partitions'),
    label: 'Partitions',
    help: 'The number of partitions of the topic. With fewer partitions than consumers, some consumers are idle.',
    range: [1, groupBounds.partitions.max],
  },
  recordEvery: {
    ...ofWorkload('recordEvery'),
    label: 'New record every',
    help: 'The time between 2 records in each partition.',
    range: [1, 10_000],
  },
  timePerRecord: {
    ...ofWorkload('timePerRecord'),
    label: 'Time per record',
    help: 'How long the application processes 1 record. It polls again when it has processed the whole batch.',
    range: [0, 10_000],
  },
} satisfies { readonly [name: string]: GroupControl }
