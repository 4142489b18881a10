// The seed of all generated test inputs. It is fixed, so that tests are repeatable. LAWS_SEED=<number> sets another one.
// scripts/lawsSeed.mjs turns LAWS_SEED=any into a number.

import fc from 'fast-check'

export const SEED = Number(process.env.LAWS_SEED || 1_555)

fc.configureGlobal({ seed: SEED })
