// Checks whether a promise holds in a history class for every assignment order. If not, finds the shortest
// counterexample. Runs in slices, like the PartitionChecks that it uses.

import { type Assignment, assignments, forbiddenBy, type PartitionSpec, type Requirement } from '../scenario/world.ts'
import { type CheckProgress, PartitionCheck, type Violation } from './search.ts'

export type PromiseInput = {
  readonly question: Omit<PartitionSpec, 'order'>
  readonly requirement: Requirement
  /** The maximum number of states per check. The checks run one after another. */
  readonly statesMax: number
}

/** A history that breaks a promise, in schedule notation. */
export type Counterexample = {
  readonly breaks: 'ackedLoss' | 'blocked'
  readonly order: Assignment
  readonly steps: readonly string[]
}

export type PromiseResult = {
  /**
   * `holds` applies to every assignment order, within the bounds. `undecided` means that the state limit was exceeded.
   */
  readonly verdict: 'holds' | 'broken' | 'undecided'
  readonly story?: Counterexample
  /**
   * Set if the promise holds only because A is first in the initial ISR, as it is in every schedule. It would break if
   * another member were first.
   */
  readonly seniorFirst?: true
  /** The number of states visited by all checks of this promise. */
  readonly states: number
}

/**
 * Checks a promise for all assignment orders at once. If that finds a violation, checks each order until one has an
 * equally short counterexample.
 */
export class PromiseCheck {
  private check: PartitionCheck
  /** The index in `assignments` of the order being checked, or -1 for all orders at once. */
  private orderIndex = -1
  private shortest = 0
  private best: Counterexample | undefined
  private isUndecided = false
  private earlierStates = 0
  private finalResult: PromiseResult | undefined

  constructor(private readonly input: PromiseInput) {
    this.check = this.createCheck('any')
  }

  /** Expands up to `states` more states. Returns true when the result is available. */
  advance(states: number): boolean {
    if (this.finalResult) return true
    if (!this.check.advance(states) && !this.isTooDeep()) return false
    this.completeCheck()
    return this.finalResult !== undefined
  }

  progress(): CheckProgress {
    const now = this.check.progress()
    return { ...now, states: now.states + this.earlierStates }
  }

  /** Undefined until `advance` returns true. */
  get result(): PromiseResult | undefined {
    return this.finalResult
  }

  private createCheck(order: PartitionSpec['order']): PartitionCheck {
    const { question, requirement, statesMax } = this.input
    return new PartitionCheck({
      question: { ...question, order },
      properties: forbiddenBy(requirement),
      statesMax,
      tracksSeen: false,
      until: 'first break',
    })
  }

  /** Whether the current check can no longer find a shorter counterexample than the best so far. */
  private isTooDeep(): boolean {
    return this.best !== undefined && this.check.progress().depth >= this.best.steps.length
  }

  private completeCheck(): void {
    const { verdict, breaks, states } = this.check.result()
    this.earlierStates += states
    const [broken] = breaks
    if (this.orderIndex < 0) {
      if (broken === undefined) return this.setResult(verdict)
      this.shortest = broken.steps.length
    } else if (broken) {
      this.keepIfShorter(broken)
    } else if (verdict === 'undecided' && this.best === undefined) {
      this.isUndecided = true
    }
    this.orderIndex++
    const order = this.best?.steps.length === this.shortest ? undefined : assignments[this.orderIndex]
    if (order) this.check = this.createCheck(order)
    else if (this.best) this.setResult('broken')
    else this.setResult(this.isUndecided ? 'undecided' : 'holds', true)
  }

  private keepIfShorter({ property, steps }: Violation): void {
    const order = assignments[this.orderIndex]
    if (order === undefined || property === 'visibleLoss') return
    if (this.best && this.best.steps.length <= steps.length) return
    this.best = { breaks: property, order, steps: this.check.formatSteps(steps) }
  }

  private setResult(verdict: PromiseResult['verdict'], seniorFirst = false): void {
    const story = verdict === 'broken' ? this.best : undefined
    this.finalResult = {
      verdict,
      states: this.earlierStates,
      ...(story && { story }),
      ...(verdict === 'holds' && seniorFirst && { seniorFirst: true }),
    }
  }
}

const STATES_PER_STEP = 500

/** The check as a job of the pool. */
export function* checkPromise(input: PromiseInput): Generator<CheckProgress, PromiseResult> {
  const check = new PromiseCheck(input)
  for (;;) {
    check.advance(STATES_PER_STEP)
    if (check.result) return check.result
    yield check.progress()
  }
}
