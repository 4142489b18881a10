// Prints the edited lines of a user's file as a diff that is safe to show.
//
// A line can hold a secret next to the setting that a fix changes. So the diff shows only the words that belong to the
// edited settings, and replaces the others by `…`:
//
//   @@ -3,1 +3,1 @@
//   -linger.ms=0 # …
//   +linger.ms=5 # …

/** A line of the file, and what takes its place. */
export type EditedLine = {
  readonly oldText: string
  /** Undefined if the line is removed. */
  newText: string | undefined
  /** The new lines above it. */
  readonly insertedBefore: string[]
  /** The text of the settings that were edited in this line. Its words are no secrets. */
  harmlessText: string
}

/** Matches anything between blanks and punctuation, such as `linger.ms` or `5`. */
const WORD = /[^\s"'`,;:=(){}[\]\\#]+/g
/** Matches hidden words with only punctuation between them, such as `…": "…`. */
const HIDDEN_WORDS = /…[\s"'`,;:=(){}[\]\\#…]*…/g

/** Returns the hunks of a unified diff without context, one for each line that has changed. Lines count from 1. */
export function formatHunks(linesByNumber: ReadonlyMap<number, EditedLine>): string {
  const diffLines: string[] = []
  // How far the earlier hunks have moved this line down in the new file.
  let shift = 0
  const inFileOrder = [...linesByNumber].sort(([a], [b]) => a - b)
  for (const [lineNumber, line] of inFileOrder) {
    const isKept = line.newText === line.oldText
    const removed = isKept ? [] : [line.oldText]
    const added = isKept ? line.insertedBefore : listResultingLines(line)
    if (removed.length === 0 && added.length === 0) continue

    const oldRange = formatRange(lineNumber, removed.length)
    const newRange = formatRange(lineNumber + shift, added.length)
    diffLines.push(`@@ -${oldRange} +${newRange} @@`)
    for (const text of removed) diffLines.push(`-${hideSecrets(text, line.harmlessText)}`)
    for (const text of added) diffLines.push(`+${hideSecrets(text, line.harmlessText)}`)
    shift += added.length - removed.length
  }
  return diffLines.join('\n')
}

/** Returns the lines that the new file has in the place of this one. */
export function listResultingLines({ insertedBefore, newText }: EditedLine): string[] {
  return newText === undefined ? [...insertedBefore] : [...insertedBefore, newText]
}

/** Returns a range such as `3,1`. In a unified diff, an empty range has the number of the line before it. */
function formatRange(firstLine: number, lineCount: number): string {
  return lineCount === 0 ? `${firstLine - 1},0` : `${firstLine},${lineCount}`
}

/** Replaces the words that are not in `harmlessText`, and everything between them, by `…`. A list's dash stays. */
function hideSecrets(text: string, harmlessText: string): string {
  const harmlessWords = new Set(harmlessText.match(WORD))
  const hideWord = (word: string): string => (harmlessWords.has(word) || word === '-' ? word : '…')
  return text.replace(WORD, hideWord).replace(HIDDEN_WORDS, '…')
}
