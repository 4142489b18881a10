import { isTested } from '../notes/untested.ts'
import type { Compared } from '../result.ts'
import { storyIn } from '../story/story.ts'
import type { ShownRun } from '../view.ts'

/**
 * What fits into its timeout, in a variant that lacks the headline's problem. It is the closest miss that Why tells,
 * so its timer is drawn. Undefined if a timeout expires on the way, or if the run did not test the problem.
 */
export function cureSentenceOf(run: ShownRun, compared: Compared, variant: number): string | undefined {
  const { steps } = storyIn(run, compared, variant)
  if (!isTested(run, variant) || steps.some(({ role }) => role === 'expiry' || role === 'harm')) return undefined
  return steps.find(({ role }) => role === 'miss')?.text
}
