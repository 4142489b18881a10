import { useRef } from 'react'
import { Choice } from '../../../app/controls/Choice.tsx'
import { useFocusAfterRemoval } from '../../../app/controls/focus.ts'
import { Icon } from '../../../app/controls/Icon.tsx'
import { NumberControl, NumberControlGroup } from '../../../app/controls/NumberControl.tsx'
import { OptionalField } from '../../../app/controls/OptionalField.tsx'
import { OrphanedFaultsNotice, RunLengthControl, SeedControl } from '../../../app/scenario/form/WorldFields.tsx'
import { edit } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { setSeed, setWorld } from '../../../scenario/edit/edit.ts'
import { limits, type Node, type World } from '../../../scenario/scenario.ts'
import {
  addNode,
  canRemoveNode,
  linkLatencyOf,
  quorumOf,
  removeQuorumNode,
  setLinkLatency,
  setObserver,
  setQuorum,
  setVoters,
  voterCount,
} from '../scenario/edit.ts'
import type { Quorum } from '../scenario/types.ts'

/** The form for a quorum's nodes, latencies and initial state. */
export default function WorldPanel() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { world, seed, until } = scenario
  const quorum = quorumOf(scenario)
  if (quorum === undefined) return null
  return (
    <section className="part" aria-labelledby="world">
      <h3 id="world">Cluster and network</h3>
      <NumberControlGroup>
        <NumberControl
          label="Voters"
          field="voters"
          path="world.nodes"
          value={voterCount(world.nodes)}
          range={[1, limits.voters]}
          help="The number of nodes in controller.quorum.voters. A lower number removes the last voters, but keeps their faults."
          change={(count) => (before) => setVoters(before, count)}
        />
        <OrphanedFaultsNotice />
        <NumberControl
          label="Latency, one way"
          field="latency"
          path="world.latency"
          value={world.latency}
          range={[0, 1000]}
          help="The time that a message takes between two nodes, unless that direction has its own latency."
          change={(latency) => (before) => setWorld(before, { latency })}
        />
        <InitialState quorum={quorum} nodes={world.nodes} />
        <ProposedBound on={quorum.proposedBound ?? false} />

        <SeedControl
          path="seed"
          seed={seed}
          help="Decides the random choices, such as election timeouts and which node is asked. The same seed gives the same run."
          change={(next) => (before) => setSeed(before, next)}
        />
        <RunLengthControl until={until} most={60_000} />
        <Nodes nodes={world.nodes} />
        <LatencyMatrix world={world} quorum={quorum} />
      </NumberControlGroup>
    </section>
  )
}

/** `3 voters`, `3 voters, 1 observer`. */
function formatNodeCounts(nodes: readonly Node[]): string {
  const voters = voterCount(nodes)
  const observers = nodes.length - voters
  const text = voters === 1 ? '1 voter' : `${voters} voters`
  return observers === 0 ? text : `${text}, ${observers === 1 ? '1 observer' : `${observers} observers`}`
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

/** The one-way latency between each pair of nodes. */
function LatencyMatrix({ world, quorum }: { readonly world: World; readonly quorum: Quorum }) {
  const { nodes, latency } = world
  const own = quorum.links?.length ?? 0
  if (nodes.length < 2) return null
  return (
    <details className="more">
      <summary>
        Latency by direction <span className="quiet">{own === 0 ? 'all equal' : `${own} changed`}</span>
      </summary>
      <div className="ways">
        <table>
          <caption className="unseen">Latency between each pair of nodes, in ms</caption>
          <thead>
            <tr>
              <th scope="col">from \ to</th>
              {nodes.map(({ name }) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {nodes.map(({ name }, from) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                {nodes.map((node, to) => (
                  <td key={node.name}>
                    {from !== to && (
                      <OptionalField
                        field="latency"
                        path={`world.workload.links.${from}-${to}`}
                        label={`Latency from ${name} to ${node.name}`}
                        placeholder={String(latency)}
                        value={linkLatencyOf(quorum, from, to)}
                        change={(value) => (scenario) => setLinkLatency(scenario, from, to, value)}
                      />
                    )}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {own > 0 && (
        <button
          type="button"
          className="link"
          onClick={(event) => {
            event.currentTarget.closest('details')?.querySelector('input')?.focus()
            edit((scenario) => setQuorum(scenario, { links: undefined }))
          }}
        >
          Reset all directions
        </button>
      )}
    </details>
  )
}

function InitialState({ quorum: { start }, nodes }: { readonly quorum: Quorum; readonly nodes: readonly Node[] }) {
  const leader = nodes.find(({ observer }) => !observer)?.name
  return (
    <>
      <Choice
        name="Initial state"
        value={start}
        choices={[
          ['steady', 'stable leader'],
          ['elected', 'newly elected leader'],
        ]}
        onChoose={(next) => edit((scenario) => setQuorum(scenario, { start: next }))}
      />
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
