import { useRef } from 'react'
import { useFocusAfterRemoval } from '../../../app/controls/focus.ts'
import { Icon } from '../../../app/controls/Icon.tsx'
import { edit } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { Node } from '../../../base/scenario/declared/nodes.ts'
import { hostName } from '../../../base/scenario/faultFields.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { addNode, canRemoveNode, removeQuorumNode, setObserver } from '../scenario/edit.ts'
import { describeLatency } from '../scenario/inputs.ts'
import { voterCount } from '../scenario/types.ts'
import { LatencyTable } from './Latencies.tsx'

/** The form for a quorum's single nodes and links. */
export default function WorldPanel() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { world } = scenario
  return (
    <>
      <Nodes nodes={world.nodes} />
      {world.nodes.length > 1 && (
        <details className="more">
          <summary>
            Latency per link <span className="quiet">{describeLatency(scenario)}</span>
          </summary>
          <LatencyTable />
        </details>
      )}
    </>
  )
}

/** `3 voters`, `3 voters, 1 observer`. */
function formatNodeCounts(nodes: readonly Node[]): string {
  const voters = voterCount(nodes)
  const observers = nodes.length - voters
  return formatCount(voters, 'controller') + (observers > 0 ? `, ${formatCount(observers, 'observer')}` : '')
}

/** A collapsed list for adding and removing nodes and making them voters or observers. */
function Nodes({ nodes }: { readonly nodes: readonly Node[] }) {
  const list = useRef<HTMLElement>(null)
  const goToNext = useFocusAfterRemoval(list, 'select')
  const voters = voterCount(nodes)
  return (
    <details className="more">
      <summary>
        Per node <span className="quiet">{formatNodeCounts(nodes)}</span>
      </summary>
      <section aria-label="Per node" ref={list}>
        {nodes.map((node, index) => (
          <NodeRow key={index} node={node} index={index} nodes={nodes} onRemove={() => goToNext(index)} />
        ))}
        <p className="quiet">
          <button
            type="button"
            className="link"
            disabled={voters >= limits.voters || nodes.length >= limits.nodes}
            onClick={() => edit((scenario) => addNode(scenario, false))}
          >
            Add a voter
          </button>{' '}
          ·{' '}
          <button
            type="button"
            className="link"
            disabled={nodes.length >= limits.nodes}
            onClick={() => edit((scenario) => addNode(scenario, true))}
          >
            Add an observer
          </button>
        </p>
      </section>
    </details>
  )
}

type NodeProps = {
  readonly node: Node
  readonly index: number
  readonly nodes: readonly Node[]
  readonly onRemove: () => void
}

function NodeRow({ node, index, nodes, onRemove }: NodeProps) {
  const voters = voterCount(nodes)
  const name = hostName(index, nodes, 'quorum')
  const stuck = node.observer ? voters >= limits.voters : voters === 1
  return (
    <div className="row">
      <span className="row-name">
        {name}
        {index === nodes.findIndex(({ observer }) => !observer) && <span className="quiet"> (initial leader)</span>}
      </span>
      <span className="row-value">
        <select
          aria-label={`Role of ${name}`}
          value={node.observer ? 'observer' : 'voter'}
          disabled={stuck}
          onChange={(event) => {
            const observer = event.target.value === 'observer'
            edit((scenario) => setObserver(scenario, index, observer))
          }}
        >
          <option value="voter">controller</option>
          <option value="observer">observer</option>
        </select>
        <button
          type="button"
          className="icon bare"
          aria-label={`Remove ${name}`}
          title="Remove this node. Later nodes are renumbered. Its faults apply to the next node that you add."
          disabled={!canRemoveNode({ nodes }, index)}
          onClick={() => {
            onRemove()
            edit((scenario) => removeQuorumNode(scenario, index))
          }}
        >
          <Icon name="remove" />
        </button>
      </span>
    </div>
  )
}
