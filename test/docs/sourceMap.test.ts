// The source map and the READMEs of the layers link only to files and folders that exist.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const map = readFileSync('src/README.md', 'utf8')

const folders = '. base simulation analysis drawing app labs tools entry tools/doctor tools/diagnose tools/review'

test.each(folders.split(' '))('the paths in the README of src/%s exist', (folder) => {
  const text = readFileSync(`src/${folder}/README.md`, 'utf8')
  const paths = text.match(/(?<=\]\()[^)#]+/g)
  expect(paths.filter((path) => !existsSync(`src/${folder}/${path}`))).toEqual([])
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
