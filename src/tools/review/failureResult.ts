// Turns the test of a review's failure, as far as it has run, into the plain result that the page and the documents show.
//
// Its `FailureTest` changes while runs arrive, and keeps a tally for each requirement: how many runs missed it, and which
// run was the worst. The result has the verdict, the worst value of each measure with a scenario that shows it, and
// sentences such as "The producer fails to send 18,000 records in the worst run."
//
// A comparison with proposed changes works on copies of the tests. A copy can lack notes and a cause, and then uses
// those of its `original`.

import { joinNotes } from '../../analysis/results/notes/joinNotes.ts'
import { isMethod, type LabNote, textsOf } from '../../analysis/results/notes/note.ts'
import { describeIdleFault } from '../../analysis/results/notes/untested.ts'
import type { Doubt } from '../../analysis/results/requirementTypes.ts'
import { allReasonsUntested } from '../../analysis/sweep/runs.ts'
import { asksForEnd, formatRequirement } from '../../analysis/trials/requirement.ts'
import { statusOfTally, type Tally } from '../../analysis/trials/tally.ts'
import { memoize } from '../../base/core/memoize.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { onTarget } from './failureCases.ts'
import { type FailureCause, type FailureTest, NO_REQUIREMENT, ONLY_QUICK, type WorstRun } from './failureTest.ts'
import { withLocksOf } from './locks.ts'
import type { FailureResult, MeasureOutcome } from './types.ts'
import { describeMiss } from './words.ts'

/**
 * Returns the result of a failure so far. `system` is the user's whole system. `notesOfAllFailures` has the notes in the wording
 * that all failures share.
 */
export function buildFailureResult(
  test: FailureTest,
  system: Scenario,
  notesOfAllFailures: readonly LabNote[],
): FailureResult {
  const cause = test.cause ?? test.original?.cause
  const notes = notesOfTest(test)
  const status = test.statusFor()
  // Without a run, there are no tallies.
  const tallies = test.tallies.map((_, index) => test.tallyOf(index))
  const doubts = tallies.flatMap(({ worst }) => worst.doubts ?? [])
  // A doubt has a `key` if it is about a setting of the user's that the runs lack. The user can settle it with an
  // assumption.
  const openKeys = doubts.map(({ key }) => key).filter((key) => key !== undefined)
  return {
    failure: onTarget(test.failure, test.worstOfMain?.where.arrangement ?? 0),
    runs: test.runs,
    status,
    isFinal: test.isFinal,
    scenario: withLocksOf(system, buildMainScenario(test, system.note)),
    failedRuns: test.failedRuns,
    failedPlace: findOnlyFailedPlace(test),
    failsByRule: status === 'fails' && test.failedRuns === 0,
    outcomes: buildOutcomes(test, system),
    problems: describeProblems(test, tallies, cause),
    amounts: describeAmounts(test, tallies),
    open: [...new Set(openKeys)],
    ...(status === 'not tested' && explainOpenStatus(test, tallies)),
    decidedBy: cause?.decidedBy,
    nearMiss: test.nearMiss,
    hasCaveats: notes !== undefined,
    declared: test.scenario,
    caveats: describeCaveats(notes ?? [], doubts, notesOfAllFailures),
  }
}

function findOnlyFailedPlace({ failure: { targets = [] }, failedTargets, runs }: FailureTest): string | undefined {
  const [first, ...others] = failedTargets
  return others.length === 0 && runs >= targets.length ? targets[first]?.place : undefined
}

/** Says which of the meanings of the status `not tested` applies. The result is empty if the failure really was not tested. */
function explainOpenStatus(
  test: FailureTest,
  tallies: readonly Tally[],
): Pick<FailureResult, 'dependence' | 'passesQuickTest'> {
  const openTallies = tallies.filter((tally) => statusOfTally(tally) === 'not tested')
  const doubts = openTallies.flatMap(({ worst }) => worst.doubts ?? [])
  const hasNotRun = Boolean(test.idleFaults?.length) || openTallies.some(({ worst }) => !worst.doubts?.length)
  if (hasNotRun || test.obstacle === NO_REQUIREMENT) return {}
  if (doubts.length === 0 && test.obstacle === ONLY_QUICK) return { passesQuickTest: true }
  return { dependence: { condition: doubts.map(({ condition }) => condition).find(Boolean) } }
}

/** Returns the notes of a test, or undefined until they are known. A copy without its own has those of its original. */
export function notesOfTest(test: FailureTest): readonly LabNote[] | undefined {
  return test.notes ?? test.original?.notes
}

/** Returns the worst run of the measure that the failure is about. Until there is one, it is the failure as it is declared. */
function buildMainScenario(test: FailureTest, note: string | undefined): Scenario {
  const { main: measureId, worstOfMain } = test
  if (measureId && worstOfMain) return scenarioOfRun(worstOfMain, test, measureId, note)
  return withFailureQuestion(test.scenario, test, measureId, note)
}

