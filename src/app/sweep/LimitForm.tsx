// Asks for the first requirement of a sweep, which is a limit on one measure. For example, the user types `10` for the
// outage, and the scenario gets the requirement `outage <= 10 s`. The Sweep tab then searches for the values that meet it.
// The field starts empty, because only the user knows what the application needs.

import { type FormEvent, useId, useState } from 'react'
import { parseRequirement } from '../../analysis/trials/parseRequirement.ts'
import { formatRequirement } from '../../analysis/trials/requirement.ts'
import type { Problem } from '../../base/core/problem.ts'
import { setQuestion } from '../../base/scenario/edit/edit.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { readFieldText, unitOfLimit } from '../controls/fieldUnits.ts'
import { focusOnMount } from '../share/focusOnMount.ts'
import { edit } from '../state/edits.ts'

type Props = {
  readonly scenario: Scenario
  /** The id of the measure. */
  readonly id: string
  /** The inputs that the tab varies, with their ranges. They are stored together with the requirement. */
  readonly vary: readonly string[]
  onClose(): void
}

/** Matches a text that starts with a comparison of its own, such as `< 5 s`. */
const STARTS_WITH_OPERATOR = /^\s*[<>=≤≥]/

export function LimitForm({ scenario, id: measureId, vary, onClose }: Props) {
  const [text, setText] = useState('')
  const [problem, setProblem] = useState<Problem>()
  const problemId = useId()
  const measure = labOf(scenario).measures[measureId]
  const isMoreBetter = measure.better === 'more'
  const unit = unitOfLimit(measure)

  /** Returns the typed text as a whole requirement, with the operator and the unit that the user has left out. */
  const completeRequirement = (): string => {
    const defaultOperator = isMoreBetter ? '>=' : '<='
    const addedOperator = STARTS_WITH_OPERATOR.test(text) ? '' : defaultOperator
    return `${measureId} ${addedOperator} ${readFieldText(text, unit)}`
  }

  const onSubmit = (event: FormEvent): void => {
    event.preventDefault()
    const parsed = parseRequirement(completeRequirement(), scenario, '')
    if ('problem' in parsed) return setProblem(parsed.problem)
    onClose()
    // The question of a sweep is what it varies and what it requires. Storing it in the scenario starts the search.
    edit((before) => setQuestion(before, { vary, requirements: [formatRequirement(parsed.value)] }))
  }

  return (
    <form className="sweep-limit" onSubmit={onSubmit}>
      {vary.length > 1 && <span>Enter a limit to see which combinations of the two inputs meet it.</span>}
      <label>
        {measure.column}: at {isMoreBetter ? 'least' : 'most'}{' '}
        <input
          type="text"
          autoComplete="off"
          ref={focusOnMount}
          placeholder="number"
          aria-invalid={problem !== undefined}
          aria-describedby={problem && problemId}
          value={text}
          onChange={({ target }) => setText(target.value)}
          onKeyDown={({ key }) => key === 'Escape' && onClose()}
        />{' '}
        {unit}
      </label>
      <button type="submit">Find the safe range</button>
      {problem && (
        <span className="complaint" id={problemId} role="alert">
          {problem.what} {problem.hint}
        </span>
      )}
    </form>
  )
}
