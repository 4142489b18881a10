// The story of a variant up to an instant: its faults, expiries, elections, losses and recoveries. Times are in ms.
//
// The story of a result (results/story/story.ts) is chosen from its end. This one knows no end, so it takes the milestones as
// they come, and counts the repeats. For example, 30 attempts to reach a broker that time out are 1 step. After a fault, a
// repair or a recovery, the same event is a new step.

import { type Milestone, milestonesIn } from '../../../analysis/results/story/milestones.ts'
import { type ToldMilestone, tell } from '../../../analysis/results/story/sentences.ts'
import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import type { ShownRun } from '../../../analysis/results/view.ts'
import { countUpTo, upperBound } from '../../../base/core/binarySearch.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { firstEventFrom } from '../../../base/core/trace/trace.ts'
import type { Activity } from '../cluster.ts'
import { type Recovery, recoveriesUpTo } from './phases.ts'

export type StepSoFar = ToldMilestone & {
  /** `11 more of the same kind`, if the step stands for several events. */
  readonly repeats: string | undefined
  /** The number of steps that are left out just before this one, minor ones aside. */
  readonly omitted: number
}

/** An entry gets its sentence when it is first shown. */
type Entry = Milestone & { told?: ToldMilestone; readonly repeatedAt: number[] }

/** Reads the milestones as far as it is asked. */
export class StorySoFar {
  private readonly entries: Entry[] = []
  /** The entries that a later milestone can repeat, by their keys. */
  private readonly repeatable = new Map<string, Entry>()
  private readUntil = -1
  private recoveriesRead = 0

  constructor(
    private readonly run: ShownRun,
    private readonly variant: number,
    private readonly activities: readonly Activity[],
  ) {}

  /** At most `limit` steps, in order of time. */
  stepsAt(at: number, limit: number): StepSoFar[] {
    for (const recovery of recoveriesUpTo(this.activities, at).slice(this.recoveriesRead)) this.addRecovery(recovery)
    this.readUpTo(Math.floor(at))
    const count = countUpTo(this.entries, at, (entry) => entry.at)
    return shownIndexesOf(this.entries.slice(0, count), limit).map((index, n, shown) => {
      const entry = this.entries[index]
      entry.told ??= tell(this.run, this.variant, entry)
      const more = upperBound(entry.repeatedAt, at)
      const repeats = more > 0 ? `${formatNumber(more)} more of the same kind` : undefined
      const omitted = this.entries.slice((shown[n - 1] ?? -1) + 1, index).filter(({ isMinor }) => !isMinor).length
      return { ...entry.told, repeats, omitted }
    })
  }

  private addRecovery({ at, waited, state }: Recovery): void {
    this.readUpTo(at)
    this.recoveriesRead++
    this.repeatable.clear()
    const text = `${state.says}, after a wait of ${formatResultDuration(waited)}.`
    const last = this.entries.at(-1)
    const event = firstEventFrom(this.run.traces[this.variant], at + 1) - 1
    // The election that ends a wait for a leader would say the same.
    if (state.tone === 'leads' && last?.role === 'election' && last.at === at)
      this.entries.splice(-1, 1, { ...last, text })
    else this.entries.push({ event, at, role: 'end', key: 'recovery', text, repeatedAt: [] })
  }

  private readUpTo(at: number): void {
    if (at <= this.readUntil) return
    for (const milestone of milestonesIn(this.run, this.variant).between(this.readUntil + 1, at)) this.add(milestone)
    this.readUntil = at
  }

  private add(milestone: Milestone): void {
    const { role, at, key, symptom, repeats } = milestone
    // A lab without time has few events, and none of them is routine.
    const tellsAll = isStepBased(this.run.scenario)
    const isMinor = role === 'symptom' || role === 'end' || (role === 'change' && !tellsAll)
    if (isMinor ? !symptom : repeats !== undefined) return
    if (tellsAll || role === 'fault' || role === 'repair') this.repeatable.clear()
    const first = this.repeatable.get(key)
    if (first) return void first.repeatedAt.push(at)
    const entry: Entry = { ...milestone, ...(isMinor && { role: 'change', text: symptom, isMinor }), repeatedAt: [] }
    this.repeatable.set(key, entry)
    this.entries.push(entry)
  }
}

/** The newest step stays, then the last fault and the timeout that notices it. Minor steps go first, and then old ones. */
function shownIndexesOf(past: readonly Milestone[], limit: number): number[] {
  const newestFirst = [...past.keys()].reverse()
  const fault = past.findLastIndex(({ role }) => role === 'fault')
  const noticed = past.findIndex(({ role, isMinor }, n) => n > fault && role === 'expiry' && !isMinor)
  const repair = past.findLastIndex(({ role }, n) => n > fault && role === 'repair')
  const major = newestFirst.filter((n) => !past[n].isMinor).slice(0, limit)
  const ranked = new Set([past.length - 1, fault, noticed, repair, ...major, ...newestFirst.slice(0, limit)])
  return [...ranked]
    .filter((n) => n >= 0)
    .slice(0, limit)
    .sort((a, b) => a - b)
}
