// The run of a finding: the faults, a band for the file, and one for the fix.

import { useMemo, useRef } from 'react'
import { Picture } from '../../../../app/picture/Picture.tsx'
import type { StoredRun } from '../../../../app/state/state.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { findingLanesOf, findingQuestionOf } from '../../findingPicture.ts'
import type { ReportedFinding, SectionReport } from '../../report.ts'
import { RunPicture } from '../RunPicture.tsx'

type Props = {
  readonly finding: ReportedFinding
  /** That of the finding comes first. */
  readonly sections: readonly SectionReport[]
}

/** `scenario` is that of `chooseFindingScenario`. */
export function FindingPicture({ scenario, ...props }: Props & { readonly scenario: Scenario }) {
  return (
    <RunPicture scenario={scenario}>
      {(run) => <Bands {...props} run={run} isCurrent={run.scenario === scenario} />}
    </RunPicture>
  )
}

/** After an edit, the earlier picture stays as it was until the new run arrives. */
function Bands({
  finding,
  sections,
  run,
  isCurrent,
}: Props & { readonly run: StoredRun; readonly isCurrent: boolean }) {
  const drawn = useRef({ finding, sections })
  if (isCurrent) drawn.current = { finding, sections }
  const { finding: shown, sections: ofShown } = drawn.current
  const picture = useMemo(() => {
    const groups = run.variants.map(({ group }) => group)
    const asked = { ...run, question: findingQuestionOf(shown, run, groups) }
    return { run: asked, lanes: findingLanesOf(shown, asked, groups, ofShown) }
  }, [run, shown, ofShown])
  return <Picture {...picture} subject={shown.severity === 'fine' ? shown.title : shown.problem} />
}
