// What the parts of the screen for choosing a timeout read from the stores.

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
  readonly sides: Sides
  /** The variant's value of the timeout in ms. */
  readonly ownValue: number | undefined
}

/** Undefined until the lab's sentences are loaded. */
export function useShownSides(): ShownSides | undefined {
  const scenario = useAppState((state) => state.draft.scenario)
  const shown = useAppState((state) => state.shownSides)
  return useMemo(() => {
    if (!shown || !isLoaded(scenario.lab, 'tradeOffs')) return undefined
    const system = withChosenVariant({ ...scenario, ...shown })
    const sides = readSides(system, shown.bothSides)
    if (!sides) return undefined
    const value = inputOf(system, sides.timer.input ?? sides.timeout)?.get(system, 0)
    return { system, sides, ownValue: value === undefined ? undefined : Number(value) }
  }, [scenario, shown])
}

export type ShownAnswer = { readonly sweep: Sweep; readonly answer: SidesAnswer }

const shownAnswerOf = memoize((sweep: Sweep): ShownAnswer | undefined => {
  const [answer] = sidesAnswersOf(sweep)
  return answer && { sweep, answer }
})

/** The latest answer. It can be incomplete, or belong to the question before an edit. */
export const useLatestAnswer = (): ShownAnswer | undefined => useSweep(({ sweep }) => sweep && shownAnswerOf(sweep))

/** The answer to the question as it is now, once its ranges are known. The user's own value can have changed since. */
export function useFinalAnswer(): ShownAnswer | undefined {
  const latest = useLatestAnswer()
  const isOutdated = useSweep((state) => state.isOutdated)
  return latest?.sweep.isComplete && !isOutdated ? latest : undefined
}
