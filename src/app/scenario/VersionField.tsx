import { useId, useState } from 'react'
import type { Problem } from '../../base/core/problem.ts'
import type { Parsed } from '../../base/scenario/parse/bounds.ts'

type Props = {
  /** The accessible name. */
  readonly label: string
  readonly example: string
  readonly parse: (text: string) => Parsed<string>
  readonly onVersion: (version: string) => void
}

/** A field for a version that is not in a list. It applies only on request, because `3.1` is also the start of `3.10`. */
export function VersionField({ label, example, parse, onVersion }: Props) {
  const [text, setText] = useState('')
  const [problem, setProblem] = useState<Problem>()
  const id = useId()
  const type = (next: string): void => {
    setText(next)
    setProblem(undefined)
  }
  const apply = (): void => {
    const parsed = parse(text)
    if ('problem' in parsed) setProblem(parsed.problem)
    else {
      type('')
      onVersion(parsed.value)
    }
  }
  return (
    <div className="version-field">
      <input
        type="text"
        className="version-input"
        aria-label={label}
        aria-invalid={problem !== undefined}
        aria-describedby={problem && id}
        placeholder={`Type a version, such as ${example}`}
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={(event) => type(event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || text === '') return
          // Otherwise the key also activates the button that gets the focus next.
          event.preventDefault()
          apply()
        }}
      />
      {text !== '' && (
        <button type="button" onClick={apply}>
          Apply
        </button>
      )}
      {problem && (
        <span className="complaint" id={id} role="alert">
          {problem.what} {problem.hint}
        </span>
      )}
    </div>
  )
}
