// Which periods the lane of a timer draws, which of them are pale, and the row of the request that it waits for.

import { expect, test } from 'vitest'
import { nearestToExpiryOf } from '../../../src/analysis/results/picture/shownPeriods.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { SPACINGS } from '../../../src/drawing/timeline/laneRows.ts'
import { layoutOf } from '../../../src/drawing/timeline/layout.ts'
import { expectPictureLaws, pictureIn, textsOfPicture } from '../../support/pictureLaws.ts'

const presetAt = (link: string) => allPresets().find((preset) => preset.link === link || preset.id === link)

const scenarioOf = (link: string, values = {}) =>
  Object.entries(values).reduce(
    (scenario, [id, value]) => inputOf(scenario, id).set(scenario, [...scenario.variants.keys()], value),
    presetAt(link).scenario,
  )

const pictureAt = (link: string, values = {}, view = {}) =>
  pictureIn(scenarioOf(link, values), { question: presetAt(link).picture, ...view })

const laneOf = ({ groups }, variant: number, id: string) => groups[variant].lanes.find(({ timer }) => timer?.id === id)

const strongTimersOf = ({ groups }, variant: number): string[] =>
  groups[variant].lanes.flatMap(({ timer }) => (timer?.periods.some(({ isPale }) => !isPale) ? timer.id : []))

test('the timeout of a consumer in the lost zone is pale, and the timer of the second gap gets a lane', () => {
  const picture = pictureAt('zone-fails', { latency: 20, 'session.timeout.ms': 10_000 })
  expect(strongTimersOf(picture, 1)).toEqual(['session', 'consumer-setup', 'request'])
  expect(laneOf(picture, 1, 'consumer-request').timer.periods).toMatchObject([{ end: 'expired', isPale: true }])
})

test('a timer that decides in the other variant is strong, and so is an expiry that prevents the problem', () => {
  expect(strongTimersOf(pictureAt('frozen'), 0)).toEqual(['broker-session', 'request'])
  expect(strongTimersOf(pictureAt('idle'), 1)).toContain('idle')
})

test('a lane draws the request that the result has waited for', () => {
  const scenario = scenarioOf('broker-dies', { 'request.timeout.ms': 10_000 })
  const faults = scenario.world.faults.map((fault, n) => (n === 1 ? { ...fault, until: 21_000 } : fault))
  const picture = pictureIn(
    { ...scenario, world: { ...scenario.world, faults } },
    { question: presetAt('broker-dies').picture },
  )
  expect(laneOf(picture, 1, 'consumer-request').timer.periods).toMatchObject([{ endedAt: 21_001 }])
})

test('a lane counts its expiries, or says why there is no wait', () => {
  const picture = pictureAt('frozen', { 'request.timeout.ms': 5000, 'broker.session.timeout.ms': 18_000 })
  expect([0, 1].map((variant) => laneOf(picture, variant, 'request').captions[0])).toEqual([
    'Limit of 5 s for broker 1 not reached. Later, the connection was refused',
    'Times out 4 times for broker 1, after 5 s each',
  ])
})

test('a lane says if the response that stops its timer is an error', () => {
  const { scenario } = presetAt('retries-add-up')
  const captionWith = (faults): string =>
    laneOf(
      pictureIn(
        { ...scenario, world: { ...scenario.world, faults } },
        { question: presetAt('retries-add-up').picture },
      ),
      0,
      'delivery',
    ).captions[0]
  const faults = scenario.world.faults.map((fault) => ({
    ...fault,
    kind: 'answer error',
    error: 'NOT_LEADER_OR_FOLLOWER',
  }))
  expect(captionWith(faults)).toContain('an error response arrived')
  expect(captionWith([])).toContain('the response arrived')
})

test('a refusal and the error of the application are on the lanes', () => {
  expect(textsOfPicture(scenarioOf('silent'), { tab: 'timeline' }).join()).toContain('connection was refused')
  for (const size of [1440, 390])
    expect(textsOfPicture(scenarioOf('unanswered'), { tab: 'timeline' }, size).join()).toMatch(
      /Fails after 927 s,NetworkException.*Fails after 30 s,NetworkException/,
    )
})

test('heartbeats that time out without an effect get no lane', () => {
  const scenario = scenarioOf('frozen')
  const faults = [...scenario.world.faults, { kind: 'cut controller', node: 0, at: 40_000, on: true }]
  const { all, groups } = pictureIn({ ...scenario, until: 60_000, world: { ...scenario.world, faults } })
  expect(all[0].periods.some(({ timer, end }) => timer === 'broker-heartbeat' && end === 'expired')).toBe(true)
  expect(laneOf({ groups }, 0, 'broker-heartbeat')).toBeUndefined()
})

test('the closest miss is a drawn period', () => {
  const picture = pictureAt('short-fetch')
  const { period } = nearestToExpiryOf(picture.run, 1, picture.all[1].periods, picture.question)
  expect(laneOf(picture, 1, 'fetch').timer.periods).toEqual([period])
})

test('the fetch timer has the Fetch below it, even if the response is too late', () => {
  const view = { tab: 'timeline', range: { from: 0, to: 1600 } }
  expect(textsOfPicture(scenarioOf('short-fetch'), view)).toEqual(
    expect.arrayContaining([
      'the leader holds it for 500 ms',
      expect.stringContaining('after 700 ms: too late'),
      'after 700 ms',
    ]),
  )
  expect(textsOfPicture(scenarioOf('short-fetch'), view, 390).join()).toMatch(/too late.*500 ms/)
})

test('during playback, the row has nothing from later', () => {
  const { race } = laneOf(pictureAt('short-fetch', {}, { shownUntil: [800, 800] }), 0, 'fetch').timer
  expect(race).toMatchObject({ to: 800, end: 'open', captions: [], steps: [{ to: 600 }, { to: 800, labels: [] }] })
})

test('a slow response gets a row, and no lane moves for it', () => {
  const [lost, slow] = [{}, { 'controller.quorum.request.timeout.ms': 300 }].map((values) =>
    pictureAt('enough', values),
  )
  expect([lost, slow].map((picture) => laneOf(picture, 0, 'request').timer.race?.end)).toEqual([undefined, 'late'])
  for (const spacing of SPACINGS) {
    const [before, after] = [lost, slow].map(({ groups }) =>
      layoutOf(groups, { spacing })
        .groups[0].lanes.slice(0, 4)
        .map(({ top }) => top),
    )
    expect(after).toEqual(before)
  }
})

test('the doubled setup timeout that lets a client connect is in the label of its lane', () => {
  const scenario = scenarioOf('draft-against-shipped')
  const view = { tab: 'timeline', compared: [0, 1] }
  expect(textsOfPicture(scenario, view).join()).toMatch(/Times out after 10 s, and then connects/)
  expect(laneOf(pictureIn(scenario, view), 1, 'setup').captions[0]).toMatch(
    /^Times out after 10\ss\. The next attempt has a limit of 20\ss, and connects after 12\ss$/,
  )
  expectPictureLaws(scenario, view)
})
