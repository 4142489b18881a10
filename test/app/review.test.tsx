import { afterEach, expect, test, vi } from 'vitest'
import { bandOf } from '../../src/analysis/review/rowPicture.ts'
import { pool } from '../../src/analysis/workers/pagePool.ts'
import { openRun } from '../../src/app/review/openRun.ts'
import { closeBandRuns, requestBands } from '../../src/app/review/picture/bandRuns.ts'
import { navigateToScenario } from '../../src/app/state/addressBar.ts'
import { edit } from '../../src/app/state/edits.ts'
import { followSystem, useReview } from '../../src/app/state/review.ts'
import { appState, isReview } from '../../src/app/state/state.ts'
import { goToLab, goToReview } from '../../src/app/state/switchLab.ts'
import { undo } from '../../src/app/state/undo.ts'
import { changeView } from '../../src/app/state/view/changeView.ts'
import { setNodeCount, setSeed, setTitle } from '../../src/base/scenario/edit/edit.ts'
import { firstPresetOf } from '../../src/base/scenario/findPreset.ts'
import { checkFewCases } from '../support/fewCases.ts'
import { currentScenario, openLab } from '../support/page.ts'
import { smallReview } from '../support/smallReview.ts'

checkFewCases()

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

test('an edited scenario becomes the system once, and a run of the review never does', async () => {
  holdTrials()
  openLab(firstPresetOf('failover').scenario)
  edit((scenario) => setNodeCount(scenario, 4))
  await goToReview()
  const stop = followSystem()
  expect(currentScenario().world.nodes).toHaveLength(4)
  edit((system) => setTitle(system, 'Orders'))
  await goToLab('failover')
  await goToReview()
  expect(currentScenario().title).toBe('Orders')
  const system = currentScenario()
  openRun(useReview.getState().review.variants[0].rows[1].scenario)
  await goToReview()
  expect(currentScenario()).toEqual(system)
  stop()
})

test('an edit cancels the trials, and undo continues with the same batch', async () => {
  const { calls } = holdTrials().mock
  openLab()
  // The page keeps the reviews of earlier tests, so this one has seeds of its own.
  await navigateToScenario(setSeed(smallReview, 7001))
  const stop = followSystem()
  changeView({ row: 'broker-crashes' })
  expect(calls).toHaveLength(1)
  edit((system) => setSeed(system, 7002))
  expect(calls.map(([, signal]) => signal.aborted)).toEqual([true, false])
  undo()
  expect(calls[2][0].map((trial, n) => trial === calls[0][0][n])).toEqual(calls[0][0].map(() => true))
  stop()
})

test('each row’s picture is run in the lab’s worker, and a late one does not replace the lab’s run', async () => {
  holdTrials()
  const { requests } = openLab()
  await navigateToScenario(smallReview)
  const stop = followSystem()
  const bands = useReview.getState().review.variants[0].rows.map((row) => bandOf('Today', row, 'outage'))
  const report = vi.fn()
  requestBands({ subject: 'all', bands, report })
  expect(report.mock.calls[0][0].bands.map(({ run }) => run.scenario)).toEqual(bands.map(({ scenario }) => scenario))
  expect([requests.length, appState().run]).toEqual([1 + bands.length, undefined])
  closeBandRuns()
  openRun(bands[0].scenario)
  requestBands({ subject: 'late', bands, report })
  expect([requests.at(-1).trial, report.mock.calls.length]).toEqual([undefined, 1])
  closeBandRuns()
  stop()
})
