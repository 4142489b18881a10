// Runs a comparison in all its situations, one after the other, and reports its answer as it grows.

import type { Experiment } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { sampleRun } from '../causes/sampleRun.ts'
import { withOnlyTable } from '../results/analysis.ts'
import { rowNameOf } from '../results/outcomes/rowNames.ts'
import type { Run } from '../results/run.ts'
import { type CaseBudget, FULL_BUDGET } from '../trials/budget.ts'
import { buildAnswer, ownRunsOf, subjectOf, type TableSubject } from './answer.ts'
import { runSituation, type SituationRuns } from './situationRuns.ts'
import { listSituations } from './situations.ts'
import { listStatedCosts, withStatedTexts } from './statedTexts.ts'
import type { Answer, AnswerVerdict } from './types.ts'
import { withWhy } from './why.ts'

/** The events that each column may take in all situations together. A cluster of the usual size needs a third to a half of them. */
const EVENTS_PER_COLUMN = 4_500_000

type OnAnswer = (answer: Answer) => void
type TableOptions = { readonly onAnswer?: OnAnswer | undefined; readonly budget?: CaseBudget | undefined }

/** Returns the answer to the user's comparison. `run` must have the runs of its table. `onAnswer` gets each earlier state. */
export function* answerComparison(run: Run, onAnswer?: OnAnswer): Experiment<Answer> {
  const subject = subjectOf(run, [])
  return yield* withWhy(subject, yield* completeAnswer(subject, [ownRunsOf(run, subject)], { onAnswer }))
}

/** Returns the gain and the cost of the only option of a comparison. `ownRun` is the run of its scenario as it is. */
export function* judgeProposal(ownRun: Run, options: TableOptions = {}): Experiment<AnswerVerdict> {
  const run = { ...ownRun, analysis: withOnlyTable((yield* sampleRun(ownRun)).tableRuns) }
  const subject = subjectOf(run, [])
  const { verdicts } = yield* completeAnswer(subject, [ownRunsOf(run, subject)], options)
  return { ...verdicts[0], statedCosts: listStatedCosts(run.scenario, [0, 1]) }
}

/** Returns the answer to the edit of an example. `comparison` has the variants Before and After (editComparison.ts). */
export function* answerEdit(run: Run, comparison: Scenario, onAnswer?: OnAnswer): Experiment<Answer> {
  const { model } = run
  const [own, ...others] = listSituations(comparison, model)
  const released = model.forcedChoiceIn?.(comparison)?.release(comparison)
  const subject: TableSubject = {
    kind: 'edit',
    model,
    scenario: comparison,
    variants: [0, 1],
    doubts: [],
    situations: [{ ...own, scenario: released ?? comparison }, ...others],
    defaults: [],
    hasRandomOrder: released !== undefined,
    hasOwnRuns: true,
    nameOf: (id) => rowNameOf(run, id),
  }
  return yield* completeAnswer(subject, [], { onAnswer })
}

function* completeAnswer(
  subject: TableSubject,
  known: readonly SituationRuns[],
  { onAnswer, budget: { shareOfEvents } = FULL_BUDGET }: TableOptions,
): Experiment<Answer> {
  const { model, situations, doubts } = subject
  const variants = subject.variants.map((variant, column) => (doubts[column] ? undefined : variant))
  const columnCount = variants.filter((variant) => variant !== undefined).length
  const budget = { events: shareOfEvents * EVENTS_PER_COLUMN * columnCount }
  const tested = [...known]
  for (const situation of situations.slice(known.length)) {
    onAnswer?.(buildAnswer(subject, tested))
    tested.push(yield* runSituation(model, situation, variants, budget))
  }
  const answer = withStatedTexts(subject.scenario, buildAnswer(subject, tested))
  onAnswer?.(answer)
  return answer
}
