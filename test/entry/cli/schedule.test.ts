import { expect, test } from 'vitest'
import { command } from '../../support/command.ts'

const played = async (options, schedule) =>
  (await command([...`check --variant 2.1 ${options} --schedule`.split(' '), schedule])).stdout

test('a step names a lost record although an earlier one is lost', async () =>
  expect(await played('--acks 1', 'p; c A; d A; r A; f A; f A; p; pl A')).toContain('record m1 is lost'))

test('a step names a write that fails after its append', async () =>
  expect(await played('--acks all --min-isr 2', 'p; s B; s C')).toContain('NOT_ENOUGH_REPLICAS_AFTER_APPEND'))
