// Puts the result of a search for values into the form of advice.

import { type Experiment, together, unless } from '../../../base/runs/trial.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { describeMove, writeBenefit } from '../../causes/effects.ts'
import type { Advice, Cost } from '../../results/analysis.ts'
import { applyValueChanges } from '../../results/applied.ts'
import type { LabModel } from '../../results/labModel.ts'
import { Cases } from '../../trials/cases.ts'
import { CaseCheck, runJobs } from '../../trials/check.ts'
import { Baseline } from '../../trials/compare.ts'
import { findFirstFix } from '../../trials/fix.ts'
import { parseRequirement } from '../../trials/parseRequirement.ts'
import { formatRequirement } from '../../trials/requirement.ts'
import { describeTriedChange } from '../changeWords.ts'
import { toFixGoal, writeRemedyNote } from '../remedies/triedChange.ts'
import { type FailureRequirement, type Probed, Probes } from './probes.ts'
import { type Chosen, stepsOf, ValueSearch } from './valueSearch.ts'

/** The cases in which a change is compared for its costs. */
const COST_CASES = 2
const MAX_ROUNDS = 3

export type SearchedAdvice = Advice & {
  readonly need: FailureRequirement
  readonly chosen: Chosen
  /** The clause of `result` that says what improves. Undefined if the need is met today, and only the other changes miss it. */
  readonly gain: string | undefined
  /** The worst run of the need with only the other changes. */
  readonly withOthers: Probed
}

/** What a caller with several failures knows from its full tests. */
type TestedFailures = {
  /** What the changes cost in a failure and a measure. Empty if its worst value stays, or if the caller reports that by itself. */
  readonly costsOf: (failureIndex: number, measure: string) => readonly Cost[]
}

/** An advice for each change. Its result compares the worst known value without any change and with all of them. */
export function* adviceOfSearch(search: ValueSearch, failures?: TestedFailures): Experiment<SearchedAdvice[]> {
  const { probes, system, changed } = search
  const inForce = stepsOf(search.chosen)
  function* adviceOf(chosen: Chosen): Experiment<SearchedAdvice[]> {
    const {
      candidate: { remedy },
      change,
    } = chosen
    const settings = change.settings.filter((step) => inForce.includes(step))
    if (!chosen.need || settings.length === 0) return []
    const without = applyValueChanges(
      system,
      0,
      inForce.filter((step) => !settings.includes(step)),
    )
    const need = yield* needOfToday(search, without, chosen.need)
    const scenarioOf = (each: Scenario): Scenario => probes.failures[need.failureIndex].casesOf(each).scenario
    const [[today], [lacking], [after]] = yield* together(
      [system, without, changed].map((each) => probes.probe(each, [need])),
    )
    const apply = (scenario: Scenario, variant: number): Scenario => applyValueChanges(scenario, variant, settings)
    const tried = { scenario: scenarioOf(changed), settings, apply }
    const own = yield* Baseline.of(probes.model, scenarioOf(without), COST_CASES, lacking.where)
    const fix = yield* findFirstFix(own, [tried], { ...toFixGoal(remedy), mayFail: true })
    // Writes that never resume have no values that could get worse.
    const measured = (fix?.costs ?? []).filter(({ condition }) => condition || !lacking.readings.outage?.atLeast)
    const whole = measured
      .map((cost) => ({ ...cost, moves: cost.moves.filter(({ measure }) => !failures || !measure.partOf) }))
      .filter(({ moves }) => moves.length > 0)
    const costs = whole.filter(({ isOfScenario }) => !failures || !isOfScenario)
    const ofFailure = whole
      .filter((cost) => !costs.includes(cost))
      .flatMap(({ moves }) => moves.flatMap((move) => failures?.costsOf(need.failureIndex, move.id) ?? []))
    const described = describeTriedChange({ ...tried, costs })
    const [{ id }, requirement] = [need.requirement, formatRequirement(need.requirement)]
    const [was, is] = [today.reading, after.reading]
    const improvement =
      was && is && was.value !== is.value
        ? describeMove(system, { id, was, is }, 'today')
        : `the requirement “${requirement}” is met`
    const gain = today.isMet ? undefined : improvement
    const reason = `With the other changes alone, the system would miss the requirement “${requirement}”`
    const result = gain ? writeBenefit([gain]) : reason
    const note = writeRemedyNote(remedy, changed)
    return [
      {
        ...described,
        costs: [...ofFailure, ...described.costs],
        need,
        chosen,
        gain,
        withOthers: lacking,
        measure: id,
        requirement,
        result,
        shortResult: result,
        note,
      },
    ]
  }
  return (yield* together(search.chosen.map(adviceOf))).flat()
}

/** A need that is missed today and in `without`, which lacks one change. If there is none, it is `found`. */
function* needOfToday(
  { probes, system, unmet }: ValueSearch,
  without: Scenario,
  found: FailureRequirement,
): Experiment<FailureRequirement> {
  const today = yield* probes.probe(system, probes.needs)
  const missed = probes.needs.filter((need, n) => !today[n].isMet && !unmet.includes(need))
  if (missed.includes(found)) return found
  const lacking = yield* probes.probe(without, missed)
  return missed.find((_, n) => !lacking[n].isMet) ?? found
}

/** For a scenario with 1 variant: 1 advice with all changes that meet its requirements. Empty if they hold, or if none do. */
export function* adviceForRequirements(
  model: LabModel,
  scenario: Scenario,
  texts: readonly string[],
): Experiment<Advice[]> {
  const parsed = texts.map((text) => parseRequirement(text, scenario, ''))
  const required = parsed.flatMap((each) => ('value' in each && !each.value.faults ? each.value : []))
  const probes = new Probes(model, [{ required, casesOf: (system) => new Cases(model, system) }])
  const search = new ValueSearch(scenario, probes)
  const failing: FailureRequirement[] = []
  for (let round = 0; required.length > 0 && round <= MAX_ROUNDS && search.unmet.length === 0; round++) {
    const check = new CaseCheck(new Cases(model, search.changed), required, { isVerdict: false })
    const fails = (): boolean => probes.failingIn([check]).length > 0
    yield* runJobs(check.first())
    yield* unless(fails, check.testFully([]))
    failing.push(...probes.failingIn([check]))
    // The worst cases with the changes also run without them, so both figures of a result are of the same cases.
    probes.learnFrom([check], failing)
    if (!fails()) return asOneAdvice(search, yield* adviceOfSearch(search))
    yield* search.run(failing)
  }
  return []
}

function asOneAdvice({ changed, chosen }: ValueSearch, parts: readonly SearchedAdvice[]): Advice[] {
  const settings = stepsOf(chosen)
  const apply = (scenario: Scenario, variant: number): Scenario => applyValueChanges(scenario, variant, settings)
  const gains = new Set(parts.map(({ gain }) => gain).filter((gain) => gain !== undefined))
  if (gains.size === 0) gains.add('the requirements are met')
  const withGainFirst = parts.toSorted((a, b) => Number(a.gain === undefined) - Number(b.gain === undefined))
  return withGainFirst.slice(0, 1).map(({ measure, requirement, shortResult }) => ({
    ...describeTriedChange({ scenario: changed, settings, apply, costs: [] }),
    ...{ measure, requirement, shortResult, verified: 'It meets the requirements in the full test.' },
    result: writeBenefit([...gains]),
    note: parts.flatMap(({ note }) => note ?? []).join(' ') || undefined,
    costs: parts.flatMap(({ costs }) => costs),
  }))
}
