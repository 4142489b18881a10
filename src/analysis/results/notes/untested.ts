// Decides whether a run tested what its scenario asks.
//
// A result holds, fails, or was not tested. A run without a problem is good news only if the risk was there. For
// example, "stop zone B" in a cluster with 1 zone loses no record, and proves nothing. So a run is not tested if
//
//   - a fault is "idle": it has no target, is ignored, or comes too late to meet anything, or
//   - the run ends before its outcome is known.
//
// A problem that such a run does show is real, so "fails" comes before "not tested". The headline, the caveats, the
// table and the reports of a run read `untestedIn`. `verify` and `sweep` read `idleFaultsOf` for their own runs.
//
// A variant can also lack a premise of its lab, as a failover without a stable quorum does. Its run is then not that of the
// real system, so even a problem is not tested.

import type { Readings } from '../../../base/core/measure.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { describeNoEffect, type FaultRemark, type NoEffect, SCHEDULE } from '../../../base/scenario/faultRemarks.ts'
import { describeFault } from '../../../base/scenario/faultTexts.ts'
import { enabledFaultsOf } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { withOnlyVariant, worldOf } from '../../../base/scenario/variantWorld.ts'
import type { LabModel, UnmetPremise } from '../labModel.ts'
import { isBad } from '../measures.ts'
import { hasWorseRun } from '../outcomes/tableRuns.ts'
import { isStopped, type Run } from '../run.ts'
import { endsInStream, isEndless, isOutcomeKnown } from './runLength.ts'

export type TestedStatus = 'holds' | 'fails' | 'not tested'

/** A fault that does nothing, with the reason and the remedy. */
export type IdleFault = NoEffect & {
  /** The fault's index in the scenario, or `SCHEDULE` for the steps of a lab that has no faults. */
  readonly fault: number
  /** With another seed or start, the fault may have an effect. */
  readonly dependsOnRun: boolean
}

/** What a variant's run leaves untested. */
export type Untested = {
  readonly premise: UnmetPremise | undefined
  readonly faults: readonly IdleFault[]
  /** The run ends before its outcome is known, so its counts are lower bounds. */
  readonly isUnfinished: boolean
}

/** Returns what a variant's run leaves untested. */
export function untestedIn(run: Run, variant: number): Untested {
  return {
    premise: run.model.unmetPremise?.(run.scenario, variant),
    faults: findIdleFaultsOnce(run.traces[variant], run, variant),
    isUnfinished: isUnfinished(run, variant),
  }
}

export function isTested(run: Run, variant: number): boolean {
  const untested = untestedIn(run, variant)
  return !untested.premise && untested.faults.length === 0 && !untested.isUnfinished
}

export function statusOf(result: { readonly fails: boolean; readonly isTested: boolean }): TestedStatus {
  if (result.fails) return 'fails'
  return result.isTested ? 'holds' : 'not tested'
}

/**
 * Returns the faults that are on, but do nothing, in a scenario with one variant. Without a run, it finds only those
 * that are idle in any run.
 */
export function idleFaultsOf(
  model: LabModel,
  scenario: Scenario,
  run?: { readonly trace?: Trace | undefined; readonly readings: Readings },
): IdleFault[] {
  // A lab's `faultRemarks` follow from the scenario alone, and its `unmetFaults` from the events of one run.
  const alwaysIdle = selectIdleFaults(scenario, model.faultRemarks?.(scenario), { dependsOnRun: false })
  if (!run?.trace) return alwaysIdle
  const remarksOnRun = model.unmetFaults?.(run.trace, scenario, run.readings)
  const idleInThisRun = selectIdleFaults(scenario, remarksOnRun, { dependsOnRun: true })
  const onlyInThisRun = idleInThisRun.filter(({ fault }) => !alwaysIdle.some((idle) => idle.fault === fault))
  return [...alwaysIdle, ...onlyInThisRun]
}

/** Returns the idle faults of a variant's run, and remembers them for its trace. */
const findIdleFaultsOnce = memoize((trace: Trace, { model, scenario, readings }: Run, variant: number) =>
  idleFaultsOf(model, withOnlyVariant(scenario, variant), { trace, readings: readings[variant] }),
)

