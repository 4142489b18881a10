// What the page says about a running system up to the playhead, and where Skip stops.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { actingMachine } from '../../../src/analysis/results/shownMachine.ts'
import { milestonesIn } from '../../../src/analysis/results/story/milestones.ts'
import { addFault } from '../../../src/base/scenario/edit/edit.ts'
import { faultKindOf } from '../../../src/base/scenario/faultFields.ts'
import { isLasting, listFaultSubjects } from '../../../src/base/scenario/faultSubjects.ts'
import { allPresets, invitationAt, presetOf } from '../../../src/base/scenario/findPreset.ts'
import { buildCluster } from '../../../src/drawing/cluster/build.ts'
import { writeLiveHeadline } from '../../../src/drawing/cluster/live/headline.ts'
import { phasesWithin } from '../../../src/drawing/cluster/live/phases.ts'
import { StorySoFar } from '../../../src/drawing/cluster/live/storySoFar.ts'
import { lengthForTimeouts, nextStop } from '../../../src/drawing/cluster/live/timeouts.ts'
import { withLanes } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

function systemOf(healthy, faults, until = 150_000) {
  const scenario = faults.reduce((all, fault) => addFault(all, { node: 0, on: true, ...fault }), { ...healthy, until })
  const run = withLanes(runScenario(scenario, { extend: false }))
  const variants = run.variants.map(({ group }, variant) => {
    const { activities, timers } = buildCluster(run, variant, group)
    const { name } = scenario.variants[variant]
    return {
      name,
      milestones: milestonesIn(run, variant),
      activities,
      timers,
      story: new StorySoFar(run, variant, activities),
    }
  })
  const shownAt = (at) => {
    const headline = writeLiveHeadline(variants, at, invitationAt(scenario, at))
    return {
      headline,
      answer: `${headlineText(headline)}. ${headline.details}`,
      strip: variants.flatMap(({ activities }) => activities.map((each) => phasesWithin(each, { from: 0, to: at }))),
      stories: variants.map(({ story }) => story.stepsAt(at, 10)),
      machines: variants.map((_, variant) => actingMachine(run, variant, at).title),
    }
  }
  return { run, variants, shownAt }
}

/** The stops of Skip where the page announces nothing. */
function stopsOf({ milestones }, after = 0) {
  const stop = nextStop([{ milestones, activities: [] }], after)
  return stop ? [stop.at, ...stopsOf({ milestones }, stop.at)] : []
}

describe.each(allPresets().filter(({ invitation }) => invitation))('$id', ({ scenario, invitation }) => {
  const anyKind = fc.constantFrom(
    ...listFaultSubjects(scenario).flatMap(({ fields, kinds }) =>
      kinds.filter((kind) => faultKindOf(scenario, kind).usual).map((kind) => ({ kind, ...fields })),
    ),
  )
  const anyTime = fc.noBias(fc.oneof(fc.integer({ min: 1, max: 4000 }), fc.integer({ min: 1, max: 50_000 })))
  const runs = { numRuns: sampledRuns(12), endOnFailure: true }

  test('a later repair or fault changes nothing that is shown, and neither does playing on', () =>
    fc.assert(
      fc.property(anyKind, anyKind, anyTime, anyTime, anyTime, (first, second, start, length, delay) => {
        const [fault, at] = [{ ...first, at: start }, start + length]
        const repaired = isLasting(scenario, fault) ? { ...fault, until: at + delay } : fault
        const expected = systemOf(scenario, [fault]).shownAt(at)
        for (const faults of [[repaired], [fault, { ...second, at: at + 1 }]]) {
          const other = systemOf(scenario, faults)
          other.shownAt(other.run.until)
          expect(other.shownAt(at)).toEqual(expected)
        }
      }),
      runs,
    ))

  test('Skip stops at each expiry, unless its timer has expired since the last fault or repair', () =>
    fc.assert(
      fc.property(
        anyKind.filter((kind) => isLasting(scenario, kind)),
        anyTime,
        anyTime,
        (kind, at, length) => {
          const edges = [0, at, at + length, 100_001, Infinity]
          const faults = [
            { ...kind, at, until: edges[2] },
            { ...kind, at: edges[3] },
          ]
          for (const variant of systemOf(scenario, faults).variants) {
            const firsts = variant.timers.flatMap(({ periods, isInterval }) => {
              const all = periods.filter(({ end }) => end === 'expired' && !isInterval).map(({ endedAt }) => endedAt)
              return edges.map((from, n) => Math.min(...all.filter((each) => each >= from && each < edges[n + 1])))
            })
            expect(new Set(stopsOf(variant))).toEqual(new Set(firsts.filter(Number.isFinite)))
          }
        },
      ),
      runs,
    ))

  test('while it is healthy, it invites, and has no story and no timeout', () => {
    const { shownAt, variants } = systemOf(scenario, [])
    for (let at = 0; at < 20_000; at += 50) expect(shownAt(at).headline.sentence).toEqual([invitation])
    expect([shownAt(150_000).stories.flat(), variants.flatMap((each) => stopsOf(each))]).toEqual([[], []])
  })
})

