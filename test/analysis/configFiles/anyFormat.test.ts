import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { diffOf } from '../../../src/tools/doctor/rewrite/diff.ts'
import { sampledRuns } from '../../support/sample.ts'

const upper = (key: string) => key.toUpperCase().replaceAll('.', '_')
type Writer = [name: string, header: string, line: (key: string, value: string) => string]

const writers: Writer[] = [
  ['properties', '', (k, v) => `${k} = ${v}`],
  ['shell', '', (k, v) => `export SPRING_KAFKA_PRODUCER_PROPERTIES_${upper(k)}='${v}'`],
  ['Compose', 'environment:\n', (k, v) => `  - SPRING_KAFKA_PRODUCER_PROPERTIES_${upper(k)}=${v}`],
  ['Kubernetes', 'env:\n', (k, v) => `  - name: SPRING_KAFKA_PRODUCER_PROPERTIES_${upper(k)}\n    value: "${v}"`],
  ['Spring properties', '', (k, v) => `spring.kafka.producer.properties.${k}=${v}`],
  ['Spring YAML', 'spring.kafka.producer:\n  properties:\n', (k, v) => `    "[${k}]": '${v}'`],
  ['a ConfigMap', 'data:\n  client.properties: |\n', (k, v) => `    ${k}=${v}`],
  ['Java', '', (k, v) => `  props.put(ProducerConfig.${upper(k)}_CONFIG, "${v}");`],
  ['Python', 'config = {\n', (k, v) => `  '${k}': '${v}',`],
]

const number = fc.bigInt({ min: -1n, max: 10n ** 20n }).map(String)
const settings = fc.record(
  { 'linger.ms': number, retries: number, 'max.block.ms': number },
  { requiredKeys: ['linger.ms'] },
)
const valuesIn = (text: string) =>
  readInput(text).sections.map(({ entries }) => Object.fromEntries(entries.map(({ key, value }) => [key, value])))

describe.each(writers)('%s', (_, header, line) => {
  const write = (given: { [key: string]: string }) =>
    header +
    Object.entries(given)
      .map(([key, value]) => line(key, value))
      .join('\n')

  test('the file with its diff applied has the changed settings', () => {
    const property = fc.property(settings, number, (given, value) => {
      const text = write(given)
      const side = (key: string, sign: string) =>
        diffOf(readInput(text).sections[0], [{ key, value }])
          .split('\n')
          .flatMap((each) => (each[0] === sign ? each.slice(1) : []))
          .join('\n')
      const changed = `${text.replace(side('linger.ms', '-'), side('linger.ms', '+'))}\n${side('batch.size', '+')}`
      expect(valuesIn(changed)).toEqual([{ ...given, 'linger.ms': value, 'batch.size': value }])
    })
    fc.assert(property, { numRuns: sampledRuns(10), examples: [[{ 'linger.ms': '0', 'max.block.ms': '-1' }, '0']] })
  })

  test('no secret or host name is in the result', () => {
    const key = fc.constantFrom(
      'sasl.jaas.config',
      'ssl.key.password',
      'bootstrap.servers',
      'group.id',
      'acks',
      'retries',
      'partition.assignment.strategy',
      'my.token',
    )
    const secret = fc.constantFrom(
      'zqxj',
      '5 # zqxj',
      '5zqxj',
      'internal.zqxj.com:9092',
      '1@zqxj:1',
      'password="zqxj";',
      'zqxj+A==',
      '10.77.77.77',
    )
    const property = fc.property(key, secret, secret, (name, value, stray) => {
      expect(JSON.stringify(readInput(`${write({ 'linger.ms': '1', [name]: value })}\n${stray}`))).not.toMatch(
        /zqxj|77/i,
      )
    })
    fc.assert(property, { numRuns: sampledRuns(40) })
  })
})

test('any mix of formats gives sections or a note, with lines that exist', () => {
  const pieces = writers.flatMap(([, header, line]) => [header, `${line('acks', '1')}\n`])
  const unit = fc.constantFrom(...pieces, ...'\n \t\\"\'{}[]:,#&*\0', '---\n', '__proto__', 'ProducerConfig values:\n')
  fc.assert(
    fc.property(fc.string({ unit, maxLength: 20 }), (text) => {
      const { sections, notes } = readInput(text)
      expect(sections.length + notes.length).toBeGreaterThan(0)
      for (const { line } of [...notes, ...sections.flatMap(({ entries }) => entries)])
        expect(text.split('\n')[line - 1]).toBeDefined()
    }),
    { numRuns: sampledRuns(300) },
  )
})
