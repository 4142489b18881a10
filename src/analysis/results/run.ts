// A finished run of all variants. Everything that is shown or exported is computed from it.

import { memoize } from '../../base/core/memoize.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import type { Outcome } from '../../base/runs/outcome.ts'
import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Analysis } from './analysis.ts'
import type { LabModel } from './labModel.ts'
import type { OwnRun } from './picture/realRun.ts'
import type { Wait } from './waits/wait.ts'
import { withoutOverlaps } from './waits/wait.ts'

export type Run = Outcome & {
  /** The question that the page keeps over edits. Without one, the run decides. */
  readonly question?: PictureQuestion | undefined
  /** The end of the lanes of state and of the faults in ms, if the axis goes on after `until`. */
  readonly drawnUntil?: number | undefined
  readonly model: LabModel
  /** As it was given. If its length is `auto`, `until` has the length that was found. */
  readonly scenario: Scenario
  /** What real Kafka did in this scenario. */
  readonly ownRuns?: readonly OwnRun[]
  /** Absent if the cause was not tested. */
  readonly analysis?: Analysis | undefined
}

/** Whether a variant's run ended early, at a limit or with an exception, before its outcome was known. */
export const isStopped = ({ traces, progress }: Run, variant: number): boolean =>
  traces[variant].ended !== 'until' && !('settledAt' in progress[variant])

const waitsOfTrace = memoize(
  (trace: Trace, { model, scenario }: Run, variant: number) =>
    model.waits?.(trace, scenario, variant).map(withoutOverlaps) ?? [],
)

export const waitsIn = (run: Run, variant: number): readonly Wait[] => waitsOfTrace(run.traces[variant], run, variant)
