import { useId, useRef, useState } from 'react'
import { FieldError } from '../../../app/controls/FieldError.tsx'
import { useFocusAfterRemoval } from '../../../app/controls/focus.ts'
import { Icon } from '../../../app/controls/Icon.tsx'
import { ControlGroup, InputControl } from '../../../app/controls/InputControl.tsx'
import { edit, endGesture } from '../../../app/state/edits.ts'
import { appState, useAppState } from '../../../app/state/state.ts'
import { applyInput, invalidIndexUnder } from '../../../app/state/typing.ts'
import { brokerFields, memberships, type Node } from '../../../base/scenario/declared/nodes.ts'
import { removeNode, setNode, setNodeCount, setWorld } from '../../../base/scenario/edit/edit.ts'
import type { Field } from '../../../base/scenario/fields/field.ts'
import { objectInputs } from '../../../base/scenario/inputs/fieldInputs.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Parsed } from '../../../base/scenario/parse/bounds.ts'
import { sanitizeText } from '../../../base/scenario/parse/reader.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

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
        <button type="button" className="link" onClick={add} disabled={nodes.length >= limits.brokers}>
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

function BrokerFields({ node, index, nodes }: Pick<BrokerProps, 'node' | 'index' | 'nodes'>) {
  const scenario = useAppState((state) => state.draft.scenario)
  const isLast = node.bootstrap && nodes.filter(({ bootstrap }) => bootstrap).length === 1
  const bootstrap: Field = { ...brokerFields.bootstrap, ...(isLast && { choices: [[true, 'yes']] }) }
  const inputs = objectInputs({ ...brokerFields, bootstrap }, scenario, {
    path: `world.nodes.${index}`,
    get: ({ world }) => world.nodes[index],
    update: (before, change) => updateBroker(before, index, change),
  })
  return (
    <ControlGroup>
      {inputs.map((input) => (
        <InputControl
          key={input.id}
          input={input}
          {...(input.id === 'addresses' && { usual: { value: 1, whose: 'Default' } })}
        />
      ))}
    </ControlGroup>
  )
}

/**
 * Only bootstrap servers can be requested before the first metadata arrives. If the `busy` workload's node is no longer
 * one, the workload moves to the first bootstrap server.
 */
function updateBroker(scenario: Scenario, index: number, change: Partial<Node>): Scenario {
  const edited = setNode(scenario, index, change)
  const { workload, nodes } = edited.world
  if (workload.kind !== 'busy' || nodes[workload.node]?.bootstrap) return edited
  return setWorld(edited, { workload: { kind: 'busy', node: nodes.findIndex((node) => node.bootstrap) } })
}
