// The points of a sweep. A point is a variant at 1 position of each axis, with a check for each set of faults.

import type { Experiment } from '../../base/runs/trial.ts'
import { clientInputIds } from '../../base/scenario/inputs/clients.ts'
import type { Parsed } from '../../base/scenario/parse/bounds.ts'
import { parse } from '../../base/scenario/parse/parse.ts'
import { type Scenario, withWorld } from '../../base/scenario/scenario.ts'
import { describeRejectedClient, rejectedClientOf } from '../results/notes/rejectedClient.ts'
import { describeIdleFault, statusOf } from '../results/notes/untested.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import { type Case, Cases } from '../trials/cases.ts'
import { CaseCheck, runJobs } from '../trials/check.ts'
import { merged, statusOfTally, type Tally } from '../trials/tally.ts'
import { type SweepAxis, withPosition } from './axis.ts'
import type { Question } from './question.ts'
import type { Status } from './types.ts'

export type SweepPoint = {
  /** Why the values cannot be run. The point then has no checks. */
  readonly rejection?: string
  /** For each requirement, the checks in which it must hold. */
  readonly checks: readonly (readonly CaseCheck[])[]
}

/** A point with its position on the first axis. */
export type PlacedPoint = readonly [position: number, point: SweepPoint]

/** What the runs of a point have shown. */
export type PointFinding = {
  readonly rejection?: string
  /** One per requirement. Empty if the values are rejected. */
  readonly tallies: readonly Tally[]
  /** Sentences about the faults that have no effect. */
  readonly idleFaults?: readonly string[]
}

/** `sometimes`: a requirement fails in some runs. `fails`: one fails in all runs. */
export type PointVerdict = 'holds' | 'sometimes' | 'fails' | 'rejected' | 'not tested'

/** Creates points. Those that have the same scenario share its runs. */
export class Points {
  private readonly known = new Map<string, CaseCheck>()
  /** The sets of faults of all cases. Undefined stands for the variant's own. */
  private readonly allCases: readonly Requirement['faults'][]

  constructor(readonly question: Question) {
    this.allCases = [undefined, ...question.requirements.flatMap(({ faults }) => (faults ? [faults] : []))]
  }

  get checks(): CaseCheck[] {
    return [...this.known.values()]
  }

  get events(): number {
    return this.checks.reduce((sum, { events }) => sum + events, 0)
  }

  /** `variant` is a scenario with 1 variant. An axis without a position keeps the variant's own value. */
  at(variant: Scenario, positions: readonly (number | undefined)[]): SweepPoint {
    const placed = this.placed(variant, positions)
    const parsed = 'problem' in placed ? { problems: [placed.problem] } : parse(placed.value)
    if ('problems' in parsed) return { rejection: parsed.problems[0].what, checks: [] }
    const rejected = rejectedClientOf(parsed.scenario, 0)
    if (rejected) return { rejection: describeRejectedClient(rejected), checks: [] }
    const checksOf = ({ faults, situation }: Requirement): CaseCheck[] =>
      situation
        ? [this.checkOf(situation(parsed.scenario), undefined)]
        : [...new Set((faults ? [faults] : this.allCases).map((each) => this.checkOf(parsed.scenario, each)))]
    return { checks: this.question.requirements.map(checksOf) }
  }

  findingOf({ rejection, checks }: SweepPoint): PointFinding {
    const tallies = checks.map((each, n) =>
      each.map((check) => check.tallyOf(n)).reduce((a, b) => merged(this.question.requirements[n], a, b)),
    )
    const idleFaults = checks
      .flat()
      .flatMap(({ scenario, idleFaults = [] }) => idleFaults.map((each) => describeIdleFault(scenario, each)))
    return rejection === undefined ? { tallies, idleFaults: [...new Set(idleFaults)] } : { rejection, tallies }
  }

  private placed(variant: Scenario, positions: readonly (number | undefined)[]): Parsed<Scenario> {
    // The release and the clients decide which settings there are, so they come first.
    const decides = ({ input }: SweepAxis): number =>
      Number(['kafka', ...Object.values(clientInputIds)].includes(input.id))
    const order = [...this.question.axes.entries()].sort(([, a], [, b]) => decides(b) - decides(a))
    return order.reduce<Parsed<Scenario>>(
      (placed, [n, axis]) => {
        const position = positions[n]
        return 'problem' in placed || position === undefined ? placed : withPosition(placed.value, axis, position)
      },
      { value: variant },
    )
  }

  private checkOf(scenario: Scenario, only: Requirement['faults']): CaseCheck {
    const faults = scenario.world.faults.map((fault, n) => ({ ...fault, on: only?.includes(n) ?? fault.on }))
    const chosen = withWorld(scenario, { faults })
    const { seed, world, variants, until } = withWorld(chosen, { faults: faults.filter(({ on }) => on) })
    const key = JSON.stringify([seed, until, world, variants])
    const { model, axes, requirements, budget } = this.question
    const pinned = axes.map(({ input }) => input.id)
    const check = this.known.get(key) ?? new CaseCheck(new Cases(model, chosen, pinned), requirements, { budget })
    this.known.set(key, check)
    return check
  }
}

export const checksOf = (points: readonly SweepPoint[]): CaseCheck[] => [
  ...new Set(points.flatMap(({ checks }) => checks.flat())),
]

/** Whether a requirement has held in all runs so far. */
export const holdsAt = ({ rejection, checks }: SweepPoint, requirement: number): boolean =>
  rejection === undefined && checks[requirement].every((check) => check.tallyOf(requirement).failed === 0)

/** A few cases in which a requirement fails. With a value nearby, they are the most likely to fail too. */
export const witnessesOf = ({ checks }: SweepPoint, requirement: number): Case[] =>
  checks[requirement]?.flatMap(({ tallies, failing }) => {
    const { failed, worst } = tallies[requirement]
    const all = failing[requirement].toSorted((a, b) => a.arrangement - b.arrangement || a.delay - b.delay)
    return failed > 0 ? [worst, ...[0, all.length >> 1, all.length - 1].flatMap((n) => all[n] ?? [])] : []
  }) ?? []

export function pointVerdictOf({ rejection, tallies }: PointFinding): PointVerdict {
  if (rejection !== undefined) return 'rejected'
  const failing = tallies.filter((tally) => statusOfTally(tally) === 'fails')
  if (failing.length > 0) return failing.some(({ failed, runs }) => failed === runs) ? 'fails' : 'sometimes'
  return tallies.some(({ untested }) => untested > 0) ? 'not tested' : 'holds'
}

/** Of several points together. */
export function statusOfPoints(findings: readonly PointFinding[]): Status {
  const verdicts = findings.map(pointVerdictOf).filter((verdict) => verdict !== 'holds')
  return statusOf({ fails: verdicts.some((verdict) => verdict !== 'not tested'), isTested: verdicts.length === 0 })
}

/** A few seeds at their worst start come close to the longest wait, which keeps the curve from dipping. */
const SAMPLED_WORST_MOMENTS = 2

/** Runs each point as it is, and then up to `count` cases within `events`, and a few worst moments. */
export function* sampleAll(
  points: readonly SweepPoint[],
  [count, events]: readonly [number, number],
): Experiment<void> {
  const checks = checksOf(points)
  yield* runJobs(checks.flatMap((check) => check.first()))
  yield* runJobs(
    checks.flatMap((check) => [...check.sample(count, events), ...check.worstMoments(SAMPLED_WORST_MOMENTS)]),
  )
}
