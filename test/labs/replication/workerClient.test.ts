// What the replication worker reports when it stops.

import { expect, test, vi } from 'vitest'
import { startPartitionWorker } from '../../../src/labs/replication/worker/client.ts'
import type { PartitionResponse } from '../../../src/labs/replication/worker/messages.ts'

class StubWorker {
  static last: StubWorker
  onmessage: (event: object) => void = () => undefined
  onerror: (event: object) => void = () => undefined
  constructor() {
    StubWorker.last = this
  }
  postMessage(): void {}
  terminate(): void {}
}

function stopped(first?: PartitionResponse): string {
  vi.stubGlobal('Worker', StubWorker)
  const replies: PartitionResponse[] = []
  startPartitionWorker((reply) => replies.push(reply))
  if (first) StubWorker.last.onmessage({ data: first })
  StubWorker.last.onerror({})
  vi.unstubAllGlobals()
  const last = replies.at(-1)
  return last?.kind === 'failed' ? last.message : ''
}

test('a worker that did not start reports a load error', () => {
  expect(stopped()).toContain('The worker’s script could not be loaded. Check your network connection.')
  expect(stopped()).not.toContain('memory')
})

test('a worker that stopped may have run out of memory', () => {
  expect(
    stopped({ kind: 'progress', id: 1, progress: { states: 1, transitions: 0, depth: 0, frontier: 1 } }),
  ).toContain('The worker stopped. It may have run out of memory.')
})
