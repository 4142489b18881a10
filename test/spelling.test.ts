// The source and the docs use American spelling.

import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const BRITISH_SPELLING = /\b(modelled|behaviours?|neighbours?|for ever)\b/i

/** Names and words that are not ours to respell. */
const EXCEPTIONS = [
  // The query parameter of released links, and a search keyword
  "'modelled",
  '?modelled=',
  // A line of the recordings
  "'blocks for ever'",
  // A file of Linux
  'neighbour.c',
]

const textFilesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(tsx?|md)$/.test(name))
    .map((name) => `${folder}/${name}`)

test('the source and the docs use American spelling', () => {
  const files = ['README.md', 'CONTRIBUTING.md', ...textFilesIn('src'), ...textFilesIn('docs')]
  const britishLines = files.flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .filter((line) => BRITISH_SPELLING.test(line) && !EXCEPTIONS.some((exception) => line.includes(exception)))
      .map((line) => `${file}: ${line.trim()}`),
  )
  expect(britishLines).toEqual([])
})
