import { expect, test, vi } from 'vitest'
import {
  createWorkerClient,
  type WorkerPort,
  type WorkerRequest,
  type WorkerResponse,
} from '../../src/analysis/workers/client.ts'
import { compilePlan } from '../../src/base/runs/plan.ts'
import { firstRevision } from '../support/firstPreset.ts'
import { modelOf } from '../support/run.ts'

/** Fake workers that only record the messages they receive. */
function fakeWorkers() {
  const made: (WorkerPort & { readonly received: unknown[]; ended: boolean })[] = []
  const fresh = (): WorkerPort => {
    const port = {
      received: [] as unknown[],
      ended: false,
      onmessage: null,
      onerror: null,
      onmessageerror: null,
      postMessage(message: unknown) {
        this.received.push(message)
      },
      terminate() {
        this.ended = true
      },
    }
    made.push(port)
    return port
  }
  return { made, fresh }
}

const request = (id: number): WorkerRequest => ({
  kind: 'run',
  id,
  plan: compilePlan(modelOf(firstRevision.scenario), firstRevision.scenario),
})

test('a crashed worker is replaced, and the failed request is reported', () => {
  const { made, fresh } = fakeWorkers()
  const replies: WorkerResponse[] = []
  const client = createWorkerClient((reply) => replies.push(reply), fresh)
  client.send(request(7))
  made[0]?.onerror?.call(made[0] as unknown as Worker, { message: 'out of memory' } as ErrorEvent)
  expect(replies).toEqual([{ kind: 'crashed', id: 7, message: 'out of memory', at: 0 }])
  expect(made[0]?.ended).toBe(true)
  client.send(request(8))
  expect(made[1]?.received).toEqual([request(8)])
})

test('one worker handles all requests', () => {
  const { made, fresh } = fakeWorkers()
  const client = createWorkerClient(() => undefined, fresh)
  for (const id of [1, 2, 3]) client.send(request(id))
  expect(made).toHaveLength(1)
  expect(made[0]?.received).toHaveLength(3)
  client.close()
  expect(made[0]?.ended).toBe(true)
})

test('a worker that keeps failing to load is restarted only once per request', () => {
  const { made, fresh } = fakeWorkers()
  const client = createWorkerClient(() => undefined, fresh)
  const crash = () => made.at(-1)?.onerror?.call(made.at(-1) as unknown as Worker, { message: '' } as ErrorEvent)
  crash()
  expect(made).toHaveLength(1)
  client.send(request(1))
  crash()
  expect(made).toHaveLength(2)
  client.close()
})

test('a worker that does not respond for an hour goes on', () => {
  vi.useFakeTimers()
  const { made, fresh } = fakeWorkers()
  const replies: WorkerResponse[] = []
  const client = createWorkerClient((reply) => replies.push(reply), fresh)
  client.send(request(3))
  vi.advanceTimersByTime(3_600_000)
  expect(replies).toEqual([])
  expect(made).toMatchObject([{ ended: false }])
  client.close()
  vi.useRealTimers()
})

test.each([
  ['a large run is repeated once', 4000, 2000, ['run', 'warm up', 'run']],
  ['a small run is not repeated', 400, 2000, ['run', 'run']],
  ['an early edit cancels it', 4000, 900, ['run', 'run']],
  ['the picture of a review is not repeated', 4000, 2000, ['run', 'run'], { trial: {} }],
])('warm-up: %s', (_, eventCount, pause, kinds, more = {}) => {
  vi.useFakeTimers()
  const { made, fresh } = fakeWorkers()
  const client = createWorkerClient(() => undefined, fresh)
  for (const id of [1, 2]) {
    client.send({ ...request(id), ...more })
    const data = { kind: 'ran', id, outcome: { traces: [{ eventCount }] } }
    made[0].onmessage?.call(made[0] as unknown as Worker, { data } as MessageEvent)
    vi.advanceTimersByTime(pause)
  }
  expect(made[0].received).toMatchObject(kinds.map((kind) => ({ kind })))
  client.close()
  vi.useRealTimers()
})
