// The inputs of a group's workload.

import type { Input } from '../../../scenario/inputs/input.ts'
import { sharedInput } from '../../../scenario/inputs/input.ts'
import { groupOf, setGroup } from './edit.ts'
import { groupBounds, type groupFields } from './read.ts'

const numberOfGroup = (
  name: (typeof groupFields)[number],
  about: Pick<Input, 'label' | 'note' | 'help' | 'range' | 'isFactor'>,
): Input =>
  sharedInput({
    ...about,
    id: name,
    path: `world.workload.${name}`,
    bounds: groupBounds[name],
    get: (scenario) => groupOf(scenario)[name],
    set: (scenario, value) => setGroup(scenario, { [name]: value }),
  })

export const groupInputs: readonly Input[] = [
  numberOfGroup('partitions', {
    label: 'Partitions',
    help: 'The number of partitions of the topic. With fewer partitions than consumers, some consumers are idle.',
    range: [1, groupBounds.partitions.max],
  }),
  numberOfGroup('recordEvery', {
    label: 'New record every',
    note: 'per partition',
    help: 'The time between 2 records in each partition.',
    range: [1, 10_000],
    isFactor: true,
  }),
  numberOfGroup('timePerRecord', {
    label: 'Time per record',
    help: 'How long the application processes 1 record. It polls again when it has processed the whole batch.',
    range: [0, 10_000],
    isFactor: true,
  }),
]
