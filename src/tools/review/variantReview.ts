// Turns the work on one variant of a review, as far as it has come, into the plain result that the page and the documents
// show. It is called again and again while runs arrive, so each part must also make sense when it is incomplete.
//
// A failure, such as "A broker crashes", has two sides: its test with today's settings (`before`), and its test with
// the proposed changes (`after`). Once both have ended, a comparison runs the worst timings of each on the other. The
// result has the failures of both sides in the same order, and says what the review assumed and what it left out.

import { variantNamesOf } from '../../analysis/results/headline/variantNames.ts'
import { scenarioCaveatsOf } from '../../analysis/results/notes/assumptions.ts'
import { joinNotes } from '../../analysis/results/notes/joinNotes.ts'
import { isMethod, textsOf } from '../../analysis/results/notes/note.ts'
import { describeUntestedSides } from '../../analysis/sweep/question.ts'
import { keyOfCase } from '../../analysis/trials/cases.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import type { RichText } from '../../base/core/text/richText.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { describeUnsimulated } from '../../base/scenario/openRules.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { assumptionOf } from './assumptions.ts'
import type { ComparedFailure } from './failureComparison.ts'
import { isListed } from './failureComparison.ts'
import { buildFailureResult, notesOfTest } from './failureResult.ts'
import { labReviewOf } from './failures.ts'
import type { FailureTest } from './failureTest.ts'
import { compareFindings } from './findings.ts'
import { withLocksOf } from './locks.ts'
import { describeUnusedProposals } from './proposal.ts'
import type { FoundChanges } from './proposalTest.ts'
import type { ReviewQuestion } from './question.ts'
import type { Failure, FailureResult, Unmet, VariantReview } from './types.ts'
import { uncountedIn } from './uncounted.ts'
import type { VariantWork } from './variantWork.ts'
import { verdictOf } from './words.ts'

type FailureSides = Pick<ComparedFailure, 'before' | 'after'>

/** From best to worst. */
const STATUSES = ['holds', 'not tested', 'fails']

/** Returns the review of the variant with this index, as far as it is known. */
export function variantReviewOf(question: ReviewQuestion, variant: number, work: VariantWork): VariantReview {
  const { today, found: foundChanges } = work
  // The tests run without the list of settings that the user has locked, so this puts it back.
  const system = withLocksOf(question.system, today.system)
  const sides = pairFailureTests(work)
  const todayTests = sides.map(({ before }) => before)
  const { todayResults, changedResults } = buildFailures(question, work, sides, foundChanges?.unmet ?? [])

  // Some failures are listed only if they miss a requirement.
  const listedIndexes = orderFailures(todayTests).filter((index) => isListed(sides[index]))
  const inListOrder = (failures: readonly FailureResult[]): FailureResult[] =>
    listedIndexes.map((index) => failures[index])
  const checkedChanges = work.shown?.checked
  const isTesting = {
    today: !today.checked || todayResults.some((failure) => verdictOf(failure) === 'testing'),
    // A draft is a first set of changes, which the search can still replace.
    changes: !foundChanges || foundChanges.isDraft || !checkedChanges || work.comparisons.some(({ result }) => !result),
  }
  return {
    name: variantNamesOf(question.system)[variant],
    system,
    rejection: today.rejection,
    isTesting,
    failures: inListOrder(todayResults),
    findings: compareFindings(today.checked ?? [], checkedChanges, foundChanges?.isOwn ?? false),
    changes: foundChanges && {
      ...foundChanges,
      system: withLocksOf(question.system, foundChanges.system),
      recommended: labReviewOf(system).recommendedFor(withProposedDesign(foundChanges)),
      failures: inListOrder(changedResults),
    },
    assumed: describeAssumptions(system, question.system.note),
    method: describeMethod(todayTests),
    leftOut: describeLeftOut(question.system, system, today.removed),
  }
}

/** Returns the two tests of each failure. Once its comparison has ended, that of the changes includes its runs. */
export function pairFailureTests({ today, shown: proposalTest, comparisons }: VariantWork): FailureSides[] {
  return today.tests.map((todayTest, index) => {
    const compared = comparisons.at(index)?.result
    const before = today.unchanged.at(index)?.result?.before ?? todayTest

    // There is no proposal yet, or it changes nothing, so both sides are the same test.
    if (!proposalTest || proposalTest.tests === today.tests) return { before, after: before }
    const after = proposalTest.hasChanges && compared ? compared.after : proposalTest.tests[index]
    return { before, after }
  })
}

