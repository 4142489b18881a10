// The hooks with which the screen for choosing a timeout reads its question and its answer.
//
// A timeout has two sides: it must end a real failure soon, and it must outlast a passing delay. For example, a session
// timeout must remove a consumer that was killed, but not one that only pauses. The question is known at once. The answer
// needs a sweep over the timeout's values, so it arrives later, and can belong to the question before an edit.

import { useMemo } from 'react'
import { withChosenVariant } from '../../../analysis/sweep/question.ts'
import { type SidesAnswer, sidesAnswersOf } from '../../../analysis/sweep/sides/answer/answer.ts'
import { readSides } from '../../../analysis/sweep/sides/sides.ts'
import type { Sides } from '../../../analysis/sweep/sides/tradeOff.ts'
import type { Sweep } from '../../../analysis/sweep/sweep.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { isLoaded } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { useAppState } from '../../state/state.ts'
import { useSweep } from '../../state/sweep.ts'

/** The question as it is now. It needs no run. */
export type ShownSides = {
  /** The scenario with only the variant that is drawn. */
  readonly system: Scenario
  /** The timeout, with the failure and the delay that test it. */
  readonly sides: Sides
  /** The variant's value of the timeout in ms. */
  readonly ownValue: number | undefined
}

/** An answer, and the sweep that it was read from. */
export type ShownAnswer = { readonly sweep: Sweep; readonly answer: SidesAnswer }

/** Returns the question. It is undefined on other screens, and until the lab's descriptions of its timeouts are loaded. */
export function useShownSides(): ShownSides | undefined {
  const scenario = useAppState((state) => state.draft.scenario)
  // These fields of a scenario name the timeout and the variant. The page can have chosen them, so the draft can lack them.
  const questionFields = useAppState((state) => state.shownSides)
  return useMemo(() => {
    // `tradeOffs` is the part of a lab that describes the two sides of its timeouts.
    if (!questionFields || !isLoaded(scenario.lab, 'tradeOffs')) return undefined
    const system = withChosenVariant({ ...scenario, ...questionFields })
    const sides = readSides(system, questionFields.bothSides)
    if (!sides) return undefined
    return { system, sides, ownValue: readTimeoutMs(system, sides) }
  }, [scenario, questionFields])
}

/** Returns the timeout's value in the only variant of `system`. */
function readTimeoutMs(system: Scenario, sides: Sides): number | undefined {
  const input = inputOf(system, sides.timer.input ?? sides.timeout)
  const value = input?.get(system, 0)
  return value === undefined ? undefined : Number(value)
}

/** Returns the latest answer. It can be incomplete, or belong to the question before an edit. */
export function useLatestAnswer(): ShownAnswer | undefined {
  return useSweep(({ sweep }) => sweep && readAnswer(sweep))
}

/** Returns the answer to the question as it is now, once its ranges are known. The user's own value can have changed since. */
export function useFinalAnswer(): ShownAnswer | undefined {
  const latest = useLatestAnswer()
  const isOutdated = useSweep((state) => state.isOutdated)
  if (!latest || isOutdated) return undefined
  return latest.sweep.isComplete ? latest : undefined
}

/** It is memoized, because a selector of a store must return the same object for the same state. */
const readAnswer = memoize((sweep: Sweep): ShownAnswer | undefined => {
  const [answer] = sidesAnswersOf(sweep)
  return answer ? { sweep, answer } : undefined
})
