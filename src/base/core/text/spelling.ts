// Matches words as people write them to the words that are allowed.

/** Only separators after a letter are dropped, so `-1` stays different from `1`. */
const simplify = (word: string): string =>
  word
    .trim()
    .toLowerCase()
    .replace(/([a-z])[\s._()-]+/g, '$1')

/** The word that differs from `written` only in letter case and separators: `BLACK_HOLE` is `black hole`. */
export function matchWord<T>(written: string, words: readonly T[]): T | undefined {
  const simple = simplify(written)
  return words.find((word) => word === written) ?? words.find((word) => simplify(String(word)) === simple)
}

/** The word that `written` is probably a typo of. Undefined if none is close. */
export function similarWord(written: string, words: readonly string[]): string | undefined {
  const simple = simplify(written)
  const allowed = Math.min(3, Math.ceil(simple.length / 4))
  const distances = words
    .map(simplify)
    .map((word) => (Math.abs(word.length - simple.length) > allowed ? allowed + 1 : editDistance(simple, word)))
  return words[distances.indexOf(Math.min(allowed, ...distances))]
}

/** Counts inserted, deleted and replaced letters, and swaps of 2 adjacent letters. */
function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)]
  for (let i = 1; i <= a.length; i++) {
    const row = [i]
    for (let j = 1; j <= b.length; j++) {
      row[j] = Math.min(rows[i - 1][j] + 1, row[j - 1] + 1, rows[i - 1][j - 1] + Number(a[i - 1] !== b[j - 1]))
      if (a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) row[j] = Math.min(row[j], rows[i - 2][j - 2] + 1)
    }
    rows.push(row)
  }
  return rows[a.length][b.length]
}