/** Returns the results of all failures, today and with the changes, in the order of `sides`. */
function buildFailures(
  question: ReviewQuestion,
  { today, comparisons }: VariantWork,
  sides: readonly FailureSides[],
  unmet: readonly Unmet[],
): { todayResults: FailureResult[]; changedResults: FailureResult[] } {
  const allTests = [...sides.map(({ before }) => before), ...sides.map(({ after }) => after)]
  const notesOfAllFailures = joinNotes(allTests.map((test) => notesOfTest(test) ?? []))

  function buildFailure(test: FailureTest, index: number): FailureResult {
    const failure = buildFailureResult(test, question.system, notesOfAllFailures)
    // The cases (timings) that both sides have run. They are known once the comparison has ended.
    const compared = test.runs > 0 ? comparisons.at(index)?.result : undefined
    const readingsByCase = (test === compared?.before ? compared.extended : test).readingsByCase
    return {
      ...failure,
      decidedBy: failure.decidedBy ?? blameDesign(unmet, failure),
      uncounted: uncountedIn(question.requirements, failure),
      sharedRuns: compared?.shared.map((where) => ({ where, readings: readingsByCase.get(keyOfCase(where)) ?? {} })),
    }
  }

  const todayResults = sides.map(({ before }, index): FailureResult => {
    const failure = buildFailure(before, index)
    // If Kafka would not start with today's settings, each failure misses a requirement for that reason.
    if (today.rejection !== undefined)
      return { ...failure, status: 'fails', isFinal: true, problems: [today.rejection] }
    // A warning says that today's settings fail in a timing which only the test of the changes has found.
    const warning = comparisons[index].result?.warning
    return warning ? { ...failure, warning, caveats: [warning, ...failure.caveats] } : failure
  })
  const changedResults = sides.map(({ before, after }, index) => {
    if (after === before) return todayResults[index]
    const failure = buildFailure(after, index)
    // Until the comparison has ended, today's worst timings can still make the failure miss a requirement.
    return { ...failure, isFinal: failure.sharedRuns !== undefined }
  })
  return { todayResults, changedResults }
}

/** Returns `the design` as what decides a failure, if it still fails with all changes, and another design would help. */
function blameDesign(unmet: readonly Unmet[], result: FailureResult): RichText | undefined {
  const needsOtherDesign = unmet.some(({ failure, design }) => failure === result.failure.id && design)
  return needsOtherDesign ? ['the design'] : undefined
}

/** Returns the indexes of the failures: normal operation, and then by status, by harm, and by the longest wait. */
function orderFailures(tests: readonly FailureTest[]): number[] {
  const sortKeys = tests.map(buildSortKey)
  return [...tests.keys()].sort((a, b) => compareDescending(sortKeys[a], sortKeys[b]))
}

/** Returns the numbers by which a failure is sorted, the most important first. A failure with a larger one comes earlier. */
function buildSortKey(test: FailureTest): number[] {
  const { measures } = labOf(test.scenario)
  const worstValueOf = (id: string): number => test.worst.get(id)?.reading.value ?? 0
  const normalOperationRank = test.failure.faults.length === 0 ? 1 : 0
  const statusRank = STATUSES.indexOf(test.statusFor() ?? 'holds')
  // These are the harms that the table always shows, such as lost records and failed records.
  const harmIds = Object.keys(measures).filter((id) => measures[id].harm && measures[id].place)
  const longestWaitMs = Math.max(...labReviewOf(test.scenario).waits.map(worstValueOf))
  return [normalOperationRank, statusRank, ...harmIds.map(worstValueOf), longestWaitMs]
}

function compareDescending(keyA: readonly number[], keyB: readonly number[]): number {
  for (const index of keyA.keys()) {
    if (keyA[index] !== keyB[index]) return keyB[index] - keyA[index]
  }
  return 0
}

/** Returns what the user has accepted, and what the scenario and the lab take for granted. `note` is the user's own. */
function describeAssumptions(system: Scenario, note: string | undefined): string[] {
  const sentences: string[] = []
  // `assume` has the keys of the settings that the runs lack, and whose assumptions the user has accepted.
  if (system.assume) {
    const accepted = system.assume.map((key) => assumptionOf(system, key))
    sentences.push(`You chose to assume that ${formatList(accepted)}. The review did not test that.`)
  }
  // `describeLeftOut` has the settings that are not simulated.
  const simulated: Scenario = { ...system, unsimulated: [] }
  sentences.push(...scenarioCaveatsOf(note ? { ...simulated, note } : simulated))
  sentences.push(...labReviewOf(system).assumedIn(system))
  return sentences
}

/** Returns the notes of all failures about how they were tested, such as what no recording of real Kafka covers. */
function describeMethod(tests: readonly FailureTest[]): string[] {
  const notesByFailure = tests.map((test) => notesOfTest(test)?.filter(isMethod) ?? [])
  return textsOf(joinNotes(notesByFailure))
}

/** `wholeSystem` is the user's, with all its variants. `variantSystem` has only the one that is reviewed here. */
function describeLeftOut(
  wholeSystem: Scenario,
  variantSystem: Scenario,
  removedFailures: readonly Failure[],
): string[] {
  const sentences = [...describeUnusedProposals(wholeSystem)]
  if (removedFailures.length > 0) {
    const titles = removedFailures.map(({ title }) => title)
    sentences.push(`The review was asked to leave out these failures: ${titles.join('; ')}.`)
  }
  const untestedSides = describeUntestedSides(wholeSystem, 'review')
  if (untestedSides) sentences.push(untestedSides)
  return [...sentences, ...describeUnsimulated(wholeSystem), ...labReviewOf(variantSystem).leftOutOf(variantSystem)]
}

/** Returns the system with all that the review proposes, so that nothing is also recommended as untested. */
function withProposedDesign({ system, unmet }: FoundChanges): Scenario {
  return unmet.reduce((changed, { design }) => design?.apply(changed, 0) ?? changed, system)
}
