// Describes each event of a partition's trace in one sentence, using the texts in trace/sentences.ts.

import { describeLimitReached } from '../../../analysis/results/text/names.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { kinds, LIMIT, RUN } from '../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  fieldAt,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
} from '../../../base/core/trace/trace.ts'
import type { PartitionRuleId } from '../../../simulation/replication/trace/rules.ts'
import { eventText, type PartitionEventText } from '../../../simulation/replication/trace/sentences.ts'

export const INITIAL_STATE_TEXT = 'A is the leader, and all replicas are in sync with empty logs.'

function describeEvent(trace: Trace, event: EventIndex): PartitionEventText {
  const what = kindOf(trace, event)
  if (what === RUN) return [INITIAL_STATE_TEXT]
  if (what === LIMIT) return [describeLimitReached(trace, event)]
  const declared = kinds[what]?.fields ?? []
  const { host } = subjectAt(trace, event)
  return eventText({
    kind: what,
    rule: ruleOf(trace, event).id as PartitionRuleId,
    broker: host === undefined ? undefined : letterOf(host),
    facts: [...declared.map((_, n) => fieldAt(trace, event, n)), ...restFieldsOf(trace, event)],
  })
}

/** Describes an event in one sentence. */
export const sentence = (trace: Trace, event: EventIndex): string => describeEvent(trace, event)[0]

/** The sentence of an event, followed by its details. */
export const fullText = (trace: Trace, event: EventIndex): string => describeEvent(trace, event).join(' ')
