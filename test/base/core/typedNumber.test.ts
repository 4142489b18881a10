import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseTypedNumber, type Unit } from '../../../src/base/core/text/typedNumber.ts'
import { sampledRuns } from '../../support/sample.ts'

function read(text: string, unit: Unit = 'ms'): number | string {
  const parsed = parseTypedNumber(text, { unit, name: 'It' })
  return 'value' in parsed ? parsed.value : `${parsed.problem.what} ${parsed.problem.hint}`
}

test.each<[number, Unit, string[]]>([
  [30_000, 'ms', ['30000', '+30,000', '30 000 ms', '30s', '30 Seconds', '30000.0', '3,0000']],
  [500, 'ms', ['0.5 s', '.5s', '0,5 s', '0,500 s']],
  [1500, 'ms', ['1,500', '1.500 s', '1,5 s', '1s 500ms']],
  [1_500_000, 'ms', ['1,500 s', '1.500.000', '25 min']],
  [5_400_000, 'ms', ['1.5h', '1h30m', '1 hour 30 minutes']],
  [-1, 'ms', ['-1', '−1 ms']],
  [0, 'ms', ['-0', '0m', '0.000']],
  [16_384, 'bytes', ['16 KiB', '16Ki', '16,384 bytes']],
])('%i %s can be written as %j', (value, unit, texts) => {
  for (const text of texts) expect(read(text, unit), text).toBe(value)
})

test.each<[string, Unit, string]>([
  ['1.500', 'ms', '1.5 or 1500. Write 1500.'],
  ['30.000 ms', 'ms', '30 ms or 30000 ms. Write 30 ms or 30000 ms.'],
  ['1,5', '', '1.5 or 15. Write 15.'],
  ['30,00', 'ms', '30 or 3000. Write 30 or 3000.'],
  ['5m', 'ms', '5 min or 5 ms. Write 5 min or 5 ms.'],
  ['1 MB', 'bytes', '1000000 bytes or 1 MiB. Write 1000000 bytes or 1 MiB.'],
])('%s is ambiguous', (text, unit, meanings) => {
  expect(read(text, unit)).toBe(`It is ambiguous: "${text}" can mean ${meanings}`)
})

test.each(['1 5', '1,2,3', '30k', '0x10', '1e3', '--1', '5-10 s', 's', '1 min 30', '1s 1s', '1 KiB', '.', '5 ns'])(
  '%s is not a duration',
  (text) => expect(read(text)).toMatch(/must be a number.*ms, s, min or h/),
)

test.each(['0.5', '1.0005 s'])('%s is not rounded', (text) => expect(read(text)).toMatch(/must be a whole number/))

test('any duration is read exactly with any separator, and in seconds', () => {
  const property = fc.property(fc.nat(), fc.constantFrom(...",_' \u00a0\u202f’"), (ms, separator) => {
    expect(read(ms.toLocaleString('en-US').replaceAll(',', separator))).toBe(ms)
    expect(read(`${(ms / 1000).toLocaleString('en-US')} s`)).toBe(ms)
    expect([ms, expect.stringContaining('ambiguous')]).toContainEqual(read(ms.toLocaleString('de-DE')))
  })
  fc.assert(property, { numRuns: sampledRuns(300) })
})

test('any text gives a whole number or a message', () => {
  const property = fc.property(fc.string({ unit: fc.constantFrom(...'00159,. -msh') }), (text) => {
    expect(String(read(text))).toMatch(/^(-?\d+|It (?!.*NaN).*\.)$/)
  })
  fc.assert(property, { numRuns: sampledRuns(1000) })
})
