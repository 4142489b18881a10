import { capitalize } from '../../../core/text/grammar.ts'
import { kernelSummary } from '../../../kafka/kernel/summary.ts'
import { labOf } from '../../../labs/index.ts'
import { variantName } from '../../../results/variantNames.ts'
import { resetWorldOverrides, setFaultOverride, setWorldOverrides } from '../../../scenario/edit/variantOverrides.ts'
import { describeFault } from '../../../scenario/faultTexts.ts'
import type { Scenario, Variant } from '../../../scenario/scenario.ts'
import { NumberControl, NumberControlGroup } from '../../controls/NumberControl.tsx'
import { Row } from '../../controls/Row.tsx'
import { edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { FormDialog } from './FormDialog.tsx'
import { ConnectTimeoutControl, type KernelBinding, KernelForm, kernelResetValues } from './Kernel.tsx'
import { SeedControl } from './WorldFields.tsx'

type Props = { readonly variant: Variant; readonly index: number }

export default function VariantWorldDialog({ variant, index, onClose }: Props & { readonly onClose: () => void }) {
  const name = useAppState(({ draft }) => variantName(draft.scenario, index))
  return (
    <FormDialog title={`Cluster and network: ${name}`} kind="variant-world" onClose={onClose}>
      <VariantWorld variant={variant} index={index} />
    </FormDialog>
  )
}

/** The form for one variant's overrides of the shared world. */
export function VariantWorld({ variant, index }: Props) {
  const scenario = useAppState((state) => state.draft.scenario)
  const { world: common, seed } = scenario
  const ofClient = labOf(scenario).world === 'all'
  const { world: own = {} } = variant
  const path = `variants.${index}.world`
  const place = variantKernelBinding(scenario, variant, index)
  return (
    <fieldset className="boxed" aria-label={`Cluster and network of variant ${index + 1}`}>
      <div className="boxed-parts">
        <p className="quiet kind-help">
          These changes apply only to this variant. All other values are shared between the variants.
        </p>
        <NumberControlGroup>
          <NumberControl
            name="Latency, one way"
            label={`Latency, one way, variant ${index + 1}`}
            field="latency"
            path={`${path}.latency`}
            value={own.latency ?? common.latency}
            range={[0, 1000]}
            help={
              labOf(scenario).host !== 'node'
                ? 'The time that a packet takes between the client and a broker in this variant.'
                : 'The time that a message takes between two nodes in this variant, unless that direction has its own latency.'
            }
            usual={{ value: common.latency, whose: 'Shared value' }}
            changed={own.latency !== undefined}
            change={(latency) => (before) => setWorldOverrides(before, index, { latency })}
            reset={(before) => setWorldOverrides(before, index, { latency: undefined })}
          />
          <SeedControl
            label={`Random seed, variant ${index + 1}`}
            path={`${path}.seed`}
            seed={own.seed ?? seed}
            usual={{ value: seed, whose: 'Shared value' }}
            changed={own.seed !== undefined}
            change={(next) => (before) => setWorldOverrides(before, index, { seed: next })}
            reset={(before) => setWorldOverrides(before, index, { seed: undefined })}
          />
          {ofClient && (
            <>
              <JitterOverride on={own.jitter ?? common.jitter} changed={own.jitter !== undefined} index={index} />
              <ConnectTimeoutControl place={place} />
              <details className="more kernel">
                <summary>
                  Kernel <span className="quiet">{own.kernel ? kernelSummary(own.kernel) : 'shared'}</span>
                </summary>
                <KernelForm place={place} />
                {own.kernel && (
                  <button
                    type="button"
                    className="link"
                    onClick={(event) => {
                      event.currentTarget.closest('details')?.querySelector('summary')?.focus()
                      edit((before) => setWorldOverrides(before, index, { kernel: undefined }))
                    }}
                  >
                    Use the shared kernel
                  </button>
                )}
              </details>
            </>
          )}
        </NumberControlGroup>
        <FaultOverrides scenario={scenario} variant={variant} index={index} />
        {Object.keys(own).length > 1 && (
          <button
            type="button"
            className="link"
            onClick={(event) => {
              event.currentTarget.closest('fieldset')?.querySelector('input')?.focus()
              edit((before) => resetWorldOverrides(before, index))
            }}
          >
            Reset all to the shared values
          </button>
        )}
      </div>
    </fieldset>
  )
}

/** Binds the kernel form to a variant. The variant uses the shared kernel until it is edited. */
function variantKernelBinding(scenario: Scenario, variant: Variant, index: number): KernelBinding {
  const { kernel: common, latency } = scenario.world
  const kernelIn = ({ variants, world }: Scenario) => variants[index]?.world?.kernel ?? world.kernel
  const kernel = variant.world?.kernel ?? common
  return {
    path: `variants.${index}.world.kernel`,
    of: `, variant ${index + 1}`,
    kernel,
    latency: variant.world?.latency ?? latency,
    ...('release' in common
      ? { usual: common, whose: 'Shared value' }
      : { ...kernelResetValues(kernel), usual: common }),
    kernelIn,
    change: (of) => (before) => setWorldOverrides(before, index, { kernel: of(kernelIn(before)) }),
  }
}

type JitterProps = { readonly on: boolean; readonly changed: boolean; readonly index: number }

function JitterOverride({ on, changed, index }: JitterProps) {
  return (
    <label className="row">
      <span className="row-name">Jitter of ±20%{changed && <span className="own-mark">changed</span>}</span>
      <input
        type="checkbox"
        checked={on}
        onChange={(event) => {
          const jitter = event.target.checked
          edit((scenario) => setWorldOverrides(scenario, index, { jitter }))
        }}
      />
    </label>
  )
}

type FaultsProps = Props & { readonly scenario: Scenario }

/** Enables or disables each fault for this variant only. */
function FaultOverrides({ scenario, variant, index }: FaultsProps) {
  const { faults, nodes } = scenario.world
  const switched = variant.world?.faults ?? []
  if (faults.length === 0) return null
  return (
    <>
      <Row name="Faults">{switched.length > 0 && <span className="quiet">{switched.length} changed</span>}</Row>
      <ul>
        {faults.map((fault, number) => {
          const own = switched.find(([each]) => each === number)
          return (
            <li key={number}>
              <label className="own-fault">
                <input
                  type="checkbox"
                  checked={own ? own[1] : fault.on}
                  onChange={(event) => {
                    const on = event.target.checked
                    edit((before) => setFaultOverride(before, index, number, on))
                  }}
                />
                <span>
                  {capitalize(describeFault(fault, nodes, scenario.lab))}
                  {own && <span className="own-mark">changed</span>}
                </span>
              </label>
            </li>
          )
        })}
      </ul>
    </>
  )
}
