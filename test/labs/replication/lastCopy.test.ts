// A record that no replica has is lost, even if no leader is running to show that.

import { expect, test } from 'vitest'
import { command } from '../../support/command.ts'

test('the last copy of an acknowledged record is lost in a crash, and the partition stays offline', async () => {
  const { stdout } = await command('run c1.two-fail.1 --set acks=1 --set min.insync.replicas=2 --quick')
  const text = stdout.replace(/\s+/g, ' ')
  expect(text).toContain('Measures: lost=1; blocked=1')
  expect(text).toContain('No replica has it any more. A lost m0 in a crash at step 7')
  expect(text).not.toMatch(/is elected without|no acknowledged record is lost/)
})
