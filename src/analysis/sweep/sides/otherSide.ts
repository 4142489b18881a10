// Tells the user what an edit of a timeout does in the situation that the scenario does not show.
//
// A timeout has two sides: it must end a real failure soon, and it must outlast a passing delay. A scenario shows at most
// one of them. For example, it shows that a shorter request timeout ends the wait for a frozen leader sooner. This file
// runs the other side, and finds the drawback: a broker's pause of 7 s now times out a request.

import { isEqual } from '../../../base/core/isEqual.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import type { Experiment } from '../../../base/runs/trial.ts'
import { configRejectionsOf } from '../../../base/scenario/configRejections.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../../base/scenario/variantWorld.ts'
import type { LabModel } from '../../results/labModel.ts'
import { Cases } from '../../trials/cases.ts'
import { CaseCheck, runJobs } from '../../trials/check.ts'
import { findDelayBound, findHarmfulRun } from './longestDelay.ts'
import { FAILURE, inFailure, readSides, requirementsOfSides, twoSidedTimersOf } from './sides.ts'
import { describeHarm, describeSurvival, failureClauseOf } from './situationWords.ts'
import type { Sides } from './tradeOff.ts'

/** A change of one timeout in one variant. */
export type TimeoutEdit = {
  readonly sides: Sides
  /** The index of the edited variant. */
  readonly variant: number
  /** These have only that variant. They differ only in the timeout, unless it had to be edited together with another. */
  readonly before: Scenario
  readonly after: Scenario
  /** The earlier and the present value, in ms. */
  readonly from: number
  readonly to: number
}

/** Returns the edits of timeouts with two sides that lead from `earlier` to `scenario`. Both have the same variants. */
export function findTimeoutEdits(scenario: Scenario, earlier: Scenario): TimeoutEdit[] {
  const inputIds = twoSidedTimersOf(scenario).map(({ timer }) => timer.input)
  const timeouts = new Set(inputIds.filter((id) => id !== undefined))
  const edits: TimeoutEdit[] = []
  for (const timeout of timeouts) {
    const input = inputOf(scenario, timeout)
    // The scenario can store the limit and the delay that the user has chosen for one timeout.
    const userChoices = scenario.bothSides?.timeout === timeout ? scenario.bothSides : undefined
    const sides = readSides(scenario, { ...userChoices, timeout })
    if (!input || !sides) continue
    for (const variant of scenario.variants.keys()) {
      const edit = findEdit(scenario, earlier, variant, input, sides)
      if (edit) edits.push(edit)
    }
  }
  return edits
}

/** Returns a sentence that starts with `Drawback:` or `Benefit:`, or undefined if the runs show no difference. */
export function* describeOtherSide(model: LabModel, edit: TimeoutEdit): Experiment<string | undefined> {
  if (isDelayTheOtherSide(edit)) return yield* describeEffectOnDelay(model, edit)
  return yield* describeEffectOnFailure(model, edit)
}

/** Returns the edit of the timeout `input` in one variant, or undefined if the user has not changed it there. */
function findEdit(
  scenario: Scenario,
  earlier: Scenario,
  variant: number,
  input: Input,
  sides: Sides,
): TimeoutEdit | undefined {
  // Another release or client brings other defaults, which nobody has edited.
  const { kafka, clients } = scenario.variants[variant]
  const earlierVariant = earlier.variants[variant]
  if (!isEqual([kafka, clients], [earlierVariant.kafka, earlierVariant.clients])) return undefined

  const from = Number(input.get(earlier, variant))
  const to = Number(input.get(scenario, variant))
  const hasBothValues = from > 0 && to > 0
  if (!hasBothValues || from === to) return undefined

  // The earlier system is the present one with the old value, so that other edits do not affect the comparison. If Kafka
  // rejects that mix, another setting was edited along with the timeout, so the whole earlier variant is used.
  const after = withOnlyVariant(scenario, variant)
  const withEarlierValue = input.set(after, [0], from)
  const conflictsWithOtherEdit = configRejectionsOf(withEarlierValue).length > 0
  const before = conflictsWithOtherEdit ? withOnlyVariant(earlier, variant) : withEarlierValue
  return { sides, variant, before, after, from, to }
}

/** Returns whether the side to test is the delay. Otherwise it is the failure. */
function isDelayTheOtherSide({ sides, from, to }: TimeoutEdit): boolean {
  // If the scenario shows neither side, the user hears of the one that can get worse. For a shorter timeout, that is the
  // delay.
  if (sides.faultsAre === 'unused') return to < from
  return sides.faultsAre === 'failure'
}

/** Names a delay that does harm only since the edit, or that is harmless only since the edit. */
function* describeEffectOnDelay(model: LabModel, edit: TimeoutEdit): Experiment<string | undefined> {
  const { sides, before, after, from, to } = edit
  const isShortened = to < from
  // The bound has the longest delay that the new value outlasts, and a longer one that does harm. One failing run proves a
  // drawback. A benefit claims that no run fails, so it needs the full test (`shouldVerify`).
  const bound = yield* findDelayBound(model, after, sides, to, { shouldVerify: !isShortened })
  if (!bound) return undefined
  const delayMs = isShortened ? bound.harmful : bound.outlasted
  if (delayMs === undefined) return undefined

  // There is nothing to say if that delay had the same outcome with the earlier value.
  const harmfulRunBefore = yield* findHarmfulRun(model, before, sides, delayMs, [bound.harmfulRun])
  if (isShortened) return harmfulRunBefore ? undefined : `Drawback: ${describeHarm(sides, delayMs)}.`
  return harmfulRunBefore ? `Benefit: ${describeSurvival(sides, delayMs)}.` : undefined
}

/** Compares the wait after a failure in one run before the edit and one after it. */
function* describeEffectOnFailure(model: LabModel, edit: TimeoutEdit): Experiment<string | undefined> {
  const { sides, before, after } = edit
  const requirement = requirementsOfSides(after, sides)[FAILURE]
  // A check runs a scenario in many timings, but only its `first` run is needed here, whose readings are in `own`.
  // `isVerdict: false` says that only the readings count, so nothing tests whether the faults have an effect.
  const createCheck = (system: Scenario): CaseCheck =>
    new CaseCheck(new Cases(model, inFailure(system, sides)), [requirement], { isVerdict: false })
  const checkBefore = createCheck(before)
  const checkAfter = createCheck(after)
  yield* runJobs([...checkBefore.first(), ...checkAfter.first()])

  const waitBefore = checkBefore.own?.[requirement.id]
  const waitAfter = checkAfter.own?.[requirement.id]
  if (!waitBefore || !waitAfter) return undefined
  const outlastsRun = waitBefore.atLeast || waitAfter.atLeast
  if (outlastsRun) return undefined

  const textBefore = formatResultDuration(waitBefore.value)
  const textAfter = formatResultDuration(waitAfter.value)
  if (textBefore === textAfter) return undefined
  const change = sides.tradeOff.words.waitChanges(failureClauseOf(sides), textAfter, textBefore)
  return waitAfter.value > waitBefore.value ? `Drawback: ${change}.` : `Benefit: ${change}.`
}
