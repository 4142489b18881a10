import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { SAMPLE_TESTS } from '../scripts/sampleTests.mjs'

// Vitest ignores a filter that matches nothing, so a renamed file would leave the sample unnoticed.
test('each entry of the sample selects a test file', () => {
  const files = readdirSync('test', { recursive: true })
    .filter((name) => name.includes('.test.'))
    .map((name) => `test/${name.replaceAll('\\', '/')}`)
  expect(SAMPLE_TESTS.filter((start) => !files.some((file) => file.startsWith(start)))).toEqual([])
})
