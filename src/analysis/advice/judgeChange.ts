// Runs a system with and without a change in one situation, and asks the judge of the table about each measure. So a
// search and the table of its result cannot disagree about what is better or worse.

import { listUsualMeasures } from '../../base/core/measure.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type JudgedLine, judgeLines } from '../answer/lines.ts'
import { CASES_BY_STAGE, type CaseEffort, runColumns } from '../answer/situationRuns.ts'
import { OWN } from '../answer/situations.ts'
import { type Case, Cases } from '../trials/cases.ts'

type Options = Partial<CaseEffort> & {
  /** The cases to take the runs from. By default, they are those of the table. */
  readonly tried?: readonly Case[] | undefined
}

export const listTableCases = (cases: Cases): Case[] => {
  const count = Math.max(...CASES_BY_STAGE)
  return cases.first(count).slice(0, count)
}

/** Returns a line for each measure, with today's cell and that of the change. Undefined if a run reaches a limit. */
export function* judgeChange(
  today: Cases,
  changed: Scenario,
  { tried = listTableCases(today), stages = CASES_BY_STAGE, askedIds = [] }: Options = {},
): Experiment<JudgedLine[] | undefined> {
  const { model, scenario } = today
  const situation = { id: OWN, label: '', scenario }
  const runs = yield* runColumns(
    situation,
    [today, new Cases(model, changed)],
    tried,
    { events: Infinity },
    { stages, askedIds },
  )
  if (runs.runs[0].length < Math.min(tried.length, stages[0])) return undefined
  return judgeLines(runs, listUsualMeasures(labOf(scenario).measures, askedIds))
}
