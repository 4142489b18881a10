// Builds an `Answer` from the runs that are known so far. It runs nothing.

import { memoize } from '../../base/core/memoize.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { findComparedColumns } from '../results/comparison/ownComparison.ts'
import { asHeading, variantName } from '../results/headline/variantNames.ts'
import type { LabModel } from '../results/labModel.ts'
import { chooseMainMeasure, comparedOf } from '../results/mainMeasure.ts'
import { isInMillis } from '../results/measures.ts'
import type { ChangeDirection } from '../results/outcomes/amount.ts'
import { countedRunsIn } from '../results/outcomes/countedRuns.ts'
import { listDecidingDefaults } from '../results/outcomes/decidingDefaults.ts'
import { isSeriousHarm } from '../results/outcomes/judge.ts'
import { judgmentOf } from '../results/outcomes/marks.ts'
import { orderForTable, rowNameOf } from '../results/outcomes/rowNames.ts'
import { ownRunOf, withOwnRun } from '../results/outcomes/tableRuns.ts'
import type { Run } from '../results/run.ts'
import { describeSideEffects, listFacts, listValues } from './changes.ts'
import { findDoubt } from './doubts.ts'
import { rankCandidates, stateLine } from './gainAndCost.ts'
import { leadOf } from './lead.ts'
import type { JudgedLine } from './lines.ts'
import { chooseMainLines, chooseMarkedLines, judgeLines } from './lines.ts'
import { toAnswerLine } from './plainLine.ts'
import type { Advice } from './proposal.ts'
import { foldLongTable, type SituationRow, withoutRepeats } from './rows.ts'
import type { SituationRuns } from './situationRuns.ts'
import { catalogOf, listChangedIds, listSituations, NO_FAULT, OWN, type Situation } from './situations.ts'
import type { Answer, AnswerSide, AnswerSituation, AnswerVerdict } from './types.ts'

/** A run with the answers that need runs in other situations. It has none without an analysis. */
export type AnsweredRun = Run & {
  /** The answer to the user's comparison. Gain and Cost then stand in place of the headline. */
  readonly comparison?: Answer | undefined
  /** For an edited example: the scenario with the variants Before and After, and its answer. */
  readonly edit?: { readonly scenario: Scenario; readonly answer: Answer } | undefined
  /** What to set in each variant, the best first. */
  readonly advice?: readonly (readonly Advice[])[] | undefined
}

/** What a table is about. */
export type TableSubject = {
  readonly kind: Answer['kind']
  readonly model: LabModel
  readonly scenario: Scenario
  /** The variant of each column. */
  readonly variants: readonly number[]
  /** For each column, why it is not tested. The first has none. */
  readonly doubts: readonly (string | undefined)[]
  readonly situations: readonly Situation[]
  /** The defaults that come with another release or client, and that can decide an outcome. */
  readonly defaults: readonly Input[]
  /** The id of a measure that has a line in the user's own situation in any case. */
  readonly askedId?: string
  /** Whether the runs of that situation have Kafka's random order, in place of one that the scenario forces. */
  readonly hasRandomOrder: boolean
  /** Whether that situation has more than the drawn run, or needs no more. */
  readonly hasOwnRuns: boolean
  nameOf(id: string): string
}

const FAILS_WITHOUT_FAULT =
  'Today’s system already fails without a fault. So another situation has a row only for a cost, or for a difference between the options.'

/**
 * Returns the answer to a run from its own situation alone, with the runs of its table if it has them. A comparison has its
 * own columns. Anything else has `variants`.
 */
export const answerOf = (run: Run, variants: readonly number[]): Answer => {
  const subject = subjectOf(run, variants)
  return buildAnswer(subject, [ownRunsOf(run, subject)])
}

