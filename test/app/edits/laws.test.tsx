// Makes every first edit of the gallery's examples. The files in texts/ have what the page then says about the
// examples of the four documents. The files in sentences/ have each sentence of a lab's explanations once.
// After a change of any wording, write them again with `npx vitest run test/app/edits -u`, and read what differs.

import { describe, expect, test } from 'vitest'
import { documents } from '../../../src/analysis/documents/documents.ts'
import { listCompared } from '../../../src/analysis/results/headline/statements.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { cardIds } from '../../support/examples.ts'
import { labs } from '../../support/labs.ts'
import { listEdits } from './gestures.ts'
import { brokenLawsOf } from './laws.ts'
import { formatScreen, readScreen } from './screen.ts'
import { openExample, tryEdit } from './session.ts'

/** A line without a variant is about all of them. */
const lacksLine = ({ explanations, compared }): boolean =>
  listCompared(compared).some((index) => explanations.every(({ variant }) => variant && variant.index !== index))

/** Returns the sentences of an explanation with # for each number, so that those of other times and nodes are equal. */
const sentencesOf = ({ text }): string[] =>
  text
    .replace(/\s/g, ' ')
    .replace(/\d[\d.,]*\d|\d/g, '#')
    .replace(/# (ms|s|min|h)\b( # (s|min)\b)?/g, '#')
    .split(/(?<=\.) /)

function summarize(name, before, after) {
  return {
    name,
    text: formatScreen(name, after),
    problems: brokenLawsOf(before, after).map((problem) => `${name}: ${problem}`),
    lacksLine: lacksLine(after),
    sentences: after.explanations.flatMap(sentencesOf),
  }
}

const summariesById = new Map()

/** Returns a summary of the example as it opens, and of each first edit. The runs are too large to keep. */
async function firstEditsOf(id: string) {
  if (!summariesById.has(id)) {
    const opened = await openExample(id)
    const edited = listEdits().map((edit) => tryEdit(edit, () => summarize(edit.name, opened, readScreen())))
    summariesById.set(id, [summarize('As it opens', opened, opened), ...edited])
  }
  return summariesById.get(id)
}

describe.each(labs.map(({ name }) => ({ lab: name })))('lab $lab', ({ lab }) => {
  const ids = cardIds.filter((id) => presetOf(id).scenario.lab === lab)

  test.each(ids)('each first edit of %s keeps the laws', async (id) => {
    const summaries = await firstEditsOf(id)
    expect(summaries.length).toBeGreaterThan(5)
    expect(summaries.flatMap(({ problems }) => problems).join('\n')).toBe('')
  })

  test('at most 1 of 20 edits lacks an explanation, and none in the example of a document', async () => {
    for (const id of ids) {
      const summaries = await firstEditsOf(id)
      const unexplained = summaries.filter((summary) => summary.lacksLine).map(({ name }) => name)
      const isOfDocument = documents.some(({ example }) => example === id)
      const allowed = isOfDocument ? 0 : Math.floor(summaries.length / 20)
      expect(unexplained.slice(allowed), id).toEqual([])
    }
  })

  test('each sentence of an explanation is a known one, and first occurs in the same example', async () => {
    const lines: string[] = []
    const seen = new Set<string>()
    for (const id of ids) {
      const sentences = new Set<string>((await firstEditsOf(id)).flatMap((summary) => summary.sentences))
      const unseen = [...sentences].filter((sentence) => !seen.has(sentence))
      for (const sentence of unseen) seen.add(sentence)
      lines.push(`## ${id}`, ...unseen, '')
    }
    await expect(lines.join('\n')).toMatchFileSnapshot(`sentences/${lab}.txt`)
  })
})

test.each(documents.map(({ example }) => example))('the texts after each first edit of %s', async (id) => {
  const summaries = await firstEditsOf(id)
  await expect(summaries.map(({ text }) => text).join('\n')).toMatchFileSnapshot(`texts/${id}.txt`)
})
