import { expect, test } from 'vitest'
import { command } from '../../support/command.ts'

test('the JSON of a measure has no internal keys', async () => {
  const { stdout } = await command('inputs broker-dies --format json')
  const { measures } = JSON.parse(stdout)
  expect([...new Set(measures.flatMap(Object.keys))]).toEqual(['id', 'label', 'unit', 'better'])
})
