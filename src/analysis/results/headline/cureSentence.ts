import { isTested } from '../notes/untested.ts'
import type { Compared } from '../result.ts'
import type { ToldMilestone } from '../story/sentences.ts'
import { storyIn } from '../story/story.ts'
import type { ShownRun } from '../view.ts'

/**
 * The sentence for a variant without the headline's problem. It is about the drawn timer that came closest to expiring:
 * "The response stops the request timeout of 60 s with 20 s left."
 * Undefined if a timeout expires on the way, or if the run did not test the problem.
 */
export function cureSentenceOf(run: ShownRun, compared: Compared, variant: number): string | undefined {
  const { steps } = storyIn(run, compared, variant)
  if (!isTested(run, variant) || steps.some(({ role }) => role === 'expiry' || role === 'harm')) return undefined
  return (stepThatAvoidsWait(run, compared, variant) ?? steps.find(({ role }) => role === 'miss'))?.text
}

/** The step by which a client does without a wait, such as an attempt that librdkafka starts beside its earlier ones. */
export const stepThatAvoidsWait = (run: ShownRun, compared: Compared, variant: number): ToldMilestone | undefined =>
  storyIn(run, compared, variant).steps.find(({ alike }) => alike[0].avoidsWait)
