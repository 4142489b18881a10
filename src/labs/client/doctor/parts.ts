// What the checks of connection settings share.

import type { CheckResult, Setup } from '../../../analysis/doctor/check.ts'
import type { TextPiece } from '../../../base/core/text/richText.ts'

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

export const NOT_SIMULATED = 'The lab does not simulate these values.'

/** Before this release, only the kernel ends a connection attempt (KIP-601). */
export const FIRST_WITH_SETUP_TIMEOUT = '2.7'
