import { type FormEvent, useRef, useState } from 'react'
import { setSteps } from '../../base/scenario/edit/edit.ts'
import { limits } from '../../base/scenario/limits.ts'
import { sanitizeText } from '../../base/scenario/parse/reader.ts'
import { Icon } from '../controls/Icon.tsx'
import { edit } from '../state/edits.ts'
import { startPresenting } from '../state/panels.ts'
import { appState, useAppState } from '../state/state.ts'
import { currentView, showStep } from './showStep.ts'
import './present.css'

/** The user's own steps. They are part of the scenario, so they travel in its link and its file. */
export default function Steps() {
  const steps = useAppState((state) => state.draft.scenario.steps) ?? []
  const run = useAppState((state) => state.run)
  const [text, setText] = useState('')
  const field = useRef<HTMLInputElement>(null)
  const isFull = steps.length >= limits.presentedSteps
  const add = (event: FormEvent): void => {
    event.preventDefault()
    const step = { text: sanitizeText(text).trim(), view: currentView(appState()) }
    edit((scenario) => setSteps(scenario, [...steps, step]))
    setText('')
  }
  const remove = (index: number): void => {
    edit((scenario) => setSteps(scenario, steps.toSpliced(index, 1)))
    field.current?.focus()
  }
  return (
    <div className="own-steps">
      <p>
        {isFull
          ? `A scenario can have ${limits.presentedSteps} steps. Delete one to add another.`
          : 'Choose a moment and a view above, then add it with a sentence. Without steps, Present follows the causes of the selected event.'}
      </p>
      <ol>
        {steps.map((step, n) => (
          <li key={n}>
            {n + 1}.
            <button type="button" className="link" title="Show this step" onClick={() => run && showStep(step, run)}>
              {step.text || 'A step without a sentence'}
            </button>
            <button type="button" className="icon bare" aria-label={`Delete step ${n + 1}`} onClick={() => remove(n)}>
              <Icon name="remove" />
            </button>
          </li>
        ))}
      </ol>
      <form onSubmit={add}>
        <input
          type="text"
          ref={field}
          aria-label="Sentence of the new step"
          placeholder="What happens here?"
          maxLength={limits.stepLength}
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
        <button type="submit" disabled={isFull}>
          Add step
        </button>
      </form>
      <p>
        <button type="button" className="primary" onClick={startPresenting}>
          Present
        </button>
      </p>
    </div>
  )
}
