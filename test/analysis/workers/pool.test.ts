// The pool, with workers that run in the thread of the test.

import { expect, test, vi } from 'vitest'
import { analyzeRun, withAdvice } from '../../../src/analysis/advice/analyze.ts'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { runScenario, runTrialsHere } from '../../../src/analysis/results/runScenario.ts'
import { trialOf } from '../../../src/analysis/trials/tester.ts'
import { createJobHost } from '../../../src/analysis/workers/jobHost.ts'
import { Pool } from '../../../src/analysis/workers/pool.ts'
import { performWith } from '../../../src/base/runs/trial.ts'
import { variantAlone } from '../../../src/base/scenario/variantWorld.ts'
import { WITHOUT_TABLES } from '../../support/advice.ts'
import { analyzed } from '../../support/results.ts'
import { latestScenario } from '../../support/run.ts'

function poolOf(size: number) {
  const workers = []
  const pool = new Pool((onResponse, onError) => {
    const worker = { onError, responses: 0, isTerminated: false }
    const post = createJobHost((response) => {
      worker.responses++
      queueMicrotask(() => onResponse(structuredClone(response)))
    })
    workers.push(worker)
    return {
      post: (request) => post(structuredClone(request)),
      terminate: () => Object.assign(worker, { isTerminated: true }),
    }
  }, size)
  return { pool, workers }
}

const run = runScenario(latestScenario('leader-cut-off'))
const trial = trialOf(run.model, { scenario: variantAlone(run.scenario, 0) }, { until: 60_000, extend: false }, 1e6)
// The result of a trial with a trace is not kept, so each of these runs.
const manyTrials = new Array(100_000).fill({ ...trial, withTrace: true })
const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))

test('an analysis does not depend on the number of workers', async () => {
  const expected = reportOf(analyzed(run))
  for (const size of [1, 3]) {
    const { pool, workers } = poolOf(size)
    const runTrials = (trials) => pool.runTrials(trials)
    const analysis = await performWith(
      analyzeRun(run, (same) => same),
      runTrials,
    )
    const result = await performWith(withAdvice(analysis, WITHOUT_TABLES), runTrials)
    expect(reportOf(result)).toEqual(expected)
    expect(workers).toHaveLength(size)
  }
})

test('a long job reports progress, holds up no other, and stops when it is canceled', async () => {
  const { pool, workers } = poolOf(1)
  const work = new AbortController()
  const progress = []
  const { result } = pool.start('trials', manyTrials, {
    signal: work.signal,
    onProgress: (done) => progress.push(done),
  })
  expect(await pool.runTrials([trial])).toHaveLength(1)
  await vi.waitFor(() => expect(progress.at(-1)).toBeGreaterThan(0), 10_000)
  work.abort()
  await expect(result).rejects.toThrow(/abort/)
  const { responses } = workers[0]
  await pause(300)
  expect(workers[0].responses).toBe(responses)
})

test('a paused job continues where it was', async () => {
  const { pool, workers } = poolOf(1)
  const task = pool.start('trials', manyTrials.slice(0, 50))
  task.setPaused(true)
  await pause(200)
  expect(workers[0].responses).toBe(0)
  task.setPaused(false)
  expect(await task.result).toHaveLength(50)
})

test('an exception fails its job only', async () => {
  const { pool } = poolOf(1)
  await expect(
    pool.runTrials([{ ...trial, source: 'broken', plan: { ...trial.plan, inputs: [{}] } }]),
  ).rejects.toThrow()
  expect(await pool.runTrials([trial])).toHaveLength(1)
})

test('a worker that stops fails its jobs, and is replaced', async () => {
  const { pool, workers } = poolOf(1)
  const task = pool.start('trials', [trial])
  task.setPaused(true)
  workers[0].onError('Out of memory.')
  await expect(task.result).rejects.toThrow('Out of memory.')
  expect(await pool.runTrials([trial])).toHaveLength(1)
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false])
})

test('a trial that exceeds its events has no measurement', () => {
  const [result] = runTrialsHere([{ ...trial, plan: { ...trial.plan, until: 3_600_000 }, maxEvents: 2000 }])
  expect(result).toEqual({ events: 2048 })
})

test('long work uses the workers that were prepared for it, and starts no other', async () => {
  for (const size of [1, 2, 4]) {
    const { pool, workers } = poolOf(size)
    pool.prepare()
    expect(workers).toHaveLength(1)
    pool.prepare({ isLong: true })
    expect(workers).toHaveLength(size)
    await pool.runTrials(new Array(size).fill(trial), undefined, { isLong: true })
    expect(workers.map(({ responses }) => responses > 0)).toEqual(new Array(size).fill(true))
  }
})

test('in long work, a slow trial holds up no other, and the results keep their order', async () => {
  const trials = Array.from({ length: 9 }, (_, maxEvents) => ({ ...trial, maxEvents }))
  for (const size of [2, 3, 4])
    for (const slow of trials) {
      const finished = []
      const spawn = (onResponse) => ({
        post: async ({ id, input }) => {
          if (input.includes(slow)) await pause(0)
          finished.push(...input)
          onResponse({ kind: 'done', id, value: input.map(({ maxEvents }) => ({ events: maxEvents })) })
        },
        terminate: () => undefined,
      })
      const results = await new Pool(spawn, 1, size).runTrials(trials, undefined, { isLong: true })
      expect(results.map(({ events }) => events)).toEqual([...trials.keys()])
      expect(finished.indexOf(slow)).toBe(trials.length - 1)
    }
})
