// The checks of a client's connection settings.

import type { LabDoctor } from '../../check.ts'
import { hasSecondServer } from '../../cluster.ts'
import { bootstrapCheck, unreachableBootstrapServer } from './bootstrap.ts'
import { firstCallCheck } from './firstCall.ts'
import { growthChecks } from './growth.ts'
import { handshakeCheck, shortSetupCheck } from './handshake.ts'
import { remarkOnSingleServer } from './singleServer.ts'

export const doctor: LabDoctor = {
  checks: [handshakeCheck, bootstrapCheck, firstCallCheck, ...growthChecks, shortSetupCheck],
  smokeTests: () => [],
  remarks: [remarkOnSingleServer],
  baseline: (config) =>
    config.component === 'producer' && !config.librdkafka && hasSecondServer(config)
      ? unreachableBootstrapServer(config)
      : undefined,
}
