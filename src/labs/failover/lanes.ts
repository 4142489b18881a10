// Builds the lanes of a failover: the writes, the leader, the records and the brokers.

import { groupBy } from '../../base/core/groupBy.ts'
import { finishTracks, Labels, TrackColumns } from '../../base/core/lanes/columns.ts'
import { recordsLabel } from '../../base/core/lanes/countLabel.ts'
import { detailed } from '../../base/core/lanes/label.ts'
import { withLabelRow } from '../../base/core/lanes/labelRow.ts'
import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import { lengthOf, type Range } from '../../base/core/range.ts'
import { capitalize, formatCount } from '../../base/core/text/grammar.ts'
import { rowsOfKind, timeOfRow, wordAt } from '../../base/core/trace/trace.ts'
import type { InitialView } from '../../base/runs/labEngine.ts'
import { NO_LEADER, PROCESS } from '../../simulation/cluster/trace/events.ts'
import { clientPeriods, foldClientPeriods } from '../shared/client/timers/periods.ts'
import { type BrokerState, brokerStatesOf } from './results/brokerStates.ts'
import { controllerStatesOf } from './results/controllerStates.ts'
import type { FailoverRun } from './results/failoverRun.ts'
import type { Outage } from './results/outages.ts'
import { formatLength, joinPeriods, longestOf } from './results/periods.ts'
import { zoneOf } from './scenario/zones.ts'
import { hasRollingRestart, stateLane } from './stateLane.ts'
import { brokerName, roundedCount } from './trace/rows.ts'

type Tracks = {
  readonly spans: TrackColumns
  readonly dots: TrackColumns
}

export function lane(
  run: FailoverRun,
  about: Pick<Lane, 'id' | 'name'> & Partial<Lane>,
  draw: (tracks: Tracks) => void,
): Lane {
  const labels = new Labels()
  const tracks = {
    spans: new TrackColumns('span', labels),
    dots: new TrackColumns('dot', labels),
  }
  draw(tracks)
  return {
    about: '',
    ...about,
    labels: labels.all,
    tracks: finishTracks([tracks.spans, tracks.dots], run.trace.until),
  }
}

/** A group without the lanes by node. */
export function partialFailoverLanes(run: FailoverRun): LaneGroup {
  const { input, trace } = run
  const ofProducer = foldClientPeriods(
    clientPeriods(trace, { ...input, world: { ...input.world, producer: input.producer } }, 'producer'),
  )
  const periods = [...(trace.periods ?? []), ...ofProducer].sort((a, b) => a.armedAt - b.armedAt)
  // The lengths of outages are the result, and folds would shrink the longest ones.
  return { toScale: true, periods, state: stateLane(run), lanes: [], isPartial: true }
}

export function failoverLanes(run: FailoverRun): LaneGroup {
  const { input, outages, longest } = run
  // The same partition as in the result.
  const partition = outages.length > 0 && longest ? longest.partition : run.partition
  const others = [...input.assignments.keys()].filter((each) => each !== partition)
  const about = others.length > 0 ? partitionName(run, partition) : ''
  return {
    ...partialFailoverLanes(run),
    isPartial: false,
    lanes: [
      writesLane(run, partition, { id: 'writes', name: 'Writes', about, role: 'summary', measures: ['outage'] }),
      withLabelRow(leaderLane(run), run.trace.until),
      ...(input.controllers
        ? [statesLane(run, { id: 'controller', name: 'Controller' }, controllerStatesOf(run))]
        : []),
      recordsLane(run),
      ...brokerLanes(run),
      ...others.map((other) =>
        writesLane(run, other, {
          id: `writes ${other}`,
          name: 'Writes',
          about: partitionName(run, other),
          role: 'detail',
        }),
      ),
    ],
  }
}

/** `partition 3`, or `partition 3 and 9 alike` for one that stands for several. */
export function partitionName({ input: { scale } }: FailoverRun, partition: number): string {
  const others = scale.partitions[partition] - 1
  return `partition ${partition}${others > 0 ? ` and ${others} similar` : ''}`
}

