import { expect, test } from 'vitest'
import { type Lane, type LaneGroup, tones } from '../../../src/base/core/lanes/lane.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { partitionLanes } from '../../../src/labs/replication/lanes.ts'
import { writeLabel } from '../../support/lanes.ts'
import { presetScenario, traceOf } from '../../support/run.ts'

const lanesOf = (preset: string, variant: number): LaneGroup =>
  buildLanes(partitionLanes(traceOf(presetScenario(preset), variant)))

/** A lane's marks of one type, such as `1-5 m0 · sent`. Times are in steps. */
function marks(lane: Lane | undefined, mark: string, tone = false): string[] {
  return (lane?.tracks ?? [])
    .filter((track) => track.mark === mark)
    .flatMap((track) =>
      [...track.from].map((from, i) => {
        const to = (track.to[i] as number) / 1000
        const when = to === from / 1000 ? `${to}` : `${from / 1000}-${to}`
        return `${when} ${writeLabel(lane?.labels[track.label[i] as number])}${tone ? ` (${tones[track.tone[i] as number]})` : ''}`
      }),
    )
}

const lane = ({ lanes }: LaneGroup, id: string): Lane | undefined => lanes.find((each) => each.id === id)

// W1: p; f B; f B; f C; f C; c A; c B; d A; d B.
test('the only lane has what becomes of the record', () => {
  const group = lanesOf('kip-101-two-crashes', 1)
  expect(group).toMatchObject({ step: 1000, lanes: [{ id: 'producer' }] })
  expect(marks(lane(group, 'producer'), 'span', true)).toEqual([
    '1-5 m0 · waiting (pending)',
    '5-9 m0 · acknowledged (healthy)',
    '9-10 m0 lost (failed)',
  ])
})

test('a rejected write is not shown as a record', () => {
  const group = lanesOf('min-isr-rejects', 2)
  expect(marks(lane(group, 'producer'), 'span')).toEqual(['5-6 rejected'])
})

test('a write without a leader is not shown as rejected', () =>
  expect(marks(lane(lanesOf('unclean-election', 1), 'producer'), 'span')).toContain('6-7 no leader'))

test('with acks=0 a record is sent, and never acknowledged', () => {
  const producer = lane(lanesOf('kafka-1555-case-1', 0), 'producer')
  expect(marks(producer, 'span').slice(0, 3)).toEqual(['1-3 m0 · sent', '3-4 m0 lost', '4-7 m1 · sent'])
})

test('an error after the append and an unknown outcome have labels', () => {
  expect(marks(lane(lanesOf('not-enough-after-append', 0), 'producer'), 'span')).toContain('3-6 m0 · failed')
  expect(marks(lane(lanesOf('zombie-leader', 2), 'producer'), 'span')).toContain('9-14 m1 · unknown')
})

test('every mark leads to an event, and spans of a strip follow one another', () => {
  for (const { lanes } of ['kafka-1555-case-1', 'last-replica-standing', 'kip-279-fast-failover'].flatMap((id) =>
    [0, 1, 2].map((variant) => lanesOf(id, variant)),
  ))
    for (const { tracks } of lanes)
      for (const track of tracks) {
        expect([...track.event].every((event) => event >= 0)).toBe(true)
        for (let i = 1; i < track.from.length; i++) expect(track.from[i]).toBe(track.to[i - 1])
      }
})
