// Says what each change of a search for values is needed for, and turns such a search into an entry of What to set.

import { type Experiment, together, unless } from '../../../base/runs/trial.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type Advice, proposeIn } from '../../answer/proposal.ts'
import { applyValueChanges, type ValueChange } from '../../results/applied.ts'
import type { LabModel } from '../../results/labModel.ts'
import { Cases } from '../../trials/cases.ts'
import { CaseCheck, runJobs } from '../../trials/check.ts'
import { parseRequirement } from '../../trials/parseRequirement.ts'
import { formatRequirement } from '../../trials/requirement.ts'
import { describeChange } from '../changeWords.ts'
import { writeRemedyNote } from '../remedies/triedChange.ts'
import { describeSideEffects } from '../sideEffects.ts'
import { type FailureRequirement, type Probed, Probes } from './probes.ts'
import { type Chosen, stepsOf, ValueSearch } from './valueSearch.ts'

const MAX_ROUNDS = 3

/** A change of a search, and a need that is missed without it. */
export type NeededChange = {
  readonly chosen: Chosen
  /** Those of its values that no other change has replaced. */
  readonly settings: readonly ValueChange[]
  readonly need: FailureRequirement
  /** The worst run of the need with only the other changes. */
  readonly withOthers: Probed
}

/** Returns the changes of a search that a need asks for. */
export function* listNeededChanges(search: ValueSearch): Experiment<NeededChange[]> {
  const inForce = stepsOf(search.chosen)
  function* findNeed(chosen: Chosen): Experiment<NeededChange | undefined> {
    const settings = chosen.change.settings.filter((step) => inForce.includes(step))
    if (!chosen.need || settings.length === 0) return undefined
    const otherSteps = inForce.filter((step) => !settings.includes(step))
    const without = applyValueChanges(search.system, 0, otherSteps)
    const need = yield* needOfToday(search, without, chosen.need)
    const [withOthers] = yield* search.probes.probe(without, [need])
    return { chosen, settings, need, withOthers }
  }
  return (yield* together(search.chosen.map(findNeed))).filter((change) => change !== undefined)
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

/** For a scenario with 1 variant: 1 advice with all changes that meet its requirements. Undefined if they hold, or if none do. */
export function* adviceForRequirements(
  model: LabModel,
  scenario: Scenario,
  texts: readonly string[],
): Experiment<Advice | undefined> {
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
    if (!fails()) return search.chosen.length > 0 ? toAdvice(search, failing[0]) : undefined
    probes.learnFrom([check], failing)
    yield* search.run(failing)
  }
  return undefined
}

function toAdvice({ system, changed, chosen }: ValueSearch, missed: FailureRequirement): Advice {
  const settings = stepsOf(chosen)
  const notes = chosen.map(({ candidate }) => writeRemedyNote(candidate.remedy, changed))
  return {
    ...describeChange(changed, settings, [...notes, describeSideEffects(system, settings)]),
    requirement: formatRequirement(missed.requirement),
    verified: 'It meets the requirements in the full test.',
    comparison: proposeIn(system, settings),
  }
}
