import fc from 'fast-check'
import { expect, test } from 'vitest'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { parseInput } from '../../../src/base/scenario/inputs/input.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { parseField } from '../../../src/base/scenario/parse/bounds.ts'
import { parseSettingNumber } from '../../../src/base/scenario/parse/settingValues.ts'
import { groupFields } from '../../../src/labs/groups/scenario/types.ts'

const { recordEvery, timePerRecord } = groupFields

test.for([
  ['40/s', 25],
  ['40 / S', 25],
  ['40 per second', 25],
  ['40 records/s', 25],
  ['600/min', 100],
  ['1,000/s', 1],
  ['0.5/s', 2000],
  ['30/s', 33],
  ['25', 25],
  ['2 s', 2000],
])('the interval %s is %i ms', ([typed, value]) => expect(parseField(recordEvery.bounds, typed)).toEqual({ value }))

test.for([
  ['700/s', 'Use 500/s or 1000/s.'],
  ['5000/s', 'Use 1000/s.'],
  ['0/s', 'a rate such as 40/s'],
  ['-4/s', 'a rate such as 40/s'],
  ['4 MB/s', 'a rate such as 40/s'],
  ['1/day', 'to 3600000 ms'],
])('the rate %s is refused', ([typed, hint]) =>
  expect(parseField(recordEvery.bounds, typed).problem.hint).toContain(hint),
)

test('only an interval can be a rate', () => expect(parseField(timePerRecord.bounds, '40/s')).toHaveProperty('problem'))

test('a rate is read within 5%, or its hint names rates that are', () =>
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 2000 }), (rate) => {
      const { value, problem } = parseField(recordEvery.bounds, `${rate}/s`)
      if (value) expect(Math.abs(value * rate - 1000)).toBeLessThanOrEqual(50)
      else
        for (const other of problem.hint.match(/\d+\/s/g))
          expect(parseField(recordEvery.bounds, other)).toHaveProperty('value')
    }),
  ))

test.for([
  ['groups', { recordEvery: '40/s' }, 'recordEvery'],
  ['failover', { recordEvery: '40/s' }, 'recordEvery'],
  ['requests', { calls: [{ what: 'send', every: '40/s' }] }, 'call.1.every'],
])('%s takes a rate in a file and in its input', ([lab, workload, id]) => {
  const { scenario } = fromValue({ lab, world: { workload } })
  expect(inputOf(scenario, id).get(scenario, 0)).toBe(25)
  expect(parseInput(inputOf(scenario, id), scenario, 0, '10/s', '')).toEqual({ value: 100 })
})

const withFault = (fault) =>
  fromValue({ lab: 'quorum', world: { faults: [{ kind: 'pause', node: 0, at: '2 s', ...fault }] } })

test('the length of a fault is stored as its end', () => {
  expect(withFault({ length: '5 s' })).toEqual(withFault({ until: 7000 }))
  expect(withFault({ length: '5 s', until: '7 s' }).scenario.world.faults[0].until).toBe(7000)
})

test.for([
  [{ length: '5 s', until: '6 s' }, 'ends at 7000 ms, not at 6000 ms'],
  [{ length: 0 }, 'at least 1 ms'],
  [{ length: '24 h' }, 'later than the longest possible run'],
  [{ length: 1, kind: 'resign' }, 'has no duration'],
])('the fault %j is refused', ([fault, what]) =>
  expect(withFault(fault).problems).toMatchObject([
    { path: 'world.faults.0.length', what: expect.stringContaining(what) },
  ]),
)

const LEADER_CHECK = 'leader.imbalance.check.interval.seconds'

test.for([
  [LEADER_CHECK, '5 min', 300],
  [LEADER_CHECK, '1 min 30 s', 90],
  [LEADER_CHECK, '2000 ms', 2],
  [LEADER_CHECK, '45 s', 45],
  [LEADER_CHECK, '45', 45],
  ['offsets.retention.minutes', '2 h', 120],
  ['log.retention.hours', '7 days', 168],
  ['queue.buffering.max.kbytes', '64 MiB', 65_536],
  ['queue.buffering.max.kbytes', '64', 64],
])('%s=%s is %i', ([key, typed, value]) => expect(parseSettingNumber(typed, key, key, '')).toEqual({ value }))

test.for([
  ['1500 ms', 'must be a whole number of seconds'],
  ['5m', 'is ambiguous'],
  ['5 KiB', 'must be a number'],
])('a setting in seconds refuses %s', ([typed, what]) => {
  expect(parseSettingNumber(typed, 'It', LEADER_CHECK, '').problem.what).toContain(what)
})

test('a file, a field and a range take a duration for a setting in seconds', () => {
  const { scenario, warnings } = fromValue({ lab: 'failover', variants: [{ config: { [LEADER_CHECK]: '10 min' } }] })
  expect([scenario.variants[0].config.cluster[LEADER_CHECK], warnings]).toEqual([600, undefined])
  expect(inputOf(scenario, LEADER_CHECK).parse(scenario, 0, '2 min', '')).toEqual({ value: 120 })
  expect(parseField(inputOf(scenario, LEADER_CHECK).bounds, '1 h')).toEqual({ value: 3600 })
})
