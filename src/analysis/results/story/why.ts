// Arranges the stories of the compared variants for the Why panel: first their common beginning, and then the rest of each.
//
// A step that the stories share later on stays in each of them. Otherwise a reader would see the election of a new leader
// under "Both", above the two different faults that cause it.

import { isExactIn } from '../measures.ts'
import type { Compared } from '../result.ts'
import { formatInstantColumn } from '../text/instantText.ts'
import type { ShownRun } from '../view.ts'
import { type Story, type StoryStep, storyIn } from './story.ts'

/** A step with its time as Why prints it. */
export type TimedStep = StoryStep & { readonly time: string }

type VariantStory = {
  readonly variant: number
  /** The steps after the common beginning. */
  readonly steps: readonly TimedStep[]
  readonly remark: Story['remark']
}

export type WhyContent = { readonly beginning: readonly TimedStep[]; readonly stories: readonly VariantStory[] }

/** Returns what Why tells. The steps of the common beginning point to the events of the variant `chosen`. */
export function whyOf(run: ShownRun, compared: Compared, chosen: number): WhyContent {
  const variants = [...new Set([...compared, chosen])].filter((variant) => variant !== undefined)
  const stories = variants.map((variant) => storyIn(run, variant))
  const timedSteps = addTimes(run, stories)
  const sharedCount = countSharedSteps(stories)
  return {
    beginning: timedSteps[variants.indexOf(chosen)].slice(0, sharedCount),
    stories: variants.map((variant, n) => ({
      variant,
      steps: timedSteps[n].slice(sharedCount),
      remark: stories[n].remark,
    })),
  }
}

/** Returns how many steps all stories have at their beginning. Each story keeps its ending for itself. */
function countSharedSteps(stories: readonly Story[]): number {
  if (stories.length < 2) return 0
  const lengthsBeforeEnding = stories.map(({ steps, remark }) => (remark ? steps.length : steps.length - 1))
  const most = Math.min(...lengthsBeforeEnding)
  const isShared = (n: number): boolean => stories.every(({ steps }) => isSameStep(steps[n], stories[0].steps[n]))
  let count = 0
  while (count < most && isShared(count)) count++
  return count
}

/** The same event can have other words in another variant, as an expiry has with another timeout. */
const isSameStep = (a: StoryStep, b: StoryStep): boolean =>
  a.at === b.at && a.text === b.text && a.repeats === b.repeats

/** Returns the steps of each story with their times, in one unit where that suits. */
function addTimes({ scenario }: ShownRun, stories: readonly Story[]): TimedStep[][] {
  const allInstants = stories.flatMap(({ steps }) => steps.map(({ at }) => at))
  return stories.map(({ steps }) => {
    const ownInstants = steps.map(({ at }) => at)
    // In the unit of a much longer story, each step of the first second would be at 0 s.
    const column = ownInstants.every((at) => at < 1000) ? ownInstants : allInstants
    const times = formatInstantColumn(scenario, column, isExactIn(scenario))
    return steps.map((step) => ({ ...step, time: times[column.indexOf(step.at)] }))
  })
}
