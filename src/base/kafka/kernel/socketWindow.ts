// How many bytes a TCP connection carries in one round trip, which is its window.
// Sources: socket(7); tcp_wmem in ip-sysctl; the commit "net: set net.core.rmem_max and net.core.wmem_max to 4 MB".

import { KERNEL_SIZE } from '../settings/socketBuffers.ts'
import { compareVersions } from '../versions.ts'
import type { Kernel } from './types.ts'

/** Linux doubles the size that an application sets, and keeps about a quarter of that for its own bookkeeping. */
const WINDOW_PER_BUFFER_BYTE = 1.5

/** Linux grows a buffer without a fixed size by itself, by default up to this many bytes. */
export const AUTOMATIC_WINDOW = 4 * 1024 * 1024

/** Returns the default of net.core.rmem_max and wmem_max, in bytes. Linux lowers a larger fixed size to it, without an error. */
export const bufferCapOf = (kernel: Kernel): number =>
  'release' in kernel && compareVersions(kernel.release, '6.18') >= 0 ? 4 * 1024 * 1024 : 212_992

/** Returns the window that a buffer allows. All are in bytes. */
export const windowOf = (size: number, cap: number): number =>
  size === KERNEL_SIZE ? AUTOMATIC_WINDOW : WINDOW_PER_BUFFER_BYTE * Math.min(size, cap)
