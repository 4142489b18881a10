// The words for how a setting or a behavior acts on a record or a call.

import type { Statement } from '../../../../analysis/results/analysis.ts'
import type { LabModel } from '../../../../analysis/results/labModel.ts'
import { sharesOf } from '../../../../analysis/results/waits/wait.ts'
import { formatDuration, formatResultDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import type { TextPiece } from '../../../../base/core/text/richText.ts'
import { rules } from '../../../../base/core/trace/rules.ts'
import { eventsOfKind, ruleOf, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { LOST } from '../../../../simulation/client/trace/events.ts'
import { HELD_BY_EARLIER_BATCH, RETRIES_EXHAUSTED } from '../../../../simulation/client/trace/producerRules.ts'
import { ONE_REQUEST_AT_A_TIME, UNBOUNDED_WAIT } from '../../../../simulation/client/trace/rules.ts'
import { formatSettingAsCode, settingInForce, withMaximumKey } from '../../../shared/client/events/settingValue.ts'
import { isSysctl } from '../../../shared/client/events/sysctlValue.ts'
import { connectionAttemptsIn } from '../../../shared/client/results/connectionAttempts.ts'
import { followsIdleDrop } from '../../../shared/client/results/idleDrop.ts'
import { lacksProducerId } from '../../../shared/client/results/producerId.ts'
import { recordIndexOf } from '../../../shared/client/results/recordIndex.ts'
import { recordIntervalsOf } from '../../../shared/client/results/recordIntervals.ts'
import { clientTimers } from '../../../shared/client/timers/timers.ts'
import { IDLE_DROP } from '../../explanations/setbackSentences.ts'
import { NO_TIMEOUT } from '../../explanations/timeouts.ts'
import { firstRebootstrapEvent } from '../../results/analysis.ts'
import {
  aboutAddresses,
  aboutDnsCache,
  aboutEndedAttempts,
  aboutFirstBroker,
  aboutSlowCluster,
} from '../../results/statements.ts'
import { describeWaitForRecords, FORCED_CLOSE } from '../explanations/calls.ts'
import {
  describeDuplicate,
  describeIgnoredRetry,
  describeSingleRetry,
  UNACKNOWLEDGED,
} from '../explanations/deliveries.ts'
import { describeErrorResponse } from '../explanations/obstacles.ts'
import { describeCallLimit } from '../results/apiCall.ts'
import type { BlockingCall } from '../results/blockingCalls.ts'
import { lastQueuedReadAt } from '../results/brokerQueue.ts'
import { aboutKeptConnection } from '../results/incidents.ts'
import { attemptCountOf, describeRecordEnd, endRule, responseErrorsOf } from '../results/recordEnds.ts'
import { waitsOf } from '../results/waits.ts'
import { consumerCallsOf } from '../scenario/editCalls.ts'
import { type CallerOutcome, chooseExplainedRecord, readCallerOutcome } from './outcome.ts'
import { statusOf } from './records.ts'

const REQUEST_TIMEOUT = 'request.timeout.ms'

/** A run, and the record to explain, which is -1 if there is none. */
type Explained = CallerOutcome & { readonly scenario: Scenario; readonly trace: Trace }

export const statements: LabModel['statements'] = (trace, scenario, measure) => {
  const outcome = readCallerOutcome(trace, scenario)
  const record = chooseExplainedRecord(trace, scenario, measure)
  const run = { ...outcome, record, scenario, trace }
  const calls =
    measure === 'blocked'
      ? outcome.calls.toSorted((a, b) => b.ms - a.ms).slice(0, 1)
      : outcome.calls.filter(({ isForced }) => isForced)
  const isUnbounded =
    !settingInForce(scenario, 0, REQUEST_TIMEOUT) ||
    waitsOf(trace, clientTimers(scenario, 0)).at(0)?.parts.at(-1)?.rule === rules[UNBOUNDED_WAIT]
  return [
    ...aboutSlowCluster(scenario),
    ...aboutDnsCache(trace, scenario),
    ...calls.flatMap((call) => aboutCall(run, call)),
    ...aboutIdleDrop(run),
    ...aboutKeptConnection(trace, scenario),
    ...aboutEnd(run, measure),
    ...aboutWaits(run, measure),
    ...aboutEndedAttempts(trace, scenario),
    ...aboutAddresses(
      trace,
      scenario,
      connectionAttemptsIn(trace, trace.eventCount),
      firstRebootstrapEvent(trace, trace.eventCount),
    ),
    ...aboutFirstBroker(trace),
    ...(isUnbounded ? [{ suspects: [], about: ['unbounded'] as const, text: [NO_TIMEOUT] }] : []),
  ]
}

const valueIn = ({ scenario }: Explained, key = ''): TextPiece => formatSettingAsCode(scenario, 0, key)

/** A record that is sent into a connection that was dropped. The trace shows the drop only as the cause of a loss. */
function aboutIdleDrop(run: Explained): Statement[] {
  const { trace, record } = run
  const losses = eventsOfKind(trace, LOST).filter((event) => followsIdleDrop(trace, event))
  if (record < 0 || losses.length === 0) return []
  const key = recordIntervalsOf(trace, record).find(
    ({ from, to, rule }) =>
      rule.setting && losses.some((event) => from <= timeOf(trace, event) && timeOf(trace, event) < to),
  )?.rule.setting
  if (!key) return []
  const wait = isSysctl(key)
    ? ['The producer waits until the kernel gives up (', valueIn(run, key), ').']
    : ['The producer waits until ', valueIn(run, key), ' expires.']
  return [{ suspects: [key], about: ['faults'], text: [IDLE_DROP, ' ', ...wait] }]
}

function aboutEnd(run: Explained, measure: string): Statement[] {
  const { scenario, trace, record, records, apiCall, status } = run
  if (apiCall) {
    const limit = describeCallLimit(scenario, trace, 0)
    return status === 'ok'
      ? []
      : [
          {
            suspects: [
              ...limit.suspects,
              'call.timeout',
              ...consumerCallsOf(scenario).map((_, n) => `call.${n + 1}.timeout`),
            ],
            about: ['faults'],
            text: limit.text,
          },
        ]
  }
  switch (records[record]) {
    case undefined:
      return [
        {
          suspects: [],
          text: [
            scenario.world.workload.kind === 'produce'
              ? 'The application does not send a record during the run.'
              : 'The application does not make a blocking call during the run.',
          ],
        },
      ]
    case 'ok': {
      const { knownAgain, batch } = recordIndexOf(trace)
      return knownAgain[batch[record]] >= 0
        ? [{ suspects: ['enable.idempotence'], text: describeIgnoredRetry(scenario) }]
        : []
    }
    case 'duplicated': {
      const hasIdempotence = settingInForce(scenario, 0, 'enable.idempotence') !== undefined
      const [first] = recordIntervalsOf(trace, record).filter(({ what }) => what === 'in flight')
      const hasTimedOut = first?.rule.setting === REQUEST_TIMEOUT
      const why = hasIdempotence ? 'enable.idempotence' : 'retries'
      return [
        {
          suspects: [...(hasTimedOut ? [REQUEST_TIMEOUT] : []), why, 'retries'],
          about: measure === 'duplicated' ? ['faults'] : [],
          text: describeDuplicate(scenario, hasTimedOut),
        },
      ]
    }
    case 'unwritten':
      return [{ suspects: ['acks'], about: ['faults'], text: UNACKNOWLEDGED }]
    default:
      return [withBrokerQueue(run, aboutFailure(run))]
  }
}

/** Adds the broker's queue to the statement about a failure, if requests still wait at the broker at that time. */
function withBrokerQueue({ scenario, trace, record }: Explained, failure: Statement): Statement {
  const { service } = scenario.world
  const ended = recordIndexOf(trace).ended[record]
  if (ended < 0 || lastQueuedReadAt(trace, service, ended) <= timeOf(trace, ended)) return failure
  const queue = `The broker serves one request at a time, and needs ${formatDuration(service)} for each. `
  return {
    ...failure,
    suspects: [...failure.suspects, 'service'],
    text: [queue, ...failure.text],
  }
}

function aboutFailure(run: Explained): Statement {
  const { scenario, trace, record } = run
  const { ended, batch, eventsOf, memory } = recordIndexOf(trace)
  const rule = ended[record] < 0 ? undefined : endRule(trace, ended[record])
  const { suspects, text: end } = describeRecordEnd(scenario, trace, 0, record)
  const errors = responseErrorsOf(trace, eventsOf(batch[record]))
  const error = errors.at(-1)
  if (
    error &&
    rule?.setting === 'delivery.timeout.ms' &&
    errors.filter((each) => each === error).length >= attemptCountOf(trace, record) - 1
  )
    return {
      suspects: [rule.setting],
      about: ['faults'],
      text: [describeErrorResponse(error), ' ', ...end],
    }
  if (rule !== rules[RETRIES_EXHAUSTED])
    return {
      suspects: [
        ...suspects,
        'producer.batchExpiry',
        ...(lacksProducerId(trace) ? ['enable.idempotence'] : []),
        ...(memory[record] >= 0 ? ['buffer.memory'] : []),
      ],
      about: ['faults'],
      text: end,
    }
  // `retries` alone does not say why or when a record fails.
  if (error) return { suspects: [...suspects], about: ['faults'], text: [describeErrorResponse(error), ' ', ...end] }
  const last = recordIntervalsOf(trace, record).findLast(({ what }) => what === 'in flight')
  const setting = last?.rule.setting
  if (setting === undefined)
    return { suspects: [...suspects], about: ['faults'], text: ['The connection fails. ', ...end] }
  const request = describeFailedRequest(setting, valueIn(run, setting), last?.collateralOf !== undefined)
  return { suspects: [setting, ...suspects], about: ['faults'], text: [...request, ' ', ...end] }
}

/** `isCollateral`: the timeout of another request closes the connection. */
function describeFailedRequest(key: string, setting: TextPiece, isCollateral: boolean): TextPiece[] {
  if (isCollateral) return ['An earlier request times out (', setting, '), so all requests on its connection fail.']
  if (key.endsWith('.ms')) return ['The request times out after ', setting, '.']
  return ['The kernel gives up on the connection (', setting, ').']
}

function aboutWaits(run: Explained, measure: string): Statement[] {
  const waits = waitsOf(run.trace, clientTimers(run.scenario, 0))
  const wait = waits.find((each) => each.measure === measure) ?? waits.at(0)
  const record = wait?.isOfCount ? 'first failed record' : 'record'
  const whoWaits = wait?.measure === 'blocked' ? 'call' : record
  return sharesOf(wait?.parts ?? []).flatMap((share) => {
    if (share.rule === rules[HELD_BY_EARLIER_BATCH])
      return {
        suspects: ['enable.idempotence'],
        text: describeSingleRetry(run.scenario),
      }
    const preposition = share.isBacklog ? 'behind' : 'for'
    const clause = `the ${whoWaits} waits ${formatResultDuration(share.total)} ${preposition} ${share.label}`
    if (share.rule === rules[ONE_REQUEST_AT_A_TIME]) return { suspects: ['service'], text: [clause] }
    const key = share.rule.setting
    if (!key) return []
    return { suspects: withMaximumKey(key), text: [`${clause} (`, valueIn(run, key), ')'] }
  })
}

function aboutCall(run: Explained, call: BlockingCall): Statement[] {
  const { scenario, trace, record, records } = run
  if (call.isForced) {
    const ids =
      scenario.world.workload.kind === 'produce'
        ? scenario.world.workload.calls.map((_, n) => `call.${n + 1}.timeout`)
        : []
    return [
      {
        suspects: [...ids, 'producer.boundedClose'],
        about: ['faults'],
        text: [FORCED_CLOSE],
      },
    ]
  }
  if (call.name === 'partitionsFor()') {
    const setting = call.outcome === 'throws' ? ruleOf(trace, call.end).setting : undefined
    return setting
      ? [{ suspects: [setting], text: ['partitionsFor() gives up after ', valueIn(run, setting), '.'] }]
      : []
  }
  const { called, ended } = recordIndexOf(trace)
  const wasPending = called[record] < call.event && (ended[record] < 0 || ended[record] > call.event)
  if (!wasPending || records[record] !== (call.outcome === 'blocks' ? 'pending' : 'failed')) return []
  const end = describeRecordEnd(scenario, trace, 0, record)
  return [
    { suspects: [...end.suspects], about: ['faults'], text: [describeWaitForRecords(call.name), ' ', ...end.text] },
  ]
}

/** Sending a failed record again would duplicate it if it is in the log. */
export function describeFailedInLog(trace: Trace): string | undefined {
  const { batch, written } = recordIndexOf(trace)
  const { length } = batch.filter((each, record) => statusOf(trace, record) === 'failed' && written[each] >= 0)
  return length > 0 ? `${formatCount(length, 'failed record')} ${length === 1 ? 'is' : 'are'} in the log.` : undefined
}
