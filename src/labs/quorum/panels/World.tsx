import { useRef } from 'react'
import { useFocusAfterRemoval } from '../../../app/controls/focus.ts'
import { Icon } from '../../../app/controls/Icon.tsx'
import { NumberControlGroup } from '../../../app/controls/NumberControl.tsx'
import { InputControls } from '../../../app/scenario/form/InputControls.tsx'
import { OrphanedFaultsNotice } from '../../../app/scenario/form/WorldFields.tsx'
import { edit } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { limits, type Node } from '../../../scenario/scenario.ts'
import {
  addNode,
  canRemoveNode,
  quorumOf,
  removeQuorumNode,
  setObserver,
  setQuorum,
  voterCount,
} from '../scenario/edit.ts'
import { describeLatency } from '../scenario/inputs.ts'
import type { Quorum } from '../scenario/types.ts'
import { LatencyTable } from './Latencies.tsx'

/** The form for a quorum's nodes, latencies and initial state. */
export default function WorldPanel() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { world } = scenario
  const quorum = quorumOf(scenario)
  if (quorum === undefined) return null
  return (
    <section className="part" aria-labelledby="world">
      <h3 id="world">Cluster and network</h3>
      <NumberControlGroup>
        <InputControls ids={['nodes']} />
        <OrphanedFaultsNotice />
        <InputControls ids={['latency']} />
        <InitialState quorum={quorum} nodes={world.nodes} />
        <ProposedBound on={quorum.proposedBound ?? false} />

        <InputControls ids={['seed', 'until']} />
        <Nodes nodes={world.nodes} />
        {world.nodes.length > 1 && (
          <details className="more">
            <summary>
              Latency per link <span className="quiet">{describeLatency(scenario)}</span>
            </summary>
            <LatencyTable />
          </details>
        )}
      </NumberControlGroup>
    </section>
  )
}

/** `3 voters`, `3 voters, 1 observer`. */
function formatNodeCounts(nodes: readonly Node[]): string {
  const voters = voterCount(nodes)
  const observers = nodes.length - voters
  return formatCount(voters, 'voter') + (observers > 0 ? `, ${formatCount(observers, 'observer')}` : '')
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
  const stuck = node.observer ? voters >= limits.voters : voters === 1
  return (
    <div className="row">
      <span className="row-name">
        {node.name}
        {index === nodes.findIndex(({ observer }) => !observer) && <span className="quiet"> (initial leader)</span>}
      </span>
      <span className="row-value">
        <select
          aria-label={`Role of ${node.name}`}
          value={node.observer ? 'observer' : 'voter'}
          disabled={stuck}
          onChange={(event) => {
            const observer = event.target.value === 'observer'
            edit((scenario) => setObserver(scenario, index, observer))
          }}
        >
          <option value="voter">voter</option>
          <option value="observer">observer</option>
        </select>
        <button
          type="button"
          className="icon bare"
          aria-label={`Remove ${node.name}`}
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

function InitialState({ quorum: { start }, nodes }: { readonly quorum: Quorum; readonly nodes: readonly Node[] }) {
  const leader = nodes.find(({ observer }) => !observer)?.name
  return (
    <>
      <InputControls ids={['start']} />
      <p className="quiet kind-help">
        {start === 'steady'
          ? `${leader} is the leader in epoch 1, and all logs are equal. Each follower has just received a response and sends its next Fetch.`
          : `${leader} has just won the election for epoch 1. The other voters voted for it, but do not know the result yet.`}
      </p>
    </>
  )
}

function ProposedBound({ on }: { readonly on: boolean }) {
  return (
    <>
      <label className="row">
        <span className="row-name">Check the proposed minimum of 1000 ms</span>
        <input
          type="checkbox"
          checked={on}
          onChange={(event) => {
            const proposedBound = event.target.checked || undefined
            edit((scenario) => setQuorum(scenario, { proposedBound }))
          }}
        />
      </label>
      <p className="quiet kind-help">
        KIP-1236 is a draft that is in no release. The settings table marks the values that it would reject, and those
        that it would accept although they are too short. The run does not change.
      </p>
    </>
  )
}
