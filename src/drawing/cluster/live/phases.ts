// The past of an activity, for the time strip and the story. Times are in ms.
//
// A phase has the state that its activity had when the phase began, so nothing later can change it. For example, writes
// wait for a request timeout from 9 s, and the broker is repaired at 20 s. Those 11 s keep the color of that timeout,
// although it never expires.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { Range } from '../../../base/core/range.ts'
import { lowerFirstWord } from '../../../base/core/text/grammar.ts'
import type { Activity, ActivityState, PresentWait } from '../cluster.ts'

/** `labels` has the forms of its label, from long to short. */
export type Phase = Range & { readonly tone: Tone; readonly labels: readonly string[] }

/**
 * The instant at which an activity works again. `state` is that after it.
 *
 * `waited` is the longest of the lab's own waits since the activity last worked, which is what a result measures. If reads of
 * one partition stop from 3.8 s to 13.3 s, and those of another from 4.4 s to 14.3 s, it is 9.9 s. Nobody has waited 10.5 s.
 */
export type Recovery = { readonly at: number; readonly waited: number; readonly state: ActivityState }

function lookOf({ label, tone, wait }: ActivityState): Pick<Phase, 'tone' | 'labels'> {
  if (!wait) return { tone, labels: [label] }
  if (!wait.timer) return { tone: 'pending', labels: ['waits'] }
  const { owner } = wait.timer
  const name = owner === 'kernel' ? 'kernel' : lowerFirstWord(wait.timer.name)
  return { tone: owner, labels: [`waits for the ${name}`, name, 'waits'] }
}

/** Reads an activity as far as it is asked, so that a long run costs nothing at the start of playback. */
class Past {
  readonly phases: Omit<Phase, 'to'>[] = []
  readonly recoveries: Recovery[] = []
  private readonly changes: readonly number[]
  private next = 0
  private wait: PresentWait | undefined
  private longestWaitMs: number | undefined

  constructor(private readonly activity: Activity) {
    this.changes = [0, ...activity.changes()]
  }

  readUpTo(at: number): this {
    while (this.changes[this.next] <= at) this.read(this.changes[this.next++])
    return this
  }

  private read(at: number): void {
    const state = this.activity.stateAt(at)
    const [look, last] = [lookOf(state), this.phases.at(-1)]
    if (look.tone !== last?.tone || look.labels[0] !== last.labels[0]) this.phases.push({ from: at, ...look })
    if (this.wait) this.longestWaitMs = Math.max(this.longestWaitMs ?? 0, at - this.wait.since)
    this.wait = state.wait
    // A wait that ends in a failure is no recovery.
    if (state.wait || state.tone === 'failed' || this.longestWaitMs === undefined) return
    this.recoveries.push({ at, waited: this.longestWaitMs, state })
    this.longestWaitMs = undefined
  }
}

const pastOf = memoize((activity: Activity) => new Past(activity))

/** The phases in a range, clipped to it. */
export function phasesWithin(activity: Activity, { from, to }: Range): Phase[] {
  if (to <= from) return []
  const { phases } = pastOf(activity).readUpTo(to)
  const [first, end] = [from, to].map((at) => countUpTo(phases, at, (phase) => phase.from))
  return phases
    .slice(Math.max(first - 1, 0), end)
    .map((phase, n, all) => ({ ...phase, from: Math.max(phase.from, from), to: all[n + 1]?.from ?? to }))
}

/** The recoveries up to an instant, in order of time. */
export const recoveriesUpTo = (activities: readonly Activity[], at: number): Recovery[] =>
  activities
    .flatMap((activity) => pastOf(activity).readUpTo(at).recoveries)
    .filter((recovery) => recovery.at <= at)
    .sort((a, b) => a.at - b.at)
