// What the output of `kafka-topics --describe` says about the present state of the partitions.

import { lineNumberAt } from '../pair.ts'
import type { FileFact } from '../types.ts'

/** Captures both lists in `Replicas: 1,2,3  Isr: 1,2`. The ISR can be empty. */
const REPLICAS_AND_ISR = /\bReplicas: ?([\d,]+)\s+Isr: ?([\d,]*)/g

const brokerCountOf = (ids: string): number => ids.split(',').filter(Boolean).length

/** A fact for the first partition that has a replica outside its ISR, if there is one. */
export function factsOfPartitions(text: string): FileFact[] {
  for (const match of text.matchAll(REPLICAS_AND_ISR)) {
    const [, replicas, isr] = match
    if (brokerCountOf(isr) < brokerCountOf(replicas))
      return [{ kind: 'under-replicated', line: lineNumberAt(text, match.index) }]
  }
  return []
}
