// A leader that can be reached again works only when a majority fetches from it.

import { expect, test } from 'vitest'
import { fromLink, run } from '../../../src/entry/library/index.ts'

const cutOff = fromLink('#c1.cutoff.3')
const cutUntil = (until) => cutOff.world.faults.map((fault) => ({ ...fault, until }))
const pauseUntil = (until) => [{ kind: 'pause', node: 0, at: 500, until }]

// The variants have fetch timeouts of 2 s and 4 s. The latency is 10 ms, and the request timeout is 2 s.
test.each([
  ['its links never return', cutUntil(undefined), [3436, 5436]],
  ['its links return, but its followers replace it before they fetch again', cutUntil(3000), [3436, 3120]],
  ['its links return just before it is replaced', cutUntil(3900), [3436, 5184]],
  ['its links return before the fetch timeout, but TCP’s next attempt comes after it', cutUntil(1900), [3204, 2120]],
  ['its followers fetch right after its freeze', pauseUntil(1300), [800, 800]],
])('the time without a leader lasts until something can be committed if %s', (_, faults, expected) => {
  const { variants, caveats } = run({ ...cutOff, world: { ...cutOff.world, faults } })
  expect(variants.map(({ measures }) => measures.leaderless.value)).toEqual(expected)
  expect(JSON.stringify(caveats ?? [])).not.toContain('commit')
})