/** With more brokers or consumers than this, those of a zone that fail together, or not at all, share a lane. */
const MAX_SINGLE_LANES = 12

export type Member = {
  readonly index: number
  /** How many real ones it stands for. */
  readonly weight: number
  readonly hasFault: boolean
  readonly states: readonly BrokerState[]
}

/** The lanes of the brokers or the consumers. A group's lane shows the member with the most changes. `noun` is `broker` or `consumer`. */
export function memberLanes(
  run: FailoverRun,
  noun: string,
  members: readonly Member[],
  nameOf: (index: number) => string,
): Lane[] {
  const { zones } = run.input.workload
  const total = members.reduce((sum, { weight }) => sum + weight, 0)
  const keyOf = ({ index, hasFault, states }: Member): string | number =>
    total <= MAX_SINGLE_LANES
      ? index
      : [
          zoneOf(index, zones),
          ...(hasFault ? states.flatMap(({ at, tone }) => (tone === 'fault' ? at : [])).slice(0, 1) : ['healthy']),
        ].join()
  return [...groupBy(members, keyOf).values()].map((group) => {
    const [{ index, states }] = group.toSorted((a, b) => b.states.length - a.states.length)
    const count = Math.round(group.reduce((sum, { weight }) => sum + weight, 0))
    const about = {
      id: `${noun} ${index + 1}`,
      name: count > 1 ? formatCount(count, noun) : capitalize(nameOf(index)),
      about: [zones > 1 && `zone ${zoneOf(index, zones)}`, count > 1 && `such as ${nameOf(index)}`]
        .filter(Boolean)
        .join(', '),
      node: nameOf(index),
    }
    return statesLane(run, about, states)
  })
}

/** Of a partition that stands for several, those of the worst. */
function outagesIn({ outages }: FailoverRun, shown: number): Outage[] {
  const own = outages.filter(({ partition }) => partition === shown)
  const worst = longestOf(own)
  return own.filter(({ queue }) => queue === worst?.queue)
}

const writesLane = (run: FailoverRun, partition: number, about: Parameters<typeof lane>[1]): Lane =>
  lane(run, about, ({ spans }) => {
    const works = run.input.producer.config.acknowledged ? 'acknowledged' : 'sent'
    let [at, row] = [0, 0]
    for (const outage of outagesIn(run, partition)) {
      if (outage.from > at) spans.push(at, outage.from, 'healthy', works, row)
      row = outage.next?.ended ?? run.partsOf(outage).at(-1)?.startRow ?? 0
      spans.push(
        outage.from,
        outage.to,
        'pending',
        outage.next ? detailed(formatLength(outage), 'blocked') : 'blocked',
        row,
      )
      at = outage.to
    }
    if (at < run.trace.until) spans.push(at, run.trace.until, 'healthy', works, row)
  })

function leaderLane(run: FailoverRun): Lane {
  const periods = joinPeriods(run.periods[run.partition], ({ leader, state, broker }) =>
    leader === NO_LEADER ? `${state} ${broker}` : leader,
  )
  return lane(
    run,
    {
      id: 'leader',
      name: 'Leader',
      about: run.input.assignments.length > 1 ? partitionName(run, run.partition) : '',
      measures: ['leaderless'],
      // The lane of state has the leader too.
      role: 'detail',
    },
    ({ spans }) => {
      for (const period of periods) {
        const { from, to, leader, state, broker, startRow, endRow } = period
        const row = endRow < 0 ? startRow : endRow
        if (leader !== NO_LEADER) spans.push(from, to, 'leads', brokerName(run.trace, leader), startRow)
        else if (state === 'leader failed')
          spans.push(from, to, 'plain', detailed('not fenced yet', brokerName(run.trace, broker)), row)
        else spans.push(from, to, state === 'election' ? 'changing' : 'failed', state, row)
      }
    },
  )
}

