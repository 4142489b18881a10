import { formatCount } from '../../../base/core/text/grammar.ts'
import { raftNodeName } from '../trace/queries.ts'
import { EventLink } from './EventLink.tsx'
import './margins.css'
import { useDeferredValue, useState } from 'react'
import { variantNamesOf } from '../../../analysis/results/headline/variantNames.ts'
import { type StoredRun, useAppState } from '../../../app/state/state.ts'
import { selectEvent } from '../../../app/state/view/view.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { fetchTimeouts } from '../results/elections.ts'
import { type FetchTimerReset, leadershipsOf, marginsOf, type NodeMargins, quorumHistory } from '../results/history.ts'
import { quorumWorldOf } from '../results/variantWorlds.ts'
import { Elections, ElectionTerms } from './Elections.tsx'
import { Formula } from './Formula.tsx'

/** Shows how close each fetch timer came to expiring, the conditions that explain it, and the elections. */
export default function MarginsPanel() {
  // Deferred so that the timeline renders first.
  const run = useDeferredValue(useAppState((state) => state.run))
  return run?.scenario.lab === 'quorum' ? <RunMargins run={run} /> : null
}

function RunMargins({ run }: { readonly run: StoredRun }) {
  const [table, setTable] = useState(false)
  return (
    <div className="margins">
      <div className="margins-intro">
        <p>The margin is the time left on a follower’s fetch timer when a Fetch succeeds.</p>
        <button type="button" aria-pressed={table} onClick={() => setTable(!table)}>
          Show as a table
        </button>
      </div>
      {variantNamesOf(run.scenario).map((name, variant) => {
        const trace = run.traces[variant]
        if (!trace) return null
        const world = quorumWorldOf(run.scenario, variant)
        return (
          <section key={variant} className="margins-of" aria-label={`Margins and elections, ${name}`}>
            <h3>{name}</h3>
            <VariantMargins variant={variant} trace={trace} world={world} table={table} />
          </section>
        )
      })}
      <ElectionTerms />
    </div>
  )
}

type VariantProps = { readonly variant: number; readonly trace: Trace; readonly world: QuorumWorld }

function VariantMargins({ variant, trace, world, table }: VariantProps & { readonly table: boolean }) {
  const leaders = new Set(leadershipsOf(quorumHistory(trace)).map(({ node }) => node))
  const ranOut = new Set(fetchTimeouts(trace).map(({ node }) => node))
  // A node that was leader for the whole run has no fetch timer.
  const all = marginsOf(trace, [...world.voters, ...world.observers]).filter(
    ({ node, resets }) => resets.length > 0 || ranOut.has(node) || !leaders.has(node),
  )
  return (
    <>
      {table ? (
        <MarginTable variant={variant} trace={trace} all={all} />
      ) : (
        <div className="margin-charts">
          {all.map((margins) => (
            <Chart key={margins.node} margins={margins} variant={variant} trace={trace} world={world} />
          ))}
        </div>
      )}
      <Formula variant={variant} trace={trace} world={world} />
      <Elections variant={variant} trace={trace} world={world} />
    </>
  )
}

type ChartProps = VariantProps & { readonly margins: NodeMargins }

/** Plots the time left at each successful fetch. The y axis runs from 0 to the fetch timeout. */
function Chart({ margins, variant, trace, world }: ChartProps) {
  const { node, resets, least } = margins
  const name = raftNodeName(trace, node)
  const whole = Math.max(world.config.fetchTimeout, 1)
  const until = Math.max(trace.until, 1)
  const place = (at: number, left: number) => ({ left: `${(at / until) * 100}%`, bottom: `${(left / whole) * 100}%` })
  const ranOut = fetchTimeouts(trace).filter((interval) => interval.node === node)
  return (
    <div className="margin-chart">
      <p>
        <span>
          {name}
          {world.observers.includes(node) && <span className="quiet"> observer</span>}
        </span>
        <SmallestMargin least={least} variant={variant} name={name} />
      </p>
      <div className="margin-plot">
        <svg
          viewBox="0 0 1000 100"
          preserveAspectRatio="none"
          role="img"
          aria-label={chartAriaLabel(margins, name, ranOut.length)}
        >
          <path d={pathOf(resets, until, whole)} />
        </svg>
        <span className="whole" aria-hidden="true">
          Fetch timeout {formatMillis(world.config.fetchTimeout)}
        </span>
        {least && (
          <button
            type="button"
            style={place(least.at, least.left)}
            aria-label={`Smallest margin of ${name}: ${formatMillis(least.left)}`}
            title={`${formatMillis(least.left)} left at ${formatMillis(least.at)}`}
            onClick={() => selectEvent(variant, least.event)}
          >
            ○
          </button>
        )}
        {ranOut.slice(0, MAX_MARKS).map(({ at, event }) => (
          <button
            key={event}
            type="button"
            className="ran-out"
            style={place(at, 0)}
            aria-label={`The fetch timer of ${name} expires at ${formatMillis(at)}`}
            title={`The fetch timer expires at ${formatMillis(at)}`}
            onClick={() => selectEvent(variant, event)}
          >
            ✕
          </button>
        ))}
      </div>
    </div>
  )
}

