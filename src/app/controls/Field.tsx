// The text field for a number, such as a timeout. It passes the text to its owner, which parses it and changes the scenario.
//
// The text applies on Enter, on leaving the field, or after a pause in typing. Invalid text stays as it was typed and shows
// an error, while the last valid value remains in effect. A duration can keep its unit: if the field shows "30 s" and the
// user types "20", the owner gets "20 s". So there are two texts, the one that is typed and the one that is meant.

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
  /** The current value as the user reads it, such as `30 s`. */
  readonly shown: string
  /** The same value as digits, such as `30000`. It is empty if there is no value. */
  readonly plain: string
  /** Highlights the value as edited. */
  readonly changed?: boolean
  /** A fixed unit that stands beside the field. */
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

/** The value that the user types over, and its unit if it is a duration. Both decide the unit of a bare number. */
type ReplacedValue = { readonly timeUnit: TimeUnit | undefined; readonly value: number }

/** Values with more characters than this get a wider field. */
const LONG_VALUE_LENGTH = 10
/** A unit beside the field counts as this many characters. */
const UNIT_LENGTH = 3

export function Field(props: Props) {
  const { label, path, shown, plain, unit, placeholder, onText, onFocus, showsProblem = true } = props
  const invalidText = useAppState((state) => state.draft.invalidInputs[path]?.text)
  const problem = useProblem(path)
  // It is undefined unless the user is typing.
  const [typedText, setTypedText] = useState<string>()
  // This calls `onText` after a pause, or at once on `flush`.
  const pendingText = useTypedText(onText)
  const ownErrorId = useId()
  const [isHovered, setHovered] = useState(false)
  const [isFocused, setFocused] = useState(false)

  // The unit stays while the user types, although the value that is applied meanwhile can have another one.
  const currentValue: ReplacedValue = { timeUnit: props.timeUnit, value: plain === '' ? Infinity : Number(plain) }
  const [valueBeforeTyping, setValueBeforeTyping] = useState(currentValue)
  const replaced = typedText === undefined ? currentValue : valueBeforeTyping
  // The typed text with the unit that it is taken to have, such as `20 s` for `20`.
  const meantText = useRef('')

  // If the value changes elsewhere during typing, for example by Undo, it no longer equals the typed number. The effect
  // then drops the typed text, so that the field shows the new value. Invalid text is expected to differ, so it stays.
  const isRate = unit === '/s' || shown.endsWith('/s')
  useEffect(() => {
    if (invalidText !== undefined) return
    if (parseNumber(meantText.current, isRate) !== Number(plain)) setTypedText(undefined)
  }, [plain, invalidText, isRate])

  function enterText(text: string): void {
    const meansSeconds = text.trim() !== '' && inferTimeUnit(text, replaced) === 's'
    meantText.current = meansSeconds ? `${text.trim()} s` : text
    setValueBeforeTyping(replaced)
    setTypedText(text)
    pendingText.type(meantText.current)
  }

  function confirmText(): void {
    pendingText.flush()
    // If a unit was added, the field goes back to `shown`, so that `20` becomes `20 s`. Any other text stays as it was
    // typed.
    if (typedText !== meantText.current) setTypedText(undefined)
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
    const value = parseNumber(typedText === undefined ? plain : meantText.current, isRate)
    if (!Number.isFinite(value) || plain === '') return
    event.preventDefault()
    const nextValue = steppedValue(value, direction)
    enterText(replaced.timeUnit ? readableDuration(nextValue) : String(nextValue))
    pendingText.flush()
  }

  function handleKey(event: KeyboardEvent): void {
    if (event.key === 'Enter') confirmText()
    else if (event.key === 'Escape' && invalidText !== undefined) discardInvalidText(event)
    else if (event.key === 'ArrowUp') stepValue(event, 1)
    else if (event.key === 'ArrowDown') stepValue(event, -1)
  }

  const userText = typedText ?? invalidText
  const visibleText = userText ?? shown
  const inferredUnit = typedText === undefined ? undefined : inferTimeUnit(typedText, replaced)
  const unitBeside = unit ?? inferredUnit
  const hasTypedUnit = /[a-z]/i.test(userText ?? '')
  const idOfOwnError = problem ? ownErrorId : undefined

  return (
    <>
      <span className="field" onPointerEnter={() => setHovered(true)} onPointerLeave={() => setHovered(false)}>
        <input
          className={chooseInputClass(props)}
          type="text"
          name={path}
          inputMode={shown.endsWith('s') ? 'text' : 'numeric'}
          autoComplete="off"
          spellCheck={false}
          aria-label={label}
          aria-invalid={problem !== undefined}
          aria-describedby={showsProblem ? idOfOwnError : props.errorId}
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
            pendingText.flush()
            setTypedText(undefined)
            endGesture()
          }}
          onChange={(event) => enterText(event.target.value)}
          onInput={({ currentTarget }) => {
            // React reports no change if the text is typed over with the same one. The user has still stated the value.
            if (currentTarget.value === visibleText) enterText(visibleText)
          }}
          onKeyDown={handleKey}
        />
        {unitBeside && !hasTypedUnit && <span className={isRate ? 'unit' : `unit ${unitBeside}`}>{unitBeside}</span>}
        {(isHovered || isFocused) && <SweepButton path={path} />}
      </span>
      {problem && showsProblem && <FieldError id={ownErrorId} path={path} />}
    </>
  )
}

/** Returns the unit that a typed duration is taken to have. Undefined if the field does not hold a duration. */
function inferTimeUnit(text: string, { timeUnit, value }: ReplacedValue): TimeUnit | undefined {
  return timeUnit && unitOfTyped(text, timeUnit, value)
}

/** Returns the number in a text with any unit, such as 2000 for `2 s`, or NaN. The owner checks whether the unit fits. */
function parseNumber(text: string, isRate: boolean): number {
  const possibleUnits = isRate ? (['/s'] as const) : (['ms', 'bytes'] as const)
  for (const unit of possibleUnits) {
    const parsed = parseTypedNumber(text, { unit, name: '', isInterval: true, allowsFraction: true })
    if ('value' in parsed) return parsed.value
  }
  return Number.NaN
}

function chooseInputClass({ shown, unit, changed }: Props): string {
  const length = unit ? shown.length + UNIT_LENGTH : shown.length
  let className = 'number'
  if (changed) className += ' changed'
  if (length > LONG_VALUE_LENGTH) className += ' long'
  return className
}