/** One span for each series of records with the same problem, over the times of their send(). */
function recordsLane(run: FailoverRun): Lane {
  const { trace, records, lost, failed, duplicates, lossRow, input } = run
  const measures = ['lost', 'failed', 'duplicates', 'failedButWritten']
  const isEmpty = lost.length + failed.length + duplicates.length === 0
  const about = {
    id: 'records',
    name: 'Records',
    measures,
    ...(isEmpty && ({ role: 'detail', placeholder: 'none lost, failed or duplicated' } as const)),
  }
  const lostRows = new Set(lost)
  const series: { from: number; to: number; count: number; what: string; error: string; row: number }[] = []
  for (const record of records) {
    const copy = run.duplicateRowOf(record)
    const hasFailed = record.ended >= 0 && !record.isAcknowledged
    const isLost = lostRows.has(record.ended)
    if (!isLost && !hasFailed && copy < 0) continue
    const otherResult = hasFailed ? 'failed' : 'duplicated'
    const otherEvent = hasFailed ? record.ended : copy
    const what = isLost ? 'lost' : otherResult
    const error = what === 'failed' ? wordAt(trace, record.ended, 'outcome') : ''
    const [at, last] = [timeOfRow(trace, record.sent), series.at(-1)]
    const to = at + Math.ceil(input.workload.recordEvery)
    if (
      last?.what === what &&
      last.error === error &&
      at <= last.to + (trace.reduction ? (input.steps?.longest ?? 0) : 0)
    )
      Object.assign(last, { to, count: last.count + record.count })
    else
      series.push({
        from: Math.max(at, last?.to ?? 0),
        to,
        count: record.count,
        what,
        error,
        row: isLost ? lossRow : otherEvent,
      })
  }
  return lane(run, about, ({ spans, dots }) => {
    for (const row of new Set(duplicates))
      dots.push(timeOfRow(trace, row), timeOfRow(trace, row), 'collateral', 'a retry writes them again', row)
    const totals = new Map<string, number>()
    for (const { what, count } of series) totals.set(what, (totals.get(what) ?? 0) + count)
    for (const { from, to, count, what, error, row } of series)
      spans.push(
        from,
        to,
        what === 'duplicated' ? 'collateral' : 'failed',
        {
          name: `${recordsLabel(roundedCount(trace, count), roundedCount(trace, totals.get(what) ?? 0))} ${what}`,
          details: error ? [error] : [],
        },
        row,
      )
  })
}

function brokerLanes(run: FailoverRun): Lane[] {
  const members = run.input.brokers.map((index): Member => {
    const states = brokerStatesOf(run, index)
    return { index, weight: 1, states, hasFault: states.some(({ tone }) => tone === 'fault' || tone === 'changing') }
  })
  return memberLanes(run, 'broker', members, (broker) => brokerName(run.trace, broker))
}

export function statesLane(run: FailoverRun, about: Parameters<typeof lane>[1], states: readonly BrokerState[]): Lane {
  return lane(run, about, (tracks) => {
    for (const [n, { at, row, label, tone }] of states.entries()) {
      const to = states[n + 1]?.at ?? run.trace.until
      if (to > at) tracks.spans.push(at, to, tone, label, row)
    }
  })
}

/** The range of all outages, of the `gaps` in reading, of the first loss and of a whole rolling restart. */
export function initialViewOf(
  { trace, lossRow, input, ...run }: FailoverRun,
  gaps: readonly Range[] = [],
): InitialView | undefined {
  const outages = [...run.outages, ...gaps]
  const longest = longestOf(outages)
  if (!longest) return undefined
  const restarts = hasRollingRestart(input) ? rowsOfKind(trace, PROCESS).slice(-1) : []
  const rows = [lossRow, ...restarts].filter((row) => row >= 0)
  const times = [...outages.flatMap(({ from, to }) => [from, to]), ...rows.map((row) => timeOfRow(trace, row))]
  const [first, last] = [times.reduce((a, b) => Math.min(a, b)), times.reduce((a, b) => Math.max(a, b))]
  const pad = Math.max(Math.round((last - first) * 0.15), input.config.heartbeatInterval)
  const range = { from: Math.max(first - pad, 0), to: Math.min(last + pad, trace.until) }
  return { rank: lengthOf(longest), at: longest.from, ...range, counted: range }
}
