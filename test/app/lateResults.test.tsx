import { expect, test } from 'vitest'
import { cancelGesture, edit } from '../../src/app/state/edits.ts'
import { startWorker } from '../../src/app/state/run.ts'
import { setWorld } from '../../src/base/scenario/edit/edit.ts'
import { openLab, shown } from '../support/page.ts'
import { replyTo } from '../support/worker.ts'

/** Drags the latency to 11 and 12. Returns a function per request that delivers its result. */
function dragWithSlowWorker() {
  const deliveries: (() => void)[] = []
  openLab()
  startWorker((onReply) => ({
    send: (request) => void deliveries.push(() => onReply(replyTo(request))),
    close: () => undefined,
  }))
  for (const latency of [11, 12]) edit((scenario) => setWorld(scenario, { latency }), { kind: 'drag', id: 'latency' })
  return deliveries
}

test('the picture follows a drag that is faster than its runs', () => {
  const latencies = dragWithSlowWorker().map((deliver) => {
    deliver()
    return shown().scenario.world.latency
  })
  expect(latencies).toEqual([11, 12])
})

test.each([
  ['is canceled', () => cancelGesture({ kind: 'drag', id: 'latency' })],
  [
    'is followed by another edit',
    () => edit((scenario) => setWorld(scenario, { latency: 13 }), { kind: 'typing', id: 'field' }),
  ],
])('a late result is not shown if its drag %s', (_, act) => {
  const [deliver] = dragWithSlowWorker()
  const before = shown()
  act()
  deliver()
  expect(shown()).toBe(before)
})
