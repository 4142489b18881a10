import { afterEach, expect, test, vi } from 'vitest'
import { pool } from '../../../../src/analysis/workers/pagePool.ts'
import { navigateToScenario } from '../../../../src/app/state/addressBar.ts'
import { edit } from '../../../../src/app/state/edits.ts'
import { goToReview } from '../../../../src/app/state/goToReview.ts'
import { appState, isReview } from '../../../../src/app/state/state.ts'
import { goToLab } from '../../../../src/app/state/switchLab.ts'
import { undo } from '../../../../src/app/state/undo.ts'
import { changeView } from '../../../../src/app/state/view/changeView.ts'
import { setNodeCount, setSeed, setTitle } from '../../../../src/base/scenario/edit/edit.ts'
import { firstPresetOf } from '../../../../src/base/scenario/findPreset.ts'
import { exampleOf, withoutExample } from '../../../../src/tools/review/example.ts'
import { labReviewOf, withFailureLength } from '../../../../src/tools/review/failures.ts'
import { openRun } from '../../../../src/tools/review/screen/openRun.ts'
import { findOfferedScenario, takeOver } from '../../../../src/tools/review/screen/state/chooseSystem.ts'
import { followSystem, useReview } from '../../../../src/tools/review/screen/state/review.ts'
import { currentScenario, openLab } from '../../../support/page.ts'
import { SMALL_BUDGET } from '../../../support/smallBudget.ts'
import { smallReview } from '../../../support/smallReview.ts'

afterEach(() => vi.restoreAllMocks())

/** The pool never responds. */
const holdTrials = () => vi.spyOn(pool, 'runTrials').mockReturnValue(new Promise(() => undefined))

test('a review sends no run to the lab’s worker, and undo returns to the lab', async () => {
  const { requests } = openLab()
  await goToReview()
  expect([isReview(appState()), appState().run, requests.length]).toEqual([true, undefined, 1])
  undo()
  expect([isReview(appState()), appState().run.scenario.lab]).toEqual([false, 'client'])
})

test('an edited scenario is offered as the system once, and a run of the review never is', async () => {
  holdTrials()
  openLab()
  await navigateToScenario(setTitle(smallReview, 'Payments'))
  const stop = followSystem(SMALL_BUDGET)
  await navigateToScenario(firstPresetOf('failover').scenario)
  edit((scenario) => setNodeCount(scenario, 4))
  await goToReview()
  expect(currentScenario().title).toBe('Payments')
  await navigateToScenario(takeOver(findOfferedScenario()))
  expect(currentScenario().world.nodes).toHaveLength(4)
  edit((system) => setTitle(system, 'Orders'))
  await goToLab('failover')
  await goToReview()
  expect(currentScenario().title).toBe('Orders')
  const system = currentScenario()
  openRun(useReview.getState().review.variants[0].failures[1].scenario)
  await goToReview()
  expect([currentScenario(), findOfferedScenario()]).toEqual([system, undefined])
  stop()
})

test('an edit cancels the trials, and undo continues with the same batch', async () => {
  const { calls } = holdTrials().mock
  openLab()
  // The page keeps the reviews of earlier tests, so this one has seeds of its own.
  await navigateToScenario(setSeed(smallReview, 7001))
  const stop = followSystem(SMALL_BUDGET)
  changeView({ row: 'broker-crashes' })
  expect(calls).toHaveLength(1)
  edit((system) => setSeed(system, 7002))
  expect(calls.map(([, signal]) => signal.aborted)).toEqual([true, false])
  undo()
  expect(calls[2][0].map((trial, n) => trial === calls[0][0][n])).toEqual(calls[0][0].map(() => true))
  stop()
})

test('the example opens with its draft, which a new length keeps and other settings do not', async () => {
  holdTrials()
  openLab()
  await navigateToScenario(setSeed(exampleOf(labReviewOf(smallReview)), 7003))
  const stop = followSystem(SMALL_BUDGET)
  const variant = () => useReview.getState().review.variants[0]
  const draft = { isDraft: true, proposal: [{ id: 'delivery.timeout.ms', value: 60_000 }] }
  expect(variant().changes).toMatchObject(draft)
  edit((system) => withFailureLength(system, variant().failures[1].failure, 20_000))
  expect(variant().changes).toMatchObject(draft)
  edit(withoutExample)
  expect(variant().changes).toBeUndefined()
  stop()
})
