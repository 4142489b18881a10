// What a review makes of a byte order mark, of the profiles of Quarkus, and of Spring's concurrency.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { failoverOf } from '../../../src/labs/failover/scenario/types.ts'
import { assumedIdsOf, withConfirmedSizes } from '../../../src/tools/review/assumedSizes.ts'
import { exampleOf, withFiles } from '../../../src/tools/review/example.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { review } from '../../../src/tools/review/labs/failover/system.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../../src/labs/failover/lab.ts'

const paste = (text: string, given = exampleOf(review)) =>
  withFiles(given, [{ name: 'pasted', text }], withConfigurations)

const withProducer = (text: string) => withConfigurations(review.usualSystem, [{ name: 'producer.properties', text }])

test.each(['acks=all', 'acks=0', 'delivery.timeout.ms=1'])('%s after a byte order mark is not applied', (line) => {
  const { system, notes } = withProducer(`\ufeff${line}\nlinger.ms=5`)
  expect(system).toEqual(withProducer('linger.ms=5').system)
  expect(notes.join(' ')).toContain('Kafka ignores this line')
})

test('a byte order mark before a comment changes nothing', () =>
  expect(withProducer('\ufeff# Orders\nacks=0').system).toEqual(withProducer('acks=0').system))

test('for librdkafka, a line after a byte order mark is open if it can change a result', () => {
  const openAfter = (line) => withProducer(`\ufeff${line}\nmessage.timeout.ms=9000`).system.unsimulated
  expect(openAfter('acks=1')).toHaveLength(1)
  expect(openAfter('request.required.acks=1')).toHaveLength(1)
  expect(openAfter('client.id=a')).toBeUndefined()
})

const OUT = 'mp.messaging.outgoing.a.'
const IN = 'mp.messaging.incoming.b.'
const CHANNELS = [`${OUT}connector=smallrye-kafka`, `${IN}connector=smallrye-kafka`, `${OUT}acks=1`]
const LINES = [
  `${OUT}acks=all`,
  `${OUT}linger.ms=7`,
  `${OUT}connector=smallrye-in-memory`,
  `${IN}session.timeout.ms=12000`,
  `${IN}group.id=\${quarkus.uuid}`,
  `${IN}group.instance.id=a`,
  'mp.messaging.outgoing.c.connector=smallrye-kafka',
  'kafka.request.timeout.ms=9000',
]

test('the lines of a profile that is not active do not change the system', () => {
  const profiled = fc.tuple(fc.constantFrom('%dev.', '%test.', '%dev,test.', '%staging.'), fc.constantFrom(...LINES))
  fc.assert(
    fc.property(fc.subarray(LINES.slice(3)), fc.array(profiled, { minLength: 1, maxLength: 4 }), (own, others) => {
      const [first, ...rest] = others.map((parts) => parts.join(''))
      const { system, notes } = paste([first, ...CHANNELS, ...own, ...rest].join('\n'))
      expect(system).toEqual(paste([...CHANNELS, ...own].join('\n')).system)
      expect(notes.join(' ')).toContain('The profile prod is assumed to be active')
    }),
    { numRuns: sampledRuns(30) },
  )
})

test.each([
  ['prod', [`%prod.${OUT}acks=all`, `%dev.${OUT}acks=0`]],
  ['the one that the file names', ['quarkus.profile=live', `%live.${OUT}acks=all`, `%prod.${OUT}acks=0`]],
  ['the last that the file names', ['quarkus.profile=a,b', `%b.${OUT}acks=all`, `%a.${OUT}acks=0`]],
])('the active profile is %s, and overrides the lines without one', (_, lines) => {
  const { system, applied } = paste([...lines, ...CHANNELS].join('\n'))
  expect(applied.filter(({ key }) => key === 'acks').map(({ value }) => value)).toEqual(['all'])
  expect(system.unsimulated?.join()).not.toContain('acks')
})

test('a profile in YAML is not another producer', () => {
  const channel = (indent: string, line: string): string =>
    ['mp:', ' messaging:', '  outgoing:', '   a:', `    ${line}`].map((each) => indent + each).join('\n')
  const own = `${channel('', 'connector: smallrye-kafka')}\n    acks: 1`
  expect(paste(`${own}\n"%dev":\n${channel(' ', 'acks: all')}`).system).toEqual(paste(own).system)
})

const spring = (concurrency: number | string): string =>
  `spring.kafka.consumer.max-poll-records=50\nspring.kafka.listener.concurrency=${concurrency}`

test.each([2, 4, 5])('a concurrency of %i replaces an assumed number of consumers, which stays assumed', (count) => {
  const { system, notes } = paste(spring(count))
  expect([failoverOf(system).consumers, assumedIdsOf(system)]).toEqual([count, expect.arrayContaining(['consumers'])])
  expect(notes.join(' ')).toContain(`concurrency=${count}`)
})

test.each([
  ['a stated number', 4, withConfirmedSizes(exampleOf(review))],
  ['a placeholder', `\${THREADS}`, exampleOf(review)],
  ['a number that cannot be simulated', 1_000_000, exampleOf(review)],
])('with %s, the concurrency is named as not used', (_, concurrency, given) => {
  const { system, notes } = paste(spring(concurrency), given)
  expect(system.world).toEqual(paste('spring.kafka.consumer.max-poll-records=50', given).system.world)
  expect(notes.join(' ')).toMatch(/does not use \S*concurrency/)
})
