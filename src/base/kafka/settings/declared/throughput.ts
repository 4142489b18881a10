// The settings that decide whether a connection can carry its records. They change no run.

import { bufferKeys, FETCHERS_KEY, REPLICA_FETCH_KEY } from '../socketBuffers.ts'
import type { DeclaredSettings, Setting } from './setting.ts'

const size = (label: string): Setting => ({
  label,
  labs: { failover: 'advanced' },
  optionalIn: 'any',
  unit: 'bytes',
  slider: [16_384, 4_194_304],
})

export const throughputSettings: DeclaredSettings = {
  [bufferKeys.followerReceive]: { ...size('Follower receive buffer'), owners: ['broker'] },
  [bufferKeys.brokerSend]: { ...size('Broker send buffer'), owners: ['broker'] },
  [bufferKeys.brokerReceive]: { ...size('Broker receive buffer'), owners: ['broker'] },
  [bufferKeys.producerSend]: size('Producer send buffer'),
  [bufferKeys.consumerReceive]: { ...size('Consumer receive buffer'), isOfGroup: true },
  [FETCHERS_KEY]: { ...size('Replica fetchers'), owners: ['broker'], unit: 'threads', slider: [1, 16] },
  [REPLICA_FETCH_KEY]: { ...size('Replica fetch size'), owners: ['broker'] },
}
