// Property tests use a fixed seed, so that they are repeatable. LAWS_SEED=any picks a random seed, and
// LAWS_SEED=<number> reproduces a failure found with that seed.

import fc from 'fast-check'

const asked = process.env.LAWS_SEED

if (asked !== 'any') fc.configureGlobal({ seed: asked === undefined ? 1_555 : Number(asked) })
