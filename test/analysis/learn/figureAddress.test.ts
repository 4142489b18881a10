// The laws of a figure's address, and of the values that it holds.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { lessons, placeOf } from '../../../src/analysis/learn/course.ts'
import { addressOfFigure, parseFigureAddress } from '../../../src/analysis/learn/figures/address.ts'
import { contentsOf, releasesOf } from '../../../src/analysis/learn/figures/figure.ts'
import { figures, figureWithKey } from '../../../src/analysis/learn/figures/figures.ts'
import {
  editedFigure,
  withFaultTimes,
  withRelease,
  withSituation,
  withValue,
} from '../../../src/analysis/learn/figures/state.ts'
import { rejectedClientOf } from '../../../src/analysis/results/notes/rejectedClient.ts'
import { DRAFT_KEY } from '../../../src/base/kafka/settings/settings.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { sampledRuns } from '../../support/sample.ts'

const states = fc.constantFrom(...figures).chain((figure) =>
  fc.constantFrom(...figure.situations).chain((situation) =>
    fc.constantFrom(...releasesOf(figure, situation)).chain(({ kafka }) =>
      fc.record(
        {
          figure: fc.constant(figure),
          situation: fc.constant(situation),
          kafka: fc.constant(kafka),
          timer: fc.constantFrom(...contentsOf(figure, kafka).timers),
          values: fc.dictionary(
            fc.constantFrom(
              ...Object.keys({ ...figure.keys, ...figure.inLibrdkafka?.keys }),
              'fault.1.start',
              'fault.1.end',
            ),
            fc.oneof(fc.nat(20), fc.nat(400_000), fc.maxSafeNat(), fc.constant(undefined)),
            { maxKeys: 4, noNullPrototype: true },
          ),
        },
        { noNullPrototype: true },
      ),
    ),
  ),
)

test('an address reads back to the same state, and names no lesson', () =>
  fc.assert(
    fc.property(states, (state) => {
      const address = addressOfFigure(state)
      expect(parseFigureAddress(new URL(`https://example.org/#${address}`).hash.slice(1))).toStrictEqual({
        state,
        problems: [],
      })
      expect(placeOf(address)).toBeUndefined()
    }),
  ))

test('each value is in a scenario that Kafka accepts, or has a sentence', () =>
  fc.assert(
    fc.property(states, (state) => {
      const { scenario, unused } = editedFigure(state)
      expect(fromValue(scenario)).toHaveProperty('scenario')
      expect([...configRejectionsOf(scenario), ...[rejectedClientOf(scenario, 0) ?? []].flat()]).toEqual([])
      for (const [id, value] of Object.entries(state.values))
        if (id in unused) expect(unused[id].why).toMatch(/\w\.$/)
        else expect(inputOf(scenario, id)?.get(scenario, 0), id).toBe(value)
    }),
    { numRuns: sampledRuns(200) },
  ))

test('any text after "learn/" opens a figure', () =>
  fc.assert(
    fc.property(
      fc.constantFrom('', 'producer/', 'producer/offline/4.4?', 'brokers?timer='),
      fc.string(),
      (start, rest) => {
        expect(editedFigure(parseFigureAddress(`learn/${start}${rest}`).state).scenario.variants).toHaveLength(1)
      },
    ),
  ))

test.each(figures.flatMap(({ keys }) => Object.keys(keys)))(
  'learn/%s selects its timer in a release that has it',
  (key) => {
    const { state, problems } = parseFigureAddress(`learn/${key}`)
    expect(state).toMatchObject(figureWithKey(key))
    expect(problems).toEqual([])
    expect(lessons.map(({ id }) => id)).not.toContain(key)
    const { scenario } = editedFigure(state)
    if (key !== DRAFT_KEY) expect(inputOf(scenario, key)).toBeDefined()
  },
)

test.each([
  ['learn/nothing', /no lesson, figure or setting.*“nothing”/],
  ['learn/constructor', /“constructor”/],
  ['learn/producer/melts', /situation “melts”.*offline/],
  ['learn/producer/offline/1.7', /release “1.7”.*0\.8\.2/],
  ['learn/consumer/crashes/librdkafka', /release “librdkafka”/],
  ['learn/producer/offline/librdkafka?request.timeout.ms=5000', /setting “request.timeout.ms”.*socket\.timeout/],
  ['learn/producer?timer=poll', /timer “poll”.*request/],
  ['learn/producer?acks=1', /setting “acks”.*linger\.ms/],
  ['learn/producer?linger.ms=soon', /linger\.ms.*“soon”.*whole number/],
])('%s says what is wrong with it', (address, sentence) => {
  expect(parseFigureAddress(address).problems).toEqual([expect.stringMatching(sentence)])
})

test('a setting outlasts a release that lacks it, and the times of a fault stay with their situation', () => {
  const DELIVERY = 'delivery.timeout.ms'
  const edited = withFaultTimes(withValue(parseFigureAddress('learn').state, DELIVERY, 50_000), 0, {
    at: 3000,
    until: 9000,
  })
  expect(editedFigure(edited).scenario.world.faults[0]).toMatchObject({ at: 3000, until: 9000 })
  const old = withRelease(edited, '0.9')
  expect(editedFigure(old).unused).toEqual({
    [DELIVERY]: { why: 'Kafka 0.9 does not have this setting.', isRejected: false },
  })
  const frozen = withSituation(withRelease(old, '2.1'), edited.figure.situations[2])
  expect(frozen.values).toEqual({ [DELIVERY]: 50_000 })
  expect(withValue(frozen, DELIVERY, 120_000).values).toEqual({})
})

test('a value follows its timer to librdkafka, and has that client’s name in the address', () => {
  const { state } = parseFigureAddress(
    'learn/producer/offline/4.4?timer=max-block&request.timeout.ms=7000&max.block.ms=5000',
  )
  const native = withRelease(state, 'librdkafka')
  expect(addressOfFigure(native)).toBe('learn/producer/offline/librdkafka?socket.timeout.ms=7000&max.block.ms=5000')
  const { scenario, unused } = editedFigure(native)
  expect(scenario.variants).toMatchObject([
    { clients: { producer: 'librdkafka' }, config: { producer: { 'socket.timeout.ms': 7000 } } },
  ])
  expect(unused['max.block.ms'].why).toBe('librdkafka does not have this setting.')
})

test.each([
  ['learn', '4.4', 'delivery'],
  ['learn/request.timeout.ms', '4.4', 'request'],
  ['learn/socket.timeout.ms', 'librdkafka', 'request'],
  ['learn/message.timeout.ms', 'librdkafka', 'delivery'],
])('%s opens %s', (address, kafka, timer) => expect(parseFigureAddress(address).state).toMatchObject({ kafka, timer }))
