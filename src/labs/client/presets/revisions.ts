// Revision 2 of presets about connections. All variants start with broker 1, which has the fault, and the seeds give
// results near the median.

import type { Revisions } from '../../../base/scenario/preset.ts'
import { otherTieBreak } from './releases.ts'
import { variant } from './world.ts'

const world = { firstBroker: 0 }

export const connectionRevisions: Revisions = {
  // With this seed, both variants make 2 failed attempts.
  'two-dead-of-three': { world, seed: 2, until: 300_000 },
  'claim-127-times-m': { world, seed: 34 },
  'all-dead': { world, seed: 1 },
  // On a real system, 10 polls of 1 s end just after the timeout of 10 s, so a backoff of 1 s would delay nothing.
  tick: {
    world: { selectOvershootMs: 1, ...world },
    variants: { 1: variant('Kafka 2.7, 3 s backoff', '2.7', { 'reconnect.backoff.ms': 3000 }) },
  },
  'refused-unreachable-black-hole': { world },
  'old-kernel-new-kernel': { world },
  'syn-retries': { world },
  'client-limit-kernel-limit': { world },
  'tls-stall': { world },
  'backoff-growth': { seed: 31 },
  // With this seed, all variants make 3 failed attempts.
  'draft-against-shipped': { world, seed: 31, variants: [variant('KIP-601 draft', 'kip-601-draft'), otherTieBreak] },
  starved: { world },
  'fan-out': { world, seed: 9 },
}
