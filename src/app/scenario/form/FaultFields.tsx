import { variantNamesOf } from '../../../analysis/results/headline/variantNames.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import type { Node } from '../../../base/scenario/declared/nodes.ts'
import { updateFault } from '../../../base/scenario/edit/edit.ts'
import { setFaultOverride } from '../../../base/scenario/edit/variantOverrides.ts'
import { hostName } from '../../../base/scenario/faultFields.ts'
import { type Fault, faultAddressField } from '../../../base/scenario/faults.ts'
import { choice } from '../../../base/scenario/fields/scalars.ts'
import { faultTimeInputs, ownFaultInputs } from '../../../base/scenario/inputs/faults.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'
import { Choice } from '../../controls/Choice.tsx'
import { controlsOf, InputControl } from '../../controls/InputControl.tsx'
import { Row } from '../../controls/Row.tsx'
import { edit } from '../../state/edits.ts'
import { appState, useAppState } from '../../state/state.ts'

type Props = {
  readonly fault: Fault
  readonly index: number
  readonly nodes: readonly Node[]
  /** Those in which it can be turned on and off. */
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
}: Props & { readonly onCopy?: () => void }) {
  const { kind } = fault
  const scenario = useAppState((state) => state.draft.scenario)
  const { host, faults } = labOf(scenario)
  const { wording, help, fields = {}, isMomentary } = faults[kind]
  const kinds = Object.entries(faults).filter(
    ([each, { workloads }]) => each === kind || (workloads?.includes(scenario.world.workload.kind) ?? true),
  )
  const { peer } = fields
  const addresses = nodes[fault.node]?.addresses ?? 1
  const own = {
    ...fields,
    ...(peer && { peer: choice([...nodes.keys()], { label: String(peer.label), choices: peersOf(fault, nodes) }) }),
    ...(!wording?.target &&
      (addresses > 1 || fault.address) && { address: { ...faultAddressField, note: `1 to ${addresses}` } }),
  }
  const [start, length, end] = faultTimeInputs(scenario, index)
  const change = (part: FaultUpdate) => edit((scenario) => updateFault(scenario, index, part))
  return (
    <div className="fault-parts">
      {!wording?.target && (
        <BrokerRow name={capitalize(host)} fault={fault} nodes={nodes} onChoose={(node) => change({ node })} />
      )}
      <Choice
        name="Fault"
        value={kind}
        choices={kinds.map(([each, { label }]) => [each, label])}
        onChoose={(next) => change({ kind: next })}
      />
      <p className="quiet kind-help">{help}</p>
      {controlsOf(ownFaultInputs(own, scenario, index))}
      <InputControl input={{ ...keepingEnd(start, index), label: isMomentary || wording ? 'At' : 'From' }} />
      {end &&
        controlsOf([
          { ...end, label: wording?.end ?? 'Until', ...(wording && { whenEmpty: 'never' }) },
          // Invalid text is kept by its path, so the 2 fields need their own.
          { ...length, path: () => `world.faults.${index}.length` },
        ])}
      {variants.length > 0 && <VariantsRow fault={fault} index={index} variants={variants} />}
      {onCopy && (
        <button type="button" className="link" onClick={onCopy}>
          Duplicate this fault
        </button>
      )}
    </div>
  )
}

const nameOf = (node: number, nodes: readonly Node[]): string => hostName(node, nodes, appState().draft.scenario.lab)

type BrokerProps = Pick<Props, 'fault' | 'nodes'> & {
  readonly name: string
  readonly onChoose: (node: number) => void
}

/** Selects the fault's broker. A broker that does not exist is listed as missing while the fault refers to it. */
function BrokerRow({ name: called, fault, nodes, onChoose }: BrokerProps) {
  const all = nodes.map((_, node): [string, string] => [String(node), nameOf(node, nodes)])
  const gone: [string, string][] = nodes[fault.node] ? [] : [[String(fault.node), nameOf(fault.node, nodes)]]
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
  const names = useAppState(({ draft }) => variantNamesOf(draft.scenario))
  const turn = (variant: number, on: boolean) => edit((scenario) => setFaultOverride(scenario, variant, index, on))
  return (
    <Row name="Enabled in">
      {variants.map((variant, i) => (
        <label key={i} className="on-in">
          <input
            type="checkbox"
            aria-label={`Enabled in variant ${i + 1}`}
            checked={isFaultEnabledIn(variant, index, fault)}
            onChange={(event) => turn(i, event.target.checked)}
          />
          {names[i]}
        </label>
      ))}
    </Row>
  )
}

/** The form shows both times, so a new start leaves the end alone. The end follows only if the start passes it. */
const keepingEnd = (start: Input, index: number): Input => ({
  ...start,
  set(scenario, variants, value) {
    const at = Number(value)
    const { until = Infinity } = scenario.world.faults[index]
    return at < until ? updateFault(scenario, index, { at }) : start.set(scenario, variants, at)
  },
})

/** A node that was removed is listed as missing while the fault refers to it. */
const peersOf = ({ node, peer }: Fault, nodes: readonly Node[]): (readonly [number | undefined, string])[] => [
  [undefined, 'all others'],
  ...nodes.flatMap((_, index) => (index === node ? [] : [[index, nameOf(index, nodes)] as const])),
  ...(peer === undefined || nodes[peer] ? [] : [[peer, `missing node ${peer + 1}`] as const]),
]
