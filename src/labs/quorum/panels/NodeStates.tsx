import { Fragment } from 'react'
import { selectEvent } from '../../../app/state/view/view.ts'
import { useCursor } from '../../../app/timeline/cursor/useCursor.ts'
import { formatMillis } from '../../../core/text/duration.ts'
import { formatNumber } from '../../../core/text/number.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import type { Run } from '../../../results/run.ts'
import { raftNodeName } from '../explain/events.ts'
import { type NodeState, nodeStatesAt } from '../explain/timers.ts'

/** Shows the state of each node at the cursor. */
export default function NodeStates({ run }: { readonly run: Run }) {
  const at = useCursor()
  return (
    <div className="part">
      <h3>
        Nodes <span className="aside mono">at {formatMillis(at)}</span>
      </h3>
      <table className="lab-table">
        <caption className="unseen">The state of each node at the cursor</caption>
        <thead>
          <tr>
            <th scope="col">Node</th>
            <th scope="col">State</th>
            <th scope="col">Epoch</th>
            <th scope="col">Log end offset</th>
            <th scope="col">Fetch timer</th>
          </tr>
        </thead>
        <tbody>
          {run.traces.map((trace, variant) => (
            <Fragment key={variant}>
              {nodeStatesAt(trace, at).map((state) => (
                <Line key={state.node} state={state} variant={variant} trace={trace} />
              ))}
            </Fragment>
          ))}
        </tbody>
      </table>
    </div>
  )
}

type LineProps = {
  readonly state: NodeState
  readonly variant: number
  readonly trace: Trace
}

function Line({ state, variant, trace }: LineProps) {
  const { name, role, epoch, leader, logEnd, left, paused, row } = state
  const description =
    role === 'ABSENT'
      ? 'Not running'
      : role === 'Follower' && leader !== undefined
        ? `${role} of ${raftNodeName(trace, leader)}`
        : role
  return (
    <tr>
      <th scope="row">{name}</th>
      <td>
        {row < 0 ? (
          description
        ) : (
          <button
            type="button"
            className="link"
            title="Show the transition to this state"
            onClick={() => selectEvent(variant, row)}
          >
            {description}
          </button>
        )}
        {paused && ', paused'}
      </td>
      <td className="mono">{epoch ?? '–'}</td>
      <td className="mono">{logEnd ?? '–'}</td>
      <td className="mono">{left === undefined ? '–' : `${formatNumber(left)} ms`}</td>
    </tr>
  )
}