/** Returns the answer of a run for an output with room for all variants. The one that the page compares with comes first. */
export function answerOfAllVariants(run: AnsweredRun): Answer {
  if (run.comparison) return run.comparison
  const [reference] = orderForTable(run, comparedOf(run))
  const answer = answerOf(run, [reference, ...[...run.traces.keys()].filter((variant) => variant !== reference)])
  return { ...answer, lead: leadOf(run, comparedOf(run)), ...(run.edit && { edit: run.edit.answer }) }
}

export function subjectOf(run: Run, shownVariants: readonly number[]): TableSubject {
  const ownRun = withOwnRun(run)
  const { model, scenario, analysis } = ownRun
  const columns = findComparedColumns(scenario)
  const variants = columns ?? shownVariants
  const [today, ...options] = variants
  const doubts = columns ? options.map((option) => findDoubt(ownRun, [today, option])) : []
  const [own, ...others] = listSituations(scenario, model)
  return {
    kind: columns ? 'comparison' : 'run',
    model,
    scenario,
    variants,
    doubts: [undefined, ...doubts],
    situations: doubts.every(Boolean) ? [own] : [own, ...others],
    defaults: columns ? options.flatMap((option) => listDecidingDefaults(ownRun, [today, option])) : [],
    ...(!columns && { askedId: chooseMainMeasure(run) }),
    hasRandomOrder: analysis?.tableRuns.hasRandomOrder ?? false,
    hasOwnRuns: analysis !== undefined,
    nameOf: (id) => rowNameOf(ownRun, id),
  }
}

export function ownRunsOf(run: Run, { variants, situations, doubts }: TableSubject): SituationRuns {
  return {
    situation: situations[0],
    runs: variants.map((variant) => countedRunsIn(run, variant)),
    judgeColumn: (id, column) => (doubts[column] ? undefined : judgmentOf(run, id, [variants[0], variants[column]])),
    isExact: (id) => isInMillis(ownRunOf(run), id),
  }
}

/** Returns the lines of a situation. The user's own has all measures, and any other those that the lab lists for a table. */
export const linesOf = memoize((runs: SituationRuns, { scenario, variants }: TableSubject): readonly JudgedLine[] => {
  const { lines, measures } = labOf(scenario)
  const ids = lines.measures.map(({ id }) => id)
  const allIds = runs.situation.id === OWN ? [...new Set([...ids, ...Object.keys(measures)])] : ids
  const changedIds = listChangedIds(scenario, variants)
  return judgeLines(runs, allIds).map((line) => {
    const { onlyFor } = line.declared ?? {}
    return onlyFor === undefined || changedIds.includes(onlyFor) ? line : { ...line, declared: undefined }
  })
})

/** Returns the answer from the situations that have run. The others of the subject are still being tested. */
export function buildAnswer(subject: TableSubject, tested: readonly SituationRuns[]): Answer {
  const { kind, model, scenario, variants } = subject
  const findRuns = (situation: Situation): SituationRuns | undefined =>
    tested.find((runs) => runs.situation === situation)
  const firstRows = subject.situations.map((situation) => toRow(subject, situation, findRuns(situation)))
  const healthy = findFailingWithoutFault(subject, tested)
  const unfolded = withoutRepeats(firstRows, healthy)

  const isComplete = subject.hasOwnRuns && tested.length === subject.situations.length
  const options = kind === 'run' ? [] : [...variants.keys()].slice(1)
  const leadingIds = options.flatMap((column) =>
    (['better', 'worse'] as const).map((mark) => rankCandidates(unfolded, column, mark).at(0)?.situation.id ?? OWN),
  )
  const rows = foldLongTable(unfolded, leadingIds)
  const situations = rows.map((row) => toAnswerSituation(subject, row, findRuns(row.situation)))
  const table = {
    kind,
    columns: variants.map((variant) => ({ variant, name: asHeading(variantName(scenario, variant)) })),
    situations,
    verdicts: options.map((column) => judgeOption(subject, rows, column, isComplete)),
    caption: writeCaption(subject, situations),
    settings: [],
  }
  if (kind === 'run') return { ...table, values: [], remarks: [], facts: [] }
  const catalog = catalogOf(model, scenario, variants)
  const remarksOnCatalog = rows.length > 1 ? [catalog?.remark, healthy && FAILS_WITHOUT_FAULT] : []
  return {
    ...table,
    values: listValues(scenario, variants, subject.defaults),
    remarks: [...remarksOnCatalog.filter((text) => text !== undefined), ...describeSideEffects(scenario, variants)],
    facts: listFacts(model, scenario, variants, catalog?.facts ?? []),
  }
}

