// Compiles a scenario's kernel into run input. This is separate from the schedules, which a run computes without the
// release table.

import { FOREVER, type Ms, ms } from '../../core/time.ts'
import { commonKernelDefaults, kernelDefaults } from './releases.ts'
import { attemptSchedule } from './synSchedule.ts'
import { sysctlsOf } from './sysctls.ts'
import type { Kernel, KernelTimers, SynSchedule } from './types.ts'

/** A scenario's kernel with all defaults filled in. */
export function compileKernel(kernel: Kernel): KernelTimers {
  if ('giveUpAfter' in kernel) {
    const givesUpAfter: Ms = kernel.giveUpAfter === null ? FOREVER : ms(kernel.giveUpAfter)
    const { rtoMax, dataRetries, keepalive } = commonKernelDefaults
    const data = { retries: dataRetries, rtoMax, userTimeout: 0 }
    return { connect: { givesUpAfter }, data, keepalive, wheel: undefined }
  }
  const { release, wheel, keepalive = commonKernelDefaults.keepalive } = kernel
  const { synRetries, linearTimeouts, rtoMax, dataRetries, userTimeout } = sysctlsOf(kernel)
  const { initialRto } = kernelDefaults(release)
  return {
    connect: { retries: synRetries, linear: linearTimeouts, initialRto, rtoMax, userTimeout },
    data: { retries: dataRetries, rtoMax, userTimeout },
    keepalive,
    wheel,
  }
}

/** The SYN schedule of a connection attempt at the start of the run. */
export const synScheduleOf = (kernel: Kernel): SynSchedule => attemptSchedule(compileKernel(kernel))
