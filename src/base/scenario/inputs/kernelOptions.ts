// The kernel fields that the drawer and the complete form share.

import { toFixedTimeoutKernel, withKernelRelease } from '../../kafka/kernel/edit.ts'
import { kernelName, kernels } from '../../kafka/kernel/releases.ts'
import type { Sysctl } from '../../kafka/kernel/sysctls.ts'
import type { Kernel } from '../../kafka/kernel/types.ts'

/** The options of the list. A version that the user typed is first. */
export const kernelOptions = (kernel: Kernel): readonly (readonly [option: string, label: string])[] => [
  ...('release' in kernel && !kernels.some(({ id }) => id === kernel.release)
    ? [[kernel.release, kernelName(kernel.release)] as const]
    : []),
  ...kernels.map(({ id, label }) => [id, label] as const).reverse(),
  ['after', 'Fixed timeout'],
  ['never', 'No timeout'],
]

/** Returns the option of the list that stands for a kernel. */
export function optionOf(kernel: Kernel): string {
  if ('release' in kernel) return kernel.release
  return kernel.giveUpAfter === null ? 'never' : 'after'
}

/** The kernel after an option was chosen or a version was typed. */
export function kernelOf(shape: string, before: Kernel): Kernel {
  if (shape === optionOf(before)) return before
  if (shape === 'never') return { giveUpAfter: null }
  return shape === 'after' ? toFixedTimeoutKernel(before) : withKernelRelease(before, shape)
}

/** The scenario paths that differ from the sysctl's name. */
export const sysctlPaths: { readonly [sysctl in Sysctl]?: string } = {
  keepaliveIdle: 'keepalive.idle',
  keepaliveInterval: 'keepalive.interval',
  keepaliveProbes: 'keepalive.probes',
}