function toRow(subject: TableSubject, situation: Situation, runs: SituationRuns | undefined): SituationRow {
  if (!runs) return { situation, status: 'testing', lines: [] }
  const lines = linesOf(runs, subject)
  const [marked, main] = [chooseMarkedLines(lines), chooseMainLines(runs, lines)]
  if (situation.id === OWN && lines.length > 0) {
    const isShown = (line: JudgedLine): boolean =>
      marked.includes(line) || main.includes(line) || line.id === subject.askedId
    return { situation, status: 'shown', lines: lines.filter(isShown) }
  }
  if (lines.length === 0) return { situation, status: 'not tested', lines: [] }
  return marked.length > 0 ? { situation, status: 'shown', lines: marked } : { situation, status: 'same', lines: main }
}

/** Returns the situation without a fault, if today's typical run in it already loses or fails work, or never recovers. */
function findFailingWithoutFault(subject: TableSubject, tested: readonly SituationRuns[]): Situation | undefined {
  const hasNoFaultRow = subject.situations.some(({ id }) => id === NO_FAULT)
  const runs = tested.find(({ situation }) => situation.id === (hasNoFaultRow ? NO_FAULT : OWN))
  if (!runs || subject.situations.length === 1) return undefined
  return failsToday(linesOf(runs, subject)) ? runs.situation : undefined
}

function failsToday(lines: readonly JudgedLine[]): boolean {
  return lines.some(({ measure, declared, cells: [today] }) => {
    const { reading, value } = today?.distribution.typical ?? {}
    return declared?.class === 'failed' ? Boolean(value) : declared && isSeriousHarm(measure, reading)
  })
}

function toAnswerSituation(subject: TableSubject, row: SituationRow, runs: SituationRuns | undefined): AnswerSituation {
  const { situation, status, sharedWith } = row
  const allLines = runs && situation.id === OWN ? linesOf(runs, subject) : row.lines
  return {
    id: situation.id,
    label: situation.label,
    status,
    ...(sharedWith && { sharedWith }),
    ...(status === 'same' && failsToday(row.lines) && { failsAlike: true }),
    runs: Math.max(0, ...(runs?.runs.map(({ length }) => length) ?? [])),
    lines: allLines.map((line) => toAnswerLine(line, subject.nameOf(line.id), !row.lines.includes(line))),
  }
}

function judgeOption(
  subject: TableSubject,
  rows: readonly SituationRow[],
  column: number,
  isComplete: boolean,
): AnswerVerdict {
  const doubt = subject.doubts[column]
  if (doubt) return { column, doubt }

  function chooseSide(mark: ChangeDirection): AnswerSide {
    const [first, ...others] = rankCandidates(rows, column, mark)
    if (first) return stateLine(first, column, subject.nameOf(first.line.id), others.length)
    return isComplete ? { kind: 'none' } : { kind: 'testing' }
  }
  return { column, gain: chooseSide('better'), cost: chooseSide('worse') }
}

function writeCaption({ hasRandomOrder }: TableSubject, situations: readonly AnswerSituation[]): string {
  const counts = situations.map(({ runs }) => runs).filter((runs) => runs > 0)
  const [least, most] = [Math.min(...counts), Math.max(...counts)]
  if (!(most > 1)) return 'Results of one run.'
  const runs = least === most ? `${most} runs` : `${least} to ${most} runs each`
  return hasRandomOrder
    ? `Typical results of ${runs}, with Kafka’s random order of brokers.`
    : `Typical results of ${runs}.`
}
