// What the explanations of the Requests lab need to know about the record that a result is about.

import type { DrawnRun } from '../../../../analysis/results/explanations/table.ts'
import { sharesOf } from '../../../../analysis/results/waits/wait.ts'
import type { Range } from '../../../../base/core/range.ts'
import type { Rule } from '../../../../base/core/trace/rules.ts'
import { type EventIndex, hasKind, subjectAt, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'
import { SEND } from '../../../../simulation/client/trace/events.ts'
import type { WaitInterval } from '../../../shared/client/results/batchIntervals.ts'
import { recordIndexOf, recordLifetimeOf } from '../../../shared/client/results/recordIndex.ts'
import { recordIntervalsOf } from '../../../shared/client/results/recordIntervals.ts'
import { mainSetbackIn } from '../../explanations/episodes.ts'
import type { Setback } from '../../explanations/setbacks.ts'
import { chooseExplainedRecord } from '../headline/outcome.ts'
import { findLongestCall } from '../headline/readings.ts'
import { type DeliveryStatus, statusOf } from '../headline/records.ts'
import { endRule, responseErrorsOf } from '../results/recordEnds.ts'

export type RecordFacts = DrawnRun & {
  readonly record: number
  readonly status: DeliveryStatus
  /** The time that the measure is about: the life of the record, or the part of it in which send() blocks. */
  readonly wait: Range
  readonly intervals: readonly WaitInterval[]
  /** The longest interval of the kind that takes most of the wait. Undefined if the record does not wait at all. */
  readonly mainInterval: WaitInterval | undefined
  /** The SEND events of its requests. */
  readonly sendEvents: readonly EventIndex[]
  /** The errors with which brokers have answered them. */
  readonly errors: readonly string[]
  /** What ended it. Undefined if it is pending. */
  readonly ending: Rule | undefined
  /** The names of the brokers that it waits for. Undefined if any broker will do. */
  readonly neededBrokers: ReadonlySet<string> | undefined
  /** The problem with a connection that takes most of the wait. */
  readonly setback: Setback | undefined
}

/** Returns the facts about a record, by default the one that the measure is about. Returns undefined if the run has none. */
export function recordFactsOf(
  drawn: DrawnRun,
  record = chooseExplainedRecord(drawn.trace, drawn.scenario, drawn.measure),
): RecordFacts | undefined {
  const { trace, measure } = drawn
  if (record < 0) return undefined
  const { batch, ended, eventsOf } = recordIndexOf(trace)
  const wait = (measure === 'blocked' && blockedTimeOf(trace, record)) || recordLifetimeOf(trace, record)
  const intervals = recordIntervalsOf(trace, record).filter(({ from }) => from < wait.to)
  const batchEvents = eventsOf(batch[record])
  const sendEvents = batchEvents.filter((event) => hasKind(trace, event, SEND))
  const neededBrokers = neededBrokersOf(trace, intervals, sendEvents)
  return {
    ...drawn,
    record,
    status: statusOf(trace, record),
    wait,
    intervals,
    mainInterval: mainIntervalOf(intervals),
    sendEvents,
    errors: responseErrorsOf(trace, batchEvents),
    ending: ended[record] < 0 ? undefined : endRule(trace, ended[record]),
    neededBrokers,
    setback: mainSetbackIn(trace, wait, neededBrokers),
  }
}

/** Returns the time in which the send() of a record blocks, if that is the longest call. */
function blockedTimeOf(trace: Trace, record: number): Range | undefined {
  const call = findLongestCall(trace)
  if (call?.record !== record) return undefined
  const from = timeOf(trace, call.event)
  return { from, to: from + call.ms }
}

function mainIntervalOf(intervals: readonly WaitInterval[]): WaitInterval | undefined {
  const labeled = intervals.map((each) => ({ ...each, label: each.what === 'queued' ? each.rule.id : each.what }))
  return sharesOf(labeled, ({ label }) => label).at(0)
}

/** Returns the names of the brokers that the record waits for. Undefined if it mostly needs something that any broker can give. */
function neededBrokersOf(
  trace: Trace,
  intervals: readonly WaitInterval[],
  sendEvents: readonly EventIndex[],
): ReadonlySet<string> | undefined {
  const main = mainIntervalOf(intervals)
  if (main?.what !== 'in flight' && main?.what !== 'connection') return undefined
  const connectionEvents = intervals
    .filter(({ what, event }) => what === 'connection' && event >= 0)
    .map(({ event }) => event)
  return new Set([...sendEvents, ...connectionEvents].map((event) => subjectAt(trace, event).name))
}
