// A run that has not settled proves no requirement. For example, 126 records have failed when it ends, and the limit is
// 1000. Only a longer run shows whether writes resume, or records go on failing.
//
// Such a run takes many times as long, and most open runs of a test are alike. So the first of each kind is followed past
// its timers (base/runs/lastTimers.ts). If it never settles, what grows in it also grows in the others. If it does settle,
// each of the others is followed too, because their waits end at other times.

import { withEndless } from '../../base/runs/growth.ts'
import type { Experiment, Measurement, Trial, TrialResult } from '../../base/runs/trial.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import { isBroken } from './requirement.ts'

export class OpenRuns {
  /** `firstByKind` has the first followed run of each kind. */
  constructor(
    private readonly requirements: readonly Requirement[],
    private readonly firstByKind = new Map<string, Measurement | undefined>(),
  ) {}

  /** Whether any run has needed its last timers. */
  get hasRuns(): boolean {
    return this.firstByKind.size > 0
  }

  copy(): OpenRuns {
    return new OpenRuns(this.requirements, new Map(this.firstByKind))
  }

  /** Returns the results of open runs, as far as following them can tell. Runs of one `kind` have the same trouble. */
  *follow(runs: readonly OpenRun[]): Experiment<TrialResult[]> {
    const followed = new Map<OpenRun, TrialResult>()
    const firsts = runs.filter(
      (run) => !this.firstByKind.has(run.kind) && run === runs.find(({ kind }) => kind === run.kind),
    )
    for (const [n, result] of (yield* runFollowed(firsts)).entries()) {
      followed.set(firsts[n], result)
      this.firstByKind.set(firsts[n].kind, result.measured)
    }
    const settling = runs.filter((run) => !followed.has(run) && this.firstByKind.get(run.kind)?.isSettled)
    for (const [n, result] of (yield* runFollowed(settling)).entries()) followed.set(settling[n], result)

    return runs.map((run) => {
      const result = followed.get(run)
      if (result?.measured) return { ...result, measured: this.chooseDeciding(result.measured) }
      return { ...run.result, measured: this.withOutcomeOfKind(run) }
    })
  }

  /** Returns the longer run if only that shows a broken requirement. */
  private chooseDeciding(measured: Measurement): Measurement {
    const later = measured.followed?.later
    return later && this.hidesBreak(measured, later) ? later : measured
  }

  private withOutcomeOfKind({ kind, result: { measured } }: OpenRun): Measurement {
    const followed = this.firstByKind.get(kind)?.followed
    if (!followed) return { ...measured, isCutShort: true }
    const marked = { ...measured, readings: withEndless(measured.readings, measured.until, followed.endlessIds) }
    return { ...marked, isCutShort: this.hidesBreak(marked, followed.later) }
  }

  private hidesBreak({ readings }: Measurement, later: Measurement): boolean {
    return this.requirements.some(
      (each) => isBroken(each, later.readings[each.id]) && !isBroken(each, readings[each.id]),
    )
  }
}

export type OpenRun = {
  readonly kind: string
  readonly trial: Trial
  readonly result: TrialResult & { readonly measured: Measurement }
}

function* runFollowed(runs: readonly OpenRun[]): Experiment<readonly TrialResult[]> {
  return runs.length > 0 ? yield runs.map(({ trial }) => ({ isFollowed: true, ...trial })) : []
}
