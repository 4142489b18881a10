// A scenario's kernel as a run takes it. Apart from its schedules, which a run works out and needs no release for.

import { FOREVER, type Ms, ms } from '../../core/time.ts'
import { commonKernelDefaults, kernelDefaults } from './releases.ts'
import { attemptSchedule } from './synSchedule.ts'
import type { Kernel, KernelTimers, SynSchedule } from './types.ts'

/** A scenario's kernel with every sysctl in place. */
export function compileKernel(kernel: Kernel): KernelTimers {
  if ('giveUpAfter' in kernel) {
    const givesUpAfter: Ms = kernel.giveUpAfter === null ? FOREVER : ms(kernel.giveUpAfter)
    const { rtoMax, dataRetries, keepalive } = commonKernelDefaults
    const data = { retries: dataRetries, rtoMax, userTimeout: 0 }
    return { connect: { givesUpAfter }, data, keepalive, wheel: undefined }
  }
  const { release, synRetries, linearTimeouts, wheel, keepalive = commonKernelDefaults.keepalive } = kernel
  const {
    rtoMax = commonKernelDefaults.rtoMax,
    dataRetries = commonKernelDefaults.dataRetries,
    userTimeout = 0,
  } = kernel
  const { initialRto } = kernelDefaults(release)
  return {
    connect: { retries: synRetries, linear: linearTimeouts, initialRto, rtoMax, userTimeout },
    data: { retries: dataRetries, rtoMax, userTimeout },
    keepalive,
    wheel,
  }
}

/** The schedule of a scenario's kernel, for an attempt at the start of its run. */
export const synScheduleOf = (kernel: Kernel): SynSchedule => attemptSchedule(compileKernel(kernel))
