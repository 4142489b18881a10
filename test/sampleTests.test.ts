import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { SAMPLE_TESTS } from '../scripts/sampleTests.mjs'

const files = readdirSync('test', { recursive: true })
  .filter((name) => name.includes('.test.'))
  .map((name) => `test/${name.replaceAll('\\', '/')}`)

// Vitest ignores a filter that matches nothing, so a renamed file would leave the sample unnoticed.
test('each entry of the sample selects a test file', () => {
  expect(SAMPLE_TESTS.filter((start) => !files.some((file) => file.startsWith(start)))).toEqual([])
})

test('exactly one job of the workflow runs each file of unit tests', () => {
  const paths = readFileSync('.github/workflows/test.yml', 'utf8').match(/(?<= )test\/\S+/g)
  const countJobs = (file) => paths.filter((path) => file.includes(path)).length
  expect(files.filter((file) => countJobs(file) !== 1)).toEqual([])
})
