import { formatDuration } from '../../core/text/duration.ts'
import { changedSysctls } from './edit.ts'
import { kernelName } from './releases.ts'
import type { Kernel } from './types.ts'

/** For example, `Linux 6.5 to 6.14, 2 changed` or `times out after 127 s`. */
export function kernelSummary(kernel: Kernel): string {
  if (!('release' in kernel))
    return kernel.giveUpAfter === null ? 'never times out' : `times out after ${formatDuration(kernel.giveUpAfter)}`
  const changed = changedSysctls(kernel).length + (kernel.wheel ? 1 : 0)
  const label = kernelName(kernel.release)
  return changed > 0 ? `${label}, ${changed} changed` : label
}
