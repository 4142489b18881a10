// The kernel fields that the scenario panel and the complete form share.

import { toFixedTimeoutKernel, withKernelRelease } from '../../kafka/kernel/edit.ts'
import { kernels } from '../../kafka/kernel/releases.ts'
import type { Sysctl } from '../../kafka/kernel/sysctls.ts'
import type { Kernel } from '../../kafka/kernel/types.ts'

export const kernelOptions: readonly (readonly [option: string, label: string])[] = [
  ...kernels.map(({ id, label }) => [id, label] as const).reverse(),
  ['after', 'Fixed timeout'],
  ['never', 'No timeout'],
]

export const optionOf = (kernel: Kernel): string =>
  'release' in kernel ? kernel.release : kernel.giveUpAfter === null ? 'never' : 'after'

/** The kernel after an option was chosen. */
export function kernelOf(shape: string, before: Kernel): Kernel {
  if (shape === optionOf(before)) return before
  if (shape === 'never') return { giveUpAfter: null }
  const release = kernels.find(({ id }) => id === shape)?.id
  return release === undefined ? toFixedTimeoutKernel(before) : withKernelRelease(before, release)
}

/** The scenario paths that differ from the sysctl's name. */
export const sysctlPaths: { readonly [sysctl in Sysctl]?: string } = {
  keepaliveIdle: 'keepalive.idle',
  keepaliveInterval: 'keepalive.interval',
  keepaliveProbes: 'keepalive.probes',
}
