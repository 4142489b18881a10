// The entries of "Choose a timeout" that open in this lab. A new producer has three bootstrap servers.

import type { TimeoutChoice } from '../../analysis/choose/choices.ts'

const ofNewProducer = { lab: 'client', owner: 'Producer', inputs: { jitter: 'on' } } as const

export const choices: readonly TimeoutChoice[] = [
  { ...ofNewProducer, name: 'Max block time', key: 'max.block.ms', formerKeys: ['metadata.fetch.timeout.ms'] },
  {
    ...ofNewProducer,
    name: 'Setup timeout',
    key: 'socket.connection.setup.timeout.ms',
    formerKeys: ['connections.setup.timeout.ms'],
    librdkafka: { role: 'producer' },
  },
]
