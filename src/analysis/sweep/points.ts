// The points of a sweep. A point is a variant at 1 position of each axis, with a check for each set of faults.

import type { Experiment } from '../../base/runs/trial.ts'
import { isClientInput } from '../../base/scenario/inputs/clients.ts'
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
import type { SweepQuestion } from './question.ts'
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

/** The release and the clients decide which settings there are. */
const decidesSettings = ({ input }: SweepAxis): boolean => input.id === 'kafka' || isClientInput(input)

/** Creates points. Those that have the same scenario share its runs. */
export class Points {
  private readonly checksByScenario = new Map<string, CaseCheck>()
  /** The sets of faults of all cases. Undefined stands for the variant's own. */
  private readonly allFaultSets: readonly Requirement['faults'][]

  constructor(readonly question: SweepQuestion) {
    const namedFaultSets = question.requirements.map(({ faults }) => faults).filter(Boolean)
    this.allFaultSets = [undefined, ...namedFaultSets]
  }

  get checks(): CaseCheck[] {
    return [...this.checksByScenario.values()]
  }

  get events(): number {
    return this.checks.reduce((sum, { events }) => sum + events, 0)
  }

  /** Returns the point of a scenario with one variant. An axis without a position keeps the variant's own value. */
  at(variant: Scenario, positions: readonly (number | undefined)[]): SweepPoint {
    const placed = this.place(variant, positions)
    if ('problem' in placed) return { rejection: placed.problem.what, checks: [] }
    const parsed = parse(placed.value)
    if ('problems' in parsed) return { rejection: parsed.problems[0].what, checks: [] }
    const rejectedClient = rejectedClientOf(parsed.scenario, 0)
    if (rejectedClient) return { rejection: describeRejectedClient(rejectedClient), checks: [] }
    return { checks: this.question.requirements.map((requirement) => this.listChecks(parsed.scenario, requirement)) }
  }

  findingOf({ rejection, checks }: SweepPoint): PointFinding {
    if (rejection !== undefined) return { rejection, tallies: [] }
    const tallies = this.question.requirements.map((requirement, index) => {
      const talliesOfChecks = checks[index].map((check) => check.tallyOf(index))
      return talliesOfChecks.reduce((total, tally) => merged(requirement, total, tally))
    })
    const sentences = new Set<string>()
    for (const { scenario, idleFaults = [] } of checks.flat())
      for (const fault of idleFaults) sentences.add(describeIdleFault(scenario, fault))
    return { tallies, idleFaults: [...sentences] }
  }

  private place(variant: Scenario, positions: readonly (number | undefined)[]): Parsed<Scenario> {
    const { axes } = this.question
    const axesInOrder = [...axes.entries()].sort(
      ([, a], [, b]) => Number(decidesSettings(b)) - Number(decidesSettings(a)),
    )
    let scenario = variant
    for (const [index, axis] of axesInOrder) {
      const position = positions[index]
      if (position === undefined) continue
      const placed = withPosition(scenario, axis, position)
      if ('problem' in placed) return placed
      scenario = placed.value
    }
    return { value: scenario }
  }

  /** Returns the checks in which a requirement must hold. One that names no faults must hold in all cases. */
  private listChecks(scenario: Scenario, { faults, situation }: Requirement): CaseCheck[] {
    if (situation) return [this.checkOf(situation(scenario), undefined)]
    const faultSets = faults ? [faults] : this.allFaultSets
    return [...new Set(faultSets.map((faultSet) => this.checkOf(scenario, faultSet)))]
  }

  private checkOf(scenario: Scenario, faultSet: Requirement['faults']): CaseCheck {
    const faults = scenario.world.faults.map((fault, index) => ({
      ...fault,
      on: faultSet?.includes(index) ?? fault.on,
    }))
    const chosen = withWorld(scenario, { faults })
    // A fault that is off changes no run, so the key leaves it out.
    const { seed, world, variants, until } = withWorld(chosen, { faults: faults.filter(({ on }) => on) })
    const key = JSON.stringify([seed, until, world, variants])
    const knownCheck = this.checksByScenario.get(key)
    if (knownCheck) return knownCheck

    const { model, axes, requirements, budget } = this.question
    const pinnedInputs = axes.map(({ input }) => input.id)
    const check = new CaseCheck(new Cases(model, chosen, pinnedInputs), requirements, { budget })
    this.checksByScenario.set(key, check)
    return check
  }
}

export const checksOf = (points: readonly SweepPoint[]): CaseCheck[] => [
  ...new Set(points.flatMap(({ checks }) => checks.flat())),
]

/** Returns whether a requirement has held in all runs so far. */
export const holdsAt = ({ rejection, checks }: SweepPoint, requirement: number): boolean =>
  rejection === undefined && checks[requirement].every((check) => check.tallyOf(requirement).failed === 0)

/** Returns a few cases in which a requirement fails. With a value nearby, they are the most likely to fail too. */
export function witnessesOf({ checks }: SweepPoint, requirement: number): Case[] {
  const witnesses: Case[] = []
  for (const { tallies, failing } of checks[requirement] ?? []) {
    const { failed, worst } = tallies[requirement]
    if (failed === 0) continue
    witnesses.push(worst)
    const cases = failing[requirement].toSorted((a, b) => a.arrangement - b.arrangement || a.delay - b.delay)
    const middle = Math.floor(cases.length / 2)
    if (cases.length > 0) witnesses.push(cases[0], cases[middle], cases[cases.length - 1])
  }
  return witnesses
}

export function pointVerdictOf({ rejection, tallies }: PointFinding): PointVerdict {
  if (rejection !== undefined) return 'rejected'
  const failing = tallies.filter((tally) => statusOfTally(tally) === 'fails')
  if (failing.some(({ failed, runs }) => failed === runs)) return 'fails'
  if (failing.length > 0) return 'sometimes'
  return tallies.some(({ untested }) => untested > 0) ? 'not tested' : 'holds'
}

/** Returns the status of several points together. */
export function statusOfPoints(findings: readonly PointFinding[]): Status {
  const verdicts = findings.map(pointVerdictOf)
  const fails = verdicts.some((verdict) => verdict !== 'holds' && verdict !== 'not tested')
  return statusOf({ fails, isTested: verdicts.every((verdict) => verdict === 'holds') })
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
