import { expect, test, vi } from 'vitest'
import { createWorkerClient, type WorkerPort, type WorkerRequest } from '../../../src/analysis/workers/client.ts'

test('after a failure, 2 quick requests share 1 new worker', () => {
  const running = new Set<WorkerPort>()
  const client = createWorkerClient(vi.fn(), () => {
    const terminate = (): void => void running.delete(port)
    const port: WorkerPort = { postMessage: vi.fn(), terminate, onmessage: null, onerror: null, onmessageerror: null }
    running.add(port)
    return port
  })
  for (const port of running) port.onerror?.call(port as Worker, { message: '' } as ErrorEvent)
  for (const id of [1, 2]) client.send({ kind: 'run', id } as WorkerRequest)
  expect(running.size).toBe(1)
  client.close()
  expect(running.size).toBe(0)
})