/** Returns the faults that are on, and that have no effect according to a lab's remarks. */
function selectIdleFaults(
  scenario: Scenario,
  remarks: readonly FaultRemark[] | undefined,
  { dependsOnRun }: Pick<IdleFault, 'dependsOnRun'>,
): IdleFault[] {
  const idleFaults: IdleFault[] = []
  for (const { fault, noEffect } of remarks ?? []) {
    if (!noEffect) continue
    const isOn = fault === SCHEDULE || scenario.world.faults[fault].on
    if (isOn) idleFaults.push({ fault, dependsOnRun, ...noEffect })
  }
  return idleFaults
}

/** Returns whether a fault does not happen in a variant, not even partly, so that no sentence may say that it does. */
export const isIdleIn = (run: Run, variant: number, faultIndex: number): boolean =>
  untestedIn(run, variant).faults.some((idle) => idle.fault === faultIndex && !idle.partly)

/** Returns whether a variant has faults, and all of them start after what its run measures. */
export function endsBeforeFaults(run: Run, variant: number): boolean {
  const lateFaults = untestedIn(run, variant).faults.filter((idle) => idle.isLate)
  if (lateFaults.length === 0) return false
  const enabledFaults = worldOf(run.scenario, variant).faults.filter((fault) => fault.on)
  return lateFaults.length === enabledFaults.length
}

/** Returns the sentences that say why a fault has no effect, and what to change. */
export const describeIdleFault = (scenario: Scenario, idle: IdleFault): string =>
  describeNoEffect(nameOfFault(scenario, idle.fault), idle)

/** Returns `The fault`, or `The fault “broker 2 pauses at 5 s”` if there are several. */
export function nameOfFault({ world, lab }: Scenario, faultIndex: number): string {
  if (faultIndex === SCHEDULE) return 'The schedule'
  if (world.faults.length <= 1) return 'The fault'
  return `The fault “${describeFault(world.faults[faultIndex], world.nodes, lab)}”`
}

/** Returns whether a variant's run ends before its outcome is known. */
function isUnfinished(run: Run, variant: number): boolean {
  // A run can stop early at a limit, or with an exception in the client. The exception is an outcome.
  if (isStopped(run, variant)) return run.traces[variant].ended !== 'thrown'
  if (isOutcomeKnown(run, variant)) return false

  // `tryUntil` is the time by which all timers of the lab have had their time. What still goes on then is the outcome,
  // such as a quorum that keeps electing. If a longer run was made (`run.longer`), the checks below use that instead.
  const progress = run.progress[variant]
  const hasOutlastedTimers = !run.longer && 'tryUntil' in progress && run.until >= progress.tryUntil
  if (hasOutlastedTimers) return false
  // It does not matter either if what is still open never ends, or is only the last records of a stream.
  return !isEndless(run) && !endsInStream(run)
}

/** Returns whether a measure is a count that could still grow if the run went on. */
export function isOpenCount(run: Run, variant: number, measureId: string): boolean {
  const { unit, better, needsWholeRun, isFlag } = labOf(run.scenario).measures[measureId]
  // More time can add to a count of unwanted events. That does not apply to a count of successes, to one that is read
  // at the last instant (`needsWholeRun`), or to a yes or no (`isFlag`).
  const canGrow = unit === 'count' && better !== 'more' && !needsWholeRun && !isFlag
  if (!canGrow || !isUnfinished(run, variant)) return false

  // A longer run that has settled with the same value shows that the count is final.
  const { longer } = run
  const hasLongerRunSettled = longer !== undefined && 'settledAt' in longer.progress[variant]
  if (!hasLongerRunSettled) return true
  return longer.readings[variant][measureId]?.value !== run.readings[variant][measureId]?.value
}

/** Returns the readings of a variant, with its open counts as lower bounds. */
export function withOpenCounts(run: Run, variant: number): Readings {
  const readings = { ...run.readings[variant] }
  for (const [measureId, reading] of Object.entries(readings)) {
    if (reading && isOpenCount(run, variant, measureId)) readings[measureId] = { ...reading, atLeast: true }
  }
  return readings
}

/** Returns whether a scenario has neither a fault nor a problem. A lab with steps has its faults in its schedule. */
export function isUnchallenged({ scenario, readings }: Run): boolean {
  if (labOf(scenario).steps || enabledFaultsOf(scenario).length > 0) return false
  return readings.every((ofVariant) => !Object.values(ofVariant).some(isBad))
}

/** Returns whether the drawn run of a variant has only missed its faults by chance, while other runs have a problem. */
export function isOnlyLucky(run: Run, variant: number): boolean {
  const { faults, isUnfinished } = untestedIn(run, variant)
  return !isUnfinished && faults.every(({ dependsOnRun }) => dependsOnRun) && hasWorseRun(run, variant)
}
