// What All timers and Each node add below the picture.

import { describe, expect, test } from 'vitest'
import { snapshotOf } from '../../../src/analysis/export/snapshotOf.ts'
import { legendOf } from '../../../src/analysis/results/picture/legend.ts'
import { MAX_NODES } from '../../../src/analysis/results/picture/nodeLanes.ts'
import { isStepBased } from '../../../src/analysis/results/text/instantText.ts'
import { formatList } from '../../../src/base/core/text/grammar.ts'
import { inOutlineOrder } from '../../../src/base/core/timerOutline.ts'
import { termOf } from '../../../src/base/core/timers.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { decode, encode, withChecksum } from '../../../src/base/scenario/link/link.ts'
import { worldWithGroup } from '../../../src/labs/groups/scenario/presetParts.ts'
import { ordinaryCases } from '../../support/ordinaryScenarios.ts'
import { expectPictureLaws, pictureIn, textsOfPicture } from '../../support/pictureLaws.ts'
import { runOf, withLanes } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const preset = (link: string) => decode(`c1.${link}`).scenario
const cases = [
  ...['frozen.1', 'offline.1', 'zone-fails.2', 'answer.1', 'slow-batch.1', 'mute.2'].map((link) => [
    link,
    preset(link),
  ]),
  ...ordinaryCases(sampledRuns(30)),
].filter(([, scenario]) => !isStepBased(scenario))

const details = [{ allTimers: true }, { eachNode: true }, { allTimers: true, eachNode: true }]

describe.each(cases)('%s', (_, scenario) => {
  test.each(details)('%j keeps the laws of pictures', (view) =>
    expectPictureLaws(scenario, { tab: 'timeline', ...view }),
  )

  test.each(details)('%j only adds lanes, below those of the picture', (view) => {
    const [folded, unfolded] = [{}, view].map((each) => pictureIn(scenario, each))
    expect(unfolded.faults).toEqual(folded.faults)
    for (const [variant, { lanes }] of folded.groups.entries()) {
      const all = unfolded.groups[variant].lanes
      expect(all.slice(0, lanes.length)).toEqual(lanes)
      expect(all.filter(({ isUnfolded }) => isUnfolded)).toEqual(all.slice(lanes.length))
      expect(new Set(all.map(({ id }) => id)).size).toBe(all.length)
    }
  })

  test('All timers has each timer once, and the added ones in the order of their outline', () => {
    const { run, groups, variants } = pictureIn(scenario, { allTimers: true })
    for (const variant of variants) {
      const declared = inOutlineOrder(run.model.timers(scenario, variant)).map(({ id }) => id)
      const lanes = groups[variant].lanes.filter(({ timer }) => timer)
      const added = lanes.flatMap(({ timer, isUnfolded }) => (isUnfolded ? timer.id : []))
      const idle = inOutlineOrder(run.model.timers(scenario, variant)).filter(({ id }) =>
        lanes.every(({ timer }) => timer.id !== id),
      )
      expect([...lanes.map(({ timer }) => timer), ...idle].map(({ id }) => id).sort()).toEqual(declared.toSorted())
      expect(groups[variant].lanes.find(({ name }) => name === 'Not running')?.captions[0] ?? '').toBe(
        idle.length > 0 ? formatList(idle.map(termOf)) : '',
      )
      expect(added).toEqual(declared.filter((id) => added.includes(id)))
    }
  })

  test('each node has its state for the whole run, and a lane for each drawn timer that runs on it', () => {
    const { run, groups, variants } = pictureIn(scenario, { eachNode: true })
    for (const variant of variants) {
      const { lanes, periods } = groups[variant]
      const trace = run.traces[variant]
      const states = lanes.filter(({ node }) => node)
      expect(states).toHaveLength(Math.min(run.model.nodeStates(trace, scenario, variant).length, MAX_NODES))
      expect(states.length).toBeGreaterThan(0)
      const drawn = lanes.flatMap(({ timer, isUnfolded }) => (timer && !isUnfolded ? timer : []))
      for (const { id, node, tracks } of states) {
        const [{ from, to }] = tracks
        expect([...from, trace.until], id).toEqual([0, ...to])
        for (const timer of drawn) {
          // A timer that is not run by each node belongs to the node that it waits for.
          const isOfNode = (period) => (timer.isPerNode ? period.node : (period.peer ?? period.node)) === node
          if (periods.some((period) => period.timer === timer.id && period.armedAt <= trace.until && isOfNode(period)))
            expect(lanes.map((lane) => lane.id)).toContain(`${id} timer ${timer.id}`)
        }
      }
    }
  })

  test('the timers below a node are drawn ones, with its own periods, pale and without a grip', () => {
    for (const { lanes } of pictureIn(scenario, { eachNode: true }).groups) {
      const drawn = lanes.flatMap(({ timer, isUnfolded }) => (timer && !isUnfolded ? timer.id : []))
      for (const [n, { timer, isUnfolded }] of lanes.entries()) {
        if (!timer || !isUnfolded) continue
        const { node } = lanes.slice(0, n).findLast(({ kind }) => kind === 'state')
        expect(drawn).toContain(timer.id)
        expect(timer.input).toBeUndefined()
        expect(timer.periods.length).toBeGreaterThan(0)
        for (const period of timer.periods) expect(period.isPale && [period.node, period.peer]).toContain(node)
      }
    }
  })
})