/** The scenario stays the same object while its run is the worst, so a picture of it is not run again. */
const scenarioOfRun = memoize(({ where }: WorstRun, test: FailureTest, measureId: string, note: string | undefined) =>
  withFailureQuestion(test.cases.shown(where), test, measureId, note),
)

/** Adds what the lab needs to show a run as the failure does: the measure, the failure's requirements, and the system's note. */
function withFailureQuestion(
  scenario: Scenario,
  test: FailureTest,
  measure: string | undefined,
  note: string | undefined,
): Scenario {
  let result = { ...scenario }
  if (measure) result = { ...result, measure }
  // That a wait ends is only worth a line in the lab if it does not.
  const required = test.required.filter((each) => !asksForEnd(each) || test.statusFor(each.id) === 'fails')
  // A failure that no requirement is about runs with a placeholder, which the user must not see.
  if (test.obstacle !== NO_REQUIREMENT) result = { ...result, requirements: required.map(formatRequirement) }
  if (note) result = { ...result, note }
  return result
}

/** Returns the worst value of each measure, by its id. */
function buildOutcomes(test: FailureTest, system: Scenario): FailureResult['outcomes'] {
  const outcomes: { [id: string]: MeasureOutcome } = {}
  for (const [id, worstRun] of test.worst) {
    const { reading, where } = worstRun
    const status = test.statusFor(id)
    const scenario = withLocksOf(system, scenarioOfRun(worstRun, test, id, system.note))
    const failedRuns = test.failedRunsById.get(id) ?? 0
    // A rule about the settings can fail a requirement that no run misses.
    const failsByRule = status === 'fails' && failedRuns === 0
    outcomes[id] = { reading, where, status, scenario, failedRuns, failsByRule }
  }
  return outcomes
}

/** Returns a sentence for each requirement that fails, followed by its cause, and then why others were not tested. */
function describeProblems(test: FailureTest, tallies: readonly Tally[], cause: FailureCause | undefined): string[] {
  const failures: string[] = []
  for (const [index, tally] of tallies.entries()) {
    if (test.statusAt(index) !== 'fails') continue
    const requirement = test.required[index]
    failures.push(describeMiss(test.scenario, requirement, tally))
    const causeOfMiss = cause?.why.get(requirement.id)
    if (causeOfMiss !== undefined) failures.push(causeOfMiss)
  }
  const allCauses = cause?.why.values() ?? []
  const problems = [...new Set([...failures, ...allCauses]), ...explainUntested(test, tallies)]
  // An obstacle is a sentence that says why no run can show that the failure holds. It no longer matters once the failure misses a requirement.
  const isSecondReason = test.obstacle === ONLY_QUICK && problems.length > 0
  if (test.obstacle && failures.length === 0 && !isSecondReason) problems.push(test.obstacle)
  return problems
}

/** Returns why requirements were not tested, in the words that a sweep has for that. */
function explainUntested(test: FailureTest, tallies: readonly Tally[]): string[] {
  // A failure is like a sweep that varies nothing, so it has no axes. An idle fault is one that had no effect in the runs.
  const question = { model: test.cases.model, scenario: test.scenario, axes: [], requirements: test.required }
  const idleFaults = (test.idleFaults ?? []).map((fault) => describeIdleFault(test.scenario, fault))
  return allReasonsUntested(question, { tallies, idleFaults })
}

/** Returns those of the problems that only put a value into words. An output that shows the value leaves them out. */
function describeAmounts(test: FailureTest, tallies: readonly Tally[]): string[] {
  const amounts: string[] = []
  for (const [index, tally] of tallies.entries()) {
    const { reading, doubts = [] } = tally.worst
    if (test.statusAt(index) !== 'fails' || !reading?.value) continue
    const breaksRule = doubts.some(({ effect }) => effect === 'fails')
    if (!breaksRule) amounts.push(describeMiss(test.scenario, test.required[index], tally))
  }
  return amounts
}

/**
 * Returns the texts of a failure's notes. It leaves out those about how the test was done (`isMethod`), which the review lists
 * once for all failures, and those that a doubt already states.
 */
function describeCaveats(
  notes: readonly LabNote[],
  doubts: readonly Doubt[],
  notesOfAllFailures: readonly LabNote[],
): string[] {
  const isStatedByDoubt = ({ id }: LabNote): boolean => id !== undefined && doubts.some((doubt) => doubt.note === id)
  const caveats = joinNotes([notes.filter((note) => !isMethod(note) && !isStatedByDoubt(note))])
  const inSharedWording = caveats.map((note) => notesOfAllFailures.find(({ id }) => id && id === note.id) ?? note)
  return textsOf(inSharedWording)
}
