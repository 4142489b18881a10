// How a change is spelled, and how it is written into a text. The entries are written by hand, to reach rare forms.

import { expect, test } from 'vitest'
import { diffOf } from '../../../src/tools/doctor/rewrite/diff.ts'
import { applyEdits } from '../../../src/tools/doctor/rewrite/rewrite.ts'

const entryWith = (fields = {}) => ({ key: 'acks', written: 'acks', value: '1', line: 1, ...fields })

function sectionWith({ framework = 'none', ...fields }, entry) {
  const context = { framework: { value: framework } }
  return { component: 'producer', context, entries: [entryWith(entry)], ignored: [], copies: [], ...fields }
}

const code = { format: 'code' }
const json = { format: 'json' }
const nestedYaml = { format: 'yaml', place: { syntax: 'nested-yaml' } }
const lookup = { writtenValue: 'env.get("ACKS", 1)', template: '%k: %v' }

// biome-ignore format: one line a case
test.each([
  ['a key of several levels has no place in nested YAML', nestedYaml, {}, 'linger.ms=5', '# Set Kafka’s linger.ms to 5. Its place in this file is not known.'],
  ['a key of one level has a place there', nestedYaml, { template: '%k: %v' }, 'retries=5', '+retries: 5'],
  ['Spring passes a key on to the client of Streams', { format: 'spring-properties', framework: 'streams' }, {}, 'linger.ms=5', '+spring.kafka.streams.properties.producer.linger.ms=5'],
  ['code for Streams names the client', { ...code, framework: 'streams' }, {}, 'linger.ms=5', '+"producer.linger.ms": "5"'],
  ['the image of Bitnami gets its prefix', { format: 'environment', framework: 'bitnami-image' }, { written: 'KAFKA_ACKS' }, 'linger.ms=5', '+KAFKA_CFG_LINGER_MS=5'],
  ['.NET gets a property', code, { written: 'Acks' }, 'linger.ms=5', '+LingerMs = 5,'],
  ['a number of .NET has no quotes', code, { written: 'ClientId', template: 'config.%k = "%v";' }, 'linger.ms=5', '+config.LingerMs = 5;'],
  ['a member of .NET is a string in JSON', json, { written: 'Acks' }, 'acks=all', '-Acks=1\n+Acks="All"'],
  ['a word in JSON has quotes', json, {}, 'compression.type=lz4', '+"compression.type": "lz4",'],
  ['a boolean in JSON has none', json, {}, 'enable.idempotence=true', '+"enable.idempotence": true,'],
  ['a boolean in code is a string', code, {}, 'acks=true', '-acks=1\n+acks="true"'],
  ['a number stays a number as the default of a lookup', code, lookup, 'acks=-1', '-acks: env.get("ACKS", 1)\n+acks: env.get("ACKS", -1)'],
  ['a word gets quotes as the default of a lookup', code, lookup, 'acks=all', '-acks: env.get("ACKS", 1)\n+acks: env.get("ACKS", "all")'],
  ['a key that the file lacks needs no removal', json, {}, 'retries', ''],
])('%s', (_, section, entry, change, diff) => {
  const [key, value] = change.split('=')
  expect(diffOf(sectionWith(section, entry), [{ key, value }])).toBe(diff)
})

const set = (entry) => ({
  kind: 'set',
  entry: entryWith(entry),
  written: entryWith(entry).written,
  template: entry.template,
  value: 'all',
})
const add = (entry, written = 'retries') => ({
  kind: 'add',
  entry: entryWith(entry),
  written,
  template: entry.template,
  value: '5',
})
const remove = (entry) => ({ kind: 'remove', entry: entryWith(entry) })
const variable = { written: 'ACKS', template: '- name: %k\n  value: %v' }
const nested = { template: '  %k: %v' }

// biome-ignore format: one line a case
test.each([
  ['an empty value is filled in', 'acks=', [set({ value: '' })], 'acks=all'],
  ['a value on the next line is replaced', '- name: ACKS\n  value: 1', [set(variable)], '- name: ACKS\n  value: all'],
  ['a neighbor of two lines gives two lines', '- name: ACKS\n  value: 1', [add(variable, 'RETRIES')], '- name: RETRIES\n  value: 5\n- name: ACKS\n  value: 1'],
  ['a continued command stays continued', 'run \\\n  acks=1', [add({ line: 2 })], 'run \\\n  retries=5 \\\n  acks=1'],
  ['a map gets a key only once', 'a:\n  acks: 1\n  b: 1', [add({ ...nested, line: 2 }), add({ ...nested, written: 'b', line: 3 })], 'a:\n  retries: 5\n  acks: 1\n  b: 1'],
  ['a name of Spring stands before the outermost map', 'a:\n  acks: 1', [add({ template: '%k: %v', line: 2 }, 'spring.x')], 'spring.x: 5\na:\n  acks: 1'],
  ['a removed setting cannot be set', 'acks=1\nb=2', [remove({}), set({})], 'b=2'],
])('%s', (_, text, edits, expected) => {
  expect(applyEdits(text, edits).text).toBe(expected)
})

// biome-ignore format: one line a case
test.each([
  ['its line lacks the key', 'b=2', set({})],
  ['its line lacks the neighbor', 'b=2', add({})],
  ['its line is beyond the end', 'b=2', set({ line: 5 })],
  ['its value is not found among other settings', 'acks=x b=2', set({})],
  ['its hidden value shares the line with others', 'b=2 acks=x', remove({ hidden: true })],
])('an edit changes nothing if %s', (_, text, edit) => {
  expect(applyEdits(text, [edit])).toEqual({ text, diff: '' })
})

test('the diff hides the name of an emptied map that may be a host', () => {
  const { diff } = applyEdits('db.example.com:\n  acks: 1', [remove({ ...nested, line: 2 })])
  expect(diff).toBe('@@ -1,1 +0,0 @@\n-…:\n@@ -2,1 +0,0 @@\n-  acks: 1')
})
