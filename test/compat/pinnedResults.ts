// A corpus stays as it was recorded. Its corrected.jsonl has the results that corrected rules have changed since. The
// first line has the number of rules when the file was written, so each rule excuses changes only once.

import { isDeepStrictEqual } from 'node:util'
import { expect } from 'vitest'
import { corrections, correctionsSince } from '../../src/analysis/export/corrections.ts'
import { parse } from '../../src/base/scenario/parse/parse.ts'
import { readJsonLines } from '../support/corpus.ts'

/** The rules are those of the migrated scenario, which is what runs. */
const hasNewRule = (revision, stored) => correctionsSince(revision, parse(stored).scenario ?? stored).length > 0

/** The changes that no new rule covers. `recorded` and `now` have a result for each of the release's entries. */
export function unexplainedChanges(entries, [header, ...corrected], recorded, now) {
  const byLine = new Map(corrected.map(({ line, ...result }) => [line, result]))
  return entries.flatMap(({ link, scenario }, index) => {
    const before = byLine.get(index + 1) ?? recorded[index]
    const isAllowed = isDeepStrictEqual(now[index], before) || hasNewRule(header.corrections, scenario)
    return isAllowed ? [] : { link, before, now: now[index] }
  })
}

/** `vitest -u` records the changes, but only if new rules cover all of them. */
export async function expectPinnedResults({ folder, entries }, recorded, now): Promise<void> {
  const file = `${folder}corrected.jsonl`
  const unexplained = unexplainedChanges(entries, readJsonLines(file), recorded, now)
  const advice = `${unexplained.length} results changed. If a rule was corrected, add it to src/analysis/export/corrections.ts`
  expect(unexplained.slice(0, 3), advice).toEqual([])
  const changed = now.flatMap((result, index) =>
    isDeepStrictEqual(result, recorded[index]) ? [] : { line: index + 1, ...result },
  )
  const lines = [{ corrections: corrections.length }, ...changed].map((line) => `${JSON.stringify(line)}\n`)
  await expect(lines.join('')).toMatchFileSnapshot(file)
}
