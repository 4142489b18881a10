// How many bytes a TCP connection carries in one round trip, which is its window.
// Sources: socket(7); tcp_wmem, tcp_rmem and tcp_adv_win_scale in ip-sysctl; the
// commit "net: set net.core.rmem_max and net.core.wmem_max to 4 MB".

import { KERNEL_SIZE } from '../settings/socketBuffers.ts'
import { compareVersions } from '../versions.ts'
import type { Kernel } from './types.ts'

export type BufferKind = 'send' | 'receive'

/**
 * Linux doubles the size that an application sets (sk_setsockopt), and keeps part of that for its own bookkeeping. A sender
 * keeps about a quarter, and a receiver half (tcp_win_from_space, with tcp_adv_win_scale=1). Since Linux 6.6, a receiver
 * only starts with half, and then follows the memory that its packets take (tcp_measure_rcv_mss). That depends on the
 * network card, so we use half for all releases.
 */
const windowPerBufferByte: { readonly [kind in BufferKind]: number } = { send: 1.5, receive: 1 }

/**
 * The window of a buffer without a fixed size, in bytes. By default, Linux grows a send buffer to 4 MiB and a receive
 * buffer to 6 MiB (tcp_init). Both sizes include the bookkeeping.
 */
export const AUTOMATIC_WINDOW = 3 * 1024 * 1024

/** Returns the default of net.core.rmem_max and wmem_max, in bytes. Linux lowers a larger fixed size to it, without an error. */
export const bufferCapOf = (kernel: Kernel): number =>
  'release' in kernel && compareVersions(kernel.release, '6.18') >= 0 ? 4 * 1024 * 1024 : 212_992

/** Returns the window that a buffer allows. All are in bytes. */
export const windowOf = (kind: BufferKind, size: number, cap: number): number =>
  size === KERNEL_SIZE ? AUTOMATIC_WINDOW : windowPerBufferByte[kind] * Math.min(size, cap)
