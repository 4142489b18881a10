// The laws of pictures for each figure, situation and release of Learn, and what the lanes of one record say.

import { describe, expect, test } from 'vitest'
import { snapshotOf } from '../../../src/analysis/export/snapshotOf.ts'
import { contentsOf, releasesOf, scenarioOfFigure } from '../../../src/analysis/learn/figures/figure.ts'
import { figures } from '../../../src/analysis/learn/figures/figures.ts'
import { limitOf } from '../../../src/analysis/results/picture/captionSlots.ts'
import { createGripActions } from '../../../src/app/picture/grips.ts'
import { toSvg } from '../../../src/drawing/image/svg.ts'
import { nextGesture } from '../../../src/drawing/timeline/editGesture.ts'
import { drawPicture } from '../../support/drawnPicture.ts'
import { windows } from '../../support/pictureFlaws.ts'
import '../../support/labs.ts'
import { expectPictureLaws, pictureIn } from '../../support/pictureLaws.ts'

const cases = figures.flatMap((figure) =>
  figure.situations.flatMap((situation) =>
    releasesOf(figure, situation).map(({ kafka }) => ({
      name: `${figure.id} ${situation.id} ${kafka}`,
      scenario: scenarioOfFigure(figure, situation, kafka),
      view: {
        tab: 'timeline',
        nested: contentsOf(figure, kafka).timers,
        question: { measure: situation.measure, timers: [] },
      } as const,
    })),
  ),
)

const timerLanesOf = ({ groups }) => groups[0].lanes.filter(({ timer }) => timer)

function coveredExpiriesIn(scenario, view): string[] {
  const { groups, run } = pictureIn(scenario, view)
  return windows.flatMap(([width, options]) => {
    const { labels, layout, axis } = drawPicture(groups, { from: 0, to: run.until }, width, options)
    return groups[0].lanes.flatMap(({ timer }, l) => {
      const expired = timer && !timer.isInterval ? timer.periods.filter(({ end }) => end === 'expired') : []
      return labels
        .filter(({ y }) => Math.abs(y - layout.groups[0].lanes[l].rows.span) < 6)
        .filter(({ x, width }) => expired.some(({ endedAt }) => x < axis.x(endedAt) && axis.x(endedAt) < x + width))
        .map(({ text }) => `${width} px: ${text}`)
    })
  })
}

describe.each(cases)('$name', ({ scenario, view }) => {
  test('keeps the laws of pictures, and has a lane for each of its timers', () => {
    const lanes = timerLanesOf(pictureIn(scenario, view))
    expectPictureLaws(scenario, view)
    expect(lanes.map(({ timer }) => timer.id).sort()).toEqual(view.nested.toSorted())
  })

  test('has captions that fit all the bars of their lanes', () => {
    for (const { timer, captions } of timerLanesOf(pictureIn(scenario, view))) {
      if (timer.periods.length < 2 || timer.count) continue
      expect(captions[0]).toContain(limitOf(timer, timer.periods))
      if (timer.isPerNode) expect(timer.periods.map(({ end }) => end)).toContain('expired')
    }
  })

  test('draws a timer that plays no part after the start of the fault, and not at the end of the run', () => {
    const picture = pictureIn(scenario, view)
    for (const { timer } of timerLanesOf(picture))
      for (const { armedAt, endedAt, deadline, end } of timer.periods) {
        if (end === 'expired' || endedAt - armedAt > 0.01 * (deadline - armedAt)) continue
        const [{ at, kind }] = scenario.world.faults
        // A killed node starts no timer, so it has its last one.
        if (timer.whenKilled && ['kill', 'crash'].includes(kind)) expect(armedAt, timer.id).toBeLessThanOrEqual(at)
        else expect(armedAt, timer.id).toBeGreaterThanOrEqual(at)
        expect(armedAt, timer.id).toBeLessThan(0.95 * picture.run.until)
      }
  })

  test('has a grip on each bar of a setting', () => {
    const picture = pictureIn(scenario, view)
    const { grips } = drawPicture(picture.groups, { from: 0, to: picture.run.until }, ...windows[0])
    const lanes = timerLanesOf(picture).filter(
      ({ timer }) =>
        timer.input && timer.periods.some(({ armedAt, deadline }) => armedAt < deadline && deadline < Infinity),
    )
    expect(grips.map(({ lane }) => lane)).toEqual(expect.arrayContaining(lanes.map(({ id }) => id)))
  })

  test('has no label on an expiry', () => expect(coveredExpiriesIn(scenario, view)).toEqual([]))

  test('shows nothing from after an instant', () => {
    const { until } = pictureIn(scenario, view).run
    for (const at of [0.05, 0.4].map((share) => Math.round(share * until))) {
      const soFar = { ...view, shownUntil: [at] }
      expectPictureLaws(scenario, soFar)
      const periods = timerLanesOf(pictureIn(scenario, soFar)).flatMap(({ timer }) => timer.periods)
      expect(periods.filter(({ endedAt, losses = [] }) => Math.max(endedAt, ...losses) > at)).toEqual([])
    }
  })
})

