// Describes each event of a partition's trace in one sentence, using the texts in trace/sentences.ts.

import { letterOf } from '../../../core/text/letter.ts'
import { kinds, LIMIT, RUN } from '../../../core/trace/eventKinds.ts'
import { fieldOf, kindOf, restFieldsOf, ruleOf, type Trace } from '../../../core/trace/trace.ts'
import { describeLimitReached, subjectAt } from '../../../results/names.ts'
import type { PartitionRuleId } from '../trace/rules.ts'
import { describePartitionEvent } from '../trace/sentences.ts'

const INITIAL_STATE_TEXT = 'A leads, all are in sync, and their logs are empty.'

function describeRow(trace: Trace, row: number): string {
  const what = kindOf(trace, row)
  const declared = kinds[what]?.fields ?? []
  const { host } = subjectAt(trace, row)
  return describePartitionEvent({
    kind: what,
    rule: ruleOf(trace, row).id as PartitionRuleId,
    broker: host === undefined ? undefined : letterOf(host),
    facts: [...declared.map((_, n) => fieldOf(trace, row, n)), ...restFieldsOf(trace, row)],
  })
}

/** Describes an event in one sentence. */
export function sentence(trace: Trace, row: number): string {
  const what = kindOf(trace, row)
  if (what === RUN) return INITIAL_STATE_TEXT
  return what === LIMIT ? describeLimitReached(trace, row) : describeRow(trace, row)
}
