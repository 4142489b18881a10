// Fixes in files whose form makes an edit difficult.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: The files have placeholders.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { editsOf } from '../../../src/tools/doctor/rewrite/diff.ts'
import { applyEdits } from '../../../src/tools/doctor/rewrite/rewrite.ts'
import { sampledRuns } from '../../support/sample.ts'
import { strictProblems } from '../../support/strictParser.ts'
import { expectValidFix } from './fixLaw.ts'

const BINDINGS = 'spring.cloud.stream.kafka.bindings'
const TYPO =
  'spring:\n  kafka:\n    consumer:\n      group-id: a\n      properties:\n        sesion.timeout.ms: 40000\n'
const indented = (text: string): string => text.replace(/^(?=.)/gm, '    ')

// biome-ignore format: one line a case
test.each([
  ['the only key of a map', TYPO, /properties:\n {8}session\.timeout\.ms: 40000\n$/],
  ['a file in a ConfigMap', `kind: ConfigMap\ndata:\n  application.yml: |\n${indented(TYPO)}`, /\n {4}spring.kafka.consumer.properties.session/],
  ['2 profiles', ['a', 'b'].map((id) => `spring.config.activate.on-profile: ${id}\n${TYPO}`).join('---\n'), /session.*---.*session/s],
  ['variables in a ConfigMap', 'kind: ConfigMap\ndata:\n  SPRING_KAFKA_PRODUCER_PROPERTIES_DELIVERY_TIMEOUT_MS: 90s\n', /"90000"/],
  ['a default inside a default', 'spring.kafka.producer:\n  acks: ${A:${B:1}}\n  properties.enable.idempotence: true', /\$\{A:\$\{B:all\}\}/],
])('a fix works with %s', async (_, text, expected) => {
  expect(await expectValidFix('application.yml', text)).toMatch(expected)
})

test('a key that several bindings need is added once', () => {
  const forms = fc.constantFrom(
    ['properties', '', (n, ms) => `${BINDINGS}.a${n}-out-0.producer.configuration.linger.ms=${ms}`],
    ['yaml', '', (n, ms) => `${BINDINGS}.a${n}-out-0:\n  producer.configuration:\n    linger.ms: ${ms}`],
    ['yaml', `${BINDINGS}:\n`, (n, ms) => `  a${n}-out-0.producer:\n    configuration: { linger.ms: ${ms} }`],
  )
  fc.assert(
    fc.property(forms, fc.array(fc.nat(3), { minLength: 2, maxLength: 5 }), ([syntax, start, write], lingers) => {
      const text = start + lingers.map((ms, n) => write(n, ms)).join('\n')
      const edits = readInput(text, { syntax }).sections.flatMap((each) =>
        editsOf(each, [{ key: 'acks', value: 'all' }]),
      )
      const changed = applyEdits(text, edits).text
      expect([strictProblems(changed, syntax), changed.match(/acks/g)]).toEqual([[], ['acks']])
    }),
    { numRuns: sampledRuns(20) },
  )
})
