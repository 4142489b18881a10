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
    'The simulator answers a waiting write when the ISR shrinks. Kafka 0.8.1.1 checks that write again only at the partition’s next fetch or write.',
  ],
  [
    'one ISR change',
    'Real brokers remove both followers from the ISR at once, so both stay eligible as leaders: the ELR is [B, C]. The simulator removes one follower at a time. After the first removal, the ISR still has min.insync.replicas members, so only C stays eligible.',
  ],
]

/** Why a real run differs from the simulation. Undefined if they agree. */
export function differenceNote({ note }: RealRun): string | undefined {
  if (note === undefined) return undefined
  return wordings.find(([phrase]) => realNotes[note].includes(phrase))?.[1] ?? realNotes[note]
}
