// The part of the `requests` lab in the configuration check.

import type { LabDoctor } from '../../check.ts'
import { hasOneBroker } from '../../cluster.ts'
import { unitCheckWith } from '../../units.ts'
import { remarkOnAckTimeout } from './ackTimeout.ts'
import { adminCallCheck, adminSetup } from './adminCall.ts'
import { remarkOnIdempotence } from './defaultIdempotence.ts'
import { failoverCheck, failoverSetup, retriesCheck, retryTimeCheck, upgradeCheck } from './delivery.ts'
import { idempotenceCheck, resendCheck } from './duplicates.ts'
import { idleCheck } from './idle.ts'
import { connectionReset } from './recordTrial.ts'
import { shortRequestCheck } from './shortRequest.ts'
import { smokeTests } from './smokeTests.ts'

export const doctor: LabDoctor = {
  checks: [
    unitCheckWith(smokeTests),
    upgradeCheck,
    retryTimeCheck,
    retriesCheck,
    resendCheck,
    idempotenceCheck,
    failoverCheck,
    shortRequestCheck,
    idleCheck,
    adminCallCheck,
  ],
  smokeTests,
  remarks: [remarkOnIdempotence, remarkOnAckTimeout],
  baseline(config) {
    if (config.component === 'producer') return hasOneBroker(config) ? connectionReset(config) : failoverSetup(config)
    return config.component === 'admin' ? adminSetup(config) : undefined
  },
}
