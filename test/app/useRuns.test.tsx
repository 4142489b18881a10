import { act, renderHook } from '@testing-library/react'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { useRuns } from '../../src/app/frame/useRuns.ts'
import { prepareRuns, resumeRuns, slowPictureRun } from '../../src/app/state/pictureRuns.ts'
import { setSeed } from '../../src/base/scenario/edit/edit.ts'
import { firstPresetOf } from '../../src/base/scenario/findPreset.ts'
import { replyTo } from '../support/worker.ts'
import '../support/page.ts'

/** The requests that the worker has got. It responds only to `respond`. */
let requests = []
let worker: BusyWorker

class BusyWorker {
  postMessage(request) {
    worker = this
    requests.push(request)
  }

  terminate() {
    this.onmessage = undefined
  }
}

const settle = () => act(() => new Promise((resolve) => setTimeout(resolve)))

async function respond(response = replyTo(requests.at(-1))) {
  worker.onmessage({ data: response })
  await settle()
}

beforeEach(() => {
  requests = []
  vi.stubGlobal('Worker', BusyWorker)
  prepareRuns().close()
})

afterEach(() => {
  prepareRuns().close()
  vi.unstubAllGlobals()
})

const requestsFor = (...seeds) => seeds.map((seed) => ({ scenario: setSeed(firstPresetOf('client').scenario, seed) }))
const seedsOf = ({ current }) => current.runs?.map(({ run }) => run.scenario.seed)

async function pictureOf(...seeds) {
  const hook = renderHook(useRuns, { initialProps: requestsFor(...seeds) })
  await settle()
  return hook
}

test('with a busy worker, 20 edits run only the first and the last, and a return needs no run', async () => {
  const { result, rerender } = await pictureOf(101)
  for (let seed = 102; seed <= 120; seed++) rerender(requestsFor(seed))
  await respond()
  expect([seedsOf(result), result.current.isCurrent]).toEqual([[101], false])
  await respond()
  expect([seedsOf(result), result.current.isCurrent]).toEqual([[120], true])
  rerender(requestsFor(101))
  expect([seedsOf(result), requests.length]).toEqual([[101], 2])
})

test('the runs of a picture arrive together, and one that is closed holds up no other', async () => {
  const closed = await pictureOf(201)
  const { result } = await pictureOf(202, 203)
  closed.unmount()
  await settle()
  await respond(replyTo(requests[0]))
  await respond()
  expect(seedsOf(result)).toBeUndefined()
  await respond()
  expect(seedsOf(result)).toEqual([202, 203])
})

test('a stopped run can be started again, and a crash lasts until the next run', async () => {
  const { result, rerender } = await pictureOf(301)
  slowPictureRun.stop()
  resumeRuns()
  await respond({ kind: 'crashed', id: requests[1].id, message: 'no memory', at: 0 })
  expect(result.current.error).toBe('no memory')
  rerender(requestsFor(302))
  await settle()
  await respond()
  expect([seedsOf(result), result.current.error]).toEqual([[302], undefined])
})
