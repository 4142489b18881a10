// Explains the events of a run with consumers.

import type { LabEvents } from '../../../../analysis/results/labModel.ts'
import type { CauseLink } from '../../../../analysis/results/result.ts'
import type { Sequence, SequenceMessage } from '../../../../analysis/results/sequence.ts'
import { FAULT } from '../../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  fieldOf,
  hasKind,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { consumerKey } from '../../../../base/kafka/settings/consumerKeys.ts'
import {
  COORDINATOR_MOVED,
  LEADER_FOUND,
  READS,
  REMOVED_BY_REPLACED,
  WAIT_EXPIRED,
} from '../../../../simulation/cluster/trace/consumerEvents.ts'
import { ROLE } from '../../../../simulation/cluster/trace/events.ts'
import { keyInForce } from '../../../../simulation/group/input/settingKeys.ts'
import {
  ASSIGNED,
  COMMIT_FAILED,
  REMOVED,
  REQUEST,
  RESPONSE,
  SESSION_LOST,
} from '../../../../simulation/group/trace/events.ts'
import { apiLabel } from '../../../shared/client/events/messageType.ts'
import { addRuleTexts } from '../../../shared/client/trace/ruleTexts.ts'
import { causesWith } from '../../../shared/group/events/causes.ts'
import { timeoutBehind } from '../../../shared/group/events/membershipEnd.ts'
import { groupRuleTexts } from '../../../shared/group/trace/ruleTexts.ts'
import { decidingFactorOf } from '../../events/decidingFactor.ts'
import { events } from '../../events/events.ts'
import { failoverRuleText } from '../../events/librdkafkaRuleTexts.ts'
import { sequence } from '../../events/sequence.ts'
import { compileWithGroup } from '../compile.ts'
import { readPartsOf } from '../results/parts.ts'
import type { ReadPart } from '../results/readPeriods.ts'
import { readRunOf } from '../results/variantRun.ts'
import { consumerRuleTexts } from './ruleTexts.ts'
import { isGroupEvent, textOfEvent } from './sentences.ts'

// The page runs no simulation, so nothing else declares these rules in it.
import '../../../../simulation/cluster/trace/consumerRules.ts'

addRuleTexts({ ...groupRuleTexts, ...consumerRuleTexts })

const chainOf = (trace: Trace, event: EventIndex): readonly CauseLink[] =>
  causesWith(textOfEvent, (rule) => failoverRuleText(trace, rule))(trace, event)

/** A longer chain keeps its latest links and its origin. */
const MAX_LINKS = 12

/** The end of a gap is explained by the events that end its parts. */
const causes: LabEvents['causes'] = (trace, event, scenario, variant) => {
  if (!isGroupEvent(trace, event)) return events.causes(trace, event, scenario, variant)
  const run = readRunOf(trace, scenario, variant)
  const gap = run.gaps.find((each) => each.event === event)
  const chain = chainOf(trace, event)
  if (!gap) return chain
  const linksOf = ({ kind, startEvent, endEvent }: ReadPart): readonly CauseLink[] => {
    if (['reading', 'request', 'backoff', 'backlog'].includes(kind) || endEvent < 0) return []
    return kind === 'producer waits'
      ? chainOf(trace, endEvent).slice(0, 1)
      : [...chainOf(trace, endEvent), ...chainOf(trace, startEvent)]
  }
  const byEvent = new Map(
    readPartsOf(run, gap)
      .flatMap(linksOf)
      .map((link) => [link.event, link]),
  )
  const links = [...byEvent.values()]
    .filter((link) => link.event > 0 && link.event < event && ![READS, ROLE].includes(kindOf(trace, link.event)))
    .sort((a, b) => b.event - a.event)
  const origin = links.findLast((link) => hasKind(trace, link.event, FAULT)) ?? chain[chain.length - 1]
  return [chain[0], ...links.filter((link) => link.event > origin.event).slice(0, MAX_LINKS), origin]
}

const decided: LabEvents['decided'] = (trace, event, scenario, variant) => {
  if (!isGroupEvent(trace, event)) return events.decided(trace, event, scenario, variant)
  const timeout = timeoutBehind(trace, event)
  const rule = ruleOf(trace, timeout < 0 ? event : timeout)
  const { world } = compileWithGroup(scenario, variant).group
  return decidingFactorOf(
    rule.setting ? { ...rule, setting: consumerKey(keyInForce(rule.setting, world)) } : rule,
    scenario,
    variant,
  )
}

const notedKinds = new Set([
  WAIT_EXPIRED,
  LEADER_FOUND,
  COORDINATOR_MOVED,
  REMOVED,
  REMOVED_BY_REPLACED,
  ASSIGNED,
  COMMIT_FAILED,
  SESSION_LOST,
])

function groupSequence(trace: Trace): Sequence {
  const ofCluster = sequence(trace)
  const [messages, notes] = [[...ofCluster.messages], [...ofCluster.notes]]
  const coordinator = trace.subjects.findIndex(({ kind }) => kind === 'node')
  for (let event = 0; event < trace.eventCount; event++) {
    const [kind, subject, at] = [kindOf(trace, event), subjectOf(trace, event), timeOf(trace, event)]
    if (kind === REQUEST)
      messages.push({ at, event, from: subject, to: coordinator, api: wordAt(trace, event, 'api'), kind: 'request' })
    else if (kind === RESPONSE)
      messages.push({
        at,
        event,
        from: coordinator,
        to: subject,
        api: wordAt(trace, event, 'api'),
        kind: 'response',
      })
    else if (notedKinds.has(kind) && at > 0) notes.push({ event, over: subject })
    if (kind === WAIT_EXPIRED) messages.push(unansweredRequestOf(trace, event))
  }
  for (const list of [messages, notes]) list.sort((a, b) => a.event - b.event)
  return { ...ofCluster, messages, notes }
}

/** A consumer's request has an event only when it times out. */
function unansweredRequestOf(trace: Trace, event: EventIndex): SequenceMessage {
  const api = wordAt(trace, event, 'api')
  return {
    at: timeOf(trace, event) - fieldOf(trace, event, 'waited'),
    event,
    from: subjectOf(trace, event),
    to: trace.subjects.findIndex(({ kind, host }) => kind === 'broker' && host === fieldOf(trace, event, 'broker')),
    ...(api === 'setup' ? { api: 'SYN', kind: 'tcp' } : { api: apiLabel(api), kind: 'request' }),
    detail: 'no response',
  }
}

export const groupEvents: TraceEvents = {
  sentence: (trace, event) => textOfEvent(trace, event).filter(Boolean).join(' '),
  causes,
  decided,
  sequence: groupSequence,
}

export type TraceEvents = Required<Pick<LabEvents, 'sentence' | 'causes' | 'decided' | 'sequence'>>
