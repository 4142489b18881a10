import { useId, useState } from 'react'
import { Badge } from '../../../app/controls/Badge.tsx'
import { Complaint } from '../../../app/controls/Field.tsx'
import { Sentence } from '../../../app/controls/RichTextView.tsx'
import { settle } from '../../../app/state/edits.ts'
import { useLab } from '../../../app/state/state.ts'
import { typeText } from '../../../app/state/typing.ts'
import { select } from '../../../app/state/view/view.ts'
import { phrase } from '../../../core/text/richText.ts'
import { untakenSteps } from '../results/skippedSteps.ts'
import { SCHEDULE_PATH as PATH, replicationOf, setReplication } from '../scenario/edit.ts'
import { stepsIn } from '../scenario/read.ts'
import { textOfSchedule } from '../scenario/schedule.ts'

/** The schedule as text. What cannot be read stays as typed, with the step and the column, while the last good one holds. */
export function ScheduleField() {
  const shown = useLab(({ draft }) => replicationOf(draft.scenario)?.schedule ?? '')
  const slip = useLab((state) => state.draft.slips[PATH])
  const [typing, setTyping] = useState<string>()
  const id = useId()
  const complaint = useId()
  const type = (text: string) => {
    setTyping(text)
    const read = stepsIn(text)
    const parsed =
      'problem' in read
        ? { problem: { path: PATH, what: read.problem, hint: read.hint } }
        : { value: textOfSchedule(read.steps) }
    typeText(PATH, text, parsed, (schedule) => (scenario) => setReplication(scenario, { schedule }))
  }
  return (
    <div className="schedule-text">
      <label htmlFor={id}>
        <b>The schedule</b>
      </label>
      <textarea
        id={id}
        name={PATH}
        rows={2}
        spellCheck={false}
        autoComplete="off"
        placeholder="p; f B; c A; d A"
        aria-invalid={slip !== undefined}
        aria-describedby={slip && complaint}
        value={slip?.text ?? typing ?? shown}
        onChange={(event) => type(event.target.value)}
        onBlur={() => {
          setTyping(undefined)
          settle()
        }}
      />
      {slip && <Complaint id={complaint} path={PATH} />}
      <NotTaken />
    </div>
  )
}

/** So many steps are told one by one. */
const TOLD = 3

/** The steps of the schedule in force that could not be taken, in which variants, and why. */
function NotTaken() {
  const run = useLab((state) => state.run)
  if (run?.scenario.lab !== 'replication') return null
  const all = untakenSteps(run.answers.map(({ trace }) => trace))
  const more = all.length - TOLD
  return (
    <div role="status">
      {all.slice(0, TOLD).map(({ says, row, variants }) => (
        <p key={says} className="quiet kind-help">
          {variants.length < run.answers.length && variants.map((variant) => <Badge key={variant} index={variant} />)}{' '}
          <Sentence prose={[phrase(says, row)]} onRow={() => select(variants[0] ?? 0, row)} />
        </p>
      ))}
      {more > 0 && <p className="quiet kind-help">So it is with {more === 1 ? 'one more' : `${more} more`}.</p>}
    </div>
  )
}
