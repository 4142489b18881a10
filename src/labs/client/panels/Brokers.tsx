import { useId, useRef, useState } from 'react'
import { FieldError } from '../../../app/controls/Field.tsx'
import { useFocusAfterRemoval } from '../../../app/controls/focus.ts'
import { Icon } from '../../../app/controls/Icon.tsx'
import { NumberControl, NumberControlGroup } from '../../../app/controls/NumberControl.tsx'
import { Row } from '../../../app/controls/Row.tsx'
import { edit, endGesture } from '../../../app/state/edits.ts'
import { appState, useAppState } from '../../../app/state/state.ts'
import { applyInput, invalidIndexUnder } from '../../../app/state/typing.ts'
import { removeNode, setNode, setNodeCount, setWorld } from '../../../scenario/edit/edit.ts'
import type { Parsed } from '../../../scenario/parse/fields.ts'
import { sanitizeText } from '../../../scenario/parse/reader.ts'
import { limits, memberships, type Node, type Scenario } from '../../../scenario/scenario.ts'

/** The collapsible list of brokers. Each entry shows the name, and expands to show how the client knows the broker. */
export function Brokers() {
  const nodes = useAppState((state) => state.draft.scenario.world.nodes)
  const [opened, setOpened] = useState(() => invalidIndexUnder(/^world\.nodes\.(\d+)/))
  const list = useRef<HTMLElement>(null)
  const goToNext = useFocusAfterRemoval(list, '.broker .name')
  const add = () => {
    edit((scenario) => setNodeCount(scenario, scenario.world.nodes.length + 1))
    setOpened(nodes.length)
  }
  return (
    <details className="more">
      <summary>
        Per broker <span className="quiet">{describeBrokers(nodes)}</span>
      </summary>
      <section aria-label="Per broker" ref={list}>
        <ul>
          {nodes.map((node, index) => (
            <li key={index} className="boxed">
              <Broker
                node={node}
                index={index}
                nodes={nodes}
                open={opened === index}
                onOpen={() => setOpened(opened === index ? undefined : index)}
                onRemove={() => {
                  setOpened(undefined)
                  goToNext(index)
                }}
              />
            </li>
          ))}
        </ul>
        <button type="button" className="link" onClick={add} disabled={nodes.length >= limits.nodes}>
          Add a broker
        </button>
      </section>
    </details>
  )
}

/** `all in bootstrap.servers`, `2 in bootstrap.servers, 1 left`. */
function describeBrokers(nodes: readonly Node[]): string {
  const known = nodes.filter(({ bootstrap }) => bootstrap).length
  const parts = [
    `${known === nodes.length ? 'all' : known} in bootstrap.servers`,
    ...memberships.map((membership) => {
      const count = nodes.filter((node) => node.membership === membership).length
      return count > 0 ? `${count} ${membership}` : ''
    }),
    nodes.some(({ addresses }) => addresses > 1) ? 'several addresses' : '',
  ]
  return parts.filter((part) => part !== '').join(' · ')
}

type BrokerProps = {
  readonly node: Node
  readonly index: number
  readonly nodes: readonly Node[]
  readonly open: boolean
  readonly onOpen: () => void
  readonly onRemove: () => void
}

function Broker({ node, index, nodes, open, onOpen, onRemove }: BrokerProps) {
  const parts = useId()
  return (
    <>
      <div className="broker">
        <BrokerNameField node={node} index={index} />
        {!node.bootstrap && <span className="mark">not a bootstrap server</span>}
        {node.membership && <span className="mark">{node.membership}</span>}
        <button
          type="button"
          className="icon bare"
          aria-label={`Details of ${node.name}`}
          aria-expanded={open}
          aria-controls={parts}
          onClick={onOpen}
        >
          <Icon name="down" />
        </button>
        <button
          type="button"
          className="icon bare"
          aria-label={`Remove ${node.name}`}
          title="Remove this broker. Its faults apply to the next broker that you add."
          disabled={nodes.length === 1}
          onClick={() => {
            onRemove()
            edit((scenario) => removeNode(scenario, index))
          }}
        >
          <Icon name="remove" />
        </button>
      </div>
      <div id={parts} className={open ? 'boxed-parts' : undefined}>
        {open && <BrokerFields node={node} index={index} nodes={nodes} />}
      </div>
    </>
  )
}

