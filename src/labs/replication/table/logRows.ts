// The log and the role of each replica after each step, read from the trace.

import type { Machine } from '../../../analysis/results/machine.ts'
import type { LogCell, LogRow } from '../../../analysis/results/steps/stepTable.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  kindOf,
  restFieldsOf,
  subjectAt,
  type Trace,
} from '../../../base/core/trace/trace.ts'
import { STEP_MS } from '../../../simulation/replication/input/world.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { formatRecordIds } from '../../../simulation/replication/trace/names.ts'
import { replicaMachines } from '../results/machines.ts'
import { weightOf } from '../results/mainEvent.ts'
import { stepAt } from '../results/recordOutcomes.ts'

type Log = Pick<LogCell, 'records' | 'highWatermark' | 'removed'>

export function logRowsOf(trace: Trace, lastStep: number): LogRow[] {
  const epochs = new Map(
    eventsOfKind(trace, kind.RECORD_APPENDED).map((event) => [
      fieldOf(trace, event, 'record'),
      fieldOf(trace, event, 'epoch'),
    ]),
  )
  return replicaMachines(trace).map((machine, broker) => ({
    names: [`Log of ${letterOf(broker)}`, letterOf(broker)],
    cells: cellsOf(trace, machine, broker, lastStep).map((cell) => ({
      ...cell,
      description: describeCell(cell, epochs),
    })),
  }))
}

type Cell = Omit<LogCell, 'description'>

function cellsOf(trace: Trace, { steps: roles }: Machine, broker: number, lastStep: number): Cell[] {
  const own = [...Array(trace.eventCount).keys()].filter((event) => subjectAt(trace, event).host === broker)
  const byStep = groupBy(own, (event) => stepAt(trace, event))
  const cells: Cell[] = []
  for (let step = 0; step <= lastStep; step++) {
    const { records = [], highWatermark = 0, event: lastEvent = 0 } = cells.at(-1) ?? {}
    const events = byStep.get(step) ?? []
    const role = roles.findLast(({ at }) => at <= step * STEP_MS) ?? roles[0]
    const candidates = step > 0 && role.at === step * STEP_MS ? [role.event, ...events] : events
    cells.push({
      ...events.reduce((log: Log, event) => logAfter(trace, event, log), { records, highWatermark }),
      role: role.state,
      tone: role.tone,
      event: candidates.toSorted((a, b) => weightOf(trace, b) - weightOf(trace, a))[0] ?? lastEvent,
    })
  }
  return cells
}

function logAfter(trace: Trace, event: EventIndex, log: Log): Log {
  const what = kindOf(trace, event)
  switch (what) {
    case kind.RECORD_APPENDED:
      return { ...log, records: [...log.records, fieldOf(trace, event, 'record')] }
    case kind.REPLICA_FETCH:
      return { ...log, records: [...log.records, ...restFieldsOf(trace, event)] }
    case kind.LOG_CUT:
    case kind.LOG_LOST: {
      const gone = restFieldsOf(trace, event)
      const records = log.records.filter((id) => !gone.includes(id))
      const removed = {
        records: [...gone, ...(log.removed?.records ?? [])],
        verb: what === kind.LOG_CUT ? 'truncates' : 'loses',
      }
      return gone.length === 0 ? log : { records, highWatermark: Math.min(log.highWatermark, records.length), removed }
    }
    case kind.CRASHED:
      return { ...log, highWatermark: fieldOf(trace, event, 'mark') }
    case kind.FOLLOWER_MARK:
    case kind.LEADER_MARK:
      return { ...log, highWatermark: fieldOf(trace, event, 'to') }
    default:
      return log
  }
}

/** For example, `leader, has m0 of epoch 0, high watermark 1`. */
function describeCell({ role, records, highWatermark, removed }: Cell, epochs: ReadonlyMap<number, number>): string {
  const held = [...groupBy(records, (id) => epochs.get(id))].map(
    ([epoch, ids]) => `${formatRecordIds(ids)} of epoch ${epoch}`,
  )
  return [
    role,
    ...(removed ? [`${removed.verb} ${formatRecordIds(removed.records)}`] : []),
    held.length > 0 ? `has ${held.join(', ')}` : 'empty',
    `high watermark ${highWatermark}`,
  ].join(', ')
}
