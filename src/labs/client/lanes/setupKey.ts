// The setting that decides the setup timeout of a connection attempt.

import { DRAFT_KEY } from '../../../base/kafka/settings/settings.ts'
import type { ClientWorld } from '../../../models/client/compile/world.ts'

/** Takes the length of the timeout, in ms. */
export type SetupKeyOf = (timeout: number) => string

export const SETUP_TIMEOUT_KEY = 'socket.connection.setup.timeout.ms'
const MAX_KEY = 'socket.connection.setup.timeout.max.ms'

/** Kafka varies each timeout by up to this fraction (ExponentialBackoff). */
const JITTER = 0.2

/** The timeout doubles with each failed attempt. Once it has reached the maximum, that setting decides it. */
export function setupKeyIn({ config, behavior }: Pick<ClientWorld, 'config' | 'behavior'>): SetupKeyOf {
  if ('setupTimeout' in behavior && behavior.setupTimeout === 'lazy') return () => DRAFT_KEY
  return (timeout) => {
    const isNear = (value: number): boolean => Math.abs(timeout - value) <= JITTER * value + 1
    return isNear(config.setupTimeoutMax) && !isNear(config.setupTimeout) ? MAX_KEY : SETUP_TIMEOUT_KEY
  }
}
