import { useRef } from 'react'
import { Choice } from '../../../app/controls/Choice.tsx'
import { useFocusAfterRemoval } from '../../../app/controls/focus.ts'
import { Icon } from '../../../app/controls/Icon.tsx'
import { NumberControl, NumberControlGroup } from '../../../app/controls/NumberControl.tsx'
import { OptionalField } from '../../../app/controls/OptionalField.tsx'
import { OrphanedFaultsNotice, RunLengthControl, SeedControl } from '../../../app/scenario/form/WorldFields.tsx'
import { edit } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { formatDuration } from '../../../core/text/duration.ts'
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
      <h3 id="world">World</h3>
      <NumberControlGroup>
        <NumberControl
          label="Voters"
          field="voters"
          path="world.nodes"
          value={voterCount(world.nodes)}
          range={[1, limits.voters]}
          help="The nodes of controller.quorum.voters, all healthy. Of fewer, the last ones go; their faults wait for them."
          change={(count) => (before) => setVoters(before, count)}
        />
        <OrphanedFaultsNotice />
        <NumberControl
          label="Latency, one way"
          field="latency"
          path="world.latency"
          value={world.latency}
          range={[0, 1000]}
          help="From each node to each other, for every message, where no direction below says anything else."
          change={(latency) => (before) => setWorld(before, { latency })}
        />
        <Nodes nodes={world.nodes} />
        <LatencyMatrix world={world} quorum={quorum} />
        <InitialState quorum={quorum} nodes={world.nodes} />
        <ProposedBound on={quorum.proposedBound ?? false} />
        <details className="more">
          <summary>
            More{' '}
            <span className="quiet">
              seed {seed} · {formatDuration(until)}
            </span>
          </summary>
          <SeedControl
            path="seed"
            seed={seed}
            help="Where the dice begin: how long each node waits for an election, whom it asks. The same seed gives the same run."
            change={(next) => (before) => setSeed(before, next)}
          />
          <RunLengthControl until={until} most={60_000} />
        </details>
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
        Each node <span className="quiet">{formatNodeCounts(nodes)}</span>
      </summary>
      <section aria-label="Each node" ref={list}>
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
            + add a voter
          </button>{' '}
          ·{' '}
          <button
            type="button"
            className="link"
            disabled={nodes.length >= limits.nodes}
            onClick={() => edit((scenario) => addNode(scenario, true))}
          >
            + add an observer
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
        {index === nodes.findIndex(({ observer }) => !observer) && <span className="quiet"> leads at first</span>}
      </span>
      <span className="row-value">
        <select
          aria-label={`${node.name} is`}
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
          title="Remove this node; those behind it take the numbers before theirs, its faults wait for a node to come"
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
        Latency by direction <span className="quiet">{own === 0 ? 'all alike' : `${own} of their own`}</span>
      </summary>
      <div className="ways">
        <table>
          <caption className="unseen">Latency from each node to each other, in ms</caption>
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
          All alike again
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
        name="It begins"
        value={start}
        choices={[
          ['steady', 'led and quiet'],
          ['elected', 'just elected'],
        ]}
        onChoose={(next) => edit((scenario) => setQuorum(scenario, { start: next }))}
      />
      <p className="quiet kind-help">
        {start === 'steady'
          ? `${leader} leads epoch 1, all logs are equal, and everybody has just been answered and fetches again.`
          : `${leader} has just won epoch 1: the others have voted for it, and nobody has told them yet.`}
      </p>
    </>
  )
}

function ProposedBound({ on }: { readonly on: boolean }) {
  return (
    <>
      <label className="row">
        <span className="row-name">Mark the proposed bound of 1000 ms</span>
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
        KIP-1236, a draft that no release has: beside each setting stands what it would refuse, and what it would let
        through though it does not fit. It changes no run.
      </p>
    </>
  )
}
