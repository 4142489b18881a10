import { describe, expect, test } from 'vitest'
import { formatFieldDuration, formatFieldValue } from '../../../src/app/controls/values.ts'
import { validateWithMessages } from '../../../src/base/kafka/settings/messages.ts'
import type { Config, Value } from '../../../src/base/kafka/settings/types.ts'
import { connectTimeoutField, sysctlFields, wheelFields } from '../../../src/base/scenario/declared/kernel.ts'
import { brokerFields } from '../../../src/base/scenario/declared/nodes.ts'
import { faultFieldsOf } from '../../../src/base/scenario/faultFields.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { parseField } from '../../../src/base/scenario/parse/bounds.ts'
import { parseSetting } from '../../../src/base/scenario/parse/settingValues.ts'
import { labs } from '../../support/labs.ts'

const declared = Object.assign(
  {},
  sysctlFields,
  wheelFields,
  brokerFields,
  { connectTimeoutField },
  ...labs.map((lab) => faultFieldsOf(lab)),
)
const inputs = allPresets()
  .toReversed()
  .flatMap(({ scenario }) => inputsOf(scenario).filter(({ keyIn }) => !keyIn))
const fieldBounds = Object.fromEntries(
  [...Object.entries(declared), ...inputs.map((input) => [input.id.replace(/\d+/g, 'N'), input])].flatMap(
    ([id, { bounds }]) => (bounds ? [[id, bounds]] : []),
  ),
)

describe('parsing a cluster or network field', () => {
  test.each<[string, string, string, number]>([
    ['digits', 'latency', '25', 25],
    ['blanks around them', 'latency', ' 25 ', 25],
    ['a plus sign, as Java reads it', 'latency', '+25', 25],
    ['a latency of 0', 'latency', '0', 0],
    ['a whole day', 'until', '86400000', 86_400_000],
  ])('%s', (_, field, text, value) => expect(parseField(fieldBounds[field], text)).toEqual({ value }))

  test.each<[string, string, string, RegExp, RegExp]>([
    ['empty', 'latency', '', /The latency is empty/, /Use a whole number/],
    ['blank', 'latency', '   ', /empty/, /Use a whole number/],
    ['a word', 'latency', 'slow', /must be a number/, /Use a whole number/],
    ['a fraction', 'latency', '0.5', /must be a whole number/, /Use a whole number/],
    ['a negative number', 'latency', '-1', /cannot be negative/, /from 0 to 60000 ms/],
    ['too much', 'latency', '60001', /at most 60000 ms/, /from 0 to 60000 ms/],
    ['too little', 'until', '0', /at least 1 ms/, /from 1 to/],
    ['a huge number', 'until', '9'.repeat(60), /at most 86400000 ms/, /from 1 to/],
    ['a huge text', 'until', '9'.repeat(1_000_000), /too many characters/, /Use a whole number/],
    ['too many minutes', 'latency', '2 min', /at most 60000 ms/, /from 0 to 60000 ms/],
    ['an unknown unit', 'until', '5 constructor', /must be a number/, /Use a whole number/],
    ['an exponent', 'until', '3e4', /must be a number/, /Use a whole number/],
    ['sixty-one brokers', 'nodes', '61', /at most 60/, /from 1 to 60/],
    ['no retransmission', 'synRetries', '0', /at least 1/, /from 1 to 127/],
  ])('%s', (_, field, text, what, hint) => {
    const parsed = parseField(fieldBounds[field], text, 'some.path')
    expect(parsed).toMatchObject({
      problem: { path: 'some.path', what: expect.stringMatching(what), hint: expect.stringMatching(hint) },
    })
  })
})

test.each(Object.keys(fieldBounds))('%s reads what it shows, and only its own unit', (field) => {
  const { min, max, unit } = fieldBounds[field]
  for (const value of [min, max]) {
    expect(parseField(fieldBounds[field], formatFieldValue(value))).toEqual({ value })
    expect(parseField(fieldBounds[field], formatFieldDuration(value))).toEqual(
      unit === 'ms' ? { value } : { problem: expect.anything() },
    )
  }
  for (const text of ['1.500', '1,5'])
    expect(parseField(fieldBounds[field], text)).toHaveProperty('problem.what', expect.stringContaining('ambiguous'))
})

const SETUP = 'socket.connection.setup.timeout.ms'
const of = (kafka: string, config: Config = {}) => ({ kafka, config })

