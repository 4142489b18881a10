import type { Advice } from '../../analysis/answer/proposal.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import { navigateToScenario } from './addressBar.ts'
import type { StoredRun } from './state.ts'

/** Opens a sweep of the first setting of an entry, for that variant alone. Its values stay as they are. */
export function findSafeRange(
  run: StoredRun,
  variant: number,
  { settings: [{ input, from, to }], requirement }: Advice,
): void {
  const [least, most] = [Number(from), Number(to)].sort((a, b) => a - b)
  const range = `${input.id}=${Math.ceil(least / 2)}..${Math.min(2 * most, input.bounds?.max ?? most)}`
  void navigateToScenario({
    ...withOnlyVariant(run.scenario, variant),
    vary: [input.bounds ? range : input.id],
    requirements: [requirement],
    view: { tab: 'sweep' },
  })
}
