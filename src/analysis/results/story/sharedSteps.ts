// Finds the steps that compared stories share, so that Why tells them once, above the rest.

import type { Run } from '../run.ts'
import { isStepBased } from '../text/instantText.ts'
import type { Story } from './story.ts'

type StoryStep = Story['steps'][number]

/** The same event can have other words in another variant, as an expiry has with another timeout. */
const isSame = (a: StoryStep, b: StoryStep): boolean =>
  a.at === b.at && a.alike[0].key === b.alike[0].key && a.alike.length === b.alike.length && a.text === b.text

/**
 * The shared steps, as the objects of all stories. Each story keeps its last step, which has its result. A lab that counts
 * steps is about their order, so its stories share only their beginning.
 */
export function sharedStepsOf({ scenario }: Run, stories: readonly Story[]): Set<StoryStep> {
  const lists = stories.length > 1 ? stories.map(({ steps }) => steps.slice(0, -1)) : []
  const isInAll = (step: StoryStep): boolean => lists.every((steps) => steps.some((other) => isSame(step, other)))
  if (!isStepBased(scenario)) return new Set(lists.flat().filter(isInAll))
  const beginsAll = (count: number): boolean =>
    lists.every((steps) => count <= steps.length && steps.slice(0, count).every(isInAll))
  return new Set(lists.flatMap((steps) => steps.filter((_, n) => beginsAll(n + 1))))
}
