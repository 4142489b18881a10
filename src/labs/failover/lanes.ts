// Builds the lanes of a failover: the writes, the leader, the records and the brokers.

import { finishTracks, Labels, TrackColumns } from '../../base/core/lanes/columns.ts'
import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import type { Range } from '../../base/core/range.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../base/core/text/grammar.ts'
import { timeOfRow, wordAt } from '../../base/core/trace/trace.ts'
import type { InitialView } from '../../base/runs/labEngine.ts'
import type { BrokerState } from './results/brokerStates.ts'
import { brokerStatesOf } from './results/brokerStates.ts'
import { controllerStatesOf } from './results/controllerStates.ts'
import type { FailoverRun } from './results/failoverRun.ts'
import { expiredRequestsOf } from './results/failoverRun.ts'
import { formatLength, joinPeriods, lengthOf, longestOf } from './results/periods.ts'
import { timerOf } from './results/producerWaits.ts'
import { zoneOf } from './scenario/zones.ts'
import { NO_LEADER } from './trace/events.ts'
import { brokerName } from './trace/rows.ts'

type Tracks = { readonly spans: TrackColumns; readonly timers: TrackColumns }

export function lane(
  run: FailoverRun,
  about: Pick<Lane, 'id' | 'name'> & Partial<Lane>,
  draw: (tracks: Tracks) => void,
): Lane {
  const labels = new Labels()
  const tracks = { spans: new TrackColumns('span', labels), timers: new TrackColumns('bracket', labels) }
  draw(tracks)
  return {
    about: '',
    ...about,
    labels: labels.texts,
    tracks: finishTracks([tracks.timers, tracks.spans], run.trace.until),
  }
}

export function failoverLanes(run: FailoverRun): LaneGroup {
  const { input, partition } = run
  const others = [...input.assignments.keys()].filter((each) => each !== partition)
  const about = others.length > 0 ? `partition ${partition}` : ''
  return {
    // The lengths of outages are the result, and folds would shrink the longest ones.
    toScale: true,
    lanes: [
      writesLane(run, partition, { id: 'writes', name: 'Writes', about, role: 'summary', measures: ['outage'] }),
      leaderLane(run),
      ...(input.controllers
        ? [statesLane(run, { id: 'controller', name: 'Controller' }, controllerStatesOf(run))]
        : []),
      recordsLane(run),
      ...input.brokers.map((broker) => brokerLane(run, broker)),
      ...others.map((other) =>
        writesLane(run, other, { id: `writes ${other}`, name: 'Writes', about: `partition ${other}`, role: 'detail' }),
      ),
    ],
  }
}

const outagesIn = ({ outages }: FailoverRun, shown: number) => outages.filter(({ partition }) => partition === shown)

const writesLane = (run: FailoverRun, partition: number, about: Parameters<typeof lane>[1]): Lane =>
  lane(run, about, ({ spans }) => {
    const works = run.input.producer.config.acknowledged ? 'acknowledged' : 'sent'
    let [at, row] = [0, 0]
    for (const outage of outagesIn(run, partition)) {
      if (outage.from > at) spans.push(at, outage.from, 'healthy', works, row)
      row = outage.next?.ended ?? run.partsOf(outage).at(-1)?.startRow ?? 0
      spans.push(outage.from, outage.to, 'failed', `${outage.next ? `${formatLength(outage)} · ` : ''}blocked`, row)
      at = outage.to
    }
    if (at < run.trace.until) spans.push(at, run.trace.until, 'healthy', works, row)
  })

function leaderLane(run: FailoverRun): Lane {
  const periods = joinPeriods(run.periods[run.partition], ({ leader, state, broker }) =>
    leader === NO_LEADER ? `${state} ${broker}` : leader,
  )
  return lane(run, { id: 'leader', name: 'Leader', measures: ['leaderless'] }, ({ spans }) => {
    for (const period of periods) {
      const { from, to, leader, state, broker, startRow, endRow } = period
      const row = endRow < 0 ? startRow : endRow
      if (leader !== NO_LEADER) spans.push(from, to, 'leads', brokerName(run.trace, leader), startRow)
      else if (state === 'leader failed')
        spans.push(from, to, 'plain', `not fenced yet · ${brokerName(run.trace, broker)}`, row)
      else spans.push(from, to, state === 'election' ? 'seeks' : 'failed', state, row)
    }
  })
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
  const series: { from: number; to: number; count: number; what: string; row: number }[] = []
  for (const record of records) {
    const copy = run.duplicateRowOf(record)
    const hasFailed = record.ended >= 0 && !record.isAcknowledged
    const what = lostRows.has(record.ended)
      ? 'lost'
      : hasFailed
        ? `failed · ${wordAt(trace, record.ended, 'outcome')}`
        : copy >= 0 && 'duplicated'
    if (!what) continue
    const [at, last] = [timeOfRow(trace, record.sent), series.at(-1)]
    const to = at + input.workload.recordEvery
    if (last?.what === what && at <= last.to) Object.assign(last, { to, count: last.count + 1 })
    else
      series.push({
        from: Math.max(at, last?.to ?? 0),
        to,
        count: 1,
        what,
        row: what === 'lost' ? lossRow : hasFailed ? record.ended : copy,
      })
  }
  return lane(run, about, ({ spans, timers }) => {
    for (const wait of duplicates.length > 0 ? expiredRequestsOf(run) : []) {
      const { key, armedAt, deadline } = timerOf(trace, wait)
      timers.push(armedAt, deadline, 'setting', `${key} ${formatDuration(deadline - armedAt)}`, wait.endRow)
    }
    for (const { from, to, count, what, row } of series)
      spans.push(
        from,
        to,
        what === 'duplicated' ? 'collateral' : 'failed',
        `${formatCount(count, 'record')} ${what}`,
        row,
      )
  })
}

function brokerLane(run: FailoverRun, broker: number): Lane {
  const states = brokerStatesOf(run, broker)
  const { zones } = run.input.workload
  const hasFault = states.some(({ tone }) => tone === 'fault' || tone === 'seeks')
  const about = {
    id: `broker ${broker + 1}`,
    name: capitalize(brokerName(run.trace, broker)),
    about: zones > 1 ? `zone ${zoneOf(broker, zones)}` : '',
    role: hasFault ? 'minor' : 'detail',
  } as const
  return statesLane(run, about, states)
}

export function statesLane(run: FailoverRun, about: Parameters<typeof lane>[1], states: readonly BrokerState[]): Lane {
  return lane(run, about, ({ spans }) => {
    for (const [n, { at, row, label, tone }] of states.entries()) {
      const to = states[n + 1]?.at ?? run.trace.until
      if (to > at) spans.push(at, to, tone, label, row)
    }
  })
}

/** The range of all outages, of the `gaps` in reading and of the first loss. */
export function initialViewOf(
  { trace, lossRow, input, ...run }: FailoverRun,
  gaps: readonly Range[] = [],
): InitialView | undefined {
  const outages = [...run.outages, ...gaps]
  const longest = longestOf(outages)
  if (!longest) return undefined
  const times = [...outages.flatMap(({ from, to }) => [from, to]), ...(lossRow < 0 ? [] : [timeOfRow(trace, lossRow)])]
  const [first, last] = [times.reduce((a, b) => Math.min(a, b)), times.reduce((a, b) => Math.max(a, b))]
  const pad = Math.max(Math.round((last - first) * 0.15), input.config.heartbeatInterval)
  const range = { from: Math.max(first - pad, 0), to: Math.min(last + pad, trace.until) }
  return { rank: lengthOf(longest), at: longest.from, ...range, counted: range }
}
