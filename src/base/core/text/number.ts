// Number formatting. Thousands are separated by a comma, as in `10,047`. Numbers with 4 digits have no separator.

const THOUSANDS = /\B(?=(\d{3})+$)/g

/** Formats a number with thousands separators and the given number of decimals. */
export function formatNumber(value: number, decimals = 0): string {
  const [whole = '', fraction] = Math.abs(value).toFixed(decimals).split('.')
  const apart = whole.length > 4 ? whole.replace(THOUSANDS, ',') : whole
  return `${value < 0 ? '−' : ''}${apart}${fraction ? `.${fraction}` : ''}`
}

/** Rounds to significant digits. By default, it only removes the noise of a division. */
export const toSignificant = (value: number, digits = 7): number => Number(value.toPrecision(digits))

/** Formats a number with the decimals that it has: `50,000`, `0.25`. */
export const formatDecimal = (value: number): string =>
  Number.isInteger(value) ? formatNumber(value) : formatNumber(value, 6).replace(/\.?0+$/, '')
