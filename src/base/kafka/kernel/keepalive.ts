// When Linux times out an idle connection. Linux net/ipv4/tcp_timer.c: tcp_keepalive_timer.

import { type Ms, ms } from '../../core/time.ts'
import type { Keepalive } from './types.ts'

/**
 * The time in ms from the last received byte until an idle connection times out, if no keepalive probe gets a response.
 * With TCP_USER_TIMEOUT the probe count is ignored: the first probe timer at or after that timeout closes the
 * connection.
 */
export function keepaliveTimeout({ idle, interval, probes }: Keepalive, userTimeout: number): Ms {
  if (userTimeout <= 0) return ms(idle + interval * probes)
  const wanted = Math.max(userTimeout, idle + interval)
  return ms(idle + interval * Math.ceil((wanted - idle) / interval))
}
