// The one search for a value. What to set, the review and the configuration check all list their options with the smallest
// change first, and say what an option must achieve.
//
// For example, a shorter session timeout ends the wait for a crashed consumer sooner. The first option does not gain enough.
// The second does, and a healthy group has no problem with it, so it is the result. What it costs in other situations is
// no reason against it, because each timeout has a cost. The table of the result says that (answer/proposal.ts).

import type { Reading } from '../../base/core/measure.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { type Scenario, withWorld } from '../../base/scenario/scenario.ts'
import { classOfMark, type JudgedCell, type JudgedLine } from '../answer/lines.ts'
import type { SituationWorld } from '../results/catalog.ts'
import type { LabModel } from '../results/labModel.ts'
import { isBad } from '../results/measures.ts'
import { findLargeChange } from '../results/outcomes/judge.ts'
import { Cases } from '../trials/cases.ts'
import { faultsOf } from '../trials/faults.ts'
import { judgeChange } from './judgeChange.ts'

/** Returns whether an option passes. */
export type OptionTest<Option> = (option: Option) => Experiment<boolean>

/** An option has the system with its values, as the only variant. */
type Runnable = { readonly scenario: Scenario }

/** Returns the first option that passes all tests. The tests run in their order, so the cheapest should come first. */
export function* findValue<Option>(
  options: Iterable<Option>,
  tests: readonly OptionTest<Option>[],
): Experiment<Option | undefined> {
  function* passesAll(option: Option): Experiment<boolean> {
    for (const test of tests) if (!(yield* test(option))) return false
    return true
  }
  for (const option of options) if (yield* passesAll(option)) return option
  return undefined
}

/** Returns whether a change makes work fail or get lost in more runs than today, or clearly more of it. */
export function addsFailure(line: JudgedLine): boolean {
  const [today, changed] = line.cells
  const isFailure = (reading: Reading | undefined): boolean =>
    reading?.severity === 'failure' || Boolean(line.measure.isLoss && reading?.value)
  if (!today || !changed) return false
  // A wait that has not ended today may yet fail in the same way.
  const failingToday = countRuns(today, (reading) => isFailure(reading) || reading?.atLeast === true)
  if (countRuns(changed, isFailure) > failingToday) return true
  return changed.mark === 'worse' && ['lost', 'failed'].includes(classOfMark(line, 1))
}

/** Returns a test that an option causes no problem in the system without its faults. */
export function keepsHealthy(model: LabModel, system: Scenario): OptionTest<Runnable> {
  const today = new Cases(model, inWorld(system, { faults: [] }))
  return function* ({ scenario }) {
    if (faultsOf(system).length === 0) return true
    const lines = yield* judgeChange(today, inWorld(scenario, { faults: [] }))
    return lines !== undefined && !lines.some((line) => isNew(line, isBad))
  }
}

/**
 * Returns a test that a pause of this length causes nothing new with a shorter timeout, such as a duplicate. A longer wait does
 * not count. The pause is the delay of the catalog that this timeout guards, or else the first freeze of a process.
 */
export function outlastsPause(
  model: LabModel,
  system: Scenario,
  lengthMs: number,
  timeoutId = '',
): OptionTest<Runnable> {
  const delays = model.catalog?.(system).entries.filter(({ usual }) => usual.lengthMs !== undefined) ?? []
  const pauses = delays.map((entry) => ({ entry, world: entry.worldFor({ ...entry.usual, lengthMs }) }))
  const pause =
    pauses.find(({ entry }) => entry.guards?.includes(timeoutId)) ??
    pauses.find(({ world }) => world.faults.at(0)?.kind === 'pause')
  return function* ({ scenario }) {
    if (!pause) return true
    const today = new Cases(model, inWorld(system, pause.world))
    const lines = yield* judgeChange(today, inWorld(scenario, pause.world), { tried: today.first(1) })
    const occurs = (reading: Reading | undefined): boolean => Boolean(reading?.value)
    return lines !== undefined && !lines.some((line) => line.measure.unit === 'count' && isNew(line, occurs))
  }
}

const inWorld = (scenario: Scenario, world: SituationWorld): Scenario =>
  withWorld({ ...scenario, until: 'auto' }, world)

type ReadingTest = (reading: Reading | undefined) => boolean

const countRuns = ({ distribution }: JudgedCell, test: ReadingTest): number =>
  distribution.runs.filter(({ reading }) => test(reading)).length

/** Returns whether only runs with the change have a harm, and the worst of them is clearly worse than today's. */
function isNew({ measure, cells: [today, changed] }: JudgedLine, isHarm: ReadingTest): boolean {
  if (!today || !changed || countRuns(today, isHarm) > 0 || countRuns(changed, isHarm) === 0) return false
  const [was, is] = [today, changed].map(({ distribution }) => distribution.runs.at(measure.better === 'less' ? -1 : 0))
  return findLargeChange(measure, was?.reading, is?.reading) === 'worse'
}
