// The picture of a step with grips. An edit changes only this picture: the text keeps the lesson's values.

import { type ComponentProps, useMemo, useState } from 'react'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { useRuns } from '../frame/useRuns.ts'
import type { Grips } from '../picture/grips.ts'
import { LessonTimeline } from './LessonTimeline.tsx'

export function EditableTimeline(props: ComponentProps<typeof LessonTimeline>) {
  const { run: original } = props
  const [edited, setEdited] = useState<Scenario>()
  const { runs, error } = useRuns(useMemo(() => (edited ? [{ scenario: edited }] : []), [edited]))
  const ran = edited && runs?.at(0)?.run
  const run = useMemo(
    () => ran && { ...ran, question: original.question, drawnUntil: Math.max(ran.until, original.until) },
    [ran, original],
  )
  const grips: Grips = {
    scenario: () => edited ?? original.scenario,
    set: ({ input, variants, value }) => setEdited((before) => input.set(before ?? original.scenario, variants, value)),
  }
  return (
    <>
      <LessonTimeline {...props} {...(run && { run, at: run.until, was: original })} grips={grips} />
      <p className="lesson-edit" role="status">
        {edited && (
          <>
            {error
              ? `Your values could not be run: ${error}.`
              : 'The picture shows your values, but the text still describes the lesson’s values.'}{' '}
            <button type="button" className="link" onClick={() => setEdited(undefined)}>
              Reset
            </button>
          </>
        )}
      </p>
    </>
  )
}
