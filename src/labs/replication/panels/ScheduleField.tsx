import { useTypedText } from '../../../app/controls/useTypedText.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { scheduleInWords } from '../scenario/scheduleText.ts'
import './schedule.css'
import { useId, useState } from 'react'
import { formatVariants } from '../../../analysis/results/headline/variantNames.ts'
import { FieldError } from '../../../app/controls/FieldError.tsx'
import { RichTextView } from '../../../app/controls/RichTextView.tsx'
import { endGesture } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { applyInput } from '../../../app/state/typing.ts'
import { selectEvent } from '../../../app/state/view/view.ts'
import { linkedText } from '../../../base/core/text/richText.ts'
import { formatSchedule } from '../../../simulation/replication/input/schedule.ts'
import { skippedSteps } from '../results/skippedSteps.ts'
import { SCHEDULE_PATH as PATH, replicationOf, setReplication } from '../scenario/edit.ts'
import { validateSchedule } from '../scenario/scheduleField.ts'

/**
 * The text field for the schedule. Invalid text stays as typed, with an error that gives the step and column. The last
 * valid schedule remains in effect.
 */
export function ScheduleField() {
  const stored = useAppState(({ draft }) => replicationOf(draft.scenario)?.schedule ?? '')
  const invalid = useAppState((state) => state.draft.invalidInputs[PATH])
  const [typing, setTyping] = useState<{ readonly text: string; readonly schedule: string }>()
  // Undo can change the schedule while the field has the focus.
  const value = typing?.schedule === stored ? typing.text : (invalid?.text ?? scheduleInWords(stored))
  const complaint = useId()
  const typed = useTypedText((text) => {
    const read = validateSchedule(text)
    const parsed =
      'problem' in read
        ? { problem: { path: PATH, what: read.problem, hint: read.hint } }
        : { value: formatSchedule(read.steps) }
    setTyping(parsed.value === undefined ? undefined : { text, schedule: parsed.value })
    applyInput(PATH, text, parsed, (schedule) => (scenario) => setReplication(scenario, { schedule }))
  })
  return (
    <div>
      <div className="schedule-text" data-text={value}>
        <textarea
          aria-label="Schedule"
          name={PATH}
          rows={2}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          placeholder="produce a record; crash A"
          aria-invalid={invalid !== undefined}
          aria-describedby={invalid && complaint}
          value={value}
          onChange={({ target }) => {
            setTyping({ text: target.value, schedule: stored })
            typed.type(target.value)
          }}
          onBlur={() => {
            typed.flush()
            setTyping(undefined)
            endGesture()
          }}
        />
      </div>
      {invalid && <FieldError id={complaint} path={PATH} />}
      <SkippedSteps />
    </div>
  )
}

/** The maximum number of skipped steps to list individually. */
const MAX_LISTED = 3

/** Lists the skipped steps of the current schedule, with the affected variants and the reason. */
function SkippedSteps() {
  const run = useAppState((state) => state.run)
  if (run?.scenario.lab !== 'replication') return null
  const all = skippedSteps(run.traces)
  const more = all.length - MAX_LISTED
  return (
    <div role="status">
      {all.slice(0, MAX_LISTED).map(({ description, event, variants }) => (
        <p key={description} className="quiet kind-help">
          {variants.length < run.variants.length && `In ${formatVariants(run.scenario, variants)}: `}
          <RichTextView
            richText={[linkedText(description, event)]}
            onEvent={() => selectEvent(variants[0] ?? 0, event)}
          />
        </p>
      ))}
      {more > 0 && <p className="quiet kind-help">The Events tab lists {formatCount(more, 'more skipped step')}.</p>}
    </div>
  )
}
