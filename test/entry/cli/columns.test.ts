// Terminal output is aligned by columns, whatever the characters of a name.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { columnsOf, truncateToColumns } from '../../../src/base/core/text/columns.ts'
import { wrapLines } from '../../../src/base/core/text/terminal.ts'
import { formatColumns } from '../../../src/entry/cli/arguments.ts'
import { formatErrorAt } from '../../../src/entry/cli/check/report.ts'
import { command } from '../../support/command.ts'

const widths = {
  漢: 2,
  Ａ: 2,
  '🚀': 2,
  '👩🏽‍💻': 2,
  '🇯🇵': 2,
  '❤️': 2,
  '\u1112\u1161\u11ab': 2,
  'e\u0301': 1,
  𝐀: 1,
  '█': 1,
}

/** ASCII of the same width. */
const asAscii = (text: string) =>
  Object.entries(widths).reduce((rest, [symbol, width]) => rest.replaceAll(symbol, 'X'.repeat(width)), text)

test('wrapped and shortened text fits, and keeps each symbol whole', () => {
  const words = fc.string({ unit: fc.constantFrom('a', ...Object.keys(widths)), minLength: 1 })
  fc.assert(
    fc.property(fc.array(words), fc.integer({ min: 2, max: 30 }), (parts, width) => {
      const text = parts.join(' ')
      const lines = wrapLines(text, width)
      expect(columnsOf(text)).toBe(asAscii(text).length)
      expect(lines.join('').replaceAll(' ', '')).toBe(parts.join(''))
      for (const line of [...lines, truncateToColumns(text, width)])
        expect(asAscii(line)).toMatch(new RegExp(`^[aX ]{0,${width}}$`))
    }),
  )
})

test.each(['漢', '🚀', 'e\u0301'])('a result with %s in a name is laid out like one in ASCII', async (symbol) => {
  const pictureWith = async (name: string) => {
    const world = { faults: [{ kind: 'kill', node: 0, at: '5 s' }] }
    const variants = [{ name }, { name: 'Other', config: { 'broker.session.timeout.ms': 6000 } }]
    const { stdout } = await command('run - --quick', JSON.stringify({ lab: 'failover', world, variants }))
    return asAscii(stdout.split('\n\n').find((block) => block.includes('\nFaults'))!)
  }
  const name = `A1 ${symbol.repeat(4)}`
  expect(await pictureWith(name)).toBe(await pictureWith(asAscii(name)))
})

test('a table and the mark below an error count columns', () => {
  expect(formatColumns(['漢字', 'abc'].map((name) => [name, '1']))).toBe('漢字  1\nabc   1')
  expect(formatErrorAt('漢字 x', 3, 'Wrong.')).toBe('Wrong.\n  漢字 x\n       ^')
})
