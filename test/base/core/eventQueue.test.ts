import fc from 'fast-check'
import { expect, test } from 'vitest'
import { EventQueue } from '../../../src/base/core/engine/eventQueue.ts'

test('entries are ordered by time, rank, key and insertion', () => {
  const entry = fc.record({ at: fc.nat(5), rank: fc.nat(3), key: fc.nat(2) })
  fc.assert(
    fc.property(fc.array(entry, { maxLength: 600 }), (entries) => {
      const queue = new EventQueue()
      entries.forEach(({ at, rank, key }, i) => queue.push(at, rank, key, 0, i, 0, -1))
      const taken: number[] = []
      while (queue.size > 0) {
        queue.take()
        taken.push(queue.a)
      }
      const sorted = entries
        .map((e, i) => ({ ...e, i }))
        .sort((a, b) => a.at - b.at || a.rank - b.rank || a.key - b.key || a.i - b.i)
      expect(taken).toEqual(sorted.map(({ i }) => i))
    }),
  )
})

test('the order holds for near and far entries that are added between removals', () => {
  const step = fc.record({ delay: fc.constantFrom(0, 1, 50, 51, 100), rank: fc.nat(2), takes: fc.boolean() })
  fc.assert(
    fc.property(fc.array(step, { maxLength: 300, size: 'max' }), (steps) => {
      const queue = new EventQueue()
      const waiting = []
      steps.forEach(({ delay, rank, takes }, i) => {
        waiting.push([queue.at + delay, rank, i])
        queue.push(queue.at + delay, rank, 0, 0, i, 0, -1)
        if (!takes) return
        const next = [queue.next(), queue.nextRank()]
        queue.take()
        expect([...next, queue.a]).toEqual(waiting.sort((a, b) => a[0] - b[0] || a[1] - b[1]).shift())
      })
    }),
  )
})

test('reused slots do not mix their contents', () => {
  const queue = new EventQueue()
  for (let round = 0; round < 1_000; round++) {
    queue.push(round, 0, 0, 1, round, -round, round + 7)
    queue.push(round, 1, 0, 2, round, round, -1)
    queue.take()
    expect([queue.kind, queue.a, queue.b, queue.cause]).toEqual([1, round, 0 - round, round + 7])
    queue.take()
    expect(queue.kind).toBe(2)
  }
  expect(queue.next()).toBe(Number.POSITIVE_INFINITY)
})
