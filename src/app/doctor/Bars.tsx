// A configuration's timeouts as nested bars on one logarithmic scale.

import type { ReactElement } from 'react'
import { formatLimit } from '../../analysis/doctor/bars/parts.ts'
import type { Bar, BarGroup } from '../../analysis/doctor/report.ts'
import './bars.css'

const ticks = [
  { ms: 10, label: '10 ms' },
  { ms: 100, label: '100 ms' },
  { ms: 1000, label: '1 s' },
  { ms: 10_000, label: '10 s' },
  { ms: 60_000, label: '1 min' },
  { ms: 600_000, label: '10 min' },
]
/** The scale is fixed, so that only the edited bar moves. Longer bars fade out at its end. */
const SCALE_END_MS = 3_600_000

const positionOf = (ms = SCALE_END_MS): string =>
  `${100 * Math.min(1, Math.log(Math.max(1, ms)) / Math.log(SCALE_END_MS))}%`

type ListProps = { readonly bars: readonly Bar[]; readonly parent?: Bar }

function BarList({ bars, parent }: ListProps): ReactElement {
  return (
    <ul>
      {bars.map((bar) => (
        <li key={bar.label}>
          <div className="timeout-row" data-origin={bar.origin} data-conflict={bar.conflict && ''}>
            <span className="timeout-name">
              {bar.label} {bar.key && <code>{bar.key}</code>}
            </span>
            <span className="timeout-value">
              {(bar.origin === 'default' || bar.origin === 'adjusted') && <small>{bar.origin} </small>}
              {bar.ms === undefined ? 'no limit' : formatLimit(bar.ms)}
            </span>
            <span className="timeout-track" aria-hidden="true">
              <span
                className="timeout-bar"
                data-beyond={bar.ms === undefined || bar.ms > SCALE_END_MS ? '' : undefined}
                style={{ width: positionOf(bar.ms) }}
              />
              {(parent || bar.inside.length > 0) && <Limit ms={(parent ?? bar).ms} />}
            </span>
            {bar.conflict && <strong className="timeout-conflict">{bar.conflict}</strong>}
          </div>
          {bar.inside.length > 0 && <BarList bars={bar.inside} parent={bar} />}
        </li>
      ))}
    </ul>
  )
}

function Limit({ ms }: Pick<Bar, 'ms'>): ReactElement | undefined {
  if (ms === undefined || ms > SCALE_END_MS) return undefined
  return <span className="timeout-limit" style={{ left: positionOf(ms) }} />
}

export function Bars({ groups }: { readonly groups: readonly BarGroup[] }): ReactElement {
  return (
    <div className="timeout-bars">
      {groups.map(({ title, worstCase, bars }) => (
        <div key={title}>
          <p>
            <strong>{title}</strong> {worstCase}
          </p>
          <BarList bars={bars} />
        </div>
      ))}
      <div className="timeout-row" aria-hidden="true">
        <small className="timeout-legend">Logarithmic scale. Lines mark the outer timeout.</small>
        <span className="timeout-axis">
          {ticks.map(({ ms, label }) => (
            <small key={ms} style={{ left: positionOf(ms) }}>
              {label}
            </small>
          ))}
        </span>
      </div>
    </div>
  )
}
