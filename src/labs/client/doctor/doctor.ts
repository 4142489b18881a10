// The checks of a client's connection settings.

import type { LabDoctor } from '../../../analysis/doctor/check.ts'
import { bootstrapCheck, unreachableBootstrapServer } from './bootstrap.ts'
import { firstCallCheck } from './firstCall.ts'
import { growthChecks } from './growth.ts'
import { handshakeCheck } from './handshake.ts'

export const doctor: LabDoctor = {
  checks: [handshakeCheck, bootstrapCheck, firstCallCheck, ...growthChecks],
  smokeTests: () => [],
  baseline: (config) => (config.component === 'producer' ? unreachableBootstrapServer(config) : undefined),
}
