// The rows of "All settings" for named inputs.

import type { Input } from '../../../scenario/inputs/input.ts'
import { inputsOf } from '../../../scenario/inputs/inputs.ts'
import { boundsHint } from '../../../scenario/parse/fields.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { InputField } from '../../controls/InputField.tsx'
import { useActiveControl } from '../../controls/NumberControl.tsx'
import { Row } from '../../controls/Row.tsx'
import { Slider } from '../../controls/Slider.tsx'
import type { Change } from '../../state/edits.ts'
import { edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { NextSeedButton } from './WorldFields.tsx'

/** A row for each of these inputs that the scenario has. It sets the value of the variants that do not override it. */
export function InputControls({ ids }: { readonly ids: readonly string[] }) {
  const scenario = useAppState((state) => state.draft.scenario)
  return inputsOf(scenario)
    .filter(({ id }) => ids.includes(id))
    .sort((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id))
    .map((input) => <InputControl key={input.id} input={ofSharedWorld(input)} />)
}

/** The input as it is for a variant without overrides. */
function ofSharedWorld(input: Input): Input {
  const plain = (scenario: Scenario): Scenario => ({
    ...scenario,
    variants: [{ name: '', kafka: scenario.variants[0].kafka, config: {} }],
  })
  if (input.isShared) return input
  return {
    ...input,
    get: (scenario) => input.get(plain(scenario), 0),
    set: (scenario, _, value) => ({ ...input.set(plain(scenario), [0], value), variants: scenario.variants }),
  }
}

function InputControl({ input }: { readonly input: Input }) {
  const scenario = useAppState((state) => state.draft.scenario)
  const { label, note, help, bounds, range } = input
  const name = note ? `${label}, ${note}` : label
  const [value, path] = [input.get(scenario, 0), input.path(scenario, 0)]
  const change =
    (next: number): Change =>
    (before) =>
      input.set(before, [0], next)
  const { isActive, activate } = useActiveControl(path)
  return (
    <>
      <Row name={name}>
        <InputField input={input} label={name} onFocus={activate} isPlain />
        {input.id === 'seed' && <NextSeedButton seed={Number(value)} change={change} />}
      </Row>
      {isActive && bounds && (
        <div className="setting-about">
          {range && (
            <Slider
              label={name}
              unit={bounds.unit}
              value={Number(value ?? range[0])}
              range={range}
              onValue={(next) => edit(change(next), path)}
            />
          )}
          <p>{help}</p>
          <p className="quiet">{boundsHint(bounds)}</p>
        </div>
      )}
    </>
  )
}
