// The system of this lab as a sentence.

import type { Scenario } from '../../base/scenario/scenario.ts'
import { clientsOf, counted, release, type SentencePart } from '../../base/scenario/sentence.ts'

export function sentenceOf(scenario: Scenario): SentencePart[] {
  const producer = ['A ', clientsOf(scenario, ['producer']), ' producer of ', release]
  return [...producer, ' connects to a cluster of ', counted('nodes', 'broker'), '.']
}
