import { expect, test } from 'vitest'
import { parse } from '../../../src/entry/library/index.ts'
import { STEP_MS } from '../../../src/simulation/replication/input/world.ts'
import { clusterIn } from '../../support/cardLaws.ts'

function cardsAfter(steps, count = steps.length) {
  const world = { workload: { schedule: steps.join('; ') } }
  const { nodes } = clusterIn(
    parse(JSON.stringify({ lab: 'replication', world, variants: [{ config: { acks: '1' } }] })),
  )
  return Object.fromEntries(nodes.map((node) => [node.name, node.cardAt(count * STEP_MS)]))
}

const marksOn = ({ sections }) => sections[0].rows.flatMap(({ outdated }) => [outdated].flat()[0] ?? [])
const steps = ['p', 'f B', 'f C', 'f B', 'f C', 'p', 'c A', 'd A', 'r A', 'f A']

test('a card has nothing from a later step', () => {
  for (let count = 1; count < steps.length; count++)
    expect(cardsAfter(steps, count)).toEqual(cardsAfter(steps.slice(0, count)))
})

test('a replica has its records and its high watermark', () =>
  expect(cardsAfter(steps, 6).A.sections[0].rows.at(-1)).toMatchObject({
    cells: [
      { label: 'm0', tone: 'healthy' },
      { label: 'm1', tone: 'pending' },
    ],
    highWatermark: 1,
  }))

test('the controller is outdated until it detects a crash, and then the producer is', () => {
  const [crashed, detected] = [7, 8].map((count) => cardsAfter(steps, count))
  expect([crashed.controller, crashed.producer].map(marksOn)).toEqual([['outdated'], []])
  expect([detected.controller, detected.producer].map(marksOn)).toEqual([[], ['m1 lost']])
  expect(Object.keys(detected).filter((name) => detected[name].fault)).toEqual(['A'])
})
