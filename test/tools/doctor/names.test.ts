import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { texts } from '../../../src/tools/doctor/librdkafka/texts.ts'
import { checkIds, nameOf } from '../../../src/tools/doctor/names.ts'
import { doctors } from '../../support/labParts.ts'

test('every check can be ignored, and has a name of its own that the manual lists', () => {
  const checks = [...doctors.flatMap((doctor) => doctor.checks), ...Object.values(texts)]
  const manual = readFileSync(new URL('../../../docs/reference.md', import.meta.url), 'utf8')
  const names = checkIds.map(nameOf)
  expect(checks.filter(({ id }) => !checkIds.includes(id))).toEqual([])
  expect(new Set(names).size).toBe(names.length)
  expect(names.filter((name) => /\d/.test(name) || !manual.includes(`\`${name}\``))).toEqual([])
})
