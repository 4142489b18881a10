// A breadth-first search of all histories of a partition within bounds. Shows that a property holds, or finds the
// shortest history that violates it. Runs in slices, so that a worker can pause and resume it.

import { assert } from '../../../base/core/assert.ts'
import { FNV_START, fnvAscii, hex32 } from '../../../base/core/fnv.ts'
import {
  FETCH,
  FETCH_LOST,
  kindOf,
  type Step,
  stepKeywords,
  withChoice,
} from '../../../simulation/replication/input/schedule.ts'
import type { PartitionSpec } from '../../../simulation/replication/input/world.ts'
import { Partition } from '../../../simulation/replication/partition.ts'
import { MAX_POSSIBLE_STEPS, possibleSteps } from '../../../simulation/replication/possibleSteps.ts'
import {
  BlockedWritesCheck,
  hasAckedLoss,
  hasVisibleLoss,
  type SafetyProperty,
} from '../../../simulation/replication/properties.ts'
import { STATE_WORDS, State } from '../../../simulation/replication/state.ts'
import { stateKey } from '../../../simulation/replication/stateText.ts'
import { formatStepInState } from '../../../simulation/replication/steps.ts'
import { MAX_TABLE_STATES, maxTableBytes, StateTable } from './stateTable.ts'

export type CheckInput = {
  readonly question: PartitionSpec
  readonly properties: readonly SafetyProperty[]
  /** The maximum number of stored states. A check that exceeds it is undecided. */
  readonly statesMax: number
  /**
   * Whether states track which records were visible to consumers. visibleLoss requires this. It increases the number of
   * states.
   */
  readonly tracksSeen: boolean
  /** When to stop: at the first violation, when every property is violated, or after all histories. */
  readonly until: 'first break' | 'all broken' | 'end'
}

/** The shortest sequence of steps from the initial state that violates a property. */
export type Violation = { readonly property: SafetyProperty; readonly steps: readonly Step[] }

export type CheckProgress = {
  readonly states: number
  readonly transitions: number
  /** Steps from the start to the states that are being expanded. */
  readonly depth: number
  /** The number of states found but not yet expanded. */
  readonly frontier: number
}

export type SearchResult = CheckProgress & {
  /** `undecided` means that the check was stopped or exceeded its state limit before it found a violation. */
  readonly verdict: 'holds' | 'broken' | 'undecided'
  readonly breaks: readonly Violation[]
  /** The number of new states at each depth. */
  readonly levels: readonly number[]
  /** The number of transitions by step keyword. */
  readonly byAction: { readonly [word: string]: number }
  /** The number of states that violate each property. */
  readonly violating: { readonly [property in SafetyProperty]?: number }
}

/** The maximum number of states that one expansion adds before the limit is checked again. */
const OVERSHOOT = MAX_POSSIBLE_STEPS * 3

/** An upper bound on the memory that a check uses, in bytes. */
export const maxCheckBytes = (statesMax: number): number => maxTableBytes(statesMax + OVERSHOOT)

/** A resumable search. */
export class PartitionCheck {
  readonly partition: Partition
  readonly table = new StateTable()
  private readonly blockedWrites: BlockedWritesCheck
  private readonly base = new State()
  private readonly work = new State()
  private readonly packed = new Int32Array(STATE_WORDS)
  private readonly possible = new Int32Array(MAX_POSSIBLE_STEPS)
  private readonly actions = new Float64Array(stepKeywords.length)
  private readonly violations = new Map<SafetyProperty, number>()
  private readonly firstBroken = new Map<SafetyProperty, number>()
  private readonly levels: number[] = [1]
  private expanded = 0
  private levelEnd = 1
  private transitions = 0
  private isOver = false

  constructor(private readonly input: CheckInput) {
    assert(
      input.statesMax + OVERSHOOT <= MAX_TABLE_STATES,
      `A check keeps at most ${MAX_TABLE_STATES - OVERSHOOT} states.`,
    )
    this.partition = new Partition(input.question, input.tracksSeen)
    this.blockedWrites = new BlockedWritesCheck(this.partition)
    this.partition.initialState().pack(this.packed, 0)
    this.table.add(this.packed, -1, 0)
    this.recordViolations(this.partition.initialState())
  }

