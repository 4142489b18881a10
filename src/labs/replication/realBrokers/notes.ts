// Explains the known differences between the simulator and real brokers.

import type { RealRun } from './realRun.ts'
import { realNotes } from './recorded.ts'

/** Recordings are never edited, so their notes are reworded here. Each is identified by a phrase in it. */
const wordings: readonly (readonly [phrase: string, text: string])[] = [
  [
    'halts itself',
    'From Kafka 0.8.2 to 2.0.0 with unclean election disabled, a follower halts if its log is longer than the new leader’s. The simulator truncates the log instead, so the partition stays writable.',
  ],
  [
    'waiting request',
    'The simulator completes a waiting request when the ISR shrinks. Kafka 0.8.1.1 checks it again only at the partition’s next fetch or write.',
  ],
  [
    'one ISR change',
    'Real brokers remove both followers in one ISR change, so the ELR is [B, C]. The simulator removes one at a time. The first removal leaves min.insync.replicas members, so its ELR is [C].',
  ],
]

/** Why a real run differs from the simulation. Undefined if they agree. */
export function differenceNote({ note }: RealRun): string | undefined {
  if (note === undefined) return undefined
  return wordings.find(([phrase]) => realNotes[note].includes(phrase))?.[1] ?? realNotes[note]
}
