import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react'
import { parseTypedNumber } from '../../base/core/text/typedNumber.ts'
import { readableDuration, type TimeUnit } from '../../base/scenario/inputs/readableValue.ts'
import { discardInvalidInput, endGesture } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { FieldError, useProblem } from './FieldError.tsx'
import { focusWithoutCaret } from './focus.ts'
import { SweepButton } from './SweepButton.tsx'
import { useTypedText } from './useTypedText.ts'
import { steppedValue, unitOfTyped } from './values.ts'

type Props = {
  /** The accessible name. */
  readonly label: string
  /** The value's path in the scenario. Invalid input is stored under this key. */
  readonly path: string
  /** The current value: formatted in `shown`, digits only in `plain`. */
  readonly shown: string
  readonly plain: string
  readonly changed?: boolean
  readonly unit?: string
  /** The unit of a duration that is part of `shown`. A number that replaces the text keeps it. */
  readonly timeUnit?: TimeUnit | undefined
  readonly placeholder?: string
  readonly onText: (text: string) => void
  readonly onFocus?: () => void
  /** Set to false if the caller displays the error elsewhere. */
  readonly showsProblem?: boolean
  /** The id of the element that shows the error in that case. */
  readonly errorId?: string | undefined
}

/** Values with more characters than this get a wider field. */
const LONG_VALUE_LENGTH = 10

/** The number in a text with any unit, or NaN. The field's owner checks whether the unit fits. */
function typedNumber(text: string, isRate: boolean): number {
  const readings = (isRate ? (['/s'] as const) : (['ms', 'bytes'] as const)).map((unit) =>
    parseTypedNumber(text, { unit, name: '', isInterval: true, allowsFraction: true }),
  )
  return readings.find((reading) => 'value' in reading)?.value ?? Number.NaN
}

/** A number field. Its text applies on Enter, on leaving it, or after a pause. Invalid input stays as typed and shows an error, while the last valid value remains in effect. */
export function Field(props: Props) {
  const { label, path, shown, plain, changed, unit, placeholder, onText, onFocus, showsProblem = true } = props
  const error = useAppState((state) => state.draft.invalidInputs[path]?.text)
  const problem = useProblem(path)
  const [typing, setTyping] = useState<string>()
  const typed = useTypedText(onText)
  const id = useId()
  const isRate = unit === '/s' || shown.endsWith('/s')
  const [isPointed, setPointed] = useState(false)
  const [isFocused, setFocused] = useState(false)
  // The unit stays while the user types, although the value that is applied meanwhile can have another one.
  const current = { timeUnit: props.timeUnit, value: plain === '' ? Infinity : Number(plain) }
  const [beforeTyping, setBeforeTyping] = useState(current)
  const replaced = typing === undefined ? current : beforeTyping
  const { timeUnit } = replaced
  const meant = useRef('')
  // If the value changes elsewhere during typing, for example by undo, show the new value.
  useEffect(() => {
    if (error === undefined && typedNumber(meant.current, isRate) !== Number(plain)) setTyping(undefined)
  }, [plain, error, isRate])
  const shownUnit = unit ?? (timeUnit && typing !== undefined && unitOfTyped(typing, timeUnit, replaced.value))

  const type = (text: string): void => {
    meant.current =
      timeUnit && text.trim() !== '' && unitOfTyped(text, timeUnit, replaced.value) === 's' ? `${text.trim()} s` : text
    setBeforeTyping(replaced)
    setTyping(text)
    typed.type(meant.current)
  }
  const apply = (text: string): void => {
    type(text)
    typed.flush()
  }
  const keyed = (event: KeyboardEvent<HTMLInputElement>) => {
    const direction = event.key === 'ArrowUp' ? 1 : event.key === 'ArrowDown' ? -1 : undefined
    const value = typedNumber(typing === undefined ? plain : meant.current, isRate)
    if (event.key === 'Enter') {
      typed.flush()
      // A number that was taken as seconds then says so. Any other text stays as it was typed.
      if (typing !== meant.current) setTyping(undefined)
      endGesture()
    } else if (event.key === 'Escape' && error !== undefined) {
      typed.cancel()
      // The dialog around the field stays open.
      event.preventDefault()
      discardInvalidInput(path)
      setTyping(undefined)
    } else if (direction !== undefined && Number.isFinite(value) && plain !== '') {
      event.preventDefault()
      apply((timeUnit ? readableDuration : String)(steppedValue(value, direction)))
    }
  }
  return (
    <>
      <span className="field" onPointerEnter={() => setPointed(true)} onPointerLeave={() => setPointed(false)}>
        <input
          className={`number${changed ? ' changed' : ''}${shown.length + (unit ? 3 : 0) > LONG_VALUE_LENGTH ? ' long' : ''}`}
          type="text"
          name={path}
          inputMode={shown.endsWith('s') ? 'text' : 'numeric'}
          autoComplete="off"
          spellCheck={false}
          aria-label={label}
          aria-invalid={problem !== undefined}
          aria-describedby={showsProblem ? problem && id : props.errorId}
          placeholder={placeholder}
          value={typing ?? error ?? shown}
          onMouseDown={focusWithoutCaret}
          onFocus={({ target }) => {
            // A value is usually replaced, and not edited.
            target.select()
            setFocused(true)
            onFocus?.()
          }}
          onBlur={() => {
            setFocused(false)
            typed.flush()
            setTyping(undefined)
            endGesture()
          }}
          onChange={(event) => type(event.target.value)}
          // React reports no change if the text is typed over with the same one. The user has still stated the value.
          onInput={({ currentTarget: { value } }) => value === (typing ?? error ?? shown) && type(value)}
          onKeyDown={keyed}
        />
        {shownUnit && !/[a-z]/i.test(typing ?? error ?? '') && (
          <span className={isRate ? 'unit' : `unit ${shownUnit}`}>{shownUnit}</span>
        )}
        {(isPointed || isFocused) && <SweepButton path={path} />}
      </span>
      {problem && showsProblem && <FieldError id={id} path={path} />}
    </>
  )
}
