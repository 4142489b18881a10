// The events of a partition that a story can tell. A step and what directly follows from it are one milestone.

import type { LabMilestone } from '../../../analysis/results/result.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  fieldOf,
  hasKind,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
} from '../../../base/core/trace/trace.ts'
import { BROKERS } from '../../../simulation/replication/brokerSet.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { formatBrokers, formatRecordIds, recordsAre } from '../../../simulation/replication/trace/names.ts'
import { partitionOutcomes } from '../results/recordOutcomes.ts'
import { sentence } from '../results/sentences.ts'
import { isrBefore } from './isr.ts'

const kindsByRole: readonly (readonly [LabMilestone['role'], readonly number[]])[] = [
  ['election', [kind.ELECTED]],
  ['harm', [kind.VISIBLE_LOST, kind.FAILED_AFTER_APPEND, kind.OFFLINE]],
  ['change', [kind.RESTARTED, kind.LOG_CUT, kind.WRITES_BLOCKED, kind.WRITES_GO_ON]],
]

export function milestoneOf(trace: Trace, event: EventIndex): LabMilestone | undefined {
  const broker = subjectAt(trace, event).name
  switch (kindOf(trace, event)) {
    case kind.CRASHED:
      return hasKind(trace, event + 1, kind.LOG_LOST) ? undefined : { role: 'fault' }
    case kind.LOG_LOST:
      return {
        role: 'fault',
        text: `${broker} crashes and loses ${formatRecordIds(restFieldsOf(trace, event))}, which it had not flushed to disk.`,
      }
    case kind.TOO_SLOW:
      return {
        role: 'expiry',
        text: `${broker} has not caught up within replica.lag.time.max.ms, so it leaves the ISR.`,
      }
    case kind.TOO_FAR_BEHIND:
      return {
        role: 'expiry',
        text: `${broker} lags by more than replica.lag.max.messages=${fieldOf(trace, event, 'limit')}, so it leaves the ISR.`,
      }
    case kind.IN_SYNC:
      return fieldOf(trace, event, 'joined') === NONE ? undefined : { role: 'change' }
    case kind.RECORD_APPENDED:
      return milestoneOfAppend(trace, event)
    case kind.WRITE_REFUSED:
      return {
        role: 'harm',
        text: `The ISR is ${formatBrokers(restFieldsOf(trace, event))}, so the leader rejects the write with NOT_ENOUGH_REPLICAS.`,
      }
    case kind.UNANSWERED:
      return {
        role: 'change',
        text: `${recordsAre(restFieldsOf(trace, event))} not acknowledged, so the producer can retry.`,
      }
    case kind.ACKNOWLEDGED:
      return { role: 'change', text: describeAcknowledgment(trace, event) }
    case kind.ACKED_LOST:
      return milestoneOfLoss(trace, event)
    default: {
      const role = kindsByRole.find(([, kinds]) => kinds.includes(kindOf(trace, event)))?.[0]
      return role && { role }
    }
  }
}

/** Returns a milestone only for a write that still waits at the end. The outcome of any other write has its own. */
function milestoneOfAppend(trace: Trace, event: EventIndex): LabMilestone | undefined {
  const { id, acked, failed, unknown } = partitionOutcomes(trace).records[fieldOf(trace, event, 'record')]
  if ((acked ?? failed ?? unknown) !== undefined) return undefined
  return { role: 'change', text: `${subjectAt(trace, event).name} appends m${id}, but does not acknowledge it yet.` }
}

/** Returns a loss together with the acknowledgment that it breaks. */
function milestoneOfLoss(trace: Trace, event: EventIndex): LabMilestone {
  const [id] = restFieldsOf(trace, event)
  const ackedEvent = partitionOutcomes(trace).records[id]?.acked
  if (ackedEvent === undefined) return { role: 'harm' }
  return { role: 'harm', companion: { event: ackedEvent, text: describeAcknowledgment(trace, ackedEvent) } }
}

function describeAcknowledgment(trace: Trace, event: EventIndex): string {
  const isr = isrBefore(trace, event)
  if (isr.length !== 1 || ruleOf(trace, event).id === 'sent-blindly') return sentence(trace, event)
  const others = formatList(BROKERS.filter((broker) => broker !== isr[0]).map(letterOf))
  const records = formatRecordIds(restFieldsOf(trace, event))
  return `${others} have left the ISR, so ${letterOf(isr[0])} alone acknowledges ${records}.`
}
