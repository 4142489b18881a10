// What an edit of a timeout does on the side that the scenario does not show. For example, a shorter request timeout ends
// the wait for a frozen leader sooner. Its cost is that a broker's pause of 7 s now times out a request.

import { isEqual } from '../../../base/core/isEqual.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import type { Experiment } from '../../../base/runs/trial.ts'
import { configRejectionsOf } from '../../../base/scenario/configRejections.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../../base/scenario/variantWorld.ts'
import type { LabModel } from '../../results/labModel.ts'
import { Cases } from '../../trials/cases.ts'
import { CaseCheck, runJobs } from '../../trials/check.ts'
import { delayBoundOf, harmfulRunOf } from './longestDelay.ts'
import { inFailure, readSides, requirementsOfSides, twoSidedTimersOf } from './sides.ts'
import { describeHarm, describeSurvival, failureClauseOf } from './situationWords.ts'
import type { Sides } from './tradeOff.ts'

/** `before` and `after` have 1 variant, and differ only in the timeout, unless it had to be edited together with another. Values are in ms. */
export type TimeoutEdit = {
  readonly sides: Sides
  /** The index of the edited variant. */
  readonly variant: number
  readonly before: Scenario
  readonly after: Scenario
  readonly from: number
  readonly to: number
}

/** The timeouts with 2 sides that differ from those of `was`, which has the same variants. */
export function timeoutEditsOf(scenario: Scenario, was: Scenario): TimeoutEdit[] {
  const ids = new Set(twoSidedTimersOf(scenario).flatMap(({ timer }) => timer.input ?? []))
  return [...ids].flatMap((timeout) => {
    const [input, sides] = [
      inputOf(scenario, timeout),
      readSides(scenario, { ...(scenario.bothSides?.timeout === timeout && scenario.bothSides), timeout }),
    ]
    return scenario.variants.flatMap(({ kafka, clients }, variant) => {
      const [from, to] = [was, scenario].map((each) => Number(input?.get(each, variant)))
      // Another release or client brings other defaults, which nobody has edited.
      const isSameClient = isEqual([kafka, clients], [was.variants[variant].kafka, was.variants[variant].clients])
      if (!input || !sides || !isSameClient || !(from > 0 && to > 0) || from === to) return []
      const after = withOnlyVariant(scenario, variant)
      const before = input.set(after, [0], from)
      // The earlier value can conflict with another edit.
      return {
        sides,
        variant,
        before: configRejectionsOf(before).length > 0 ? withOnlyVariant(was, variant) : before,
        after,
        from,
        to,
      }
    })
  })
}

/** A sentence that starts with `Drawback:` or `Benefit:`. Undefined if the runs show no difference. */
export function* describeOtherSide(model: LabModel, edit: TimeoutEdit): Experiment<string | undefined> {
  const { sides, from, to } = edit
  const isAboutDelay = sides.faultsAre === 'unused' ? to < from : sides.faultsAre === 'failure'
  return yield* (isAboutDelay ? describeDelay : describeFailure)(model, edit)
}

function* describeDelay(
  model: LabModel,
  { sides, before, after, from, to }: TimeoutEdit,
): Experiment<string | undefined> {
  const isCost = to < from
  // One failing run proves a cost. A gain needs the full test.
  const bound = yield* delayBoundOf(model, after, sides, to, { shouldVerify: !isCost })
  const length = isCost ? bound?.harmful : bound?.outlasted
  if (!bound || length === undefined) return undefined
  const didHarm = (yield* harmfulRunOf(model, before, sides, length, [bound.harmfulRun])) !== undefined
  // There is nothing to say if the earlier value had the same outcome.
  if (didHarm === isCost) return undefined
  return isCost ? `Drawback: ${describeHarm(sides, length)}.` : `Benefit: ${describeSurvival(sides, length)}.`
}

function* describeFailure(model: LabModel, { sides, before, after }: TimeoutEdit): Experiment<string | undefined> {
  const [failure] = requirementsOfSides(after, sides)
  const checks = [before, after].map(
    (system) => new CaseCheck(new Cases(model, inFailure(system, sides)), [failure], { isVerdict: false }),
  )
  yield* runJobs(checks.flatMap((check) => check.first()))
  const [was, is] = checks.map(({ own }) => own?.[failure.id])
  if (!was || !is || was.atLeast || is.atLeast) return undefined
  const [earlier, now] = [was, is].map(({ value }) => formatResultDuration(value))
  if (earlier === now) return undefined
  const change = sides.tradeOff.words.waitChanges(failureClauseOf(sides), now, earlier)
  return is.value > was.value ? `Drawback: ${change}.` : `Benefit: ${change}.`
}
