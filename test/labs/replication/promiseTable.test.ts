// Each cell of the promise table is a valid scenario, and each counterexample replays to the outcome that it claims.

import { expect, test } from 'vitest'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { type Counterexample, checkPromise } from '../../../src/labs/replication/promises/promise.ts'
import { counterexampleScenario } from '../../../src/labs/replication/promises/scenario.ts'
import {
  cellSpec,
  cellsOf,
  defaultOverrides,
  type PromiseCell,
  promiseRows,
} from '../../../src/labs/replication/promises/table.ts'
import { replicationBehaviors } from '../../../src/simulation/replication/input/behavior.ts'
import {
  effectiveBehavior,
  historyClasses,
  type PartitionInput,
  type PartitionWorld,
} from '../../../src/simulation/replication/input/world.ts'
import { snapshotsOf } from '../../../src/simulation/replication/snapshots.ts'
import { runInputOf } from '../../support/run.ts'

const cells = promiseRows.flatMap(cellsOf).filter(({ impossible }) => impossible === undefined)
const named = cells.map((cell) => [`${cell.row.name}, ${cell.column.name}`, cell] as const)

const told = (cell: PromiseCell, { order, steps }: Pick<Counterexample, 'order' | 'steps'>): Scenario =>
  counterexampleScenario({ ...cell, order, steps, title: 'a story' })

function worldOf(scenario: Scenario): PartitionWorld {
  const input = runInputOf(scenario, 0) as PartitionInput
  return input.partition
}

test.each(named)('%s: its scenario has the behavior and settings of the cell', (_, cell) => {
  const scenario = told(cell, { order: 'BCA', steps: ['p', 'f B', 'c A[h=0]'] })
  const parsed = parse(scenario)
  expect(parsed).toEqual({ scenario })
  const { question, steps } = worldOf(scenario)
  expect(steps).toHaveLength(3)
  expect(question.order).toBe('BCA')
  expect(effectiveBehavior(question)).toEqual(replicationBehaviors[cell.column.variant])
  const { 'replica.lag.max.messages': lagMax, ...config } = question.config
  const { 'replica.lag.max.messages': asked, ...others } = cell.row.config
  expect(config).toEqual(others)
  if (asked !== undefined) expect(lagMax).toBe(asked)
  else expect(lagMax ?? 4000).toBe(4000)
})

/** The fast history classes. The recorded results cover the cells of the others. */
const quick = historyClasses.filter(({ name }) => ['H1', 'H2'].includes(name))

test.each(named)('%s: its counterexamples break the promise at their last step', (_, cell) => {
  for (const history of quick) {
    const question = cellSpec(cell.row, cell.column, history, defaultOverrides)
    const check = checkPromise({ question, requirement: history.requirement, statesMax: 400_000 })
    let step = check.next()
    for (; !step.done; step = check.next()) expect(step.value.states).toBeLessThan(400_000)
    const { verdict, story } = step.value
    expect(verdict === 'broken').toBe(story !== undefined)
    if (!story) continue
    const { question: played, steps } = worldOf(told(cell, story))
    const moments = snapshotsOf(played, steps)
    expect(moments.map(({ skipped }) => skipped).filter((why) => why !== undefined)).toEqual([])
    expect(moments.map(({ verdict: of }) => of[story.breaks]).indexOf(true)).toBe(story.steps.length)
  }
})
