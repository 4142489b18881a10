// Checks whether a producer's request timeout outlasts a broker's pause.

import { tradeOffs } from '../../../../labs/client/requests/tradeOffs.ts'
import { LEAST_REQUEST_MS, leastProposed } from '../../../../labs/shared/client/commonRemedies.ts'
import type { Check } from '../../check.ts'
import { shortTimeoutCheck } from '../../shortTimeout.ts'
import { shortestDeadlineOf } from '../client/parts.ts'
import { recordSetup } from './recordTrial.ts'

export const shortRequestCheck: Check = shortTimeoutCheck({
  timer: 'request',
  name: 'request timeout',
  components: ['producer'],
  source: 'NetworkClient.handleTimedOutRequests; KIP-19',
  tradeOffs,
  triedIn: (config) => ({
    key: 'request.timeout.ms',
    least: leastProposed(LEAST_REQUEST_MS, shortestDeadlineOf(config)),
    healthy: recordSetup(config, { title: '', lasts: 0, faults: () => [] }),
  }),
})
