// How Spring Boot converts the values of its own properties (ApplicationConversionService).

import { unitOfSetting } from '../../../base/core/text/typedNumber.ts'
import { squash } from '../keys.ts'

const FACTORS: { readonly [unit: string]: { readonly [suffix: string]: number } } = {
  ms: { ns: 1e-6, us: 1e-3, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 },
  bytes: { b: 1, kb: 1024, mb: 1_048_576, gb: 1_073_741_824 },
}
const AMOUNT = /^([-+]?\d{1,12} ?[a-z]{1,2}|p(?=.)(\d{1,12}d)?(t([\d.]{1,12}[hms]){1,3})?)$/

/** Converts a Duration to ms, a DataSize to bytes, and a Boolean or an enum constant to Kafka's word. Keeps any other value. */
export function convertSpringValue(key: string, value: string): string {
  const text = value.trim().toLowerCase()
  if (key === 'isolation.level') return squash(text).replace(/^read(?=(un)?committed$)/, 'read_')
  if (key === 'enable.auto.commit') {
    if (/^(on|yes|1)$/.test(text)) return 'true'
    if (/^(off|no|0)$/.test(text)) return 'false'
    return value
  }
  const factors = FACTORS[unitOfSetting(key)]
  if (!factors || !AMOUNT.test(text)) return value
  const terms = [...text.replace('t', '').matchAll(/(-?[\d.]+) ?([a-z]+)/g)]
  const total = terms.reduce((sum, [, amount, suffix]) => sum + Number(amount) * factors[suffix], 0)
  return Number.isNaN(total) ? value : String(Math.round(total))
}
