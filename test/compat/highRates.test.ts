// Failovers of a fixed length at 300 and 3000 records per second, as version 1.1.0 ran them. They fit into the page's
// event limit, so they are not reduced.

import { expect, test } from 'vitest'
import { run } from '../../src/entry/library/index.ts'
import { packagedReleases, readJsonLines } from '../support/corpus.ts'
import { withoutNewKeys } from './surface.ts'

const { folder } = packagedReleases.find(({ name }) => name === '1.1.0-a7aa809c')

test.each(readJsonLines(`${folder}highRates.jsonl.gz`))('%#: keeps its digests and measures', (entry) => {
  const { variants } = run(entry.file)
  expect(variants.map(({ digest }) => digest)).toEqual(entry.digests)
  const measures = variants.map((variant) => variant.measures)
  expect(withoutNewKeys(measures, entry.measures)).toEqual(entry.measures)
})
