// The messages of Java clients and brokers about a quota. wordings/brokerErrors.ts has the error code.

import { requestEvents } from '../events/requests.ts'
import type { JavaMessage } from '../types.ts'
import { withoutTimer } from './parts.ts'

export const quotaMessages: readonly JavaMessage[] = [
  ...withoutTimer('is throttled for|response with throttleTimeMs', {
    ...requestEvents.throttled,
    id: 'throttled',
    event: 'other',
    pattern: /to node [-+]?\d+ is throttled for|throttleTimeMs = [1-9]/,
    source: 'NetworkClient, FetchSessionHandler',
  }),
  ...withoutTimer('Channel throttled for|Quota violated for sensor', {
    id: 'channel-throttled',
    event: 'other',
    title: 'The broker throttles a client',
    source: 'ClientQuotaManager, SocketServer',
    process: 'server',
    meaning: 'A quota for bytes, request time or new connections is exceeded, so the broker delays the client.',
    causes: ['quota'],
  }),
]
