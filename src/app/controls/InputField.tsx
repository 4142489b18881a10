import { withoutReplacedSettings } from '../../base/scenario/edit/replacedSettings.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { shownKeysOf } from '../scenario/inputs/shownKeys.ts'
import { edit } from '../state/edits.ts'
import { appState, useAppState } from '../state/state.ts'
import { applyNamedInput } from '../state/typing.ts'
import { Field } from './Field.tsx'
import { unitOfInput } from './fieldUnits.ts'

type Props = {
  readonly input: Input
  /** The variants that it edits. They have the same value. */
  readonly variants?: readonly number[]
  /** The accessible name. */
  readonly label?: string
  readonly placeholder?: string
  readonly isChanged?: boolean
  /** The id of the element that shows its error, if the caller shows it. */
  readonly errorId?: string
  readonly onFocus?: () => void
  /** Called after the field has changed the scenario. */
  readonly onEdited?: () => void
}

/** The text field or drop-down list of a named input. */
export function InputField({
  input,
  variants = [0],
  label = input.label,
  placeholder = input.whenEmpty,
  isChanged = false,
  errorId,
  onFocus,
  onEdited,
}: Props) {
  const scenario = useAppState((state) => state.draft.scenario)
  const [first] = variants
  const [value, path] = [input.get(scenario, first), input.path(scenario, first)]
  const { bounds } = input
  const editWith = (change: () => void): void => {
    const before = appState().draft.scenario
    change()
    if (appState().draft.scenario !== before && !(path in appState().draft.invalidInputs)) onEdited?.()
  }
  const choose = (choice: string): void =>
    editWith(() => edit((before) => withoutReplacedSettings(before, input.set(before, variants, choice))))
  if (!bounds) {
    const [choices = [], ...others] = variants.map((variant) => input.choices?.(scenario, variant) ?? [])
    return (
      <select
        name={path}
        className={isChanged ? 'changed' : undefined}
        aria-label={label}
        aria-describedby={errorId}
        value={String(value)}
        onChange={({ target }) => choose(target.value)}
      >
        {choices
          .filter(([choice]) => others.every((each) => each.some(([other]) => other === choice)))
          .map(([choice, text]) => (
            <option key={choice} value={choice}>
              {text}
            </option>
          ))}
      </select>
    )
  }
  return (
    <Field
      label={label}
      path={path}
      value={value}
      unit={unitOfInput(input)}
      suffix={input.total === undefined ? undefined : `of ${input.total}`}
      keys={shownKeysOf(input, scenario, variants)}
      changed={isChanged}
      placeholder={placeholder}
      onFocus={onFocus}
      showsProblem={errorId === undefined}
      errorId={errorId}
      onText={(text) => editWith(() => applyNamedInput(input, variants, text))}
    />
  )
}
