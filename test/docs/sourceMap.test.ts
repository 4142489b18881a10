// src/README.md names only files and folders that exist.

import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const map = readFileSync('src/README.md', 'utf8')

const paths = [
  ...readdirSync('.'),
  ...['bench', 'scripts', 'src', 'test'].flatMap((folder) =>
    readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name.replaceAll('\\', '/')}`),
  ),
]

/** The map may leave out the first folders of a path. */
const exists = (named) => paths.some((path) => `/${path}`.endsWith(`/${named.replace(/\/$/, '')}`))

test('each file and folder of the source map exists', () => {
  const named = map.match(/\w[\w./]*(\.(tsx?|json|md)\b|\/(?!\w))/g)
  expect(named.length).toBeGreaterThan(100)
  expect(named.filter((each) => !exists(each))).toEqual([])
})

test('each recording of the source map exists', () => {
  const recordings = readdirSync('test/golden')
  const prefixes = [...map.matchAll(/`([\w.-]+)\*`/g)].map(([, prefix]) => prefix)
  expect(prefixes).not.toEqual([])
  expect(prefixes.filter((prefix) => !recordings.some((name) => name.startsWith(prefix)))).toEqual([])
})

test('the shared results have at most 20 files outside their folders', () => {
  const files = readdirSync('src/analysis/results', { withFileTypes: true }).filter((entry) => entry.isFile())
  expect(files.length).toBeLessThanOrEqual(20)
})