const producer = presetOf('break-producer').scenario

test('the old producer waits for the kernel, and the new one for its settings', () => {
  const { shownAt } = systemOf(producer, [{ kind: 'black hole', at: 8500, until: 200_000 }], 400_000)
  const { answer, strip } = shownAt(27_000)
  expect(answer).toMatch(
    /18 s so far. The next timeout expires in 9\d\d s with Kafka 0.8.2, and in 13 s with Kafka 4.4.$/,
  )
  expect(strip.map((phases) => phases.at(-1).tone)).toEqual(['kernel', 'setting'])
  expect(shownAt(190_000).stories[1].map(({ role, repeats }) => [role, repeats !== undefined])).toEqual([
    ['fault', false],
    ['change', true],
    ['expiry', false],
    ['change', true],
    ['expiry', true],
    ['expiry', true],
    ['change', true],
  ])
  const failing = shownAt(190_000).strip[1].find(({ tone }) => tone === 'failed')
  expect(shownAt(failing.from).answer).toContain('With Kafka 4.4, records fail')
  expect(shownAt(399_000).answer).toMatch(/The last wait took \d+ s with Kafka 0.8.2, and \d+ s with Kafka 4.4.$/)
})

test('a run is made long enough for the kernel to give up, and only once', () => {
  const oldUntil = (until) => systemOf(producer, [{ kind: 'black hole', at: 50_000 }], until).variants[0]
  const lengthOf = ({ milestones, timers }) => lengthForTimeouts(milestones, timers)
  const until = lengthOf(oldUntil(60_000))
  expect(stopsOf(oldUntil(until))[0]).toBeGreaterThan(950_000)
  expect(lengthOf(oldUntil(until))).toBeLessThanOrEqual(until)
})

test.each([
  ['break-quorum', 'stop', /^controller [23]$/],
  ['break-quorum', 'pause', /^controller [23]$/],
  ['break-group', 'crash', /^(the group|consumer [23])$/],
  ['break-cluster', 'pause', /^producer’s connection to broker 1$/],
  ['break-producer', 'black hole', /^connection to broker 1$/],
])('%s, %s: without a timer, the state machine is one that a running node has', (id, kind, title) => {
  const { shownAt } = systemOf(presetOf(id).scenario, [{ kind, at: 8400 }], 60_000)
  for (const at of [8400, 10_500, 17_000, 55_000]) expect(shownAt(at).machines[0]).toMatch(title)
})

test('a short story so far keeps the timeout that notices the fault, and counts what it leaves out', () => {
  const { story } = systemOf(producer, [{ kind: 'black hole', at: 16_949, until: 140_000 }], 200_000).variants[1]
  const [short, whole] = [4, 100].map((limit) => story.stepsAt(199_000, limit))
  expect(short.map(({ role }) => role)).toEqual(['fault', 'expiry', 'repair', 'end'])
  expect(short[1].text).toContain('request timeout of 30 s')
  expect(short.reduce((sum, { omitted }) => sum + 1 + omitted, 0)).toBe(
    whole.filter(({ role }) => role !== 'change').length,
  )
})

test('after a repair, Skip goes to the retransmission that the old producer waits for', () => {
  const { variants } = systemOf(producer, [{ kind: 'black hole', at: 16_949, until: 99_731 }], 200_000)
  expect(nextStop(variants, 113_316)).toMatchObject({ index: 0, at: 171_600 })
})
