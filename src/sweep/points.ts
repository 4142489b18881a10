// The points of a sweep. A point is a variant at 1 position of each axis, with a setup for each set of faults.

import { faultsOf } from '../analysis/changes.ts'
import type { Experiment } from '../results/trial.ts'
import type { Parsed } from '../scenario/parse/fields.ts'
import { parse } from '../scenario/parse/parse.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { withWorld } from '../scenario/scenario.ts'
import { runJobs, Setup } from '../trials/check.ts'
import type { Requirement } from '../trials/requirement.ts'
import type { Case, Tally } from '../trials/tally.ts'
import { merged } from '../trials/tally.ts'
import { withPosition } from './axis.ts'
import type { Question } from './question.ts'

export type Point = {
  /** Why the values cannot be run. The point then has no setups. */
  readonly rejection?: string
  /** For each requirement, the setups in which it must hold. */
  readonly setups: readonly (readonly Setup[])[]
}

/** What the runs of a point have shown. */
export type Finding = {
  readonly rejection?: string
  /** One per requirement. Empty if the values are rejected. */
  readonly tallies: readonly Tally[]
}

/** `sometimes`: a requirement fails in some runs. `fails`: one fails in all runs. */
export type Verdict = 'holds' | 'sometimes' | 'fails' | 'rejected'

/** Creates points. Those that have the same scenario share its runs. */
export class Points {
  private readonly known = new Map<string, Setup>()
  /** The sets of faults of all cases. Undefined stands for the variant's own. */
  private readonly allCases: readonly Requirement['faults'][]

  constructor(readonly question: Question) {
    this.allCases = [undefined, ...question.requirements.flatMap(({ faults }) => (faults ? [faults] : []))]
  }

  get setups(): Setup[] {
    return [...this.known.values()]
  }

  get events(): number {
    return this.setups.reduce((sum, { events }) => sum + events, 0)
  }

  /** `variant` is a scenario with 1 variant. An axis without a position keeps the variant's own value. */
  at(variant: Scenario, positions: readonly (number | undefined)[]): Point {
    const placed = this.placed(variant, positions)
    const parsed = 'problem' in placed ? { problems: [placed.problem] } : parse(placed.value)
    if ('problems' in parsed) return { rejection: parsed.problems[0].what, setups: [] }
    const setupsOf = ({ faults }: Requirement): Setup[] => [
      ...new Set((faults ? [faults] : this.allCases).map((each) => this.setupOf(parsed.scenario, each))),
    ]
    return { setups: this.question.requirements.map(setupsOf) }
  }

  findingOf({ rejection, setups }: Point): Finding {
    const tallies = setups.map((each, n) =>
      each.map((setup) => setup.tallies[n]).reduce((a, b) => merged(this.question.requirements[n], a, b)),
    )
    return rejection === undefined ? { tallies } : { rejection, tallies }
  }

  private placed(variant: Scenario, positions: readonly (number | undefined)[]): Parsed<Scenario> {
    // The release decides which settings there are, so it comes first.
    const order = [...this.question.axes.entries()].sort(
      ([, a], [, b]) => Number(b.input.id === 'kafka') - Number(a.input.id === 'kafka'),
    )
    return order.reduce<Parsed<Scenario>>(
      (placed, [n, axis]) => {
        const position = positions[n]
        return 'problem' in placed || position === undefined ? placed : withPosition(placed.value, axis, position)
      },
      { value: variant },
    )
  }

  private setupOf(scenario: Scenario, only: Requirement['faults']): Setup {
    const faults = scenario.world.faults.map((fault, n) => ({ ...fault, on: only?.includes(n) ?? fault.on }))
    const chosen = withWorld(scenario, { faults })
    const { seed, world, variants, until } = withWorld(chosen, { faults: faultsOf(chosen).map((n) => faults[n]) })
    const key = JSON.stringify([seed, until, world, variants])
    const setup = this.known.get(key) ?? new Setup(this.question, chosen)
    this.known.set(key, setup)
    return setup
  }
}

export const setupsOf = (points: readonly Point[]): Setup[] => [
  ...new Set(points.flatMap(({ setups }) => setups.flat())),
]

/** Whether a requirement has held in all runs so far. */
export const holdsAt = ({ rejection, setups }: Point, requirement: number): boolean =>
  rejection === undefined && setups[requirement].every(({ tallies }) => tallies[requirement].failed === 0)

export const witnessesOf = ({ setups }: Point, requirement: number): Case[] =>
  setups[requirement]?.flatMap((setup) => setup.witnesses(requirement)) ?? []

export function verdictOf({ rejection, tallies }: Finding): Verdict {
  if (rejection !== undefined) return 'rejected'
  if (tallies.some(({ failed, runs }) => failed === runs)) return 'fails'
  return tallies.some(({ failed }) => failed > 0) ? 'sometimes' : 'holds'
}

/** Runs each point as it is, and then up to `count` cases within `events`. */
export function* sampleAll(points: readonly Point[], [count, events]: readonly [number, number]): Experiment<void> {
  const setups = setupsOf(points)
  yield* runJobs(setups.flatMap((setup) => setup.first()))
  yield* runJobs(setups.flatMap((setup) => setup.sample(count, events)))
}
