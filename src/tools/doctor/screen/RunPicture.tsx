// Runs a scenario in a worker when it is mounted, and draws it. The open lab stays as it is.

import type { ReactNode } from 'react'
import { useRun } from '../../../app/frame/useRuns.ts'
import { Picture } from '../../../app/picture/Picture.tsx'
import type { StoredRun } from '../../../app/state/state.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import './findings/runPicture.css'

type Props = {
  /** Another object starts another run. */
  readonly scenario: Scenario
  /** Draws the run in place of the usual picture. */
  readonly children?: (run: StoredRun) => ReactNode
}

export function RunPicture({ scenario, children }: Props) {
  const { run, error } = useRun(scenario)
  if (error) return <p className="notice warn">The run failed: {error}.</p>
  return (
    <div className="run-picture" aria-busy={run?.scenario !== scenario}>
      {run ? (children?.(run) ?? <Picture run={run} subject={scenario.title} />) : <p>Running the simulation…</p>}
    </div>
  )
}
