// The entries of "Choose a timeout" that open in this lab or in Requests. A new client has three bootstrap servers.

import type { TimeoutChoice } from '../../analysis/choose/choices.ts'

const ofNewProducer = { lab: 'client', owner: 'Producer', inputs: { jitter: 'on' } } as const

const setupTimeout = {
  name: 'Setup timeout',
  key: 'socket.connection.setup.timeout.ms',
  formerKeys: ['connections.setup.timeout.ms'],
}
const ofCaller = { ...setupTimeout, lab: 'requests', inputs: { jitter: 'on' } } as const

export const choices: readonly TimeoutChoice[] = [
  { ...ofNewProducer, name: 'Max block time', key: 'max.block.ms', formerKeys: ['metadata.fetch.timeout.ms'] },
  { ...ofNewProducer, ...setupTimeout, librdkafka: { role: 'producer' } },
  { ...ofCaller, owner: 'Consumer', workload: { kind: 'consumer', known: false } },
  { ...ofCaller, owner: 'Admin client', workload: { kind: 'admin', known: false } },
]
