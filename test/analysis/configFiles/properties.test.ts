import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readProperties } from '../../../src/analysis/configFiles/syntax/properties.ts'

const read = (text: string) => readProperties(text).entries.map(({ line, key, value }) => `${line} ${key}|${value}`)

test.each([
  ['a key ends at =, : or a blank', 'a=1\nb : 2\n  c 3\nd', ['1 a|1', '2 b|2', '3 c|3', '4 d|']],
  ['only one separator is skipped', 'a = =1', ['1 a|=1']],
  ['quotes, comments and trailing blanks stay in a value', 'a="1" # x ', ['1 a|"1" # x ']],
  ['CR, LF and CRLF end a line', 'a=1\rb=2\r\nc=3\n', ['1 a|1', '2 b|2', '3 c|3']],
  ['a continuation loses its indentation', 'a=1\\\n   #2\nb=3\\', ['1 a|1#2', '3 b|3']],
  ['a comment is not continued', '# a\\\nb=1\n! c', ['2 b|1']],
  ['two backslashes do not continue a line', 'a=1\\\\\nb=2', ['1 a|1\\', '2 b|2']],
  ['escapes work in keys and values', '\\u0061\\=b=\\t\\q', ['1 a=b|\tq']],
])('%s', (_, text, expected) => expect(read(text)).toEqual(expected))

test('a malformed Unicode escape is reported, and the other lines are read', () => {
  expect(readProperties('a=1\nb=C:\\users\nc=2')).toMatchObject({
    entries: [{ key: 'a' }, { key: 'c' }],
    notes: [{ line: 2 }],
  })
})

test('any escaped key and value are read back, wherever the line is continued', () => {
  const text = fc.string({ unit: fc.constantFrom(...'au0 =:#!\\\n\r\té'), minLength: 1 })
  const escaped = (plain: string) =>
    [...plain].map((c) => (/\w/.test(c) ? c : `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`))
  fc.assert(
    fc.property(text, text, fc.nat(20), fc.constantFrom('\n', '\r\n', '\r'), (key, value, at, end) => {
      const written = [...escaped(key), '=', ...escaped(value)].toSpliced(at + 1, 0, `\\${end}  `).join('')
      expect(readProperties(written).entries).toEqual([{ key, value, line: 1 }])
    }),
  )
})
