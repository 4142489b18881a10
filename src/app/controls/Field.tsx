// The text field for a number, such as a timeout. It passes the text to its owner, which parses it and changes the scenario.
//
// The text applies on Enter, on leaving the field, or after a pause in typing. Invalid text stays as it was typed and shows
// an error, while the last valid value remains in effect. The unit stands beside the field (fieldUnits.ts).

import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react'
import { parseTypedNumber } from '../../base/core/text/typedNumber.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { discardInvalidInput, endGesture } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { FieldError, useProblem } from './FieldError.tsx'
import { type FieldUnit, formatInField, nameBesideField, readFieldText, withoutOwnUnit } from './fieldUnits.ts'
import { focusWithoutCaret } from './focus.ts'
import { SweepButton } from './SweepButton.tsx'
import { useTypedText } from './useTypedText.ts'
import { steppedValue } from './values.ts'
import './field.css'

type Props = {
  /** The accessible name. */
  readonly label: string
  /** The value's path in the scenario. Invalid input is stored under this key. */
  readonly path: string
  /** A duration is in ms, whatever the unit is. Undefined leaves the field empty. */
  readonly value: Value | undefined
  readonly unit?: FieldUnit
  /** Words that stand in place of the unit, such as `of 3`. */
  readonly suffix?: string | undefined
  /** The names of the value in Kafka, in Linux or in everyday words. The user can enter `linger.ms=5` or `5 brokers`. */
  readonly keys?: readonly string[]
  /** Highlights the value as edited. */
  readonly changed?: boolean
  readonly placeholder?: string | undefined
  /** Gets the text as the parsers read it, such as `20 s` for `20` in a field of seconds. */
  readonly onText: (text: string) => void
  readonly onFocus?: (() => void) | undefined
  /** Set to false if the caller displays the error elsewhere. */
  readonly showsProblem?: boolean
  /** The id of the element that shows the error in that case. */
  readonly errorId?: string | undefined
}

/** Values with more characters than this get a wider field. */
const LONG_VALUE_LENGTH = 7

export function Field(props: Props) {
  const { label, path, value, unit = '', keys, placeholder, onText, onFocus, showsProblem = true } = props
  const invalidText = useAppState((state) => state.draft.invalidInputs[path]?.text)
  const problem = useProblem(path)
  // It is undefined unless the user is typing.
  const [typedText, setTypedText] = useState<string>()
  // This calls `onText` after a pause, or at once on `flush`.
  const pendingText = useTypedText(onText)
  const ownErrorId = useId()
  const unitId = useId()
  const [isHovered, setHovered] = useState(false)
  const [isFocused, setFocused] = useState(false)
  // The number that the typed text stands for, or NaN.
  const typedValue = useRef(Number.NaN)

  // If the value changes elsewhere during typing, for example by Undo, it no longer equals the typed number. The effect
  // then drops the typed text, so that the field shows the new value. Invalid text is expected to differ, so it stays.
  useEffect(() => {
    if (invalidText === undefined && typedValue.current !== Number(value)) setTypedText(undefined)
  }, [value, invalidText])

  function enterText(text: string): void {
    const meantText = readFieldText(text, unit, keys)
    typedValue.current = parseNumber(meantText, unit)
    setTypedText(text)
    pendingText.type(meantText)
  }

  /** Applies the text, and shows its value in the unit of the field. So `30 s` becomes `30000`. */
  function confirmText(): void {
    pendingText.flush()
    setTypedText(undefined)
    // The edits that the user has typed so far form one step of Undo. This ends that step.
    endGesture()
  }

  function discardInvalidText(event: KeyboardEvent): void {
    pendingText.cancel()
    // The dialog around the field stays open.
    event.preventDefault()
    discardInvalidInput(path)
    setTypedText(undefined)
  }

  function stepValue(event: KeyboardEvent, direction: 1 | -1): void {
    const from = typedText === undefined ? Number(value) : typedValue.current
    if (!Number.isFinite(from)) return
    event.preventDefault()
    enterText(formatInField(steppedValue(from, direction), unit))
    pendingText.flush()
  }

  function handleKey(event: KeyboardEvent): void {
    if (event.key === 'Enter') confirmText()
    else if (event.key === 'Escape' && invalidText !== undefined) discardInvalidText(event)
    else if (event.key === 'ArrowUp') stepValue(event, 1)
    else if (event.key === 'ArrowDown') stepValue(event, -1)
  }

  const valueText = formatInField(value, unit)
  const visibleText = typedText ?? withoutOwnUnit(invalidText ?? valueText, unit)
  const textBeside = props.suffix ?? nameBesideField(unit)
  const idOfOwnError = problem ? ownErrorId : undefined
  const descriptionIds = [textBeside && unitId, showsProblem ? idOfOwnError : props.errorId].filter(Boolean)

  return (
    <>
      <span className="field" onPointerEnter={() => setHovered(true)} onPointerLeave={() => setHovered(false)}>
        <input
          className={chooseInputClass(valueText, props.changed)}
          type="text"
          name={path}
          inputMode="decimal"
          autoComplete="off"
          spellCheck={false}
          aria-label={label}
          aria-invalid={problem !== undefined}
          aria-describedby={descriptionIds.join(' ') || undefined}
          placeholder={placeholder}
          value={visibleText}
          onMouseDown={focusWithoutCaret}
          onFocus={({ target }) => {
            // A value is usually replaced, and not edited.
            target.select()
            setFocused(true)
            onFocus?.()
          }}
          onBlur={() => {
            setFocused(false)
            confirmText()
          }}
          onChange={(event) => enterText(event.target.value)}
          onInput={({ currentTarget }) => {
            // React reports no change if the text is typed over with the same one. The user has still stated the value.
            if (currentTarget.value === visibleText) enterText(visibleText)
          }}
          onKeyDown={handleKey}
        />
        {textBeside && (
          <span className="unit" id={unitId}>
            {textBeside}
          </span>
        )}
        {(isHovered || isFocused) && <SweepButton path={path} />}
      </span>
      {problem && showsProblem && <FieldError id={ownErrorId} path={path} />}
    </>
  )
}

/** Returns the number in a text, such as 2000 for `2 s`, or NaN. The owner checks whether it is allowed. */
function parseNumber(text: string, unit: FieldUnit): number {
  const quantity = { name: '', unit: unit === 's' ? 'ms' : unit, isInterval: true, allowsFraction: true } as const
  const parsed = parseTypedNumber(text, quantity)
  return 'value' in parsed ? parsed.value : Number.NaN
}

function chooseInputClass(valueText: string, isChanged: boolean | undefined): string {
  let className = 'number'
  if (isChanged) className += ' changed'
  if (valueText.length > LONG_VALUE_LENGTH) className += ' long'
  return className
}
