// The system of this lab as a sentence.

import type { Scenario } from '../../base/scenario/scenario.ts'
import { counted, release, type SentencePart, zonesOf } from '../../base/scenario/sentence.ts'

export function sentenceOf(scenario: Scenario): SentencePart[] {
  return [release, ' on ', counted('nodes', 'controller'), ' in ', ...zonesOf(scenario), '.']
}
