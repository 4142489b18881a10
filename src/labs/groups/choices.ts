// The entries of "Choose a timeout" that open in this lab. Three consumers share six partitions, and use auto-commit.

import type { TimeoutChoice } from '../../analysis/choose/choices.ts'

const CLASSIC_SESSION = 'session.timeout.ms'
const BROKER_SET_SESSION = 'group.consumer.session.timeout.ms'

const inGroup = {
  lab: 'groups',
  owner: 'Consumer',
  inputs: { partitions: 6 },
  librdkafka: { role: 'consumers' },
} as const

export const choices: readonly TimeoutChoice[] = [
  {
    ...inGroup,
    name: 'Session timeout',
    key: CLASSIC_SESSION,
    seeAlso: { key: BROKER_SET_SESSION, when: 'With group.protocol=consumer, the broker sets this timeout.' },
  },
  {
    ...inGroup,
    name: 'Session timeout (consumer protocol)',
    key: BROKER_SET_SESSION,
    inputs: { ...inGroup.inputs, 'group.protocol': 'consumer' },
    seeAlso: {
      key: CLASSIC_SESSION,
      when: 'With group.protocol=classic, which is the default, the consumer sets this timeout.',
    },
  },
  { ...inGroup, name: 'Max poll interval', key: 'max.poll.interval.ms' },
]
