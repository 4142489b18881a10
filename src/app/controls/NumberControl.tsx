import { createContext, type ReactNode, useContext, useState } from 'react'
import { type Bounds, boundsHint, type FieldName, fieldBounds } from '../../scenario/parse/fields.ts'
import { type Change, edit } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { applyFieldInput } from '../state/typing.ts'
import { Field } from './Field.tsx'
import { focusField } from './focus.ts'
import { Row } from './Row.tsx'
import { Slider } from './Slider.tsx'
import { formatFieldValue } from './values.ts'

type ActiveControl = { readonly path: string | undefined; readonly take: (path: string) => void }

const ActiveControlContext = createContext<ActiveControl>({ path: undefined, take: () => undefined })

/** Groups number controls so that only the last focused one shows its details. */
export function NumberControlGroup({ children }: { readonly children: ReactNode }) {
  const [path, take] = useState<string>()
  return <ActiveControlContext value={{ path, take }}>{children}</ActiveControlContext>
}

/** Whether the control with this path was the last one of its group to get the focus. */
export function useActiveControl(path: string): { readonly isActive: boolean; readonly activate: () => void } {
  const active = useContext(ActiveControlContext)
  return { isActive: active.path === path, activate: () => active.take(path) }
}

type Props = {
  /** The visible label. Defaults to `label`, which is the accessible name. */
  readonly name?: ReactNode
  readonly label: string
  readonly field: FieldName | Bounds
  /** The value's path in the scenario. */
  readonly path: string
  readonly value: number
  /** One or two sentences. */
  readonly help: string
  /** The slider's range of typical values. The field accepts any value within its own bounds. */
  readonly range?: readonly [from: number, to: number]
  /** The default value and its origin, such as `Shared value`. Absent if there is no default. */
  readonly usual?: { readonly value: number; readonly whose: string }
  readonly changed?: boolean
  readonly change: (value: number) => Change
  /** The edit that restores `usual`. */
  readonly reset?: Change
  /** Rendered next to the field. */
  readonly children?: ReactNode
}

/** A number field of the world. While active, it also shows a slider, help text, the bounds and a reset button. */
export function NumberControl({
  name,
  label,
  field,
  path,
  value,
  help,
  range,
  usual,
  changed,
  change,
  reset,
  children,
}: Props) {
  const { isActive, activate } = useActiveControl(path)
  const { unit } = typeof field === 'string' ? fieldBounds[field] : field
  return (
    <>
      <Row name={name ?? label}>
        <Field
          label={label}
          path={path}
          shown={formatFieldValue(value)}
          plain={String(value)}
          {...(unit && { unit })}
          {...(changed !== undefined && { changed })}
          onFocus={activate}
          onText={(text) => applyFieldInput(field, path, text, change)}
        />
        {children}
      </Row>
      {isActive && (
        <div className="setting-about">
          {range && (
            <Slider
              label={label}
              unit={unit}
              value={value}
              range={range}
              onValue={(next) => edit(change(next), path)}
            />
          )}
          <p>{help}</p>
          <p className="quiet">
            {usual && `${usual.whose}: ${formatFieldValue(usual.value)}${unit && ` ${unit}`}. `}
            {boundsHint(field)}
          </p>
          <Reset path={path} usual={usual} changed={changed} reset={reset} unit={unit} label={label} />
        </div>
      )}
    </>
  )
}

type ResetProps = Pick<Props, 'path' | 'label'> & {
  readonly unit: string
  readonly usual: Props['usual'] | undefined
  readonly changed: boolean | undefined
  readonly reset: Change | undefined
}

/** Restores the default value and discards any invalid input. */
function Reset({ path, label, unit, usual, changed, reset }: ResetProps) {
  const isInvalid = useAppState((state) => state.draft.invalidInputs[path] !== undefined)
  if (usual === undefined || reset === undefined || (!changed && !isInvalid)) return null
  return (
    <p>
      <button
        type="button"
        className="link"
        aria-label={`Reset ${label} to ${formatFieldValue(usual.value)}${unit && ` ${unit}`}`}
        onClick={() => {
          focusField(path)
          edit(reset, path)
        }}
      >
        Reset to {formatFieldValue(usual.value)}
        {unit && ` ${unit}`}
      </button>
    </p>
  )
}
