import { capitalize } from '../../../core/text/grammar.ts'
import { letterOf } from '../../../core/text/letter.ts'
import { labOf } from '../../../labs/lab.ts'
import { panelsOf } from '../../../labs/loadPage.ts'
import { updateFault } from '../../../scenario/edit/edit.ts'
import { setFaultOverride } from '../../../scenario/edit/variantOverrides.ts'
import { faultHasDuration, faultKindsIn, faultWordingOf, hostName } from '../../../scenario/faultFields.ts'
import type { Fault } from '../../../scenario/faults.ts'
import { faultLabel } from '../../../scenario/faults.ts'
import { isFaultEnabledIn } from '../../../scenario/faultTexts.ts'
import { type Parsed, parseField } from '../../../scenario/parse/fields.ts'
import type { Node, Variant } from '../../../scenario/scenario.ts'
import { Choice } from '../../controls/Choice.tsx'
import { Field } from '../../controls/Field.tsx'
import { Row } from '../../controls/Row.tsx'
import { formatFieldValue } from '../../controls/values.ts'
import { edit } from '../../state/edits.ts'
import { appState, useAppState } from '../../state/state.ts'
import { applyInput } from '../../state/typing.ts'

type Props = {
  readonly fault: Fault
  readonly index: number
  readonly nodes: readonly Node[]
  readonly variants: readonly Variant[]
}
type FaultUpdate = Parameters<typeof updateFault>[2]

/** The form for one fault: its node, kind, time, and the variants in which it is enabled. */
export default function FaultFields({
  fault,
  index,
  nodes,
  variants,
  onCopy,
}: Props & { readonly onCopy: () => void }) {
  const { kind } = fault
  const lab = useAppState((state) => state.draft.scenario.lab)
  const { offered, host } = labOf({ lab }).faults
  const wording = faultWordingOf({ lab }, kind)
  const start = faultHasDuration({ lab }, kind) && !wording ? 'From' : 'At'
  const end = wording?.end ?? 'Until'
  const kinds = faultKindsIn({ lab }).filter((each) => each === kind || (offered?.(each) ?? true))
  const Own = panelsOf({ lab })?.FaultFields
  const change = (part: FaultUpdate) => edit((scenario) => updateFault(scenario, index, part))
  return (
    <div className="fault-parts">
      {!wording?.target && (
        <BrokerRow name={capitalize(host)} fault={fault} nodes={nodes} onChoose={(node) => change({ node })} />
      )}
      <Choice
        name="Fault"
        value={kind}
        choices={kinds.map((each) => [each, faultLabel(each)])}
        onChoose={(next) => change({ kind: next })}
      />
      {Own && <Own fault={fault} index={index} nodes={nodes} onChange={change} />}
      <Row name={start}>
        <FromField label={start} fault={fault} index={index} />
      </Row>
      {faultHasDuration({ lab }, kind) && (
        <Row name={end}>
          <UntilField label={end} fault={fault} index={index} />
        </Row>
      )}
      <VariantsRow fault={fault} index={index} variants={variants} />
      <button type="button" className="link" onClick={onCopy}>
        Duplicate this fault
      </button>
    </div>
  )
}

type BrokerProps = Pick<Props, 'fault' | 'nodes'> & {
  readonly name: string
  readonly onChoose: (node: number) => void
}

/** Selects the fault's broker. A broker that does not exist is listed as missing while the fault refers to it. */
function BrokerRow({ name: called, fault, nodes, onChoose }: BrokerProps) {
  const all = nodes.map(({ name }, node): [string, string] => [String(node), name])
  const gone: [string, string][] = nodes[fault.node]
    ? []
    : [[String(fault.node), hostName(fault.node, nodes, appState().draft.scenario.lab)]]
  return (
    <Choice
      name={called}
      value={String(fault.node)}
      choices={[...all, ...gone]}
      onChoose={(node) => onChoose(Number(node))}
    />
  )
}

/** Enables or disables the fault per variant, so that runs with and without it can be compared. */
function VariantsRow({ fault, index, variants }: Omit<Props, 'nodes'>) {
  const turn = (variant: number, on: boolean) => edit((scenario) => setFaultOverride(scenario, variant, index, on))
  return (
    <Row name="Enabled in">
      {variants.map((variant, i) => (
        <label key={i} className="on-in">
          <input
            type="checkbox"
            aria-label={`Enabled in variant ${letterOf(i)}`}
            checked={isFaultEnabledIn(variant, index, fault)}
            onChange={(event) => turn(i, event.target.checked)}
          />
          {letterOf(i)}
        </label>
      ))}
    </Row>
  )
}

type TimeProps = Pick<Props, 'fault' | 'index'> & { readonly label: string }

function FromField({ fault, index, label }: TimeProps) {
  const path = `world.faults.${index}.at`
  return (
    <Field
      label={label}
      path={path}
      unit="ms"
      shown={formatFieldValue(fault.at)}
      plain={String(fault.at)}
      onText={(text) =>
        applyInput(
          path,
          text,
          parseStart(text, path, fault.until),
          (at) => (scenario) => updateFault(scenario, index, { at }),
        )
      }
    />
  )
}

function parseStart(text: string, path: string, until: number | undefined): Parsed<number> {
  const parsed = parseField('faultAt', text, path)
  if ('problem' in parsed || until === undefined || parsed.value < until) return parsed
  const what = 'A fault must start before it ends.'
  return { problem: { path, what, hint: `Use a time before ${until} ms, or change the end first.` } }
}

/** An empty field means that the fault never ends. */
function UntilField({ fault, index, label }: TimeProps) {
  const path = `world.faults.${index}.until`
  const { until } = fault
  return (
    <Field
      label={label}
      path={path}
      unit="ms"
      placeholder={label === 'Until' ? 'no end' : 'never'}
      shown={until === undefined ? '' : formatFieldValue(until)}
      plain={until === undefined ? '' : String(until)}
      onText={(text) =>
        applyInput(
          path,
          text,
          parseEnd(text, path, fault.at),
          (next) => (scenario) => updateFault(scenario, index, { until: next }),
        )
      }
    />
  )
}

function parseEnd(text: string, path: string, at: number): Parsed<number | undefined> {
  if (text.trim() === '') return { value: undefined }
  const parsed = parseField('faultUntil', text, path)
  if ('problem' in parsed || parsed.value > at) return parsed
  const what = 'A fault must end after it starts.'
  return { problem: { path, what, hint: `Use a time after ${at} ms, or leave the field empty.` } }
}
