// An entry of the lists that say what varies and what must hold.

import { type ReactNode, useId, useState } from 'react'
import type { Problem } from '../../base/core/problem.ts'
import { setQuestion } from '../../base/scenario/edit/edit.ts'
import { limits } from '../../base/scenario/limits.ts'
import { sanitizeText } from '../../base/scenario/parse/reader.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { FieldUnit } from '../controls/fieldUnits.ts'
import { Icon } from '../controls/Icon.tsx'
import { useTypedText } from '../controls/useTypedText.ts'
import { edit } from '../state/edits.ts'
import './questionEntry.css'

type List = 'vary' | 'requirements'
export type Option = readonly [value: string, label: string]

/** `texts` are the entries of the list. The path of a problem is like `vary.0`. */
export type ListProps = {
  readonly scenario: Scenario
  readonly texts: readonly string[]
  readonly problems: readonly Problem[]
}

/** Sets or appends an entry. Without a text, it removes it. */
export function setEntry(list: List, texts: readonly string[], index: number, text?: string): void {
  const entries = text === undefined ? [] : [sanitizeText(text).slice(0, limits.questionLength).trim()]
  edit((scenario) => setQuestion(scenario, { [list]: texts.toSpliced(index, 1, ...entries) }))
}

type SelectProps = {
  readonly label: string
  readonly value: string
  readonly options: readonly Option[]
  onChoose(value: string): void
}

/** It also shows a value that is not among its options, such as one from a file. */
export const Select = ({ label, value, options, onChoose }: SelectProps) => (
  <select aria-label={label} value={value} onChange={({ target }) => onChoose(target.value)}>
    {[...options, ...(options.some(([each]) => each === value) ? [] : [[value, value]])].map(([each, text]) => (
      <option key={each} value={each}>
        {text}
      </option>
    ))}
  </select>
)

type Props = Omit<ListProps, 'scenario'> & {
  readonly list: List
  readonly index: number
  /** For the button that removes it. */
  readonly name: string
  /** The label and the contents of the text field. */
  readonly label: string
  readonly shown: string
  readonly choice: ReactNode
  readonly beforeText?: ReactNode
  readonly children?: ReactNode
  readonly isRemovable: boolean
  /** It stands beside the text field. */
  readonly unit: FieldUnit
  onText(text: string): void
}

/** A choice and a text. The scenario keeps the text even if it is invalid. */
export function QuestionEntry(props: Props) {
  const { list, texts, problems, index, name, label, shown, choice, beforeText, children, isRemovable, onText } = props
  const problem = problems.find(({ path }) => path === `${list}.${index}`)
  const [typing, setTyping] = useState<string>()
  const typed = useTypedText(onText)
  const id = useId()
  const apply = (): void => {
    typed.flush()
    setTyping(undefined)
  }
  return (
    <div className="sweep-entry">
      <div>
        {choice}
        {isRemovable && (
          <button
            type="button"
            className="icon bare"
            aria-label={`Remove ${name}`}
            onClick={() => setEntry(list, texts, index)}
          >
            <Icon name="remove" />
          </button>
        )}
      </div>
      <div>
        {beforeText}
        <input
          className="mono"
          type="text"
          autoComplete="off"
          spellCheck={false}
          aria-label={label}
          aria-invalid={problem !== undefined}
          aria-describedby={problem && id}
          value={typing ?? shown}
          onChange={({ target }) => {
            setTyping(target.value)
            typed.type(target.value)
          }}
          onBlur={apply}
          onKeyDown={({ key }) => key === 'Enter' && apply()}
        />
        {props.unit && <span className="unit">{props.unit}</span>}
        {children}
      </div>
      {problem && (
        <span className="complaint" id={id} role="alert">
          {problem.what} {problem.hint}
        </span>
      )}
    </div>
  )
}