describe('parsing a setting field', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, ReturnType<typeof of>, string, string, Value, RegExp | undefined]>([
    ['a number', of('2.7'), SETUP, '3000', 3000, undefined],
    ['a duration', of('2.7'), SETUP, '0.5 s', 500, undefined],
    ['a size', of('2.7'), 'buffer.memory', '32 MiB', 33_554_432, undefined],
    ['outer blanks and a plus, as Kafka reads them', of('2.7'), SETUP, ' +3000 ', 3000, undefined],
    ['a setup timeout of 0, which Kafka accepts (X8)', of('2.7'), SETUP, '0', 0, /does not turn the timeout off/],
    ['a negative setup timeout, which Kafka accepts', of('4.4'), SETUP, '-1', -1, /does not turn the timeout off/],
    ['a base that its maximum follows (X1)', of('2.7'), 'reconnect.backoff.ms', '500', 500, /reconnect.backoff.max.ms is also 500/],
    ['a base beyond its maximum (X7)', of('3.9'), SETUP, '45000', 45_000, /always 30000 ms/],
    ['a request timeout that raises the delivery timeout (X2)', of('2.7'), 'request.timeout.ms', '130000', 130_000, /delivery.timeout.ms to 130000/],
    ['a value below the bounds that 0.8.2 declares and never checks', of('0.8.2'), 'retry.backoff.ms', '-1', -1, undefined],
    ['a setting that replaces its successor (KIP-19)', of('0.9'), 'timeout.ms', '5000', 5000, undefined],
    ['a word', of('3.9'), 'metadata.recovery.strategy', 'rebootstrap', 'rebootstrap', undefined],
    ['a case-insensitive choice in capitals', of('3.9'), 'metadata.recovery.strategy', 'REBOOTSTRAP', 'rebootstrap', undefined],
  ])('%s', (_, variant, key, text, value, note) => {
    const parsed = parseSetting(variant, key, text)
    expect('value' in parsed && parsed.value).toBe(value)
    const { fields } = validateWithMessages(variant.kafka, { [key]: value })
    const related = fields.filter((field) => field.key === key || field.rule === 'X1')
    expect(related.map(({ says }) => says).join('')).toMatch(note ?? /^$/)
  })

  // biome-ignore format: a case is one line.
  test.each<[string, ReturnType<typeof of>, string, string, RegExp, 'accepts' | 'refuses' | undefined]>([
    ['empty', of('2.7'), SETUP, '', /is empty/, 'refuses'],
    ['a word for a number', of('2.7'), SETUP, 'thirty', /must be a number/, 'refuses'],
    ['a fraction', of('2.7'), SETUP, '0.5', /whole/, 'refuses'],
    ['a value below Kafka’s minimum', of('2.7'), 'request.timeout.ms', '-1', /rejects values below 0/, 'refuses'],
    ['an int beyond its type', of('2.7'), 'request.timeout.ms', '2147483648', /out of range/, 'refuses'],
    ['a long beyond its type', of('2.7'), 'max.block.ms', '9223372036854775808', /cannot parse/, 'refuses'],
    ['an unknown choice', of('3.9'), 'metadata.recovery.strategy', 'never', /only these values: none, rebootstrap/, 'refuses'],
    ['a word that this release dropped', of('3.1'), 'client.dns.lookup', 'default', /only these values: use_all_dns_ips/, 'refuses'],
    ['six requests in flight from 4.0 (X6)', of('4.0'), 'max.in.flight.requests.per.connection', '6', /rejects values above 5/, 'refuses'],
    ['a request timeout of 0, which the draft of KIP-19 does not bound', of('kip-19-draft'), 'request.timeout.ms', '0', /would time out in the poll that sends it/, 'accepts'],
    ['a fetch timeout of 0, which is unlimited in 0.8.2', of('0.8.2'), 'metadata.fetch.timeout.ms', '0', /would wait forever/, 'accepts'],
    ['a setting that came later', of('2.6'), SETUP, '3000', /not in Kafka 2.6 \(added in Kafka 2.7\)/, undefined],
  ])('%s', (_, variant, key, text, what, kafka) => {
    const parsed = parseSetting(variant, key, text)
    expect(parsed).toMatchObject({ problem: { path: key, what: expect.stringMatching(what), hint: expect.stringMatching(/\.$/) } })
    expect('problem' in parsed && parsed.problem.kafka).toBe(kafka)
  })
})

test('the largest long keeps all its digits', () =>
  expect(parseSetting(of('2.7'), 'max.block.ms', '9223372036854775807')).toEqual({ value: '9223372036854775807' }))
