// The story of a variant up to an instant: its faults, expiries, elections, losses and recoveries. Times are in ms.
//
// The story of a result (results/story/story.ts) is chosen from its end. This one knows no end, so it takes each such event as
// it comes, and counts the repeats. For example, 30 attempts to reach a broker that time out are 1 step. After a fault, a
// repair or a recovery, the same event is a new step.

import type { Milestone } from '../../../analysis/results/result.ts'
import type { Run } from '../../../analysis/results/run.ts'
import { briefOf, faultSentenceOf } from '../../../analysis/results/story/mainCauses.ts'
import { notableRows } from '../../../analysis/results/story/notableEvents.ts'
import { type StoryStep, toneOfStep } from '../../../analysis/results/story/story.ts'
import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import { countUpTo, upperBound } from '../../../base/core/binarySearch.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import {
  fieldOf,
  firstRowFrom,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
} from '../../../base/core/trace/trace.ts'
import { faultKindOf } from '../../../base/scenario/faultFields.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import type { Activity } from '../cluster.ts'
import { type Recovery, recoveriesUpTo } from './phases.ts'

export type StepSoFar = Pick<StoryStep, 'row' | 'at' | 'role' | 'text' | 'tone'> & {
  /** `11 more like it`, if the step stands for several events. */
  readonly repeats: string | undefined
}

/** An entry without a `text` gets the lab's sentence when it is first shown. */
type Entry = Pick<StoryStep, 'row' | 'at' | 'role'> & { text: string | undefined; readonly repeatedAt: number[] }

/** Reads a trace as far as it is asked. */
export class StorySoFar {
  private readonly trace: Trace
  private readonly entries: Entry[] = []
  /** The entries that a later event can repeat, by its kind, rule and subject. */
  private readonly repeatable = new Map<string, Entry>()
  private readonly toldFaults = new Set<string>()
  private rowsRead = 0
  private recoveriesRead = 0

  constructor(
    private readonly run: Run,
    private readonly variant: number,
    private readonly activities: readonly Activity[],
  ) {
    this.trace = run.traces[variant]
  }

  /** The latest steps, at most `limit`. The last fault is always among them. */
  stepsAt(at: number, limit: number): StepSoFar[] {
    for (const recovery of recoveriesUpTo(this.activities, at).slice(this.recoveriesRead)) this.addRecovery(recovery)
    this.readUpTo(at)
    const past = this.entries.slice(
      0,
      countUpTo(this.entries, at, (entry) => entry.at),
    )
    const latest = past.slice(-limit)
    const fault = past.findLast(({ role }) => role === 'fault')
    return (fault && !latest.includes(fault) ? latest.with(0, fault) : latest).map((entry) => this.stepOf(entry, at))
  }

  private stepOf(entry: Entry, now: number): StepSoFar {
    const { run, trace, variant } = this
    const { row, at, role, repeatedAt } = entry
    entry.text ??= briefOf(run.model.events.causes(trace, row, run.scenario, variant)[0])
    const more = upperBound(repeatedAt, now)
    const tone = role === 'end' ? 'working' : toneOfStep(trace, { row, role, share: 0 })
    return {
      row,
      at,
      role,
      tone,
      text: entry.text,
      repeats: more > 0 ? `${formatNumber(more)} more like it` : undefined,
    }
  }

  private addRecovery({ at, waited, state }: Recovery): void {
    this.readUpTo(at)
    this.recoveriesRead++
    this.repeatable.clear()
    const text = `${state.says}, after a wait of ${formatResultDuration(waited)}.`
    const last = this.entries.at(-1)
    // The election that ends a wait for a leader would say the same.
    if (state.tone === 'leads' && last?.role === 'election' && last.at === at) last.text = text
    else this.entries.push({ row: firstRowFrom(this.trace, at + 1) - 1, at, role: 'end', text, repeatedAt: [] })
  }

  private readUpTo(at: number): void {
    const [rows, end] = [notableRows(this.trace), firstRowFrom(this.trace, at + 1)]
    while (rows[this.rowsRead] < end) {
      const row = rows[this.rowsRead++]
      const kind = kindOf(this.trace, row)
      if (kind === FAULT || kind === HEALED) this.addFault(row, kind === FAULT ? 'fault' : 'repair')
      else this.addMilestone(row)
    }
  }

  private addFault(row: number, role: 'fault' | 'repair'): void {
    const at = timeOfRow(this.trace, row)
    const { scenario } = this.run
    // The failure of a zone has an event for each of its nodes. Only the first broker has the scenario's own fault.
    const fault = worldOf(scenario, this.variant).faults.at(fieldOf(this.trace, row, 'fault'))
    if (!fault && this.entries.some((each) => each.at === at && each.role === role)) return
    const kind = fault && faultKindOf(scenario, fault.kind)
    const endsForMany = role === 'repair' && kind?.wording?.target === 'cluster'
    const text = endsForMany ? `The ${kind.noun} ends.` : faultSentenceOf(this.run, this.variant, row)
    const key = `${role} ${at} ${text ?? fieldOf(this.trace, row, 'fault')}`
    if (this.toldFaults.has(key)) return
    this.toldFaults.add(key)
    this.repeatable.clear()
    this.entries.push({ row, at, role, text, repeatedAt: [] })
  }

  private addMilestone(row: number): void {
    const { run, trace } = this
    const milestone = run.model.events.milestoneOf(trace, row)
    const isMinor = !milestone || milestone.role === 'change' || milestone.role === 'end'
    const symptom = isMinor ? run.model.events.symptomOf?.(trace, row) : undefined
    const { role, text, repeats }: Partial<Milestone> = symptom ? { role: 'change', text: symptom } : (milestone ?? {})
    if (!role || role === 'end' || repeats !== undefined) return
    // A lab without time has few events, and none of them is routine.
    const tellsAll = isStepBased(run.scenario)
    if (role === 'change' && !symptom && !tellsAll) return
    const at = timeOfRow(trace, row)
    const key = `${kindOf(trace, row)} ${ruleOf(trace, row).id} ${subjectOf(trace, row)}`
    const first = this.repeatable.get(key)
    if (first && !tellsAll) return void first.repeatedAt.push(at)
    const entry = { row, at, role, text, repeatedAt: [] }
    this.repeatable.set(key, entry)
    this.entries.push(entry)
  }
}
