import { expect, test } from 'vitest'
import { acceptedValue } from '../../../src/app/controls/acceptedValue.ts'
import { readPastedConfiguration } from '../../../src/app/scenario/drawer/pastedConfiguration.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { parse } from '../../../src/entry/library/index.ts'

test.each([
  ['group.consumer.session.timeout.ms', 6000, 45_000],
  ['group.consumer.session.timeout.ms', 300_000, 60_000],
  ['group.consumer.heartbeat.interval.ms', 100, 5000],
  ['group.consumer.heartbeat.interval.ms', 40_000, 15_000],
])('the slider of %s stops on its way to %i at the broker’s bound', (key, wanted, bound) => {
  const scenario = parse({ lab: 'groups', variants: [{ kafka: '4.4', config: { 'group.protocol': 'consumer' } }] })
  expect(acceptedValue(scenario, [0], inputOf(scenario, key), wanted).value).toBe(bound)
})

test('the keys of an application in a pasted file share their sentences', () => {
  const foreignLines = Array.from({ length: 300 }, (_, n) => `app.option${n}=x`)
  const { assignments, unused } = readPastedConfiguration(
    ['acks=1', ...foreignLines].join('\n'),
    parse({ lab: 'failover' }),
  )
  expect(assignments).toMatchObject([{ id: 'acks' }])
  expect(unused.join(' ').length).toBeLessThan(500)
})
