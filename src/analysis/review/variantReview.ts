// Puts the tests of a variant, as far as they have run, into the form that the page and the documents show.

import { formatList } from '../../base/core/text/grammar.ts'
import type { RichText } from '../../base/core/text/richText.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { describeUnsimulated } from '../../base/scenario/openRules.ts'
import { variantNamesOf } from '../results/headline/variantNames.ts'
import { scenarioCaveatsOf } from '../results/notes/assumptions.ts'
import { joinNotes } from '../results/notes/joinNotes.ts'
import { isMethod, textsOf } from '../results/notes/note.ts'
import { describeUntestedSides } from '../sweep/question.ts'
import { keyOfCase } from '../trials/cases.ts'
import { assumptionOf } from './assumptions.ts'
import { withLocksOf } from './locks.ts'
import { describeUnusedProposals } from './proposal.ts'
import type { ReviewQuestion } from './question.ts'
import type { ComparedRow } from './rowComparison.ts'
import { isListed } from './rowCosts.ts'
import { notesOfTest, rowOf } from './rowResult.ts'
import { labReviewOf } from './rows.ts'
import type { RowTest } from './rowTest.ts'
import type { FailureResult, Unmet, VariantReview } from './types.ts'
import { uncountedIn } from './uncounted.ts'
import type { VariantWork } from './variantWork.ts'
import { verdictOf } from './words.ts'

/** Today's test and that of the changes in each row, with the runs of their comparison once that has ended. */
export function sidesOf({ today, shown, rows }: VariantWork): Pick<ComparedRow, 'before' | 'after'>[] {
  return today.tests.map((test, row) => {
    const result = rows.at(row)?.result
    const before = today.rejection === undefined ? ((result ?? today.lastCompared[row])?.before ?? test) : test
    if (!shown || shown.tests === today.tests) return { before, after: before }
    return { before, after: (shown.hasChanges && result?.after) || shown.tests[row] }
  })
}

export function variantReviewOf(question: ReviewQuestion, variant: number, work: VariantWork): VariantReview {
  const { today, found } = work
  const { rejection } = today
  const system = withLocksOf(question.system, today.system)
  const sides = sidesOf(work)
  const before = sides.map((each) => each.before)
  const notes = joinNotes([...before, ...sides.map(({ after }) => after)].map((test) => notesOfTest(test) ?? []))
  function rowAt(test: RowTest, n: number): FailureResult {
    const row = rowOf(test, question.system, notes)
    const shared = test.runs > 0 ? work.rows.at(n)?.result?.shared : undefined
    return {
      ...row,
      decidedBy: row.decidedBy ?? designIn(found?.unmet ?? [], row),
      uncounted: uncountedIn(question.requirements, row),
      sharedRuns: shared?.map((where) => ({ where, readings: test.readingsByCase.get(keyOfCase(where)) ?? {} })),
    }
  }
  const rows = before.map(rowAt).map((row, n): FailureResult => {
    if (rejection !== undefined) return { ...row, status: 'fails', isFinal: true, problems: [rejection] }
    const { warning } = work.rows[n].result ?? today.lastCompared[n] ?? {}
    return warning ? { ...row, warning, caveats: [warning, ...row.caveats] } : row
  })
  const changedRows = sides.map(({ after }, n) => {
    if (after === before[n]) return rows[n]
    const row = rowAt(after, n)
    // Today's worst cases can still make it fail.
    return { ...row, isFinal: row.sharedRuns !== undefined }
  })
  const order = orderOf(before).filter((row) => isListed(sides[row]))
  const isTesting = {
    today: rows.some((row) => verdictOf(row) === 'testing'),
    changes: !found || found.isDraft || work.rows.some(({ result }) => !result),
  }
  const sorted = (all: readonly FailureResult[]): FailureResult[] => order.map((row) => all[row])
  const review = labReviewOf(system)
  const untestedSides = describeUntestedSides(question.system, 'review')
  const removed = today.removed.map(({ title }) => title)
  return {
    ...{ name: variantNamesOf(question.system)[variant], system, rejection, isTesting, rows: sorted(rows) },
    changes: found && {
      ...found,
      system: withLocksOf(question.system, found.system),
      recommended: review.recommendedFor(found.system),
      rows: sorted(changedRows),
    },
    assumed: [
      ...(system.assume
        ? [`Accepted without a test: ${formatList(system.assume.map((key) => assumptionOf(system, key)))}.`]
        : []),
      ...scenarioCaveatsOf({
        ...system,
        unsimulated: [],
        ...(question.system.note && { note: question.system.note }),
      }),
      ...review.assumedIn(system),
    ],
    method: textsOf(joinNotes(before.map((test) => notesOfTest(test)?.filter(isMethod) ?? []))),
    leftOut: [
      ...describeUnusedProposals(question.system),
      ...(removed.length > 0 ? [`The review was asked to leave out these rows: ${removed.join('; ')}.`] : []),
      ...(untestedSides ? [untestedSides] : []),
      ...describeUnsimulated(question.system),
      ...review.leftOutOf(system),
    ],
  }
}

const designIn = (unmet: readonly Unmet[], { failure }: FailureResult): RichText | undefined =>
  unmet.some((each) => each.failure === failure.id && each.design) ? ['the design'] : undefined

/** The indexes of the rows: the one without a failure, and then by status, by harm, and by the longest wait. */
function orderOf(tests: readonly RowTest[]): number[] {
  const ranks = tests.map((test): number[] => {
    const worstOf = (id: string): number => test.worst.get(id)?.reading.value ?? 0
    const { measures } = labOf(test.scenario)
    const harms = Object.keys(measures).filter((id) => measures[id].harm && measures[id].place)
    return [
      Number(test.failure.faults.length === 0),
      ['holds', 'not tested', 'fails'].indexOf(test.statusFor() ?? 'holds'),
      ...harms.map(worstOf),
      Math.max(...labReviewOf(test.scenario).waits.map(worstOf)),
    ]
  })
  return [...tests.keys()].sort((a, b) => ranks[b].map((rank, n) => rank - ranks[a][n]).find(Boolean) ?? 0)
}
