import { createContext, type ReactNode, useContext, useState } from 'react'
import type { Value } from '../../base/kafka/settings/types.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { boundsHint } from '../../base/scenario/parse/bounds.ts'
import { type Gesture, typingIn } from '../../drawing/timeline/editGesture.ts'
import { edit } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { formatInField, unitOfInput } from './fieldUnits.ts'
import { focusField } from './focus.ts'
import { InputField } from './InputField.tsx'
import { Row } from './Row.tsx'
import { ValueSlider } from './ValueSlider.tsx'

const ActivePath = createContext<readonly [path: string | undefined, activate: (path: string) => void]>([
  undefined,
  () => undefined,
])

/** Groups controls so that only the last focused one shows its details. */
export const ControlGroup = ({ children }: { readonly children: ReactNode }) => (
  <ActivePath value={useState<string>()}>{children}</ActivePath>
)

type Props = {
  readonly input: Input
  /** Replaces the visible label. */
  readonly name?: ReactNode
  /** Ends the accessible name: `, variant 2`. */
  readonly suffix?: string
  /** The value that a reset restores, and its origin, such as `Shared value`. */
  readonly usual?: { readonly value: Value; readonly whose: string }
  /** Rendered next to the field. */
  readonly children?: ReactNode
}

/** The row of an input in a form. While a number is active, it also shows a slider, its help, its bounds and a reset button. */
export function InputControl({ input, name, suffix = '', usual, children }: Props) {
  const scenario = useAppState((state) => state.draft.scenario)
  const { note, help, bounds, range } = input
  const title = note ? `${input.label}, ${note}` : input.label
  const [label, value, path] = [title + suffix, input.get(scenario, 0), input.path(scenario, 0)]
  const isInvalid = useAppState((state) => path in state.draft.invalidInputs)
  const [activePath, activate] = useContext(ActivePath)
  const set = (next: Value, gesture?: Gesture): void => edit((before) => input.set(before, [0], next), gesture)
  const choices = input.choices?.(scenario, 0) ?? []
  const isChanged = usual !== undefined && usual.value !== value
  const remark = input.isCheckbox ? help : choices.find(([each]) => each === value)?.[2]
  const unit = unitOfInput(input)
  const usualText = usual && `${formatInField(usual.value, unit)} ${unit}`.trim()
  const reset = (to: Value): void => {
    focusField(path)
    set(to, typingIn(path))
  }
  return (
    <>
      {input.isCheckbox ? (
        <label className="row">
          <span className="row-name">
            {name ?? title}
            {isChanged && <span className="own-mark">changed</span>}
          </span>
          <input
            type="checkbox"
            name={path}
            checked={value === choices[0][0]}
            disabled={choices.length < 2}
            onChange={({ target }) => set(choices[target.checked ? 0 : 1][0])}
          />
        </label>
      ) : (
        <Row name={name ?? title}>
          <InputField {...{ input, label, isChanged }} onFocus={() => activate(path)} />
          {children}
        </Row>
      )}
      {remark && <p className="quiet kind-help">{remark}</p>}
      {activePath === path && bounds && (
        <div className="setting-about">
          {range && <ValueSlider {...{ input, label, range }} variants={[0]} />}
          <p>{help}</p>
          <p className="quiet">
            {usual && `${usual.whose}: ${usualText}. `}
            {boundsHint(bounds)}
          </p>
          {usual && (isChanged || isInvalid) && (
            <p>
              <button
                type="button"
                className="link"
                aria-label={`Reset ${label} to ${usualText}`}
                onClick={() => reset(usual.value)}
              >
                Reset to {usualText}
              </button>
            </p>
          )}
        </div>
      )}
    </>
  )
}

export const controlsOf = (inputs: readonly Input[]): ReactNode =>
  inputs.map((input) => <InputControl key={input.id} input={input} />)
