// The note about a leader that counts as available, although no majority fetches from it.

import { expect, test } from 'vitest'
import { fromLink, run } from '../../../src/entry/library/index.ts'

const cutOff = fromLink('#c1.cutoff.3')
const withEnd = (until) => cutOff.world.faults.map((fault) => ({ ...fault, until }))
const runWith = (faults) => run({ ...cutOff, world: { ...cutOff.world, latency: 100, faults } })

test('a leader whose links return counts at once, and a caveat says that it can commit nothing', () => {
  const { variants, caveats } = runWith(withEnd(3000))
  expect(variants.map(({ measures }) => measures.leaderless.value)).toEqual([3976, 3100])
  expect(caveats).toEqual([
    '4 s fetch timeout: n1 counts as the leader again from 3000 ms, but no majority fetches from it for 1300 ms. It can commit nothing in that time.',
  ])
})

test.each([
  ['its links never return', withEnd(undefined)],
  ['it is replaced before its links return', withEnd(9000)],
  ['its followers fetch right after its pause', [{ kind: 'pause', node: 0, at: 1000, until: 1800 }]],
])('there is no such caveat if %s', (_, faults) =>
  expect(JSON.stringify(runWith(faults))).not.toContain('no majority fetches'),
)
