import fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatInField, readFieldText } from '../../src/app/controls/fieldUnits.ts'
import { parseTypedNumber } from '../../src/base/core/text/typedNumber.ts'

const inThousandths = fc.integer({ min: 0, max: 9_999_999 }).map((n) => n / 1000)
const values = fc.oneof(fc.integer({ min: 0, max: 2 ** 31 - 1 }), inThousandths)

test.each(['ms', 's', 'bytes', '/s', ''] as const)('the text of a field in "%s" is read as its value', (unit) =>
  fc.assert(
    fc.property(values, (value) => {
      const quantity = { name: 'It', unit: unit === 's' ? 'ms' : unit, allowsFraction: true } as const
      expect(parseTypedNumber(readFieldText(formatInField(value, unit), unit), quantity)).toEqual({ value })
    }),
  ),
)

test('reading a text a second time changes nothing', () =>
  fc.assert(
    fc.property(fc.stringMatching(/^[0-9８ .,_smin]{0,8}$/), (text) => {
      const once = readFieldText(text, 's')
      expect(readFieldText(once, 's')).toBe(once)
    }),
  ))
