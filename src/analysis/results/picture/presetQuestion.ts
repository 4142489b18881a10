// Decides whether the question of a preset still fits after the user's edits. A question is the measure and the timers
// that a picture is about.
//
// For example, a preset freezes a broker, and asks how long writes stop. That question still fits with a shorter timeout.
// It no longer fits if the user adds a fault, or replaces the freeze with a crash.

import type { Fault } from '../../../base/scenario/faults.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { isBad } from '../measures.ts'
import type { Run } from '../run.ts'

/** Returns the question of the preset that a run comes from, or undefined if it has none that still fits. */
export function findPresetQuestion(run: Run): PictureQuestion | undefined {
  const preset = sourcePresetOf(run.scenario)
  if (!preset || !isSameSituation(preset.scenario, run.scenario)) return undefined
  const question = preset.picture
  if (!question || !canAsk(run, question)) return undefined
  // A provisional question is that of a healthy preset. The first problem replaces it.
  if (question.isProvisional && hasAnyProblem(run)) return undefined
  return question
}

/** Returns whether the run has the question's measure, and the user has not chosen another. */
export const canAsk = (run: Run, question: PictureQuestion): boolean =>
  chooseMainMeasure({ ...run, question }) === question.measure

/** Returns whether any measure is a problem in any variant. */
export const hasAnyProblem = (run: Run): boolean =>
  run.readings.some((readingsOfVariant) => Object.values(readingsOfVariant).some(isBad))

/** Returns whether both scenarios have the same lab and kind of workload, and therefore the same measures and timers. */
export const hasSameLabAndWorkload = (before: Scenario, after: Scenario): boolean =>
  before.lab === after.lab && before.world.workload.kind === after.world.workload.kind

/** Returns whether the edits have neither added a fault nor changed the kind of one. */
function isSameSituation(before: Scenario, after: Scenario): boolean {
  if (!hasSameLabAndWorkload(before, after)) return false
  const faultsBefore = listEnabledFaults(before)
  const faultsAfter = listEnabledFaults(after)
  const hasMoreNodes = after.world.nodes.length > before.world.nodes.length
  return faultsAfter.every(({ kind }) => {
    const countBefore = faultsBefore.filter((fault) => fault.kind === kind).length
    const countAfter = faultsAfter.filter((fault) => fault.kind === kind).length
    if (countAfter <= countBefore) return true
    // More of the same faults can come with more nodes, as offline servers do.
    return hasMoreNodes && countBefore > 0
  })
}

const listEnabledFaults = ({ world, variants }: Scenario): Fault[] =>
  world.faults.filter((fault, index) => variants.some((variant) => isFaultEnabledIn(variant, index, fault)))
