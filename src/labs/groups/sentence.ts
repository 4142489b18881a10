// The system of this lab as a sentence.

import type { Scenario } from '../../base/scenario/scenario.ts'
import {
  clientsOf,
  counted,
  durationOf,
  partitions,
  recordRate,
  release,
  type SentencePart,
  withSetting,
} from '../../base/scenario/sentence.ts'

export function sentenceOf(scenario: Scenario): SentencePart[] {
  const group = [release, ' with a group of ', counted('nodes', 'consumer'), '. ']
  const reads = [clientsOf(scenario, ['consumers']), ' clients read ', recordRate, ' from ', partitions]
  return [
    ...group,
    ...reads,
    withSetting('group.protocol'),
    ', and need ',
    durationOf('timePerRecord'),
    ' for each record.',
  ]
}
