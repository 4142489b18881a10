import { expect, test, vi } from 'vitest'
import { defaultPreset } from '../../src/labs/client/presets/connections.ts'
import { runInputsOf } from '../../src/scenario/compile.ts'
import {
  createWorkerClient,
  type WorkerPort,
  type WorkerRequest,
  type WorkerResponse,
} from '../../src/worker/client.ts'

/** Fake workers that only record the messages they receive. */
function stand() {
  const made: (WorkerPort & { readonly told: unknown[]; ended: boolean })[] = []
  const fresh = (): WorkerPort => {
    const port = {
      told: [] as unknown[],
      ended: false,
      onmessage: null,
      onerror: null,
      onmessageerror: null,
      postMessage(message: unknown) {
        this.told.push(message)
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

const question = (id: number): WorkerRequest => ({
  kind: 'run',
  lab: 'client',
  id,
  orders: runInputsOf(defaultPreset.scenario),
})

test('a worker that dies is replaced at once, and the page is told which question it died of', () => {
  const { made, fresh } = stand()
  const replies: WorkerResponse[] = []
  const client = createWorkerClient((reply) => replies.push(reply), fresh)
  client.ask(question(7))
  made[0]?.onerror?.call(made[0] as unknown as Worker, { message: 'out of memory' } as ErrorEvent)
  expect(replies).toEqual([{ kind: 'crashed', id: 7, message: 'out of memory', at: 0 }])
  expect(made[0]?.ended).toBe(true)
  client.ask(question(8))
  expect(made[1]?.told).toEqual([question(8)])
})

test('one worker answers all questions of a page', () => {
  const { made, fresh } = stand()
  const client = createWorkerClient(() => undefined, fresh)
  for (const id of [1, 2, 3]) client.ask(question(id))
  expect(made).toHaveLength(1)
  expect(made[0]?.told).toHaveLength(3)
  client.close()
  expect(made[0]?.ended).toBe(true)
})

test('a worker whose script does not arrive is not started without end, but once more for each question', () => {
  const { made, fresh } = stand()
  const client = createWorkerClient(() => undefined, fresh)
  const die = () => made.at(-1)?.onerror?.call(made.at(-1) as unknown as Worker, { message: '' } as ErrorEvent)
  for (let i = 0; i < 5; i++) die()
  expect(made).toHaveLength(3)
  client.ask(question(1))
  expect(made).toHaveLength(4)
  die()
  expect(made).toHaveLength(4)
  client.close()
})

test('a worker that says nothing for long is replaced, and the page is told', () => {
  vi.useFakeTimers()
  const { made, fresh } = stand()
  const replies: WorkerResponse[] = []
  const client = createWorkerClient((reply) => replies.push(reply), fresh)
  client.ask(question(3))
  vi.advanceTimersByTime(60_000)
  expect(replies).toEqual([{ kind: 'crashed', id: 3, message: 'The worker does not answer.', at: 0 }])
  expect(made).toHaveLength(2)
  client.close()
  vi.useRealTimers()
})
