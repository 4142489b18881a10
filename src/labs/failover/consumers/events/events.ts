// Explains the events of a run with consumers.

import type { LabEvents } from '../../../../analysis/results/labModel.ts'
import type { CauseLink } from '../../../../analysis/results/result.ts'
import type { Sequence, SequenceMessage } from '../../../../analysis/results/sequence.ts'
import { FAULT } from '../../../../base/core/trace/eventKinds.ts'
import {
  fieldOf,
  hasKind,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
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

const chainOf = (trace: Trace, row: number): readonly CauseLink[] =>
  causesWith(textOfEvent, (rule) => failoverRuleText(trace, rule))(trace, row)

/** A longer chain keeps its latest links and its origin. */
const MAX_LINKS = 12

/** The end of a gap is explained by the events that end its parts. */
const causes: LabEvents['causes'] = (trace, row, scenario, variant) => {
  if (!isGroupEvent(trace, row)) return events.causes(trace, row, scenario, variant)
  const run = readRunOf(trace, scenario, variant)
  const gap = run.gaps.find((each) => each.row === row)
  const chain = chainOf(trace, row)
  if (!gap) return chain
  const linksOf = ({ kind, startRow, endRow }: ReadPart): readonly CauseLink[] => {
    if (['reading', 'request', 'backoff', 'backlog'].includes(kind) || endRow < 0) return []
    return kind === 'producer waits'
      ? chainOf(trace, endRow).slice(0, 1)
      : [...chainOf(trace, endRow), ...chainOf(trace, startRow)]
  }
  const byRow = new Map(
    readPartsOf(run, gap)
      .flatMap(linksOf)
      .map((link) => [link.row, link]),
  )
  const links = [...byRow.values()]
    .filter((link) => link.row > 0 && link.row < row && ![READS, ROLE].includes(kindOf(trace, link.row)))
    .sort((a, b) => b.row - a.row)
  const origin = links.findLast((link) => hasKind(trace, link.row, FAULT)) ?? chain[chain.length - 1]
  return [chain[0], ...links.filter((link) => link.row > origin.row).slice(0, MAX_LINKS), origin]
}

const decided: LabEvents['decided'] = (trace, row, scenario, variant) => {
  if (!isGroupEvent(trace, row)) return events.decided(trace, row, scenario, variant)
  const timeout = timeoutBehind(trace, row)
  const rule = ruleOf(trace, timeout < 0 ? row : timeout)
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
  for (let row = 0; row < trace.rows; row++) {
    const [kind, subject, at] = [kindOf(trace, row), subjectOf(trace, row), timeOfRow(trace, row)]
    if (kind === REQUEST)
      messages.push({ at, row, from: subject, to: coordinator, api: wordAt(trace, row, 'api'), kind: 'request' })
    else if (kind === RESPONSE)
      messages.push({
        at,
        row,
        from: coordinator,
        to: subject,
        api: wordAt(trace, row, 'api'),
        kind: 'response',
      })
    else if (notedKinds.has(kind) && at > 0) notes.push({ row, over: subject })
    if (kind === WAIT_EXPIRED) messages.push(unansweredRequestOf(trace, row))
  }
  for (const list of [messages, notes]) list.sort((a, b) => a.row - b.row)
  return { ...ofCluster, messages, notes }
}

/** A consumer's request has a row only when it times out. */
function unansweredRequestOf(trace: Trace, row: number): SequenceMessage {
  const api = wordAt(trace, row, 'api')
  return {
    at: timeOfRow(trace, row) - fieldOf(trace, row, 'waited'),
    row,
    from: subjectOf(trace, row),
    to: trace.subjects.findIndex(({ kind, host }) => kind === 'broker' && host === fieldOf(trace, row, 'broker')),
    ...(api === 'setup' ? { api: 'SYN', kind: 'tcp' } : { api: apiLabel(api), kind: 'request' }),
    detail: 'no response',
  }
}

export const groupEvents: TraceEvents = {
  sentence: (trace, row) => textOfEvent(trace, row).filter(Boolean).join(' '),
  causes,
  decided,
  sequence: groupSequence,
}

export type TraceEvents = Required<Pick<LabEvents, 'sentence' | 'causes' | 'decided' | 'sequence'>>
