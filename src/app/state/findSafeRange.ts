import type { Advice } from '../../analysis/results/analysis.ts'
import { variantAlone } from '../../base/scenario/variantWorld.ts'
import { navigateToScenario } from './addressBar.ts'
import type { Run } from './state.ts'

/** Opens a sweep of the first setting of an entry, for that variant alone and with the entry applied. */
export function findSafeRange(
  run: Run,
  variant: number,
  { settings: [{ input, from, to }], requirement, apply }: Advice,
): void {
  const [least, most] = [Number(from), Number(to)].sort((a, b) => a - b)
  const range = `${input.id}=${Math.ceil(least / 2)}..${Math.min(2 * most, input.bounds?.max ?? most)}`
  const alone = apply({ ...variantAlone(run.scenario, variant), until: run.scenario.until }, 0)
  void navigateToScenario({
    ...alone,
    vary: [input.bounds ? range : input.id],
    requirements: [requirement],
    view: { tab: 'sweep' },
  })
}