/** The name field of a broker. Names must be unique and not empty. */
function BrokerNameField({ node, index }: Pick<BrokerProps, 'node' | 'index'>) {
  const path = `world.nodes.${index}.name`
  const error = useAppState((state) => state.draft.invalidInputs[path]?.text)
  const id = useId()
  return (
    <>
      <input
        type="text"
        className="name"
        name={path}
        aria-label={`Name of broker ${index + 1}`}
        aria-invalid={error !== undefined}
        aria-describedby={error === undefined ? undefined : id}
        autoComplete="off"
        spellCheck={false}
        maxLength={limits.nameLength}
        value={error ?? node.name}
        onChange={(event) => rename(index, path, event.target.value)}
        onBlur={endGesture}
      />
      {error !== undefined && <FieldError id={id} path={path} />}
    </>
  )
}

function rename(index: number, path: string, typed: string): void {
  const text = sanitizeText(typed)
  const parsed = parsedName(text, path, index, appState().draft.scenario.world.nodes)
  applyInput(path, text, parsed, (name) => (scenario) => setNode(scenario, index, { name }))
}

function parsedName(text: string, path: string, index: number, nodes: readonly Node[]): Parsed<string> {
  const hint = 'Give each broker a unique name.'
  if (text.trim() === '') return { problem: { path, what: 'A broker needs a name.', hint } }
  const taken = nodes.some(({ name }, other) => other !== index && name === text)
  return taken ? { problem: { path, what: `Another broker is named ${text}.`, hint } } : { value: text }
}

const membershipTexts: { readonly [key: string]: readonly [choice: string, help: string] } = {
  '': ['in the cluster', 'The client knows this broker, and metadata responses list it.'],
  left: ['left the cluster', 'The client knows this broker from earlier metadata. Responses no longer list it.'],
  joined: ['newly joined', 'Metadata responses list this broker, but the client does not know it yet.'],
}

function BrokerFields({ node, index, nodes }: Pick<BrokerProps, 'node' | 'index' | 'nodes'>) {
  const last = node.bootstrap && nodes.filter(({ bootstrap }) => bootstrap).length === 1
  const chosen = node.membership ?? ''
  const member = (text: string) => {
    const membership = memberships.find((each) => each === text)
    edit((scenario) => setNode(scenario, index, { membership }))
  }
  return (
    <NumberControlGroup>
      <label className="row">
        <span className="row-name">
          In <code>bootstrap.servers</code>
          {last && <span className="quiet"> (at least 1 is required)</span>}
        </span>
        <input
          type="checkbox"
          checked={node.bootstrap}
          disabled={last}
          onChange={(event) => {
            const bootstrap = event.target.checked
            edit((scenario) => setBootstrap(scenario, index, bootstrap))
          }}
        />
      </label>
      <NumberControl
        label="Addresses"
        field="addresses"
        path={`world.nodes.${index}.addresses`}
        value={node.addresses}
        range={[1, limits.addresses]}
        help="The number of addresses that the host name resolves to. The client tries them in the order of the DNS response."
        usual={{ value: 1, whose: 'Default' }}
        changed={node.addresses !== 1}
        change={(addresses) => (scenario) => setNode(scenario, index, { addresses })}
        reset={(scenario) => setNode(scenario, index, { addresses: 1 })}
      />
      <Row name="Membership">
        <select
          aria-label={`Membership of ${node.name}`}
          className={chosen === '' ? undefined : 'changed'}
          value={chosen}
          onChange={(event) => member(event.target.value)}
        >
          {Object.entries(membershipTexts).map(([membership, [choice]]) => (
            <option key={membership} value={membership}>
              {choice}
            </option>
          ))}
        </select>
      </Row>
      <p className="quiet kind-help">{membershipTexts[chosen]?.[1]}</p>
    </NumberControlGroup>
  )
}

/**
 * Only bootstrap servers can be requested before the first metadata arrives. If the `busy` workload's node is no longer
 * one, the workload moves to the first bootstrap server.
 */
function setBootstrap(scenario: Scenario, index: number, bootstrap: boolean): Scenario {
  const edited = setNode(scenario, index, { bootstrap })
  const { workload, nodes } = edited.world
  if (workload.kind !== 'busy' || nodes[workload.node]?.bootstrap) return edited
  return setWorld(edited, { workload: { kind: 'busy', node: nodes.findIndex((node) => node.bootstrap) } })
}
