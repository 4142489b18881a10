import { expect, test } from 'vitest'
import { readLinkedBaseline, writeBaselineText } from '../../../src/base/scenario/link/was.ts'
import { parse } from '../../../src/entry/library/index.ts'

test('the scenario before the edits has no name that the user has replaced or removed', () => {
  const named = (names, latency) =>
    parse({ lab: 'client', world: { latency, nodes: names.map((name) => ({ name })) }, variants: [{ name: names[0] }] })
  const shared = named(['a', 'b'], 9)
  const was = writeBaselineText(named(['private-a', 'private-b', 'private-c'], 7), shared)
  expect(was).not.toContain('private')
  const { latency, nodes } = readLinkedBaseline({ ...shared, view: { was } }).world
  expect([latency, nodes.length]).toEqual([7, 3])
})

test.each(['client', 'failover', 'quorum', 'groups'])('in %s, it keeps the nodes that were removed', (lab) => {
  const [before, after] = [5, 3].map((nodes) => parse({ lab, world: { nodes, latency: 7 } }))
  expect(readLinkedBaseline({ ...after, view: { was: writeBaselineText(before, after) } }).world).toEqual(before.world)
})