test('a frozen leader has all 3 brokers below the timers', () => {
  const { lanes } = pictureIn(preset('frozen.1'), { eachNode: true }).groups[1]
  const added = lanes.filter(({ isUnfolded }) => isUnfolded)
  expect(added.flatMap(({ node, name }) => (node ? name : []))).toEqual(['Broker 1', 'Broker 2', 'Broker 3'])
  const sessions = added.filter(({ timer }) => timer?.id === 'broker-session')
  expect(sessions.map(({ about, timer }) => [about, timer.periods[0].end])).toEqual([
    ['for broker 1', 'expired'],
    ['for broker 2', 'reset'],
    ['for broker 3', 'reset'],
  ])
})

test('a large group has lanes for the consumer that fails and for the first others, and counts the rest', () => {
  const faults = [{ kind: 'crash', at: 10_000, node: 28, on: true }]
  const world = worldWithGroup(30, { partitions: 30, recordEvery: 1000 }, faults)
  const [{ lanes }] = pictureIn({ ...labOf({ lab: 'groups' }).blank, until: 70_000, world }, { eachNode: true }).groups
  expect(lanes.flatMap(({ node }) => node ?? []).slice(-2)).toEqual(['consumer 19', 'consumer 29'])
  expect(lanes.at(-1).placeholder).toBe('10 nodes without a lane')
})

test.each([
  ['eachNode=yes', { eachNode: true }],
  ['allLanes=yes', { allLanes: true }],
  ['opened=partition+0,51', { opened: ['partition 0', 50] }],
])('a link with %s keeps that key, and opens with the lanes of each node', (key, view) => {
  const { scenario } = decode(withChecksum(`c1.e.mute.2&${key}`))
  expect(scenario.view).toEqual(view)
  expect(decode(encode(scenario)).scenario).toEqual(scenario)
  const { shown, drawn } = snapshotOf(withLanes(runOf(scenario)), { url: undefined, date: '2026-01-01' })
  for (const variant of drawn) expect(shown[variant].lanes.map(({ node }) => node)).toContain('broker 1')
})

test('a short fault in the lane of state has its label and an entry in the legend', () => {
  const scenario = preset('zone-fails.2')
  expect(textsOfPicture(scenario)).toContain('no controller')
  expect(legendOf(pictureIn(scenario).groups)).toContainEqual(['fault', 'no controller'])
})
