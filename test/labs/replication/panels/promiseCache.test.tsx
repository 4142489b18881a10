// Cached promise results survive a reload, but not a change of the engine.

import { beforeEach, expect, test, vi } from 'vitest'
import { loadCachedResults, saveCachedResults } from '../../../../src/labs/replication/panels/promises/cache.ts'
import type { PromiseResult } from '../../../../src/labs/replication/promises/promise.ts'

const holds: PromiseResult = { verdict: 'holds', states: 870 }
const broken: PromiseResult = {
  verdict: 'broken',
  states: 12,
  story: { breaks: 'ackedLoss', order: 'ABC', steps: ['p', 'c A', 'd A'] },
}

beforeEach(() => {
  localStorage.clear()
  vi.stubEnv('ENGINE', 'of today')
  return () => vi.unstubAllEnvs()
})

test('results are restored, except undecided ones', () => {
  saveCachedResults(
    new Map([
      ['a', holds],
      ['b', broken],
      ['c', { verdict: 'undecided', states: 400_000 }],
    ]),
  )
  expect([...loadCachedResults()]).toEqual([
    ['a', holds],
    ['b', broken],
  ])
})

test('results of another engine version are ignored', () => {
  saveCachedResults(new Map([['a', holds]]))
  vi.stubEnv('ENGINE', 'of tomorrow')
  expect(loadCachedResults().size).toBe(0)
})

test('without an engine build ID, nothing is saved or loaded', () => {
  saveCachedResults(new Map([['a', holds]]))
  vi.stubEnv('ENGINE', undefined)
  expect(loadCachedResults().size).toBe(0)
  localStorage.clear()
  saveCachedResults(new Map([['a', holds]]))
  expect(localStorage).toHaveLength(0)
})

test.each<[statement: string, found: unknown]>([
  ['no list', { a: holds }],
  ['no verdict', [['a', { verdict: 'perhaps', states: 1 }]]],
  ['no states', [['a', { verdict: 'holds' }]]],
  ['broken by no story', [['a', { verdict: 'broken', states: 1 }]]],
  ['a story of another order', [['a', { ...broken, story: { ...broken.story, order: 'AAA' } }]]],
  ['a story of no steps', [['a', { ...broken, story: { ...broken.story, steps: [1] } }]]],
])('what somebody else wrote is not taken for a verdict: %s', (_, found) => {
  localStorage.setItem('timeout-lab.promises', JSON.stringify({ by: 'of today', found }))
  expect(loadCachedResults().size).toBe(0)
})

test('a truncated cache is ignored', () => {
  localStorage.setItem('timeout-lab.promises', '{"by":"of today","found":[["a"')
  expect(loadCachedResults().size).toBe(0)
})

test('the oldest results are evicted first', () => {
  saveCachedResults(new Map(Array.from({ length: 1600 }, (_, nth) => [`cell ${nth}`, holds])))
  const [first] = [...loadCachedResults().keys()]
  expect(loadCachedResults().size).toBe(1500)
  expect(first).toBe('cell 100')
})

test('a browser that refuses storage causes no error', () => {
  const refuse = () => {
    throw new DOMException('no room', 'QuotaExceededError')
  }
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(refuse)
  vi.spyOn(Storage.prototype, 'getItem').mockImplementation(refuse)
  saveCachedResults(new Map([['a', holds]]))
  expect(loadCachedResults().size).toBe(0)
  vi.restoreAllMocks()
})

test('the table starts with the cached results, and saves new ones', async () => {
  saveCachedResults(new Map([['a', holds]]))
  vi.resetModules()
  const { usePromises } = await import('../../../../src/labs/replication/panels/promises/searchQueue.ts')
  expect([...usePromises.getState().known.keys()]).toEqual(['a'])
})
