// Tokens of build tools, enums of an application and the variables of a client, in the forms that people write.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { ReadOptions } from '../../../src/analysis/configFiles/context.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { openOf } from '../../../src/base/scenario/edit/openSettings.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'
import { countingSeverity } from '../../../src/tools/doctor/certainty.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { review } from '../../../src/tools/review/labs/failover/system.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../../src/labs/failover/lab.ts'
import '../../support/propertySeed.ts'

const severityOf = (text: string, options: ReadOptions): string =>
  quickReport(readInput(text, options), {}).sections.map(countingSeverity).join()

const openIn = (name: string, text: string): string[] =>
  openOf(withConfigurations(review.usualSystem, [{ name, text }]).system).map(({ key }) => key)

const TOKENS = [
  '@project.version@',
  '@LIMIT@',
  '@@LIMIT@@',
  '@a.list[0].name@',
  `\${limit}`,
  '%LIMIT%',
  '%%LIMIT%%',
  '#{Limit}#',
  '__LIMIT__',
  '^limit^',
]
const tokens = fc.constantFrom(...TOKENS)
const spring = (line: string): string =>
  `spring:\n  kafka:\n    producer:\n      properties:\n        request.timeout.ms: 20000\n        ${line}\n`

test('a token in another key changes no section', () => {
  const places = fc.constantFrom(
    'a: %',
    'a: %-%',
    'a: v% # built',
    'a:\n  - %\n  - b',
    'a: [%, b]',
    'a: "%"',
    'a:\n  %: b',
  )
  const plain = spring('delivery.timeout.ms: 8000')
  fc.assert(
    fc.property(tokens, places, fc.constantFrom('application.yml', undefined), (token, place, name) => {
      // YAML does not allow these braces in a list in brackets.
      fc.pre(!(token.startsWith('$') && place.includes('[')))
      const { sections, notes } = readInput(plain + place.replaceAll('%', () => token), { name })
      expect({ sections, notes }).toEqual({ sections: readInput(plain, { name }).sections, notes: [] })
    }),
    { numRuns: sampledRuns(200) },
  )
})

test('a value with a token is unknown in each syntax, and open in a review', () => {
  const files = fc.constantFrom(
    ['application.yml', spring('delivery.timeout.ms: §')],
    ['producer.properties', 'acks=all\ndelivery.timeout.ms=§'],
    ['producer.json', '{\n  "acks": "all",\n  "delivery.timeout.ms": §\n}'],
    ['app.env', 'SPRING_KAFKA_PRODUCER_PROPERTIES_DELIVERY_TIMEOUT_MS=§'],
  )
  fc.assert(
    fc.property(tokens, files, fc.constantFrom('', '000'), (token, [name, form], digits) => {
      fc.pre(!(token.startsWith('$') && name.endsWith('json')))
      const text = form.replace('§', () => token + digits)
      expect(readInput(text, { name }).sections[0].unresolved).toEqual(['delivery.timeout.ms'])
      expect(openIn(name, text)).toContain('delivery.timeout.ms')
    }),
  )
})

test('a token hides no mistake of the YAML', () => {
  expect(readInput(`a: @b@\nc: "d\n`, { name: 'a.yml' }).notes.some(({ unread }) => unread)).toBe(true)
})

const own = (line: string): string => `shop:\n  kafka:\n    consumer:\n      group-id: a\n      ${line}\n`

test.each([
  ['application.yml', own('auto-offset-reset: LATEST'), 'latest'],
  ['application.yml', own('autoOffsetReset: Earliest'), 'earliest'],
  ['application.yml', own('isolation-level: READ_COMMITTED'), 'read_committed'],
  ['application.yml', own('isolation-level: ReadCommitted'), 'read_committed'],
  ['application.yml', 'shop:\n  kafka:\n    producer:\n      compression-type: LZ4\n      linger-ms: 5', 'lz4'],
  ['app.env', 'SHOP_KAFKA_GROUP_ID=a\nSHOP_KAFKA_AUTO_OFFSET_RESET=EARLIEST', 'earliest'],
  ['shop.json', '{ "shop": { "kafka": { "groupId": "a", "autoOffsetReset": "NONE" } } }', 'none'],
])('the name of an enum under an own prefix is its value: %s %j', (name, text, value) => {
  expect(severityOf(text, { name })).toBe('fine')
  expect(readInput(text, { name }).sections[0].entries).toContainEqual(expect.objectContaining({ value }))
})

test.each([
  ['no such value', own('auto-offset-reset: NEWEST'), {}, 'risky'],
  ['the key of Kafka', own('auto.offset.reset: LATEST'), {}, 'broken'],
  ['a named component', own('auto-offset-reset: LATEST'), { component: 'consumer' }, 'broken'],
  ['Spring Boot', 'spring:\n  kafka:\n    consumer:\n      auto-offset-reset: LATEST', {}, 'broken'],
] as const)('capitals stay a mistake with %s', (_, text, options, severity) => {
  expect(severityOf(text, { name: 'application.yml', ...options })).toBe(severity)
})

const BROKER = 'services:\n  kafka:\n    image: apache/kafka:4.1.0\n    healthcheck:\n      retries: 9\n'
const VARIABLES = { ACKS: 1, RETRIES: 2, REQUEST_TIMEOUT_MS: 3, BATCH_SIZE: 4 }

test.each(
  ['SINK_KAFKA_CLIENT_', 'SINK_', 'KAFKA_OUT_'].flatMap((prefix) =>
    ['%k: "%v"', '- %k=%v', '- name: %k\n        value: "%v"'].map((form) => [prefix, form]),
  ),
)('the note has all variables of a client: %s %j', (prefix, form) => {
  const lines = Object.entries(VARIABLES).map(([key, value]) =>
    form.replace('%k', prefix + key).replace('%v', `${value}`),
  )
  const text = `${BROKER}  sink:\n    image: sink\n    environment:\n      ${[...lines, form.replace('%k', 'DB_RETRIES').replace('%v', '8')].join('\n      ')}`
  const notes = readInput(text, { name: 'compose.yml' })
    .notes.map(({ says }) => says)
    .join(' ')
  for (const setting of ['acks=1', 'retries=2', 'request.timeout.ms=3', 'batch.size=4'])
    expect(notes).toContain(setting)
  expect(notes).not.toMatch(/retries=[89]/)
  expect(openIn('compose.yml', text)).toContain('retries')
})
