// Whether a promise holds in a class of histories, whatever the assignment order, and where it does not, the shortest story that breaks it.
// Done in slices, like the checks that it is made of.

import { type Assignment, assignments, forbiddenBy, type PartitionSpec, type Requirement } from '../scenario/world.ts'
import { type CheckProgress, PartitionCheck, type Violation } from './search.ts'

export type PromiseInput = {
  readonly question: Omit<PartitionSpec, 'order'>
  readonly requirement: Requirement
  /** The most states that each of its checks keeps, one after the other. */
  readonly statesMax: number
}

/** A history that breaks a promise, in the words of the schedule. */
export type Counterexample = {
  readonly breaks: 'ackedLoss' | 'blocked'
  readonly order: Assignment
  readonly steps: readonly string[]
}

export type PromiseResult = {
  /** `holds`: for every assignment order, within the bounds. `undecided`: more states than may be kept. */
  readonly verdict: 'holds' | 'broken' | 'undecided'
  readonly story?: Counterexample
  /** It holds where A is first in the ISR when all begins, as in each story; it would not where another member is senior. */
  readonly seniorFirst?: true
  /** States met, over all checks of this promise. */
  readonly states: number
}

/** A promise under way: first under every order at once; where that breaks, order by order until a story is found that is as short. */
export class PromiseCheck {
  private check: PartitionCheck
  /** The order that is checked: -1 is all of them at once. */
  private orderIndex = -1
  private shortest = 0
  private best: Counterexample | undefined
  private isUndecided = false
  private earlierStates = 0
  private finalResult: PromiseResult | undefined

  constructor(private readonly input: PromiseInput) {
    this.check = this.createCheck('any')
  }

  /** Expands up to so many states more; true when the verdict is there. */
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

  /** Undefined until `advance` says that it is there. */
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

  /** Nothing shorter than the best story can come any more. */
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
