// What the checks of connection settings share.

import type { TextPiece } from '../../../../base/core/text/richText.ts'
import { INT_MAX } from '../../../../base/kafka/settings/numberLimits.ts'
import type { CheckResult, Configuration, Setup } from '../../check.ts'
import { numberInForce } from '../../valuesInForce.ts'

export const clients = ['producer', 'consumer', 'admin'] as const

export const wholeSecondsAbove = (ms: number): number => (Math.floor(ms / 1000) + 1) * 1000

export const fine = (keys: readonly string[], ...sentence: TextPiece[]): CheckResult => ({
  severity: 'fine',
  keys,
  sentence,
})

/** The lab simulates a producer. These settings mean the same in every client. */
export const connectionsOfAnyClient: Pick<Setup, 'lab' | 'seed' | 'settings'> = {
  lab: 'client',
  seed: 1,
  settings: ({ given }) =>
    Object.fromEntries(Object.entries(given).filter(([key]) => /^(socket|reconnect|retry)\./.test(key))),
}

export const NOT_SIMULATED = 'These values cannot be simulated.'

/** Before this release, only the kernel ends a connection attempt (KIP-601). */
export const FIRST_WITH_SETUP_TIMEOUT = '2.7'

/** The time after which a producer's first error can reach the application, in ms. */
export const shortestDeadlineOf = (config: Configuration): number =>
  Math.min(...['delivery.timeout.ms', 'max.block.ms'].map((key) => numberInForce(config, key) || INT_MAX))
