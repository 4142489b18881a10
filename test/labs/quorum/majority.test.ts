// The explanations of a quorum that ends without a majority.

import { expect, test } from 'vitest'
import { writtenExplanationOf } from '../../../src/analysis/results/explanations/written.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { runOf } from '../../support/run.ts'

const stop = (node, at) => ({ kind: 'stop', node, at })
const twoStop = [stop(0, 1000), stop(1, 1000)]
const LACK = 'A leader needs 2 of the 3 controllers, but only one is running.'

// biome-ignore format: one line a case
test.each([
  ['nobody replaces the only voter', 1, '4.4', [stop(0, 1000)], 'There is only one controller, so nobody can take over. The quorum cannot commit records until that controller is the leader again.'],
  ['elections fail without pre-vote', 3, '3.9', twoStop, `${LACK} The controllers do not ask each other first (no pre-vote), so they keep holding elections that nobody can win.`],
  ['no election starts with pre-vote', 3, '4.4', twoStop, `${LACK} A controller first needs a majority to agree to an election (pre-vote), so the election never starts.`],
])('%s', (_, nodes, kafka, faults, text) => {
  const { scenario } = fromValue({ lab: 'quorum', until: 8000, world: { nodes, faults }, variants: [{ kafka }] })
  expect(writtenExplanationOf(runOf(scenario), 0, 'elections')?.text).toBe(text)
})
