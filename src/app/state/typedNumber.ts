// Reads numbers as people type them and as fields show them: `30,000`, `30 000`, `0.5 s`, `2 min`.

import { type FieldName, fieldBounds, type Parsed, parseField, parseSetting } from '../../scenario/parse/fields.ts'

const UNIT_MS: { readonly [unit: string]: number } = { ms: 1, s: 1000, sec: 1000, min: 60_000, h: 3_600_000 }

/** Removes separators and converts a duration to ms. The parser reports whatever is still not a whole number. */
function toDigits(text: string, isDuration: boolean): string {
  // A comma is a separator only before 3 digits or more, because `1,5` and `0,500` may be decimal numbers.
  const plain = text
    .trim()
    .replace('−', '-')
    .replace(/(?<=\d)[\s_]+(?=\d)|(?<=[1-9]\d*),(?=\d{3})|(?<=\d{3}),(?=\d{3})/g, '')
  const match = isDuration && /^(-?\d*\.?\d+)\s*(ms|s|sec|min|h)$/.exec(plain.toLowerCase())
  // Rounding removes the floating-point error of `1.1 s`, but keeps a real fraction.
  return match ? String(Number((Number(match[1]) * UNIT_MS[match[2]]).toFixed(6))) : plain
}

/** NaN if the text is not a number. */
export const typedNumber = (text: string): number => Number(toDigits(text, true))

export const parseTypedField = (field: FieldName, text: string, path: string): Parsed<number> =>
  parseField(field, toDigits(text, fieldBounds[field].unit === 'ms'), path)

export const parseTypedSetting: typeof parseSetting = (variant, key, text, path, component) =>
  parseSetting(variant, key, toDigits(text, key.endsWith('.ms')), path, component)