/** The sender checks a deadline at its next poll, which is at most a backoff later. */
const DETECTION_MS = 100

test.each(cases.filter(({ name }) => name.startsWith('producer')))(
  '$name indents the request timeout only if the delivery timeout bounds the requests of a record',
  ({ scenario, view }) => {
    const { run, all } = pictureIn(scenario, view)
    const { within } = run.model.timers(scenario, 0).find(({ id }) => id === 'request')
    const deliveries = all[0].periods.filter(({ timer }) => timer === 'delivery')
    for (const { purpose, armedAt, endedAt } of all[0].periods) {
      if (purpose !== 'the record') continue
      const bound = deliveries.find((each) => each.armedAt <= armedAt && armedAt < each.endedAt)
      expect(bound?.timer).toBe(within)
      if (bound) expect(bound.endedAt).toBeLessThanOrEqual(bound.deadline + DETECTION_MS)
      if (bound) expect(endedAt).toBeLessThanOrEqual(bound.endedAt)
    }
  },
)

test('the lanes of a record whose broker goes offline say what ends each timer', () => {
  const { scenario, view } = cases.find(({ name }) => name === 'producer offline 4.4')
  const said = timerLanesOf(pictureIn(scenario, view)).map(({ about, captions, timer }) =>
    [about, ...(timer.periodCaptions ?? [captions]).map(([longest]) => longest)].join(' | ').replace(/\s/g, ' '),
  )
  expect(said).toEqual([
    'max.block.ms | Limit of 60 s not reached: send() returns at once',
    expect.stringMatching(/^delivery.timeout.ms \| Times out after 120 s for all attempts: .*TimeoutException$/),
    'linger.ms | Waits 5 ms',
    'request.timeout.ms | Times out after 30 s for the record | Times out after 30 s for metadata',
    'socket.connection.setup.timeout.ms | Times out after 10 s | Times out after 20 s | Limit of 30 s, the maximum',
    'retries, retry.backoff.ms | Unlimited retries, but the first retry waits for 100 ms and then cannot be sent',
    'tcp_retries2 | Limit of 927 s not reached: the request timeout came first',
    'tcp_syn_retries | Limit of 127 s not reached: the setup timeout came first',
  ])
})

test('an image of a nested picture has its headings, names and keys', () => {
  const { scenario, view } = cases.find(({ name }) => name === 'producer offline 4.4')
  const { run, groups, faults } = pictureIn(scenario, view)
  const { text: svg } = toSvg({ ...snapshotOf(run, { url: '', date: '' }), shown: groups, faults })
  for (const { name, about, timer } of timerLanesOf({ groups }))
    for (const text of [name, about, timer.group]) expect(svg).toContain(`>${text}<`)
})

function edited(id: string, situationId: string, values) {
  const figure = figures.find((each) => each.id === id)
  const situation = figure.situations.find((each) => each.id === situationId)
  const { view } = cases.find(({ name }) => name === `${id} ${situationId} 4.4`)
  return { scenario: scenarioOfFigure(figure, situation, '4.4', values), view }
}

test('if the expiries of a session leave no room, only its limit covers some of them', () => {
  const { scenario, view } = edited('brokers', 'crashes', { 'broker.session.timeout.ms': 1000 })
  for (const covering of coveredExpiriesIn(scenario, view)) expect(covering).toMatch(/px: 1\ss$/)
  expectPictureLaws(scenario, view)
})

test('the grip of a setting that Kafka raises has the value in force, and says why it goes no lower', () => {
  const { scenario } = edited('producer', 'offline', { 'request.timeout.ms': 130_000 })
  const changes = []
  const actions = createGripActions(() => ({ grips: { set: (change) => changes.push(change) }, drawn: scenario }))
  const key = 'delivery.timeout.ms'
  expect(actions.settingOf(0, key)).toMatchObject({
    value: 130_005,
    raised: expect.stringContaining('request.timeout.ms'),
  })
  for (const wanted of [60_000, 120_000, 125_000])
    expect(actions.set(0, key, wanted, nextGesture())).toContain('request.timeout.ms')
  expect(changes).toEqual([])
})

test.each(['brokers crashes 4.4', 'producer restarts 4.4'])('%s has the request that ends the wait', (id) => {
  const { scenario, view } = cases.find(({ name }) => name === id)
  const { timer } = timerLanesOf(pictureIn(scenario, view)).find((lane) => lane.timer.id === 'request')
  expect(timer.periods.map(({ purpose }) => purpose)).toEqual(['the record'])
})

test('the heartbeat timeout has a bar although the controller responds at once', () => {
  const { scenario, view } = cases.find(({ name }) => name === 'brokers crashes 4.4')
  const { timer } = timerLanesOf(pictureIn(scenario, view)).find((lane) => lane.timer.id === 'broker-heartbeat')
  expect(timer.periods).toHaveLength(1)
})
