// biome-ignore-all lint/suspicious/noTemplateCurlyInString: configuration files have such placeholders

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { syntaxes } from '../../../src/analysis/configFiles/context.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'
import { readText } from './pairs.ts'

/** The name of the file, and its text around a line with `%k` and `%v`. */
const files = [
  ['a.properties', '', '  %k = %v', ''],
  ['a.java', 'import java.util.Map;\nclass A {\n  void f() {', '    p.put("%k", %v);', '  }\n}'],
  ['a.kt', 'val p = Properties().apply {', '  this["%k"] = "%v"', '}'],
  ['a.scala', 'val p = Map(', '  "%k" -> "%v",', ')'],
  ['a.py', 'def f():\n    return Producer({', "        '%k': %v,", '    })'],
  ['a.go', 'package a\nvar c = kafka.ConfigMap{', '\t"%k": %v,', '}'],
  ['a.rb', 'c = {', '  "%k" => %v,', '}'],
  ['a.rs', 'let c = ClientConfig::new()', '    .set("%k", "%v")', '    .create();'],
  ['a.cs', 'var c = new Dictionary<string, string> {', '  { "%k", "%v" },', '};'],
  ['a.conf', 'akka.kafka.producer.kafka-clients {', '  %k = "%v"', '}'],
  ['a.tf', 'locals {\n  c = {', '    "%k" = %v', '  }\n}'],
  ['b.tf', 'locals {\n  c = <<-P', '    %k=%v', '  P\n}'],
  ['a.sh', '#!/bin/sh\nkafka-console-producer.sh \\', '  --producer-property %k=%v \\', '  --topic t'],
  ['a.yml', 'producer:', "  %k: '%v'", ''],
] as const

const fill = (template: string, key: string, value: string) => template.replace('%k', key).replace('%v', value)
const number = fc.bigInt({ min: -1n, max: 10n ** 20n }).map(String)
const settings = fc.dictionary(fc.constantFrom('linger.ms', 'batch.size', 'request.timeout.ms'), number, { minKeys: 1 })

describe.each(files)('%s', (name, header, form, footer) => {
  test('each setting is read back with its line and its template, with and without the name', () => {
    const property = fc.property(settings, fc.boolean(), (given, isNamed) => {
      const lines = Object.entries(given).map(([key, value]) => fill(form, key, value))
      const text = [header, ...lines, footer].join('\n')
      const { pairs, notes } = readText(text, isNamed ? { name } : {})
      expect(pairs.map(({ key, value }) => [key, value])).toEqual(Object.entries(given))
      expect(new Set(pairs.map(({ scope }) => scope)).size).toBe(1)
      expect(notes).toEqual([])
      for (const { line, template = '%k=%v', written, value = '', writtenValue = value } of pairs)
        expect(fill(template, written, writtenValue)).toBe(text.split('\n')[line - 1])
    })
    fc.assert(property, { numRuns: sampledRuns(15) })
  })
})

const pieces = [
  ...files.flatMap(([, header, form, footer]) => [`${header}\n`, `${fill(form, 'linger.ms', '5')}\n`, footer]),
  ...'\n \t\\"\'`{}[]()<>:;,.#=&*$a',
  ...[
    '"""',
    '\\"',
    '/*',
    '//',
    '<<A\n',
    '${a}',
    '{{',
    'if (a) ',
    'KAFKA_A=',
    'new ProducerConfig{',
    'Acks = 1',
    '__proto__',
  ],
]

describe.each(syntaxes)('any text as %s', (syntax) => {
  test('gives pairs whose names are in their lines', () => {
    const property = fc.property(
      fc.string({ unit: fc.constantFrom(...pieces), maxLength: 25, size: 'max' }),
      (text) => {
        const lines = text.split('\n')
        const { pairs, notes } = readText(text, { syntax })
        for (const note of notes) expect(lines[Number.parseInt(note, 10) - 1]).toBeDefined()
        for (const { line, written } of pairs.filter(({ key }) => key === 'linger.ms' && !text.includes('\\')))
          expect(lines[line - 1]).toContain(written)
      },
    )
    const afterMistake = '  "linger.ms" => 5,\ndef f():\n    return Producer({\n  "linger.ms" -> "5",\n'
    fc.assert(property, { numRuns: 1 + sampledRuns(200), examples: [[afterMistake]] })
  })
})

describe.each([undefined, 'properties', 'environment', 'code', 'hocon', 'terraform'] as const)('as %s', (syntax) => {
  test('a long repetition of any piece is read', () => {
    for (const piece of sampledInputs(pieces.filter(Boolean)))
      expect(() => readText(`a ${piece.repeat(Math.floor(40_000 / piece.length))}=`, { syntax }), piece).not.toThrow()
  })
})
