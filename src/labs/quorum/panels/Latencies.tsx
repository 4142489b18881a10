// The latency of each link, as a table.

import { type ReactNode, useState } from 'react'
import { InputField } from '../../../app/controls/InputField.tsx'
import { edit } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { hostName } from '../../../base/scenario/faultFields.ts'
import { quorumOf, setQuorum } from '../scenario/edit.ts'
import { directionInput, pairInput, pairsOf } from '../scenario/inputs.ts'
import { commonLatencyOf } from '../scenario/latencies.ts'

/** The one-way latency between each pair of nodes. */
export function LatencyTable() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { nodes } = scenario.world
  const isSymmetric = pairsOf(scenario).every(
    ([a, b]) => directionInput(a, b, nodes).get(scenario, 0) === directionInput(b, a, nodes).get(scenario, 0),
  )
  const [wantsBoth, setWantsBoth] = useState(true)
  const isBoth = wantsBoth && isSymmetric
  const cell = (from: number, to: number): ReactNode => {
    if (from === to || (isBoth && from > to)) return null
    const placeholder = formatDuration(commonLatencyOf(scenario.world, from, to))
    return <InputField input={(isBoth ? pairInput : directionInput)(from, to, nodes)} placeholder={placeholder} />
  }
  // With one value for both directions, the first column and the last row would be empty.
  const all = [...nodes.keys()]
  const [rows, columns] = isBoth ? [all.slice(0, -1), all.slice(1)] : [all, all]
  return (
    <div className="part">
      <div className="ways">
        <table>
          <caption className="unseen">One-way latency between each pair of nodes</caption>
          <thead>
            <tr>
              <th scope="col">from \ to</th>
              {columns.map((to) => (
                <th key={to} scope="col">
                  {hostName(to, nodes, 'quorum')}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((from) => (
              <tr key={from}>
                <th scope="row">{hostName(from, nodes, 'quorum')}</th>
                {columns.map((to) => (
                  <td key={to}>{cell(from, to)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p className="quiet kind-help">A message takes this long in one direction. That is half of a ping.</p>
      {isSymmetric && (
        <label className="row">
          <span className="row-name">Same in both directions</span>
          <input type="checkbox" checked={isBoth} onChange={(event) => setWantsBoth(event.target.checked)} />
        </label>
      )}
      {quorumOf(scenario)?.links && (
        <button
          type="button"
          className="link"
          onClick={(event) => {
            event.currentTarget.parentElement?.querySelector('input')?.focus()
            edit((before) => setQuorum(before, { links: undefined }))
          }}
        >
          Reset all links
        </button>
      )}
    </div>
  )
}
