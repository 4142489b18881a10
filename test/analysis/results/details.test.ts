// What All timers and Each node add below the picture.

import { describe, expect, test } from 'vitest'
import { withLabLanes } from '../../../src/analysis/results/picture/labLanes.ts'
import { legendOf } from '../../../src/analysis/results/picture/legend.ts'
import { timelineLanesOf } from '../../../src/analysis/results/picture/timelineLanes.ts'
import { isStepBased } from '../../../src/analysis/results/text/instantText.ts'
import { tones } from '../../../src/base/core/lanes/lane.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { formatList } from '../../../src/base/core/text/grammar.ts'
import { inOutlineOrder } from '../../../src/base/core/timerOutline.ts'
import { termOf } from '../../../src/base/core/timers.ts'
import { compilePlan, inputOfTrace } from '../../../src/base/runs/plan.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { ordinaryCases } from '../../support/ordinaryScenarios.ts'
import { expectPictureLaws, pictureIn, textsOfPicture } from '../../support/pictureLaws.ts'
import { sampledRuns } from '../../support/sample.ts'

const preset = (link: string) => decode(`c1.${link}`).scenario
const cases = [
  ...['frozen.1', 'offline.1', 'zone-fails.2'].map((link) => [link, preset(link)]),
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

  test('the timers below a node are drawn ones, with its own periods, pale and without a grip', () => {
    for (const { lanes } of pictureIn(scenario, { eachNode: true }).groups) {
      const drawn = lanes.flatMap(({ timer, isUnfolded }) => (timer && !isUnfolded ? timer.id : []))
      for (const [n, { timer, isUnfolded }] of lanes.entries()) {
        if (!timer || !isUnfolded) continue
        const { node } = lanes.slice(0, n).findLast(({ kind }) => !kind)
        expect(drawn).toContain(timer.id)
        expect(timer.input).toBeUndefined()
        expect(timer.periods.length).toBeGreaterThan(0)
        for (const period of timer.periods) expect(period.isPale && [period.node, period.peer]).toContain(node)
      }
    }
  })

  test('an edit builds no lanes by node, and those that are built later are the same', () => {
    const { run, all, variants } = pictureIn(scenario)
    const plan = compilePlan(run.model, scenario)
    const sent = run.traces.map((trace, variant) =>
      buildLanes(partOf(scenario.lab, 'engine').lanes(trace, inputOfTrace(plan, variant, trace), 'main').builder),
    )
    for (const [variant, group] of sent.entries()) {
      if (run.traces[variant].rows <= 50_000) expect(group.lanes).toEqual([])
      expect({ ...withLabLanes(run, variant, group), isPartial: false }).toEqual({ ...all[variant], isPartial: false })
    }
    const withoutLanes = { ...run, model: { ...run.model, allLanes: () => expect.unreachable() } }
    timelineLanesOf(withoutLanes, structuredClone(sent), { open: variants, allTimers: true })
  })
})

test('a frozen leader has all 3 brokers below the timers, and no second bar of its wait', () => {
  const { lanes } = pictureIn(preset('frozen.1'), { eachNode: true }).groups[1]
  const added = lanes.filter(({ isUnfolded }) => isUnfolded)
  expect(added.flatMap(({ kind, name }) => (kind ? [] : name))).toEqual(['Broker 1', 'Broker 2', 'Broker 3'])
  const sessions = added.filter(({ timer }) => timer?.id === 'broker-session')
  expect(sessions.map(({ about, timer }) => [about, timer.periods[0].end])).toEqual([
    ['for broker 1', 'expired'],
    ['for broker 2', 'reset'],
    ['for broker 3', 'reset'],
  ])
})

test('the lane of the writes has no red wait', () => {
  const { run, all } = pictureIn(preset('frozen.1'))
  const { lanes } = timelineLanesOf(run, all, { open: [1], eachNode: true, allLanes: true }).groups[1]
  const [{ tone }] = lanes.find(({ id }) => id === 'writes').tracks
  expect(Array.from(tone, (each) => tones[each])).toEqual(['healthy', 'setting', 'healthy'])
})

test('a short fault in the lane of state has its label and an entry in the legend', () => {
  const scenario = preset('zone-fails.2')
  expect(textsOfPicture(scenario)).toContain('no controller')
  expect(legendOf(pictureIn(scenario).groups)).toContainEqual(['fault', 'no controller'])
})