  /**
   * Expands up to `states` more states. Returns true when the check is done. A few thousand states take a few
   * milliseconds.
   */
  advance(states: number): boolean {
    const { table, input } = this
    for (let left = states; left > 0 && !this.isOver; left--) {
      if (this.expanded === table.size || table.size > input.statesMax) {
        this.isOver = true
        break
      }
      if (this.expanded === this.levelEnd) this.nextLevel()
      this.expand(this.expanded++)
    }
    return this.isOver
  }

  progress(): CheckProgress {
    return {
      states: this.table.size,
      transitions: this.transitions,
      depth: this.levels.length - 1,
      frontier: this.table.size - this.expanded,
    }
  }

  /** The result so far. The check can continue afterward. */
  result(): SearchResult {
    const last = this.table.size - this.levelEnd
    const levels = last > 0 ? [...this.levels, last] : [...this.levels]
    return {
      ...this.progress(),
      depth: levels.length - 1,
      verdict: this.judgeVerdict(),
      breaks: [...this.firstBroken].map(([property, state]) => ({ property, steps: this.stepsTo(state) })),
      levels,
      byAction: Object.fromEntries(
        stepKeywords.flatMap((word, kind) => (this.actions[kind] ? [[word, this.actions[kind] ?? 0]] : [])),
      ),
      violating: Object.fromEntries(this.violations),
    }
  }

  /** Returns `holds` only once all states have been expanded without breaking a property. */
  private judgeVerdict(): SearchResult['verdict'] {
    if (this.firstBroken.size > 0) return 'broken'
    const isExhausted = this.expanded === this.table.size
    return isExhausted ? 'holds' : 'undecided'
  }

  /** Formats steps in schedule notation, starting from the initial state. */
  formatSteps(steps: readonly Step[]): string[] {
    const s = this.partition.initialState()
    return steps.map((step) => {
      const words = formatStepInState(step, s)
      this.partition.apply(s, step)
      return words
    })
  }

  /** The sum of the FNV-1a hashes of all state keys. Equal sets of states have equal digests, regardless of order. */
  digest(): string {
    let sum = 0
    for (let state = 0; state < this.table.size; state++) {
      this.table.read(state, this.base)
      sum = (sum + fnvAscii(FNV_START, stateKey(this.base, this.input.tracksSeen))) >>> 0
    }
    return hex32(sum)
  }

  private nextLevel(): void {
    this.levels.push(this.table.size - this.levelEnd)
    this.levelEnd = this.table.size
  }

  private expand(state: number): void {
    const { partition, base, work, packed, possible, table } = this
    table.read(state, base)
    const count = possibleSteps(partition, base, possible)
    for (let i = 0; i < count && !this.isOver; i++) {
      let step: Step = possible[i]
      const kind = kindOf(step)
      for (let choice = 0; ; ) {
        work.copy(base)
        partition.apply(work, step)
        // Read this now, because recordViolations runs elections that overwrite it.
        const { candidates } = partition
        work.pack(packed, 0)
        if ((kind !== FETCH && kind !== FETCH_LOST) || !table.matches(state, packed)) {
          this.transitions++
          this.actions[kind]++
          if (table.add(packed, state, step)) this.recordViolations(work)
        }
        if (++choice >= candidates) break
        step = withChoice(step, choice)
      }
    }
  }

  /** Records which properties the most recently added state violates. */
  private recordViolations(s: State): void {
    const { properties, until } = this.input
    for (const property of properties) {
      if (!this.violates(property, s)) continue
      this.violations.set(property, (this.violations.get(property) ?? 0) + 1)
      if (!this.firstBroken.has(property)) this.firstBroken.set(property, this.table.size - 1)
    }
    const broken = this.firstBroken.size
    if (until === 'first break' ? broken > 0 : until === 'all broken' && broken === properties.length)
      this.isOver = true
  }

  private violates(property: SafetyProperty, s: State): boolean {
    if (property === 'blocked') return this.blockedWrites.isBlocked(s)
    return property === 'ackedLoss' ? hasAckedLoss(s) : hasVisibleLoss(s)
  }

  private stepsTo(state: number): Step[] {
    const steps: Step[] = []
    for (let at = state; at > 0; at = this.table.parentOf(at)) steps.push(this.table.stepTo(at))
    return steps.reverse()
  }
}
