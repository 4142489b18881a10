// What the line below the headline says if no entry of the lab's table fits the run.

import { isTested } from '../notes/untested.ts'
import type { Compared } from '../result.ts'
import { isStopped } from '../run.ts'
import { type Story, storyIn, storyMeasureOf } from '../story/story.ts'
import type { ShownRun } from '../view.ts'
import type { WrittenExplanation } from './table.ts'
import { waitMomentsOf } from './waitSentence.ts'

/** Returns the sentence about when the wait ended, or else the step of Why that decides the result. Its text is never empty. */
export function fallbackExplanationOf(run: ShownRun, compared: Compared, variant: number): WrittenExplanation {
  if (isStopped(run, variant)) return { text: 'The simulation stops early, so the picture shows only its beginning.' }
  const aboutWait = waitMomentsOf(run, variant, storyMeasureOf(run, compared))
  if (aboutWait) return aboutWait

  const story = storyIn(run, compared, variant)
  const step = findDecidingStep(story)
  if (step) {
    const timer = step.alike[0].timed?.timer
    return { text: step.text, timers: timer ? [timer.id] : [] }
  }
  if (!isTested(run, variant)) return { text: 'This run does not test any timeout.' }
  return { text: story.remark ?? 'Only routine events happen in this run.' }
}

/** Returns the last timeout that expires, or else the timer that comes closest to expiring, or else the last step. */
function findDecidingStep({ steps }: Story): Story['steps'][number] | undefined {
  const avoidsWait = steps.find(({ alike }) => alike[0].avoidsWait)
  const lastExpiry = steps.findLast(({ role }) => role === 'expiry')
  const nearMiss = steps.find(({ role }) => role === 'miss')
  return avoidsWait ?? lastExpiry ?? nearMiss ?? steps.at(-1)
}
