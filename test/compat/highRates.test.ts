// Failovers of a fixed length at 300 and 3000 records per second, as version 1.1.0 ran them. They fit into the page's
// event limit, so they are not reduced.

import { test } from 'vitest'
import { run } from '../../src/entry/library/index.ts'
import { packagedReleases, readJsonLines } from '../support/corpus.ts'
import { expectPinnedResults } from './pinnedResults.ts'
import { withoutNewKeys } from './surface.ts'

const { folder } = packagedReleases.find(({ name }) => name === '1.1.0-a7aa809c')

test('their digests and measures change only with a corrected rule', { timeout: 600_000 }, async () => {
  const entries = readJsonLines(`${folder}highRates.jsonl.gz`)
  const recorded = entries.map(({ digests, measures }) => ({ digests, measures }))
  const now = entries.map(({ file }) => {
    const { variants } = run(file)
    return { digests: variants.map(({ digest }) => digest), measures: variants.map(({ measures }) => measures) }
  })
  // The changes are in highRates.corrected.jsonl.
  await expectPinnedResults({ folder: `${folder}highRates.`, entries }, recorded, withoutNewKeys(now, recorded))
})
