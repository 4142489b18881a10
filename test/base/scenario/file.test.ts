import fc from 'fast-check'
import { expect, test } from 'vitest'
import { fromFile, toFile } from '../../../src/base/scenario/file.ts'
import { limits } from '../../../src/base/scenario/limits.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { firstRevision } from '../../support/firstPreset.ts'
import { sampledRuns } from '../../support/sample.ts'

test('a saved file loads as the same scenario', () => {
  fc.assert(
    fc.property(anyClientScenario, (scenario) => void expect(fromFile(toFile(scenario))).toEqual({ scenario })),
    { numRuns: sampledRuns(100) },
  )
})

test('a byte order mark is ignored', () => {
  expect(fromFile(`\ufeff${toFile(firstRevision.scenario)}`)).toEqual({ scenario: firstRevision.scenario })
})

test.each([
  ['empty', '', /is empty/],
  ['a picture', '\u0089PNG', /not valid JSON/],
  ['too large', ' '.repeat(limits.fileBytes + 1), /1000001 characters. The limit is 1000000/],
  ['deep nesting', '['.repeat(500_000) + ']'.repeat(500_000), /nested more than 100/],
  ['other JSON', '{"a":1}', /not a scenario/],
])('%s', (_, text, what) => {
  const read = fromFile(text)
  expect('problems' in read && read.problems[0]?.what).toMatch(what)
})