/** More marks would overlap. */
const MAX_MARKS = 24

type SmallestMarginProps = {
  readonly least: FetchTimerReset | undefined
  readonly variant: number
  readonly name: string
}

function SmallestMargin({ least, variant, name }: SmallestMarginProps) {
  if (!least) return <span className="quiet">No successful Fetch</span>
  return (
    <button
      type="button"
      className="link"
      aria-label={`${formatMillis(least.left)} margin at ${formatMillis(least.at)}, ${name}`}
      onClick={() => selectEvent(variant, least.event)}
    >
      {formatMillis(least.left)} margin at {formatMillis(least.at)}
    </button>
  )
}

const chartAriaLabel = ({ resets, least }: NodeMargins, name: string, ranOut: number): string => {
  const smallest = least ? ` The smallest margin is ${formatMillis(least.left)}.` : ''
  return `${name} has ${formatCount(resets.length, 'successful Fetch request')} and ${formatCount(ranOut, 'fetch timeout')}.${smallest}`
}

/** Each column of a chart shows only its smallest margin. */
const COLUMNS = 200

/** A vertical line from 0 to the margin, for each column that has a fetch. */
function pathOf(resets: readonly FetchTimerReset[], until: number, whole: number): string {
  const tightest = new Map<number, number>()
  for (const { at, left } of resets) {
    const column = Math.floor((at / until) * COLUMNS)
    tightest.set(column, Math.min(tightest.get(column) ?? left, left))
  }
  const x = (column: number): string => ((column / COLUMNS) * 1000).toFixed(0)
  return [...tightest].map(([column, left]) => `M${x(column)} 100V${(100 - (left / whole) * 100).toFixed(1)}`).join('')
}

type TableProps = { readonly variant: number; readonly trace: Trace; readonly all: readonly NodeMargins[] }

/** The maximum number of fetches listed per node. */
const MAX_ROWS = 200

function MarginTable({ variant, trace, all }: TableProps) {
  return (
    <table className="lab-table">
      <caption className="unseen">The margin at each successful Fetch</caption>
      <thead>
        <tr>
          <th scope="col">Node</th>
          <th scope="col">Time (ms)</th>
          <th scope="col">Margin (ms)</th>
        </tr>
      </thead>
      {all.map(({ node, resets, least }) => (
        <tbody key={node}>
          {resets.length === 0 && (
            <tr>
              <th scope="row">{raftNodeName(trace, node)}</th>
              <td colSpan={2}>No successful Fetch</td>
            </tr>
          )}
          {resets.slice(0, MAX_ROWS).map(({ event, at, left }) => (
            <tr key={event}>
              <th scope="row">{raftNodeName(trace, node)}</th>
              <td className="mono">{formatNumber(at)}</td>
              <td className="mono">
                <EventLink variant={variant} event={event}>
                  {formatNumber(left)}
                  {event === least?.event && ' (smallest)'}
                </EventLink>
              </td>
            </tr>
          ))}
          {resets.length > MAX_ROWS && (
            <tr>
              <td colSpan={3}>and {formatNumber(resets.length - MAX_ROWS)} more</td>
            </tr>
          )}
        </tbody>
      ))}
    </table>
  )
}
