// Number formatting. Thousands are separated by a comma, as in `10,047`. Numbers with 4 digits have no separator.

const THOUSANDS = /\B(?=(\d{3})+$)/g

/** Formats a number with thousands separators and the given number of decimals. */
export function formatNumber(value: number, decimals = 0): string {
  const [whole = '', fraction] = Math.abs(value).toFixed(decimals).split('.')
  const apart = whole.length > 4 ? whole.replace(THOUSANDS, ',') : whole
  return `${value < 0 ? '−' : ''}${apart}${fraction ? `.${fraction}` : ''}`
}
