// Describes a kernel as text.

import { formatSecondsOrMillis } from '../../core/text/duration.ts'
import { kernelDefaults, type LinuxKernel } from './releases.ts'
import type { Kernel } from './types.ts'

/** `tcp_syn_retries=6, tcp_syn_linear_timeouts=4`, or `a kernel that times out after 20 s`. */
export function describeKernel(kernel: Kernel): string {
  if (!('giveUpAfter' in kernel)) return describeLinuxKernel(kernel)
  return kernel.giveUpAfter === null
    ? 'a kernel that never times out'
    : `a kernel that times out after ${formatSecondsOrMillis(kernel.giveUpAfter)}`
}

/** `tcp_syn_retries=6, tcp_syn_linear_timeouts=4`, followed by any other values that are set. */
function describeLinuxKernel(kernel: LinuxKernel): string {
  const { rtoMax, dataRetries, userTimeout, keepalive, wheel } = kernel
  const values = {
    tcp_syn_retries: kernel.synRetries,
    tcp_syn_linear_timeouts: kernel.linearTimeouts,
    tcp_rto_max_ms: rtoMax,
    tcp_retries2: dataRetries,
    TCP_USER_TIMEOUT: userTimeout,
  }
  const { id, label } = kernelDefaults(kernel.release)
  return [
    id !== kernel.release && `Linux ${kernel.release} (follows ${label})`,
    ...Object.entries(values).map(([name, value]) => value !== undefined && `${name}=${value}`),
    keepalive &&
      `keepalive ${formatSecondsOrMillis(keepalive.idle)} + ${keepalive.probes} × ${formatSecondsOrMillis(keepalive.interval)}`,
    wheel && `timer wheel with HZ=${wheel.hz} from jiffy ${wheel.phase}`,
  ]
    .filter(Boolean)
    .join(', ')
}
